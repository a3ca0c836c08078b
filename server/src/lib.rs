//! The server process. All sockets, files and clocks are in this crate; [`postern_app`] has none.
//!
//! Modules import only modules above them in this list:
//!
//! | module | contents |
//! |---|---|
//! | [`config`] | settings from file, environment and command line |
//! | [`telemetry`] | logs, and the id of each request in them |
//! | [`process`] | limits of the operating system, core dumps, and the report to systemd |
//! | [`platform`] | the machine's clock and randomness |
//! | [`figures`] | metrics for operators |
//! | [`workers`] | threads for expensive work, with a fair queue |
//! | [`store`] | redb and Redis |
//! | [`mail`] | SMTP, the mail queue, the demo's outbox |
//! | [`signals`] | stopping, draining, and reloading the configuration |
//! | [`connections`] | the listener, and the limits of a connection |
//! | [`assets`] | stylesheet, icons and scripts, embedded in the binary |
//! | [`health`] | `/healthz` and `/readyz` |
//! | [`http`] | middleware, in the order in which a request meets it |
//! | [`render`] | handlers for pages and forms |
//! | [`router`] | the whole URL table |
//! | [`metrics_listener`] | `/metrics` |
//! | `shared_log_filter` | the log filter of all instances |
//! | `acme` | orders the certificate |
//! | `redirect` | the listener without encryption, which redirects, and answers certificate authorities |
//! | [`backup`] | backups, and their format |
//! | [`health_check`] | `postern health` |
//! | [`app`] | chooses the adapters and connects everything |
//! | [`serve`] | runs the portal until it is stopped |
//! | [`check`] | `postern check-config --connect` |
//! | [`doctor`] | `postern doctor` |
//! | [`dev_cert`] | `postern dev-cert` |
//! | [`custodian`] | `postern quorum …`, which asks a portal like any other program |
//! | [`cli`] | the command line |
//! | [`password`] | `postern hash-password` |

pub mod app;
pub mod assets;
pub mod backup;
pub mod cli;
pub mod config;
pub mod health;
pub mod listener;
pub mod mail;
pub mod middleware;
pub mod platform;
pub mod process;
pub mod router;
pub mod store;
pub mod telemetry;
pub mod workers;

// Former paths, until all imports are updated.
pub use {listener as connections, middleware as http};
