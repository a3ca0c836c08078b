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

use super::outcome::FAKE_SITE;
use crate::devices::demo_key::DemoKey;

/// Signs a real challenge on [`FAKE_SITE`], which no browser would allow, and submits the response.
pub async fn relay(request: &RequestContext) -> Result<()> {
    let demo_key = expect_context::<DemoKey>();
    demo_key.register(&request.context).await?;

    let answer = demo_key.answer_at(FAKE_SITE, &request.context).await?;
    submit(request, &answer).await
}

/// Verifies an `AuthenticationResponseJSON`, and logs the verdict.
pub async fn submit(request: &RequestContext, answer: &str) -> Result<()> {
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
