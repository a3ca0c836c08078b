//! The outcomes of forms, which the next page reports.

use serde::{Deserialize, Serialize};

/// The outcome of a form. Stored until the next page is rendered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    CodeSentAnew,
    AnotherAddress,
    AddressProved,
    /// The first correct answer confirmed an enrolment.
    #[serde(rename = "TotpConfirmed", alias = "HotpConfirmed")]
    FactorConfirmed,
    #[serde(rename = "TotpPassed", alias = "HotpPassed")]
    FactorVerified,
    /// A code was right, but it was not that of the authenticator app that is being added.
    OtherAppVerified,
    /// Two codes resynchronized a counter token.
    #[serde(rename = "HotpInStep")]
    FactorInStep,
    KeyAdded,
    KeyPassed,
    Renamed,
    Removed,
    Scanned,
    /// The step-up was passed, so that the form can be sent again.
    SteppedUp,
    SignedOut,
    /// A sign-in was begun in a browser that is signed in.
    AlreadySignedIn,
    AccountMade,
    AccountDeleted,
    /// A recovery code was used to sign in.
    RecoveryUsed,
    /// The message also contains the name of the factor.
    FactorAdded,
    SessionEnded,
    OthersEnded,
    /// Browsers are no longer trusted.
    TrustEnded,
    AppPasswordRemoved,
    AddressChanged,
    /// An API key was sent by email.
    ApiKeySent,
    /// The owner of an API key saved its secret.
    ApiSecretSaved,
    ClientDisabled,
    /// The API key does not exist or belongs to another address.
    ClientGone,
    KeyApproved,
    AddressReleased,
    AddressRestored,
    /// New recovery codes were saved and have replaced the previous ones.
    CodesRenewed,
    /// The next page shows no message.
    #[serde(alias = "Quietly")]
    NoMessage,
}

impl Outcome {
    /// Returns whether the form has marked a factor as passed.
    pub const fn is_pass(self) -> bool {
        matches!(self, Self::AddressProved | Self::FactorConfirmed | Self::KeyPassed)
    }
}
