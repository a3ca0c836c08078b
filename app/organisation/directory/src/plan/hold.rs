//! Decides which changes wait for an administrator. A wrong filter or a lost permission looks just like a day on which
//! everybody has left, or has come back.

use super::Situation;
use super::change::Change;
use super::entries::Entries;
use crate::report::{ChangeKind, Hold};

/// This many people can always lose access in one run, and as many can return.
const ALWAYS_ALLOWED: usize = 5;

/// So can one in this many of those whom the directory has enabled.
const ALLOWED_ONE_IN: usize = 10;

/// Says which of the changes of one plan must wait.
pub(super) struct HoldPolicy {
    pub hold: Option<Hold>,
    /// Whether so many entries say that they are disabled that they are a mass change on their own. Otherwise those
    /// leavers do not wait behind the rest.
    holds_explicit_leavers: bool,
    /// Whether too many leavers are back, even if the hold has another reason.
    holds_returns: bool,
}

impl HoldPolicy {
    pub fn new(changes: &[Change<'_>], entries: &Entries, situation: &Situation<'_>) -> Self {
        let followed = situation.accounts.iter().flat_map(|account| &account.entry);
        let enabled = followed.filter(|entry| entry.is_enabled()).count();
        let allowed = ALWAYS_ALLOWED.max(enabled / ALLOWED_ONE_IN);
        let holds_returns = changes.iter().filter(|change| change.kind() == ChangeKind::Enable).count() > allowed;

        let hold = if entries.is_empty() {
            Some(Hold::Empty)
        } else if situation.is_first_run {
            Some(Hold::FirstRun)
        } else if changes.iter().filter(|change| change.takes_access()).count() > allowed {
            Some(Hold::MassChange)
        } else if holds_returns {
            Some(Hold::MassReturn)
        } else {
            None
        };
        let explicit_leavers = changes.iter().filter(|change| change.disables_explicitly()).count();
        Self { hold, holds_explicit_leavers: explicit_leavers > allowed, holds_returns }
    }

    pub fn must_wait(&self, change: &Change<'_>) -> bool {
        match self.hold {
            _ if change.is_resolution => false,
            _ if change.kind() == ChangeKind::Adopt => true,
            _ if change.kind() == ChangeKind::Enable && self.holds_returns => true,
            Some(Hold::Empty | Hold::FirstRun) => true,
            Some(Hold::MassChange) if change.disables_explicitly() => self.holds_explicit_leavers,
            Some(Hold::MassChange) => change.takes_access(),
            Some(Hold::MassReturn) | None => false,
        }
    }
}
