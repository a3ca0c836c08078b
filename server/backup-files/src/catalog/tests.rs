use postern_backup::{Scratch, ValueKind};
use postern_core::port::{Clock as _, Content, Key};
use postern_platform::SystemClock;
use redb::backends::InMemoryBackend;
use tempfile::TempDir;

use super::*;
use crate::commits::HistoryCommits;
use crate::journal::tests::{FakeStore, sealer};
use crate::replay::Replay;

fn backed_up_store() -> (FakeStore, Backup, TempDir) {
    let dir = tempfile::tempdir().expect("a directory");
    let mut store = FakeStore::new(dir.path());
    let backup = Backup::open(&store.back_up()).expect("a backup");
    (store, backup, dir)
}

fn catalog(store: &FakeStore) -> BackupCatalog {
    BackupCatalog::read(&store.dir, &sealer()).expect("a directory")
}

/// Returns the commits that each history replays over its oldest backup.
fn commits(catalog: &BackupCatalog, branches: &[Branch]) -> Vec<String> {
    let replay = |branch: &Branch| {
        let values = Scratch::new(InMemoryBackend::new()).expect("a database").values();
        let backup = &branch.backups.last().expect("a backup").header;
        let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer().is_authentic(hash, sealed);
        let replay = Replay { backup, commits: &HistoryCommits { catalog, history: &branch.history, verify_hash } };
        let outcome = replay.apply(&values, None, SystemClock.now()).expect("a database");
        assert!(outcome.error.is_none(), "{:?}", outcome.error);

        match values.get(&Key::new("ada", "events"), ValueKind::Log).expect("a database") {
            Some(Content::Log(entries, _)) => entries.concat().into_iter().rev().map(char::from).collect(),
            _ => String::new(),
        }
    };
    let mut commits: Vec<_> = branches.iter().map(replay).collect();
    commits.sort();
    commits
}

#[test]
fn histories_that_part_within_a_file_are_replayed_separately() {
    let (mut old, shared, _dir) = backed_up_store();
    let mut new = old.run("abcd").swap_remove(1);
    old.back_up();
    old.run("efg");
    new.run("X");
    let own = Backup::open(&new.back_up()).expect("a backup");
    new.run("YZ");

    let catalog = catalog(&new);
    assert_eq!(commits(&catalog, &catalog.branches()), ["abXYZ", "abcdefg"]);
    assert_eq!(commits(&catalog, &catalog.branches_from(shared)), ["abXYZ", "abcdefg"]);
    assert_eq!(commits(&catalog, &catalog.branches_from(own)), ["abXYZ"]);
}

#[test]
fn moving_a_history_aside_leaves_the_commits_that_it_shares() {
    let (mut old, _, _dir) = backed_up_store();
    let mut new = old.run("abcd").swap_remove(1);
    new.run("X");
    let [path] = &catalog(&new).retain_ancestors("ab", new.history.clone())[..] else { panic!("one other file") };
    let aside = new.dir.join("aside");

    crate::journal::move_aside(path, &aside, &new.history).expect("a file");
    assert_eq!(commits(&catalog(&new), &catalog(&new).branches()), ["abX"]);

    std::fs::rename(aside, path).expect("a file");
    assert_eq!(commits(&catalog(&new), &catalog(&new).branches()), ["abX", "abcd"]);
}

#[test]
fn moving_a_file_aside_again_keeps_its_complete_copy() {
    let (mut store, _, _dir) = backed_up_store();
    let first = store.clone();
    let states = store.run("abc");
    let path = catalog(&store).journals.pop().expect("a journal").path;
    let complete = std::fs::read(&path).expect("a file");
    let aside = store.dir.join("aside");

    for earlier in [&states[1], &states[0], &first] {
        crate::journal::move_aside(&path, &aside, &earlier.history).expect("a file");
        assert_eq!(std::fs::read(&aside).expect("a file"), complete);
    }
    assert!(!path.exists());
}

#[test]
fn history_is_followed_beyond_the_checkpoints_of_one_file() {
    let (mut store, _, _dir) = backed_up_store();
    for _ in 0..110 {
        store.run("");
    }
    store.run("a");

    let mut catalog = catalog(&store);
    assert_eq!(commits(&catalog, &catalog.branches()), ["a"]);
    store.history.checkpoints.truncate(2);
    assert!(catalog.retain_ancestors("ab", store.history).is_empty());
}

#[test]
fn opaque_backup_is_neither_an_ancestor_nor_of_another_history() {
    let (mut store, _, _dir) = backed_up_store();
    let newest = store.back_up();
    let mut catalog = catalog(&store);
    let header = &mut catalog.backups[1].header;
    (header.store_version, header.checkpoint) = (header.store_version - 1, None);

    assert!(catalog.retain_ancestors("ab", store.history).is_empty());
    let paths: Vec<_> = catalog.backups.into_iter().map(|backup| backup.path).collect();
    assert_eq!(paths, [newest]);
}

#[test]
fn backup_of_an_earlier_format_is_left_out_but_one_of_a_later_format_is_unreadable() {
    let (store, _, _dir) = backed_up_store();
    for format in [1, 3] {
        let path = store.dir.join(format!("postern-{format}.backup"));
        std::fs::write(path, format!("postern backup {format}\n")).expect("a file");
    }

    let BackupCatalog { backups, unreadable, .. } = catalog(&store);

    let [(path, FormatError::Unknown)] = &unreadable[..] else { panic!("{unreadable:?}") };
    assert_eq!((backups.len(), path), (1, &store.dir.join("postern-3.backup")));
}

#[test]
fn backup_with_an_unreadable_history_is_not_passed_over() {
    let (mut store, _, _dir) = backed_up_store();
    let newest = store.back_up();
    catalog(&store).journals.iter().for_each(|file| std::fs::remove_file(&file.path).expect("a file"));
    let bytes = std::fs::read(&newest).expect("a file");
    std::fs::write(&newest, &bytes[..bytes.len() - 100]).expect("a file");

    let [branch] = &catalog(&store).branches()[..] else { panic!("one history") };
    assert_eq!((&branch.backups[0].path, branch.backups.len()), (&newest, 2));
}

#[test]
fn commits_with_nothing_to_replay_are_merged_and_still_witnessed() {
    let (mut store, _, _dir) = backed_up_store();
    let states = store.run(&format!("a{0}b{0}", ".".repeat(1_000)));

    let catalog = catalog(&store);
    assert_eq!(commits(&catalog, &catalog.branches()), ["ab"]);
    let path = &catalog.journals.last().expect("a journal").path;
    assert!(path.metadata().expect("a file").len() < 20_000);

    let (file, _) = read_witnesses(path, true, &sealer()).expect("a journal");
    assert_eq!([2_000, 2_001].map(|index| states[index].history.lacks(&file).len()), [1, 0]);
}
