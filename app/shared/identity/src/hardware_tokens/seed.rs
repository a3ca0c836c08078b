//! The seeds and settings of hardware tokens.

use postern_core::factor::oath::{Algorithm, OathKey, checked_digits};
use postern_core::factor::{Unreadable, hotp, totp};
use postern_core::model::{Code, FactorKind, FactorState, Timestamp};
use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator as _;

/// How many counters are searched when an HOTP token is confirmed. It may have been pressed often since it was made.
const COUNTER_WINDOW: u64 = 2_000;

/// The seed of a token, with its counter or its drift.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum TokenState {
    /// A time-based token (RFC 6238).
    Totp(totp::State),
    /// A counter-based token (RFC 4226).
    Hotp(hotp::State),
}

impl TokenState {
    /// Returns the kind of factor that verifies the token's codes.
    pub const fn kind(&self) -> FactorKind {
        match self {
            Self::Totp(_) => totp::KIND,
            Self::Hotp(_) => hotp::KIND,
        }
    }

    /// Returns the shared secret with its parameters.
    pub const fn key(&self) -> &OathKey {
        match self {
            Self::Totp(state) => &state.key,
            Self::Hotp(state) => &state.key,
        }
    }

    fn with_key(mut self, key: OathKey) -> Self {
        match &mut self {
            Self::Totp(state) => state.key = key,
            Self::Hotp(state) => state.key = key,
        }
        self
    }

    /// Returns whether both have the same kind, algorithm, digits and period, and so give the same codes for a seed.
    pub fn has_same_settings(&self, other: &Self) -> bool {
        let is_same_kind = match (self, other) {
            (Self::Totp(this), Self::Totp(other)) => this.period == other.period,
            (Self::Hotp(_), Self::Hotp(_)) => true,
            _ => false,
        };
        is_same_kind && self.key().algorithm == other.key().algorithm && self.key().digits == other.key().digits
    }

    /// Returns the later of this state and a factor's, which may be empty. The key keeps the settings with which it
    /// was imported, so that the same file can be imported again.
    ///
    /// # Errors
    /// Fails if `used` is not a state of the same kind of token.
    pub fn merge(self, used: &FactorState) -> Result<Self, Unreadable> {
        let key = self.key().clone();
        let later = match self {
            _ if used.expose().is_empty() => self,
            Self::Totp(state) => Self::Totp(std::cmp::max_by_key(state, totp::State::read(used)?, |it| it.last_step)),
            Self::Hotp(state) => Self::Hotp(std::cmp::max_by_key(state, hotp::State::read(used)?, |it| it.counter)),
        };
        Ok(later.with_key(key))
    }

    /// Returns the state of a new factor, if the codes are consecutive and unused.
    ///
    /// The codes also decide the hash and their own length, which many key files leave out. They are never shorter than
    /// the file says, because the last 6 digits of an 8-digit code would match too.
    pub(super) fn synchronise(&self, first: &Code, second: &Code, now: Timestamp) -> Option<FactorState> {
        let entered = checked_digits(u8::try_from(first.digits().len()).ok()).ok()?;
        let digits = entered.max(self.key().digits);

        Algorithm::iter().find_map(|algorithm| {
            let key = OathKey { algorithm, digits, ..self.key().clone() };
            self.clone().with_key(key).consume(first, second, now)
        })
    }

    fn consume(self, first: &Code, second: &Code, now: Timestamp) -> Option<FactorState> {
        Some(match self {
            Self::Totp(state) => state.synchronise(first, second, now)?.write(),
            Self::Hotp(state) => state.synchronise(first.digits(), second.digits(), COUNTER_WINDOW)?.write(),
        })
    }
}

/// A token as its vendor describes it.
#[derive(Clone, Debug)]
pub struct TokenSeed {
    /// The serial number that is printed on the token.
    pub serial: String,
    /// The seed and the initial settings.
    pub state: TokenState,
}
