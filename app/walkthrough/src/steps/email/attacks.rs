//! The attacks on a visitor's email code.

use std::sync::Arc;

use postern_core::engine::Result;
use postern_core::factor::email_code::{KIND, Purpose};
use postern_core::model::{Code, EmailAddress, Refusal, SessionContext};
use postern_identity::backend::Backend;
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::prelude::*;

use crate::attacks::{Attack, AttackLog, CodeAttacks, run_attack};

const PAGE: Page = Page::EMAIL_CODE;

pub(super) fn routes(is_demo: bool) -> Routes {
    let routes = Routes::new().form::<ReplayCode>(PAGE, &[]);
    if is_demo { routes.form::<RelayCode>(PAGE, &[]) } else { routes }
}

/// Renders the attacks. There is no code to replay if the address was confirmed through the JSON API.
pub(super) fn attack_card(attacks: &CodeAttacks, has_used_code: bool) -> AnyView {
    attacks.card(|attack| match attack {
        Attack::Replay => has_used_code.then(|| ReplayCode::PATH.to_owned()),
        Attack::Phishing => Some(RelayCode::PATH.to_owned()),
    })
}

#[server(prefix = "/forms", endpoint = "email-code/replay", protocol = HtmlForm)]
async fn replay_code() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    // If another tab has requested a new code, the old one would cost one of its attempts.
    if codes.pending(&request.context, Purpose::Prove).await?.is_some() {
        return Ok(Reply::redirect(PAGE));
    }

    let log = AttackLog::load(&request).await?;
    let code = log.last_answer(&KIND).ok_or(Refusal::NotEnrolled)?;
    run_attack(&request, &KIND, Attack::Replay, PAGE, submit(&codes, &request.context, code)).await
}

#[server(prefix = "/forms", endpoint = "email-code/phishing", protocol = HtmlForm)]
async fn relay_code() -> UiResult {
    let (request, codes) = context::<EmailCodes>()?;
    run_attack(&request, &KIND, Attack::Phishing, PAGE, relay(&codes, &request)).await
}

/// Issues a code for the visitor's address to the fake site's own session, and submits it there. No email is sent, so
/// the visitor's rate limits are untouched.
async fn relay(codes: &EmailCodes, request: &RequestContext) -> Result<EmailAddress> {
    let address = request.state().await?.address()?.ok_or(Refusal::NotEnrolled)?;
    let mut fake_site = request.context.clone();
    fake_site.session.handle = expect_context::<Arc<Backend>>().entropy.id();

    let now = request.app.now();
    let (code, pending) = codes.new_code(&fake_site, Purpose::Prove, &address, now).await?;
    codes.stage_code(&fake_site, Purpose::Prove, &pending, now)?.commit_once().await?;

    submit(codes, &fake_site, code.expose()).await
}

async fn submit(codes: &EmailCodes, context: &SessionContext, code: &str) -> Result<EmailAddress> {
    let code: Code = code.parse()?;
    codes.consume(context, Purpose::Prove, &code).await
}
