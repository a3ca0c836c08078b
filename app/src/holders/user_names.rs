//! Keeps user names unique. The name of an account stays taken for ever, because applications identify people by it.

use std::sync::Arc;

use postern_core::engine::{InternalError, MAX_WRITE_ATTEMPTS};
use postern_core::model::{EmailAddress, HolderId, Timestamp, UserName};
use postern_core::port::{Key, SideEffects};
use serde::{Deserialize, Serialize};

use crate::backend::Backend;

/// The highest suffix that is tried in order. Further ones are random.
const MAX_COUNTED_SUFFIX: u32 = 9;

#[derive(PartialEq, Eq, Serialize, Deserialize)]
enum Owner {
    Account(HolderId),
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
    pub async fn find(&self, name: &UserName) -> Result<Option<HolderId>, InternalError> {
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

    /// Gives a new account the `preferred` name, or else one that is derived from its address.
    pub async fn claim(
        &self,
        id: HolderId,
        address: &EmailAddress,
        preferred: Option<UserName>,
    ) -> Result<UserName, InternalError> {
        let suffix = |attempt: u32| match attempt {
            1 => None,
            ..=MAX_COUNTED_SUFFIX => Some(attempt),
            _ => {
                let [a, b, c, d, ..]: [u8; 16] = self.backend.entropy.id();
                Some(u32::from_be_bytes([a, b, c, d]) % 1_000_000)
            }
        };
        let derived = (1..MAX_WRITE_ATTEMPTS).map(|attempt| UserName::derive(address, suffix(attempt)));
        for name in preferred.into_iter().chain(derived) {
            if self.take(&name, address, &Owner::Account(id), None).await? {
                return Ok(name);
            }
        }
        Err(InternalError::Contended)
    }

    /// Makes `new` the owner of a name that is free or reserved for `address`.
    async fn take(
        &self,
        name: &UserName,
        address: &EmailAddress,
        new: &Owner,
        expires_at: Option<Timestamp>,
    ) -> Result<bool, InternalError> {
        let (key, invitee) = (self.key(name), Owner::Invitee(address.normalized()));
        let mut update = self.backend.records.update(&key, self.backend.now());
        while update.load::<Owner>().await?.is_none_or(|owner| owner == *new || owner == invitee) {
            if update.write(new, expires_at, SideEffects::default()).await?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
