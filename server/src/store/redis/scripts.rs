//! Lua scripts, for operations that must be atomic.

use std::sync::LazyLock;

use fred::clients::WithOptions;
use fred::interfaces::LuaInterface;
use fred::prelude::{Client, FredResult, FromValue, Value};
use fred::types::scripts::Script;

macro_rules! script {
    ($($file:literal),+) => {
        LazyLock::new(|| Script::from_lua(concat!($(include_str!(concat!("scripts/", $file))),+)))
    };
}

pub(super) static WRITE: LazyLock<Script> = script!("record.lua", "log.lua", "write.lua");
pub(super) static DELETE: LazyLock<Script> = script!("record.lua", "delete.lua");
pub(super) static ATTEMPT: LazyLock<Script> = script!("attempt.lua");
pub(super) static REFUND_ATTEMPT: LazyLock<Script> = script!("refund_attempt.lua");
pub(super) static TALLY: LazyLock<Script> = script!("tally.lua");
pub(super) static COUNT: LazyLock<Script> = script!("count.lua");
pub(super) static APPEND: LazyLock<Script> = script!("log.lua", "append.lua");
pub(super) static REPLACE_ENTRIES: LazyLock<Script> = script!("replace_entries.lua");
pub(super) static RECENT: LazyLock<Script> = script!("recent.lua");
pub(super) static ENQUEUE: LazyLock<Script> = script!("enqueue.lua");
pub(super) static LEASE: LazyLock<Script> = script!("lease.lua");
pub(super) static FINISH: LazyLock<Script> = script!("finish.lua");
pub(super) static POSTPONE: LazyLock<Script> = script!("postpone.lua");

/// Runs a script with `EVALSHA`, falling back to `EVAL` if it is not cached.
pub(super) async fn run<R: FromValue>(
    client: &WithOptions<Client>,
    script: &Script,
    keys: Vec<String>,
    args: Vec<Value>,
) -> FredResult<R> {
    match client.evalsha(script.sha1().clone(), keys.clone(), args.clone()).await {
        Err(error) if error.details().starts_with("NOSCRIPT") => {
            client.eval(script.lua().cloned().unwrap_or_default(), keys, args).await
        }
        reply => reply,
    }
}
