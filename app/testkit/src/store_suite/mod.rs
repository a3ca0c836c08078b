//! The conformance suite for stores: one test for each requirement of the store port. Tests use a fixed clock and
//! include concurrent callers.
//!
//! The test file of an implementation only has to construct the store:
//!
//! ```ignore
//! async fn make_store() -> (Arc<dyn Store>, impl Sized) { /* an empty store, and what has to outlive it */ }
//! postern_testing::store_suite!(make_store);
//! ```

#![expect(clippy::disallowed_methods, reason = "tests make up store keys")]
#![allow(missing_docs, reason = "the name of a requirement is its description")]

pub mod attempts;
pub mod commits;
pub mod jobs;
pub mod keys;
pub mod logs;
pub mod ordered;
pub mod records;
pub mod slots;
pub mod sums;
pub mod windows;

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use postern_core::model::Timestamp;
use postern_core::port::{Expect, Key, Revision, Store, Window, Write, WriteOutcome};
use postern_core::rules::throttle::Policy;
use tokio::sync::Barrier;

/// Generates one `#[tokio::test]` for each requirement of the suite. For servers that start slowly, add `in one test`
/// to generate a single test that checks all requirements.
#[macro_export]
macro_rules! store_suite {
    ($make_store:ident) => {
        $crate::store_suite! { @requirements each $make_store }
    };
    ($make_store:ident in one test) => {
        $crate::store_suite! { @requirements all $make_store }
    };
    (@requirements $mode:ident $make_store:ident) => {
        $crate::store_suite! { @$mode $make_store;
            records {
                record_is_returned_until_it_expires,
                record_without_ttl_never_expires,
                records_are_returned_in_the_order_of_their_keys,
                insert_conflicts_with_existing_record,
                write_conflicts_on_revision_mismatch,
                write_without_condition_overwrites,
                conflicting_write_changes_nothing,
                expired_record_counts_as_absent,
                expiry_can_be_set_moved_and_removed,
                record_with_a_past_expiry_is_absent,
                revision_is_never_reused_after_a_delete,
                write_conflicts_with_a_recreated_record,
                one_of_fifty_concurrent_inserts_succeeds,
                one_of_fifty_concurrent_replacements_succeeds,
                twenty_concurrent_writers_lose_no_increment,
                delete_removes_only_a_record_that_meets_the_condition,
                one_of_fifty_concurrent_deletes_succeeds,
                take_returns_a_live_record_once,
                one_of_fifty_concurrent_takes_gets_the_record,
                one_of_concurrent_takes_and_deletes_succeeds,
                ping_succeeds,
            }
            ordered {
                index_is_paged_in_both_directions,
                indexes_and_slots_are_separate,
                page_skips_expired_deleted_and_taken_records,
                imported_record_is_indexed,
            }
            attempts {
                attempts_follow_the_policy,
                attempts_follow_unusual_policies,
                allowed_attempt_returns_the_record,
                attempt_during_backoff_is_not_counted,
                backoff_has_millisecond_precision,
                lockout_persists_until_reset,
                attempt_count_expires_after_its_ttl,
                reading_attempt_counter_does_not_change_it,
                reset_clears_attempt_counter,
                fifty_concurrent_attempts_do_not_exceed_the_limit,
                counts_are_independent,
                future_dated_backoff_is_clamped,
                future_dated_lockout_expires_after_its_ttl,
                refunded_attempt_cancels_only_its_own_backoff,
                refund_after_reset_changes_nothing,
                wrong_clock_does_not_end_a_lockout,
            }
            commits {
                commit_puts_checks_and_deletes_records_of_several_slots,
                commit_with_one_failed_condition_changes_nothing,
                commit_counts_against_its_rate_limit_only_if_it_is_applied,
                commit_counts_against_all_of_its_limits_or_against_none,
                records_of_a_commit_expire_separately,
                commit_updates_the_indexes_of_its_records,
                commit_resets_counters_appends_entries_and_queues_jobs,
                commit_needs_no_records,
                commit_spans_identity_data_and_other_slots,
                commit_that_names_a_record_twice_is_refused,
                commit_is_applied_up_to_its_size_limit,
                one_of_fifty_concurrent_commits_logs_its_entry_and_queues_its_job,
                concurrent_transfers_between_two_records_keep_their_sum,
            }
            sums {
                sum_limit_applies_to_increments_only,
                fifty_concurrent_increments_stop_at_the_limit,
                concurrent_counter_updates_are_not_lost,
            }
            windows {
                full_window_returns_retry_time,
                rate_limited_event_is_not_counted,
                reading_rate_limit_does_not_consume_it,
                window_slides_to_the_millisecond,
                event_leaves_the_window_after_exactly_one_span,
                fifty_concurrent_events_fill_a_window_exactly,
                window_matches_reference_model_for_random_events,
                window_with_limit_zero_refuses_every_event,
                lowered_limit_delays_retry_time,
                future_dated_window_events_are_clamped_to_now,
            }
            logs {
                log_returns_the_newest_entry_first,
                log_keeps_its_newest_entries,
                expired_log_is_empty_and_accepts_new_entries,
                newest_entry_decides_when_a_log_expires,
                log_with_capacity_zero_stays_empty,
                fifty_concurrent_entries_are_all_kept,
                missing_log_is_empty,
                entries_are_replaced_only_if_the_log_has_not_changed,
                entry_from_a_clock_that_is_ahead_keeps_the_older_ones,
            }
            jobs {
                jobs_are_leased_in_order,
                listing_pages_through_a_lane_and_changes_nothing,
                leased_job_is_hidden_until_its_lease_expires,
                lease_tells_whether_its_lane_has_another_due_job,
                each_lease_increments_lease_count,
                postponed_job_is_leased_when_it_is_due,
                most_overdue_job_is_leased_first,
                finished_job_is_never_leased_again,
                expired_job_is_dropped,
                expired_jobs_do_not_hide_a_live_one,
                queue_priorities_are_independent,
                job_is_leased_only_from_its_own_lane,
                job_is_not_leased_before_due_time,
                job_delayed_beyond_maximum_is_due_immediately,
                renewed_lease_does_not_expire,
                one_of_fifty_concurrent_workers_gets_the_job,
                fifty_concurrent_workers_get_different_jobs,
                finishing_or_postponing_a_missing_job_does_nothing,
                job_id_is_never_reused,
                job_outlasts_a_clock_that_is_ahead,
            }
            slots {
                slot_listing_filters_by_record_name_and_expiry,
                slot_listing_ignores_non_record_values,
                slots_with_special_characters_are_returned_unchanged,
                each_of_many_slots_is_returned_once,
                store_with_only_excepted_records_counts_as_empty,
                scan_and_import_round_trip,
                long_log_is_imported_in_order,
            }
            keys {
                similar_keys_do_not_collide,
                value_kinds_with_the_same_key_do_not_collide,
                every_byte_value_is_returned_unchanged,
                empty_value_is_kept,
                one_megabyte_value_round_trips,
                times_from_1970_to_beyond_32_bits_work,
            }
        }
    };
    (@all $make_store:ident; $($group:ident { $($requirement:ident,)* })*) => {
        #[tokio::test(flavor = "multi_thread", worker_threads = 4)]
        async fn store_meets_every_requirement() {
            $($({
                // If the test fails, the last name printed is the requirement that was not met.
                println!(stringify!($requirement));
                let (store, _guard) = $make_store().await;
                Box::pin($crate::store_suite::$group::$requirement(store)).await;
            })*)*
        }
    };
    (@each $make_store:ident; $($group:ident { $($requirement:ident,)* })*) => {
        $($(
            #[tokio::test(flavor = "multi_thread", worker_threads = 4)]
            async fn $requirement() {
                let (store, _guard) = $make_store().await;
                $crate::store_suite::$group::$requirement(store).await;
            }
        )*)*
    };
}

