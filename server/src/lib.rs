//! The composition root: connects the features in `app/` with the adapters in `server/`, and serves them.
//!
//! This crate may depend on all others, and no adapter depends on it or on [`postern_app`]. Every change to another
//! crate recompiles it, so it contains nothing but wiring. For the same reason, the adapters box their large futures:
//! the body of an `async fn` would otherwise be compiled here, in the crate that awaits it.
//!
//! | Crate | Contents |
//! |---|---|
//! | [`postern_platform`] | The clock, randomness, worker threads, logs and metrics |
//! | [`postern_store`] | The redb and Redis adapters |
//! | [`postern_config`] | Settings from the file, the environment and flags |
//! | [`postern_mail`] | SMTP and the queue worker |
//! | [`postern_backup_files`] | Backup files, the journal and the schedule |
//! | [`postern_listener`] | Connections, their limits, TLS and ACME |
//! | [`postern_edge`] | The edge service in front of the routes, `/healthz` and `/readyz` |
//! | [`postern_assets`] | The embedded stylesheets, icons and scripts |
//! | [`postern_tasks`] | Background tasks |
//! | `postern_organisation` | The adapters, tasks and checks that only an organisation needs |
//! | [`postern_cli`] | The commands |
//!
//! Tests are in `server/tests` and `end2end`.

pub mod app;
mod listeners;
pub mod open;
#[cfg_attr(not(feature = "organisation"), path = "no_organisation.rs")]
pub mod organisation;
mod portal;
mod process;
pub mod router;
mod serve;

pub use portal::Postern;
