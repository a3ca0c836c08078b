//! API keys, with which services call the MFA API to verify second factors of their own users (subjects).

use std::fmt;
use std::str::FromStr;

use data_encoding::{BASE64, HEXLOWER};
use derive_more::Display;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use subtle::{Choice, ConstantTimeEq as _};
use uuid::Uuid;

use super::string_conversions::string_conversions;
use super::typed_text::token_chars;
use super::{ApiKeyId, ApiKeyOptions, EmailAddress, EmailPermission, IdError, Issuer, Secret, Timestamp, UserId};

/// The maximum input length for an API key or secret, in bytes.
const MAX_PASTED_BYTES: usize = 512;

/// The value of an API key: 160 random bits, written as 40 hexadecimal digits. An imported key can also be a UUID.
///
/// The key is sent by email, and grants nothing without the [`ApiSecret`]. Parsing ignores white space, invisible
/// characters and case.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Display)]
#[serde(into = "String", try_from = "String")]
pub struct ApiKey(String);

impl ApiKey {
    /// Returns the key in its normalised form.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the first eight characters of the key. Pages and the audit log show them in place of the whole key.
    pub fn prefix(&self) -> &str {
        self.0.get(..8).unwrap_or_default()
    }
}

impl From<[u8; 20]> for ApiKey {
    fn from(bytes: [u8; 20]) -> Self {
        Self(HEXLOWER.encode(&bytes))
    }
}

impl FromStr for ApiKey {
    type Err = IdError;
    fn from_str(text: &str) -> Result<Self, IdError> {
        let text = normalize_pasted(text)?.expose().to_ascii_lowercase();
        let is_hex = HEXLOWER.decode(text.as_bytes()).is_ok_and(|bytes| bytes.len() == 20);
        if is_hex || text.parse::<uuid::fmt::Hyphenated>().is_ok() { Ok(Self(text)) } else { Err(IdError) }
    }
}

string_conversions!(ApiKey);

impl fmt::Debug for ApiKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[API key]")
    }
}

/// Returns a pasted key or secret without white space and invisible characters.
fn normalize_pasted(text: &str) -> Result<Secret<String>, IdError> {
    if text.len() > MAX_PASTED_BYTES { Err(IdError) } else { Ok(Secret::new(token_chars(text).collect())) }
}

/// The secret that authenticates an API key and decrypts its records: 256 random bits, written as padded base64. The
/// server stores only a verifier that is derived from it.
///
/// The secret of an imported API key can also be a text of 32 characters, whose bytes are used as they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiSecret(Secret<[u8; 32]>);

impl ApiSecret {
    /// Wraps 32 random bytes.
    pub const fn new(bytes: Secret<[u8; 32]>) -> Self {
        Self(bytes)
    }

    /// Returns the secret's raw bytes.
    pub const fn expose(&self) -> &[u8; 32] {
        self.0.expose()
    }

    /// Returns the secret as base64.
    pub fn to_text(&self) -> Secret<String> {
        Secret::new(BASE64.encode(self.expose()))
    }
}

impl FromStr for ApiSecret {
    type Err = IdError;
    fn from_str(text: &str) -> Result<Self, IdError> {
        let text = normalize_pasted(text)?;
        let text = text.expose().as_bytes();
        let decoded = Secret::new(BASE64.decode(text).unwrap_or_default());
        // The two forms cannot be confused, because a text of 32 characters decodes from base64 to 24 bytes, not 32.
        let bytes = decoded.expose().as_slice().try_into().or_else(|_| text.try_into());
        Ok(Self(Secret::new(bytes.map_err(|_| IdError)?)))
    }
}

/// The id of an MFA API user or email code: a UUID of the service's choice, or a random UUIDv4 (RFC 9562 §5.4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display)]
#[serde(into = "String", try_from = "String")]
pub struct SubjectId(Uuid);

impl SubjectId {
    /// Returns the 16 bytes of the UUID.
    pub const fn as_bytes(&self) -> &[u8; 16] {
        self.0.as_bytes()
    }

    /// Returns whether this is the Nil UUID (RFC 9562 §5.9), which Go and .NET send for a variable that was never set.
    pub const fn is_nil(&self) -> bool {
        self.0.is_nil()
    }
}

impl From<[u8; 16]> for SubjectId {
    fn from(bytes: [u8; 16]) -> Self {
        Self(uuid::Builder::from_random_bytes(bytes).into_uuid())
    }
}

