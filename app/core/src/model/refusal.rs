//! Refusals: errors that a caller can act on.

use serde::{Deserialize, Serialize};

use super::{AddressError, FactorId, FactorKind, KeyResponseError, Timestamp};

/// The reason why a use case refused a request, for the caller to act on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    /// There is no session, or it has ended.
    NoSession,
    /// A required field is empty.
    Missing,
    /// The text is not a one-time code. It does not count as an attempt.
    NotACode,
    /// The text is not an email address that Postern can send to.
    NotAnAddress(AddressError),
    /// A setting is out of range; holds the name of the field.
    BadSetting(String),
    /// The answer is wrong.
    Wrong {
        /// When the next attempt is allowed.
        next: NextAttempt,
        /// A possible reason. Given only while the enrolment is unconfirmed.
        hint: Option<Hint>,
    },
    /// The answer is right, but was accepted before.
    Replayed {
        /// When the next code is accepted. `None` if that is as soon as the owner generates one.
        fresh_at: Option<Timestamp>,
        /// When the next attempt is allowed.
        next: NextAttempt,
    },
    /// There were too many wrong answers in a row.
    Throttled {
        /// When the next attempt is allowed.
        until: Timestamp,
    },
    /// There were so many wrong answers in a row that the factor is locked until its owner passes another one.
    Blocked,
    /// There is no such factor, or its enrolment has expired.
    NotEnrolled,
    /// The holder has a confirmed factor of this kind already.
    AlreadyEnrolled,
    /// The session has no pending email code.
    NoPendingCode,
    /// There were too many wrong answers to the email code.
    CodeVoid {
        /// When a new code can be requested.
        resend_at: Timestamp,
    },
    /// An email was sent to this session moments ago.
    SendTooSoon {
        /// When the next one can be requested.
        until: Timestamp,
    },
    /// Too many emails were requested within an hour.
    TooManySends {
        /// When the next one can be requested.
        until: Timestamp,
        /// The limit that was reached.
        limit: SendLimit,
    },
    /// The response of a security key was refused at registration.
    BadRegistration(KeyResponseError),
    /// The response of a security key was refused at authentication.
    BadAssertion(KeyResponseError),
    /// The signature counter of a security key did not increase, so the key may have been copied.
    Cloned {
        /// The key.
        factor: FactorId,
    },
    /// The holder has the maximum number of security keys.
    TooManyKeys,
    /// The account has the maximum number of app passwords.
    TooManyAppPasswords,
    /// Too many WebAuthn or U2F challenges were requested.
    TooManyChallenges {
        /// When the next one can be requested.
        until: Timestamp,
    },
    /// Recovery codes were renewed too often.
    TooManyRenewals {
        /// When they can be renewed again.
        until: Timestamp,
    },
    /// A factor must be verified again first.
    StepUp {
        /// The kinds of factor that are accepted for it.
        with: Vec<FactorKind>,
    },
    /// The portal requires a second factor, and the account has none or would have none after the change.
    SecondFactorNeeded,
    /// The change needs a proof by an approved security key, and the account has no usable one.
    ApprovedKeyNeeded,
    /// The owner could not sign in after removing this factor.
    LastUsableFactor,
    /// The factor, or one that a new factor would replace, is suspended.
    Suspended,
    /// The address is reserved, because it belonged to an account with a second factor.
    AddressReserved,
    /// The address is not a former address that is reserved.
    AddressNotReserved,
    /// The address of an account can be changed only on the account page.
    AddressOfAccount,
    /// The factor cannot be renamed: the name of an email factor is its address.
    FixedName,
    /// The address belongs to another account.
    AddressTaken,
    /// The sign-up policy does not allow an account for this address.
    SignUpClosed,
    /// There is no pending sign-in.
    NoSignIn,
    /// A report or recovery link has expired or is not valid.
    LinkExpired,
    /// The link "this was not me" is about a change that was reported already.
    LinkUsed,
    /// An account had this address until recently, and its owner can restore it.
    AddressReplaced {
        /// When the address becomes free.
        until: Timestamp,
    },
    /// A factor that is to be kept in a new account was not verified recently.
    NotRecentlyVerified,
    /// The text is not a recovery code. It does not count as an attempt.
    NotARecoveryCode,
    /// The text typed as a confirmation is not the expected one.
    NotConfirmed,
    /// The network has created too many sessions.
    TooManySessions {
        /// When it can begin another.
        until: Timestamp,
    },
}

