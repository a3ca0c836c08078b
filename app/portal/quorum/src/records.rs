//! The stored quorum session and its share validation rules. Shares are encrypted to the session's public key.
//!
//! Any custodian can forge a well-formed share with another custodian's index. The session therefore keeps several
//! candidate shares per index, until reconstructing the secret shows which one is genuine.

#![expect(deprecated, reason = "age deprecates X25519, but older age programs have no post-quantum keys")]

use std::ops::Range;
use std::str::FromStr;

use age::x25519::{Identity, Recipient};
use itertools::Itertools as _;
use postern_core::engine::InternalError;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::typed_text::token_chars;
use postern_core::model::{Secret, Timestamp};
use serde::{Deserialize, Serialize};
use serde_bytes::{ByteArray, ByteBuf};
use sha2::{Digest, Sha256};
use zeroize::Zeroizing;

use super::deal::ShareSet;
use super::drill::DrillKey;
use super::error::{QuorumRefusal, Result};
use super::participant::Participant;
use super::response::{Declines, Responder, Response, ResponseKind};
use super::search::{self, Candidate};
use super::shamir;
use super::share::{Group, Share, ShareError};

/// How many encrypted shares from one IP network can wait in a session until the requester's private key decrypts them.
const MAX_WAITING_PER_NETWORK: usize = 3;
/// A forged share can claim the index of a genuine one, so a session keeps up to this many shares for each index.
const MAX_CANDIDATES_PER_INDEX: usize = 4;
/// The maximum number of discarded shares that a session remembers and lists on its page.
const MAX_REJECTED: usize = 20;
/// How many hashes of forged shares a session remembers, in order to refuse those shares if they are submitted again.
const MAX_FORGED: usize = 64;

/// A stored quorum session: one custodian's request, and the shares submitted to approve it.
///
/// Each custodian adds at most about 8 KiB of shares and addresses, which bounds the size of the record.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Session {
    pub group: Group,
    /// The public key with which the submitted shares are encrypted. Only the requester has the private key.
    pub public_key: String,
    pub reason: String,
    /// The account that started the session. `None` for an anonymous requester.
    pub requester: Option<Participant>,
    /// The proposal to replace the shares with new ones. `None` if the session requests TOTP codes.
    pub redeal: Option<Redeal>,
    /// When the session was created.
    pub started_at: Timestamp,
    pub expires_at: Timestamp,
    /// The requester's own share first, then the others in the order of submission.
    shares: Vec<StoredShare>,
    pub waiting: Vec<WaitingShare>,
    /// The sender of each discarded share, and the reason why it was discarded, newest last.
    rejected: Vec<(Responder, DropReason)>,
    declines: Declines,
    /// A keyed hash of the IP network named in the last audit event about a code. Further requests for a code from the
    /// same network add no audit event.
    pub audited_network: Option<String>,
    /// Hashes of the shares that proved to be forged, newest last. These shares are refused if submitted again.
    forged: Vec<Fingerprint>,
    /// Whether an attempt to reconstruct the secret from the current shares has already failed.
    pub search_failed: bool,
    /// The share indexes of the custodians who approved replacing the shares. The audit log needs this list after the
    /// submitted shares have been deleted.
    discarded_indexes: Vec<u8>,
}

/// A proposal to split the same secret again among new custodians. The list of custodians cannot be changed later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Redeal {
    pub threshold: u8,
    pub custodians: Vec<NewCustodian>,
    /// The replacement shares, once created.
    pub new_shares: Option<ShareSet>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewCustodian {
    /// Display name; may be empty.
    pub name: String,
    /// The age or SSH public key to which this custodian's new share is encrypted.
    pub recipient: String,
}

/// A truncated SHA-256 hash of a share. Safe to store, since shares have high entropy.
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
    /// A keyed hash of the IP network from which the share was submitted.
    network: String,
    responder: Responder,
    /// Whether the share has proved genuine by helping to reconstruct the secret.
    verified: bool,
}

/// A share that was submitted encrypted. It can be read only when the requester supplies the session's private key.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct WaitingShare {
    /// A keyed hash of the IP network from which the share was submitted.
    network: String,
    responder: Responder,
    encrypted: ByteBuf,
}

/// Where a submitted share comes from.
#[derive(Clone)]
pub(super) struct Sender {
    /// A keyed hash of the IP network.
    pub network: String,
    pub responder: Responder,
}

/// What a decline has changed.
pub(super) struct Declined {
    pub has_withdrawn: bool,
    /// The indexes of the withdrawn shares, except those that were still encrypted.
    pub share_indexes: Vec<u8>,
    /// Whether the audit event names the account. It does not if it stands for everybody beyond the list's limit.
    pub is_named: bool,
}

