//! Stores that were rolled back or copied, so that their history splits in two, and the backups of both histories.

use std::fs;
use std::path::{Path, PathBuf};

use postern_admin::checks::Check;
use postern_admin::checks::Severity::Good;
use postern_backup_files::list_backups;
use postern_core::engine::History;
use postern_core::port::{Cause, Clock as _};
use postern_maintenance::version_key;
use postern_platform::SystemClock;
use tempfile::TempDir;
use testkit::commands::{ADA, Postern};

use crate::cli::backup::restore;
use crate::cli::backup_directory::{as_scheduled, back_up, start_and_await_backup, with_directory};

/// A copy of a stopped portal's store. For Redis, the copy is the server's own dump file.
struct Snapshot(TempDir);

impl Snapshot {
    fn take(postern: &Postern) -> Self {
        if let Some(redis) = &postern.redis {
            assert_eq!(redis.cli(&["save"]), "OK");
        }
        Self(copy_of(postern.process.data_dir()))
    }

    fn roll_back(&self, postern: &mut Postern) {
        if let Some(redis) = &mut postern.redis {
            redis.stop();
            redis.start_again();
        }
        copy_files(self.0.path(), postern.process.data_dir());
    }
}

/// Returns the regular files in `dir`, sorted by name.
fn list_files(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).expect("a directory").map(|entry| entry.expect("an entry").path());
    let mut files: Vec<_> = paths.filter(|path| path.is_file()).collect();
    files.sort();
    files
}

fn file_name(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).expect("a name")
}

fn copy_files(from: &Path, to: &Path) {
    for file in list_files(from) {
        fs::copy(&file, to.join(file_name(&file))).expect("a copy");
    }
}

fn copy_of(dir: &Path) -> TempDir {
    let copy = tempfile::tempdir().expect("a directory");
    copy_files(dir, copy.path());
    copy
}

fn set_backup_dir(postern: &mut Postern, dir: &Path) {
    postern.process.set("POSTERN_BACKUP_DIR", dir.to_str().expect("a path"));
}

#[track_caller]
fn succeed(postern: &Postern, args: &[&str]) {
    let (status, output) = postern.run(args, &[], &[]);
    assert_eq!(status, 0, "{output}");
}

fn is_ada_disabled(postern: &Postern) -> bool {
    postern.json(&["list"])[0]["status"] == "disabled"
}

#[track_caller]
fn assert_green(postern: &Postern) {
    let report = postern.process.doctor();
    assert!(report.severity(Check::DataLoss) == Good && !report.has_problem(Check::Backup), "{report:#?}");
}

#[track_caller]
fn assert_red(postern: &Postern, check: Check) {
    let report = postern.process.doctor();
    assert!(report.has_problem(check), "{report:#?}");
}

/// Asserts that `restore` refuses `dir` and names two files, of which one restores Ada as disabled and one does not.
fn assert_two_histories(dir: &Path) {
    let (status, refusal) = restore(&Postern::without_store(), dir, &[]);
    assert!(status == 1 && refusal.contains("several histories"), "{refusal}");

    let mut outcomes = Vec::new();
    for file in list_files(dir).iter().filter(|file| refusal.contains(file_name(file))) {
        let new = Postern::without_store();
        let (status, output) = restore(&new, file, &[]);
        assert_eq!(status, 0, "{output}");
        outcomes.push(is_ada_disabled(&new));
    }

    outcomes.sort_unstable();
    assert_eq!(outcomes, [false, true], "{refusal}");
}

/// Starts the portal, runs a command on Ada's account, makes `backups` backups in `dir`, and stops the portal.
fn serve_change(postern: &mut Postern, command: &[&str], dir: &Path, backups: usize) {
    postern.process.start_again();
    succeed(postern, &[&["accounts"], command, &[ADA]].concat());
    for _ in 0..backups {
        back_up(postern, dir);
    }
    postern.process.stop();
}

/// Returns a stopped portal that has made its first backup, and its `backup.dir`.
async fn with_first_backup(postern: Postern) -> (Postern, TempDir) {
    let (mut postern, dir) = with_directory(postern).await;
    start_and_await_backup(&mut postern);
    postern.process.stop();
    (postern, dir)
}

