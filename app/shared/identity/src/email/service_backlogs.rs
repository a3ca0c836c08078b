//! Orders the waiting email codes of services, so that the service which has queued the fewest codes goes first.
//!
//! A code's *turn* is the number of codes that its service has queued since it last had none waiting. The store leases
//! the most overdue job first, so the turn becomes a due time in the distant past. The code of a service without a
//! backlog has turn 1, and overtakes the backlog of another service, however long or old that is.
//!
//! Each instance counts for itself. If another instance takes a service's last code, the count goes on for a few codes.

use std::collections::HashMap;
use std::time::Duration;

use postern_core::model::{ApiKeyId, ServiceRequest, SubjectId, Timestamp};

/// How long a backlog is remembered after its last code was queued. No code lives longer.
const RETENTION: Duration = Duration::from_mins(10);

/// The backlog of each service that has one, by the email scope of its API key.
#[derive(Default)]
pub(super) struct ServiceBacklogs(HashMap<ApiKeyId, LastCode>);

/// The code at the end of a backlog.
struct LastCode {
    uuid: SubjectId,
    turn: i64,
    queued_at: Timestamp,
}

impl ServiceBacklogs {
    /// Returns the due time that puts a code at the end of its service's backlog.
    pub(super) fn next_due_time(&self, request: &ServiceRequest, now: Timestamp) -> Timestamp {
        Timestamp::from_millis(self.next_turn(request, now))
    }

    /// Records that a code was queued.
    pub(super) fn push(&mut self, request: &ServiceRequest, now: Timestamp) {
        let turn = self.next_turn(request, now);
        self.0.retain(|_, last| now.is_within(last.queued_at, RETENTION));
        self.0.insert(request.scope, LastCode { uuid: request.uuid, turn, queued_at: now });
    }

    /// Records that a worker has taken a code. If that was the service's last one, its backlog is gone.
    pub(super) fn record_taken(&mut self, request: &ServiceRequest) {
        if self.0.get(&request.scope).is_some_and(|last| last.uuid == request.uuid) {
            self.0.remove(&request.scope);
        }
    }

    fn next_turn(&self, request: &ServiceRequest, now: Timestamp) -> i64 {
        let last = self.0.get(&request.scope).filter(|last| now.is_within(last.queued_at, RETENTION));
        last.map_or(1, |last| last.turn + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_secs(1_000_000);

    fn request(service: u8, code: u8) -> ServiceRequest {
        let scope = ApiKeyId::from([service; 16]);
        ServiceRequest { api_key: scope, scope, uuid: SubjectId::from([code; 16]), number: 1, request_id: None }
    }

    #[test]
    fn service_is_first_again_once_its_last_code_is_taken() {
        let mut backlogs = ServiceBacklogs::default();
        backlogs.push(&request(1, 1), NOW);
        backlogs.push(&request(1, 2), NOW);

        backlogs.record_taken(&request(1, 1));
        assert_eq!(backlogs.next_turn(&request(1, 3), NOW), 3);

        backlogs.record_taken(&request(1, 2));
        assert_eq!(backlogs.next_turn(&request(1, 3), NOW), 1);
    }

    #[test]
    fn backlog_that_another_instance_has_delivered_is_forgotten() {
        let mut backlogs = ServiceBacklogs::default();
        backlogs.push(&request(1, 1), NOW);
        assert_eq!(backlogs.next_turn(&request(1, 2), NOW + RETENTION), 1);

        backlogs.push(&request(2, 1), NOW + RETENTION);
        assert_eq!(backlogs.0.len(), 1);
    }
}
