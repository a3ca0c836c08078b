//! The types of the domain: what is stored, shown and passed around. Nothing here has side effects or depends on a
//! particular factor kind.

mod access_code;
mod account;
mod action_counts;
mod address;
mod api_key;
mod api_key_options;
mod argon2_params;
mod changes;
mod code;
mod context;
mod email;
mod email_permission;
mod enrolment_window;
mod event;
mod factor;
pub mod host;
mod id;
mod invitation;
mod language;
pub mod old_api_users;
mod organisation;
mod passkey_error;
pub mod pasted_text;
mod refusal;
mod request_field;
pub mod secret;
pub(crate) mod string_conversions;
mod target;
mod time;
mod time_zone;
pub mod typed_text;
mod user;
mod user_name;

pub use access_code::AccessCode;
pub use account::{ADDRESS_RESTORE_PERIOD, Account, FormerAddress, RecoveryLink};
pub use action_counts::{ActionCounts, MAX_REPETITIONS};
pub use address::{AddressError, DisplayAddress, EmailAddress};
pub use api_key::{
    Activation, ApiKey, ApiKeyRecord, ApiKeyState, ApiSecret, IncomingRotation, OutgoingRotation, RotationTarget,
    SubjectId, SuspensionCause, Usage,
};
pub use api_key_options::ApiKeyOptions;
pub use argon2_params::Argon2Params;
pub use changes::{ChangeHistory, ChangeNumber, Issuer, ReportScope};
pub use code::Code;
pub use context::{
    AccountContext, Browser, BrowserName, IdRotation, Network, PendingSignIn, Session, SessionContext, SessionKind,
    parse_hop,
};
pub use email::{Email, EmailKind, ServiceRequest};
pub use email_permission::{EmailPermission, EmailPermissionError};
pub use enrolment_window::EnrolmentWindow;
pub use event::{ActivityCategory, Event, EventKind, EventSource, summarize};
pub use factor::{FactorKind, FactorLevel, FactorRecord, FactorState, Provenance};
pub use id::{
    AdminTokenId, ApiKeyId, AppPasswordId, BrowserId, DeviceHandle, DrillId, FactorId, GrantId, GroupId,
    HashedSessionId, IdError, QuorumId, SessionHandle, UserId,
};
pub use invitation::PendingInvitation;
pub use language::{Language, UnknownLanguage};
pub use organisation::*;
pub use passkey_error::PasskeyError;
pub use refusal::{Hint, NextAttempt, Refusal, SendLimit};
pub use request_field::RequestField;
pub use secret::Secret;
pub use target::{InvalidTarget, Target};
pub use time::{InvalidTime, Rfc3339, TimeBounds, Timestamp};
pub use time_zone::{TimeZone, UnknownTimeZone};
pub use user::{Proof, SessionEntry, SessionOrigin, Stay, Subject, TransferState, User};
pub use user_name::{InvalidUserName, UserName};
