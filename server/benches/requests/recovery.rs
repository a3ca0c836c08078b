//! The time, memory and disk space that `restore` and `upgrade` need with many accounts.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use postern_core::port::Clock as _;
use postern_maintenance::{STORE_VERSION, version_key};
use postern_platform::SystemClock;
use testkit::commands::Postern;

use crate::scale::store_size;
use crate::{print_headings, seed};

/// The command-line argument that selects these benchmarks, followed by `redis` or `embedded` and the account counts.
pub const MODE: &str = "recovery";

const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A command that has succeeded, with its peak use of memory and of temporary files.
struct Run {
    output: String,
    time: Duration,
    memory_bytes: u64,
    temporary_bytes: u64,
}

pub async fn measure(store: &str, sizes: &[String]) {
    print_headings("Store | Accounts | Command | Time | Peak memory | Temporary file | Store size | Backup file");
    for size in sizes {
        let mut postern = match store {
            "redis" => Postern::redis(),
            "embedded" => Postern::without_store(),
            other => panic!("the store must be redis or embedded, not {other}"),
        };
        postern.process.trust_test_as_proxy();
        Box::pin(measure_commands(&postern, size.parse().expect("a number of accounts"))).await;
    }
}

/// Each command works on the store that the previous one has left, so that it is filled only once.
async fn measure_commands(postern: &Postern, accounts: usize) {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("seed.backup");
    let path = file.to_str().expect("a path");
    seed::write_backup(Postern::embedded().await.with_account().await, &file, accounts, false).await;

    let restore = run(postern, &["restore", path]).await;
    assert!(restore.output.contains(&format!("Accounts taken from the backup: {accounts}.")), "{}", restore.output);
    print_row(postern, accounts, "restore", &restore, &file);

    let previous_version = (STORE_VERSION - 1).to_string().into_bytes();
    postern.process.store().await.put(version_key(), previous_version, None, SystemClock.now()).await.expect("a store");
    let upgrade = run(postern, &["upgrade", "--json"]).await;
    let report: serde_json::Value = serde_json::from_str(&upgrade.output).expect("JSON");
    let backup = Path::new(report["backup"].as_str().expect("the backup before the upgrade"));
    print_row(postern, accounts, "upgrade", &upgrade, backup);
    fs::remove_file(backup).expect("a file");

    let replace = run(postern, &["restore", path, "--replace"]).await;
    let all_kept = format!("Accounts kept as they are in the newer store: {accounts}\n");
    assert!(replace.output.contains(&all_kept), "{}", replace.output);
    print_row(postern, accounts, "restore --replace", &replace, &file);
}

fn print_row(postern: &Postern, accounts: usize, command: &str, run: &Run, backup: &Path) {
    let (kind, store_bytes) = store_size(postern);
    let sizes = [run.memory_bytes, run.temporary_bytes, store_bytes, backup.metadata().expect("a file").len()];
    let sizes = sizes.map(|bytes| format!("{} MiB", bytes >> 20)).join(" | ");
    println!("| {kind} | {accounts} | `{command}` | {:.1} s | {sizes} |", run.time.as_secs_f64());
}

async fn run(postern: &Postern, args: &[&str]) -> Run {
    let started_at = Instant::now();
    let child = postern.process.command(args).stdout(Stdio::piped()).spawn().expect("the program starts");
    let pid = child.id();
    let exit = tokio::task::spawn_blocking(move || child.wait_with_output());

    let mut memory_bytes = 0;
    let mut temporary_bytes = 0;
    while !exit.is_finished() {
        memory_bytes = peak_resident_bytes(pid).unwrap_or(0).max(memory_bytes);
        temporary_bytes = unnamed_file_bytes(pid).unwrap_or(0).max(temporary_bytes);
        tokio::time::sleep(POLL_INTERVAL).await;
    }

    let result = exit.await.expect("no panic").expect("an exit status");
    let output = String::from_utf8(result.stdout).expect("UTF-8");
    assert!(result.status.success(), "{args:?}: {}: {output}", result.status);
    Run { output, time: started_at.elapsed(), memory_bytes, temporary_bytes }
}

/// Returns the peak resident memory of a process, or `None` once it has exited. `ru_maxrss` would avoid the polling,
/// but it starts at the parent process's value.
fn peak_resident_bytes(pid: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    let kib: u64 = line.trim().strip_suffix(" kB")?.parse().ok()?;
    Some(kib << 10)
}

/// Returns the disk space of the open files that have no name. Counts blocks, because the files may be sparse.
fn unnamed_file_bytes(pid: u32) -> Option<u64> {
    let descriptors = fs::read_dir(format!("/proc/{pid}/fd")).ok()?;
    let files = descriptors.filter_map(|entry| fs::metadata(entry.ok()?.path()).ok());
    Some(files.filter(|file| file.nlink() == 0).map(|file| file.blocks() * 512).sum())
}
