//! The audit log: who did what to which account, and who opened which application.
//!
//! The commit that makes a change also stores its event, as a *pending* event. About a second later, a running server
//! moves the event into a hash *chain*, which makes tampering detectable, and writes it to the process log. Chains are
//! stored in records called *segments*, and one record, the *head*, lists the chains. See
//! `docs/develop/decisions.md#audit-log-in-segments`.
//!
//! | Module | Contents |
//! |---|---|
//! | `event`, `value`, `packed`, `detail` | events, their exported form and their stored form |
//! | `chain`, `tables` | the records and their keys |
//! | `log`, `failures` | recording events, and summarising failures |
//! | `append`, `quota`, `retention` | the background steps: chaining new events, and dropping old ones |
//! | `filter`, `query`, `verify` | selecting, reading and checking |
//! | `backup`, `difference` | keeping the chains whole in backups and restores, and comparing two copies |
//! | `sample` | the history of the demo's sample company |

mod append;
mod backup;
mod chain;
pub mod detail;
mod difference;
mod event;
mod failures;
mod filter;
mod log;
mod packed;
mod query;
mod quota;
mod retention;
mod sample;
mod tables;
mod trial;
mod value;
mod verify;

pub use backup::{is_taken_from_backup, update_head};
pub use chain::{DailyCounts, epoch_day};
pub use difference::AuditDifference;
pub(crate) use event::request_number;
pub use event::{
    Action, Actor, ActorKind, ActorToken, AuditEvent, AuditRecord, AuditSubject, AuditedApplication,
    current_request_id, time_of_id, with_request_id,
};
pub use failures::merge_failures;
pub use filter::{ApplicationFilter, AuditFilter, TextSearch};
pub use log::AuditLog;
pub use retention::{Limit, Usage};
pub use sample::pending_event;
pub use tables::{initial_key, is_audit_key, pending_range};
pub use trial::{Trial, TrialBarrier, digest_of, take_staged, watch_staged};
pub use value::AuditValue;
pub use verify::{ChainHead, Verification};
