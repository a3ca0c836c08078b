//! Keeps user names unique. The name of an account stays taken for ever, because applications identify people by it.

use std::sync::Arc;

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS};
use postern_core::model::{EmailAddress, Timestamp, UserId, UserName};
use postern_core::port::{Key, SideEffects};
use serde::{Deserialize, Serialize};

use super::invitations::InvitationRecord;
use crate::backend::Backend;

/// The highest suffix that is tried in order. Further ones are random.
const MAX_COUNTED_SUFFIX: u32 = 9;

#[derive(PartialEq, Eq, Serialize, Deserialize)]
enum Owner {
    Account(UserId),
    /// The normalised address of an invitation.
    Invitee(String),
}

#[derive(Clone)]
pub(crate) struct UserNames {
    backend: Arc<Backend>,
}

impl UserNames {
    pub const fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    fn key(&self, name: &UserName) -> Key {
        Key::new(self.backend.lookup.name("user name", name.as_str()), "account-of-name")
    }

    async fn owner(&self, name: &UserName) -> Result<Option<Owner>, InternalError> {
        Ok(self.backend.records.load(&self.key(name), self.backend.now()).await?.map(|(owner, _)| owner))
    }

    /// Returns the id of the account that has or had this name.
    pub async fn find(&self, name: &UserName) -> Result<Option<UserId>, InternalError> {
        Ok(if let Some(Owner::Account(id)) = self.owner(name).await? { Some(id) } else { None })
    }

    /// Returns whether an invitation for `address` could have this name.
    pub async fn is_available(&self, name: &UserName, address: &EmailAddress) -> Result<bool, InternalError> {
        Ok(self.owner(name).await?.is_none_or(|owner| owner == Owner::Invitee(address.normalized())))
    }

    /// Reserves a name for an invitation. Returns `false` if it is taken.
    pub async fn reserve(
        &self,
        name: &UserName,
        address: &EmailAddress,
        until: Timestamp,
    ) -> Result<bool, InternalError> {
        self.take(name, address, &Owner::Invitee(address.normalized()), Some(until)).await
    }

    /// Gives a new account a name. Applications trust user names, so it is the one in the invitation, or one derived
    /// from the address, only if the organisation vouches for the person. Otherwise it is random.
    pub async fn claim(
        &self,
        id: UserId,
        address: &EmailAddress,
        invitation: Option<&InvitationRecord>,
    ) -> Result<UserName, InternalError> {
        let is_vouched_for =
            invitation.is_some_and(InvitationRecord::is_from_administrator) || self.is_at_own_domain(address);
        let chosen = invitation.and_then(|invitation| invitation.invitee.user_name.clone());
        let generate = |attempt| if is_vouched_for { self.derive(address, attempt) } else { self.random() };
        for name in chosen.into_iter().chain((1..MAX_WRITE_ATTEMPTS).map(generate)) {
            if self.take(&name, address, &Owner::Account(id), None).await? {
                return Ok(name);
            }
        }
        Err(InternalError::Contended)
    }

    fn is_at_own_domain(&self, address: &EmailAddress) -> bool {
        let settings = &self.backend.settings;
        settings.sign_up.domains().chain(&settings.domains).any(|domain| domain.matches(&address.normalized()))
    }

    fn random(&self) -> UserName {
        let mut bytes = [0; 6];
        self.backend.entropy.fill(&mut bytes);
        UserName::random(bytes)
    }

    /// Derives a name from an address. From the second `attempt` on, it ends in a number.
    fn derive(&self, address: &EmailAddress, attempt: u32) -> UserName {
        let suffix = match attempt {
            1 => None,
            ..=MAX_COUNTED_SUFFIX => Some(attempt),
            _ => {
                let [a, b, c, d, ..]: [u8; 16] = self.backend.entropy.id();
                Some(u32::from_be_bytes([a, b, c, d]) % 1_000_000)
            }
        };
        UserName::derive(address, suffix)
    }

    /// Makes `new` the owner of a name that is free or reserved for `address`.
    async fn take(
        &self,
        name: &UserName,
        address: &EmailAddress,
        new: &Owner,
        expires_at: Option<Timestamp>,
    ) -> Result<bool, InternalError> {
        let key = self.key(name);
        let invitee = Owner::Invitee(address.normalized());
        let mut update = self.backend.records.update(&key, self.backend.now());
        while update.load::<Owner>().await?.is_none_or(|owner| owner == *new || owner == invitee) {
            if update.write(new, expires_at, SideEffects::default()).await?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