impl FromStr for SubjectId {
    type Err = IdError;
    /// Parses a UUID in any case, with or without hyphens, in braces or as a URN.
    fn from_str(text: &str) -> Result<Self, IdError> {
        Uuid::try_parse(text).map(Self).map_err(|_| IdError)
    }
}

string_conversions!(SubjectId);

impl fmt::Debug for SubjectId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[subject]")
    }
}

/// A stored API key. Its users are stored separately.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApiKeyRecord {
    /// Identifies the API key's records in the store.
    pub id: ApiKeyId,
    /// The value that the service sends with each call.
    pub key: ApiKey,
    /// The name that the owner gave the key. Only keys that were created by a signed-in account have a name, and a
    /// rotation passes it on to the new key.
    pub name: Option<String>,
    /// The owner: the email address that requested the key, or to which it was handed over.
    pub address: EmailAddress,
    /// When the key was requested.
    pub requested_at: Timestamp,
    /// Set when the API key received its secret. A key that is not activated expires after 24 hours.
    pub activated: Option<Activation>,
    /// When the key was last used, to the minute.
    pub last_used_at: Option<Timestamp>,
    /// When the owner disabled the API key, if they did.
    pub disabled_at: Option<Timestamp>,
    /// Whether the owner's account is disabled. The key does not work while it is.
    #[serde(rename = "is_suspended")]
    pub is_owner_disabled: bool,
    /// A copy of the end date of the owner's account, so that a call need not load the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner_ends_at: Option<Timestamp>,
    /// Why the key is suspended, if it is. It stays suspended until somebody resumes it, even if the owner's account is
    /// enabled again.
    pub suspended_by: Option<SuspensionCause>,
    /// The account that is responsible for the key: the account that had, or had reserved, the owner's email address.
    /// It is recorded when the key is requested. It is updated when a secret is issued, when the key is kept after a
    /// review, and when the key is handed over.
    pub issuer: Option<Issuer>,
    /// Whether the key was handed over from a former owner, who still knows its secret.
    pub is_handed_over: bool,
    /// Set once API key rotation starts. The old key is then accepted only to finish the rotation.
    pub rotated: Option<OutgoingRotation>,
    /// The rotation that is moving users from an older key to this key, if any. It is valid only if the older key's
    /// record names the same rotation.
    pub incoming: Option<IncomingRotation>,
    /// The settings of this API key.
    pub options: ApiKeyOptions,
    /// Set while the key may send email codes.
    pub email_permission: Option<EmailPermission>,
    /// The [email scope](Self::email_scope) of the key that this one has replaced, so that a rotation does not reset
    /// the limits on emails.
    pub inherited_email_scope: Option<ApiKeyId>,
    /// A counter that is incremented to invalidate all of the key's pending email codes.
    pub code_generation: u64,
    /// Whether it is known that no import of users has finished, into this key or into a key that it replaced. A record
    /// without this field is older than that knowledge.
    #[serde(default)]
    pub allows_first_import: bool,
}

/// Why an API key was suspended. It stays suspended until somebody reviews it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SuspensionCause {
    /// The owner used a "This wasn't me" link. The account that issued the key can resume it, and so can an
    /// administrator.
    Report,
    /// The owner's account was deleted. Only an administrator can resume the key.
    Deletion,
    /// An administrator has suspended the key, or has handed it over while it was suspended. Only an administrator can
    /// resume it.
    #[serde(rename = "Operator")]
    Admin,
    /// The key belongs to a former address of its owner, which has since been dropped from the account's address
    /// history. Only an administrator can resume the key.
    ForgottenAddress,
}

/// The state of an API key, derived from its record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum ApiKeyState {
    /// The API key is awaiting activation.
    Waiting,
    /// The API key is active.
    Active,
    /// A rotation is migrating the records to another API key.
    Rotating,
    /// The API key rotation has finished.
    Rotated,
    /// The owner disabled the key at this time.
    Disabled(Timestamp),
}

