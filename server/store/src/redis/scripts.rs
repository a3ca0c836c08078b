//! Lua scripts, for operations that must be atomic.

use std::sync::LazyLock;

use fred::types::scripts::Script;

/// Declares each script as the concatenation of the listed Lua files.
macro_rules! scripts {
    ($($name:ident = $($file:literal),+;)+) => {
        $(pub(super) static $name: LazyLock<Script> =
            LazyLock::new(|| Script::from_lua(concat!($(include_str!(concat!("scripts/", $file))),+)));)+
    };
}

scripts! {
    COMMIT = "log.lua", "journal_state.lua", "journal.lua", "fence.lua", "record.lua", "job.lua", "window.lua", "commit.lua";
    RESERVE = "reserve.lua";
    RELEASE = "release.lua";
    TAKE = "log.lua", "journal_state.lua", "journal.lua", "take.lua";
    READ_JOURNAL = "journal_state.lua", "read_journal.lua";
    DELETE = "log.lua", "journal_state.lua", "journal.lua", "fence.lua", "record.lua", "delete.lua";
    POSITIONS = "positions.lua";
    ATTEMPT = "attempt.lua", "batch.lua";
    REFUND_ATTEMPT = "refund_attempt.lua";
    TALLY = "tally.lua";
    COUNT = "window.lua", "count.lua", "batch.lua";
    REPLACE_ENTRIES = "log.lua", "journal_state.lua", "journal.lua", "fence.lua", "replace_entries.lua";
    RECENT = "recent.lua";
    LEASE = "fence.lua", "due.lua", "lease.lua";
    JOBS = "jobs.lua";
    FINISH = "finish.lua";
    POSTPONE = "postpone.lua";
    POLL = "journal_state.lua", "due.lua", "poll.lua";
    PROBE = "probe.lua";
    SELF_TEST = "self_test.lua";
}
