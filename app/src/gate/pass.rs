//! The pass: a cookie for all hosts of a domain, by which the gate recognises a session of an account. It is valid only as
//! long as that session, and opens nothing but the gate.

use std::cmp::Reverse;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};

use super::return_address::PassState;
use super::{Gate, keys};
use crate::holders::VisitState;
use postern_core::engine::InternalError;
use postern_core::model::{Browser, HolderId, Network, Session, SessionHandle, SessionKind, Timestamp, Visit};
use postern_core::port::Key;
use postern_core::rules::level::Level;
use postern_core::rules::limits::ACCOUNT_SESSION_LIFETIME;

/// The name of the cookie. Browsers accept it only over https (RFC 6265bis 4.1.3.1).
pub const COOKIE: &str = "__Secure-postern-gate";

/// The content of the cookie.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Pass {
    holder: HolderId,
    handle: SessionHandle,
    begun_at: Timestamp,
    /// The level that the session had when the pass was issued.
    pub level: Level,
    pub issued_at: Timestamp,
}

/// A cookie to set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassCookie {
    pub value: String,
    pub domain: String,
    /// When the session ends at the latest.
    pub max_age_secs: u64,
}

impl Pass {
    /// Returns a visit by the session that the pass names. Whether that is still live is in the account's record.
    pub fn visit(&self, network: Network) -> Visit {
        let session = Session {
            handle: self.handle,
            holder: self.holder,
            kind: SessionKind::Account,
            begun_at: self.begun_at,
            ends_at: self.begun_at + ACCOUNT_SESSION_LIFETIME,
            pending: None,
        };
        Visit::new(session, network, Browser::default())
    }
}

impl Gate {
    /// Returns the pass of a request. Any application below the domain can set a cookie with this name, so all values are
    /// examined, and those that name different sessions are refused.
    pub(super) fn open_pass(&self, domain: &str, values: &[&str]) -> Result<Pass, PassState> {
        let open = |value: &&str| {
            // A pass never changes.
            let known = Key::new(value, domain);
            if let Some(pass) = self.pass_cache.get(&known, &[]) {
                return Some(pass);
            }
            let sealed = BASE64URL_NOPAD.decode(value.as_bytes()).ok()?;
            let pass: Pass = self.backend.records.open(&keys::pass(domain), &sealed).ok()?;
            self.pass_cache.keep(&known, Vec::new(), &pass);
            Some(pass)
        };
        let mut passes: Vec<Pass> = values.iter().filter_map(open).collect();
        // Of several passes of one session, the newest counts.
        passes.sort_by_key(|pass| (pass.handle, Reverse(pass.issued_at)));
        passes.dedup_by_key(|pass| pass.handle);
        match (passes.pop(), passes.is_empty(), values.is_empty()) {
            (Some(pass), true, _) => Ok(pass),
            (Some(_), false, _) => Err(PassState::Several),
            (None, _, true) => Err(PassState::Missing),
            (None, _, false) => Err(PassState::Invalid),
        }
    }

    /// Returns a pass for a session, for all hosts of a domain.
    pub(super) fn issue_pass(&self, domain: &str, state: &VisitState) -> Result<PassCookie, InternalError> {
        let Session { handle, holder, begun_at, ends_at, .. } = state.session;
        let pass = Pass { holder, handle, begun_at, level: state.level, issued_at: state.now };
        let value = BASE64URL_NOPAD.encode(&self.backend.records.seal(&keys::pass(domain), &pass)?);
        Ok(PassCookie { value, domain: domain.to_owned(), max_age_secs: state.now.secs_until(ends_at) })
    }
}
