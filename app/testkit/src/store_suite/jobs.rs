//! Conformance tests for the job queue: leases are exclusive, and jobs are kept until they expire.

use std::collections::HashSet;
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{Commit, JOBS_PER_PAGE, JobId, Lane, LeasedJob, MAX_POSTPONEMENT, NewJob};
use strum::IntoEnumIterator as _;

use super::{MILLISECOND, MINUTE, NOW, SharedStore, run_concurrently};

const LEASE: Duration = Duration::from_secs(30);

fn job(lane: Lane, value: Vec<u8>, expires_at: Timestamp, due: Timestamp) -> NewJob {
    NewJob { lane, value, due, expires_at }
}

async fn enqueue_in(store: &SharedStore, lane: Lane, value: u8, now: Timestamp) {
    store.enqueue(job(lane, vec![value], NOW + MINUTE * 60, now), now).await.expect("store call");
}

async fn lease_from(store: &SharedStore, lane: Lane, now: Timestamp) -> Option<LeasedJob> {
    store.lease(lane, now + LEASE, now).await.expect("store call")
}

async fn enqueue(store: &SharedStore, value: u8, now: Timestamp) {
    enqueue_in(store, Lane::Urgent, value, now).await;
}

async fn lease(store: &SharedStore, now: Timestamp) -> Option<LeasedJob> {
    lease_from(store, Lane::Urgent, now).await
}

async fn expect_lease(store: &SharedStore, now: Timestamp) -> LeasedJob {
    lease(store, now).await.expect("a job that is due")
}

pub async fn jobs_are_leased_in_order(store: SharedStore) {
    assert_eq!(lease(&store, NOW).await, None);

    for value in 1..=12 {
        enqueue(&store, value, NOW + MILLISECOND * (u32::from(value) / 4)).await;
    }

    for value in 1..=12 {
        let job = expect_lease(&store, NOW + MINUTE).await;
        assert_eq!((job.value, job.lease_count, job.expires_at), (vec![value], 1, NOW + MINUTE * 60));
    }
    assert_eq!(lease(&store, NOW + MINUTE).await, None);
}

pub async fn leased_job_is_hidden_until_its_lease_expires(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    assert_eq!(lease(&store, NOW - MILLISECOND).await, None, "not due yet");
    let first = expect_lease(&store, NOW).await;
    assert_eq!(lease(&store, NOW + LEASE - MILLISECOND).await, None);
    assert_eq!(expect_lease(&store, NOW + LEASE).await.id, first.id);
}

pub async fn lease_tells_whether_its_lane_has_another_due_job(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    enqueue(&store, 2, NOW).await;
    enqueue(&store, 3, NOW + MINUTE).await;
    enqueue_in(&store, Lane::Notification, 4, NOW).await;

    assert!(expect_lease(&store, NOW).await.has_more);
    assert!(!expect_lease(&store, NOW).await.has_more);
}

pub async fn each_lease_increments_lease_count(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    for number in 1..=10 {
        let job = expect_lease(&store, NOW + LEASE * number).await;
        assert_eq!((job.lease_count, job.value), (number, vec![1]));
    }
}

pub async fn postponed_job_is_leased_when_it_is_due(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    let job = expect_lease(&store, NOW).await;
    let due = NOW + MINUTE * 5;

    store.postpone(job.id, due).await.expect("store call");
    assert_eq!(lease(&store, NOW + LEASE).await, None);
    assert_eq!(lease(&store, due - MILLISECOND).await, None);

    let again = expect_lease(&store, due).await;
    assert_eq!((again.id, again.lease_count), (job.id, 2));

    store.postpone(job.id, NOW).await.expect("store call");
    assert_eq!(expect_lease(&store, NOW).await.lease_count, 3, "the due time can move earlier");
}

pub async fn most_overdue_job_is_leased_first(store: SharedStore) {
    for value in 1..=3 {
        enqueue(&store, value, NOW).await;
    }
    let first = expect_lease(&store, NOW).await;
    store.postpone(first.id, NOW + MILLISECOND).await.expect("store call");
    let order = [
        expect_lease(&store, NOW + MINUTE).await,
        expect_lease(&store, NOW + MINUTE).await,
        expect_lease(&store, NOW + MINUTE).await,
    ];

    assert_eq!(order.map(|job| job.value[0]), [2, 3, 1]);
}

pub async fn finished_job_is_never_leased_again(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    let job = expect_lease(&store, NOW).await;
    store.finish(job.id).await.expect("store call");
    assert_eq!(lease(&store, NOW + LEASE * 2).await, None);
    store.postpone(job.id, NOW).await.expect("store call");
    assert_eq!(lease(&store, NOW + LEASE * 2).await, None);
}