/// The store under test.
pub type SharedStore = Arc<dyn Store>;

/// 2001-09-09T01:46:40Z, far from the real time.
const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const MINUTE: Duration = Duration::from_mins(1);
const MILLISECOND: Duration = Duration::from_millis(1);

const POLICY: Policy = Policy {
    free_attempts: 5,
    first_wait: Duration::from_secs(30),
    max_wait: Duration::from_mins(15),
    escalates_at: u32::MAX,
    max_escalated_wait: Duration::ZERO,
    blocked_at: 50,
    ttl: Duration::from_hours(30 * 24),
};

const WINDOW: Window = Window::new(5, Duration::from_hours(1));

fn key(name: &str) -> Key {
    Key::new("user", name)
}

/// Returns a write that expires a minute after [`NOW`].
fn write(name: &str, expect: Expect, value: &[u8]) -> Write {
    Write::new(key(name), expect, value.to_vec(), Some(NOW + MINUTE))
}

/// Writes a record and returns its revision.
async fn write_ok(store: &SharedStore, write: Write, now: Timestamp) -> Revision {
    match store.write(write, now).await.expect("store call") {
        WriteOutcome::Done(revision) => revision,
        other @ WriteOutcome::Conflict => panic!("unexpected {other:?}"),
    }
}

async fn value(store: &SharedStore, key: &Key, now: Timestamp) -> Option<Vec<u8>> {
    store.load(key, now).await.expect("store call").map(|stored| stored.value)
}

/// Runs `task_count` tasks that start at the same time, and returns their results.
async fn run_concurrently<T, F>(task_count: u8, task: impl Fn(u8) -> F) -> Vec<T>
where
    T: Send + 'static,
    F: Future<Output = T> + Send + 'static,
{
    let barrier = Arc::new(Barrier::new(task_count.into()));
    let tasks: Vec<_> = (0..task_count)
        .map(|task_id| {
            let barrier = barrier.clone();
            let task = task(task_id);
            tokio::spawn(async move {
                barrier.wait().await;
                task.await
            })
        })
        .collect();
    let mut results = Vec::new();
    for task in tasks {
        results.push(task.await.expect("no task panics"));
    }
    results
}
