//! Use cases of shared secrets: enrol and remove.

use std::sync::Arc;

use crate::backend::Backend;
use crate::holders::{Holders, VisitState};
use postern_core::engine::Answer;
use postern_core::factor::email_code;
use postern_core::factor::oath::Algorithm;
use postern_core::factor::otpauth::checked_label_name;
use postern_core::model::{FactorId, FactorKind, FactorRecord, FactorState, Holder, Refusal, Secret, Visit};

/// A shared secret to be enrolled.
pub struct NewSecret<'a> {
    pub kind: FactorKind,
    /// How many factors of this kind the holder may have.
    pub most: usize,
    /// The initial name of the factor.
    pub name: &'a str,
    pub algorithm: Algorithm,
    /// The account name in the authenticator app; `None` for the email address.
    pub account: Option<&'a str>,
}

/// Enrols and removes the shared secrets of TOTP and HOTP.
#[derive(Clone)]
pub struct OathEnrolments {
    backend: Arc<Backend>,
    holders: Holders,
}

impl OathEnrolments {
    pub(crate) fn new(holders: Holders) -> Self {
        Self { backend: Arc::clone(&holders.backend), holders }
    }

    /// Begins an enrolment with a random secret. `state` creates the state of the factor from the secret and the
    /// account name. Replaces an unconfirmed enrolment. Fails with [`Refusal::AlreadyEnrolled`] if there is no room for
    /// another.
    pub(crate) async fn begin(
        &self,
        visit: &Visit,
        new: NewSecret<'_>,
        state: impl Fn(Secret<Vec<u8>>, String) -> FactorState,
    ) -> Answer<FactorRecord> {
        let NewSecret { kind, most, name, algorithm, account } = new;
        let account = account.map(|account| checked_label_name("account", account)).transpose()?;
        let secret = algorithm.new_secret(|bytes| self.backend.entropy.fill(bytes));
        self.holders
            .begin_enrolment(visit, &kind, most, name, |holder| {
                let account = account.clone().map_or_else(|| account_of(holder), Ok)?;
                Ok(state(secret.clone(), account))
            })
            .await
    }

    /// Removes the factor of a kind that was added last, confirmed or not.
    pub(crate) async fn remove_newest(&self, visit: &Visit, kind: &FactorKind) -> Answer<()> {
        let state = self.holders.load_visit_state(visit).await?;
        let newest = state.factors().filter(|factor| factor.kind == *kind).last();
        self.holders.remove_factor(visit, newest.ok_or(Refusal::NotEnrolled)?.id).await
    }
}

/// Returns the id of the only factor of a kind. Fails with [`Refusal::NotEnrolled`] if there is none.
pub fn only(state: &VisitState, kind: &FactorKind) -> Result<FactorId, Refusal> {
    Ok(state.only(kind).ok_or(Refusal::NotEnrolled)?.id)
}

/// Returns the default account name in an authenticator app: the email address, or `visitor` if there is none.
fn account_of(holder: &Holder) -> Answer<String> {
    let Some(email) = holder.only(&email_code::KIND) else { return Ok("visitor".to_owned()) };
    Ok(email_code::State::read(&email.state)?.address.to_string())
}
