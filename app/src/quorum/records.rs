//! The record of a session, and the rules that decide which shares count. It contains the validated shares, each
//! encrypted to the session's own key, and encrypted shares that wait to be read.
//!
//! A valid share may still be forged by a custodian, because each custodian knows the data that all shares of the group
//! have in common. Therefore several shares with the same index are kept as candidates until the commitment proves
//! which of them is genuine.

use std::collections::BTreeSet;
use std::str::FromStr;

use age::x25519::{Identity, Recipient};
use serde::{Deserialize, Serialize};
use serde_bytes::{ByteArray, ByteBuf};
use sha2::{Digest, Sha256};
use zeroize::Zeroizing;

use super::deal::ShareSet;
use super::error::{QuorumRefusal, Result, UseCaseError};
use super::search::{self, Candidate};
use super::shamir;
use super::share::{Group, Share};
use super::shared_secret::SharedSecret;
use postern_core::engine::InternalError;
use postern_core::model::typed_text::token_chars;
use postern_core::model::{Secret, Timestamp};

/// The maximum number of waiting shares from one network.
const MAX_WAITING_PER_NETWORK: usize = 3;
/// The maximum number of candidates for one index.
const MAX_CANDIDATES_PER_INDEX: usize = 4;
/// The maximum number of stored reasons why shares were dropped.
const MAX_DROPPED: usize = 20;
/// The maximum number of stored fingerprints of forged shares.
const MAX_FORGED: usize = 64;

/// The record of a session. With 32 custodians it stays below 256 KiB: 32 waiting shares of 4 KiB, and 4 candidates of
/// some 0.6 KiB for each index.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Session {
    pub group: Group,
    /// The session's age public key, to which shares are encrypted.
    pub public_key: String,
    pub reason: String,
    /// The new custodians, if the session replaces the shares of its group instead of giving codes.
    pub redeal: Option<Redeal>,
    pub expires_at: Timestamp,
    /// The requester's own share first, then the others in the order of submission.
    shares: Vec<StoredShare>,
    pub waiting: Vec<WaitingShare>,
    /// The reasons why shares were dropped, newest last.
    pub dropped: Vec<QuorumRefusal>,
    /// The fingerprints of forged shares, newest last.
    forged: Vec<Fingerprint>,
    /// Whether the search found no set of these candidates that yields the secret.
    search_failed: bool,
}

/// The new custodians of a group. Everybody sees them before they agree, and they do not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Redeal {
    pub threshold: u8,
    pub custodians: Vec<NewCustodian>,
    /// The new shares, once they were created.
    pub new_shares: Option<ShareSet>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewCustodian {
    /// Can be empty.
    pub name: String,
    /// The public key to which their share is encrypted.
    pub recipient: String,
}

/// Identifies a share without revealing it, because the bytes of a share are random and cannot be guessed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Fingerprint(ByteArray<16>);

impl Fingerprint {
    fn new(share: &Share) -> Self {
        let digest =
            Sha256::new().chain_update(b"postern quorum share").chain_update(share.encode().expose()).finalize();
        Self(std::array::from_fn(|index| digest[index]).into())
    }
}

/// A validated share, encrypted to the session's key.
#[derive(Clone, Serialize, Deserialize)]
struct StoredShare {
    index: u8,
    encrypted: ByteBuf,
    fingerprint: Fingerprint,
    /// A keyed hash of the network that it came from.
    network: String,
    /// Whether the commitment has proved that the share is genuine.
    verified: bool,
}

/// An encrypted share that waits for the session's private key.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct WaitingShare {
    /// A keyed hash of the network that it came from.
    network: String,
    encrypted: ByteBuf,
}

impl Session {
    /// Returns a new session with the requester's share.
    pub(super) fn begin(
        share: &Share,
        network: &str,
        tek: &Recipient,
        reason: String,
        ends_at: Timestamp,
    ) -> Result<Self> {
        Ok(Self {
            group: share.group.clone(),
            public_key: tek.to_string(),
            reason,
            redeal: None,
            expires_at: ends_at,
            shares: vec![encrypt_share(tek, share, network)?],
            waiting: Vec::new(),
            dropped: Vec::new(),
            forged: Vec::new(),
            search_failed: false,
        })
    }

