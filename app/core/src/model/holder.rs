//! A holder's factors and sessions: one record with one revision, so that accepting an answer, consuming it and
//! recording the proof are one conditional write.

use serde::{Deserialize, Serialize};

use super::{
    Account, BrowserName, FactorId, FactorKind, FactorRecord, Grade, Session, SessionHandle, SessionKind, SubjectId,
    Timestamp,
};

/// A factor that a session verified, and when. Levels and step-ups are derived from these.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// The factor, by its id.
    pub factor: FactorId,
    /// The assurance grade of the factor.
    pub grade: Grade,
    /// When it was verified.
    pub at: Timestamp,
    /// Whether it was a passkey that opened the session alone: it also verified its user, by PIN or biometrics, which
    /// counts as a second factor.
    pub is_passkey_sign_in: bool,
}

impl Proof {
    /// Returns a proof that is not a passkey sign-in.
    pub const fn new(factor: FactorId, grade: Grade, at: Timestamp) -> Self {
        Self { factor, grade, at, is_passkey_sign_in: false }
    }
}

/// A session as its holder's record refers to it: by its handle, never by the id in the cookie.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SessionEntry {
    /// Identifies the session.
    pub handle: SessionHandle,
    /// The factors that the session verified, each once.
    pub proofs: Vec<Proof>,
    /// Set for sessions of an account.
    pub origin: Option<SessionOrigin>,
}

/// How a session of an account began, and when it was last used. Shown to the owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionOrigin {
    /// When the sign-in took place.
    pub at: Timestamp,
    /// When the session was last used, to the minute.
    pub seen_at: Timestamp,
    /// The browser and its system.
    pub browser: BrowserName,
    /// The network from which the session was last used.
    pub network: String,
    /// Whether the sign-in took place in a trusted browser, which takes the place of a second factor.
    pub is_remembered: bool,
    /// Whether the sign-in redeemed a recovery link.
    pub is_recovery: bool,
}

/// Everything that belongs to one holder: a visitor, an account or a subject of a client.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Holder {
    /// The factors that are not suspended, in the order in which they were added.
    pub factors: Vec<FactorRecord>,
    /// The holder's sessions. A subject of a client has none.
    pub sessions: Vec<SessionEntry>,
    /// Set if the holder is an account.
    pub account: Option<Account>,
    /// Set if the holder is a subject of a client.
    pub subject: Option<Subject>,
}

/// The data of a [`Holder`] that is a subject: a user of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subject {
    /// The name by which the client refers to the user.
    pub id: SubjectId,
    /// Set while the record moves to another client.
    pub transfer: Option<TransferState>,
}

/// The state of a subject's record in a rotation, which moves it to another client. It ensures that the record always
/// exists in at least one place and changes in only one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferState {
    /// The record is about to be copied to the target and no longer changes here.
    Leaving,
    /// The user was removed during the rotation. The marker stays for a while, so that a slow copy does not restore the
    /// user.
    Removed,
}

impl Holder {
    /// Returns a new subject without factors.
    pub fn new_subject(id: SubjectId) -> Self {
        Self { subject: Some(Subject { id, transfer: None }), ..Self::default() }
    }

    /// Returns the state of a subject's record in a rotation, if it is part of one.
    pub fn transfer(&self) -> Option<&TransferState> {
        self.subject.as_ref()?.transfer.as_ref()
    }

    /// Returns the account's [`sign_in_epoch`](Account::sign_in_epoch); `None` for other holders.
    pub fn sign_in_epoch(&self) -> Option<u64> {
        self.account.as_ref().map(|account| account.sign_in_epoch)
    }

    /// Returns the factor with this id.
    pub fn factor(&self, id: FactorId) -> Option<&FactorRecord> {
        self.factors.iter().find(|factor| factor.id == id)
    }

    /// Returns the suspended factors.
    pub fn suspended(&self) -> impl Iterator<Item = &FactorRecord> {
        self.account.iter().flat_map(|account| &account.suspended)
    }

    /// Returns all factors, including suspended ones.
    pub fn all_factors(&self) -> impl Iterator<Item = &FactorRecord> {
        self.factors.iter().chain(self.suspended())
    }