impl ApiKeyState {
    /// Returns the state as one lower-case word, for admins.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl ApiKeyRecord {
    /// Returns an API key that is not activated.
    pub fn new(id: ApiKeyId, key: ApiKey, address: EmailAddress, requested_at: Timestamp) -> Self {
        Self {
            id,
            key,
            name: None,
            address,
            requested_at,
            activated: None,
            last_used_at: None,
            disabled_at: None,
            is_owner_disabled: false,
            owner_ends_at: None,
            suspended_by: None,
            issuer: None,
            is_handed_over: false,
            rotated: None,
            incoming: None,
            options: ApiKeyOptions::default(),
            email_permission: None,
            inherited_email_scope: None,
            code_generation: 0,
            allows_first_import: true,
        }
    }

    /// Returns whether `address` owns the API key, comparing normalised email addresses.
    pub fn is_owned_by(&self, address: &EmailAddress) -> bool {
        self.address.normalized() == address.normalized()
    }

    /// Returns whether this key's secret is enough to request more keys for `address`, without confirming by email. The
    /// key must belong to that address. It must not have been handed over, because its former owner would know the
    /// secret too.
    pub fn vouches_for(&self, address: &EmailAddress) -> bool {
        self.is_owned_by(address) && !self.is_handed_over
    }

    /// Returns whether the key is suspended, either by an administrator or because of something that happened to its
    /// owner's account.
    pub const fn is_suspended(&self) -> bool {
        self.is_owner_disabled || self.suspended_by.is_some()
    }

    /// Returns whether only an admin can resume the key.
    pub const fn needs_admin_to_resume(&self) -> bool {
        !matches!(self.suspended_by, None | Some(SuspensionCause::Report))
    }

    /// Returns whether the key is suspended because it no longer belongs to an account.
    pub const fn is_orphaned(&self) -> bool {
        matches!(self.suspended_by, Some(SuspensionCause::Deletion | SuspensionCause::ForgottenAddress))
    }

    /// Returns whether the end date of the owner's account has passed. The key does not work then.
    pub fn has_owner_ended(&self, now: Timestamp) -> bool {
        now.has_reached(self.owner_ends_at)
    }

    /// Gives the key to another owner. If the key is suspended, it stays suspended until an administrator resumes it,
    /// whatever happens to either account.
    pub fn hand_over(&mut self, address: EmailAddress, issuer: Option<Issuer>) {
        self.suspended_by = self.is_suspended().then_some(SuspensionCause::Admin);
        self.is_owner_disabled = false;
        self.is_handed_over = true;
        self.address = address;
        self.issuer = issuer;
    }

    /// Returns whether this key may be rotated to the key `target`. The rules protect the users of a key that was
    /// handed over, because its former owner still knows the secret.
    ///
    /// A handed-over key can be rotated only to another key of its new owner. A handed-over key can never be the
    /// target, because a rollback would move its users to the source key.
    pub fn accepts_target(&self, target: &Self) -> bool {
        !target.is_handed_over && (self.has_same_owner(target) || !self.is_handed_over)
    }

    fn has_same_owner(&self, other: &Self) -> bool {
        let has_same_account = self.issuer.zip(other.issuer).is_some_and(|(own, other)| own.account == other.account);
        has_same_account || other.is_owned_by(&self.address)
    }

    /// Sets or removes the key's permission to send email codes. Pending codes are invalidated if the permission is
    /// removed, or if codes may no longer be returned to the service.
    pub fn set_email_permission(&mut self, permission: Option<EmailPermission>) {
        let had_returned_codes = self.email_permission.as_ref().is_some_and(|old| old.returns_codes);
        let is_withdrawn = permission.as_ref().is_none_or(|new| had_returned_codes && !new.returns_codes);
        self.code_generation += u64::from(is_withdrawn);
        self.email_permission = permission;
    }

    /// Moves this key's permission to send email codes to `target`, during a rotation.
    ///
    /// In three cases, this key loses the permission and `target` does not get it: `target` has a different owner,
    /// `target` already has its own permission, or this key has a suspension that only an administrator can lift.
    pub fn move_email_permission(&mut self, target: &mut Self) {
        let permission = self.email_permission.take().filter(|_| !self.needs_admin_to_resume());
        if permission.is_some() && target.email_permission.is_none() && self.has_same_owner(target) {
            target.email_permission = permission;
            target.inherited_email_scope = Some(self.email_scope());
        }
    }

    /// Returns the key's email scope, which is the id under which its emails and wrong email codes are counted. That is
    /// its own id, unless it inherited the scope of the key that it replaced.
    pub fn email_scope(&self) -> ApiKeyId {
        self.inherited_email_scope.unwrap_or(self.id)
    }

