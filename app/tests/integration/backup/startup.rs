//! Startup and readiness checks of the store identity and master keys.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::sync::Arc;
use std::time::Duration;

use postern_core::port::{Expect, Key, Store, Write};
use postern_maintenance::{NotReady, OpenError, STORE_VERSION};
use postern_testing::{ManualClock, MemoryStore};

use crate::harness::{ADA, Options, ResultExt, TestApp, concurrently, masters};

/// A store that persists across restarts.
#[derive(Clone, Default)]
struct Deployment {
    store: Arc<MemoryStore>,
    clock: Arc<ManualClock>,
}

impl Deployment {
    fn options(&self, keys: &[u8], seed: u64) -> Options {
        Options {
            store: self.store.clone(),
            clock: self.clock.clone(),
            masters: masters(keys),
            seed,
            ..Options::default()
        }
    }

    /// Starts an instance with a new random seed.
    async fn start_with(&self, keys: &[u8]) -> Result<TestApp, OpenError> {
        let seed = self.store.calls() + 100;
        TestApp::try_start(self.options(keys, seed)).await
    }

    async fn record(&self, name: &str) -> Option<Vec<u8>> {
        let now = postern_core::port::Clock::now(&*self.clock);
        let key = Key::new("postern", name);
        self.store.load(&key, now).await.expect("a store").map(|stored| stored.value)
    }

    async fn put(&self, name: &str, value: &[u8]) {
        let now = postern_core::port::Clock::now(&*self.clock);
        let write = Write::new(Key::new("postern", name), Expect::Anything, value.to_vec(), None);
        assert!(self.store.write(write, now).await.expect("a store").is_done());
    }
}

#[tokio::test]
async fn empty_store_is_initialised_and_reopens_with_same_master_key() {
    let deployment = Deployment::default();
    let app = deployment.start_with(&[1]).await.expect("open");

    assert_eq!(deployment.record("version").await.as_deref(), Some(STORE_VERSION.to_string().as_bytes()));

    let ada = app.visitor().await;
    let phone = ada.enrol_totp().await;
    let records = (deployment.record("canary").await, deployment.record("lookup-key").await);
    let again = deployment.start_with(&[1]).await.expect("open");
    ada.via(&again).submit_current_totp(&phone).await.done();
    assert_eq!(
        (deployment.record("canary").await, deployment.record("lookup-key").await),
        records,
        "nothing is made twice"
    );
}

#[tokio::test]
async fn wrong_or_missing_master_key_fails_startup_without_modifying_store() {
    let deployment = Deployment::default();
    deployment.start_with(&[1]).await.expect("open");
    let records = deployment.identity().await;

    assert!(matches!(deployment.start_with(&[2]).await.err(), Some(OpenError::WrongMasterKey)));
    assert!(matches!(deployment.start_with(&[2, 3]).await.err(), Some(OpenError::WrongMasterKey)));
    assert!(matches!(deployment.start_with(&[]).await.err(), Some(OpenError::NoMasterKey)));
    assert_eq!(deployment.identity().await, records);

    deployment.start_with(&[1]).await.expect("open");
    assert_eq!(deployment.record("version").await.as_deref(), Some(STORE_VERSION.to_string().as_bytes()));
}

#[tokio::test]
async fn new_master_key_encrypts_but_old_key_is_required_until_rotation() {
    let deployment = Deployment::default();
    let first = deployment.start_with(&[1]).await.expect("open");
    let ada = first.visitor().await;
    let phone = ada.enrol_totp().await;
    ada.request_code(ADA).await.done();
    let email_code = ada.emailed_code().await;
    let before = (deployment.record("canary").await, deployment.record("lookup-key").await);

    let both = deployment.start_with(&[2, 1]).await.expect("open");
    let after = (deployment.record("canary").await, deployment.record("lookup-key").await);
    assert!(before.0 != after.0 && before.1 != after.1, "identity records are resealed");
    ada.via(&both).submit_current_totp(&phone).await.done();
    ada.via(&both).submit_email_code(&email_code).await.done();

    let newest_alone = deployment.start_with(&[2]).await.err();
    assert!(
        matches!(newest_alone, Some(OpenError::MasterKeyMissing { .. })),
        "records are left that the older key sealed"
    );
    assert!(matches!(deployment.start_with(&[1]).await.err(), Some(OpenError::WrongMasterKey)));
}

