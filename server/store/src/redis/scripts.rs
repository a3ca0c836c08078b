//! Lua scripts, for operations that must be atomic.

use std::sync::LazyLock;

use fred::types::scripts::Script;

macro_rules! script {
    ($($file:literal),+) => {
        LazyLock::new(|| Script::from_lua(concat!($(include_str!(concat!("scripts/", $file))),+)))
    };
}

pub(super) static COMMIT: LazyLock<Script> =
    script!("fence.lua", "record.lua", "log.lua", "job.lua", "counter.lua", "commit.lua");
pub(super) static RESERVE: LazyLock<Script> = script!("reserve.lua");
pub(super) static RELEASE: LazyLock<Script> = script!("release.lua");
pub(super) static DELETE: LazyLock<Script> = script!("fence.lua", "record.lua", "delete.lua");
pub(super) static POSITIONS: LazyLock<Script> = script!("positions.lua");
pub(super) static ATTEMPT: LazyLock<Script> = script!("attempt.lua");
pub(super) static REFUND_ATTEMPT: LazyLock<Script> = script!("refund_attempt.lua");
pub(super) static TALLY: LazyLock<Script> = script!("tally.lua");
pub(super) static COUNT: LazyLock<Script> = script!("count.lua");
pub(super) static REPLACE_ENTRIES: LazyLock<Script> = script!("fence.lua", "replace_entries.lua");
pub(super) static RECENT: LazyLock<Script> = script!("recent.lua");
pub(super) static LEASE: LazyLock<Script> = script!("fence.lua", "lease.lua");
pub(super) static FINISH: LazyLock<Script> = script!("finish.lua");
pub(super) static POSTPONE: LazyLock<Script> = script!("postpone.lua");
pub(super) static ROLLBACK: LazyLock<Script> = script!("counter.lua", "rollback.lua");
pub(super) static PROBE: LazyLock<Script> = script!("probe.lua");
