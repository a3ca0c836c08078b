//! What operators see of accounts, to be printed or sent as JSON. Times are in RFC 3339.

use serde::{Deserialize, Serialize};

use postern_core::model::{DisplayAddress, GroupName, Secret, SendLimit};

/// The summary of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountSummary {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub created_at: String,
    pub last_used_at: String,
    /// The kinds of its factors except the email address, in the order in which they were added.
    pub factors: Vec<String>,
    /// The number of live sessions.
    pub sessions: usize,
    pub app_passwords: usize,
    pub groups: Vec<GroupName>,
}

/// The details of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountView {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub created_at: String,
    pub last_used_at: String,
    pub factors: Vec<FactorView>,
    /// The live sessions, the one used last first.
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
    /// For recovery codes: how many are unused.
    pub left: Option<usize>,
    /// For security keys.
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
    /// The factor was answered wrongly too often. The next attempt is allowed at this time.
    FactorWaits { factor: String, until: String },
    /// The factor was answered wrongly so often that it is locked until the owner verifies another one, or an operator
    /// unblocks the account.
    FactorBlocked { factor: String },
    /// The account needs a second factor and has no usable one, so that only a recovery link opens it.
    RecoveryLinkNeeded,
    /// A "This wasn't me" report has suspended factors.
    FactorsSuspended,
    /// Level 3 needs an approved security key, and the account has no usable one.
    ApprovedKeyNeeded,
    /// There is no account, and the address is reserved because it belonged to one with a second factor.
    AddressReserved,
    /// This limit on emails is reached. No email code is sent before this time.
    SendsUsedUp { limit: SendLimit, until: String },
    /// Codes for this address have eight digits, because too many were answered wrongly.
    LongerCodes,
    /// The portal requires a second factor. The account has none, so it can do nothing but add one.
    SecondFactorNeeded,
    /// Every recovery code is used.
    NoRecoveryCodeLeft,
}

/// The answer to the question "Why can this person not sign in?"
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    #[serde(flatten)]
    pub address: DisplayAddress,
    /// Empty if nothing prevents signing in.
    pub reasons: Vec<Reason>,
}

/// An invitation that was sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    #[serde(flatten)]
    pub address: DisplayAddress,
    pub until: String,
}

/// A recovery link, for the operator to pass on by another channel than the account's mailbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedRecoveryLink {
    pub url: Secret<String>,
    pub expires_at: String,
}