pub async fn expired_job_is_dropped(store: SharedStore) {
    store.enqueue(job(Lane::Urgent, vec![1], NOW + MINUTE, NOW), NOW).await.expect("store call");
    store.enqueue(job(Lane::Urgent, vec![2], NOW + MINUTE + MILLISECOND, NOW), NOW).await.expect("store call");
    assert_eq!(expect_lease(&store, NOW + MINUTE).await.value, [2]);
    assert_eq!(lease(&store, NOW + MINUTE).await, None);
    assert_eq!(lease(&store, NOW).await, None, "it was dropped, not just skipped");
}

pub async fn expired_jobs_do_not_hide_a_live_one(store: SharedStore) {
    run_concurrently(50, |_| {
        let store = store.clone();
        async move {
            for _ in 0..10 {
                store.enqueue(job(Lane::Urgent, vec![0; 100], NOW + MINUTE, NOW), NOW).await.expect("store call");
            }
        }
    })
    .await;

    enqueue(&store, 1, NOW).await;

    assert_eq!(expect_lease(&store, NOW + MINUTE).await.value, [1]);
}

pub async fn queue_priorities_are_independent(store: SharedStore) {
    for value in [1, 2] {
        enqueue_in(&store, Lane::Notification, value, NOW).await;
    }
    assert_eq!(lease(&store, NOW).await, None, "nothing is in the other lane");

    enqueue(&store, 3, NOW + MILLISECOND).await;
    let urgent = expect_lease(&store, NOW + MILLISECOND).await;
    assert_eq!((urgent.value[0], urgent.id.lane), (3, Lane::Urgent), "older notifications are ignored");
    assert_eq!(lease(&store, NOW + MILLISECOND).await, None);

    let notification = lease_from(&store, Lane::Notification, NOW + MILLISECOND).await.expect("a job");
    assert_eq!((notification.value[0], notification.id.lane), (1, Lane::Notification));

    store.finish(notification.id).await.expect("store call");
    store.postpone(urgent.id, NOW + MILLISECOND).await.expect("store call");
    assert_eq!(expect_lease(&store, NOW + MILLISECOND).await.id, urgent.id);
    assert_eq!(lease_from(&store, Lane::Notification, NOW + MILLISECOND).await.expect("a job").value[0], 2);
    assert_eq!(
        lease_from(&store, Lane::Notification, NOW + MINUTE).await.expect("a job").value[0],
        2,
        "its lease ran out"
    );
}

pub async fn job_is_leased_only_from_its_own_lane(store: SharedStore) {
    for lane in Lane::iter() {
        enqueue_in(&store, lane, 1, NOW).await;

        for other in Lane::iter().filter(|other| *other != lane) {
            assert_eq!(lease_from(&store, other, NOW).await, None, "{lane:?} in {other:?}");
        }

        let job = lease_from(&store, lane, NOW).await.expect("a job");
        store.postpone(job.id, NOW).await.expect("store call");
        assert_eq!((job.id.lane, lease_from(&store, lane, NOW).await.map(|job| job.id)), (lane, Some(job.id)));

        store.finish(job.id).await.expect("store call");
        assert_eq!(lease_from(&store, lane, NOW + MINUTE).await, None);
    }
}

pub async fn job_is_not_leased_before_due_time(store: SharedStore) {
    let due = NOW + MINUTE;
    store.enqueue(job(Lane::Notification, vec![1], NOW + MINUTE * 60, due), NOW).await.expect("store call");
    assert_eq!(lease_from(&store, Lane::Notification, due - MILLISECOND).await, None);
    let job = lease_from(&store, Lane::Notification, due).await.expect("a job");
    assert_eq!((job.value[0], job.lease_count), (1, 1));
}

