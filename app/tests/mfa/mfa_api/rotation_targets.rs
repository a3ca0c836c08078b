//! API key rotations that are interrupted, run concurrently, or have their target API key disabled.

use std::collections::BTreeSet;
use std::sync::Arc;

use postern_admin::{AdminRefusal, ApiKeyStatus, Ending};
use postern_core::model::{NextAttempt, Refusal};
use postern_identity::audit::Actor;
use postern_mfa_api::{Initiator, MfaApiRefusal, Result, Rotation, UseCaseError};

use crate::harness::accounts::BOB;
use crate::harness::{Interleaved, Options, ResultExt, TestApp};
use crate::mfa_api::rotation::{assert_users_work, fixture, key_ids};
use crate::mfa_api::setup::{ADA, MINUTE, SHOP, SharedRefusal, TestApiKey, TotpUser, handle};

/// Runs a rotation with a store that fails after `calls` calls. Returns whether it completed.
async fn interrupt_rotation(old: &TestApiKey, new: &TestApiKey, calls: u64) -> bool {
    old.app.store.fail_after(calls);
    let outcome = old.rotate_to(new).await;
    old.app.store.set_down(false);
    is_complete(&outcome)
}

fn is_complete(outcome: &Result<Rotation>) -> bool {
    matches!(outcome, Ok(Rotation { totp_incomplete: 0, keys_incomplete: 0, .. }))
}

async fn is_authorized(service: &TestApiKey) -> bool {
    service.authenticate().await.is_ok()
}

/// Returns whether the API key's state is `rotated`, even if the call failed afterwards.
async fn is_rotated(service: &TestApiKey) -> bool {
    let list = service.app.portal.mfa_api.list().await.expect("a store");
    list.iter().any(|line| line.key == service.key && line.state == "rotated")
}

#[tokio::test]
async fn users_still_sign_in_after_an_interrupted_api_key_rotation() {
    let mut started = 0;

    for calls in 0.. {
        let (old, new, phones, (id, mut key)) = fixture().await;
        let before = key_ids(&old.app);
        let finished = interrupt_rotation(&old, &new, calls).await;
        let owner = if is_authorized(&old).await { &old } else { &new };

        assert_users_work(owner, &phones, (id, &mut key)).await;
        if std::ptr::eq(owner, &raw const new) {
            started += 1;
            // Users are migrated on first access.
            assert!(key_ids(&new.app).is_disjoint(&before), "after {calls} calls");
            assert_eq!(new.register(SHOP, None, &mut key.clone()).await.shared_refusal(), Refusal::AlreadyEnrolled);
            assert_eq!(old.rotate_to(&new).await.done().totp_incomplete, 0);
        }

        if finished {
            break;
        }
    }

    assert!(started > 20, "it had begun at {started} calls only");
}

#[tokio::test]
async fn passkey_cannot_be_registered_a_second_time_during_an_api_key_rotation() {
    let (old, new, _, (id, mut key)) = fixture().await;
    interrupt_rotation(&old, &new, 6).await;
    assert!(!is_authorized(&old).await);
    assert_eq!(new.register(SHOP, None, &mut key.clone()).await.shared_refusal(), Refusal::AlreadyEnrolled);
    new.log_in(SHOP, &id, &mut key).await.done();
}

#[tokio::test]
async fn new_api_key_cannot_be_rotated_while_users_are_still_being_moved_to_it() {
    for calls in 0.. {
        let (old, new, phones, (id, mut key)) = fixture().await;
        let third = old.app.service(ADA).await;
        let finished = interrupt_rotation(&old, &new, calls).await;
        let has_begun = !is_authorized(&old).await;
        let is_done = is_rotated(&old).await;

        let next_rotation = new.rotate_to(&third).await;

        if has_begun && !is_done {
            assert_eq!(next_rotation.refusal(), MfaApiRefusal::RotationUnfinished, "after {calls} calls");
            assert_eq!(third.rotate_to(&new).await.refusal(), MfaApiRefusal::RotationUnfinished, "after {calls} calls");
            old.rotate_to(&new).await.done();
            new.rotate_to(&third).await.done();
            assert_users_work(&third, &phones, (id, &mut key)).await;
        } else if has_begun {
            assert!(is_complete(&next_rotation));
            assert_users_work(&third, &phones, (id, &mut key)).await;
        } else {
            // The rotation never started: the source keeps its users.
            assert!(is_complete(&next_rotation), "after {calls} calls");
            assert_eq!(old.rotate_to(&new).await.refusal(), MfaApiRefusal::RotatedElsewhere);
            assert_users_work(&old, &phones, (id, &mut key)).await;
            old.rotate_to(&third).await.done();
            assert_users_work(&third, &phones, (id, &mut key)).await;
        }

        if finished {
            break;
        }
    }
}

