//! Migrations give the same result on a backup and on a store, wherever the upgrade is interrupted.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::collections::BTreeMap;
use std::error::Error;
use std::sync::Arc;

use futures::TryStreamExt as _;
use postern_backup::{Dataset, MIGRATIONS, Migration, OpenError, STORE_VERSION, Step, Upgrade, version_key};
use postern_core::engine::{InternalError, KIB, RecordKey, records};
use postern_core::model::{QuorumId, Secret, Timestamp, User};
use postern_core::port::{Key, PORTAL_SLOT, Store as _, StoredValue};
use postern_core::rules::settling::Settling;
use postern_core::seal::Sealer;
use postern_identity::accounts::{address_of, tables};
use postern_testing::{MemoryStore, SeededEntropy};
use serde_json::json;

use crate::harness::restore::scratch;
use crate::harness::{ADA, TestApp, masters};

/// An example migration of made-up "rule" records. Its first step replaces the email address in each rule with the slot
/// of that account, and its second step moves a rule to another key.
const EXAMPLE: &[Migration] = &[Migration {
    from: STORE_VERSION - 1,
    release: "0.0.0",
    steps: &[
        Step { uses: |key| is_rule(key) || is_user(key), apply: resolve_addresses },
        Step { uses: is_rule, apply: move_old_rule },
    ],
}];

const EXPIRES_AT: Timestamp = Timestamp::from_secs(4_000_000_000);

fn rule(slot: &str) -> RecordKey<String> {
    RecordKey::new(slot, "rule", KIB)
}

fn is_rule(key: &Key) -> bool {
    key.name() == "rule"
}

fn is_user(key: &Key) -> bool {
    key.name() == tables::USER
}

fn resolve_addresses(data: &Dataset<'_>) -> Result<(), InternalError> {
    let mut slots = BTreeMap::new();
    for (key, user) in data.read::<User>(is_user)? {
        slots.extend(address_of(&user)?.map(|address| (address.normalized(), key.slot().to_owned())));
    }

    for (key, member) in data.read::<String>(is_rule)? {
        if let Some(slot) = slots.get(&member.to_lowercase()) {
            data.put(&rule(key.slot()), slot)?;
        }
    }
    Ok(())
}

fn move_old_rule(data: &Dataset<'_>) -> Result<(), InternalError> {
    for (key, member) in data.read::<String>(|key| key.slot() == "old")? {
        data.put(&rule("renamed"), &member)?;
        data.remove(&key)?;
    }
    Ok(())
}

/// The example rules, keyed by their slot. A rule that cannot be decrypted is `None`.
type Rules = BTreeMap<String, Option<String>>;

fn rules(store: &MemoryStore) -> Rules {
    let sealer = Sealer::with_key(&Secret::new([1; 32]));
    let rules = store.records().into_iter().filter(|(key, _)| is_rule(key));
    rules.map(|(key, value)| (key.slot().to_owned(), records::open(&sealer, &key, &value).ok())).collect()
}

/// Returns a portal whose store has the previous version, and the rules that it must have after the upgrade.
async fn outdated() -> (TestApp, Rules) {
    let app = TestApp::open().await;
    let ada = tables::user(app.account(ADA).await.context.session.user).slot().to_owned();
    for (slot, expires_at) in [("old", None), ("expiring", Some(EXPIRES_AT))] {
        app.portal.backend.records.put(&rule(slot), &ADA.to_owned(), expires_at, app.now()).await.expect("a store");
    }
    app.store.put(rule("damaged").untyped(), vec![0], None, app.now()).await.expect("a store");
    app.store.put(version_key(), EXAMPLE[0].from.to_string().into(), None, app.now()).await.expect("a store");

    let expected = [("renamed", Some(ada.clone())), ("expiring", Some(ada)), ("damaged", None)];
    (app, expected.map(|(slot, member)| (slot.to_owned(), member)).into())
}

async fn find(store: &MemoryStore, now: Timestamp) -> Result<Upgrade<'_>, OpenError> {
    let found = Upgrade::find(store, EXAMPLE, &masters(&[1]), None, Arc::new(SeededEntropy::new(9)), now).await?;
    Ok(found.expect("an outdated store"))
}

async fn upgrade(store: &MemoryStore, now: Timestamp) -> Result<(), Box<dyn Error>> {
    let mut upgrade = find(store, now).await?;
    upgrade.begin().await?;
    Ok(upgrade.finish(&scratch()).await?)
}

#[test]
fn migrations_lead_from_0_6_0_to_this_version_without_a_gap() {
    assert!(MIGRATIONS.iter().map(|migration| migration.from).eq(11..STORE_VERSION));
}

#[tokio::test]
async fn upgrade_that_is_interrupted_at_any_call_keeps_the_store_closed_and_can_be_repeated() {
    let (app, expected) = Box::pin(outdated()).await;
    let snapshot = app.store.snapshot();
    let before = rules(&app.store);
    let mut half_migrated = 0;

    for calls in 0..100 {
        app.store.restore_snapshot(&snapshot);
        app.store.fail_after(calls);
        let result = upgrade(&app.store, app.now()).await;
        app.store.set_down(false);
        if result.is_ok() {
            break;
        }

        if rules(&app.store) != before {
            assert!(find(&app.store, app.now()).await.expect("a store").has_begun(), "after {calls} calls");
            half_migrated += 1;
        }
        upgrade(&app.store, app.now()).await.expect("an upgrade");
        assert_eq!(rules(&app.store), expected, "after {calls} calls");
    }

    assert_eq!(half_migrated, 3, "after each of two writes and one deletion");
    postern_backup::check(&*app.store, &masters(&[1]), None, true, app.now()).await.expect("an open store");
}

