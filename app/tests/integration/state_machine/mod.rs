//! Model-based test of security guarantees G1 to G8 in `docs/security/README.md`. Owner, attacker, admin, directory
//! and clock events run in random order. The model tracks only credential ownership and revocation, independently of the
//! policy under test. Add an [`Action`] or [`Event`] for every new way to sign in or change an account.

mod actions;
mod console;
mod console_passkeys;
mod devices;
mod directory;
mod environment;
mod event;
mod invariants;
mod model;
mod recovery;
mod scenarios;
mod setup_links;
mod stored;
mod theft;

use std::cell::RefCell;

use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::strategy::ValueTree as _;
use proptest::test_runner::{RngSeed, TestRunner};

use self::event::{Action, Actor, DirectoryEvent, Event, RecoveryEvent, Threat};
use self::model::Model;
use super::harness::accounts::HOUR;

/// How often each required event must succeed in a long run. Without this minimum, a portal that always refused the
/// event would pass the test.
const MIN_SUCCESSES: usize = 3;

/// The seed for which every required event is known to succeed often enough.
const DEFAULT_SEED: RngSeed = RngSeed::Fixed(1);

/// Returns the seed in `PROPTEST_RNG_SEED`, or the default.
fn seed() -> RngSeed {
    Some(ProptestConfig::default().rng_seed).filter(|seed| *seed != RngSeed::Random).unwrap_or(DEFAULT_SEED)
}

/// Runs random sequences of up to 40 events against an account that starts with TOTP, a security key or both. Returns
/// the events that succeeded.
fn check(threat: Threat, cases: u32) -> Vec<Event> {
    let factors = select(vec![vec![Action::AddTotp], vec![Action::AddKey], vec![Action::AddTotp, Action::AddKey]]);
    let events = prop::collection::vec((threat.any_event(), any::<Index>()), 1..=40);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().expect("a runtime");
    let config = ProptestConfig { cases, rng_seed: seed(), failure_persistence: None, ..ProptestConfig::default() };
    let successes = RefCell::new(Vec::new());
    proptest!(config, |(factors in factors, age_days in select(&[0, 8][..]), events in events)| {
        let succeeded = runtime.block_on(Box::pin(run(threat, &factors, age_days, &events)));
        successes.borrow_mut().extend(succeeded);
    });
    successes.into_inner()
}

fn check_thoroughly(threat: Threat, cases: u32) {
    let successes = check(threat, cases);
    let count = |event| (event, successes.iter().filter(|success| **success == event).count());
    let counts: Vec<_> = threat.required_events().map(count).collect();
    println!("successes: {counts:?}");
    let too_rare: Vec<_> = counts.iter().filter(|(_, count)| *count < MIN_SUCCESSES).collect();
    assert!(too_rare.is_empty() || seed() != DEFAULT_SEED, "these events were nearly always refused: {too_rare:?}");
}

async fn run(threat: Threat, factors: &[Action], age_days: u32, events: &[(Event, Index)]) -> Vec<Event> {
    let mut model = Model::new(threat).await;
    for action in factors {
        model.next_step().await;
        model.enrol(Actor::Owner, *action, &model.browsers[0].clone()).await.expect("the first factors");
    }
    model.next_step().await;
    model.change_group().await;
    model.store_applications().await;
    model.open_applications(Actor::Owner).await;
    model.app.advance(HOUR * 24 * age_days);
    let mut successes = Vec::new();
    for (event, index) in events {
        if Box::pin(model.apply(*event, *index)).await.is_some() {
            successes.push(*event);
        }
        model.check_grants().await;
        if model.is_finished {
            break;
        }
        model.next_step().await;
        model.check_invariants().await;
        Box::pin(model.check_setup_links()).await;
    }
    successes
}