#[tokio::test]
async fn only_one_rotation_succeeds_when_two_api_keys_are_rotated_to_each_other_at_once() {
    let options = Options { decorate: |store, _| Arc::new(Interleaved::in_lockstep(store)), ..Options::default() };
    let app = TestApp::start(options).await;
    let one = app.service(ADA).await;
    let other = app.service(ADA).await;

    let (forward, reverse) = tokio::join!(one.rotate_to(&other), other.rotate_to(&one));

    let (winner, loser) = if forward.is_ok() { (forward, reverse) } else { (reverse, forward) };
    assert!(is_complete(&winner));
    assert!(matches!(
        loser,
        Err(UseCaseError::Refused(MfaApiRefusal::RotationUnfinished | MfaApiRefusal::RotatedElsewhere))
    ));
}

#[tokio::test]
async fn key_rotation_can_be_restarted_with_another_api_key_if_the_new_key_is_disabled() {
    for calls in 0.. {
        let (old, new, phones, (id, mut key)) = fixture().await;
        let third = old.app.service(ADA).await;
        let finished = interrupt_rotation(&old, &new, calls).await;
        let has_begun = !is_authorized(&old).await;
        if finished || is_rotated(&old).await {
            assert_eq!(old.rotate_to(&third).await.refusal(), MfaApiRefusal::RotatedElsewhere);
            break;
        }

        let mut users = phones.clone();
        if has_begun {
            // The rotation cannot switch targets while its current target is enabled.
            assert_eq!(old.rotate_to(&third).await.refusal(), MfaApiRefusal::RotatedElsewhere, "after {calls} calls");
            // Adds one user to the target and migrates another by accessing it.
            users.push(new.totp_user().await);
            new.app.advance(MINUTE);
            new.verify(&phones[1].id, &phones[1].code(new.app.now())).await.done();
        }

        let used = phones[1].code(new.app.now());
        new.disable().await;
        // Interrupts the redirected rotation as well.
        interrupt_rotation(&old, &third, calls * 4 % 90).await;
        assert!(is_complete(&old.rotate_to(&third).await), "after {calls} calls");

        if has_begun {
            assert!(matches!(third.verify(&phones[1].id, &used).await.shared_refusal(), Refusal::Replayed { .. }));
        }
        assert_users_work(&third, &users, (id, &mut key)).await;
        assert_eq!(old.authenticate().await.map(drop).refusal(), MfaApiRefusal::InvalidCredentials);
        assert_eq!(old.rotate_to(&new).await.refusal(), MfaApiRefusal::InvalidCredentials);
    }
}

/// At each restart, the new API key is disabled and another key takes its place.
#[tokio::test]
async fn no_user_is_lost_when_a_key_rotation_is_restarted_several_times() {
    let (old, mut target, mut phones, (id, mut key)) = fixture().await;

    for round in 0..4 {
        // Retries only until the new target serves the users.
        loop {
            assert!(!interrupt_rotation(&old, &target, 25 + round).await, "in round {round}");
            old.app.advance(MINUTE);
            if target.verify(&phones[0].id, &phones[0].code(old.app.now())).await.is_ok() {
                break;
            }
        }

        assert!(!is_rotated(&old).await, "in round {round}");

        phones.push(target.totp_user().await);
        target.disable().await;
        old.app.advance(MINUTE * 60);
        target = old.app.service(ADA).await;
    }

    old.rotate_to(&target).await.done();
    assert_users_work(&target, &phones, (id, &mut key)).await;
}

/// The rotation cannot switch to a different new key.
#[tokio::test]
async fn interrupted_rotation_can_be_finished_after_the_old_api_key_is_disabled() {
    let (old, new, phones, (id, mut key)) = fixture().await;
    let third = old.app.service(ADA).await;
    interrupt_rotation(&old, &new, 8).await;
    let list = old.app.portal.mfa_api.list().await.expect("a store");
    assert!(list.iter().any(|line| line.key == old.key && line.state == "rotating"));

    old.disable().await;
    new.app.advance(MINUTE);
    new.verify(&phones[0].id, &phones[0].code(new.app.now())).await.done();

    assert_eq!(old.rotate_to(&third).await.refusal(), MfaApiRefusal::InvalidCredentials);
    assert!(is_complete(&old.rotate_to(&new).await));
    assert_eq!(old.rotate_to(&new).await.refusal(), MfaApiRefusal::InvalidCredentials);

    assert_users_work(&new, &phones, (id, &mut key)).await;
    new.rotate_to(&third).await.done();
}

