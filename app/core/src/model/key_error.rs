//! Reasons to refuse the response of a security key.

use serde::{Deserialize, Serialize};

/// A reason to refuse the response of a security key. The text completes the sentence "The answer was refused: …".
///
/// Section numbers without a prefix refer to WebAuthn Level 3 (7.1: registration, 7.2: authentication). Those with
/// "U2F" refer to FIDO U2F Raw Message Formats 1.2 (4.3: registration, 5.4: authentication).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum KeyResponseError {
    /// Not in the form that browsers send (5.1.8): not JSON, not unpadded base64url, not CBOR, too short, or without a
    /// required member. Or not in the form that U2F keys send (U2F 4.3, 5.4).
    #[error("it does not have the form that browsers send")]
    Malformed,
    /// The session has no ceremony with this challenge: it was answered before, it expired, or it belongs to another
    /// session.
    #[error("no request of this session is waiting for it; it was answered before, or it is too late")]
    NoCeremony,
    /// A registration instead of an authentication or the reverse, or not a public key credential (7.1.7, 7.2.10). For
    /// U2F, not of the `typ` that was requested (U2F 7).
    #[error("it is of another type")]
    TypeMismatch,
    /// Signed for another origin (7.1.9, 7.2.12; U2F 7).
    #[error("it was made for another origin")]
    OriginMismatch,
    /// Signed in a frame inside a page of another origin (7.1.10-11, 7.2.13-14).
    #[error("it was made in a frame inside another site")]
    CrossOrigin,
    /// Signed for another relying party (7.1.14, 7.2.15) or another app id (10.1.1).
    #[error("it was made for another relying party")]
    RpIdMismatch,
    /// The user-present flag is not set (7.1.15, 7.2.16; U2F 5.4).
    #[error("the key was not touched")]
    UserNotPresent,
    /// `id`, `rawId` and the credential id in the authenticator data differ (5.1, 6.5.1).
    #[error("its credential ids differ")]
    CredentialIdMismatch,
    /// A credential id of more than 1,023 bytes (7.1.25).
    #[error("its credential id has more than 1023 bytes")]
    CredentialIdTooLong,
    /// An attestation statement that does not verify, or a statement with format `none` (8.7; U2F 4.3).
    #[error("its attestation statement does not verify")]
    InvalidAttestation,
    /// Bytes after the end of what was signed (6.1) or after the signature (U2F 4.3, 5.4).
    #[error("it has trailing bytes")]
    TrailingBytes,
    /// Flags that are reserved for future use (6.1; U2F 5.4).
    #[error("it sets reserved flags")]
    ReservedFlags,
    /// A public key of an algorithm that was not offered, or on a curve that does not belong to its algorithm (5.8.5).
    #[error("its key has an algorithm that was not offered")]
    Algorithm,
    /// A public key that is not in the CTAP2 canonical CBOR form with exactly the members that its algorithm needs
    /// (6.5.1): with additional or duplicate members, indefinite lengths, tags or overlong numbers.
    #[error("its public key is not in canonical form")]
    PublicKeyForm,
    /// A public key that is not a point on its curve (U2F 4.3).
    #[error("its public key is not a point on the curve")]
    InvalidCurvePoint,
    /// An attestation certificate that cannot be parsed, or whose key is not on P-256 (U2F 4.3).
    #[error("its certificate is not that of a U2F key")]
    Certificate,
    /// The flags say "backed up" but not "backup eligible" (6.1.3).
    #[error("its backup flags contradict each other")]
    InvalidBackupFlags,
    /// A credential that was backup eligible no longer is (6.1.3, 7.2.18).
    #[error("the key can no longer be synced, although it could before; remove it and register it again")]
    BackupWithdrawn,
    /// The user handle is not this user's (7.2.6).
    #[error("its user handle is another user's")]
    UserHandleMismatch,
    /// No user handle, where the answer has to name the user (7.2.6).
    #[error("it names no user, so the key holds no passkey")]
    NoUser,
    /// The user-verified flag is not set, where it has to be (7.2.17).
    #[error("the key did not verify its user by PIN, fingerprint or face")]
    UserNotVerified,
    /// The credential does not belong to this holder (7.2.5).
    #[error("its key is not registered")]
    UnknownKey,
    /// The key was registered for a U2F app id, and the answer does not say that the `appid` extension was used
    /// (10.1.1).
    #[error("its key is registered for a U2F app id, which the browser did not use")]
    AppIdUnused,
    /// The signature does not verify (7.2.21; U2F 5.4).
    #[error("its signature does not verify")]
    Signature,
}
