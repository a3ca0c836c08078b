//! Users who wait for long after many wrong codes. The owner of an API key sees how many there are. The client itself
//! also sees who they are, as their records open only with its API secret.

use std::collections::BTreeSet;

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal, UseCaseError};
use super::keys::UserKind;
use postern_core::engine::{self, InternalError};
use postern_core::factor::totp::KIND;
use postern_core::figures;
use postern_core::model::{Holder, NextTry, Refusal, SubjectId, Timestamp};
use postern_core::port::{Key, LogEntry};
use postern_core::rules::limits::SUBJECT;
use postern_core::rules::throttle::ThrottleState;

/// How many of the latest long waits a client's log keeps.
const MOST: usize = 100;

/// A user who waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitingUser {
    pub id: SubjectId,
    pub wrong_codes: u32,
    pub until: Timestamp,
}

impl Clients {
    /// Adds the user at `user` to the log of the caller if a wrong code began a wait that is longer than the usual ones.
    pub(super) async fn note_wait<T>(&self, caller: &Caller, user: &Key, outcome: &Answer<T>, now: Timestamp) {
        let Err(UseCaseError::Refused(ClientRefusal::Shared(
            Refusal::Wrong { next, .. } | Refusal::Replayed { next, .. },
        ))) = outcome
        else {
            return;
        };
        if matches!(next, NextTry::At(until) if *until > now + SUBJECT.longest_wait) {
            figures::follow_up("wait of a user", self.add_wait(&caller.place, user.slot(), now).await);
        }
    }

    async fn add_wait(&self, client: &Key, user: &str, now: Timestamp) -> Result<(), InternalError> {
        let log = log_of(client);
        let value = self.backend.records.seal(&log, &user)?;
        let entry = LogEntry { log, value, most: MOST, ends: Some(now + SUBJECT.longest_escalated) };
        Ok(self.backend.store.append(entry, now).await?)
    }

    /// Returns the slots of the users in a client's log who still wait, with their counts.
    pub(super) async fn waits(
        &self,
        client: &Key,
        now: Timestamp,
    ) -> Result<Vec<(String, ThrottleState)>, InternalError> {
        let (log, backend) = (log_of(client), &self.backend);
        let logged = backend.store.recent(&log, MOST, now).await?;
        let users: BTreeSet<String> =
            logged.iter().map(|entry| backend.records.open(&log, entry)).collect::<Result<_, _>>()?;
        let mut waits = Vec::new();
        for user in users {
            let count = engine::tries(&Key::new(&user, ""), &KIND);
            let state = backend.store.throttle_state(&count, now).await?;
            if state.failures >= SUBJECT.escalates_at && now < state.not_before {
                waits.push((user, state));
            }
        }
        Ok(waits)
    }

    /// Returns the users of the caller who wait after 50 wrong codes or more, 100 at most.
    pub async fn waiting_users(&self, caller: &Caller) -> Answer<Vec<WaitingUser>> {
        let (now, name) = (self.now(), UserKind::Totp.name(&caller.client));
        let mut users = Vec::new();
        for (slot, ThrottleState { failures, not_before }) in self.waits(&caller.place, now).await? {
            let user = caller.keys.records.load::<Holder>(&Key::new(slot, &name), now).await?;
            // Without an id it was removed, or is being moved to another client.
            let id = user.and_then(|(user, _)| user.subject).map(|subject| subject.id);
            users.extend(id.map(|id| WaitingUser { id, wrong_codes: failures, until: not_before }));
        }
        Ok(users)
    }
}

/// Returns the key of a client's log of long waits. An entry is the slot of a user.
fn log_of(client: &Key) -> Key {
    Key::new(client.slot(), "waits")
}
