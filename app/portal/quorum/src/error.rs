//! Quorum error types.

use postern_core::engine;
use postern_core::factor::shared_secret::SecretError;
use postern_core::model::Timestamp;

use super::share::ShareError;

/// Why a quorum operation was rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QuorumRefusal {
    /// The TOTP secret to split is malformed or has unsupported parameters.
    #[error(transparent)]
    InvalidSecret(#[from] SecretError),
    /// The threshold and the share count do not satisfy `2 <= threshold <= shares <= 255`.
    #[error("shares must be between 2 and 255, and threshold must be between 2 and the number of shares")]
    InvalidNumbers,
    /// The number of shares exceeds the server's configured maximum.
    #[error("this portal allows up to {limit} shares (quorum.max_shares)")]
    TooManyShares {
        /// The value of the setting `quorum.max_shares`.
        limit: u8,
    },
    /// A custodian's public key is not a valid `age` or SSH key. Holds the key's position in the list, from 1.
    #[error("recipient {0} is not a public key of age (age1…) or SSH (ssh-ed25519 or ssh-rsa)")]
    InvalidRecipient(usize),
    /// A custodian's key needs a plugin or a newer version of the `age` tool. Holds the key's position in the list.
    #[error("recipient {0} is an age key of a type that is not supported; create a supported key with age-keygen")]
    UnsupportedAgeKey(usize),
    /// Two custodians have the same public key. Holds the position of the duplicate in the list, from 1.
    #[error("recipient {0} is the same as an earlier one; each custodian needs a key of their own")]
    DuplicateRecipient(usize),
    /// A custodian's public key looks like a PGP key or fingerprint. Only `age` and SSH keys are supported.
    #[error("PGP keys are not supported; ask the custodian for an SSH key, or for an age key, which age-keygen makes")]
    PgpKey,
    /// Public keys were given for encrypting the shares, but not exactly one for each share.
    #[error("send one recipient for each share, or none")]
    RecipientCount,
    /// The submitted text cannot be parsed as a share.
    #[error(transparent)]
    InvalidShare(#[from] ShareError),
    /// The threshold or share count in the request differs from the value embedded in the share.
    #[error("the share belongs to a group of {size} with a threshold of {threshold}")]
    ParameterMismatch {
        /// The threshold embedded in the share.
        threshold: u8,
        /// The share count embedded in the share.
        size: u8,
    },
    /// The requested session lifetime is outside the range of 60 to 86,400 seconds.
    #[error("ttl must be 60 to 86400 seconds")]
    InvalidDuration,
    /// The reason for the request is longer than 200 characters or contains control characters.
    #[error("reason must be one line of up to 200 characters")]
    InvalidReason,
    /// The API's `note` field is empty, is longer than 200 characters or contains control characters.
    #[error("note must have 1 to 200 characters and no control characters")]
    InvalidNote,
    /// The share, or the request or drill that belongs to it, is no longer valid, because the secret has been split
    /// again into new shares.
    #[error("the shares of this group were replaced by new ones")]
    Retired,
    /// The client tried to use a session as a request for TOTP codes, but it is a request to replace the shares.
    /// Custodians can approve a replacement only on the session's web page, which shows who would get the new shares.
    #[error("this session asks to replace the custodians. Open its page to see the new custodians and to agree")]
    ReplacesShares,
    /// The session never existed, or expired more than a day ago.
    #[error("there is no quorum session with this id")]
    NoSession,
    /// The session has expired, its requester has ended it, or the requester's account has lost access.
    #[error("this quorum session has ended")]
    SessionEnded,
    /// The submitted share does not belong to the same set of shares as the requester's share, so the two cannot be
    /// combined.
    #[error("this share and the session's first share belong to different groups of custodians")]
    OtherGroup,
    /// The session already holds the share with this index.
    #[error("share {0} was already submitted")]
    DuplicateShare(u8),
    /// An encrypted share is unreadable. It must be the output of `age --armor` for the session's key, up to 4 KiB.
    #[error("the encrypted share is not an armored age file of up to 4 KiB")]
    NotEncrypted,
    /// Too many shares are waiting to be decrypted. A session queues at most as many as there are custodians.
    #[error("too many encrypted shares are waiting in this session")]
    TooManyWaiting,
    /// The client's IP network already has 3 encrypted shares queued in this session.
    #[error("too many encrypted shares from this network are waiting")]
    TooManyWaitingFromNetwork,
    /// The private key is malformed or does not match the session's public key.
    #[error("this is not the private key of this session")]
    WrongPrivateKey,
    /// Too few custodians have submitted a share to reconstruct the secret.
    #[error("{provided} of {threshold} custodians have approved")]
    Incomplete {
        /// The number of approvals so far, including the requester's.
        provided: usize,
        /// The number of approvals required.
        threshold: u8,
    },
    /// Enough shares were submitted, but no combination was found that reconstructs the secret.
    #[error("the shares don't produce the original secret: at least one of them is forged")]
    Forged,
    /// The share with this index is forged. The secret was reconstructed from other shares, and this share does not fit
    /// it.
    #[error("share {0} is forged: it differs from the original share with this number")]
    ForgedShare(u8),
    /// The `prefix` parameter is malformed. It must be the 8 base32 characters with which each share starts.
    #[error("prefix must be the 8 capital letters or digits at the start of each share")]
    InvalidPrefix,
    /// A custodian listed for a drill has an invalid public key or name. Holds the position in the list, from 1.
    #[error("custodian {0} must be a public key, a space and a name of up to 60 characters")]
    InvalidCustodian(usize),
    /// No drill (a check that custodians still have their shares) has this ID.
    #[error("there is no drill with this id")]
    NoDrill,
    /// The share is not one of those that the drill checks, or that the replacement has created.
    #[error("this share belongs to another set of shares")]
    UnknownShare,
    /// A custodian failed to prove that they have their share, because the signature is invalid.
    #[error("the signature is not from this custodian, or is not for the current drill's challenge")]
    WrongSignature,
    /// A rate limit for the client's network, the session or the share is exceeded.
    #[error("too many requests")]
    TooManyRequests {
        /// The earliest time at which the client can try again.
        until: Timestamp,
    },
    /// The client's network has exceeded the rate limit on requests with a wrong private key.
    #[error("too many wrong private keys")]
    TooManyWrongKeys {
        /// The earliest time at which the client can try again.
        until: Timestamp,
    },
    /// The text that says what the secret is for is longer than 60 characters, or contains control characters.
    #[error("purpose must be one line of up to 60 characters")]
    InvalidPurpose,
    /// A request to replace the shares lacks the public key of at least one new custodian.
    #[error("each new custodian needs a public key")]
    MissingRecipient,
    /// The request can no longer be declined, because its secret has been reconstructed.
    #[error("the shares have already been combined")]
    TooLate,
    /// The browser session that made the request has signed out.
    #[error("the account that started this quorum session has signed out")]
    SignedOut,
    /// A drill or a set of new shares would exceed `quorum.max_bytes`.
    #[error("the storage for drills and new shares is full (quorum.max_bytes)")]
    StorageFull,
}

/// The error of a quorum operation: either a [`QuorumRefusal`] or an internal error, such as an unavailable store.
pub type UseCaseError = engine::UseCaseError<QuorumRefusal>;

pub type Result<T, E = engine::UseCaseError<QuorumRefusal>> = std::result::Result<T, E>;

impl From<QuorumRefusal> for UseCaseError {
    fn from(refusal: QuorumRefusal) -> Self {
        Self::Refused(refusal)
    }
}
