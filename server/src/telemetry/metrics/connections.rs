//! Metrics of connections.

use metrics::{Counter, Gauge, counter, gauge};

use super::{CONNECTIONS, CONNECTIONS_CLOSED};

/// The metrics of one listener. The default instance counts nothing.
#[derive(Clone)]
pub struct ConnectionCounters {
    /// The number of open connections.
    pub open: Gauge,
    pub header_timeout: Counter,
    pub idle_timeout: Counter,
    pub write_timeout: Counter,
    /// Idle connections that were closed to make room.
    pub replaced: Counter,
    /// Connections that were refused because too many were open.
    pub refused: Counter,
    /// Requests that the HTTP library refused because it could not parse them.
    pub unreadable: Counter,
    /// Connections without a TLS handshake: for another host or protocol, or too slow.
    pub no_handshake: Counter,
}

impl ConnectionCounters {
    /// Registers the metrics with the current recorder.
    pub(super) fn register() -> Self {
        let of = |reason: &'static str| counter!(CONNECTIONS_CLOSED, "reason" => reason);
        Self {
            open: gauge!(CONNECTIONS),
            header_timeout: of("header_timeout"),
            idle_timeout: of("idle_timeout"),
            write_timeout: of("write_timeout"),
            replaced: of("replaced"),
            refused: of("refused"),
            unreadable: of("unreadable"),
            no_handshake: of("no_handshake"),
        }
    }
}

impl Default for ConnectionCounters {
    fn default() -> Self {
        let of = Counter::noop;
        Self {
            open: Gauge::noop(),
            header_timeout: of(),
            idle_timeout: of(),
            write_timeout: of(),
            replaced: of(),
            refused: of(),
            unreadable: of(),
            no_handshake: of(),
        }
    }
}
