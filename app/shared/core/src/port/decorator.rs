//! Store decorators. Operations that a decorator does not override are forwarded to the wrapped store.

use async_trait::async_trait;

use super::reservation::Reservation;
use super::store::{
    Commit, Count, Expect, IndexRange, JobId, Key, Lane, LastCommits, LeasedJob, LoadedRecord, LogEntry, NewJob,
    Result, Scan, Scope, Store, StoredValue, Tally, Window, WriteOutcome,
};
use crate::model::Timestamp;
use crate::rules::settling::SettledTime;
use crate::rules::throttle::{Attempt, Policy, ThrottleState};

/// Declares [`StoreDecorator`] and implements [`Store`] with it, from one list of the port's operations.
macro_rules! forwarded {
    ($($operation:ident($($argument:ident: $type:ty),*) -> $output:ty;)*) => {
        /// The names of all operations of [`Store`].
        pub const STORE_OPERATIONS: &[&str] = &[$(stringify!($operation)),*];

        /// A [`Store`] that wraps another one. Each operation has the same meaning as in [`Store`]. By default it calls
        /// the operation of [`inner`](Self::inner) through [`around`](Self::around).
        pub trait StoreDecorator: Send + Sync + 'static {
            /// Returns the wrapped store.
            fn inner(&self) -> &dyn Store;

            /// Returns [`Store::settled_time`]. By default, this calls the inner store.
            fn settled_time(&self) -> &SettledTime {
                self.inner().settled_time()
            }

            /// Wraps each call to the inner store. `operation` is the method name.
            fn around<T: Send>(
                &self,
                operation: &'static str,
                call: impl Future<Output = Result<T>> + Send,
            ) -> impl Future<Output = Result<T>> + Send {
                let _ = operation;
                call
            }

            $(
                #[doc = concat!("[`Store::", stringify!($operation), "`]; by default that of the inner store.")]
                fn $operation(&self, $($argument: $type),*) -> impl Future<Output = Result<$output>> + Send {
                    async move { self.around(stringify!($operation), self.inner().$operation($($argument),*)).await }
                }
            )*
        }

        #[async_trait]
        impl<D: StoreDecorator> Store for D {
            fn settled_time(&self) -> &SettledTime {
                StoreDecorator::settled_time(self)
            }

            $(
                async fn $operation(&self, $($argument: $type),*) -> Result<$output> {
                    StoreDecorator::$operation(self, $($argument),*).await
                }
            )*
        }
    };
}

forwarded! {
    load(key: &Key, now: Timestamp) -> Option<LoadedRecord>;
    load_each(keys: &[Key], now: Timestamp) -> Vec<Option<LoadedRecord>>;
    range(range: &IndexRange, now: Timestamp) -> Vec<(String, LoadedRecord)>;
    commit(commit: Commit, now: Timestamp) -> WriteOutcome;
    reserve(keys: Vec<Key>) -> Reservation;
    delete(key: &Key, expect: Expect, now: Timestamp) -> WriteOutcome<()>;
    take(key: &Key, now: Timestamp) -> Option<Vec<u8>>;
    attempt(count: &Key, policy: &Policy, record: &Key, now: Timestamp) -> (Attempt, Option<LoadedRecord>);
    refund_attempt(count: &Key, attempt: u32, now: Timestamp) -> ();
    throttle_state(count: &Key, now: Timestamp) -> ThrottleState;
    reset_attempts(count: &Key) -> ();
    tally(tally: &Tally) -> Option<u64>;
    count(key: &Key, window: &Window, now: Timestamp) -> Count;
    full_until(key: &Key, window: &Window, now: Timestamp) -> Option<Timestamp>;
    append(entry: LogEntry, now: Timestamp) -> ();
    replace_entries(log: &Key, before: &[Vec<u8>], after: &[Vec<u8>]) -> WriteOutcome<()>;
    recent_each(logs: &[Key], limit: usize, now: Timestamp) -> Vec<Vec<Vec<u8>>>;
    enqueue(job: NewJob, now: Timestamp) -> ();
    lease(lane: Lane, until: Timestamp, now: Timestamp) -> Option<LeasedJob>;
    finish(job: JobId) -> ();
    postpone(job: JobId, due: Timestamp) -> ();
    jobs(lane: Lane, page: usize) -> Option<Vec<(JobId, NewJob)>>;
    last_commits() -> LastCommits;
    scan(scope: Scope, now: Timestamp) -> Box<dyn Scan>;
    import(values: Vec<StoredValue>, now: Timestamp) -> ();
    room_for_audit_log() -> u64;
    ping() -> ();
}
