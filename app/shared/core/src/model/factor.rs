//! The factor record shared by all factor kinds.

use std::borrow::Cow;

use derive_more::Display;
use serde::{Deserialize, Serialize};

use super::{Browser, BrowserName, ChangeNumber, FactorId, Secret, SessionHandle, Timestamp, secret};

/// The stable name of a factor kind, for instance `totp`. Each module of [`factor`](crate::factor) defines its own.
/// The name is stored and is part of the API.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Display)]
#[serde(transparent)]
pub struct FactorKind(Cow<'static, str>);

impl FactorKind {
    /// The kind of the factor that holds a user's email address. It is defined here because `model` must not import
    /// `factor`.
    pub(crate) const EMAIL: Self = Self::new("email");

    /// Creates a kind from its name, which consists of lower-case ASCII letters and dashes.
    pub const fn new(name: &'static str) -> Self {
        Self(Cow::Borrowed(name))
    }

    /// Returns the name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// A factor's assurance level, from weakest to strongest. Determines the session's
/// [`Level`](crate::rules::level::Level).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum FactorLevel {
    /// Access to a mailbox.
    #[default]
    Mail,
    /// A phishable factor (one-time or recovery code), or a passkey that is waiting for approval.
    Code,
    /// An approved passkey, which is phishing-resistant.
    #[serde(rename = "Key")]
    Passkey,
}

impl FactorLevel {
    /// Returns the level as a number from 1 to 3.
    pub const fn number(self) -> u8 {
        self as u8 + 1
    }

    /// Converts a number into a level. 0 counts as level 1, and anything above 3 as level 3.
    pub const fn from_number(number: u8) -> Self {
        match number {
            0 | 1 => Self::Mail,
            2 => Self::Code,
            _ => Self::Passkey,
        }
    }
}

/// How a factor was added, which decides how far it is trusted; see [`assurance`](crate::assurance).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provenance {
    /// The session that started the enrolment. Other sessions cannot see or confirm the pending factor.
    pub started_by: Option<SessionHandle>,
    /// The number of the account change that added, reinstated or approved the factor.
    pub added_by: ChangeNumber,
    /// The assurance level of the session that added the factor.
    pub authorized_by: FactorLevel,
    /// Whether this passkey is waiting for approval, and so gives only level 2.
    pub needs_approval: bool,
    /// Whether this passkey has verified its user (by PIN or biometrics) in a session that had also verified an email
    /// code.
    pub verified_user_with_email: bool,
    /// Whether an administrator has lifted a suspension of this passkey. It then cannot sign in on its own until it has
    /// been used together with an email code.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_revived: bool,
}

/// Serialised factor state. The format depends on the factor kind.
pub type FactorState = Secret<Vec<u8>>;

/// An enrolled or pending factor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FactorRecord {
    /// The factor id, unique per user.
    pub id: FactorId,
    /// The factor kind, which determines the format of `state`.
    pub kind: FactorKind,
    /// The display name. Some factor kinds let the user change it.
    pub name: String,
    /// When the enrolment began.
    pub added_at: Timestamp,
    /// When the enrolment was confirmed, or `None` while it is pending.
    pub confirmed_at: Option<Timestamp>,
    /// When the factor was last verified.
    pub last_used_at: Option<Timestamp>,
    /// The browser that added the factor, if known. It is taken from `User-Agent`, and so proves nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added_in: Option<BrowserName>,
    /// The browser in which the factor was last verified, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_used_in: Option<BrowserName>,
    /// Kind-specific state, including secrets.
    #[serde(with = "secret::bytes")]
    pub state: FactorState,
    /// How the factor was added.
    pub provenance: Provenance,
}

impl FactorRecord {
    /// Creates a factor with a pending enrolment.
    pub fn unconfirmed(id: FactorId, kind: FactorKind, name: String, state: FactorState, now: Timestamp) -> Self {
        let provenance = Provenance::default();
        Self {
            id,
            kind,
            name,
            added_at: now,
            confirmed_at: None,
            last_used_at: None,
            added_in: None,
            last_used_in: None,
            state,
            provenance,
        }
    }

    /// Creates a confirmed factor.
    pub fn confirmed(id: FactorId, kind: FactorKind, name: String, state: FactorState, now: Timestamp) -> Self {
        Self { confirmed_at: Some(now), ..Self::unconfirmed(id, kind, name, state, now) }
    }

    /// Records the browser that adds the factor.
    #[must_use]
    pub fn with_browser(self, browser: &Browser) -> Self {
        Self { added_in: browser.known_name(), ..self }
    }

    /// Records that adding the factor was also its first use.
    #[must_use]
    pub fn used_at_once(self) -> Self {
        Self { last_used_at: self.confirmed_at, last_used_in: self.added_in.clone(), ..self }
    }

    /// Returns whether the factor is confirmed, or this session is enrolling it.
    pub fn is_visible_to(&self, session: SessionHandle) -> bool {
        self.confirmed_at.is_some() || self.provenance.started_by == Some(session)
    }
}
