//! The audit log: who did what to which account, and who opened which application.
//!
//! An event passes through two stages, so that a crash loses none:
//!
//! 1. It is written to the *outbox*, atomically with the record that it describes and in that record's slot (`outbox`).
//! 2. It is appended to the hash chain of one partition, indexed, and then removed from the outbox (`chain`). Appending
//!    is idempotent, so any instance may repeat it.
//!
//! `query` reads the indexes, and `verify` checks the chains. See `docs/decisions/audit-log.md`.

mod chain;
mod event;
mod outbox;
mod query;
mod verify;

pub use chain::DailyCounts;
pub(crate) use chain::{AuditSnapshot, epoch_day};
pub use event::{Action, Actor, ActorKind, ActorToken, AuditEvent, AuditRecord, Subject, with_request_id};
pub use outbox::AuditLog;
pub(crate) use outbox::StagedEvent;
pub use query::AuditFilter;
pub use verify::{ChainHead, Verification};
