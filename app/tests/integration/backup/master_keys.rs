//! Online rotation and retirement of master keys.

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::time::Duration;

use futures::TryStreamExt as _;
use postern_core::model::Language;
use postern_core::port::{Key, LogEntry, Store as _};
use postern_core::seal::Sealer;
use postern_identity::admission::Invitee;
use postern_maintenance::{OLD_KEY_GRACE_PERIOD, OpenError, RotationCounts};
use postern_testing::SeededEntropy;

use crate::harness::{ADA, Options, TestApp, address, masters};

/// Starts another instance with these [`masters`].
async fn restart(app: &TestApp, keys: &[u8]) -> Result<TestApp, OpenError> {
    TestApp::try_start(Options { masters: masters(keys), ..app.peer() }).await
}

async fn reseal(app: &TestApp) -> RotationCounts {
    let sum = |mut sum: RotationCounts, page| async move {
        sum += page;
        Ok(sum)
    };
    app.portal
        .maintenance
        .reseal()
        .await
        .expect("a store")
        .try_fold(RotationCounts::default(), sum)
        .await
        .expect("a rotation")
}

#[tokio::test]
async fn old_master_key_is_not_needed_after_rotation_and_grace_period() {
    let app = TestApp::open().await;
    app.account(ADA).await.enrol_totp().await;
    let app_with_both_keys =
        restart(&app, &[2, 1]).await.expect("the old key opens the records, and the new one seals");
    let missing = restart(&app, &[2]).await.err();
    assert!(matches!(missing, Some(OpenError::MasterKeyMissing { .. })), "{missing:?}");

    let counts = reseal(&app_with_both_keys).await;
    assert!(counts.changed >= 3, "an account, its address and its activity: {counts:?}");
    assert_eq!((counts.contended, counts.unreadable, counts.of_api_keys), (0, 0, 0));
    assert_eq!(
        reseal(&app_with_both_keys).await,
        RotationCounts { newest: counts.changed + counts.newest, ..RotationCounts::default() }
    );
    app_with_both_keys.portal.maintenance.retire_older_keys(OLD_KEY_GRACE_PERIOD).await.expect("a store");

    app.advance(OLD_KEY_GRACE_PERIOD.saturating_sub(Duration::from_secs(1)));
    assert!(restart(&app, &[2]).await.is_err(), "sessions and emails are still sealed with the old key");
    app.advance(Duration::from_secs(1));
    let new = restart(&app, &[2]).await.expect("nothing needs the old key");
    let account = new.portal.admin.inspection().account(&address(ADA)).await.expect("an account");
    assert_eq!((account.factors.len(), account.activity.is_empty()), (1, false));
}

#[tokio::test]
async fn key_that_another_instance_still_uses_is_not_retired() {
    let app = TestApp::open().await;
    // Rolling rotation: all instances first accept the new master key, then switch to encrypting with it.
    let old = restart(&app, &[1, 2]).await.expect("startup");
    let new = restart(&app, &[2, 1]).await.expect("startup");
    new.portal.maintenance.retire_older_keys(OLD_KEY_GRACE_PERIOD).await.expect("a store");
    old.portal.maintenance.check_store().await.expect("the instance that seals with the old key is well");

    app.advance(OLD_KEY_GRACE_PERIOD);
    assert!(matches!(restart(&app, &[2]).await.err(), Some(OpenError::MasterKeyMissing { .. })));
}

#[tokio::test]
async fn rotation_without_grace_period_allows_immediate_removal_of_old_key() {
    let app = TestApp::open().await;
    app.account(ADA).await.enrol_totp().await;
    app.portal
        .admin
        .invitations()
        .invite(Invitee::new(address("bob@example.org"), Language::English))
        .await
        .expect("an invitation");
    let invited = app.diagnose("bob@example.org").await;
    let app_with_both_keys = restart(&app, &[2, 1]).await.expect("startup");

    for grace in [OLD_KEY_GRACE_PERIOD, Duration::ZERO] {
        assert_eq!(reseal(&app_with_both_keys).await.unreadable, 0);
        app_with_both_keys.portal.maintenance.retire_older_keys(grace).await.expect("a store");
    }

    let new = restart(&app, &[2]).await.expect("the old key is not needed");
    assert_eq!(new.portal.admin.inspection().account(&address(ADA)).await.expect("an account").factors.len(), 1);
    assert_eq!(new.diagnose("bob@example.org").await, invited);
}

#[tokio::test]
async fn log_that_is_about_to_expire_is_rotated_even_if_one_entry_needs_a_lost_key() {
    let app = TestApp::open().await;
    let log = Key::new("ada", "events");
    let sealer = |key| Sealer::new(&masters(&[key])).expect("a key");
    for key in [1, 9] {
        let value = sealer(key).seal(&log, b"event", &SeededEntropy::new(1));
        let expires_at = Some(app.now() + Duration::from_hours(1));
        let entry = LogEntry { log: log.clone(), value, capacity: 9, expires_at };
        app.store.append(entry, app.now()).await.expect("a store");
    }

    let rotating = restart(&app, &[2, 1]).await.expect("startup");
    let counts = rotating.portal.maintenance.rotate_keys(false, |_| ()).await.expect("a store");

    assert_eq!(counts.map(|counts| counts.unreadable), Some(1));
    let entries = app.store.recent(&log, 9, app.now()).await.expect("a store");
    sealer(2).open(&log, &entries[1]).expect("the readable entry has the new key");
    app.advance(OLD_KEY_GRACE_PERIOD);
    restart(&app, &[2]).await.expect("the old key was retired");
}
