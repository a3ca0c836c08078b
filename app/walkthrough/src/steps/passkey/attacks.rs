//! The attacks on a visitor's passkey.
//!
//! The real verifier judges each assertion, but nothing is counted, so that no attack locks the keys. Nothing is
//! granted either: an assertion that passes here proves nothing to the session.

use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::security_key::{self, AuthenticationCeremony, AuthenticationResponse, KIND};
use postern_core::model::{KeyResponseError, Refusal};
use postern_identity::accounts::{AuthEvent, log_result};
use postern_web::ui::prelude::*;

use super::forms::PAGE;
use crate::attacks::{Attack, AttackLog, AttackOutcome, AttackRow, FAKE_SITE, run_attack};
use crate::devices::demo_key::DemoKey;

#[server(prefix = "/forms", endpoint = "security-keys/replay", protocol = HtmlForm)]
pub(super) async fn replay_assertion() -> UiResult {
    let request = request()?;
    let log = AttackLog::load(&request).await?;
    let answer = log.last_answer(&KIND).ok_or(Refusal::NotEnrolled)?;
    run_attack(&request, &KIND, Attack::Replay, PAGE, Box::pin(submit(&request, answer))).await
}

#[server(prefix = "/forms", endpoint = "security-keys/phishing", protocol = HtmlForm)]
pub(super) async fn relay_assertion() -> UiResult {
    let (request, demo_key) = context::<DemoKey>()?;
    run_attack(&request, &KIND, Attack::Phishing, PAGE, Box::pin(relay(&request, &demo_key))).await
}

/// Signs a real challenge on [`FAKE_SITE`], which no browser would allow, and submits the response.
async fn relay(request: &RequestContext, demo_key: &DemoKey) -> Result<()> {
    demo_key.register(&request.context).await?;

    let answer = demo_key.answer_at(FAKE_SITE, &request.context).await?;
    submit(request, &answer).await
}

/// Verifies an `AuthenticationResponseJSON`, and logs the verdict.
async fn submit(request: &RequestContext, answer: &str) -> Result<()> {
    let response = AuthenticationResponse::parse(answer).map_err(Refusal::BadAssertion)?;
    let verdict = verify(request, &response).await;
    log_result(&request.context, &KIND, AuthEvent::Verified, verdict)
}

async fn verify(request: &RequestContext, response: &AuthenticationResponse) -> Result<()> {
    let state = request.state().await?;
    let keys = security_key::usable_credentials(state.user())?;
    if keys.is_empty() {
        return Err(Refusal::NotEnrolled.into());
    }

    let hash = response.challenge_hash().map_err(Refusal::BadAssertion)?;
    let slot = state.session.handle.to_string();
    let scope = (slot.as_str(), CeremonyKind::Authentication);
    let stored = ceremony::take::<AuthenticationCeremony>(request.app.records(), scope, &hash, state.now).await?;
    let ceremony = stored.ok_or(Refusal::BadAssertion(KeyResponseError::NoCeremony))?;

    let key = keys.iter().find(|key| key.credential_id == response.credential_id());
    let key = key.ok_or(Refusal::BadAssertion(KeyResponseError::UnknownKey))?;
    let verdict = security_key::verify_assertion(&ceremony, key, response);
    verdict.map(drop).map_err(|error| UseCaseError::from_key_error(error, Refusal::BadAssertion))
}

/// Returns the attacks that the visitor can try.
pub(super) fn attack_rows(log: &AttackLog, demo_key: Option<&DemoKey>) -> Vec<AttackRow> {
    let replay = log.last_answer(&KIND).map(|_| replay_row(log.outcome(&KIND, Attack::Replay)));
    let phishing = demo_key.map(|key| phishing_row(log.outcome(&KIND, Attack::Phishing), key.origin()));
    replay.into_iter().chain(phishing).collect()
}

pub(super) fn replay_row(outcome: Option<AttackOutcome>) -> AttackRow {
    let details = (outcome == Some(AttackOutcome::AlreadyUsed))
        .then(|| view! { <p>{t!("passkey-replay", "refused")}</p> }.into_any());
    let action = ReplayAssertion::PATH.to_owned();
    AttackRow { attack: Attack::Replay, description: t!("passkey-replay"), action, outcome, details }
}

pub(super) fn phishing_row(outcome: Option<AttackOutcome>, expected_origin: &str) -> AttackRow {
    let expected = expected_origin.to_owned();
    let details = (outcome == Some(AttackOutcome::WrongSite)).then(|| {
        view! {
            <Facts>
                <Fact name=t!("passkey-phishing", "signed-for")><code class="fake-site">{FAKE_SITE}</code></Fact>
                <Fact name=t!("passkey-phishing", "expected")><code>{expected}</code></Fact>
            </Facts>
            <p>{t!("passkey-phishing", "refused")}</p>
        }
        .into_any()
    });
    let action = RelayAssertion::PATH.to_owned();
    AttackRow { attack: Attack::Phishing, description: t!("passkey-phishing"), action, outcome, details }
}
