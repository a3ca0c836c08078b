//! The attacks on a visitor's authenticator app or token.
//!
//! The factor's verifier judges each code against the stored state, but nothing is counted or written back. A consumed
//! code would be the one that the visitor's real device shows next, and enough of them would leave a token behind for good.

use std::time::Duration;

use postern_core::engine::Result;
use postern_core::factor::{Submission, Verdict, hotp, totp};
use postern_core::model::{Code, FactorKind, FactorRecord, NextAttempt, Refusal, Secret, Timestamp};
use postern_core::rules::limits;
use postern_web::ui::prelude::*;

use crate::attacks::{Attack, CodeAttacks, run_attack};
use crate::devices::authenticator::{DemoCode, MovingFactor};

/// Context with the kind of factor that a form attacks, and its page.
#[derive(Clone)]
struct Target(FactorKind, Page);

pub(super) fn routes(kind: FactorKind, page: Page, is_demo: bool) -> Routes {
    let routes = Routes::new().form_at::<ReplayCode>(&kind, page, &[]);
    let routes = if is_demo { routes.form_at::<RelayCode>(&kind, page, &[]) } else { routes };
    routes.provide(Target(kind, page))
}

pub(super) fn attack_card(attacks: &CodeAttacks, kind: &FactorKind) -> AnyView {
    attacks.card(|attack| match attack {
        Attack::Replay => Some(action::<ReplayCode>(kind)),
        Attack::Phishing => Some(action::<RelayCode>(kind)),
    })
}

#[server(prefix = "/forms", endpoint = "{kind}/replay", protocol = HtmlForm)]
async fn replay_code() -> UiResult {
    let (request, Target(kind, page)) = context()?;
    run_attack(&request, &kind, Attack::Replay, page, verify_last_code(&request, &kind)).await
}

#[server(prefix = "/forms", endpoint = "{kind}/phishing", protocol = HtmlForm)]
async fn relay_code() -> UiResult {
    let (request, Target(kind, page)) = context()?;
    run_attack(&request, &kind, Attack::Phishing, page, verify_next_code(&request, &kind)).await
}

/// Verifies the code that was accepted last.
async fn verify_last_code(request: &RequestContext, kind: &FactorKind) -> Result<()> {
    let factor = load_factor(request, kind).await?;
    let code = if *kind == totp::KIND {
        let state = totp::State::read(&factor.state)?;
        state.last_step.map(|step| state.key.code(step))
    } else {
        let state = hotp::State::read(&factor.state)?;
        state.counter.checked_sub(1).map(|counter| state.key.code(counter))
    };

    verify(&factor, &code.ok_or(Refusal::NotEnrolled)?, request.app.now())
}

/// Verifies the next unused code, at the time when the device shows it. The visitor does not have to wait for that.
async fn verify_next_code(request: &RequestContext, kind: &FactorKind) -> Result<()> {
    let factor = load_factor(request, kind).await?;
    let now = request.app.now();
    let shown_at = match DemoCode::new(&factor, 0, now)? {
        Some(DemoCode { is_used: true, moving_factor: MovingFactor::Time { secs_left, .. }, .. }) => {
            now + Duration::from_secs(secs_left)
        }
        _ => now,
    };

    let shown = DemoCode::new(&factor, 0, shown_at)?.ok_or(Refusal::NotEnrolled)?;
    verify(&factor, &shown.code(), shown_at)
}

async fn load_factor(request: &RequestContext, kind: &FactorKind) -> Result<FactorRecord> {
    let state = request.state().await?;
    let factor = state.enrolled().find(|factor| factor.kind == *kind).ok_or(Refusal::NotEnrolled)?;
    Ok(factor.clone())
}

fn verify(factor: &FactorRecord, code: &Secret<String>, at: Timestamp) -> Result<()> {
    let code: Code = code.expose().parse()?;
    let catalog = catalog();
    let verifier = catalog.get(&factor.kind).ok_or(Refusal::NotEnrolled)?;

    let next = NextAttempt::Left(limits::FACTOR.free_attempts);
    match verifier.verify(&factor.state, &Submission::Code(&code), at)? {
        Verdict::Correct { .. } => Ok(()),
        Verdict::Replayed { fresh_at } => Err(Refusal::Replayed { fresh_at, next }.into()),
        Verdict::Wrong | Verdict::Cloned => Err(Refusal::Wrong { next, hint: None }.into()),
    }
}
