//! Stores invitations, which allow sign-up and say what the new account starts with.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::engine::InternalError;
use postern_core::metrics;
use postern_core::model::{EmailAddress, GroupName, Language, Timestamp, UserName};
use postern_core::port::{Expect, Key, Order, SideEffects};
use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use crate::partitions::{Paged, Partitions};

const PARTITIONS: Partitions = Partitions("invitations");
const INDEX: &str = "invitation";

/// How long an expired invitation is still listed, so that it can be sent again.
const RETENTION: Duration = Duration::from_hours(30 * 24);

/// A person to invite.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitee {
    pub address: EmailAddress,
    pub display_name: Option<String>,
    /// `None` leaves the name to the sign-up.
    pub user_name: Option<UserName>,
    /// Sorted, without duplicates.
    pub groups: Vec<GroupName>,
    /// The language of the invitation email.
    pub language: Language,
}

impl Invitee {
    pub const fn new(address: EmailAddress, language: Language) -> Self {
        Self { address, display_name: None, user_name: None, groups: Vec::new(), language }
    }

    /// Returns whether the invitation gives something that applications trust: a user name or groups.
    pub const fn needs_administrator(&self) -> bool {
        self.user_name.is_some() || !self.groups.is_empty()
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct InvitationRecord {
    pub invitee: Invitee,
    pub expires_at: Timestamp,
    /// Whether the email was queued. Repeating an interrupted import sends only the missing ones.
    pub is_sent: bool,
    /// Whether the inviter had `accounts:manage`.
    #[serde(default)]
    pub was_sent_by_administrator: bool,
}

impl InvitationRecord {
    /// Returns whether an administrator vouches for the person. Version 0.1.0 did not record that, so what only an
    /// administrator can give counts too.
    pub fn is_from_administrator(&self) -> bool {
        self.was_sent_by_administrator || self.invitee.needs_administrator()
    }

    /// Returns whether this invitation was sent, is still valid, and gives what `other` gives.
    pub fn is_same_as(&self, other: &Self, now: Timestamp) -> bool {
        self.is_sent
            && now < self.expires_at
            && self.invitee == other.invitee
            && self.is_from_administrator() == other.is_from_administrator()
    }

    pub fn kept_until(&self) -> Timestamp {
        self.expires_at + RETENTION
    }
}

#[derive(Clone)]
pub(crate) struct Invitations {
    backend: Arc<Backend>,
}

impl Invitations {
    pub const fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    pub fn key(&self, address: &EmailAddress) -> Key {
        let hash = self.backend.lookup.hash("invitation", &[address.normalized().as_bytes()]);
        Key::ordered(PARTITIONS.slot(hash[0]), INDEX, BASE64URL_NOPAD.encode(&hash))
    }

    /// Returns the invitation for an address, even if it has expired.
    pub async fn load(&self, address: &EmailAddress) -> Result<Option<InvitationRecord>, InternalError> {
        Ok(self.backend.records.load(&self.key(address), self.backend.now()).await?.map(|(record, _)| record))
    }

    pub async fn find_valid(&self, address: &EmailAddress) -> Result<Option<InvitationRecord>, InternalError> {
        Ok(self.load(address).await?.filter(|record| self.backend.now() < record.expires_at))
    }

    /// Returns a page of invitations, in no meaningful order. Corrupt ones are logged and skipped.
    pub async fn page(&self, cursor: Option<String>, limit: usize) -> Result<Paged<InvitationRecord>, InternalError> {
        PARTITIONS.page(&self.backend, INDEX, Order::Ascending, cursor, limit).await?.decrypt(&self.backend)
    }

    /// Deletes the invitation after sign-up.
    pub async fn accept(&self, address: &EmailAddress) {
        let deleted = self.backend.store.delete(&self.key(address), Expect::Anything, self.backend.now()).await;
        metrics::best_effort("used invitation", deleted);
    }

    /// Records that there are invitations until `expires_at`.
    pub async fn open_period(&self, expires_at: Timestamp) -> Result<(), InternalError> {
        let records = &self.backend.records;
        let effects = SideEffects::default();
        let now = self.backend.now();
        records.write(&period_key(), Expect::Anything, &expires_at, Some(expires_at), effects, now).await.map(drop)
    }

    /// Returns whether an invitation was sent so recently that it may still be valid.
    pub async fn is_period_open(&self) -> Result<bool, InternalError> {
        Ok(self.backend.store.load(&period_key(), self.backend.now()).await?.is_some())
    }
}

fn period_key() -> Key {
    Key::new("invitations", "last-invitation")
}
