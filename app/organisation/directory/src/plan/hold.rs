//! Decides which changes are held until an administrator confirms them. Mass changes are held because a wrong search
//! filter or a lost read permission looks exactly as if everybody had left, or had come back, on the same day. No such
//! mistake makes an entry say that it is locked, so those leavers are never held.

use super::Situation;
use super::change::Change;
use super::entries::Entries;
use crate::report::{ChangeKind, Hold};

/// How many people can always lose access in one run without confirmation. The same number of leavers can be enabled
/// again.
const ALWAYS_ALLOWED: usize = 5;

/// In a larger organisation, the limit is instead the number of enabled linked accounts divided by this value (a
/// tenth).
const ALLOWED_ONE_IN: usize = 10;

/// Decides which changes of a plan must wait for an administrator's confirmation.
pub(super) struct HoldPolicy {
    /// Every reason to hold changes that applies. Admins are shown the first.
    reasons: Vec<Hold>,
    /// Whether even the leavers whose entries seem to be disabled must wait. This is true if they alone exceed the
    /// limit. Otherwise their accounts are disabled at once, while the rest of a mass change waits.
    holds_explicit_leavers: bool,
}

impl HoldPolicy {
    pub fn new<'a>(changes: &[Change<'a>], entries: &Entries, situation: &Situation<'_>) -> Self {
        let followed = situation.accounts.iter().flat_map(|account| &account.entry);
        let enabled = followed.filter(|entry| entry.is_enabled()).count();
        let allowed = ALWAYS_ALLOWED.max(enabled / ALLOWED_ONE_IN);
        let count = |is_counted: fn(&Change<'a>) -> bool| {
            changes.iter().filter(|change| change.can_be_held() && is_counted(change)).count()
        };

        let reasons = [
            (Hold::Empty, entries.is_empty()),
            (Hold::FirstRun, situation.is_first_run),
            (Hold::NewSettings, situation.has_new_settings && count(Change::gives_access) > 0),
            (Hold::MassChange, count(Change::takes_access) > allowed),
            (Hold::MassReturn, count(|change| change.kind() == ChangeKind::Enable) > allowed),
        ];
        Self {
            reasons: reasons.into_iter().filter_map(|(hold, applies)| applies.then_some(hold)).collect(),
            holds_explicit_leavers: count(Change::disables_explicitly) > allowed,
        }
    }

    pub fn hold(&self) -> Option<Hold> {
        self.reasons.first().copied()
    }

    pub fn must_wait(&self, change: &Change<'_>) -> bool {
        let is_held_for = |reason: &Hold| match reason {
            Hold::Empty | Hold::FirstRun => true,
            Hold::NewSettings => change.gives_access(),
            Hold::MassChange if change.disables_explicitly() => self.holds_explicit_leavers,
            Hold::MassChange => change.takes_access(),
            Hold::MassReturn => change.kind() == ChangeKind::Enable,
        };
        change.can_be_held() && (change.kind() == ChangeKind::Adopt || self.reasons.iter().any(is_held_for))
    }
}
