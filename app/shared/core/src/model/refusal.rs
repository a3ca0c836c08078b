//! Client errors: the reasons a request can be rejected.

use derive_more::From;
use serde::{Deserialize, Serialize};

use super::{AddressError, FactorId, FactorKind, PasskeyError, RequestField, Timestamp};

/// The reasons for rejecting a request that several features share.
///
/// A reason that only one feature has belongs in that feature's own enum. If a feature needs only a different message,
/// it uses a shared reason, and its page chooses the wording.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, From)]
pub enum Refusal {
    /// There is no session, or it has ended.
    NoSession,
    /// A required field is empty.
    Missing,
    /// The input is not a well-formed one-time code or recovery code. Not counted as an attempt.
    NotACode,
    /// The input is not a supported email address.
    #[from]
    NotAnAddress(AddressError),
    /// The value of this field is invalid or out of range.
    BadSetting(RequestField),
    /// The submitted code is wrong.
    Wrong {
        /// When the next attempt is allowed.
        next: NextAttempt,
        /// The likely cause. Only provided during enrolment.
        hint: Option<Hint>,
    },
    /// The code is valid but has already been used.
    Replayed {
        /// When the next code becomes valid, or `None` if one can be generated immediately.
        fresh_at: Option<Timestamp>,
        /// When the next attempt is allowed.
        next: NextAttempt,
    },
    /// Backoff is in effect after too many consecutive failures.
    Throttled {
        /// When the next attempt is allowed.
        until: Timestamp,
    },
    /// The factor is locked out until the user verifies a different factor.
    Blocked,
    /// There is no such factor, or its enrolment has expired.
    NotEnrolled,
    /// The user has a confirmed factor of this kind already.
    AlreadyEnrolled,
    /// The session has no pending email code.
    NoPendingCode,
    /// The email code was invalidated after too many failed attempts.
    CodeVoid {
        /// When a new code can be requested.
        resend_at: Timestamp,
    },
    /// The resend cooldown has not elapsed.
    SendTooSoon {
        /// When another email can be requested.
        until: Timestamp,
    },
    /// Too many emails were requested within an hour.
    TooManySends {
        /// When another email can be requested.
        until: Timestamp,
        /// The limit that was reached.
        limit: SendLimit,
    },
    /// The passkey's registration response is invalid.
    BadRegistration(PasskeyError),
    /// The passkey's assertion is invalid.
    BadAssertion(PasskeyError),
    /// The signature counter of a passkey did not increase, so the passkey may have been copied.
    Cloned {
        /// The passkey's factor id.
        factor: FactorId,
    },
    /// The user has the maximum number of credentials of this kind.
    TooManyCredentials,
    /// Too many WebAuthn or U2F challenges were requested.
    TooManyChallenges {
        /// When another challenge can be requested.
        until: Timestamp,
    },
    /// The account or its session has repeated an action too often.
    TooManyChanges {
        /// When the action is allowed again.
        until: Timestamp,
    },
    /// Step-up authentication is required.
    StepUp {
        /// The factor kinds accepted for the step-up.
        with: Vec<FactorKind>,
    },
    /// The portal requires a second factor, and the account has none or would have none after the change.
    SecondFactorNeeded,
    /// The change requires an approved passkey, but the account has none that is usable.
    ApprovedKeyNeeded,
    /// Removing this factor would lock the user out.
    LastUsableFactor,
    /// The factor is suspended, or a new factor would replace one that is suspended.
    Suspended,
    /// The address is reserved, because it belonged to an account with a second factor.
    AddressReserved,
    /// The email address is not reserved.
    AddressNotReserved,
    /// The address of an account can be changed only from the profile page.
    AddressOfAccount,
    /// The factor cannot be renamed: the name of an email factor is its address.
    FixedName,
    /// The address belongs to another account.
    AddressTaken,
    /// The sign-up policy does not allow an account for this address.
    SignUpClosed,
    /// An admin has disabled the account.
    AccountDisabled,
    /// The account has never signed in, and its invitation has expired or was revoked.
    InvitationExpired,
    /// The portal requires a second factor, and the account has not added one within its enrolment window.
    EnrolmentWindowClosed,
    /// The portal offers this only to people who are signed in.
    AccountRequired,
    /// Only an admin can make this change to the account.
    #[serde(rename = "OperatorOnly")]
    AdminOnly,
    /// There is no pending sign-in.
    NoSignIn,
    /// A "This wasn't me" link or recovery link is expired or invalid.
    LinkExpired,
    /// The change has already been reported through a "This wasn't me" link.
    LinkUsed,
    /// An account had this address until recently, and its owner can restore it.
    AddressReplaced {
        /// When the address becomes free.
        until: Timestamp,
    },
    /// The change has to be confirmed, for example by typing a text or by verifying a factor, and that confirmation is
    /// wrong or has expired.
    NotConfirmed,
    /// The per-network rate limit on new sessions was exceeded.
    TooManySessions {
        /// When another session can be created.
        until: Timestamp,
    },
}

