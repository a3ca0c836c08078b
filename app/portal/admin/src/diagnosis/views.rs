//! What the use cases for diagnosing sign-ins return. Times are RFC 3339.

use postern_applications::ApplicationVerdict;
use postern_core::model::{DisplayAddress, Rfc3339, SendLimit};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::views::AddressMembers;

/// A reason why somebody cannot sign in, or cannot use the account fully.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
pub enum Reason {
    /// The account was disabled manually.
    Disabled,
    /// The directory has disabled the account, because its entry is disabled, has expired or is missing.
    DisabledByDirectory,
    /// The account's entry has reappeared in the directory, but the account stays disabled until an administrator
    /// enables it.
    AwaitsEnabling,
    /// The account's end date has passed.
    Ended { at: Rfc3339 },
    /// There is no account. Signing in creates one.
    NoAccount,
    /// There is no account, and the sign-up policy does not allow creating one.
    SignUpClosed,
    /// The account has not signed in yet. Its invitation is valid until this time.
    Invited { until: Rfc3339 },
    /// The directory has added the account, and nobody has sent its invitation yet.
    InvitationNotSent,
    /// The account has never signed in, and its invitation has expired.
    InvitationExpired,
    /// The account has never signed in, and its invitation was revoked, either manually or because its sender lost
    /// their role.
    InvitationRevoked,
    /// There is no account, and the address is a subaddress (such as `ada+x@example.org`) of a disabled account's
    /// address.
    MailboxDisabled,
    /// After too many failed attempts, the person must wait until the given time before trying this factor again.
    FactorWaits { factor: String, until: Rfc3339 },
    /// The factor is locked out until the owner verifies another factor or the account is unblocked.
    FactorBlocked { factor: String },
    /// After wrong codes, the person must wait until the given time before trying this RADIUS application again.
    ApplicationWaits { application: String, until: Rfc3339 },
    /// No usable second factor remains, so sign-in requires a recovery link.
    RecoveryLinkNeeded,
    /// A "This wasn't me" report has suspended factors.
    FactorsSuspended,
    /// Assurance level 3 requires a usable, approved security key, which the account lacks.
    ApprovedKeyNeeded,
    /// An application's rule admits the account at level 3, which needs an approved passkey. The account added no
    /// passkey during its enrolment window, so an admin will have to approve its first passkey.
    FirstKeyNeedsApproval,
    /// The portal requires a second factor, and the account has added none within its enrolment window.
    EnrolmentMissed,
    /// The email address is reserved because it used to belong to an account with a second factor.
    AddressReserved,
    /// An email rate limit blocks new codes until the given time.
    SendsUsedUp { limit: SendLimit, until: Rfc3339 },
    /// Email codes were lengthened to eight digits after too many failed attempts.
    LongerCodes,
    /// Portal policy requires the account to enrol a second factor first.
    SecondFactorNeeded,
    /// Every recovery code is used.
    NoRecoveryCodeLeft,
    /// A recovery link works until this time.
    RecoveryLinkIssued { until: Rfc3339 },
    /// The factor with this name is of a kind that this build of Postern does not support.
    FactorUnsupported { name: String },
    /// The stored state of the factor with this name is corrupt.
    FactorDamaged { name: String },
    /// The passkey with this name was registered while the portal had a different host name, and so does not work now.
    KeyForOtherHost { name: String, host: String },
    /// A passkey was refused as a possible clone, because its signature counter did not increase. No passkey has been
    /// accepted since.
    KeyCloned,
    /// An administrator has set the address, and no email code was verified since.
    AddressNotVerified,
    /// The account has a role, but cannot use it because it has no console passkey.
    #[serde(rename = "console-passkey-needed")]
    ConsolePasskeyNeeded,
    /// No email can be sent.
    MailServerDown { reply: String },
    /// The mail server has rejected the last email.
    EmailRejected { reply: String },
    /// An attempt to send the last email has failed, and will be repeated.
    EmailDelayed { reply: String },
    /// The last email could not be sent in time.
    EmailExpired,
    /// The person's IP network has reached its rate limit on new sessions, which lasts until the given time.
    TooManySessions { until: Rfc3339 },
    /// The store fails its health check, for example because its disk is full or nearly so.
    StoreUnhealthy { problem: String },
}

/// A way to sign in. All but `passkey` and `invitation` begin with an email code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum SignInMethod {
    Passkey,
    SecondFactor,
    RecoveryCode,
    EmailCode,
    RecoveryLink,
    Invitation,
}

/// Why somebody cannot sign in or open an application.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Diagnosis {
    #[serde(flatten)]
    #[schema(value_type = AddressMembers, inline)]
    pub address: DisplayAddress,
    /// The ways to sign in that work now. Empty if the person cannot sign in.
    pub sign_in_methods: Vec<SignInMethod>,
    /// What prevents or restricts signing in. Each has a `reason`, such as `disabled` or `factor-blocked`.
    #[schema(value_type = Vec<Object>)]
    pub reasons: Vec<Reason>,
    /// The applications. Each has a `name`, a `url` or null, and an `access` with a `verdict`, such as `locked`.
    #[schema(value_type = Vec<Object>)]
    pub applications: Vec<ApplicationVerdict>,
    /// The names of the applications that the person has signed in to and that do not accept back-channel logouts.
    /// Disabling or deleting the account does not end the person's sessions in those applications.
    pub applications_without_logout: Vec<String>,
}
