//! Classifies the errors of fred, the Redis library, and turns them into messages for operators.
//!
//! An error is classified by its [`ErrorKind`] or by Redis's error code, never by the text of one of our own messages.
//! fred keeps only the `Debug` text of I/O and TLS errors, so their cause has to be read from that text. Messages name
//! no host, because `/readyz` shows them publicly.

use fred::prelude::{Error, ErrorKind, FredResult};
use postern_core::port::StoreError;

use super::codec;

pub(super) const FENCED: &str = "it was upgraded, moved or replaced, so this process may no longer write to it";
pub(super) const TIMED_OUT: &str = "Redis does not answer in time";
pub(super) const CHECK_REPLICAS: &str = "check the replicas of Redis. If you have removed them for good, set \
    min-replicas-to-write to 0 in Redis, and start Postern once with redis.wait_replicas = 0";
const FULL: &str = "Redis has reached its maxmemory; raise that setting in Redis";
const CONNECTION_FAILED: &str = "the connection to Redis failed";
const CHECK_CREDENTIALS: &str = "check the user and password in redis.url";
const UNTRUSTED: &str = "the certificate of Redis is not from a trusted CA; set redis.ca_file to that CA's certificate";
const OUTDATED: &str = "the certificate of Redis has expired or is not yet valid; check that certificate, \
    redis.ca_file and this machine's clock";

/// The error replies that a retry cannot fix. Each pair is the start of the reply and the advice for the operator.
const REFUSALS: [(&str, &str); 8] = [
    ("WRONGPASS", CHECK_CREDENTIALS),
    ("NOAUTH", CHECK_CREDENTIALS),
    ("ERR AUTH", CHECK_CREDENTIALS),
    ("ERR invalid password", CHECK_CREDENTIALS),
    ("NOPERM", "grant this permission to the user in redis.url"),
    ("CROSSSLOT", "it is a cluster, so add -cluster to the scheme of redis.url"),
    ("ERR DB index", "check the database number in redis.url"),
    ("ERR This instance has cluster support disabled", "remove -cluster from the scheme of redis.url"),
];

/// The error kinds with which fred reports a lost, closed or unresponsive connection.
const OUTAGE_KINDS: [ErrorKind; 3] = [ErrorKind::IO, ErrorKind::Canceled, ErrorKind::Timeout];

/// The error codes for temporary states of Redis. In the reply to a script, Redis 6.2 puts the code in the middle of
/// the text, so it is searched for anywhere. The last item is not a code: it is the only sign that a script's hash slot
/// is being migrated.
const OUTAGE_REPLIES: [&str; 8] =
    ["BUSY", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "MISCONF", "NOREPLICAS", "READONLY", "non local key"];