/// Runs a fixed sequence of events against an account with one factor and a compromised mailbox.
async fn assert_all_succeed(factor: Action, age_days: u32, events: &[Event]) {
    let index = any::<Index>().new_tree(&mut TestRunner::deterministic()).expect("an index").current();
    let indexed: Vec<_> = events.iter().map(|event| (*event, index)).collect();
    let successes = Box::pin(run(Threat::MailboxOnly, &[factor], age_days, &indexed)).await;
    assert_eq!(successes, events);
}

#[test]
fn security_guarantees_hold_for_small_random_sample() {
    for threat in
        [Threat::MailboxOnly, Threat::RelayedCodes, Threat::StaleCookie, Threat::FreshCookie, Threat::HelpDesk]
    {
        check(threat, 8);
    }
}

#[tokio::test]
async fn security_guarantees_hold_through_each_directory_event() {
    let directory_events =
        || Threat::MailboxOnly.required_events().filter(|event| matches!(event, Event::Directory(_)));
    let mut runner = TestRunner::deterministic();
    let mut any_index = || any::<Index>().new_tree(&mut runner).expect("an index").current();
    let events = directory_events().chain([Event::AdminSetsAddress]).chain(directory_events());
    let events: Vec<_> = events.map(|event| (event, any_index())).collect();

    let successes = Box::pin(run(Threat::MailboxOnly, &[Action::AddTotp], 0, &events)).await;

    assert_eq!(successes.len(), events.len(), "{successes:?}");
}

#[tokio::test]
async fn security_guarantees_hold_when_an_administrator_leaves_and_returns() {
    let events = [Event::AdminGrantsRole, Event::Directory(DirectoryEvent::DisablesOwner)];
    assert_all_succeed(Action::AddKey, 0, &events).await;
}

#[tokio::test]
async fn thief_with_an_administrators_laptop_and_key_gains_nothing_without_the_pin() {
    let index = any::<Index>().new_tree(&mut TestRunner::deterministic()).expect("an index").current();
    let events = [Event::AdminGrantsRole, Event::StealLaptopAndKeys];

    let successes = Box::pin(run(Threat::StaleCookie, &[Action::AddKey], 0, &events.map(|event| (event, index)))).await;

    assert_eq!(successes, events);
}

#[tokio::test]
async fn tokens_stay_revoked_when_an_account_returns_to_its_group() {
    assert_all_succeed(Action::AddTotp, 0, &[Event::AdminChangesGroup; 2]).await;
}

#[tokio::test]
async fn whatever_voids_a_recovery_link_voids_its_access_code() {
    let issue = Event::Recovery(RecoveryEvent::AdminIssuesLink);
    let attack = Event::Recovery(RecoveryEvent::AttackerTriesCodes);

    for ending in [
        issue,
        Event::Recovery(RecoveryEvent::OwnerUsesLink),
        Event::Recovery(RecoveryEvent::OwnerUsesCode),
        Event::AdminDisables,
        Event::AdminSetsAddress,
        Event::Wait(HOUR * 24),
    ] {
        assert_all_succeed(Action::AddTotp, 1, &[issue, ending, attack]).await;
    }
}

#[tokio::test]
async fn security_guarantees_hold_when_confirmations_for_a_role_are_reported() {
    let events = [Event::ConfirmationIsReported, Event::Scenario(Action::ConfirmForRole)];
    for event in events {
        assert_all_succeed(Action::AddKey, 8, &[event]).await;
    }
}

mod slow {
    use super::*;

    #[test]
    fn guarantees_hold_against_compromised_mailbox() {
        check_thoroughly(Threat::MailboxOnly, 150);
    }

    #[test]
    fn guarantees_hold_against_relayed_codes() {
        check_thoroughly(Threat::RelayedCodes, 200);
    }

    #[test]
    fn guarantees_hold_against_a_stale_cookie() {
        check_thoroughly(Threat::StaleCookie, 150);
    }

    #[test]
    fn owner_evicts_a_thief_with_a_fresh_cookie() {
        check_thoroughly(Threat::FreshCookie, 80);
    }

    #[test]
    fn guarantees_hold_against_the_help_desk() {
        check_thoroughly(Threat::HelpDesk, 150);
    }
}