    /// Keeps the new shares until `ends_at`, and deletes the old ones. Does nothing if new shares exist.
    pub(super) fn store_new_shares(&mut self, dealt: &ShareSet, ends_at: Timestamp) {
        if let Some(redeal) = self.redeal.as_mut().filter(|redeal| redeal.new_shares.is_none()) {
            redeal.new_shares = Some(dealt.clone());
            self.shares.clear();
            self.waiting.clear();
            self.expires_at = ends_at;
        }
    }

    /// Returns how many custodians have approved: the number of different indexes among the shares.
    pub(super) fn provided(&self) -> usize {
        self.shares.iter().map(|stored| stored.index).collect::<BTreeSet<_>>().len()
    }

    /// Fails if the session replaces the shares and the custodian has not seen who gets the new ones.
    pub(super) fn require_review(&mut self, reviewed: bool) -> Result<&mut Self> {
        if self.redeal.is_some() && !reviewed { Err(QuorumRefusal::ReplacesShares.into()) } else { Ok(self) }
    }

    /// Adds a share. A forged share with the same index does not exclude the genuine one.
    pub(super) fn add_share(&mut self, share: &Share, network: &str) -> Result<()> {
        if share.group != self.group {
            return Err(QuorumRefusal::OtherGroup.into());
        }
        let fingerprint = Fingerprint::new(share);
        if self.forged.contains(&fingerprint) {
            return Err(QuorumRefusal::ForgedShare(share.index).into());
        }
        let is_duplicate = |(i, stored): (usize, &StoredShare)| {
            stored.index == share.index && (i == 0 || stored.verified || stored.fingerprint == fingerprint)
        };
        if self.shares.iter().enumerate().any(is_duplicate) {
            return Err(QuorumRefusal::DuplicateShare(share.index).into());
        }
        let tek = self.public_key.parse().map_err(|_| unreadable("its key"))?;
        let candidate = encrypt_share(&tek, share, network)?;
        self.evict_candidate(share.index);
        self.shares.push(candidate);
        self.search_failed = false;
        Ok(())
    }

    /// Removes a candidate for an index that has the maximum number of them: the oldest from the network that sent the
    /// most shares to this session. Forging the shares of others takes more submissions than submitting one's own
    /// share.
    fn evict_candidate(&mut self, index: u8) {
        let candidates: Vec<usize> = (0..self.shares.len()).filter(|i| self.shares[*i].index == index).collect();
        if candidates.len() < MAX_CANDIDATES_PER_INDEX {
            return;
        }
        let submissions = |i: usize| self.shares.iter().filter(|other| other.network == self.shares[i].network).count();
        // `max_by_key` returns the last of equal elements. The order is reversed, so that this is the oldest.
        if let Some(i) = candidates.into_iter().rev().max_by_key(|i| submissions(*i)) {
            self.shares.remove(i);
        }
    }

    /// Adds an encrypted share, which waits for the session's private key.
    pub(super) fn add_encrypted_share(&mut self, network: &str, file: &str) -> Result<()> {
        if self.waiting.iter().filter(|waiting| waiting.network == network).count() >= MAX_WAITING_PER_NETWORK {
            return Err(QuorumRefusal::TooManyWaitingFromNetwork.into());
        }
        if self.waiting.len() >= usize::from(self.group.size) {
            return Err(QuorumRefusal::TooManyWaiting.into());
        }
        let encrypted = ByteBuf::from(file.as_bytes());
        self.waiting.push(WaitingShare { network: network.to_owned(), encrypted });
        Ok(())
    }

    /// Parses the session's private key. Returns `None` if it is malformed or does not match.
    pub(super) fn parse_private_key(&self, private: &str) -> Option<Identity> {
        let private: Zeroizing<String> = Zeroizing::new(token_chars(private).collect());
        let identity = Identity::from_str(&private).ok()?;
        // The duration of this comparison reveals nothing about the private key, because it compares public keys.
        (identity.to_public().to_string() == self.public_key).then_some(identity)
    }

    /// Returns why there is no code, if that is known without decrypting a share.
    pub(super) fn known_refusal(&self) -> Option<QuorumRefusal> {
        let (provided, threshold) = (self.provided(), self.group.threshold);
        if !self.waiting.is_empty() {
            None
        } else if provided < usize::from(threshold) {
            Some(QuorumRefusal::Incomplete { provided, threshold })
        } else {
            self.search_failed.then_some(QuorumRefusal::Forged)
        }
    }

