//! Restores of a backup that is larger than the memory which they may use.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use postern_backup_files::{Decoder, Encoder};
use postern_core::port::{Content, Key, LoadedRecord, Revision, StoredValue};
use serde_json::json;
use testkit::commands::{ADA, Postern};
use testkit::wait::until;

use crate::cli::backup::{back_up, restore};

/// Runs its arguments, and prints their peak memory in KiB.
const MEASURE_MEMORY: &str = "import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True); \
    print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)";

/// Makes a backup, and pads it with records of the MFA API, which a restore cannot decrypt.
async fn padded_backup(postern: &Postern, mebibytes: usize) -> PathBuf {
    let sealer = postern.services().await.0.backups.backup_sealer();
    let path = back_up(postern);
    let original = fs::read(&path).expect("a file");
    let (mut decoder, header) = Decoder::begin(original.as_slice()).expect("a backup");
    let pages = std::iter::from_fn(|| decoder.next_values().expect("a backup"));

    let content = Content::Record(LoadedRecord { value: vec![7; 250 << 10], revision: Revision(0) }, None);
    let padding =
        (0..4 * mebibytes).map(|slot| vec![StoredValue { key: Key::new(slot, "totp"), content: content.clone() }]);

    let mut file = File::create(&path).expect("a file");
    let (mut encoder, header) = Encoder::begin(&header);
    file.write_all(&header).expect("a file");
    for page in pages.chain(padding) {
        file.write_all(&encoder.values(&page)).expect("a file");
    }
    file.write_all(&encoder.end(|hash| sealer.seal(hash))).expect("a file");
    path
}

fn restore_command(postern: &Postern, file: &Path) -> Command {
    postern.process.command(&["restore", file.to_str().expect("a path"), "--replace", "--discard-newer", "--partial"])
}

/// Runs `command` through a wrapper program. Returns whether the wrapper succeeded, and its standard error followed by
/// its standard output.
fn run_through(program: &str, args: &[&str], command: &Command) -> (bool, String) {
    let mut outer = Command::new(program);
    outer.args(args).arg(command.get_program()).args(command.get_args());
    outer.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
    let output = outer.output().expect("the program is installed");
    (output.status.success(), String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned())
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn killed_restore_leaves_the_store_and_is_repeated_with_less_memory_than_the_backup() {
        let postern = Postern::embedded().await.with_account().await;
        let file = padded_backup(&postern, 300).await;
        postern.accounts(&["delete", ADA, "--yes"]).expect("the command succeeds");
        let staging = postern.process.data_dir().join("restoring");

        let mut child = restore_command(&postern, &file).stdout(Stdio::null()).spawn().expect("the binary is built");
        until("the restore writes", async || staging.join("postern.redb").exists()).await;
        child.kill().and_then(|()| child.wait()).expect("a process");
        assert_eq!(postern.json(&["list"]), json!([]));

        let (is_restored, output) = run_through("python3", &["-c", MEASURE_MEMORY], &restore_command(&postern, &file));
        let kibibytes = output.lines().last().and_then(|line| line.parse::<u64>().ok());
        assert!(is_restored && kibibytes.is_some_and(|kibibytes| kibibytes < 280 << 10), "{output}");
        assert!(postern.json(&["list"])[0]["address"] == ADA && !staging.exists());
    }

    #[tokio::test]
    async fn full_disk_does_not_make_a_partial_restore_take_an_earlier_backup() {
        let postern = Postern::embedded().await.with_account().await;
        let small = postern.process.data_dir().join("postern-small.backup");
        assert_eq!(postern.run(&["backup", small.to_str().expect("a path")], &[], &[]).0, 0);
        let large = padded_backup(&postern, 20).await;
        fs::rename(&small, large.with_file_name("postern-small.backup")).expect("a file");
        let dir = large.parent().expect("a directory");

        let new = Postern::without_store();
        let limit = ["-c", "trap '' XFSZ; ulimit -f 16384; exec \"$@\"", "sh"];
        let (is_restored, output) = run_through("sh", &limit, &restore_command(&new, dir));
        assert!(!is_restored && output.contains("TMPDIR"), "{output}");
        assert_eq!(restore(&new, dir, &[]).0, 0);
    }
}