/// The limit that refused an email. All of them count within an hour.
/// [`Refusal::TooManySends`] carries it, so that the refusal can name the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SendLimit {
    /// Emails to one address, whichever network or browser requests them.
    Address,
    /// Emails requested by one network.
    Network,
    /// Emails requested by one IPv6 /48.
    Site,
    /// Emails to one address requested by one network.
    AddressAndNetwork,
    /// Emails to one address requested by a browser that has signed in to its account before.
    AddressAndDevice,
    /// All emails of this portal.
    Portal,
}

impl Refusal {
    /// Returns the stable name of the refusal's problem type: the part after `urn:postern:` in an API response. The log
    /// uses it too.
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
            Self::BadRegistration(KeyResponseError::Malformed) | Self::BadAssertion(KeyResponseError::Malformed) => {
                "malformed"
            }
            Self::BadRegistration(_) | Self::BadAssertion(_) => "key-refused",
            Self::Cloned { .. } => "key-cloned",
            Self::TooManyKeys => "too-many-keys",
            Self::TooManyChallenges { .. } => "too-many-challenges",
            Self::TooManyRenewals { .. } => "too-many-requests",
            Self::StepUp { .. } => "step-up",
            Self::SecondFactorNeeded | Self::LastUsableFactor => "second-factor-needed",
            Self::ApprovedKeyNeeded => "approved-key-needed",
            Self::Suspended => "suspended",
            Self::AddressOfAccount => "address-of-account",
            Self::FixedName => "fixed-name",
            Self::AddressTaken => "address-taken",
            Self::SignUpClosed
            | Self::NoSignIn
            | Self::LinkExpired
            | Self::LinkUsed
            | Self::AddressReplaced { .. }
            | Self::AddressReserved
            | Self::AddressNotReserved
            | Self::NotRecentlyVerified
            | Self::NotARecoveryCode
            | Self::NotConfirmed
            | Self::TooManyAppPasswords => "not-possible",
            Self::TooManySessions { .. } => "too-many-sessions",
        }
    }

    /// Returns whether the refusal is about the text that was typed, not about the time or the caller.
    pub const fn is_about_input(&self) -> bool {
        matches!(
            self,
            Self::Missing
                | Self::NotACode
                | Self::NotARecoveryCode
                | Self::NotAnAddress(_)
                | Self::BadSetting(_)
                | Self::Wrong { .. }
                | Self::Replayed { .. }
                | Self::NotConfirmed
                | Self::AddressOfAccount
                | Self::AddressTaken
                | Self::AddressReplaced { .. }
                | Self::AddressReserved
                | Self::SignUpClosed
        )
    }
}

/// When another attempt is allowed after a wrong answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NextAttempt {
    /// Now. Holds how many more wrong answers are allowed before the first wait.
    Left(u32),
    /// Not before this time.
    At(Timestamp),
    /// Not until the factor is unlocked.
    Never,
}

/// A possible reason for a wrong code. Given only while the enrolment is unconfirmed, when it helps only the owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hint {
    /// The app's clock is off.
    Clock {
        /// How many seconds it is ahead; negative if it is behind.
        ahead_secs: i64,
    },
    /// The app ignored a setting.
    Setting {
        /// The algorithm that the app uses.
        algorithm: String,
        /// The number of digits that the app uses.
        digits: u8,
        /// The period that the app uses, in seconds. `None` for HOTP.
        period: Option<u64>,
    },
    /// The app is at another counter.
    Counter {
        /// The counter of the app's code.
        app_at: u64,
        /// The next expected counter.
        expected: u64,
    },
}

impl From<AddressError> for Refusal {
    fn from(error: AddressError) -> Self {
        Self::NotAnAddress(error)
    }
}