    /// Returns a summary of what is known about the shares. If it has changed, the record has to be written.
    pub(super) fn search_state(&self) -> (usize, usize, usize, bool) {
        let verified = self.shares.iter().filter(|stored| stored.verified).count();
        (self.waiting.len(), self.shares.len(), verified, self.search_failed)
    }

    /// Decrypts the waiting shares. Each is added, or dropped with a reason.
    pub(super) fn decrypt_waiting(&mut self, identity: &Identity) -> Result<()> {
        for WaitingShare { encrypted, network } in std::mem::take(&mut self.waiting) {
            let decrypted = decrypt(identity, &encrypted).ok_or(QuorumRefusal::NotEncrypted);
            let share = decrypted.and_then(|text| text.expose().parse::<Share>().map_err(QuorumRefusal::from));
            match share.map_err(UseCaseError::from).and_then(|share| self.add_share(&share, &network)) {
                Ok(()) => {}
                Err(UseCaseError::Refused(refusal)) => self.record_dropped(refusal),
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    fn record_dropped(&mut self, refusal: QuorumRefusal) {
        self.dropped.push(refusal);
        keep_newest(&mut self.dropped, MAX_DROPPED);
    }

    /// Returns the secret if enough custodians have approved. Forged shares are found, dropped and not decrypted again.
    /// If no secret is found, the next search takes place only after another share was added.
    pub(super) fn recover_secret(&mut self, identity: &Identity) -> Result<SharedSecret> {
        if let Some(refusal) = self.known_refusal() {
            return Err(refusal.into());
        }
        let needed = usize::from(self.group.threshold);
        let verified: Vec<&StoredShare> = self.shares.iter().filter(|stored| stored.verified).take(needed).collect();
        if verified.len() == needed {
            let shares = verified.into_iter().map(|stored| stored.open(identity)).collect::<Result<Vec<_>, _>>()?;
            return shamir::combine(&self.group, &shares).map_err(|_| unreadable("a share").into());
        }
        let mut candidates = Vec::new();
        for stored in &self.shares {
            candidates.push(Candidate { share: stored.open(identity)?, source: &stored.network });
        }
        let Some(found) = search::find(&self.group, &candidates) else {
            self.search_failed = true;
            return Err(QuorumRefusal::Forged.into());
        };
        self.apply_verdicts(&found.verdicts);
        Ok(found.secret)
    }

    /// Stores the verdict on each share: genuine, forged, or `None` if it is not known.
    fn apply_verdicts(&mut self, verdicts: &[Option<bool>]) {
        for (mut stored, verdict) in std::mem::take(&mut self.shares).into_iter().zip(verdicts) {
            if *verdict == Some(false) {
                self.forged.push(stored.fingerprint);
                self.record_dropped(QuorumRefusal::ForgedShare(stored.index));
            } else {
                stored.verified |= *verdict == Some(true);
                self.shares.push(stored);
            }
        }
        keep_newest(&mut self.forged, MAX_FORGED);
    }
}

impl StoredShare {
    fn open(&self, identity: &Identity) -> Result<Share, InternalError> {
        let line = decrypt(identity, &self.encrypted).ok_or_else(|| unreadable("a share"))?;
        line.expose().parse().map_err(|_| unreadable("a share"))
    }
}

/// Encrypts a share for the record.
fn encrypt_share(tek: &Recipient, share: &Share, network: &str) -> Result<StoredShare, InternalError> {
    let encrypted = age::encrypt(tek, share.encode().expose().as_bytes()).map_err(|_| unreadable("its key"))?;
    Ok(StoredShare {
        index: share.index,
        encrypted: ByteBuf::from(encrypted),
        fingerprint: Fingerprint::new(share),
        network: network.to_owned(),
        verified: false,
    })
}

fn keep_newest<T>(list: &mut Vec<T>, max_len: usize) {
    let surplus = list.len().saturating_sub(max_len);
    list.drain(..surplus);
}

/// Returns the text of an age file, armored or not.
fn decrypt(identity: &Identity, file: &[u8]) -> Option<Secret<String>> {
    let plain = age::decrypt(identity, file).ok()?;
    String::from_utf8(plain).ok().map(Secret::new)
}

fn unreadable(subject: &str) -> InternalError {
    InternalError::Unreadable { name: "quorum".to_owned(), reason: format!("{subject} cannot be read") }
}
