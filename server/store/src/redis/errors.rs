//! Turns the errors of fred into messages for operators.
//!
//! fred keeps only the `Debug` text of I/O and TLS errors, so they are recognised by that text. Messages name no host,
//! because `/readyz` shows them.

use fred::prelude::{Error, ErrorKind};
use postern_core::port::StoreError;

pub(super) const FENCED: &str = "it was upgraded, moved or replaced, so this process may no longer write to it";
pub(super) const MIGRATING: &str = "the hash slot is being migrated to another Redis node";
pub(super) const SESSION_EXPIRED: &str = "Redis expires new sessions at once; check its clock and that of this machine";
pub(super) const NOT_CONNECTED: &str = "not connected to Redis yet";
pub(super) const SLOT_UNSERVED: &str = "no Redis node serves the hash slot";
const CONNECTION_FAILED: &str = "the connection to Redis failed";
pub(super) const TIMED_OUT: &str = "Redis does not answer in time";
const CHECK_CREDENTIALS: &str = "check the user and password in redis.url";
const UNTRUSTED: &str = "the certificate of Redis is not from a trusted CA; set redis.ca_file to that CA's certificate";
const OUTDATED: &str =
    "the certificate of Redis has expired or is not yet valid; check it, redis.ca_file and the clock";

/// The start of an error reply that retrying does not cure, and what to do about it.
const REFUSALS: [(&str, &str); 8] = [
    ("WRONGPASS", CHECK_CREDENTIALS),
    ("NOAUTH", CHECK_CREDENTIALS),
    ("ERR AUTH", CHECK_CREDENTIALS),
    ("ERR invalid password", CHECK_CREDENTIALS),
    ("NOPERM", "grant this to the user in redis.url"),
    ("CROSSSLOT", "it is a cluster, so add -cluster to the scheme of redis.url"),
    ("ERR DB index", "check the database number in redis.url"),
    ("ERR This instance has cluster support disabled", "remove -cluster from the scheme of redis.url"),
];

/// Parts of the messages for states of Redis that may end while Postern is running.
const TEMPORARY_FAILURES: &[&str] = &[
    "BUSY",
    "CLUSTERDOWN",
    "LOADING",
    "MASTERDOWN",
    "MISCONF",
    "READONLY",
    "Broken pipe",
    "Connection closed",
    "Connection refused",
    "Connection reset",
    "No route to host",
    "min-replicas-to-write",
    "redis.wait_replicas",
    // A script's reply during the migration of its hash slot.
    "non local key",
    CONNECTION_FAILED,
    MIGRATING,
    NOT_CONNECTED,
    SESSION_EXPIRED,
    SLOT_UNSERVED,
    TIMED_OUT,
];

/// A part of a rustls error, and the message for it. The first match applies.
const TLS_ERRORS: [(&str, &str); 11] = [
    ("InvalidCertificate(UnknownIssuer", UNTRUSTED),
    ("InvalidCertificate(BadSignature", UNTRUSTED),
    ("InvalidCertificate(Expired", OUTDATED),
    ("InvalidCertificate(NotValidYet", OUTDATED),
    (
        "InvalidCertificate(NotValidForName",
        "the certificate of Redis is for another host than the one in redis.url, or than the one that Sentinel or the \
         cluster announces",
    ),
    (
        "InvalidCertificate(ApplicationVerificationFailure",
        "the certificate of Redis is not the self-signed one in redis.ca_file; if it was replaced, update that file",
    ),
    (
        "InvalidCertificate(",
        "Redis must present an X.509 v3 server certificate; set redis.ca_file to the CA that issued it, or to the \
         certificate itself if it is self-signed",
    ),
    (
        "AlertReceived(CertificateRequired",
        "Redis requires a client certificate; set redis.certificate_file and redis.key_file",
    ),
    ("AlertReceived(", "Redis refuses the TLS handshake; check that it trusts redis.certificate_file"),
    ("InvalidMessage(", "Redis does not use TLS on this port; check the scheme and port in redis.url"),
    ("InvalidDnsName", "the host in redis.url is not a valid name for TLS"),
];

/// Returns an error with a message of our own.
pub(super) fn failure(message: impl Into<String>) -> Error {
    Error::new(ErrorKind::Unknown, message.into())
}

/// Returns whether the configuration must change before another attempt can succeed.
pub(super) fn is_permanent(error: &Error) -> bool {
    matches!(error.kind(), ErrorKind::Auth | ErrorKind::Config) || explain(error.details()).is_some()
}

/// Returns whether a failure is known to be no fault of the setup. An unknown reply is not, because each server that
/// imitates Redis has its own words for what it lacks.
pub(super) fn is_temporary(error: &StoreError) -> bool {
    match error {
        StoreError::Full(_) => true,
        StoreError::Unavailable(reason) => TEMPORARY_FAILURES.iter().any(|part| reason.contains(part)),
        _ => false,
    }
}

/// Returns whether Redis closed the connection without giving a reason.
pub(super) fn is_hang_up(error: &Error) -> bool {
    ["ConnectionReset", "BrokenPipe", "UnexpectedEof", "Connection closed"]
        .iter()
        .any(|part| error.details().contains(part))
}

fn explain(details: &str) -> Option<String> {
    if details.starts_with("MOVED ") {
        return Some("Redis is a cluster; add -cluster to the scheme of redis.url".to_owned());
    }
    if let Some((_, remedy)) = REFUSALS.iter().find(|(start, _)| details.starts_with(start)) {
        return Some(format!("Redis replies \"{details}\"; {remedy}"));
    }
    TLS_ERRORS.iter().find(|(part, _)| details.contains(part)).map(|(_, message)| (*message).to_owned())
}

/// Returns the message for an error.
pub(super) fn describe(error: &Error) -> String {
    let details = error.details();
    explain(details).unwrap_or_else(|| {
        let is_debug_text = ["Os {", "Custom {", "Error {", "Kind("].iter().any(|start| details.starts_with(start));
        let message = match details.split('"').nth(1) {
            _ if details.starts_with("Request timed out") => TIMED_OUT,
            _ if details.contains("NOREPLICAS") => {
                "the Redis primary has fewer replicas than its min-replicas-to-write requires; check the replicas"
            }
            _ if !is_debug_text => details,
            Some(quoted) => quoted,
            None => CONNECTION_FAILED,
        };
        message.to_owned()
    })
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn restart_of_redis_is_temporary_but_an_unknown_reply_is_not() {
        for (error, expected) in [
            (failure("Connection closed."), true),
            (io::Error::from(io::ErrorKind::UnexpectedEof).into(), true),
            (io::Error::from_raw_os_error(111).into(), true),
            (failure("LOADING Redis is loading the dataset in memory"), true),
            (failure("ERR unknown command 'GETDEL'"), false),
        ] {
            assert_eq!(is_temporary(&StoreError::Unavailable(describe(&error))), expected, "{error}");
        }
    }

    #[test]
    fn io_errors_are_described_without_debug_syntax() {
        let tls = |error: rustls::Error| io::Error::new(io::ErrorKind::InvalidData, error);
        for (error, message) in [
            (io::Error::from_raw_os_error(111), "Connection refused"),
            (io::Error::other("failed to lookup address information"), "failed to lookup address information"),
            (io::ErrorKind::UnexpectedEof.into(), "the connection to Redis failed"),
            (tls(rustls::Error::DecryptError), "the connection to Redis failed"),
            (tls(rustls::CertificateError::Expired.into()), OUTDATED),
        ] {
            assert_eq!(describe(&Error::from(error)), message);
        }
    }
}