    /// As [`factor`](Self::factor), including suspended ones.
    pub fn any_factor(&self, id: FactorId) -> Option<&FactorRecord> {
        self.all_factors().find(|factor| factor.id == id)
    }

    /// Returns the factor of a kind of which a holder has at most one.
    pub fn find_by_kind(&self, kind: &FactorKind) -> Option<&FactorRecord> {
        self.factors.iter().find(|factor| factor.kind == *kind)
    }

    /// The mutable form of [`find_by_kind`](Self::find_by_kind).
    pub fn find_by_kind_mut(&mut self, kind: &FactorKind) -> Option<&mut FactorRecord> {
        self.factors.iter_mut().find(|factor| factor.kind == *kind)
    }

    /// Returns whether the session belongs to this holder. An account's session is valid only while its handle is in
    /// the account's record; a visitor's session ends when the visitor becomes an account.
    pub fn has_session(&self, session: &Session) -> bool {
        match (session.kind, &self.account) {
            (SessionKind::Visitor, None) => true,
            (SessionKind::Account, Some(_)) => self.session_origin(session.handle).is_some(),
            _ => false,
        }
    }

    /// Returns the session with this handle.
    pub fn session(&self, handle: SessionHandle) -> Option<&SessionEntry> {
        self.sessions.iter().find(|session| session.handle == handle)
    }

    /// Returns how the session began, if it is a session of an account.
    pub fn session_origin(&self, handle: SessionHandle) -> Option<&SessionOrigin> {
        self.session(handle)?.origin.as_ref()
    }

    /// Returns the factors that the session verified. Returns none if the session is not recorded.
    pub fn proofs(&self, handle: SessionHandle) -> &[Proof] {
        self.session(handle).map_or(&[], |session| &session.proofs)
    }

    /// Records that a session verified a factor. A later proof of the same factor replaces the earlier one, but keeps
    /// its `is_passkey_sign_in` flag.
    pub fn record_proof(&mut self, handle: SessionHandle, mut proof: Proof) {
        let session = match self.sessions.iter().position(|session| session.handle == handle) {
            Some(at) => &mut self.sessions[at],
            None => self.sessions.push_mut(SessionEntry { handle, proofs: Vec::new(), origin: None }),
        };
        proof.is_passkey_sign_in |=
            session.proofs.iter().any(|earlier| earlier.factor == proof.factor && earlier.is_passkey_sign_in);
        session.proofs.retain(|earlier| earlier.factor != proof.factor);
        session.proofs.push(proof);
    }

    /// Removes a factor and all proofs made with it. Ends every session that passed the factor, except the session
    /// `actor` that removes it.
    pub fn remove(&mut self, id: FactorId, actor: Option<SessionHandle>) {
        self.factors.retain(|factor| factor.id != id);
        let used_factor = |session: &SessionEntry| session.proofs.iter().any(|proof| proof.factor == id);
        self.sessions.retain(|session| Some(session.handle) == actor || !used_factor(session));
        for session in &mut self.sessions {
            session.proofs.retain(|proof| proof.factor != id);
        }
    }

    /// Adds a session, replacing the one with the same handle.
    pub fn add_session(&mut self, entry: SessionEntry) {
        self.sessions.retain(|session| session.handle != entry.handle);
        self.sessions.push(entry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Tests the rules of "How records evolve" in `docs/architecture.md`.
    #[test]
    fn unknown_and_missing_optional_fields_are_accepted() {
        let now = Timestamp::from_secs(1_000);
        let holder = Holder { account: Some(Account::new(crate::model::Language::English, now)), ..Holder::default() };
        let mut record = serde_json::to_value(&holder).expect("JSON");
        record.as_object_mut().expect("a record").remove("subject");
        record["field_of_a_newer_version"] = 1.into();

        let stored = rmp_serde::to_vec_named(&record).expect("MessagePack");
        let decoded: Holder = rmp_serde::from_slice(&stored).expect("a readable record");
        let account = decoded.account.expect("an account");
        assert_eq!((account.created_at, account.sign_in_epoch), (now, 0));
        assert!(decoded.subject.is_none() && account.former_addresses(now).count() == 0);
    }
}