/// Returns a stopped portal whose store was rolled back to a time before Ada was disabled. The journal and `backups`
/// further backups still record that she was.
pub async fn with_older_store(postern: Postern, backups: usize) -> (Postern, TempDir) {
    let (mut postern, dir) = with_first_backup(postern).await;
    let snapshot = Snapshot::take(&postern);
    serve_change(&mut postern, &["disable"], dir.path(), backups);
    snapshot.roll_back(&mut postern);
    (postern, dir)
}

mod slow {
    use data_encoding::BASE64;
    use testkit::browser::Browser;
    use testkit::commands::MASTER;

    use super::*;

    async fn front_page_status(postern: &Postern) -> u16 {
        Browser::new(postern.process.address, &postern.process.origin()).get("/").await.status
    }

    #[tokio::test]
    async fn restore_does_not_choose_between_histories_that_parted_at_a_snapshot_of_the_machine() {
        // Without further backups, only the journals differ.
        for (postern, backups) in
            [(Postern::embedded().await, 0), (Postern::embedded().await, 1), (Postern::redis(), 1)]
        {
            let (mut postern, off_site) = with_first_backup(postern).await;
            let snapshot = Snapshot::take(&postern);
            let local = copy_of(off_site.path());
            serve_change(&mut postern, &["reset-factors", "--yes"], off_site.path(), 2 * backups);

            snapshot.roll_back(&mut postern);
            set_backup_dir(&mut postern, local.path());
            serve_change(&mut postern, &["disable"], local.path(), backups);

            copy_files(local.path(), off_site.path());
            assert_two_histories(off_site.path());
        }
    }

    #[tokio::test]
    async fn restore_does_not_choose_between_histories_that_parted_at_an_earlier_backup() {
        for (old, new) in [(Postern::embedded().await, Postern::without_store()), (Postern::redis(), Postern::redis())]
        {
            let (mut old, off_site) = with_first_backup(old).await;
            let local = copy_of(off_site.path());
            serve_change(&mut old, &["reset-factors", "--yes"], off_site.path(), 2);

            let (status, output) = restore(&new, local.path(), &[]);
            assert_eq!(status, 0, "{output}");
            succeed(&new, &["accounts", "disable", ADA]);
            back_up(&new, local.path());

            copy_files(local.path(), off_site.path());
            assert_two_histories(off_site.path());
        }
    }

    #[tokio::test]
    async fn journal_of_a_restored_store_is_not_left_out_silently_if_its_backup_is_missing() {
        let (mut postern, dir) = with_first_backup(Postern::embedded().await).await;
        assert_eq!(restore(&postern, dir.path(), &["--replace"]).0, 0);
        let missing = back_up(&postern, dir.path());
        serve_change(&mut postern, &["disable"], dir.path(), 0);
        for path in list_backups(dir.path()).expect("a directory").iter().filter(|path| **path >= missing) {
            fs::remove_file(path).expect("a file");
        }

        let (status, output) = restore(&Postern::without_store(), dir.path(), &[]);
        assert!(status == 1 && output.contains("is missing"), "{output}");
    }

    #[tokio::test]
    async fn served_copy_does_not_prune_the_original_and_is_reported() {
        // Try both one and three backups. With only one, the copy continues from the original's last checkpoint.
        for count in [1, 3] {
            let (mut original, dir) = with_directory(Postern::embedded().await).await;
            let backups: Vec<_> = (0..count).map(|_| as_scheduled(&back_up(&original, dir.path()))).collect();

            let mut copy = Postern::without_store();
            set_backup_dir(&mut copy, dir.path());
            copy.process.set("POSTERN_BACKUP_KEEP", "2");
            let (status, output) = restore(&copy, &backups[0], &["--discard-newer"]);
            assert_eq!(status, 0, "{output}");
            start_and_await_backup(&mut copy);
            copy.process.stop();

            let (kept, of_copy): (Vec<_>, Vec<_>) =
                list_files(dir.path()).into_iter().partition(|file| backups.contains(file));
            assert_eq!(kept, backups);

            let (status, output) = restore(&original, dir.path(), &["--replace"]);
            assert!(status == 1 && output.contains("Nothing was changed"), "{output}");

            original.process.start_again();
            assert_red(&original, Check::DataLoss);
            assert_eq!(front_page_status(&original).await, 503, "an idle portal cannot tell a copy from a loss");
            let before = list_files(dir.path());
            let (status, output) = copy.run(&["accept-loss"], &[], &[]);
            assert!(status == 1 && output.contains("another portal is writing"), "{output}");
            // That command has written files of its own.
            let of_copy =
                [of_copy, list_files(dir.path()).into_iter().filter(|it| !before.contains(it)).collect()].concat();

            succeed(&original, &["accept-loss"]);
            assert_green(&original);
            let abandoned = list_files(&dir.path().join("abandoned"));
            assert!(abandoned.len() == of_copy.len() && !of_copy.iter().any(|file| file.exists()), "{abandoned:?}");
        }
    }

