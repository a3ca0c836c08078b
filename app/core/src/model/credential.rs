//! The list of everything that gives access in the name of an account.

use strum::VariantArray;

/// A kind of credential. Each has a row in `docs/reference/ending-access.md`, which says what ends it.
///
/// The test of that page does not compile until it can use every kind, and the tests of [`Account`](super::Account) do
/// not compile until a new field has been checked against this list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum CredentialKind {
    /// The session cookie of the portal.
    Session,
    /// A gate cookie for one host.
    GateCookie,
    /// A gate cookie for a whole domain.
    SharedGateCookie,
    /// A password for programs behind the gate.
    AppPassword,
    /// An OpenID Connect authorization code.
    AuthorizationCode,
    /// An OpenID Connect access token.
    AccessToken,
    /// The refresh token of a web application, which belongs to a browser.
    RefreshToken,
    /// The refresh token of a native program, which is a device of its own.
    NativeRefreshToken,
    /// A token for the admin API.
    AdminToken,
    /// A key for the MFA API.
    ApiKey,
    /// An invitation that the account has sent.
    IssuedInvitation,
    /// A recovery link that the account has issued for another.
    IssuedRecoveryLink,
    /// A recovery link for the account itself.
    RecoveryLink,
    /// A sign-in that has passed the email code.
    PendingSignIn,
    /// A browser that skips the second factor.
    TrustedBrowser,
    /// A passkey or security key.
    Passkey,
    /// A code of an authenticator app or hardware token, at the portal.
    OneTimeCode,
    /// Such a code over RADIUS.
    RadiusCode,
    /// A recovery code.
    RecoveryCode,
}