#[tokio::test]
async fn owner_and_email_settings_of_an_api_key_cannot_change_during_its_rotation() {
    let (old, new, _, _) = fixture().await;
    old.app.account(BOB).await;
    interrupt_rotation(&old, &new, 8).await;

    let keys = old.app.portal.admin.api_keys();
    for api_key in [&old, &new] {
        assert_eq!(keys.hand_over(&handle(api_key), &BOB).await.refusal(), AdminRefusal::ApiKeyRotating);
    }
    assert_eq!(keys.allow_email(&handle(&old), "Shop", 0, false).await.refusal(), AdminRefusal::ApiKeyRotating);
}

/// Resuming the old key lifts the block.
#[tokio::test]
async fn suspending_the_old_api_key_during_rotation_also_blocks_the_new_key() {
    let (old, new, phones, (id, mut key)) = fixture().await;
    let keys = old.app.portal.admin.api_keys();
    interrupt_rotation(&old, &new, 8).await;
    old.disable().await;

    keys.suspend(&handle(&old)).await.done();
    assert!(!is_authorized(&new).await);
    assert_eq!(keys.get(&handle(&new)).await.done().status, ApiKeyStatus::SourceSuspended);

    keys.resume(&handle(&old)).await.done();
    assert_eq!(keys.get(&handle(&new)).await.done().status, ApiKeyStatus::Active);
    assert_users_work(&new, &phones, (id, &mut key)).await;
}

/// An admin can finish the rotation.
#[tokio::test]
async fn knowing_the_secret_of_a_suspended_api_key_is_not_enough_to_finish_rotating_it() {
    let (old, new, phones, (id, mut key)) = fixture().await;
    interrupt_rotation(&old, &new, 8).await;
    old.app.portal.admin.api_keys().suspend(&handle(&old)).await.done();

    assert_eq!(old.rotate_to(&new).await.refusal(), MfaApiRefusal::InvalidCredentials);

    old.rotate_as(Initiator::Admin(&Actor::ANONYMOUS), &new).await.done();
    assert_users_work(&new, &phones, (id, &mut key)).await;
}

#[tokio::test]
async fn only_an_admin_can_restart_a_key_rotation_whose_new_api_key_was_suspended() {
    let (old, thiefs_key, phones, (id, mut key)) = fixture().await;
    let new = old.app.service(ADA).await;
    assert!(!interrupt_rotation(&old, &thiefs_key, 25).await);
    old.app.portal.admin.api_keys().suspend(&handle(&thiefs_key)).await.done();

    assert_eq!(old.rotate_to(&new).await.refusal(), MfaApiRefusal::RotatedElsewhere);

    old.rotate_as(Initiator::Admin(&Actor::ANONYMOUS), &new).await.done();
    assert_users_work(&new, &phones, (id, &mut key)).await;
}

/// This holds even if the new key has another owner.
#[tokio::test]
async fn new_api_key_stops_working_if_the_owner_of_the_old_key_is_disabled_during_rotation() {
    let (old, _, _, _) = fixture().await;
    let outside = old.app.service("ada@home.example").await;
    let admin = &old.app.portal.organisation.management;
    old.app.account(ADA).await;
    interrupt_rotation(&old, &outside, 10).await;
    let source = admin.api_keys().get(&handle(&old)).await.done();

    let stopping = admin.departures().of_account(&ADA, Ending::Account).await.done().working_api_keys();
    assert!(stopping.iter().any(|key| key.handle == source.handle), "{stopping:?}");

    admin.accounts().disable(&ADA).await.done();
    assert!(!is_authorized(&outside).await);
}

/// The new API key can be deleted once the old key has been deleted.
#[tokio::test]
async fn new_api_key_cannot_be_deleted_while_users_are_still_being_moved_to_it() {
    let (old, new, _, _) = fixture().await;
    interrupt_rotation(&old, &new, 8).await;
    let mfa_api = &old.app.portal.mfa_api;

    assert_eq!(
        mfa_api.delete_for_admin(&new.key, &Actor::ANONYMOUS).await.refusal(),
        MfaApiRefusal::RotationUnfinished
    );
    assert!(is_authorized(&new).await, "a refusal changes nothing");

    mfa_api.delete_for_admin(&old.key, &Actor::ANONYMOUS).await.done();
    assert!(is_authorized(&new).await);

    mfa_api.delete_for_admin(&new.key, &Actor::ANONYMOUS).await.done();
    assert_eq!(mfa_api.list().await.expect("a store"), []);
}

