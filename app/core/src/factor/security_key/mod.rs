//! Security keys and passkeys (WebAuthn Level 3): what is stored for a credential, and how a verified assertion is
//! judged. Section numbers without a prefix refer to WebAuthn Level 3.
//!
//! How an answer is processed: `answer` parses it, `verify` checks it against its ceremony and passes the signature to
//! `library`, and [`SecurityKey`] compares the signature counter with the stored credential.

mod answer;
mod authenticator_data;
mod ceremony;
mod client_data;
mod error;
mod library;
mod options;
mod portable;
mod relying_party;
mod self_test;
pub mod u2f;
mod verify;

use std::fmt;

use data_encoding::HEXUPPER;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::{Factor, Notice, Submission, Unreadable, Verdict, read, write};
use crate::model::{FactorKind, FactorRecord, FactorState, Grade, Holder, Timestamp};

pub use answer::{AssertionAnswer, Bytes, RegistrationAnswer};
pub use ceremony::{AuthenticationCeremony, RegistrationCeremony};
pub use error::{AnswerError, LibraryError};
pub use options::{CreationChallengeResponse, UserEntity, discourage_user_verification};
pub use portable::{PortableKey, PortableKeyError};
pub use relying_party::RelyingPartyError;
pub use self_test::{SelfTestError, self_test};
pub use u2f::AppId;
pub use verify::{verify_assertion, verify_registration};
pub use webauthn_rs_proto::RequestChallengeResponse;

/// The name of this kind.
pub const KIND: FactorKind = FactorKind::new("security-key");

/// The site that a credential is created for (5.4.2).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelyingParty {
    /// A domain: the host of `origin`, or a parent domain of it.
    pub id: String,
    /// The name that browsers show.
    pub name: String,
    /// `scheme://host[:port]`, exactly as browsers write it.
    pub origin: String,
}

impl RelyingParty {
    /// Returns the relying party whose id is the origin's own host. `origin` is `scheme://host[:port]`.
    pub fn of_origin(name: &str, origin: &str) -> Self {
        let authority = origin.split_once("://").map_or(origin, |(_, authority)| authority);
        let host = authority.rsplit_once(':').map_or(authority, |(host, _)| host);
        Self { id: host.to_owned(), name: name.to_owned(), origin: origin.to_owned() }
    }
}

/// Returns the security keys of a holder.
pub fn keys_of(holder: &Holder) -> Result<Vec<State>, Unreadable> {
    holder.factors.iter().filter(|factor| factor.kind == KIND).map(|factor| State::read(&factor.state)).collect()
}

/// Returns the security keys of a holder, including suspended ones.
pub fn all_keys_of(holder: &Holder) -> Result<Vec<State>, Unreadable> {
    holder.all_factors().filter(|factor| factor.kind == KIND).map(|factor| State::read(&factor.state)).collect()
}

/// Returns the fingerprint by which an approval names a key: 80 bits of the SHA-256 of its public key and credential
/// id, as in `1A2B-3C4D-5E6F-7A8B-9C0D`. `None` if the factor is not a readable security key.
pub fn fingerprint(factor: &FactorRecord) -> Option<String> {
    let key = (factor.kind == KIND).then(|| State::read(&factor.state))?.ok()?;
    let hash = Sha256::new_with_prefix(key.public_key).chain_update(key.credential_id).finalize();
    Some(hash[..10].chunks(2).map(|group| HEXUPPER.encode(group)).collect::<Vec<_>>().join("-"))
}

/// Returns the key with a [`fingerprint`], ignoring case, spaces and dashes.
pub fn find_by_fingerprint<'f>(
    mut factors: impl Iterator<Item = &'f FactorRecord>,
    typed: &str,
) -> Option<&'f FactorRecord> {
    let typed = typed.replace(['-', ' '], "");
    factors.find(|factor| fingerprint(factor).is_some_and(|own| own.replace('-', "").eq_ignore_ascii_case(&typed)))
}