#[tokio::test]
async fn upgrade_under_a_clock_that_is_ahead_skips_no_record_and_keeps_its_expiry() {
    let (app, expected) = Box::pin(outdated()).await;

    upgrade(&app.store, EXPIRES_AT).await.expect("an upgrade");

    assert_eq!(rules(&app.store), expected);
    assert_eq!(app.store.load(&rule("expiring"), EXPIRES_AT).await.expect("a store"), None);
}

#[tokio::test]
async fn upgrade_from_0_7_0_makes_drills_and_new_shares_stay_even_if_they_have_just_expired() {
    let app = TestApp::open().await;
    let [replacement, request] = [[1; 16], [2; 16]].map(QuorumId::from);
    let key = |slot: QuorumId, name| RecordKey::new(slot, name, KIB);
    let expiring = [(request, "quorum-drill"), (replacement, "quorum"), (request, "quorum")];
    let expiring = expiring.map(|(slot, name)| RecordKey::new(slot, name, KIB));
    let session = |requester: Option<&str>, reason| json!({ "requester": requester, "reason": reason, "threshold": 2 });
    let stored = session(Some("ada@example.org"), "Ben leaves");
    let records = &app.portal.backend.records;
    for key in &expiring {
        records.put(key, &stored, Some(EXPIRES_AT), app.now()).await.expect("a store");
    }
    records.put(&key(request, "quorum-retired"), &replacement, None, app.now()).await.expect("a store");
    app.store.put(version_key(), "12".into(), None, app.now()).await.expect("a store");

    let entropy = Arc::new(SeededEntropy::new(9));
    let found = Upgrade::find(&*app.store, MIGRATIONS, &masters(&[1]), None, entropy, EXPIRES_AT).await;
    let mut upgrade = found.expect("a store").expect("an outdated store");
    upgrade.begin().await.expect("a store");
    upgrade.finish(&scratch()).await.expect("an upgrade");

    let kept = records.load_each(&expiring, EXPIRES_AT).await.expect("a store");
    assert_eq!(kept, [Some(stored), Some(session(None, "")), None]);
}

#[tokio::test]
async fn backup_before_an_upgrade_goes_by_the_settled_time() {
    let (app, _) = Box::pin(outdated()).await;
    let clock = RecordKey::new(PORTAL_SLOT, "clock", KIB);
    app.portal.backend.records.put(&clock, &Settling::at(app.now()), None, app.now()).await.expect("a store");

    let upgrade = find(&app.store, Timestamp::from_secs(5_000_000_000)).await.expect("a store");
    let values = upgrade.backup().await.expect("a store").pages.try_concat().await.expect("a backup");

    assert!(values.iter().any(|value| value.key.slot() == "expiring"));
}

#[tokio::test]
async fn overtaken_upgrade_neither_backs_up_nor_migrates() {
    let (app, _) = Box::pin(outdated()).await;
    let mut slower = find(&app.store, app.now()).await.expect("a store");
    slower.begin().await.expect("a store");
    upgrade(&app.store, app.now()).await.expect("an upgrade");
    app.portal.backend.records.put(&rule("old"), &ADA.to_owned(), None, app.now()).await.expect("a store");
    let before = rules(&app.store);

    assert!(slower.backup().await.expect("a store").pages.try_concat().await.is_err());
    assert!(slower.begin().await.is_err());
    assert!(slower.finish(&scratch()).await.is_err());
    assert_eq!(rules(&app.store), before);
}

fn migrate_backup(backup: &[StoredValue], migration: &Migration) -> Vec<StoredValue> {
    let sealer = Sealer::new(&masters(&[1])).expect("a master key");
    let values = scratch().values();
    values.extend(backup).expect("a database");
    migration.apply(&values, &sealer, &SeededEntropy::new(9)).expect("a migration");
    values.select(|_| true).flatten().collect()
}

#[tokio::test]
async fn backup_is_migrated_like_a_store() {
    let (app, expected) = Box::pin(outdated()).await;
    let upgrade = find(&app.store, app.now()).await.expect("a store");
    let values = upgrade.backup().await.expect("a store").pages.try_concat().await.expect("a backup");
    let count = values.len();

    let values = migrate_backup(&values, &EXAMPLE[0]);

    assert_eq!(values.len(), count);
    let restored = MemoryStore::default();
    restored.import(values, app.now()).await.expect("a store");
    assert_eq!(rules(&restored), expected);
}

#[tokio::test]
async fn undoing_a_move_keeps_the_version_of_the_data() {
    let app = TestApp::open().await;
    for (moved, reopened) in [("moved 11", "11"), ("moved 99", "99")] {
        app.store.put(version_key(), moved.into(), None, app.now()).await.expect("a store");

        postern_backup::undo_move(&*app.store, app.now()).await.expect("a store");

        let stamp = app.store.load(&version_key(), app.now()).await.expect("a store").expect("a stamp");
        assert_eq!(stamp.value, reopened.as_bytes());
    }
}
