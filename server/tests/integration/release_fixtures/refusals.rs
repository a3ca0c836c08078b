//! An old store that cannot be upgraded gets a clear refusal, and stays unchanged.

use std::fs;

use postern_core::port::{Key, PORTAL_SLOT};
use postern_maintenance::STORE_VERSION;
use redb::{Database, ReadableTable as _};

use super::contents::{Contents, ROWS};
use super::fixture::StoreKind::{Embedded, Redis, RedisCluster};
use super::fixture::{BACKUP_FILE, DATABASE_FILE, Fixture, StoreKind};
use super::installation::Installation;
use super::verify::{Source, verify};

pub const NEEDS_UPGRADE: &str = "run `postern upgrade`";

/// The oldest and the newest version of each store. They differ in the layout of the file, or in the names of keys.
const STORES: [(u32, StoreKind); 4] = [(1, Embedded), (12, Embedded), (1, Redis), (12, Redis)];

/// The length of the expiry and the revision, which precede a record in Redis and in the first layout of the file.
const HEADER_LEN: usize = 16;

pub async fn assert_refused_unchanged(portal: &Installation, args: &[&str], reason: &str) {
    let before = Contents::raw(portal).await;

    portal.assert_refuses(args, reason);

    Contents::raw(portal).await.assert_same_as(&before, &format!("after {args:?} was refused"));
}

/// A start does not upgrade Redis, so it may leave the diagnosis to `upgrade`.
async fn assert_not_upgraded(portal: &Installation, reason: &str) {
    assert_refused_unchanged(portal, &["upgrade"], reason).await;
    let defers = portal.redis.is_some() && portal.refusal(&["serve"]).contains(NEEDS_UPGRADE);
    assert_refused_unchanged(portal, &["serve"], if defers { NEEDS_UPGRADE } else { reason }).await;
}

/// Replaces or removes one of the portal's own records, in the form of the store's version.
async fn edit(portal: &Installation, version: u32, name: &str, value: Option<&str>) {
    match &portal.redis {
        Some(redis) => {
            let key = redis_key(version, name);
            let replace =
                format!("redis.call('set', KEYS[1], redis.call('get', KEYS[1]):sub(1, {HEADER_LEN}) .. ARGV[1])");
            match value {
                Some(value) => assert_eq!(redis.cli(&["eval", &replace, "1", &key, value]), ""),
                None => assert_eq!(redis.cli(&["del", &key]), "1"),
            }
        }
        None if version <= 3 => edit_first_layout(portal, name, value),
        None => {
            let (store, key, now) = (portal.process.store().await, Key::new(PORTAL_SLOT, name), portal.timestamp());
            match value {
                Some(value) => store.put(key, value.into(), None, now).await.expect("a store"),
                None => assert!(store.remove(&key, now).await.expect("a store")),
            }
        }
    }
}

fn redis_key(version: u32, name: &str) -> String {
    let slot = if version <= 10 { "{postern}" } else { "{identity}/~postern" };
    format!("postern:{slot}:r:{name}")
}

