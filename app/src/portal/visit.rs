//! Visits: a visitor's session begins with the first page and ends after 60 minutes, or when the visitor ends it.

use std::time::Duration;

use super::visit_state::{VisitState, check_admitted};
use super::{Answer, InternalError, Portal, keys};
use postern_core::assurance::level;
use postern_core::factor::email_code;
use postern_core::figures;
use postern_core::model::{
    ActivityPart, Holder, HolderId, Network, Refusal, Session, SessionHandle, SessionKind, Timestamp, Visit,
};
use postern_core::port::{Count, Expect, Key, LoadedRecord, LogEntry, Revision, Window, Write};
use postern_core::rules::level::Level;
use postern_core::rules::limits;

/// The maximum number of sessions that one network may begin.
const BEGINNINGS: Window = Window { limit: 120, span: Duration::from_mins(1) };

/// How long after an id rotation requests with the old id may still be in flight.
const ROTATION_GRACE: Duration = Duration::from_secs(2);

impl Portal {
    /// Returns a new visitor's session. Refuses with [`Refusal::TooManySessions`] if the network has begun too many.
    pub async fn begin_visit(&self, network: Network) -> Answer<Session> {
        let now = self.backend.clock.now();
        if let Count::Over(until) = self.backend.count_by_network(network, "beginnings", &BEGINNINGS, now).await? {
            return Err(Refusal::TooManySessions { until }.into());
        }
        let entropy = &*self.backend.entropy;
        let (handle, holder) = (entropy.id(), entropy.id());
        let kind = SessionKind::Visitor;
        let ends_at = now + limits::VISITOR_SESSION_LIFETIME;
        Ok(Session { handle, holder, kind, begun_at: now, ends_at, pending: None })
    }

    /// Remembers for two seconds that a session id was replaced by a new one. The marker grants nothing.
    pub async fn mark_rotated(&self, session_id: &str) -> Result<(), InternalError> {
        let now = self.now();
        let marker = Write::new(self.rotation_key(session_id), Expect::Anything, vec![1], Some(now + ROTATION_GRACE));
        Ok(self.backend.store.write(marker, now).await.map(drop)?)
    }

    /// Returns whether a session id was replaced moments ago, so that its browser is about to receive the new one.
    pub async fn was_just_rotated(&self, session_id: &str) -> Result<bool, InternalError> {
        Ok(self.backend.store.load(&self.rotation_key(session_id), self.now()).await?.is_some())
    }

    fn rotation_key(&self, session_id: &str) -> Key {
        Key::new(self.backend.lookup.name("rotated session", session_id), "rotated")
    }

    pub fn now(&self) -> Timestamp {
        self.backend.clock.now()
    }

    /// Returns the portal's name, for pages.
    pub fn name(&self) -> &str {
        &self.settings.name
    }

    /// Loads the holder of a visit and returns the state of both.
    pub async fn load_visit_state(&self, visit: &Visit) -> Answer<VisitState> {
        let now = self.backend.clock.now();
        let holder = self.holder(visit, now).await?.map(|(holder, _)| holder).unwrap_or_default();
        Ok(self.visit_state(visit, holder, now))
    }

    /// As [`load_visit_state`](Self::load_visit_state), for a holder that was loaded already.
    pub(super) fn visit_state(&self, visit: &Visit, holder: Holder, now: Timestamp) -> VisitState {
        let level = level(&holder, visit.session.handle);
        let must_enrol = holder.account.is_some() && (level == Level::NONE || self.lacks_second_factor(&holder));
        VisitState { session: visit.session.clone(), now, level, must_enrol, holder }
    }

    /// Ends a session because its user asks for it. A visitor's holder is deleted with it; an account stays.
    pub async fn leave(&self, visit: &Visit) -> Answer<()> {
        if visit.is_signed_in() { self.sign_out(visit).await } else { self.end_visit(visit).await }?;
        figures::count_session_end(visit.session.kind);
        Ok(())
    }

    /// Ends a visitor's session and deletes everything that was enrolled in it. The caller deletes the session's own
    /// record.
    async fn end_visit(&self, visit: &Visit) -> Answer<()> {
        let now = self.backend.clock.now();
        self.forget_holder(visit.session.holder, now).await?;
        self.forget_sessions(&[visit.session.handle], now).await;
        Ok(())
    }

    /// Deletes a holder with its attempt counts and its activity.
    pub(super) async fn forget_holder(&self, holder: HolderId, now: Timestamp) -> Result<(), InternalError> {
        let place = keys::holder(holder);
        self.account_cache.forget(&place);
        self.backend.store.delete(&place, Expect::Anything, now).await?;
        for kind in self.factors.kinds() {
            self.backend.store.reset_attempts(&keys::attempts(holder, &kind)).await?;
        }
        for part in ActivityPart::ALL {
            self.forget_log(keys::activity(holder, part), now).await?;
        }
        Ok(())
    }

    /// Deletes the data that ended sessions left under their handles. Failures are logged and not returned.
    pub(super) async fn forget_sessions(&self, handles: &[SessionHandle], now: Timestamp) {
        for handle in handles {
            figures::follow_up("rest of a session", self.forget_session(*handle, now).await);
        }
    }

    /// Deletes the session's email codes, the demo's data, and the counts of attempts. The window that limits its email
    /// codes stays until it expires.
    async fn forget_session(&self, handle: SessionHandle, now: Timestamp) -> Result<(), InternalError> {
        for purpose in email_code::Purpose::ALL {
            self.backend.store.delete(&keys::email_code(handle, purpose), Expect::Anything, now).await?;
            self.backend.store.reset_attempts(&keys::email_code_attempts(handle, purpose)).await?;
        }
        self.backend.store.delete(&keys::phone(handle), Expect::Anything, now).await?;
        self.forget_log(keys::outbox(handle), now).await
    }

    /// Empties a log by appending an entry that has expired: the newest entry decides when the whole log expires.
    async fn forget_log(&self, log: Key, now: Timestamp) -> Result<(), InternalError> {
        let last = LogEntry { log, value: Vec::new(), most: 1, ends: Some(now) };
        Ok(self.backend.store.append(last, now).await?)
    }

    /// Returns the record of a visit's holder. Refuses with [`Refusal::NoSession`] if the session has ended or does not
    /// belong to the holder.
    pub(super) async fn holder(&self, visit: &Visit, now: Timestamp) -> Answer<Option<(Holder, Revision)>> {
        let found = self.holder_of(visit.session.holder, now).await?;
        check_admitted(visit, found.as_ref().map(|(holder, _)| holder), now)?;
        Ok(found)
    }

    pub(super) async fn holder_of(
        &self,
        id: HolderId,
        now: Timestamp,
    ) -> Result<Option<(Holder, Revision)>, InternalError> {
        let place = keys::holder(id);
        let Some(LoadedRecord { value, revision }) = self.backend.store.load(&place, now).await? else {
            return Ok(None);
        };
        if let Some(holder) = self.account_cache.get(&place, &value) {
            return Ok(Some((holder, revision)));
        }
        let mut holder: Holder = self.backend.records.open(&place, &value)?;
        email_code::name_email_factor(&mut holder)?;
        // Visitors are not kept, because anybody can become one.
        if holder.account.is_some() {
            self.account_cache.keep(&place, value, &holder);
        }
        Ok(Some((holder, revision)))
    }
}