#[tokio::test]
async fn user_removed_during_an_api_key_rotation_stays_removed() {
    for calls in 6.. {
        let (old, new, phones, (id, mut key)) = fixture().await;
        let finished = interrupt_rotation(&old, &new, calls).await;

        new.authenticated().await.totp().remove(&phones[0].id).await.done();
        new.authenticated().await.passkeys().remove_user(&id).await.done();
        old.rotate_to(&new).await.done();

        new.app.advance(MINUTE);
        let code = phones[0].code(new.app.now());
        assert_eq!(
            new.verify(&phones[0].id, &code).await.shared_refusal(),
            Refusal::NotEnrolled,
            "after {calls} calls"
        );
        assert_eq!(new.log_in(SHOP, &id, &mut key).await.shared_refusal(), Refusal::NotEnrolled, "after {calls} calls");
        new.verify(&phones[1].id, &phones[1].code(new.app.now())).await.done();

        if finished {
            break;
        }
    }
}

#[tokio::test]
async fn api_key_rotation_keeps_a_users_failed_attempt_count() {
    let (old, new, phones, _) = fixture().await;
    old.app.advance(MINUTE);
    let wrong = phones[0].wrong_code(old.app.now());
    for _ in 0..4 {
        old.verify(&phones[0].id, &wrong).await.refusal();
    }

    old.rotate_to(&new).await.done();

    let until = new.app.now() + MINUTE / 2;
    let next = NextAttempt::At(until);
    assert_eq!(new.verify(&phones[0].id, &wrong).await.shared_refusal(), Refusal::Wrong { next, hint: None });
    assert_eq!(new.verify(&phones[0].id, &wrong).await.shared_refusal(), Refusal::Throttled { until });
}

#[tokio::test]
async fn totp_enrolment_that_succeeds_during_an_api_key_rotation_is_not_lost() {
    for seed in 0..60 {
        let app = TestApp::with_seed(seed).await;
        let old = app.service(ADA).await;
        let new = app.service(ADA).await;
        old.totp_user().await;
        let authenticated = old.authenticated().await;

        let enrolling = authenticated.totp().begin(postern_core::factor::totp::Setting::default(), None, None);
        let (started, rotated) = tokio::join!(enrolling, old.rotate_to(&new));

        rotated.done();
        match started {
            Ok(started) => {
                let phone = TotpUser::scan(&started);
                new.verify(&phone.id, &phone.code(app.now())).await.done();
            }
            Err(UseCaseError::Refused(refusal)) => {
                assert_eq!(refusal, MfaApiRefusal::InvalidCredentials, "with seed {seed}");
            }
            Err(UseCaseError::InternalError(error)) => panic!("{error}"),
        }
    }
}

mod slow {
    use super::*;

    /// At most one of the rotations succeeds.
    #[tokio::test]
    async fn no_user_is_lost_when_two_api_keys_are_rotated_to_each_other_at_once() {
        let mut outcomes = BTreeSet::new();

        for seed in 0..60 {
            let app = TestApp::with_seed(seed).await;
            let one = app.service(ADA).await;
            let other = app.service(ADA).await;
            let phones = [one.totp_user().await, other.totp_user().await];

            app.advance(MINUTE);
            let (forward, reverse) = tokio::join!(one.rotate_to(&other), other.rotate_to(&one));
            let forward = is_complete(&forward);
            let reverse = is_complete(&reverse);
            assert!(!(forward && reverse), "both won with seed {seed}");

            let owner = match (forward, reverse) {
                (true, _) => vec![&other],
                (_, true) => vec![&one],
                _ => vec![&one, &other],
            };
            for (phone, service) in phones.iter().zip(owner.iter().cycle()) {
                service.verify(&phone.id, &phone.code(app.now())).await.done();
            }
            outcomes.insert((forward, reverse));
        }

        assert!(outcomes.len() > 1, "one of the two always wins: {outcomes:?}");
    }

    #[tokio::test]
    async fn no_user_is_lost_when_api_key_a_rotates_to_b_while_b_rotates_to_c() {
        for seed in 0..60 {
            let app = TestApp::with_seed(seed).await;
            let [first, second, third] = [app.service(ADA).await, app.service(ADA).await, app.service(ADA).await];
            let phones = [first.totp_user().await, first.totp_user().await, second.totp_user().await];

            app.advance(MINUTE);
            let (one, other) = tokio::join!(first.rotate_to(&second), second.rotate_to(&third));

            assert!(is_complete(&one) || is_complete(&other), "neither, with seed {seed}");
            for phone in &phones {
                let mut passed = 0;
                for service in [&first, &second, &third] {
                    if is_authorized(service).await {
                        passed += u32::from(service.verify(&phone.id, &phone.code(app.now())).await.is_ok());
                    }
                }
                assert_eq!(passed, 1, "with seed {seed}");
            }
        }
    }
}
