//! The state of a connection. Its stream and its service report it; the registry uses it to find an idle connection to
//! close.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;

use crate::config::ConnectionLimits;

/// The time for handshake and header from which on a connection may be closed for another.
const SLOW: Duration = Duration::from_secs(1);

/// How long an idle connection that makes room may take to end, for the response to a request that has just arrived.
const LEAVES_WITHIN: Duration = Duration::from_secs(2);

/// The state of one connection, shared by its stream and its service.
#[derive(Debug)]
pub struct Activity {
    state: Mutex<State>,
    unread: AtomicBool,
    close: Notify,
}

#[derive(Debug)]
struct State {
    phase: Phase,
    /// Whether several requests can be in progress at a time, as by HTTP/2.
    is_multiplexed: bool,
    /// By HTTP/2, the responses that the peer is receiving, and since when it has not received enough of them.
    transfers: HashMap<usize, Instant>,
    /// How long the connection may still last after it was asked to close.
    patience: Duration,
}

#[derive(Clone, Copy, Debug)]
enum Phase {
    /// Receiving a header since this time.
    Header(Instant),
    /// Answering this number of requests.
    Answering(usize),
    /// The response is complete but not yet passed to the operating system.
    Flushing,
    /// Idle since this time.
    Idle(Instant),
}

/// The time limit that was exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Overdue {
    Header,
    Idle,
    Write,
}

impl Activity {
    /// Returns the state of a new connection, whose peer has to send a header.
    pub(super) fn new() -> Self {
        let phase = Phase::Header(Instant::now());
        let state = State { phase, is_multiplexed: false, transfers: HashMap::new(), patience: Duration::ZERO };
        Self { state: Mutex::new(state), unread: AtomicBool::new(false), close: Notify::new() }
    }

    /// Records that the protocol is HTTP/2. What the peer sends between requests then begins none: it may only say that
    /// it has received a response.
    pub(super) fn multiplex(&self) {
        self.lock().is_multiplexed = true;
    }

    /// Records that the peer is still sending a body that nobody will read, so that the connection is closed only after
    /// the response has arrived.
    pub fn leave_unread(&self) {
        self.unread.store(true, Ordering::Relaxed);
    }

    pub(super) fn has_unread(&self) -> bool {
        self.unread.load(Ordering::Relaxed)
    }

    /// Records received bytes. The first ones after a pause begin a header.
    pub(super) fn receive(&self) {
        let mut state = self.lock();
        if matches!(state.phase, Phase::Idle(_)) && !state.is_multiplexed {
            state.phase = Phase::Header(Instant::now());
        }
    }

    /// Records that the header is complete.
    pub(super) fn begin_answer(&self) {
        let mut state = self.lock();
        state.phase = match state.phase {
            Phase::Answering(count) => Phase::Answering(count + 1),
            _ => Phase::Answering(1),
        };
    }

    /// Records that the last part of a response was handed over, or that the peer does not want it any more.
    pub(super) fn end_answer(&self, response: usize) {
        let mut state = self.lock();
        state.transfers.remove(&response);
        state.phase = match state.phase {
            Phase::Answering(count) if count > 1 => Phase::Answering(count - 1),
            _ => Phase::Flushing,
        };
    }

    /// Records that the peer has received enough of a response of HTTP/2, and now has to receive more.
    pub(super) fn begin_transfer(&self, response: usize) {
        self.lock().transfers.insert(response, Instant::now());
    }

    /// Records that the peer does not have to receive anything of a response of HTTP/2.
    pub(super) fn end_transfer(&self, response: usize) {
        self.lock().transfers.remove(&response);
    }

    /// Records that everything was passed to the operating system.
    pub(super) fn flush(&self) {
        let mut state = self.lock();
        if matches!(state.phase, Phase::Flushing) {
            state.phase = Phase::Idle(Instant::now());
        }
    }

    /// Returns the next deadline of the peer and the limit that sets it, or `None` if the peer has nothing to send.
    pub(super) fn deadline(&self, limits: &ConnectionLimits) -> Option<(Instant, Overdue)> {
        let state = self.lock();
        match state.phase {
            Phase::Header(since) => Some((since + limits.header, Overdue::Header)),
            Phase::Idle(since) => Some((since + limits.idle, Overdue::Idle)),
            // By HTTP/1, the stream has the only response, and its time limit.
            Phase::Answering(_) | Phase::Flushing => {
                state.transfers.values().min().map(|since| (*since + limits.write, Overdue::Write))
            }
        }
    }

    /// Whether no request is being answered. Bytes that are written then come from the HTTP library itself.
    pub(super) fn is_between_requests(&self) -> bool {
        matches!(self.lock().phase, Phase::Header(_) | Phase::Idle(_))
    }

    /// Returns the time since which the connection is idle. One whose header takes long counts as idle too, so that silent
    /// connections cannot keep others out.
    pub(super) fn idle_since(&self, now: Instant) -> Option<Instant> {
        match self.lock().phase {
            Phase::Idle(since) => Some(since),
            Phase::Header(since) if now >= since + SLOW => Some(since),
            _ => None,
        }
    }

    /// Asks the connection to close for another. One whose header takes long ends at once, as its peer could otherwise
    /// keep a file descriptor beyond the limit.
    pub(super) fn make_room(&self) {
        let is_silent = matches!(self.lock().phase, Phase::Header(_));
        self.close(if is_silent { Duration::ZERO } else { LEAVES_WITHIN });
    }

    /// Asks the connection to close, and to end within `patience` whatever its peer does.
    pub(super) fn close(&self, patience: Duration) {
        self.lock().patience = patience;
        self.close.notify_one();
    }

    /// Waits until the connection is asked to close. Returns how long it may still last.
    pub(super) async fn closed(&self) -> Duration {
        self.close.notified().await;
        self.lock().patience
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connection_whose_header_takes_long_counts_as_idle() {
        let (activity, since) = (Activity::new(), Instant::now());
        activity.lock().phase = Phase::Header(since);
        assert!(activity.idle_since(since).is_none());
        assert_eq!(activity.idle_since(since + SLOW), Some(since));
        activity.begin_answer();
        assert!(activity.idle_since(since + SLOW).is_none());
    }
}
