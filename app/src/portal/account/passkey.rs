//! What the browser's password managers are told about the passkeys of an account.

use data_encoding::BASE64URL_NOPAD;

use crate::portal::{InternalError, Portal, VisitState};
use postern_core::factor::security_key::all_keys_of;
use postern_core::model::HolderId;

/// What password managers need to know to keep their passkeys in step with an account (WebAuthn Level 3, 5.1.10).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PasskeyDetails {
    /// The `user.id` of all keys of the account, in unpadded base64url.
    pub user: String,
    /// The name under which the passkeys are listed: the account's address.
    pub name: String,
    /// The credential ids of all keys, in unpadded base64url.
    pub credentials: Vec<String>,
}

impl Portal {
    /// Returns the details of an account's passkeys; `None` for a visitor.
    pub fn passkey_details(&self, state: &VisitState) -> Result<Option<PasskeyDetails>, InternalError> {
        let Some(address) = state.address()?.filter(|_| state.account().is_some()) else { return Ok(None) };
        // Password managers delete the passkeys that are not listed, but a suspended one may still be kept.
        let keys = all_keys_of(state.holder())?;
        Ok(Some(PasskeyDetails {
            user: BASE64URL_NOPAD.encode(&self.user_handle(state.session.holder)),
            name: address.to_string(),
            credentials: keys.iter().map(|key| BASE64URL_NOPAD.encode(&key.credential_id)).collect(),
        }))
    }

    /// Returns the `user.id` of all keys of a holder: a keyed hash of the holder's random id, which reveals nothing and
    /// is the same in every tab.
    pub(crate) fn user_handle(&self, holder: HolderId) -> Vec<u8> {
        self.backend.lookup.hash("user handle", &[holder.as_bytes()]).to_vec()
    }
}