    /// Returns whether the key was suspended by a "This wasn't me" link, and `account` is the account that decides
    /// whether to keep it.
    pub fn awaits_review_by(&self, account: UserId) -> bool {
        self.suspended_by == Some(SuspensionCause::Report)
            && self.disabled_at.is_none()
            && self.issuer.is_some_and(|issuer| issuer.account == account)
    }

    /// Returns the number of API secrets issued but not yet confirmed as saved. Returns 0 for inactive API keys.
    pub fn unsaved_secrets(&self) -> usize {
        let activation =
            self.activated.as_ref().filter(|_| self.state() == ApiKeyState::Active && !self.is_suspended());
        activation.map_or(0, |activation| activation.unsaved.len())
    }

    /// Returns the state. A disabled API key is reported as disabled whatever the state of its rotation.
    pub fn state(&self) -> ApiKeyState {
        match self {
            Self { disabled_at: Some(at), .. } => ApiKeyState::Disabled(*at),
            Self { rotated: Some(rotated), .. } if rotated.finished_at.is_some() => ApiKeyState::Rotated,
            Self { rotated: Some(_), .. } => ApiKeyState::Rotating,
            Self { activated: Some(_), .. } => ApiKeyState::Active,
            Self { .. } => ApiKeyState::Waiting,
        }
    }

    /// Returns whether an API key rotation to `target` is in progress.
    pub fn is_rotating_to(&self, target: ApiKeyId) -> bool {
        self.rotated.as_ref().is_some_and(|rotated| rotated.to == target && rotated.finished_at.is_none())
    }

    /// Like [`is_rotating_to`](Self::is_rotating_to), but the rotation must also be going in the given direction:
    /// backwards if `is_rollback` is set, and otherwise forwards.
    pub fn is_rotating(&self, target: ApiKeyId, is_rollback: bool) -> bool {
        let is_aborted = |rotated: &OutgoingRotation| rotated.target.as_ref().is_some_and(|target| target.is_aborted);
        self.is_rotating_to(target) && self.rotated.as_ref().is_some_and(|rotated| is_aborted(rotated) == is_rollback)
    }
}

/// The activation of an API key.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Activation {
    /// When the API secret was issued.
    pub at: Timestamp,
    /// HKDF-SHA-256 of the secret; compared in constant time.
    #[serde(with = "serde_bytes")]
    pub verifier: [u8; 32],
    /// The verifiers of the secrets that have been issued but not yet confirmed. All of these secrets work until the
    /// owner uses one or confirms that it is saved.
    pub unsaved: Vec<[u8; 32]>,
}

impl Activation {
    /// Returns whether a secret with this verifier is valid. Compares in constant time.
    pub fn accepts(&self, verifier: &[u8; 32]) -> bool {
        let matches_unsaved =
            self.unsaved.iter().fold(Choice::from(0), |found, candidate| found | candidate.ct_eq(verifier));
        (matches_unsaved | self.verifier.ct_eq(verifier)).into()
    }

    /// Confirms this API secret and invalidates the others. Returns `false` if the secret is invalid.
    pub fn confirm_secret(&mut self, verifier: &[u8; 32]) -> bool {
        let is_valid = self.accepts(verifier);
        if is_valid {
            self.verifier = *verifier;
            self.unsaved.clear();
        }
        is_valid
    }
}

/// The state of a rotation, stored on the old API key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutgoingRotation {
    /// The new API key's id.
    pub to: ApiKeyId,
    /// When the rotation was first requested.
    pub started_at: Timestamp,
    /// When the last record was moved.
    pub finished_at: Option<Timestamp>,
    /// The new API key's credentials, kept until the rotation finishes, or for as long as it is reversible.
    pub target: Option<RotationTarget>,
    /// Whether an operator can move the users back to the old key with a command, which needs the old secret. This is
    /// `false` if the rotation was itself started with a command.
    pub is_reversible: bool,
}

/// The new API key's credentials, which only the old secret decrypts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationTarget {
    /// The new API key's value.
    pub key: ApiKey,
    /// The new API key's encryption keys, encrypted with the old API secret so that the rotation can be rolled back.
    #[serde(with = "serde_bytes")]
    pub keys: Vec<u8>,
    /// Whether the rotation is being rolled back because the new API key was disabled or suspended.
    pub is_aborted: bool,
}

