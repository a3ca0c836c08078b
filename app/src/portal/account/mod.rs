//! Accounts: holders that do not end with a session. Signing in, creating an account from a visit, managing it, and
//! reporting changes that the owner did not make.

mod app_passwords;
mod from_visit;
mod index;
mod invitation;
mod manage;
mod passkey;
mod recovery;
mod report;
mod sign_in;
mod trusted_browsers;

use super::Portal;
use postern_core::model::Timestamp;

pub use from_visit::ClaimableFactor;
pub use manage::Export;
pub use passkey::PasskeyDetails;
pub use recovery::RestoreRequirement;
pub use report::{ReportEffects, TicketDetails};
pub use sign_in::{Choice, PendingSignInState, SignIn, SignedIn};

pub(crate) use app_passwords::NewAppPassword;
pub(super) use index::credentials;
pub(crate) use index::{Found, UniqueKey};
pub(super) use manage::deletion_notifications;

impl Portal {
    /// Returns when an account expires if nobody uses it from now on; `None`: never.
    pub(super) fn account_ends(&self, now: Timestamp) -> Option<Timestamp> {
        self.settings.unused_lasts.map(|lasts| now + lasts)
    }
}
