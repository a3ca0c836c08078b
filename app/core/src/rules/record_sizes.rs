//! The maximum size of each kind of record, in bytes before encryption (which adds 45 bytes).
//!
//! These sizes are derived from the field limits enforced where each record is built. Writing a larger record through
//! [`Records`](crate::engine::Records) fails with an internal error.

const KIB: usize = 1024;

/// The store key prefix, maximum size in bytes and rationale for each record type.
pub const SIZES: &[(&str, usize, &str)] = &[
    (
        "user",
        800 * KIB,
        "20 keys of 3 KiB, 20 removed keys of 1 KiB, 50 sessions with a proof of each factor, 20 devices, \
         20 app passwords of 4 KiB, 49 failures over RADIUS at each of 1,000 applications",
    ),
    ("activity", KIB, "one event; a log keeps up to 200"),
    (
        "note",
        48 * KIB,
        "a refused form: 16 fields of 254 characters and 4 KiB of longer lists, and again in its summary",
    ),
    ("mail-code", 2 * KIB, "an address and a keyed hash"),
    ("submission", KIB, "whether a form was submitted"),
    ("outcome", 520 * KIB, "the response to a submitted form, up to 512 KiB, sealed once more"),
    ("submitter", KIB, "the handle of the session that had a session id"),
    ("registration", 4 * KIB, "a ceremony: a challenge, a relying party, a name, an address"),
    ("authentication", 4 * KIB, "a ceremony: a challenge, a relying party, an app id"),
    ("u2f-registration", 4 * KIB, "a ceremony: a challenge, an app id"),
    ("u2f-authentication", 4 * KIB, "a ceremony: a challenge, an app id, a key handle"),
    ("demo-authenticator", 8 * KIB, "the demo's authenticator app: 50 references to factors"),
    ("demo-marker", KIB, "that the store has held the sample company or the demo's administrator"),
    ("portal-marker", KIB, "that a portal other than the demo has served the store"),
    ("sample-company", 4 * KIB, "when the sample company was created, its employee and the ids of its applications"),
    ("sample-record", KIB, "the id of something that a reset of the sample company removes, and an account's names"),
    ("outbox", 32 * KIB, "one email of the demo; a log keeps 20"),
    ("email", 32 * KIB, "one email in the queue, text and HTML"),
    ("last-email", 2 * KIB, "an address, and a mail server's reply of 300 characters"),
    ("email-sent", KIB, "when the mail server last accepted an email"),
    ("email-tested", KIB, "when the mail server last accepted a test email"),
    ("digest", 64 * KIB, "notifications that are sent as one email"),
    ("this-was-not-me", KIB, "the contents of a link in an email"),
    ("invitation-link", KIB, "the contents of the link in an invitation"),
    ("recovery-link", KIB, "the contents of a recovery link"),
    ("setup-link", KIB, "the hash of the set-up link, and who has issued it"),
    ("address-cookie", KIB, "the address with which a browser last signed in"),
    ("accounts-cookie", KIB, "8 accounts that a browser has signed in to, each with its handle there"),
    ("gate-pass", KIB, "the contents of the cookie by which the gate recognises a session"),
    ("return-address", 5 * KIB, "where a tab continues after signing in, sealed into a URL"),
    ("gate-return", 5 * KIB, "the return URL, sealed into a URL"),
    ("gate-code", 6 * KIB, "a cookie and a URL for the cross-domain code exchange"),
    ("application", 320 * KIB, "50 members of 254 bytes, and 20 path rules with as many each"),
    ("application-refusal", 2 * KIB, "a refused request with a value of 300 characters; a log keeps 20"),
    ("application-used", KIB, "when an application last reached the portal"),
    ("declared-applications", 1024 * KIB, "the name and a hash of each application in the configuration files"),
    ("radius-challenge", KIB, "the expiry of an Access-Challenge, sealed into its State"),
    ("group", 2 * KIB, "a name, and a description of 200 characters"),
    ("catalog-changed", KIB, "marks a change to an application or a group"),
    ("oidc-grant", 8 * KIB, "a nonce of 512 bytes, the ids of 28 factors and 10 access tokens"),
    ("grant-index", 256 * KIB, "300 grants, each of its own device, and the client ids of all applications"),
    ("oidc-keys", 64 * KIB, "the signing keys of 32 daily rotations"),
    ("oidc-logout", KIB, "a queued back-channel logout"),
    ("account-of-address", KIB, "the account that has an address"),
    ("account-of-credential", KIB, "the account that has or had a security key"),
    ("account-of-name", KIB, "the account that has or had a user name"),
    ("last-invitation", KIB, "when the newest invitation expires"),
    ("person", 16 * KIB, "a row of the list of people: 18 addresses, two names, 32 groups and a directory entry"),
    ("people-changed", KIB, "marks a change to a bucket of the list of people"),
    ("people-cursor", KIB, "a position in the list of people: a name or an address, and an id"),
    ("follow-up", 4 * KIB, "a queued job: the id of an account, and those of the factors that a session has proved"),
    ("administrators", 64 * KIB, "the ids of the administrators"),
    ("directory-lease", KIB, "the directory run that is in progress"),
    ("directory-history", 256 * KIB, "20 directory runs, and the number of members of 5,000 groups"),
    ("directory-report", 1600 * KIB, "the plan of a directory run: six lists of 256 KiB"),
    ("hardware-token", 2 * KIB, "a serial number, a seed and the account that it is assigned to"),
    ("hardware-token-seed", KIB, "the serial number of the token that has a seed"),
    ("audit-pending", 4 * KIB, "an audit event that is not in a chain yet"),
    ("audit-segment", 16 * KIB, "8,000 bytes of audit events, and their place in a chain"),
    ("audit-chains", 32 * KIB, "the ends of 33 hash chains, and the sign-ins of 92 days"),
    ("audit-unlogged", 1024 * KIB, "250 audit events that are not in the process log yet"),
    ("client", 4 * KIB, "a client: its key, an address, a verifier, the keys of two others in its rotations"),
    ("clients", 16 * KIB, "the API keys of an address, 50 at most"),
    ("backoff", KIB, "where a subject's wrong codes are counted; a log keeps 100"),
    ("rotation", KIB, "two keys of a client, sealed into the record of the other one in its rotation"),
    ("totp", 4 * KIB, "a subject of a client: one secret, a label"),
    ("keys", 128 * KIB, "a subject of a client: 20 keys of 3 KiB"),
    ("credential", KIB, "the subject that has a security key"),
    ("quorum", 4096 * KIB, "255 accepted and 255 pending shares, of 4 KiB each"),
    ("quorum-retired", KIB, "the session that replaced the shares of a group"),
    ("quorum-drill", 128 * KIB, "255 custodians, each with a name of 60 characters and a public key"),
    ("certificate", 64 * KIB, "an ordered certificate with its chain and key"),
    ("certificate-authority", 8 * KIB, "the portal's account at the authority that issues its certificate"),
    ("certificate-order", KIB, "the lock on ordering a certificate"),
    ("certificate-challenge", KIB, "the response to an ACME challenge"),
    ("log-filter", 2 * KIB, "a log filter of up to 1,000 bytes"),
    ("checklist-hidden", KIB, "that the console's set-up checklist is hidden"),
    ("counted-at", KIB, "when the total size of all vaults was counted"),
    ("unused-began", KIB, "when the deletion of unused vaults or accounts was enabled"),
    ("vault", 128 * KIB, "64 KiB of entries, or one page of them"),
];

/// Returns the maximum size in bytes of the record with this name, for instance `user`, `note/totp` or `keys/`
/// followed by a client's id. Returns `None` if its kind is not in the table.
pub fn max_bytes(name: &str) -> Option<usize> {
    let kind = name.split('/').next().unwrap_or(name);
    SIZES.iter().find(|(known, ..)| *known == kind).map(|(_, size, _)| *size)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_record_is_listed_once() {
        for (index, (name, size, description)) in SIZES.iter().enumerate() {
            assert!(*size > 0 && !description.is_empty());
            assert!(SIZES[..index].iter().all(|(other, ..)| other != name), "{name}");
        }
        assert_eq!(max_bytes("note/totp"), Some(48 * KIB));
        assert_eq!(max_bytes("unheard-of"), None);
    }
}
