//! Whatever any version of Postern has stored must open, whole, in this one.
//!
//! `release_fixtures/vN` has what the binary of store version N wrote, and the README there says what that is. To add
//! the folder of the current version, run this command, and then add the version to the list at the end of this file:
//! `SAVE_RELEASE_FIXTURES=1 cargo test --workspace --test integration release_fixtures::slow::current`.

mod contents;
mod fixture;
mod generate;
mod installation;
mod interrupted;
mod manifest;
mod mfa_api;
mod organisation;
mod redis;
mod refusals;
mod revocations;
mod short_lived;
mod sign_in;
mod upgrade;
mod verify;

use std::fs;

use postern_maintenance::STORE_VERSION;

use self::fixture::{BACKUP_FILE, BACKUP_FOLDER, Fixture, StoreKind};
use self::installation::Installation;
use self::verify::{Source, verify};

/// The embedded store is upgraded by the start, and Redis by a command.
async fn verify_store(fixture: &Fixture, store: StoreKind) {
    let portal = Installation::with_store(fixture, store).await;
    if store != StoreKind::Embedded {
        portal.run(&["upgrade"]);
    }
    verify(portal, fixture, Source::Store).await;
}

/// Restores `backup`, which is the fixture's backup file or its backup folder, a day after it was made.
async fn verify_restore(fixture: &Fixture, backup: &str, store: StoreKind) {
    let mut portal = Installation::empty(fixture, store).await;
    fixture.unpack(backup, &portal.path(backup));
    portal.advance(24 * 60 * 60);
    portal.run(&["restore", backup]);
    verify(portal, fixture, Source::Backup).await;
}

mod slow {
    use super::StoreKind::{Embedded, Redis, RedisCluster};
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn current_version_generates_fixtures_that_open() {
        let generated = tempfile::tempdir().expect("a directory");
        let mut folder = generated.path().to_owned();
        if std::env::var_os("SAVE_RELEASE_FIXTURES").is_some() {
            folder = fixture::path(&format!("v{STORE_VERSION}"));
            fs::create_dir(&folder).expect("this version has no fixtures yet");
        }

        for store in [Embedded, Redis] {
            let fixture = generate::generate(&folder.join(store.folder()), store).await;
            verify_store(&fixture, store).await;
            verify_restore(&fixture, BACKUP_FOLDER, store).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn backup_of_a_store_that_0_2_0_has_converted_is_restored_to_a_redis_cluster() {
        verify_restore(&Fixture::upgraded_by_0_6_0(), "old.backup", RedisCluster).await;
    }

    /// Defines a module with the tests of each version. Those of the two stores are always there.
    macro_rules! versions {
        ($($module:ident = $version:literal: $($extra:ident),*;)*) => {$(
            mod $module {
                use super::*;

                test!(embedded_store, verify_store(&Fixture::of($version, Embedded), Embedded));
                test!(redis, verify_store(&Fixture::of($version, Redis), Redis));
                $($extra!($version);)*
            }
        )*};
    }

    macro_rules! test {
        ($name:ident, $body:expr) => {
            #[tokio::test(flavor = "multi_thread")]
            async fn $name() {
                $body.await;
            }
        };
    }

    /// For the last release, and for each layout of the stores. The steps run on a copy, so a kill cannot tell them apart.
    macro_rules! kills {
        ($version:literal) => {
            test!(killed_upgrade_of_embedded_store, interrupted::verify_kills($version, Embedded));
            test!(killed_upgrade_of_redis, interrupted::verify_kills($version, Redis));
        };
    }

    /// Both stores have the same backup format, so each provides one kind of backup, which is restored to the other.
    macro_rules! backups {
        ($version:literal) => {
            test!(backup, verify_restore(&Fixture::of($version, Redis), BACKUP_FILE, Embedded));
            test!(backup_and_journal, verify_restore(&Fixture::of($version, Embedded), BACKUP_FOLDER, Redis));
        };
    }

    macro_rules! redis_journal {
        ($version:literal) => {
            test!(journal_of_redis, verify_restore(&Fixture::of($version, Redis), BACKUP_FOLDER, Embedded));
        };
    }

    macro_rules! cluster {
        ($version:literal) => {
            test!(redis_cluster, verify_store(&Fixture::of($version, Redis), RedisCluster));
        };
    }

    versions! {
        v1 = 1: kills;
        v3 = 3: backups;
        v5 = 5: kills, backups, cluster;
        v7 = 7: backups;
        v8 = 8: backups;
        v9 = 9: backups;
        v10 = 10: kills, backups, cluster;
        v11 = 11: backups;
        v12 = 12: kills, backups, cluster;
        v13 = 13: backups, redis_journal;
        v14 = 14: kills, backups, cluster, redis_journal;
        v15 = 15: backups, redis_journal;
    }
}
