//! A model of two instances on a real Redis that crashes: their verdict is compared with what was really lost.

use std::collections::BTreeSet;

use fastrand::Rng;
use postern_core::engine::Loss;
use postern_core::model::Secret;
use postern_core::port::{Class, Clock as _, Commit, Durability, Expect, Key, Order, Write};
use postern_identity::audit::pending_range;
use postern_maintenance::{class_of, current_stamp, version_key};
use postern_platform::{SystemClock, SystemEntropy};
use postern_store::{OpenStore, RedisSettings, StoreConfig};
use testkit::redis::RedisServer;
use testkit::wait::until;

async fn open(server: &RedisServer) -> OpenStore {
    let url: Secret<String> = server.url().into();
    let config = StoreConfig { data_dir: "unused".as_ref(), redis_url: Some(&url), redis: &RedisSettings::default() };
    let store = config.open().await.expect("a store");
    store.set_fence(&version_key(), current_stamp());
    store.set_classifier(class_of);
    store
}

/// Makes a commit of this class. Bookkeeping is either an audit event or a deferred change to an account.
async fn commit(store: &OpenStore, class: Option<Class>, rng: &mut Rng) {
    let (store, now) = (store.store(), SystemClock.now());
    let account = Key::new(Key::identity_slot("ada"), "user");
    let (key, durability) = match class {
        Some(Class::Access) => (account, Durability::Immediate),
        Some(Class::Vault) => (Key::new("ada", "vault"), Durability::Immediate),
        Some(Class::Quorum) => (Key::new("root", "quorum"), Durability::Immediate),
        Some(Class::Code) => (Key::new("used", "mail-code/prove"), Durability::Immediate),
        None if rng.bool() => (account, Durability::Deferred),
        None => (Key::new(Key::identity_slot("audit"), "pending"), Durability::Immediate),
    };
    let write = Write::new(key.clone(), Expect::Anything, vec![1], None);
    assert!(store.commit(Commit { durability, ..write.into() }, now).await.expect("a store").is_done());
    if class == Some(Class::Code) {
        assert!(store.take(&key, now).await.expect("a store").is_some());
    }
}

async fn poll(store: &OpenStore) -> Option<Loss> {
    let index = pending_range(Order::Ascending, None, 1);
    let loss = store.poll(&version_key(), &index, SystemClock.now()).await.expect("a store").loss;
    // Let the task run that takes the polled commits as witnesses.
    tokio::task::yield_now().await;
    loss
}

async fn run(seed: u64) {
    let rng = &mut Rng::with_seed(seed);
    let mut server = RedisServer::start();
    let mut instances = [open(&server).await, open(&server).await];
    let waiting_code = Key::new("waiting", "mail-code/sign-in");
    // The classes of the commits since the last snapshot, and of those that were lost and not accepted.
    let (mut unsaved, mut lost) = (BTreeSet::new(), BTreeSet::new());
    commit(&instances[0], Some(Class::Access), rng).await;
    assert_eq!(server.cli(&["save"]), "OK");

    for step in 0..40 {
        let class = [None, None, Some(Class::Code), Some(Class::Quorum), Some(Class::Vault), Some(Class::Access)];
        let (class, index, now) = (class[rng.usize(..6)], rng.usize(..2), SystemClock.now());
        let store = instances[index].store();
        match rng.u8(..10) {
            0..=2 => {
                commit(&instances[index], class, rng).await;
                unsaved.extend(class);
            }
            // A command, whose process ends at once.
            3 => {
                commit(&open(&server).await, class, rng).await;
                unsaved.extend(class);
            }
            4 => instances[index] = open(&server).await,
            5 | 6 => {
                store.put(waiting_code.clone(), vec![1], None, now).await.expect("a store");
                assert_eq!(server.cli(&["save"]), "OK");
                unsaved.clear();
            }
            7 | 8 => {
                server.stop();
                server.start_again();
                for instance in &instances {
                    until("Redis is back", async || instance.store().ping().await.is_ok()).await;
                }
                let has_lost = !unsaved.is_empty();
                lost.append(&mut unsaved);

                // New commits reuse the lost numbers, before any instance has looked.
                for _ in 0..rng.u8(..4) {
                    commit(&instances[index], class, rng).await;
                    unsaved.extend(class);
                }
                let is_open = instances[index].unless_closed(async {}).await.is_some();
                assert_eq!(is_open, !lost.contains(&Class::Access), "seed {seed}, step {step}");
                assert!(!has_lost || store.load(&waiting_code, now).await.expect("a store").is_none());
            }
            _ => {
                Loss::accept(&*store, &SystemEntropy, now).await.expect("a store");
                commit(&instances[index], class, rng).await;
                assert_eq!(server.cli(&["save"]), "OK");
                (unsaved, lost) = Default::default();
            }
        }

        // The first poll after a checkpoint compares, and the last one reads what the other instance has recorded.
        for instance in [&instances, &instances].into_iter().flatten() {
            poll(instance).await;
        }
        for instance in &instances {
            let verdict = poll(instance).await.unwrap_or_default();
            let classes: BTreeSet<_> = verdict.lost.iter().map(|witness| witness.class).collect();
            assert_eq!(classes, lost, "seed {seed}, step {step}");
            assert_eq!(instance.unless_closed(async {}).await.is_none(), lost.contains(&Class::Access));
        }
    }
}

mod slow {
    #[tokio::test]
    async fn verdict_of_two_instances_names_exactly_the_lost_classes() {
        for seed in 0..4 {
            Box::pin(super::run(seed)).await;
        }
    }
}
