//! Describes a sign-in method in notifications, reports and recoveries. A method is identified by its kind and by when
//! it was added.

use postern_core::factor::{described_kind, hotp, passkey, recovery_codes, totp};
use postern_core::model::{FactorId, FactorKind, FactorRecord, Timestamp, User};
use serde::{Deserialize, Serialize};

use super::layout::{Item, Sender};

/// The factor that a change concerns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactorSummary {
    /// Identifies the factor within its account.
    pub id: FactorId,
    /// The factor's name, which is used only in the audit log. Emails leave it out, because an intruder may have chosen
    /// it to mislead the reader.
    pub(super) name: String,
    pub(super) kind: FactorKind,
    /// When its enrolment was confirmed.
    pub added_at: Timestamp,
}

impl FactorSummary {
    /// Summarises a factor of `user`.
    pub fn new(user: &User, factor: &FactorRecord) -> Self {
        Self {
            id: factor.id,
            name: factor.name.clone(),
            kind: described_kind(user, factor),
            added_at: factor.confirmed_at.unwrap_or(factor.added_at),
        }
    }

    /// Returns whether this is a set of recovery codes, which the owner replaces instead of removing.
    pub fn is_recovery_codes(&self) -> bool {
        self.kind == recovery_codes::KIND
    }

    /// Returns the name of its kind in the current language.
    pub fn kind_name(&self) -> String {
        match &self.kind {
            kind if *kind == passkey::KIND => t!("mail-method", "passkey"),
            kind if *kind == totp::KIND => t!("mail-method", "app"),
            kind if *kind == hotp::KIND => t!("mail-method", "token"),
            kind if *kind == recovery_codes::KIND => t!("mail-method", "codes"),
            _ => t!("mail-method"),
        }
    }
}

/// Lists sign-in methods, oldest first, for an email about an event at `event_at`. Each entry shows the method's label
/// and when the method was added.
///
/// The email states each time only once. If a method was added in the same minute as the event, or as the method above
/// it, the entry says so instead of repeating the time.
pub(super) fn method_list(from: Sender<'_>, mut methods: Vec<(String, Timestamp)>, event_at: Timestamp) -> Vec<Item> {
    methods.sort_by_key(|(_, added_at)| *added_at);
    let event_time = from.day_and_time(event_at);

    let mut items = Vec::new();
    let mut previous_time = None;
    for (name, added_at) in methods {
        let time = from.day_and_time(added_at);
        let description = if previous_time.as_ref() == Some(&time) {
            t!("mail-method", "added-together")
        } else if time == event_time {
            t!("mail-method", "added-just-before")
        } else {
            t!("notification-enrolled", "caption", time = &time)
        };
        items.push(Item { name, description });
        previous_time = Some(time);
    }
    items
}
