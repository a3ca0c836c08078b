//! Account view models for CLI text and JSON output. Timestamps are RFC 3339.

use serde::{Deserialize, Serialize};

use postern_core::model::{DisplayAddress, GroupName, Secret, SendLimit};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountSummary {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub created_at: String,
    pub last_used_at: String,
    /// Enrolled factor kinds other than email, oldest first.
    pub factors: Vec<String>,
    /// The number of live sessions.
    pub sessions: usize,
    pub app_passwords: usize,
    pub groups: Vec<GroupName>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountView {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub created_at: String,
    pub last_used_at: String,
    pub factors: Vec<FactorView>,
    /// Active sessions, most recently used first.
    pub sessions: Vec<SessionView>,
    /// The number of app passwords.
    pub app_passwords: usize,
    /// The most recent events, newest first.
    pub activity: Vec<EventView>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactorView {
    pub id: String,
    pub kind: String,
    pub name: String,
    pub added_at: String,
    pub last_used_at: Option<String>,
    /// Number of unused recovery codes. `None` for other factors.
    pub left: Option<usize>,
    /// Security key fingerprint. `None` for other factors.
    pub fingerprint: Option<String>,
    pub needs_approval: bool,
    pub suspended: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionView {
    pub browser: String,
    pub network: String,
    pub begun_at: String,
    pub last_seen_at: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventView {
    pub at: String,
    pub what: String,
    pub factor: String,
    pub network: String,
}

/// A reason why somebody cannot sign in, or cannot use the account fully.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
pub enum Reason {
    /// There is no account. Signing in creates one.
    NoAccount,
    /// There is no account, and the sign-up policy does not allow creating one.
    SignUpClosed,
    /// There is no account, but the address has an invitation, valid until this time.
    Invited { until: String },
    /// The factor is in backoff after too many failed attempts.
    FactorWaits { factor: String, until: String },
    /// The factor is locked out until the owner verifies another factor or an operator unblocks the account.
    FactorBlocked { factor: String },
    /// No usable second factor remains, so sign-in requires a recovery link.
    RecoveryLinkNeeded,
    /// A "This wasn't me" report has suspended factors.
    FactorsSuspended,
    /// Assurance level 3 requires a usable, approved security key, which the account lacks.
    ApprovedKeyNeeded,
    /// The email address is reserved because it used to belong to an account with a second factor.
    AddressReserved,
    /// An email rate limit blocks new codes until the given time.
    SendsUsedUp { limit: SendLimit, until: String },
    /// Email codes were lengthened to eight digits after too many failed attempts.
    LongerCodes,
    /// Portal policy requires the account to enrol a second factor first.
    SecondFactorNeeded,
    /// Every recovery code is used.
    NoRecoveryCodeLeft,
}

/// The reasons why a user cannot sign in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    #[serde(flatten)]
    pub address: DisplayAddress,
    /// Empty if nothing prevents signing in.
    pub reasons: Vec<Reason>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub until: String,
}

/// A recovery link, which the operator must deliver out of band.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedRecoveryLink {
    pub url: Secret<String>,
    pub expires_at: String,
}
