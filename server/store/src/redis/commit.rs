//! Encodes a commit as the keys and arguments of `scripts/commit.lua`, which describes their order.

use fred::prelude::Value;
use postern_core::model::TimeBounds;
use postern_core::port::{Commit, Operation, RecordChange, Revision};

use super::codec::{self, arg, length_arg, time_arg};
use super::keys::{KeyNames, Kind};

/// Returns `KEYS` and `ARGV` for a commit. `revision` is the new revision of the records that are put.
pub(super) fn encode(
    names: &KeyNames,
    commit: &Commit,
    revision: Revision,
    time: TimeBounds,
) -> (Vec<String>, Vec<Value>) {
    let TimeBounds { now, earliest, .. } = time;
    let mut keys = Vec::new();
    let mut args = vec![time_arg(now), time_arg(earliest), arg(u8::from(commit.may_exceed_memory))];

    args.push(length_arg(&commit.records));
    for RecordChange { key, expect, operation } in &commit.records {
        keys.push(names.name(Kind::Record, key));
        args.push(codec::encode_condition(*expect));
        match operation {
            Operation::Check => {
                args.push("check".into());
                continue;
            }
            Operation::Put { value, expires_at } => {
                args.push("put".into());
                args.push(codec::encode_record(revision, *expires_at, value));
                args.push(codec::ttl_arg(*expires_at, now));
            }
            Operation::Delete => args.push("delete".into()),
        }

        if let Some((index, position)) = key.index_position() {
            keys.push(names.index(key.slot(), index));
            args.extend([1.into(), arg(position)]);
        } else {
            args.push(0.into());
        }
    }

    args.push(length_arg(&commit.jobs));
    for job in &commit.jobs {
        keys.extend([names.schedule(job.lane), names.queue("last")]);
        let value = codec::encode_entry(Some(job.expires_at), &job.value);
        args.extend([arg(names.queue("job:")), time_arg(job.due), value, arg(codec::ttl(job.expires_at, now))]);
    }

    args.push(length_arg(&commit.rate_limits));
    for (key, window) in &commit.rate_limits {
        keys.push(names.name(Kind::Window, key));
        args.extend(codec::window_args(window, revision.0, now));
    }

    args.push(length_arg(commit.quota.as_slice()));
    if let Some(quota) = &commit.quota {
        keys.push(names.name(Kind::Count, &quota.key));
        args.extend([quota.limit.into(), time_arg(quota.expires_at), arg(codec::ttl(quota.expires_at, now))]);
    }

    args.push(length_arg(&commit.entries));
    for entry in &commit.entries {
        keys.push(names.name(Kind::Log, &entry.log));
        let value = codec::encode_entry(entry.expires_at, &entry.value);
        let last = i64::try_from(entry.capacity).unwrap_or(i64::MAX).saturating_sub(1);
        args.extend([value, last.into(), codec::ttl_arg(entry.expires_at, now)]);
    }

    args.push(length_arg(&commit.resets));
    keys.extend(commit.resets.iter().map(|count| names.name(Kind::Count, count)));

    if commit.records.iter().any(RecordChange::respects_reservations) {
        keys.push(names.reservation());
        args.push(commit.reservation.map_or_else(|| "none".into(), |id| arg(id.0)));
    } else {
        args.push("".into());
    }
    (keys, args)
}