#[tokio::test]
async fn store_that_is_not_fully_upgraded_fails_startup() {
    for version in ["1", "12", "upgrading 12", &*format!("migrated {STORE_VERSION}")] {
        let deployment = Deployment::default();
        deployment.start_with(&[1]).await.expect("open");
        deployment.put("version", version.as_bytes()).await;
        assert!(matches!(deployment.start_with(&[1]).await.err(), Some(OpenError::NeedsUpgrade)), "{version}");
    }
}

#[tokio::test]
async fn undoing_a_move_keeps_the_version_of_the_data() {
    let app = crate::harness::TestApp::open().await;
    let key = postern_maintenance::version_key();
    for (moved, reopened) in [("moved 11", "11"), ("moved 99", "99")] {
        app.store.put(key.clone(), moved.into(), None, app.now()).await.expect("a store");

        postern_backup::undo_move(&*app.store, app.now()).await.expect("a store");

        let stamp = app.store.load(&key, app.now()).await.expect("a store").expect("a stamp");
        assert_eq!(stamp.value, reopened.as_bytes());
    }
}

#[tokio::test]
async fn unsupported_store_version_fails_startup() {
    for version in
        [&*(STORE_VERSION + 1).to_string(), &*format!("upgrading {STORE_VERSION}"), "moved 99", "two", "", "-1"]
    {
        let deployment = Deployment::default();
        deployment.start_with(&[1]).await.expect("open");
        deployment.put("version", version.as_bytes()).await;

        match deployment.start_with(&[1]).await.err() {
            Some(OpenError::UnsupportedVersion(reported)) => assert_eq!(reported, version),
            other => panic!("{version:?}: {other:?}"),
        }
    }
}

#[tokio::test]
async fn corrupt_canary_or_lookup_key_fails_startup() {
    for name in ["canary", "lookup-key"] {
        let deployment = Deployment::default();
        deployment.start_with(&[1]).await.expect("open");
        let mut damaged = deployment.record(name).await.expect("a record");
        damaged[30] ^= 1;

        deployment.put(name, &damaged).await;

        assert!(matches!(deployment.start_with(&[1]).await.err(), Some(OpenError::WrongMasterKey)), "{name}");
    }
}

#[tokio::test]
async fn concurrent_first_startups_agree_on_lookup_key() {
    for seed in 0..30 {
        let deployment = Deployment::default();
        let app = |seed| TestApp::try_start(deployment.options(&[1], seed));
        let (first, second) = tokio::join!(app(seed), app(100 + seed));
        let first = first.expect("open");
        let second = second.expect("open");
        let ada = first.visitor().await;

        ada.request_code(ADA).await.done();

        ada.via(&second).submit_email_code(&ada.emailed_code().await).await.done();
    }
}

#[tokio::test]
async fn concurrent_startups_with_new_master_key_both_succeed() {
    let deployment = Deployment::default();
    deployment.start_with(&[1]).await.expect("open");
    let instances = concurrently((0..2).map(|n| TestApp::start(deployment.options(&[2, 1], 100 + n)))).await;
    assert_eq!(instances.len(), 2);
    deployment.start_with(&[2, 1]).await.expect("open");
}

const IDENTITY: [&str; 3] = ["version", "canary", "lookup-key"];

impl Deployment {
    async fn delete(&self, name: &str) {
        let now = postern_core::port::Clock::now(&*self.clock);
        assert!(self.store.remove(&Key::new("postern", name), now).await.expect("a store"));
    }

    async fn identity(&self) -> Vec<Option<Vec<u8>>> {
        let [version, canary, lookup] = IDENTITY.map(|name| self.record(name));
        vec![version.await, canary.await, lookup.await]
    }
}