fn edit_first_layout(portal: &Installation, name: &str, value: Option<&str>) {
    let key = [b"r", &(PORTAL_SLOT.len() as u64).to_be_bytes()[..], PORTAL_SLOT.as_bytes(), name.as_bytes()].concat();
    let database = Database::open(portal.path(DATABASE_FILE)).expect("a database");
    let transaction = database.begin_write().expect("a database");
    let mut rows = transaction.open_table(ROWS).expect("a table");

    let header = rows.get(&key[..]).expect("a table").expect("a record").value()[..HEADER_LEN].to_vec();
    match value {
        Some(value) => rows.insert(&key[..], &[&header, value.as_bytes()].concat()[..]).expect("a table"),
        None => rows.remove(&key[..]).expect("a table"),
    };
    drop(rows);
    transaction.commit().expect("a database");
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_version_is_refused() {
    for (version, store) in STORES {
        let portal = Installation::of_version(version, store).await;
        for stamp in ["2", "99", "garbage"] {
            println!("{store:?} of version {version} with the stamp {stamp}");
            edit(&portal, version, "version", Some(stamp)).await;
            assert_not_upgraded(&portal, "install the version of Postern").await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn moved_or_half_restored_store_is_refused() {
    // The first releases wrote these states without a version. The message then quotes the stamp.
    for (version, store, stamp, reason) in [
        (3, Embedded, "moved", "\"moved\""),
        (3, Embedded, "restoring", "\"restoring\""),
        (5, Redis, "moved", "\"moved\""),
        (5, Redis, "restoring", "\"restoring\""),
        (10, Redis, "moved 10", "moved"),
        (10, Redis, "restoring 10", "restoring"),
        (12, Embedded, "moved 12", "was moved"),
        (12, Redis, "restoring 12", "a restore of the store"),
    ] {
        let portal = Installation::of_version(version, store).await;
        edit(&portal, version, "version", Some(stamp)).await;
        assert_not_upgraded(&portal, reason).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_master_key_is_refused() {
    for (version, store) in STORES {
        let mut portal = Installation::of_version(version, store).await;
        portal.process.set("POSTERN_MASTER_KEY", "q3Zl0m1T8vXc5RkJ7aYb2NwE9uHs4DfG6pLiOxVtCzM=");
        assert_not_upgraded(&portal, "master_key does not decrypt").await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_without_its_lookup_key_is_refused() {
    for (version, store) in STORES {
        let portal = Installation::of_version(version, store).await;
        edit(&portal, version, "lookup-key", None).await;
        assert_not_upgraded(&portal, "restore it from a backup").await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn damaged_file_of_the_first_layout_is_refused() {
    const PAGE: usize = 4096;
    let portal = Installation::of_version(1, Embedded).await;
    let path = portal.path(DATABASE_FILE);
    let intact = fs::read(&path).expect("a store");

    let truncated = intact[..intact.len() / 2].to_vec();
    let mut garbled = intact;
    let mut random = fastrand::Rng::with_seed(1);
    garbled.chunks_mut(PAGE).skip(1).step_by(3).for_each(|page| random.fill(page));

    for damaged in [truncated, garbled] {
        fs::write(&path, &damaged).expect("a writable file");
        for command in ["serve", "upgrade"] {
            portal.assert_refuses(&[command], "damaged");
            // redb writes to the first page whenever it opens a file.
            assert!(fs::read(&path).expect("a store")[PAGE..] == damaged[PAGE..], "{command} has changed the file");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn other_commands_ask_for_the_upgrade() {
    for (version, store) in STORES.into_iter().chain([(10, Redis)]) {
        let portal = Installation::of_version(version, store).await;
        Fixture::of(12, store).unpack(BACKUP_FILE, &portal.path(BACKUP_FILE));

        for args in [&["accounts", "list"][..], &["backup", "new.backup"], &["audit", "verify"]] {
            assert_refused_unchanged(&portal, args, NEEDS_UPGRADE).await;
        }
        // Only an empty store takes a backup without `--replace`.
        assert_refused_unchanged(&portal, &["restore", BACKUP_FILE], "").await;
        assert_refused_unchanged(&portal, &["restore", "--replace", BACKUP_FILE], NEEDS_UPGRADE).await;
        if store == Redis {
            assert_refused_unchanged(&portal, &["serve"], NEEDS_UPGRADE).await;
        }
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn redis_to_which_an_old_release_has_returned_is_refused() {
        for store in [Redis, RedisCluster] {
            let portal = Installation::of_version(7, store).await;
            portal.run(&["upgrade"]);

            edit(&portal, 7, "version", Some("7")).await;

            assert_not_upgraded(&portal, "key names of two versions").await;
        }
    }

    /// Raises the limit in steps, so that Redis fills up at different points of the upgrade.
    #[tokio::test(flavor = "multi_thread")]
    async fn full_redis_keeps_its_old_data_and_is_upgraded_once_it_has_room() {
        const STEP: u64 = 64 * 1024;
        let fixture = Fixture::of(5, Redis);
        let portal = Installation::with_store(&fixture, Redis).await;
        let redis = portal.redis();
        let stamp = redis_key(5, "version");
        let mut old_data = Contents::raw(&portal).await;
        // The backup before the upgrade adds a checkpoint.
        old_data.0.retain(|key, _| *key != stamp && !key.ends_with(":checkpoints"));

        let info = redis.cli(&["info", "memory"]);
        let used = info.lines().find_map(|line| line.strip_prefix("used_memory:")).expect("a line");
        let mut limit: u64 = used.trim().parse().expect("a number");
        loop {
            assert_eq!(redis.cli(&["config", "set", "maxmemory", &limit.to_string()]), "OK");
            let output = portal.try_run(&["upgrade"]);
            if output.status.success() {
                break;
            }

            assert!(String::from_utf8_lossy(&output.stderr).contains("memory"), "{output:?}");
            // From the stamp `migrated` on, the redo log has the data, and the old keys make room for the new ones.
            let new_stamp =
                redis.cli(&["getrange", &redis_key(STORE_VERSION, "version"), &HEADER_LEN.to_string(), "-1"]);
            if !new_stamp.ends_with(&STORE_VERSION.to_string()) {
                let mut found = Contents::raw(&portal).await;
                found.0.retain(|key, _| old_data.0.contains_key(key));
                found.assert_same_as(&old_data, &format!("with a limit of {limit}"));
            }
            assert!(portal.backups_before_upgrade().len() <= 1, "refused upgrades fill the disk");
            limit += STEP;
        }

        assert!(redis.cli(&["info", "errorstats"]).contains("errorstat_OOM"), "Redis has never refused a write");
        assert_eq!(redis.cli(&["config", "set", "maxmemory", "0"]), "OK");
        verify(portal, &fixture, Source::Store).await;
    }
}
