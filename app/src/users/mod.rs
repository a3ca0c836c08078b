//! Logic shared by anonymous visitors and accounts. Both own factors and are stored as a `User`.
//!
//! Verifying a second factor takes two round trips to the store. One counts the attempt and loads the user; the other
//! is a compare-and-set that consumes the code, records the proof, resets the count and appends the event.

mod activity;
mod cache;
mod delivery;
mod directory;
mod index;
mod indexer;
mod invitations;
pub(crate) mod keys;
mod links;
mod notifier;
mod repository;
mod service;
mod sessions;
mod state;
mod transaction;
mod user_names;
mod verification;

pub use activity::ActivityLog;
pub(crate) use activity::{AuthEvent, log, log_result};
pub(crate) use cache::RecordCache;
pub use delivery::{ChallengeSender, Delivery, Recipient, SentCode};
pub use directory::{AccountFilter, AccountStatus, Coverage, Directory};
pub use index::AccountIndex;
pub(crate) use index::{FoundAccount, UniqueKey, credentials};
pub(crate) use indexer::AccountFollower;
pub use indexer::Indexer;
pub(crate) use invitations::InvitationRecord;
pub use invitations::Invitee;
pub use links::Links;
pub(crate) use links::{RECOVER, RecoveryTicket, ReportTicket, recovery_ticket_key, report_ticket_key};
pub use notifier::Notifier;
pub(crate) use notifier::deletion_notifications;
pub use repository::UserRepository;
pub(crate) use service::TOMBSTONE_LOG_LIMITS;
pub use service::{FACTOR_NAME_FIELD, UserServices, Users, checked_display_name, checked_name};
pub use sessions::SignedIn;
pub(crate) use sessions::{ApplicationAccess, NewAccountSession, restored_address, session_origin};
pub use state::SessionState;
pub(crate) use state::{Privileges, address_factor, address_of, check_session, has_address, set_address};
pub(crate) use transaction::{Transaction, restore_address};
pub use verification::{Choice, FactorAnswer, FactorMethod, Passed, VerificationRequest};