    #[tokio::test]
    async fn older_store_is_closed_until_it_is_restored() {
        for (postern, backups) in
            [(Postern::embedded().await, 0), (Postern::embedded().await, 1), (Postern::redis(), 0)]
        {
            let (mut postern, dir) = with_older_store(postern, backups).await;

            // The first start must not write anything that lets the next one open.
            for _ in 0..2 {
                postern.process.start_again();
                assert_eq!(front_page_status(&postern).await, 503);
                let output = postern.process.stop().join("\n");
                assert!(output.contains("went back to older data"), "{output}");
                assert!(output.contains("--replace") && output.contains("accept-loss"), "{output}");
            }

            let (status, output) = restore(&postern, dir.path(), &["--replace"]);
            assert_eq!(status, 0, "{output}");
            start_and_await_backup(&mut postern);
            assert!(is_ada_disabled(&postern));
            assert_green(&postern);
        }
    }

    #[tokio::test]
    async fn command_that_writes_to_an_older_redis_leaves_the_portal_closed() {
        for command in [&["audit", "export"][..], &["backup", "manual.backup"], &["groups", "create", "staff"]] {
            let (mut postern, _dir) = with_older_store(Postern::redis(), 0).await;

            let (status, output) = postern.run(command, &[], &[]);
            assert!(status == 0 && output.contains("went back to older data"), "{command:?}: {output}");

            postern.process.start_again();
            assert_eq!(front_page_status(&postern).await, 503, "{command:?}");
            postern.process.stop();
            succeed(&postern, &["accept-loss"]);
            postern.process.start_again();
            assert_eq!(front_page_status(&postern).await, 200, "{command:?}");
        }
    }

    #[tokio::test]
    async fn lease_in_the_older_data_does_not_keep_a_command_from_closing_the_portal() {
        let (mut postern, _dir) = with_first_backup(Postern::redis()).await;
        postern.process.start_again();
        let snapshot = Snapshot::take(&postern);
        succeed(&postern, &["accounts", "disable", ADA]);
        postern.process.stop();
        snapshot.roll_back(&mut postern);

        succeed(&postern, &["audit", "export"]);

        postern.process.start_again();
        assert_eq!(front_page_status(&postern).await, 503);
    }

    #[tokio::test]
    async fn accept_loss_that_is_refused_for_its_master_key_leaves_the_portal_closed() {
        let (mut postern, _dir) = with_older_store(Postern::redis(), 0).await;
        succeed(&postern, &["audit", "export"]);
        postern.process.start_again();

        let keys = format!("{},{}", BASE64.encode(&[8; 32]), BASE64.encode(&MASTER));
        let (status, output) = postern.run(&["accept-loss"], &[("POSTERN_MASTER_KEY", &keys)], &[]);
        assert!(status == 1 && output.contains("restart the portal"), "{output}");

        postern.process.stop();
        postern.process.start_again();
        assert_eq!(front_page_status(&postern).await, 503);
    }