/// The hourly email rate limit that caused [`Refusal::TooManySends`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SendLimit {
    /// The limit per recipient.
    Address,
    /// The limit per client network.
    Network,
    /// The limit per IPv6 /48.
    Site,
    /// The limit per recipient and client network.
    AddressAndNetwork,
    /// The limit per recipient and returning browser.
    AddressAndDevice,
    /// The global limit.
    Portal,
}

impl Refusal {
    /// Returns the stable error code used in logs and, after `urn:postern:`, as the API problem type.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::NoSession => "no-session",
            Self::Missing => "missing",
            Self::NotACode => "not-a-code",
            Self::NotAnAddress(_) => "not-an-address",
            Self::BadSetting(_) => "bad-setting",
            Self::Wrong { .. } | Self::Replayed { .. } => "wrong",
            Self::Throttled { .. } => "throttled",
            Self::Blocked => "blocked",
            Self::NotEnrolled => "not-enrolled",
            Self::AlreadyEnrolled => "already-enrolled",
            Self::NoPendingCode => "no-code",
            Self::CodeVoid { .. } => "code-void",
            Self::SendTooSoon { .. } | Self::TooManySends { .. } => "too-many-sends",
            Self::BadRegistration(PasskeyError::Malformed) | Self::BadAssertion(PasskeyError::Malformed) => "malformed",
            Self::BadRegistration(_) | Self::BadAssertion(_) => "key-refused",
            Self::Cloned { .. } => "key-cloned",
            Self::TooManyCredentials => "too-many-keys",
            Self::TooManyChallenges { .. } => "too-many-challenges",
            Self::TooManyChanges { .. } => "too-many-requests",
            Self::StepUp { .. } => "step-up",
            Self::SecondFactorNeeded | Self::LastUsableFactor | Self::EnrolmentWindowClosed => "second-factor-needed",
            Self::ApprovedKeyNeeded => "approved-key-needed",
            Self::Suspended => "suspended",
            Self::AddressOfAccount => "address-of-account",
            Self::FixedName => "fixed-name",
            Self::AddressTaken => "address-taken",
            Self::AccountDisabled => "account-disabled",
            Self::AccountRequired => "account-required",
            Self::SignUpClosed
            | Self::InvitationExpired
            | Self::AdminOnly
            | Self::NoSignIn
            | Self::LinkExpired
            | Self::LinkUsed
            | Self::AddressReplaced { .. }
            | Self::AddressReserved
            | Self::AddressNotReserved
            | Self::NotConfirmed => "not-possible",
            Self::TooManySessions { .. } => "too-many-sessions",
        }
    }
}

/// When a retry is allowed after a failed attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NextAttempt {
    /// Immediately. Holds the number of attempts left before backoff starts.
    Left(u32),
    /// Not before this time.
    At(Timestamp),
    /// Not until the factor is unlocked.
    Never,
}

/// The likely cause of a wrong code. Only provided during enrolment, so that it cannot help an attacker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hint {
    /// The authenticator app's clock is skewed.
    Clock {
        /// The clock skew in seconds; negative if the app is behind.
        ahead_secs: i64,
    },
    /// The authenticator app uses different OTP parameters.
    Setting {
        /// The algorithm that the app uses.
        algorithm: String,
        /// The number of digits that the app uses.
        digits: u8,
        /// The period that the app uses, in seconds. `None` for HOTP.
        period: Option<u64>,
    },
    /// The HOTP counter is out of sync.
    Counter {
        /// The counter value that produced the submitted code.
        app_at: u64,
        /// The next expected counter.
        expected: u64,
    },
}
