//! Logic shared by anonymous visitors and accounts. Both own factors and are stored as a `User`.
//!
//! | file | contents |
//! |---|---|
//! | `records`, `tables` | what is stored, and under which keys |
//! | `repository`, `cache`, `people` | reading users, and the list of people |
//! | `service`, `edit`, `effects` | changing a user in one commit, with its events and emails |
//! | `unique`, `user_names`, `rebuild` | the addresses, keys and names that only one account can have |
//! | `admission`, `sessions`, `devices`, `factors`, `verification`, `delivery` | the use cases that features share |
//! | `api_keys`, `code_limits` | what other features need to know about API keys and email codes |
//! | `enrolment_window`, `issuers`, `level_3_rules` | when a first factor or a first key needs an operator |
//! | `expiring`, `expiry_notices` | the email before an app password or an admin token expires |
//! | `role_access`, `role_alerts` | the email to all administrators when somebody gains the use of a role |
//! | `last_email` | what became of the last email to each account |
//! | `state`, `activity` | what a session knows about its user, and what the owner sees of its past |
//!
//! Verifying a second factor takes two round trips to the store. One counts the attempt and loads the user; the other
//! is a commit that consumes the code, records the proof, resets the count and appends the event.

mod account_state;
mod activity;
mod admission;
mod api_keys;
mod cache;
mod code_limits;
mod delivery;
mod devices;
mod edit;
mod effects;
mod enrolment_window;
mod expiring;
mod expiry_notices;
mod factors;
mod issuers;
mod last_email;
mod level_3_rules;
mod people;
mod people_bucket;
mod rebuild;
pub mod records;
mod repository;
mod role_access;
mod role_alerts;
mod service;
mod sessions;
mod state;
pub mod tables;
mod unique;
pub mod user_names;
mod verification;

pub use account_state::{AccountStatus, LifecycleState};
pub use activity::ActivityLog;
pub use activity::{AuthEvent, log, log_result};
pub use admission::Invitee;
pub use admission::{
    INVITATION, accept_invitation, check_invitation_link, inviter_address, inviter_name, is_valid_invitation,
};
pub use api_keys::{ApiKeys, HandOver, Suspension};
pub use cache::RecordCache;
pub use delivery::{ChallengeSender, Delivery, Recipient, SentCode};
pub use devices::SignInDevice;
pub use edit::UserEdit;
pub use effects::Effects;
pub use factors::{FACTOR_NAME_FIELD, checked_display_name, checked_name};
pub use issuers::is_upheld;
pub use last_email::stage_queued_email;
pub use level_3_rules::Level3Rules;
pub use people::{AccountFilter, PeoplePage};
pub use people::{AccountOrder, AccountSort, Coverage, People, StatusCounts, StatusFilter, StatusMatches};
pub use rebuild::last_written;
pub use records::has_unverified_address;
pub use repository::FoundAccount;
pub use repository::UserRepository;
pub use service::Users;
pub use sessions::SignedIn;
pub use sessions::{ApplicationAccess, NewAccountSession, RECOVER, restored_address, session_origin};
pub use state::SessionState;
pub use state::{Privileges, address_factor, address_of, has_address, set_address};
pub use verification::{Choice, FactorAnswer, FactorMethod, Passed, VerificationRequest};