    #[tokio::test]
    async fn earlier_loss_of_audit_events_does_not_hide_a_later_loss() {
        let (mut postern, dir) = with_first_backup(Postern::redis()).await;
        postern.process.start_again();
        let snapshot = Snapshot::take(&postern);
        succeed(&postern, &["audit", "export"]);
        postern.process.wait_for_line("audit.exported");
        snapshot.roll_back(&mut postern);
        postern.process.stop();

        let snapshot = Snapshot::take(&postern);
        serve_change(&mut postern, &["disable"], dir.path(), 0);
        snapshot.roll_back(&mut postern);

        postern.process.start_again();
        assert_eq!(front_page_status(&postern).await, 503);
    }

    #[tokio::test]
    async fn second_upgrade_of_an_older_store_does_not_hide_its_loss() {
        let (mut postern, _dir) = with_first_backup(Postern::embedded().await).await;
        postern.process.store().await.put(version_key(), "11".into(), None, SystemClock.now()).await.expect("a store");
        let snapshot = Snapshot::take(&postern);
        start_and_await_backup(&mut postern);
        succeed(&postern, &["accounts", "disable", ADA]);
        postern.process.stop();
        snapshot.roll_back(&mut postern);

        postern.process.start_again();
        assert_eq!(front_page_status(&postern).await, 503);

        succeed(&postern, &["accept-loss"]);
        assert_eq!(front_page_status(&postern).await, 200);
        assert_green(&postern);
    }

    #[tokio::test]
    async fn accept_loss_lists_only_the_changes_that_it_gives_up() {
        for (postern, backups) in
            [(Postern::embedded().await, 0), (Postern::embedded().await, 1), (Postern::redis(), 2)]
        {
            let (postern, _dir) = with_older_store(postern, backups).await;

            let (status, output) = postern.run(&["accept-loss"], &[], &[]);

            let changes: Vec<_> = output.lines().filter(|line| line.starts_with("  ")).collect();
            assert_eq!(status, 0, "{output}");
            assert!(matches!(changes[..], [change] if change.contains("account.disabled  ada")), "{output}");
        }
    }

    #[tokio::test]
    async fn accepted_loss_is_audited_and_leaves_one_history() {
        for postern in [Postern::embedded().await, Postern::redis()] {
            let (mut postern, dir) = with_older_store(postern, 1).await;

            succeed(&postern, &["accept-loss"]);
            let history = History::load(&*postern.process.store().await, SystemClock.now()).await.expect("a store");
            assert_eq!(history.checkpoints.iter().filter(|it| it.cause == Cause::Recovery).count(), 1);

            postern.process.start_again();
            assert_green(&postern);
            let (_, events) = postern.run(&["audit", "export"], &[], &[]);
            assert!(events.contains("accept-loss"), "{events}");

            let new = Postern::without_store();
            let (status, output) = restore(&new, dir.path(), &[]);
            assert!(status == 0 && !is_ada_disabled(&new), "{output}");
        }
    }

    #[tokio::test]
    async fn advice_for_an_older_redis_loses_nothing_when_it_is_followed_two_days_later() {
        let (mut postern, dir) = with_older_store(Postern::redis(), 1).await;
        let earlier_files = list_files(dir.path());
        succeed(&postern, &["accounts", "invite", "joiner@example.org"]);
        succeed(&postern, &["accounts", "reset-factors", ADA, "--yes"]);
        succeed(&postern, &["backup", "manual.backup"]);

        postern.process.set_clock(SystemClock.now().unix_secs() + 2 * 86_400);
        start_and_await_backup(&mut postern);
        postern.process.stop();
        let (_, advice) = postern.run(&["doctor"], &[], &[]);
        let is_advised = |file: &PathBuf| advice.contains(&format!(" restore {} --replace`", file.display()));
        let lost = earlier_files.into_iter().find(is_advised).unwrap_or_else(|| panic!("{advice}"));

        for (flags, expected) in [(&["--replace"][..], 1), (&["--replace", "--discard-newer"], 0)] {
            let (status, output) = restore(&postern, &lost, flags);
            assert!(
                status == expected && output.contains("factor.reset  ada") && output.contains("joiner"),
                "{output}"
            );
        }
        assert!(is_ada_disabled(&postern));
        assert_eq!(postern.process.doctor().severity(Check::DataLoss), Good);

        let (status, output) = restore(&postern, &dir.path().join("before-restore"), &["--replace", "--discard-newer"]);
        assert_eq!(status, 0, "{output}");
        succeed(&postern, &["accounts", "show", "joiner@example.org"]);
    }

