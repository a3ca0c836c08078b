//! The jobs and lanes of the job queue.

use std::time::Duration;

use strum::EnumIter;

use crate::model::Timestamp;

/// The longest time for which a job can be delayed, which is enough to wait out the hourly email rate limits. A job
/// that is due even later must have been dated by a wrong clock, so it is treated as due now.
pub const MAX_POSTPONEMENT: Duration = Duration::from_hours(2);

/// The most jobs in a page of [`Store::jobs`](super::Store::jobs).
pub const JOBS_PER_PAGE: usize = 500;

/// A part of the job queue. Workers lease from each lane separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, EnumIter)]
pub enum Lane {
    /// Emails that somebody waits for, such as a verification code.
    Urgent,
    /// Notifications about an account, and alerts.
    Notification,
    /// Back-channel logouts of OpenID Connect.
    Logout,
    /// Updates to other records that a change to an account requires. They are queued as a job if there are too many to
    /// fit into the commit of that change.
    FollowUp,
    /// Bulk emails, of which thousands can be queued at once: invitations, reminders and the notices of a restore.
    Invitation,
    /// The email codes that services send to their own users.
    Service,
    /// All emails of an instance that has no mail server (`mail.hold`). Such an instance uses no other lane for emails,
    /// and an instance with a mail server never uses this one, so neither takes the other's emails.
    Held,
}

/// A job to be queued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewJob {
    /// The lane of the queue that the job goes into.
    pub lane: Lane,
    /// The job's data. The queue does not interpret it.
    pub value: Vec<u8>,
    /// The earliest time at which the job can be leased.
    pub due: Timestamp,
    /// When the job is dropped if it is not finished.
    pub expires_at: Timestamp,
}

/// Identifies a job to [`Store::finish`](super::Store::finish) and [`Store::postpone`](super::Store::postpone).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct JobId {
    /// The lane of the queue that holds the job.
    pub lane: Lane,
    /// The job's number, which is unique within a store and never reused.
    pub number: u64,
}

/// A job that only this caller may work on until the lease expires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeasedJob {
    /// Identifies the job.
    pub id: JobId,
    /// The job's data, as it was queued.
    pub value: Vec<u8>,
    /// How many times the job was leased, including this time.
    pub lease_count: u32,
    /// Whether the lane still had a due job after this lease.
    pub has_more: bool,
    /// When the job is dropped if it is not finished.
    pub expires_at: Timestamp,
}
