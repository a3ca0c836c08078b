//! Recovery codes, for use when all other factors are lost: ten codes, each accepted once, stored as Argon2id hashes.
//!
//! Hashing is slow, so it is left to the caller, which hashes each [`UnhashedCode`] on another thread and then stores
//! or verifies the result.

use std::str::FromStr;

use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq;
use zeroize::Zeroizing;

pub use super::verifier::HashedCode;
use super::verifier::{Factor, Submission, Unreadable, Verdict, read, write};
use crate::model::pasted_text::{normalise, only};
use crate::model::typed_text::{code_chars, is_dash};
use crate::model::{
    Argon2Params, FactorId, FactorKind, FactorLevel, FactorState, Refusal, Secret, SessionHandle, Timestamp, secret,
};

/// The identifier of this factor kind.
pub const KIND: FactorKind = FactorKind::new("recovery");

/// The number of codes in a set.
pub const CODES_PER_SET: usize = 10;

/// Crockford's base32 in lower case. It omits i, l, o and u, which are easily confused with other characters.
const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

const CODE_LEN: usize = 20;
const GROUP_LEN: usize = 4;
/// The maximum input length in characters.
const MAX_INPUT_CHARS: usize = 128;

/// A recovery code: 20 characters of five bits each. The first four, the prefix, identify the code within its set; the
/// other 80 bits are secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryCode(Secret<String>);

impl RecoveryCode {
    /// Generates a uniformly random code. There is no modulo bias, because 32 divides 256.
    fn generate(random: &mut impl FnMut(&mut [u8])) -> Self {
        let mut bytes = Zeroizing::new([0; CODE_LEN]);
        random(&mut *bytes);
        Self(Secret::new(bytes.iter().map(|byte| char::from(ALPHABET[usize::from(byte & 31)])).collect()))
    }

    /// Parses a code, or finds the code in a longer pasted text that contains exactly one.
    ///
    /// # Errors
    /// [`Refusal::NotACode`] if the text has no code, or several.
    pub fn from_pasted(text: &str) -> Result<Self, Refusal> {
        text.parse().or_else(|_| {
            let text = normalise(text)?;
            let words = text.expose().split(|c: char| !c.is_alphanumeric() && !is_dash(c));
            only(words.filter_map(|word| word.parse().ok()))
        })
    }

    /// Returns the four characters that identify the code within its set. They are stored unencrypted in the record.
    pub fn prefix(&self) -> &str {
        &self.0.expose()[..GROUP_LEN]
    }

    /// Returns the 16 secret characters, of which only a hash is stored.
    pub fn secret(&self) -> &[u8] {
        &self.0.expose().as_bytes()[GROUP_LEN..]
    }

    /// Formats the code for display as five dash-separated groups of four characters.
    pub fn grouped(&self) -> Secret<String> {
        let mut text = String::with_capacity(CODE_LEN + CODE_LEN / GROUP_LEN);
        for (index, c) in self.0.expose().chars().enumerate() {
            if index > 0 && index % GROUP_LEN == 0 {
                text.push('-');
            }
            text.push(c);
        }
        Secret::new(text)
    }
}

impl FromStr for RecoveryCode {
    type Err = Refusal;

    /// Parses user input. Ignores case, whitespace, dashes and invisible characters, accepts any Unicode decimal digit,
    /// and reads `o` as 0 and `i` and `l` as 1.
    fn from_str(input: &str) -> Result<Self, Refusal> {
        // Preallocate, because reallocation would leave copies of the code in memory.
        let mut code = Zeroizing::new(String::with_capacity(CODE_LEN));
        for c in code_chars(input, MAX_INPUT_CHARS).ok_or(Refusal::NotACode)? {
            if code.len() == CODE_LEN {
                return Err(Refusal::NotACode);
            }
            code.push(canonical(c).ok_or(Refusal::NotACode)?);
        }
        if code.len() == CODE_LEN { Ok(Self(Secret::new(std::mem::take(&mut code)))) } else { Err(Refusal::NotACode) }
    }
}

/// Normalises an input character to the base32 alphabet, or returns `None` if it is invalid.
fn canonical(input: char) -> Option<char> {
    let c = match input.to_ascii_lowercase() {
        'o' => '0',
        'i' | 'l' => '1',
        other => other,
    };
    ALPHABET.iter().any(|known| char::from(*known) == c).then_some(c)
}

/// A stored recovery code.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The public part of the code, unique within the set.
    pub prefix: String,
    /// The salt of the hash.
    #[serde(with = "serde_bytes")]
    pub salt: [u8; 16],
    /// Argon2id of the secret part.
    #[serde(with = "secret::bytes")]
    pub hash: Secret<Vec<u8>>,
    /// When the code was accepted.
    pub used_at: Option<Timestamp>,
}

/// The stored state of a set of codes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct State {
    /// The Argon2 parameters used for every code in the set.
    pub cost: Argon2Params,
    /// The codes.
    pub entries: Vec<Entry>,
    /// When the set was created.
    pub created_at: Timestamp,
    /// A new set of codes that will replace this one once the user confirms that they have saved it.
    pub next: Option<Box<NextSet>>,
    /// Whether this is a first set that its owner has neither confirmed saving nor used. The page with the codes may
    /// never have reached them. The codes work all the same, in case it did.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_unsaved: bool,
}

/// A new set of recovery codes. The codes do not work until the user confirms that they have saved them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NextSet {
    /// The id that the recovery codes factor will have once this set is confirmed.
    pub id: FactorId,
    /// The session to which the set was shown. Only this session can confirm it.
    pub shown_to: SessionHandle,
    /// The new recovery codes.
    pub set: State,
}