#[tokio::test]
async fn missing_identity_record_fails_startup_without_reinitialising_store() {
    for lost in [&IDENTITY[..1], &IDENTITY[1..2], &IDENTITY[2..], &IDENTITY[..]] {
        let deployment = Deployment::default();
        let app = deployment.start_with(&[1]).await.expect("open");
        app.visitor().await.enrol_totp().await;
        for name in lost {
            deployment.delete(name).await;
        }
        let before = deployment.identity().await;

        for keys in [&[1][..], &[9]] {
            let refusal = deployment.start_with(keys).await.err();
            assert!(matches!(&refusal, Some(OpenError::IdentityLost(name)) if name == lost[0]), "{refusal:?}");
        }
        assert_eq!(deployment.identity().await, before, "nothing was made");
    }
}

#[tokio::test]
async fn interrupted_initialisation_completes_on_next_startup() {
    for lost in [&IDENTITY[1..], &IDENTITY[2..]] {
        let deployment = Deployment::default();
        deployment.start_with(&[1]).await.expect("open");

        for name in lost {
            deployment.delete(name).await;
        }

        deployment.start_with(&[1]).await.expect("open");
    }
}

#[tokio::test]
async fn wiped_store_has_identity_records_rewritten_and_fails_readiness_for_a_minute() {
    let deployment = Deployment::default();
    let app = deployment.start_with(&[1]).await.expect("open");
    assert_eq!(app.portal.maintenance.check_readiness().await, Ok(()));
    let before = deployment.identity().await;

    deployment.store.restore_snapshot(&MemoryStore::default().snapshot());
    assert_eq!(app.portal.maintenance.check_readiness().await, Err(NotReady::StoreEmptied));
    assert_eq!(deployment.identity().await, before, "what was in memory was put back");

    app.advance(Duration::from_secs(59));
    assert_eq!(app.portal.maintenance.check_readiness().await, Err(NotReady::StoreEmptied));

    app.advance(Duration::from_secs(1));
    assert_eq!(app.portal.maintenance.check_readiness().await, Ok(()));
    deployment.start_with(&[1]).await.expect("with the same key");
}

#[tokio::test]
async fn swapped_store_fails_readiness() {
    let deployment = Deployment::default();
    let other = Deployment::default();
    let app = deployment.start_with(&[1]).await.expect("open");
    let before = deployment.store.snapshot();

    // The RNG seed depends on the store's call count, so this extra read yields a different store ID.
    other.record("version").await;
    other.start_with(&[1]).await.expect("open");

    deployment.store.restore_snapshot(&other.store.snapshot());
    assert_eq!(app.portal.maintenance.check_readiness().await, Err(NotReady::OtherStore));

    deployment.store.restore_snapshot(&before);
    assert_eq!(app.portal.maintenance.check_readiness().await, Ok(()));

    deployment.put("version", b"99").await;
    assert_eq!(app.portal.maintenance.check_readiness().await, Err(NotReady::NewerStore));
}

#[tokio::test]
async fn unwritable_store_fails_readiness() {
    let deployment = Deployment::default();
    let app = deployment.start_with(&[1]).await.expect("open");

    // The ping and the read succeed; the write fails.
    deployment.store.fail_after(2);
    assert!(matches!(app.portal.maintenance.check_readiness().await, Err(NotReady::Store(_))));
    deployment.store.set_down(false);
    assert_eq!(app.portal.maintenance.check_readiness().await, Ok(()));
    let stored = deployment.store.records().into_iter().filter(|(key, _)| key.name().contains("probe"));
    assert_eq!(stored.count(), 0, "a probe leaves nothing behind");
}

#[tokio::test]
async fn reencrypting_identity_records_keeps_other_instance_ready() {
    let deployment = Deployment::default();
    let both = deployment.start_with(&[2, 1]).await.expect("open");
    let old = TestApp::try_start(deployment.options(&[1, 2], 7)).await.expect("open");
    assert_eq!(old.portal.maintenance.check_readiness().await, Ok(()));
    assert_eq!(both.portal.maintenance.check_readiness().await, Ok(()));
}

#[tokio::test]
async fn store_outage_at_startup_is_reported_as_store_error() {
    let deployment = Deployment::default();
    deployment.store.set_down(true);
    assert!(matches!(deployment.start_with(&[1]).await.err(), Some(OpenError::Store(_))));
}