pub async fn job_delayed_beyond_maximum_is_due_immediately(store: SharedStore) {
    let ahead = NOW + MINUTE * 60 * 24 * 365;
    for value in 1..=3 {
        store.enqueue(job(Lane::Urgent, vec![value], ahead + MINUTE * 60, NOW), NOW).await.expect("store call");
    }
    store.enqueue(job(Lane::Notification, vec![4], ahead + MINUTE * 60, ahead), ahead).await.expect("store call");
    let leased_ahead = expect_lease(&store, ahead).await;
    let postponed = expect_lease(&store, ahead).await;
    store.postpone(postponed.id, ahead + MINUTE).await.expect("store call");
    let at_limit = expect_lease(&store, NOW).await;
    store.postpone(at_limit.id, NOW + MAX_POSTPONEMENT).await.expect("store call");
    let due = [expect_lease(&store, NOW).await.id, expect_lease(&store, NOW).await.id];

    assert_eq!(HashSet::from(due), HashSet::from([leased_ahead.id, postponed.id]));
    assert_eq!(lease(&store, NOW).await, None, "a job at the maximum delay is not due");

    for id in due {
        store.finish(id).await.expect("store call");
    }
    assert_eq!(lease_from(&store, Lane::Notification, NOW).await.expect("a job").value, [4]);
    assert_eq!(expect_lease(&store, NOW + MAX_POSTPONEMENT).await.id, at_limit.id);
}

pub async fn renewed_lease_does_not_expire(store: SharedStore) {
    enqueue(&store, 1, NOW).await;
    let job = expect_lease(&store, NOW).await;
    let interval = LEASE.saturating_sub(MILLISECOND);

    for renewed in 1..=5 {
        let now = NOW + interval * renewed;
        assert_eq!(lease(&store, now).await, None);
        store.postpone(job.id, now + LEASE).await.expect("store call");
    }

    let expires_at = NOW + interval * 5 + LEASE;
    assert_eq!(expect_lease(&store, expires_at).await.lease_count, 2, "renewals do not count as leases");
}

pub async fn one_of_fifty_concurrent_workers_gets_the_job(store: SharedStore) {
    enqueue(&store, 1, NOW).await;

    for round in 1..=3 {
        let results = run_concurrently(50, |_| {
            let store = store.clone();
            async move { lease(&store, NOW + LEASE * round).await }
        })
        .await;
        let jobs: Vec<_> = results.into_iter().flatten().collect();

        assert_eq!(jobs.len(), 1);
        assert_eq!(jobs[0].lease_count, round);
    }
}

pub async fn fifty_concurrent_workers_get_different_jobs(store: SharedStore) {
    for value in 0..50 {
        enqueue(&store, value, NOW).await;
    }

    let results = run_concurrently(50, |_| {
        let store = store.clone();
        async move { expect_lease(&store, NOW).await.value[0] }
    })
    .await;

    assert_eq!(results.into_iter().collect::<HashSet<_>>().len(), 50);
    assert_eq!(lease(&store, NOW).await, None);
}

pub async fn finishing_or_postponing_a_missing_job_does_nothing(store: SharedStore) {
    let ids =
        [0, 1, 12_345, u64::MAX].into_iter().flat_map(|number| Lane::iter().map(move |lane| JobId { lane, number }));
    for id in ids {
        store.finish(id).await.expect("store call");
        store.postpone(id, NOW).await.expect("store call");
    }
    assert_eq!(lease(&store, NOW).await, None);
}

pub async fn job_id_is_never_reused(store: SharedStore) {
    let mut seen = HashSet::new();
    for _ in 0..20 {
        enqueue(&store, 1, NOW).await;
        let job = expect_lease(&store, NOW).await;
        assert!(seen.insert(job.id));
        store.finish(job.id).await.expect("store call");
    }
}

pub async fn job_outlasts_a_clock_that_is_ahead(store: SharedStore) {
    store.settled_time().set(NOW);
    enqueue(&store, 1, NOW).await;

    assert_eq!(lease(&store, NOW + MINUTE * 120).await, None);
    assert_eq!(expect_lease(&store, NOW).await.value, [1]);
}

pub async fn listing_pages_through_a_lane_and_changes_nothing(store: SharedStore) {
    let due = |number: usize| NOW + MILLISECOND * u32::try_from(number).expect("a small number");
    let jobs: Vec<_> = (0..=JOBS_PER_PAGE).map(|it| job(Lane::Urgent, vec![1], NOW + MINUTE, due(it))).collect();
    let commit = Commit { jobs: jobs.iter().rev().cloned().collect(), ..Commit::default() };
    assert!(store.commit(commit, NOW).await.expect("store call").is_done());

    let page = async |lane, page| store.jobs(lane, page).await.expect("store call");
    let listed = [page(Lane::Urgent, 0).await, page(Lane::Urgent, 1).await].map(Option::unwrap_or_default).concat();
    assert!(listed.iter().map(|(_, job)| job).eq(&jobs));
    assert_eq!((page(Lane::Urgent, 2).await, page(Lane::Logout, 0).await), (None, None));

    let first = expect_lease(&store, NOW).await;
    assert_eq!((first.id, first.lease_count), (listed[0].0, 1));
}