/// The state of a rotation, stored on the new API key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IncomingRotation {
    /// The old API key's id.
    pub from: ApiKeyId,
    /// The old API key's value.
    pub key: ApiKey,
    /// The old API key's encryption keys, encrypted with the new API secret. They let the new key serve the users that
    /// have not been moved yet.
    #[serde(with = "serde_bytes")]
    pub keys: Vec<u8>,
}

/// Usage statistics for an API key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// Users with a confirmed TOTP secret.
    pub totp: u64,
    /// Users with a passkey.
    pub keys: u64,
    /// Failed verifications.
    pub failures: u64,
}

impl Usage {
    /// Returns the number of users. Each has one kind of factor.
    pub const fn users(&self) -> u64 {
        self.totp + self.keys
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_key_round_trips_as_40_hex_digits() {
        let key = ApiKey::from([0xab; 20]);

        assert_eq!(key.to_string(), "ab".repeat(20));
        assert_eq!("AB".repeat(20).parse(), Ok(key.clone()));
        assert_eq!(format!("{key:?}"), "[API key]");

        let wrapped = format!("\u{feff}{}\r\n{}\u{200b} ", "ab".repeat(11), "AB".repeat(9));
        assert_eq!(wrapped.parse(), Ok(key.clone()));
        for bad in ["", "ab", &" ".repeat(513), &"ab".repeat(21), &"zz".repeat(20)] {
            assert_eq!(bad.parse::<ApiKey>(), Err(IdError), "{bad}");
        }
    }

    #[test]
    fn imported_api_key_can_be_a_uuid() {
        let key: ApiKey = " EC7C2E16-5028-432F-8AF2-A79A64CF3BC1\n".parse().expect("a key");
        assert_eq!(key.to_string(), "ec7c2e16-5028-432f-8af2-a79a64cf3bc1");
        assert_eq!(key.to_string().parse(), Ok(key));
        for bad in ["ec7c2e165028432f8af2a79a64cf3bc1", "{ec7c2e16-5028-432f-8af2-a79a64cf3bc1}", "ec7c2e16-5028"] {
            assert_eq!(bad.parse::<ApiKey>(), Err(IdError), "{bad}");
        }
    }

    #[test]
    fn imported_api_secret_can_be_32_raw_characters() {
        for text in ["1ED18444-7238-410B-A536-D6C15A3C", "0123456789abcdef0123456789abcdef"] {
            let secret: ApiSecret = text.parse().expect("a secret");

            assert_eq!(secret.expose(), text.as_bytes());
            assert_eq!(secret.to_text().expose().parse(), Ok(secret), "its base64 is the same secret");
            for bad in [&text[1..], &format!("{text}0")] {
                assert!(bad.parse::<ApiSecret>().is_err(), "{bad}");
            }
        }
    }

    #[test]
    fn api_secret_round_trips_as_base64_and_is_redacted_in_debug() {
        let secret = ApiSecret::new(Secret::new([7; 32]));

        assert_eq!(secret.to_text().expose().parse(), Ok(secret.clone()));

        let text = secret.to_text().expose().clone();
        let wrapped = format!(" {}\n{}\u{200b}\u{feff}", &text[..20], &text[20..]);
        assert_eq!(wrapped.parse(), Ok(secret.clone()));
        assert!(!format!("{secret:?}").contains('7'));
        for bad in ["", "BwcH", &"B".repeat(43), &format!("{}=", "B".repeat(44))] {
            assert!(bad.parse::<ApiSecret>().is_err(), "{bad}");
        }
    }

    #[test]
    fn subject_id_is_a_version_4_uuid_and_parsed_in_its_common_spellings() {
        let id = SubjectId::from([0xff; 16]);

        assert_eq!(id.to_string(), "ffffffff-ffff-4fff-bfff-ffffffffffff");
        assert_eq!(id.to_string().to_uppercase().parse(), Ok(id));
        for text in ["ffffffffffff4fffbfffffffffffffff", "{ffffffff-ffff-4fff-bfff-ffffffffffff}"] {
            assert_eq!(text.parse(), Ok(id), "{text}");
        }

        for bad in ["", "42", "urn:uuid:x"] {
            assert_eq!(bad.parse::<SubjectId>(), Err(IdError), "{bad}");
        }
    }
}