impl NextSet {
    /// Returns whether this session can still confirm the set.
    pub fn can_be_activated(&self, session: SessionHandle, now: Timestamp) -> bool {
        self.shown_to == session && now < self.set.created_at + crate::rules::limits::UNSAVED_CODES_LIFETIME
    }
}

impl State {
    /// Deserialises the stored factor state.
    pub fn read(state: &FactorState) -> Result<Self, Unreadable> {
        read(KIND, state)
    }

    /// Serialises the factor state for storage.
    pub fn write(&self) -> FactorState {
        write(self)
    }

    /// Returns how many codes are unused.
    pub fn remaining(&self) -> usize {
        self.entries.iter().filter(|entry| entry.used_at.is_none()).count()
    }

    /// Returns `code` with the salt and Argon2 parameters that are needed to hash it. An unknown code gets a dummy salt
    /// and is hashed too, so that the response time does not reveal whether its prefix exists.
    pub fn hash_input(&self, code: &RecoveryCode) -> UnhashedCode {
        let entry = self.entries.iter().find(|entry| entry.prefix == code.prefix());
        let salt = entry.map_or([0; 16], |entry| entry.salt);
        UnhashedCode { code: code.clone(), salt, cost: self.cost }
    }

    fn verify(mut self, submitted: &HashedCode, now: Timestamp) -> Verdict {
        let hash_matches =
            |entry: &Entry| entry.hash.expose().as_slice().ct_eq(submitted.hash.expose().as_slice()).into();
        let found =
            self.entries.iter_mut().find(|entry| entry.prefix == submitted.prefix).filter(|entry| hash_matches(entry));
        let Some(entry) = found else { return Verdict::Wrong };
        if entry.used_at.is_some() {
            return Verdict::Replayed { fresh_at: None };
        }
        entry.used_at = Some(now);
        self.is_unsaved = false;
        Verdict::Correct { state: self.write() }
    }
}

/// A code with its salt and cost, before it is hashed.
#[derive(Debug)]
pub struct UnhashedCode {
    code: RecoveryCode,
    salt: [u8; 16],
    cost: Argon2Params,
}

impl UnhashedCode {
    /// Hashes the code with `hasher`, which takes secret, salt and cost.
    ///
    /// # Errors
    /// Returns the error of the hash function.
    pub fn hash_with<E>(
        &self,
        hasher: impl Fn(&[u8], &[u8], Argon2Params) -> Result<Secret<[u8; 32]>, E>,
    ) -> Result<HashedCode, E> {
        let hash = hasher(self.code.secret(), &self.salt, self.cost)?;
        Ok(HashedCode { prefix: self.code.prefix().to_owned(), hash })
    }
}

/// A new set of codes, to be shown once.
#[derive(Debug)]
pub struct NewCodeSet(Vec<UnhashedCode>);

/// Generates a set of recovery codes with unique prefixes. `random` fills a buffer with random bytes.
pub fn generate_code_set(mut random: impl FnMut(&mut [u8])) -> NewCodeSet {
    let mut unhashed: Vec<UnhashedCode> = Vec::with_capacity(CODES_PER_SET);
    while unhashed.len() < CODES_PER_SET {
        let code = RecoveryCode::generate(&mut random);
        if unhashed.iter().all(|earlier| earlier.code.prefix() != code.prefix()) {
            let mut salt = [0; 16];
            random(&mut salt);
            unhashed.push(UnhashedCode { code, salt, cost: Argon2Params::CURRENT });
        }
    }
    NewCodeSet(unhashed)
}

impl NewCodeSet {
    /// Returns the codes, for display.
    pub fn codes(&self) -> impl Iterator<Item = &RecoveryCode> {
        self.0.iter().map(|unhashed| &unhashed.code)
    }

    /// Hashes all codes and returns the state to store. Takes ten times as long as hashing one code.
    ///
    /// # Errors
    /// Returns the first error of the hash function.
    pub fn state<E>(
        &self,
        hasher: impl Fn(&[u8], &[u8], Argon2Params) -> Result<Secret<[u8; 32]>, E>,
        now: Timestamp,
    ) -> Result<State, E> {
        let entry = |unhashed: &UnhashedCode| {
            let HashedCode { prefix, hash } = unhashed.hash_with(&hasher)?;
            Ok(Entry { prefix, salt: unhashed.salt, hash: Secret::new(hash.expose().to_vec()), used_at: None })
        };
        let entries = self.0.iter().map(entry).collect::<Result<_, E>>()?;
        Ok(State { cost: Argon2Params::CURRENT, entries, created_at: now, next: None, is_unsaved: false })
    }
}

/// The verifier of recovery codes.
pub struct RecoveryCodes;

impl Factor for RecoveryCodes {
    fn kind(&self) -> FactorKind {
        KIND
    }

    fn is_renamable(&self) -> bool {
        false
    }

    fn level(&self) -> FactorLevel {
        FactorLevel::Code
    }

    fn is_backup(&self) -> bool {
        true
    }

    /// Invalidates all codes, since any of them may have been used after the backup was taken.
    fn after_restore(&self, state: &FactorState, now: Timestamp) -> Result<FactorState, Unreadable> {
        let mut state = State::read(state)?;
        for entry in &mut state.entries {
            entry.used_at.get_or_insert(now);
        }
        Ok(State { next: None, ..state }.write())
    }

    fn verify(&self, state: &FactorState, submission: &Submission<'_>, now: Timestamp) -> Result<Verdict, Unreadable> {
        let Submission::Recovery(submitted) = submission else { return Ok(Verdict::Wrong) };
        Ok(State::read(state)?.verify(submitted, now))
    }
}

#[cfg(test)]
mod tests;
