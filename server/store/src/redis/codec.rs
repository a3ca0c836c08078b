//! The encoding of values in Redis. Each value begins with fixed-width big-endian numbers, so that Lua scripts can
//! compare the start of a record as bytes. They could not compare 64-bit revisions as Lua numbers without losing
//! precision.

use fred::prelude::{Error, Value};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Expect, JobId, Lane, LeasedJob, LoadedRecord, Revision, StoreError, Window};
use postern_core::rules::throttle::ThrottleState;

use super::keys::Kind;
use crate::error::Result;

/// Extra TTL added to Redis keys to tolerate clock skew between instances.
const GRACE_MILLIS: i64 = 60_000;
/// Upper bound for TTLs: 100 years.
const MAX_TTL_MILLIS: i64 = 100 * 365 * 24 * 3_600_000;
/// Sentinel expiry time for values that never expire.
const NO_EXPIRY: i64 = i64::MAX;

#[expect(clippy::needless_pass_by_value, reason = "most arguments are numbers")]
pub(super) fn arg(number: impl ToString) -> Value {
    Value::from(number.to_string())
}

pub(super) fn time_arg(now: Timestamp) -> Value {
    now.as_millis().into()
}

pub(super) fn length_arg<T>(items: &[T]) -> Value {
    i64::try_from(items.len()).unwrap_or(i64::MAX).into()
}

/// Returns the time to live in milliseconds. Keys get a relative TTL rather than an absolute expiry time, because the
/// clock of Redis may differ from ours.
pub(super) fn ttl(expires_at: Timestamp, now: Timestamp) -> i64 {
    expires_at.as_millis().saturating_sub(now.as_millis()).clamp(0, MAX_TTL_MILLIS) + GRACE_MILLIS
}

/// Returns the time to live as a script argument, which is empty if the value does not expire.
pub(super) fn ttl_arg(expires_at: Option<Timestamp>, now: Timestamp) -> Value {
    expires_at.map_or_else(|| "".into(), |expires_at| ttl(expires_at, now).into())
}

/// Returns the arguments for the function `count` in `scripts/window.lua`, which counts one event against a rate limit.
/// `event` is a random number that identifies the event.
pub(super) fn window_args(window: &Window, event: u64, now: Timestamp) -> Vec<Value> {
    let member = arg(format_args!("{event:016x}"));
    vec![time_arg(now), time_arg(now - window.span), window.limit.into(), member, ttl(now + window.span, now).into()]
}

/// Returns whether a command failed because a value is too short, not a number or of another type.
pub(super) fn is_corruption(error: &Error) -> bool {
    let messages = ["data string too short", "attempt to perform arithmetic on", "WRONGTYPE"];
    messages.iter().any(|message| error.details().contains(message))
}

pub(super) fn corrupt(kind: &str) -> StoreError {
    StoreError::Corrupt(format!("corrupt {kind} in Redis"))
}

pub(super) fn bytes(parts: &[&[u8]]) -> Value {
    Value::Bytes(parts.concat().into())
}

fn time(time: Option<Timestamp>) -> [u8; 8] {
    time.map_or(NO_EXPIRY, Timestamp::as_millis).to_be_bytes()
}

pub(super) fn encode_condition(expect: Expect) -> Value {
    match expect {
        Expect::Absent => "".into(),
        Expect::Anything => "*".into(),
        Expect::Revision(revision) => bytes(&[&revision.0.to_be_bytes()]),
    }
}

pub(super) fn encode_record(revision: Revision, expires_at: Option<Timestamp>, value: &[u8]) -> Value {
    bytes(&[&revision.0.to_be_bytes(), &time(expires_at), value])
}

/// Encodes an attempt count as `attempt.lua` does.
pub(super) fn encode_attempts(state: ThrottleState, expires_at: Timestamp) -> Value {
    bytes(&[&state.count.to_be_bytes(), &time(Some(state.not_before)), &time(Some(expires_at))])
}

/// Encodes a log entry or job payload. For jobs, the Lua script prepends the lease count.
pub(super) fn encode_entry(expires_at: Option<Timestamp>, value: &[u8]) -> Value {
    bytes(&[&time(expires_at), value])
}

pub(super) fn job_name(number: u64) -> String {
    format!("{number:016}")
}

/// Consumes the first `N` bytes. `kind` names the value type in the error.
fn take<const N: usize>(bytes: &mut Vec<u8>, kind: &str) -> Result<[u8; N]> {
    let field = *bytes.first_chunk().ok_or_else(|| corrupt(kind))?;
    bytes.drain(..N);
    Ok(field)
}

fn take_time(bytes: &mut Vec<u8>, kind: &str) -> Result<Timestamp> {
    Ok(Timestamp::from_millis(i64::from_be_bytes(take(bytes, kind)?)))
}

pub(super) fn take_expiry(bytes: &mut Vec<u8>, kind: &str) -> Result<Option<Timestamp>> {
    let time = take_time(bytes, kind)?;
    Ok((time.as_millis() != NO_EXPIRY).then_some(time))
}

/// Decodes the reply to `GET`. Returns `None` if the value is missing or has expired.
pub(super) fn decode(kind: Kind, reply: Option<Vec<u8>>, now: Timestamp) -> Result<Option<Content>> {
    let Some(mut value) = reply else { return Ok(None) };

    Ok(match kind {
        Kind::Record => {
            let revision = Revision(u64::from_be_bytes(take(&mut value, "record")?));
            let expiry = take_expiry(&mut value, "record")?;
            expiry.is_none_or(|at| at > now).then_some(Content::Record(LoadedRecord { value, revision }, expiry))
        }
        Kind::Count => {
            let count = u32::from_be_bytes(take(&mut value, "count")?);
            let not_before = take_time(&mut value, "count")?;
            let expires_at = take_time(&mut value, "count")?;
            (expires_at > now).then_some(Content::Attempts(ThrottleState { count, not_before }, expires_at))
        }
        Kind::Tally => Some(Content::Sum(String::from_utf8_lossy(&value).parse().map_err(|_| corrupt("sum"))?)),
        Kind::Window | Kind::Log => None,
    })
}

pub(super) fn decode_record(reply: Option<Vec<u8>>, now: Timestamp) -> Result<Option<LoadedRecord>> {
    let Some(Content::Record(record, _)) = decode(Kind::Record, reply, now)? else { return Ok(None) };
    Ok(Some(record))
}

/// Decodes log entries (newest first) and the log's expiry time. An expired log yields no entries.
pub(super) fn decode_log(mut entries: Vec<Vec<u8>>, now: Timestamp) -> Result<(Vec<Vec<u8>>, Option<Timestamp>)> {
    let Some((newest, older)) = entries.split_first_mut() else { return Ok((entries, None)) };
    let expires_at = take_expiry(newest, "log")?;
    if now.has_reached(expires_at) {
        return Ok((Vec::new(), expires_at));
    }
    older.iter_mut().try_for_each(|entry| take_expiry(entry, "log").map(drop))?;
    Ok((entries, expires_at))
}

pub(super) fn decode_job(lane: Lane, name: &[u8], mut value: Vec<u8>, has_more: bool) -> Result<LeasedJob> {
    let number = String::from_utf8_lossy(name).parse().map_err(|_| corrupt("job"))?;
    let lease = u32::from_be_bytes(take(&mut value, "job")?);
    let expires_at = take_time(&mut value, "job")?;
    Ok(LeasedJob { id: JobId { lane, number }, value, lease_count: lease, has_more, expires_at })
}