/// What is stored for a credential (the credential record of section 4).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::struct_excessive_bools, reason = "the flags of a credential are independent of each other")]
pub struct State {
    /// The credential id: 1 to 1,023 bytes, unique within its relying party.
    #[serde(with = "serde_bytes")]
    pub credential_id: Vec<u8>,
    /// A `COSE_Key` (RFC 9052 7) in canonical form, with only the members that its algorithm needs.
    #[serde(with = "serde_bytes")]
    pub public_key: Vec<u8>,
    /// The signature counter of the last accepted answer (6.1.1). Many keys always send 0.
    pub count: u32,
    /// Whether the user was verified, by PIN or biometrics, at the registration.
    pub verified_at_registration: bool,
    /// Whether the user was verified at the last use.
    pub verified: bool,
    /// Whether the credential may be copied to other devices (6.1.3). This can become true, and then stays true.
    pub backup_eligible: bool,
    /// Whether it was copied to other devices at the last use.
    pub backed_up: bool,
    /// How the key can be reached (5.8.4), as the browser reported it. At most 8.
    pub transports: Vec<String>,
    /// The `user.id` of the registration.
    #[serde(with = "serde_bytes")]
    pub user_handle: Vec<u8>,
    /// The relying party's id.
    pub rp_id: String,
    /// The origin of the registration. For imported keys, that of the relying party.
    pub origin: String,
    /// The model of the key (AAGUID). All zeros if the key did not report it.
    #[serde(with = "serde_bytes")]
    pub aaguid: [u8; 16],
    /// Set for keys that were registered by raw U2F: the app that they belong to. Such keys have no relying party, and
    /// their `rp_id` and `origin` are empty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub app_id: Option<AppId>,
    /// Whether the credential can sign in alone, if the browser reported it at the registration.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discoverable: Option<bool>,
    /// The ID of a vault, which the browser encrypted with a secret that only this key can give it (10.1.4).
    #[serde(default, with = "serde_bytes", skip_serializing_if = "Option::is_none")]
    pub wrapped_vault_id: Option<WrappedVaultId>,
}

/// A nonce of 12 bytes, a UUID as text, and a tag of 16 bytes.
pub type WrappedVaultId = [u8; 64];

impl State {
    /// Decodes the stored form.
    pub fn read(state: &FactorState) -> Result<Self, Unreadable> {
        read(KIND, state)
    }

    /// Encodes the stored form.
    pub fn write(&self) -> FactorState {
        write(self)
    }

    /// Returns the physical form of the key, derived from its transports.
    pub fn form(&self) -> KeyForm {
        let has = |name: &str| self.transports.iter().any(|transport| transport == name);
        if has("internal") && !has("usb") {
            KeyForm::BuiltIn
        } else if has("hybrid") && !has("usb") {
            KeyForm::Phone
        } else {
            KeyForm::Token
        }
    }
}

/// The physical form of a key, as its owner sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyForm {
    /// A separate device that is plugged in or held near the computer.
    Token,
    /// Part of the device that the browser runs on.
    BuiltIn,
    /// A phone nearby.
    Phone,
}

/// A verified answer of a key. Everything in 7.2 was checked except the signature counter, which [`SecurityKey`]
/// judges.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// The credential that signed.
    pub credential_id: Vec<u8>,
    /// The signature counter.
    pub count: u32,
    /// Whether the user was verified, by PIN or biometrics.
    pub verified: bool,
    /// Whether the credential may be copied to other devices.
    pub backup_eligible: bool,
    /// Whether it has been copied to other devices.
    pub backed_up: bool,
}

/// The kind of factor.
pub struct SecurityKey;

impl Factor for SecurityKey {
    fn kind(&self) -> FactorKind {
        KIND
    }

    fn grade(&self) -> Grade {
        Grade::Key
    }

    fn is_for(&self, state: &FactorState, submission: &Submission<'_>) -> Result<bool, Unreadable> {
        let Submission::Assertion(assertion) = submission else { return Ok(false) };
        Ok(State::read(state)?.credential_id == assertion.credential_id)
    }

    /// Compares the signature counter (7.2.22). The counter of a device-bound key must have increased since the last
    /// answer, unless both are zero. Copies of a synced key count separately or not at all, so its counter never leads
    /// to a refusal.
    fn judge(&self, state: &FactorState, submission: &Submission<'_>, _now: Timestamp) -> Result<Verdict, Unreadable> {
        let Submission::Assertion(assertion) = submission else { return Ok(Verdict::Wrong) };
        let state = State::read(state)?;
        if !assertion.backup_eligible && !has_risen(&state, assertion) {
            return Ok(Verdict::Cloned);
        }
        let Assertion { count, verified, backup_eligible, backed_up, .. } = **assertion;
        Ok(Verdict::Right { state: State { count, verified, backup_eligible, backed_up, ..state }.write() })
    }

    fn notice(&self, state: &FactorState, submission: &Submission<'_>) -> Result<Option<Notice>, Unreadable> {
        let Submission::Assertion(assertion) = submission else { return Ok(None) };
        let state = State::read(state)?;
        Ok(if assertion.backup_eligible && !state.backup_eligible {
            Some(Notice::BecameSynced)
        } else if has_risen(&state, assertion) {
            None
        } else {
            Some(Notice::CountNotRisen)
        })
    }
}

/// Returns whether the counter of an assertion is above the stored one, or both are zero because the key does not
/// count.
const fn has_risen(state: &State, assertion: &Assertion) -> bool {
    assertion.count > state.count || (assertion.count == 0 && state.count == 0)
}

impl fmt::Display for RelyingParty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.id)
    }
}

#[cfg(test)]
mod tests;
