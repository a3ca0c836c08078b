//! Accounts: how their records are read and changed, and what their owners may do.
//!
//! A *visitor* is somebody who tries out factors without signing up. Visitors are stored as a `User` too, but without
//! an account, so much of this module serves both.
//!
//! | file | contents |
//! |---|---|
//! | `repository`, `cache` | [`UserRepository`]: loading users, and finding accounts by their unique keys |
//! | `editor`, `edit`, `effects` | [`AccountEditor`]: changing a user in one commit, with its events and emails |
//! | `policy` | [`AccountPolicy`]: what an owner may do, and when a first factor or passkey needs an admin |
//! | `factors` | [`FactorEditor`]: enrolling, renaming and removing factors |
//! | `activity` | [`ActivityLog`], which the owner sees, and the authentication log |
//! | `privileges` | whether a session is still valid, and which factors it has verified |
//! | `session_ending` | why a change has ended a session |
//! | `addresses`, `names`, `user_names` | an account's addresses, the names that people choose, and free user names |
//! | `unique`, `rebuild` | the indexes of values that only one account can have, and their repair after a restore |
//! | `issuers` | whether the admin who issued an invitation or a recovery link still backs it |
//! | `role_alerts`, `expiry_notices` | the emails about a new role, and about a credential that expires |
//! | `departure_notices` | the email about what people's departures end |
//! | `administrators` | sending an email to all administrators |
//! | `last_email` | the delivery result of the last email to each account |
//! | `records`, `tables` | the other records that belong to a user, and their store keys |

mod activity;
mod addresses;
mod administrators;
mod cache;
mod departure_notices;
mod edit;
mod editor;
mod effects;
mod expiry_notices;
mod factors;
mod issuers;
mod last_email;
mod names;
mod policy;
mod privileges;
mod rebuild;
pub mod records;
mod repository;
mod role_alerts;
mod session_ending;
pub mod tables;
mod unique;
pub mod user_names;

pub use activity::{ActivityLog, AuthEvent, log, log_result};
pub use addresses::{address_factor, address_of, has_address, set_address};
pub use administrators::email_administrators;
pub use cache::RecordCache;
pub use departure_notices::{app_passwords_in_use, queue_departure_notice, send_departure_notices};
pub(crate) use edit::Derived;
pub use edit::UserEdit;
pub use editor::AccountEditor;
pub use effects::Effects;
pub(crate) use effects::Recorders;
pub use expiry_notices::announce_expiries;
pub use factors::FactorEditor;
pub(crate) use issuers::{is_invitation_upheld, is_withdrawn};
pub use issuers::{is_upheld, load_issuer};
pub use last_email::stage_queued_email;
pub use names::{checked_display_name, checked_name, checked_note};
pub use policy::{AccountPolicy, Level3Rules};
pub use privileges::Privileges;
pub(crate) use privileges::{check_session, is_superseded};
pub use rebuild::rebuild_derived;
pub use records::{last_seen, last_written};
pub use repository::{FoundAccount, UserRepository};
pub use session_ending::SessionEnding;