    #[tokio::test]
    async fn restore_does_not_discard_the_groups_of_a_store_without_accounts() {
        let (_old, dir) = with_first_backup(Postern::redis()).await;
        let new = Postern::embedded().await;
        succeed(&new, &["groups", "create", "staff"]);

        let (status, output) = restore(&new, dir.path(), &["--replace"]);
        assert!(status == 1 && output.contains("group.created"), "{output}");
    }

    #[tokio::test]
    async fn restore_discards_nothing_that_it_cannot_save_unless_told_to() {
        let (postern, dir) = with_first_backup(Postern::redis()).await;
        assert_eq!(postern.run(&["accounts", "disable", ADA], &[("POSTERN_BACKUP_EVERY", "never")], &[]).0, 0);
        fs::write(dir.path().join("before-restore"), "not a directory").expect("a file");

        let (status, output) = restore(&postern, dir.path(), &["--replace", "--discard-newer"]);
        assert!(status == 1 && output.contains("--no-save") && is_ada_disabled(&postern), "{output}");

        let (status, output) = restore(&postern, dir.path(), &["--replace", "--discard-newer", "--no-save"]);
        assert!(status == 0 && !is_ada_disabled(&postern), "{output}");
    }

    #[tokio::test]
    async fn start_and_backup_of_a_copy_are_no_loss() {
        for postern in [Postern::embedded().await, Postern::redis()] {
            let (mut postern, dir) = with_first_backup(postern).await;
            succeed(&postern, &["accounts", "disable", ADA]);
            let snapshot = Snapshot::take(&postern);
            serve_change(&mut postern, &["show"], dir.path(), 1);
            snapshot.roll_back(&mut postern);

            serve_change(&mut postern, &["enable"], dir.path(), 0);
            assert_eq!(postern.process.doctor().severity(Check::DataLoss), Good);
        }
    }

    #[tokio::test]
    async fn header_of_a_backup_proves_a_loss_only_if_it_is_authentic() {
        for is_authentic in [true, false] {
            let (mut postern, dir) = with_first_backup(Postern::embedded().await).await;
            let snapshot = Snapshot::take(&postern);
            let unjournaled = [("POSTERN_BACKUP_EVERY", "never")];
            assert_eq!(postern.run(&["accounts", "disable", ADA], &unjournaled, &[]).0, 0);
            let newer = back_up(&postern, dir.path());
            snapshot.roll_back(&mut postern);

            let mut bytes = fs::read(&newer).expect("a file");
            bytes.pop();
            let witnesses = bytes.windows(9).position(|text| text == b"witnesses").expect("a header") + 60;
            if !is_authentic {
                bytes[witnesses] = if bytes[witnesses] == b'A' { b'B' } else { b'A' };
            }
            fs::write(&newer, bytes).expect("a file");

            postern.process.start_again();
            assert_eq!(postern.process.doctor().has_problem(Check::DataLoss), is_authentic);
        }
    }

    #[tokio::test]
    async fn power_cut_that_tears_the_journal_is_neither_corruption_nor_a_loss() {
        let (mut postern, dir) = with_first_backup(Postern::embedded().await).await;
        serve_change(&mut postern, &["disable"], dir.path(), 0);

        // The file has its new length, but its last block did not reach the disk.
        let is_journal = |file: &PathBuf| file.extension().is_some_and(|extension| extension == "journal");
        let journal = list_files(dir.path()).into_iter().rfind(is_journal).expect("a journal");
        let mut bytes = fs::read(&journal).expect("a file");
        bytes.last_chunk_mut::<64>().expect("an entry and its sync mark").fill(0);
        fs::write(&journal, bytes).expect("a file");

        let (status, output) = restore(&postern, dir.path(), &["--check"]);
        assert!(status == 0 && output.contains("the last journal entry is incomplete"), "{output}");
        assert_green(&postern);

        start_and_await_backup(&mut postern);
        assert!(is_ada_disabled(&postern));
        assert_green(&postern);
    }
}