impl Session {
    /// Returns a new session with the requester's share.
    pub(super) fn begin(
        share: &Share,
        sender: Sender,
        recipient: &Recipient,
        reason: String,
        validity: Range<Timestamp>,
    ) -> Result<Self> {
        Ok(Self {
            group: share.group.clone(),
            public_key: recipient.to_string(),
            reason,
            requester: None,
            redeal: None,
            started_at: validity.start,
            expires_at: validity.end,
            shares: vec![encrypt_share(recipient, share, sender)?],
            waiting: Vec::new(),
            rejected: Vec::new(),
            declines: Declines::default(),
            audited_network: None,
            forged: Vec::new(),
            search_failed: false,
            discarded_indexes: Vec::new(),
        })
    }

    /// Stores the newly created shares for download, and deletes everybody's answers, including the old shares. A
    /// second call does nothing.
    pub(super) fn store_new_shares(&mut self, new_shares: &ShareSet) {
        if let Some(redeal) = self.redeal.as_mut().filter(|redeal| redeal.new_shares.is_none()) {
            redeal.new_shares = Some(new_shares.clone());
            self.discarded_indexes = self.verified_indexes();
            self.shares.clear();
            self.waiting.clear();
            self.rejected.clear();
            self.declines = Declines::default();
        }
    }

    /// Returns when the store deletes the session. New shares cannot be made again, so they never expire.
    pub(super) fn stored_until(&self) -> Option<Timestamp> {
        (!self.has_new_shares()).then_some(self.expires_at)
    }

    /// Returns the public drill keys of the shares that have proved genuine.
    pub(super) fn drill_keys(&self, identity: &Identity) -> Result<Vec<String>, InternalError> {
        let verified = self.shares.iter().filter(|stored| stored.verified);
        verified.map(|stored| Ok(DrillKey::from_share(&stored.open(identity)?).public_key())).collect()
    }

    pub(super) fn has_new_shares(&self) -> bool {
        self.redeal.as_ref().is_some_and(|redeal| redeal.new_shares.is_some())
    }

    /// Returns how many custodians have approved. Shares with the same index count as one custodian.
    pub(super) fn provided(&self) -> usize {
        self.shares.iter().unique_by(|stored| stored.index).count()
    }

    /// Returns the indexes of the shares that have proved genuine, in ascending order.
    pub(super) fn verified_indexes(&self) -> Vec<u8> {
        let verified = self.shares.iter().filter(|stored| stored.verified).map(|stored| stored.index);
        verified.chain(self.discarded_indexes.iter().copied()).sorted().collect()
    }

    /// Returns whether the secret has been reconstructed from the submitted shares at least once.
    pub(super) fn is_reconstructed(&self) -> bool {
        self.shares.iter().any(|stored| stored.verified)
    }

    /// Returns how people have responded, in this order: the requester, the others who sent a share, and those who
    /// declined.
    pub(super) fn responses(&self) -> Vec<Response> {
        let response = |responder: &Responder, kind| Response { responder: responder.clone(), kind };
        let is_reconstructed = self.is_reconstructed();

        let mut responses = Vec::new();
        for (position, stored) in self.shares.iter().enumerate() {
            let kind = match position {
                0 => ResponseKind::Requested,
                _ if is_reconstructed && !stored.verified => ResponseKind::NotNeeded,
                _ => ResponseKind::Approved,
            };
            responses.push(response(&stored.responder, kind));
        }
        responses
            .extend(self.waiting.iter().map(|waiting| response(&waiting.responder, ResponseKind::AwaitingDecryption)));

        responses.extend(self.rejected.iter().map(|(sender, reason)| response(sender, (*reason).into())));
        responses.extend(self.declines.responses());
        responses
    }

    /// Records that a person has declined, and withdraws the shares that they have sent. The requester's own share
    /// always stays. Returns `None` if nothing has changed.
    pub(super) fn decline(&mut self, responder: &Responder) -> Result<Option<Declined>, QuorumRefusal> {
        if self.is_reconstructed() || self.has_new_shares() {
            return Err(QuorumRefusal::TooLate);
        }
        let withdrawn = self.shares.extract_if(1.., |stored| stored.responder.is_same_person(responder));
        let share_indexes: Vec<u8> = withdrawn.map(|stored| stored.index).sorted().dedup().collect();
        let unread = self.waiting.extract_if(.., |waiting| waiting.responder.is_same_person(responder)).count();
        self.search_failed &= share_indexes.is_empty();

        let has_withdrawn = !share_indexes.is_empty() || unread > 0;
        let entry = self.declines.add(responder);
        let is_named = has_withdrawn || entry.is_some_and(|entry| entry.account.is_some());
        Ok((has_withdrawn || entry.is_some()).then_some(Declined { has_withdrawn, share_indexes, is_named }))
    }

