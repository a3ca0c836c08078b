//! Security keys that open a vault. The browser encrypts the vault's ID with a secret of the key (WebAuthn Level 3
//! 10.1.4), and the account keeps the encrypted ID for its owner's other devices. It is deleted with the key.

use super::use_cases::SecurityKeys;
use postern_core::engine::{Answer, InternalError};
use postern_core::factor::security_key::{KIND, State, WrappedVaultId};
use postern_core::model::{Refusal, Visit};
use postern_core::port::SideEffects;

impl SecurityKeys {
    /// Returns the security keys of an account. A visitor's keys are left out, because they end with the session.
    pub async fn vault_keys(&self, visit: &Visit) -> Answer<Vec<State>> {
        if !visit.is_signed_in() {
            return Ok(Vec::new());
        }
        let keys = self.list(&self.holders.load_visit_state(visit).await?)?;
        Ok(keys.into_iter().map(|key| key.state).collect())
    }

    /// Stores the encrypted ID of the vault that a key opens, in place of an earlier one. Refuses with
    /// [`Refusal::NotEnrolled`] if no account of the visit has the key.
    pub async fn store_vault_id(&self, visit: &Visit, credential_id: &[u8], wrapped: WrappedVaultId) -> Answer<()> {
        self.holders
            .update(visit, |holder, _| {
                let is_account = holder.account.is_some();
                for factor in holder.factors.iter_mut().filter(|factor| is_account && factor.kind == KIND) {
                    let state = State::read(&factor.state).map_err(InternalError::from)?;
                    if state.credential_id == credential_id {
                        factor.state = State { wrapped_vault_id: Some(wrapped), ..state }.write();
                        return Ok(((), SideEffects::default()));
                    }
                }
                Err(Refusal::NotEnrolled.into())
            })
            .await
    }
}
