//! The error responses of the quorum API (RFC 9457 problem types), grouped by the routes that can return them.

use postern_web::api::problem_kind::{
    ACCOUNT_REQUIRED, BAD_SETTING, BUSY, NOT_POSSIBLE, TOO_MANY_REFUSALS, TOO_MANY_REQUESTS, WRONG,
};
use postern_web::api::{problem_kinds, refusal_sets};

problem_kinds! {
    NOT_A_SECRET: BAD_REQUEST "not-a-secret" "Invalid TOTP secret"
        "The secret is neither a base32 key nor an `otpauth://totp/` link that can be split. `detail` gives the \
         reason.";
    NOT_A_RECIPIENT: BAD_REQUEST "not-a-recipient" "Invalid age key"
        "A recipient is not a public key of age (`age1…`, `age1tag1…` or `age1tagpq1…`) or SSH (`ssh-ed25519` or \
         `ssh-rsa`), or is listed twice, or the number of recipients differs from the number of shares.";
    NOT_A_SHARE: BAD_REQUEST "not-a-share" "Invalid share"
        "The share is malformed, damaged or still encrypted for its custodian, or the encrypted share is not an \
         armored age file. `detail` gives the reason.";
    REQUESTER_SIGNED_OUT: FORBIDDEN "requester-signed-out" "Requester has signed out"
        "The quorum session was started by a signed-in account, which has signed out since.";
    QUORUM_FULL: INSUFFICIENT_STORAGE "quorum-full" "Storage quota exceeded"
        "The storage for all drills and new shares is full.";
    NO_QUORUM_SESSION: NOT_FOUND "no-quorum-session" "Quorum session not found"
        "There is no quorum session with this id.";
    NO_DRILL: NOT_FOUND "no-drill" "Drill not found" "There is no drill with this id.";
    OTHER_GROUP: CONFLICT "other-group" "Share of another group"
        "This share and the session's first share belong to different groups of custodians.";
    DUPLICATE_SHARE: CONFLICT "share-twice" "Duplicate share" "A share with this number was already submitted.";
    SHARES_REPLACED: CONFLICT "shares-replaced" "Shares were replaced"
        "The custodians of this group have agreed to new shares. The old ones are no longer accepted, and their \
         sessions and drills have ended.";
    TOO_MANY_ENCRYPTED_SHARES: CONFLICT "waiting-full" "Too many encrypted shares"
        "Too many encrypted shares are waiting to be checked, either in this session or from your network. Unencrypted \
         shares are still accepted.";
    INCOMPLETE: CONFLICT "incomplete" "Not enough shares"
        "Not enough custodians have submitted their shares. `detail` says how many have, and how many are needed.";
    FORGED: CONFLICT "forged" "Forged share"
        "The submitted share is forged, or the shares don't produce the original secret because some are forged. \
         Submit more shares.";
    QUORUM_SESSION_ENDED: GONE "quorum-over" "Quorum session ended"
        "The quorum session has ended. A session that ended more than a day ago gets status 404 instead.";
    SHARE_PARAMETER_MISMATCH: UNPROCESSABLE_ENTITY "other-numbers" "Share parameter mismatch"
        "The number of shares or the threshold in the request differs from the value that is recorded in the share. \
         `detail` gives the recorded values.";
}

refusal_sets! {
    QuorumDeal: ACCOUNT_REQUIRED, NOT_A_SECRET, NOT_A_RECIPIENT, BAD_SETTING, TOO_MANY_REQUESTS, BUSY;
    QuorumRequest: ACCOUNT_REQUIRED, NOT_A_SHARE, BAD_SETTING, SHARE_PARAMETER_MISMATCH, SHARES_REPLACED, TOO_MANY_REQUESTS;
    NewQuorumDrill: ACCOUNT_REQUIRED, BAD_SETTING, SHARES_REPLACED, QUORUM_FULL, TOO_MANY_REQUESTS;
    QuorumDrillRoute: NO_DRILL;
    QuorumDrillChange: TOO_MANY_REQUESTS;
    CurrentShares: SHARES_REPLACED;
    SignatureInput: WRONG;
    QuorumRoute: NO_QUORUM_SESSION, QUORUM_SESSION_ENDED;
    QuorumJoin: NOT_A_SHARE, OTHER_GROUP, SHARES_REPLACED, DUPLICATE_SHARE, FORGED, TOO_MANY_ENCRYPTED_SHARES, NOT_POSSIBLE, TOO_MANY_REQUESTS;
    PrivateKeyAuth: WRONG, TOO_MANY_REFUSALS;
    QuorumResult: REQUESTER_SIGNED_OUT, INCOMPLETE, FORGED, SHARES_REPLACED, NOT_POSSIBLE, TOO_MANY_REQUESTS, BUSY;
}