    /// Stops a custodian from approving a replacement of the shares without knowing who would get the new ones.
    /// `reviewed` says whether the custodian was shown the list of new custodians. Always succeeds for a session that
    /// requests TOTP codes.
    pub(super) fn require_review(&mut self, reviewed: bool) -> Result<&mut Self> {
        if self.redeal.is_some() && !reviewed { Err(QuorumRefusal::ReplacesShares.into()) } else { Ok(self) }
    }

    /// Adds a submitted share. Different shares with the same index are accepted, so that a forged share cannot block
    /// the genuine one by arriving first.
    pub(super) fn add_share(&mut self, share: &Share, sender: Sender) -> Result<()> {
        self.check_share(share).map_err(QuorumRefusal::from)?;
        self.declines.remove(&sender.responder);
        self.store_share(share, sender)
    }

    fn check_share(&self, share: &Share) -> Result<(), DropReason> {
        if share.group != self.group {
            return Err(DropReason::OtherGroup);
        }
        let fingerprint = Fingerprint::new(share);
        if self.forged.contains(&fingerprint) {
            return Err(DropReason::ForgedShare(share.index));
        }

        let is_duplicate = |(i, stored): (usize, &StoredShare)| {
            stored.index == share.index && (i == 0 || stored.verified || stored.fingerprint == fingerprint)
        };
        if self.shares.iter().enumerate().any(is_duplicate) {
            return Err(DropReason::DuplicateShare(share.index));
        }
        Ok(())
    }

    fn store_share(&mut self, share: &Share, sender: Sender) -> Result<()> {
        let recipient = self.public_key.parse().map_err(|_| unreadable("its key"))?;
        let candidate = encrypt_share(&recipient, share, sender)?;
        self.evict_candidate(share.index);
        self.shares.push(candidate);
        self.search_failed = false;
        Ok(())
    }

    /// Makes room if too many submitted shares claim the same `index`. The IP network that submitted the most shares is
    /// the likeliest forger, so one of its shares with that index is removed: an anonymous one if possible, and the
    /// oldest. Its sender stays on the request's page, so that a forger cannot erase a name by sending more shares.
    fn evict_candidate(&mut self, index: u8) {
        let candidates: Vec<usize> = self.shares.iter().positions(|stored| stored.index == index).collect();
        if candidates.len() < MAX_CANDIDATES_PER_INDEX {
            return;
        }
        let submissions = |i: usize| self.shares.iter().filter(|other| other.network == self.shares[i].network).count();
        let is_anonymous = |i: usize| self.shares[i].responder.address.is_none();
        // Reverse so that ties go to the oldest share: `max_by_key` returns the last maximum.
        if let Some(i) = candidates.into_iter().rev().max_by_key(|i| (submissions(*i), is_anonymous(*i))) {
            let evicted = self.shares.remove(i);
            self.reject(evicted.responder, DropReason::Displaced(index));
        }
    }

    /// Queues a share that was submitted encrypted. The server can read it only with the requester's private key.
    pub(super) fn add_encrypted_share(&mut self, file: &str, sender: Sender) -> Result<()> {
        let Sender { network, responder } = sender;
        if self.waiting.iter().filter(|waiting| waiting.network == network).count() >= MAX_WAITING_PER_NETWORK {
            return Err(QuorumRefusal::TooManyWaitingFromNetwork.into());
        }
        if self.waiting.len() >= usize::from(self.group.size) {
            return Err(QuorumRefusal::TooManyWaiting.into());
        }
        self.declines.remove(&responder);
        let encrypted = ByteBuf::from(file.as_bytes());
        self.waiting.push(WaitingShare { network, responder, encrypted });
        Ok(())
    }

    /// Parses the session's private key. Returns `None` if it is malformed or does not match.
    pub(super) fn parse_private_key(&self, private_key: &str) -> Option<Identity> {
        let private_key: Zeroizing<String> = Zeroizing::new(token_chars(private_key).collect());
        let identity = Identity::from_str(&private_key).ok()?;
        // Only public keys are compared, so this need not be constant-time.
        (identity.to_public().to_string() == self.public_key).then_some(identity)
    }

    /// Returns an error if it is already clear that the secret cannot be reconstructed: there are too few shares, or
    /// the same shares have failed before.
    pub(super) fn known_refusal(&self) -> Option<QuorumRefusal> {
        let provided = self.provided();
        let threshold = self.group.threshold;
        if !self.waiting.is_empty() {
            None
        } else if provided < usize::from(threshold) {
            Some(QuorumRefusal::Incomplete { provided, threshold })
        } else {
            self.search_failed.then_some(QuorumRefusal::Forged)
        }
    }

    /// Returns a snapshot of the fields that an attempt to reconstruct the secret can change. The caller compares
    /// snapshots from before and after the attempt, and saves the session if they differ.
    pub(super) fn search_state(&self) -> (usize, usize, usize, bool) {
        let verified = self.shares.iter().filter(|stored| stored.verified).count();
        (self.waiting.len(), self.shares.len(), verified, self.search_failed)
    }

