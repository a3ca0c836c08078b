//! The stored form of a factor of any kind.

use std::borrow::Cow;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::{ChangeNumber, FactorId, Secret, SessionHandle, Timestamp, secret};

/// The stable name of a kind of factor, for instance `totp`. Each module of [`factor`](crate::factor) defines its own.
/// The name is stored and is part of the API.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct FactorKind(Cow<'static, str>);

impl FactorKind {
    /// Creates a kind from its name, which consists of lower-case ASCII letters and dashes.
    pub const fn new(name: &'static str) -> Self {
        Self(Cow::Borrowed(name))
    }

    /// Returns the name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for FactorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The assurance that a verified factor gives, from weak to strong. [`Level`](crate::rules::level::Level) is derived
/// from it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Grade {
    /// Access to a mailbox.
    #[default]
    Mail,
    /// Possession of a shared secret or a recovery code, which can be phished, or of a key that such a code authorised.
    Code,
    /// Possession of an approved key, which signs for this site only. Cannot be phished.
    Key,
}

impl Grade {
    /// Returns the level that this grade gives, 1 to 3.
    pub const fn level(self) -> u8 {
        self as u8 + 1
    }

    /// Returns the grade that a level needs.
    pub const fn for_level(level: u8) -> Self {
        match level {
            0 | 1 => Self::Mail,
            2 => Self::Code,
            _ => Self::Key,
        }
    }
}

/// How a factor was added, which decides how far it is trusted; see [`assurance`](crate::assurance).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provenance {
    /// The session that began the enrolment. Only it can see and confirm the unconfirmed factor.
    pub started_by: Option<SessionHandle>,
    /// The change that added, kept or approved the factor.
    pub added_by: ChangeNumber,
    /// The grade of the proof that authorised adding it.
    pub authorized_by: Grade,
    /// Whether it is a security key that gives only level 2 until it is approved.
    pub needs_approval: bool,
    /// Whether it is a security key that has verified its user in a session that had passed the email code.
    pub verified_user_with_email: bool,
}

/// The data of a factor, in a format that only its kind reads.
pub type FactorState = Secret<Vec<u8>>;

/// One factor of a holder, enrolled or being enrolled.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FactorRecord {
    /// Identifies the factor within its holder.
    pub id: FactorId,
    /// The kind of factor, which determines the format of `state`.
    pub kind: FactorKind,
    /// The factor's name on pages and in emails. The owner can choose it if the kind allows that.
    pub name: String,
    /// When the enrolment began.
    pub added_at: Timestamp,
    /// When the first correct answer confirmed the enrolment. `None` while the factor is unconfirmed and does not
    /// count.
    pub confirmed_at: Option<Timestamp>,
    /// When the factor was last verified.
    pub last_used_at: Option<Timestamp>,
    /// The kind's own data, secrets included.
    #[serde(with = "secret::bytes")]
    pub state: FactorState,
    /// How the factor was added.
    pub provenance: Provenance,
}

impl FactorRecord {
    /// Returns a factor whose enrolment begins at `now`.
    pub fn unconfirmed(id: FactorId, kind: FactorKind, name: String, state: FactorState, now: Timestamp) -> Self {
        let provenance = Provenance::default();
        Self { id, kind, name, added_at: now, confirmed_at: None, last_used_at: None, state, provenance }
    }

    /// Returns a factor that is usable from `now` on.
    pub fn confirmed(id: FactorId, kind: FactorKind, name: String, state: FactorState, now: Timestamp) -> Self {
        Self { confirmed_at: Some(now), ..Self::unconfirmed(id, kind, name, state, now) }
    }

    /// Returns whether the factor is confirmed, or this session is enrolling it.
    pub fn is_visible_to(&self, session: SessionHandle) -> bool {
        self.confirmed_at.is_some() || self.provenance.started_by == Some(session)
    }
}