/// Pairs of a substring of a rustls error and the message to show for it. The first match applies.
const TLS_ERRORS: [(&str, &str); 11] = [
    ("InvalidCertificate(UnknownIssuer", UNTRUSTED),
    ("InvalidCertificate(BadSignature", UNTRUSTED),
    ("InvalidCertificate(Expired", OUTDATED),
    ("InvalidCertificate(NotValidYet", OUTDATED),
    (
        "InvalidCertificate(NotValidForName",
        "the certificate of Redis is for another host than the one in redis.url. With Sentinel or a cluster, the \
         certificate must match the host name that they announce",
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

/// Like [`failure`], but for an *outage*: a temporary failure that is not caused by the configuration.
pub(super) fn outage(message: impl Into<String>) -> Error {
    Error::new(ErrorKind::IO, message.into())
}

/// Returns an error with the given `message`. It counts as an outage (a temporary failure) if `cause` does.
pub(super) fn caused_by(cause: &Error, message: String) -> Error {
    if is_outage(cause) { outage(message) } else { failure(message) }
}

/// Restores an error from its `Display` text, `kind: details`, which is all that the session library keeps.
pub(super) fn parse_error(text: &str) -> Error {
    let (name, details) = text.split_once(": ").unwrap_or(("", text));
    let kind = OUTAGE_KINDS.into_iter().find(|kind| kind.to_str() == name);
    Error::new(kind.unwrap_or(ErrorKind::Unknown), details.to_owned())
}

#[expect(clippy::needless_pass_by_value, reason = "passed to `map_err`")]
pub(super) fn to_store_error(error: Error) -> StoreError {
    match error.details() {
        _ if codec::is_corruption(&error) => codec::corrupt("value"),
        details if details.starts_with("FENCED") => StoreError::WrongState(FENCED.to_owned()),
        details if details.contains("OOM command") => StoreError::Full(FULL.to_owned()),
        _ if is_outage(&error) => StoreError::Unavailable(describe(&error)),
        _ => StoreError::Unusable(describe(&error)),
    }
}

/// Returns `None` if Redis refuses a command for good, and fails if it cannot answer for now.
pub(super) fn unless_refused<T>(reply: FredResult<T>) -> Result<Option<T>, StoreError> {
    match reply.map_err(to_store_error) {
        Err(error) if is_temporary(&error) => Err(error),
        reply => Ok(reply.ok()),
    }
}

/// Returns whether the configuration must change before another attempt can succeed.
pub(super) fn is_permanent(error: &Error) -> bool {
    matches!(error.kind(), ErrorKind::Auth | ErrorKind::Config) || explain(error.details()).is_some()
}

/// Returns whether a failure is known to be temporary, rather than caused by the configuration. An unknown reply does
/// not count as temporary, because each Redis-compatible server reports a missing feature in its own words.
pub(super) fn is_outage(error: &Error) -> bool {
    let has_outage_code = OUTAGE_REPLIES.iter().any(|code| error.details().contains(code));
    (has_outage_code || OUTAGE_KINDS.contains(error.kind())) && !is_permanent(error)
}

/// Returns whether a failure may go away by itself, because Redis is only unavailable or full.
pub(super) const fn is_temporary(error: &StoreError) -> bool {
    matches!(error, StoreError::Unavailable(_) | StoreError::Full(_))
}

/// Returns whether the error is a reply from Redis. Such a reply begins with a code in capitals, such as `MISCONF`.
pub(super) fn is_reply(error: &Error) -> bool {
    let code = error.details().split(' ').next().unwrap_or_default();
    *error.kind() == ErrorKind::Unknown && !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_uppercase())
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
            _ if *error.kind() == ErrorKind::Timeout => TIMED_OUT,
            _ if details.contains("NOREPLICAS") => {
                return format!("the Redis primary refuses writes, because it has too few replicas; {CHECK_REPLICAS}");
            }
            _ if !is_debug_text => details,
            Some(cause) => return format!("{CONNECTION_FAILED}: {cause}"),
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
            (Error::new(ErrorKind::IO, "Connection closed."), true),
            (Error::new(ErrorKind::Timeout, "Request timed out."), true),
            (outage("any words"), true),
            (failure("check redis.wait_replicas"), false),
            (io::Error::other(rustls::Error::from(rustls::CertificateError::Expired)).into(), false),
            (io::Error::from(io::ErrorKind::UnexpectedEof).into(), true),
            (io::Error::from_raw_os_error(111).into(), true),
            (failure("LOADING Redis is loading the dataset in memory"), true),
            (failure("ERR unknown command 'GETDEL'"), false),
        ] {
            let text = error.to_string();
            assert_eq!(is_temporary(&to_store_error(error)), expected, "{text}");
            assert_eq!(is_temporary(&to_store_error(parse_error(&text))), expected, "from a session: {text}");
        }
    }

    #[test]
    fn io_errors_are_described_without_debug_syntax() {
        let tls = |error: rustls::Error| io::Error::new(io::ErrorKind::InvalidData, error);

        for (error, message) in [
            (io::Error::from_raw_os_error(32), "the connection to Redis failed: Broken pipe"),
            (io::Error::other("no such host"), "the connection to Redis failed: no such host"),
            (io::ErrorKind::UnexpectedEof.into(), "the connection to Redis failed"),
            (tls(rustls::Error::DecryptError), "the connection to Redis failed"),
            (tls(rustls::CertificateError::Expired.into()), OUTDATED),
        ] {
            assert_eq!(describe(&Error::from(error)), message);
        }
    }
}