    /// Decrypts the shares that were submitted encrypted. Adds each valid share to the session, and records the reason
    /// for each rejected one.
    pub(super) fn decrypt_waiting(&mut self, identity: &Identity) -> Result<()> {
        for WaitingShare { encrypted, network, responder } in std::mem::take(&mut self.waiting) {
            match self.open_waiting(identity, &encrypted) {
                Ok(share) => self.store_share(&share, Sender { network, responder })?,
                Err(reason) => self.reject(responder, reason),
            }
        }
        Ok(())
    }

    fn open_waiting(&self, identity: &Identity, encrypted: &[u8]) -> Result<Share, DropReason> {
        let text = decrypt(identity, encrypted).ok_or(DropReason::NotEncrypted)?;
        let share: Share = text.expose().parse().map_err(DropReason::InvalidShare)?;
        self.check_share(&share)?;
        Ok(share)
    }

    fn reject(&mut self, responder: Responder, reason: DropReason) {
        self.rejected.push((responder, reason));
        if self.rejected.len() > MAX_REJECTED {
            // Make room by dropping the oldest entry from an anonymous sender, if there is one. Otherwise a signed-in
            // custodian who has sent a forged share could hide that fact, by anonymously submitting invalid shares
            // until their own entry is dropped.
            let oldest_anonymous = self.rejected.iter().position(|(sender, _)| sender.address.is_none());
            self.rejected.remove(oldest_anonymous.unwrap_or_default());
        }
    }

    /// Reconstructs the secret and discards any forged shares. A failure is cached until another share is added.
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

    /// Records which shares have proved genuine or forged. `verdicts` has one entry for each stored share: `Some(true)`
    /// marks the share as verified, `Some(false)` discards it as forged, and `None` leaves it as it is.
    fn apply_verdicts(&mut self, verdicts: &[Option<bool>]) {
        for (mut stored, verdict) in std::mem::take(&mut self.shares).into_iter().zip(verdicts) {
            if *verdict == Some(false) {
                self.forged.push(stored.fingerprint);
                self.reject(stored.responder, DropReason::ForgedShare(stored.index));
            } else {
                stored.verified |= *verdict == Some(true);
                self.shares.push(stored);
            }
        }
        keep_newest(&mut self.forged, MAX_FORGED);
    }
}

/// Why a session discarded a submitted share. A number in a variant is the index that the share claimed.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) enum DropReason {
    NotEncrypted,
    InvalidShare(ShareError),
    OtherGroup,
    DuplicateShare(u8),
    ForgedShare(u8),
    /// The share made room for later ones with the same index.
    Displaced(u8),
}

impl From<DropReason> for ResponseKind {
    fn from(reason: DropReason) -> Self {
        if let DropReason::Displaced(_) = reason { Self::Displaced } else { Self::Rejected(reason.into()) }
    }
}

impl From<DropReason> for QuorumRefusal {
    fn from(reason: DropReason) -> Self {
        match reason {
            DropReason::NotEncrypted => Self::NotEncrypted,
            DropReason::InvalidShare(error) => Self::InvalidShare(error),
            DropReason::OtherGroup => Self::OtherGroup,
            DropReason::DuplicateShare(index) | DropReason::Displaced(index) => Self::DuplicateShare(index),
            DropReason::ForgedShare(index) => Self::ForgedShare(index),
        }
    }
}

impl StoredShare {
    fn open(&self, identity: &Identity) -> Result<Share, InternalError> {
        let line = decrypt(identity, &self.encrypted).ok_or_else(|| unreadable("a share"))?;
        line.expose().parse().map_err(|_| unreadable("a share"))
    }
}

fn encrypt_share(recipient: &Recipient, share: &Share, sender: Sender) -> Result<StoredShare, InternalError> {
    let encrypted = age::encrypt(recipient, share.encode().expose().as_bytes()).map_err(|_| unreadable("its key"))?;
    Ok(StoredShare {
        index: share.index,
        encrypted: ByteBuf::from(encrypted),
        fingerprint: Fingerprint::new(share),
        network: sender.network,
        responder: sender.responder,
        verified: false,
    })
}

fn keep_newest<T>(list: &mut Vec<T>, max_len: usize) {
    let surplus = list.len().saturating_sub(max_len);
    list.drain(..surplus);
}

/// Decrypts an armored or binary age file to UTF-8 text.
fn decrypt(identity: &Identity, file: &[u8]) -> Option<Secret<String>> {
    let plain = age::decrypt(identity, file).ok()?;
    String::from_utf8(plain).ok().map(Secret::new)
}

fn unreadable(subject: &str) -> InternalError {
    InternalError::Unreadable { name: "quorum".to_owned(), reason: format!("{subject} cannot be read") }
}
