//! The replay attack: submits a visitor's last accepted code or assertion again.
//!
//! The replayed code is verified with the clock set to the time of its first use. The code therefore cannot fail merely
//! because it expired while the visitor was reading the page.

use postern_core::engine::ceremony::{self, CeremonyKind};
use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::passkey::{self, AuthenticationResponse};
use postern_core::model::FactorRecord;
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::prelude::*;

use super::outcome::AttackOutcome;

pub async fn email(
    email_codes: &EmailCodes,
    visitor: &Visitor,
    factor: &FactorRecord,
    copy: &str,
    used_at: Timestamp,
) -> Result<AttackOutcome> {
    let slot = email_codes.slot(visitor.context.session.handle, Purpose::Prove);
    let address = email_code::State::read(&factor.state)?.address;

    match slot.accepts_again(&copy.parse()?, &address, used_at).await {
        Ok(true) => Ok(AttackOutcome::Worked),
        Ok(false) => Ok(AttackOutcome::Invalid),
        Err(UseCaseError::Refused(Refusal::NoPendingCode)) => Ok(AttackOutcome::AlreadyUsed),
        Err(error) => Err(error),
    }
}

pub async fn passkey(visitor: &Visitor, factor: &FactorRecord, copy: &str) -> Result<AttackOutcome> {
    let response = AuthenticationResponse::parse(copy).map_err(Refusal::BadAssertion)?;
    let hash = response.challenge_hash().map_err(Refusal::BadAssertion)?;
    let scope = (&*visitor.context.session.handle.to_string(), CeremonyKind::Authentication);
    let Some(ceremony) = ceremony::take(visitor.site.records(), scope, &hash, visitor.site.now()).await? else {
        return Ok(AttackOutcome::AlreadyUsed);
    };

    let key = passkey::State::read(&factor.state)?;
    AttackOutcome::of_assertion(passkey::verify_assertion(&ceremony, &key, &response))
}
