//! Sends a visitor's last code or assertion again.
//!
//! The copy arrives at the moment after its use, which is the attacker's best chance. The verdict therefore does not
//! depend on how long the visitor has waited.

use postern_core::engine::Result;
use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::security_key::{self, AuthenticationResponse};
use postern_core::factor::{hotp, totp};
use postern_core::model::{FactorRecord, Refusal, Timestamp};
use postern_identity::sessions::tables;
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::prelude::*;

use super::codes;
use super::log::AttackLog;
use super::outcome::AttackOutcome;

/// Returns the code or assertion that was accepted last.
pub fn last_answer(factor: &FactorRecord, log: &AttackLog) -> Result<Option<String>> {
    let code = if factor.kind == totp::KIND {
        let state = totp::State::read(&factor.state)?;
        state.last_step.map(|step| state.key.code(step))
    } else if factor.kind == hotp::KIND {
        let state = hotp::State::read(&factor.state)?;
        state.counter.checked_sub(1).map(|counter| state.key.code(counter))
    } else {
        return Ok(log.last_answer(&factor.kind).map(str::to_owned));
    };

    Ok(code.map(|code| code.expose().clone()))
}

pub async fn email(
    email_codes: &EmailCodes,
    request: &RequestContext,
    factor: &FactorRecord,
    copy: &str,
    used_at: Timestamp,
) -> Result<AttackOutcome> {
    let session = request.context.session.handle;
    let address = email_code::State::read(&factor.state)?.address;
    let key = tables::email_code(session, Purpose::Prove);

    Ok(match request.app.records().load(&key, request.app.now()).await? {
        // Against any other code, the copy would be an uncounted guess.
        Some((pending, _)) if pending.sent_at < used_at && pending.address == address => {
            codes::verify_email(email_codes, &pending, session, copy, used_at)
        }
        _ => AttackOutcome::AlreadyUsed,
    })
}

pub async fn passkey(request: &RequestContext, factor: &FactorRecord, copy: &str) -> Result<AttackOutcome> {
    let response = AuthenticationResponse::parse(copy).map_err(Refusal::BadAssertion)?;
    let hash = response.challenge_hash().map_err(Refusal::BadAssertion)?;
    let scope = (&*request.context.session.handle.to_string(), CeremonyKind::Authentication);
    let Some(ceremony) = ceremony::take(request.app.records(), scope, &hash, request.app.now()).await? else {
        return Ok(AttackOutcome::AlreadyUsed);
    };

    let key = security_key::State::read(&factor.state)?;
    AttackOutcome::of_assertion(security_key::verify_assertion(&ceremony, &key, &response))
}
