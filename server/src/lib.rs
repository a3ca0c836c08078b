//! The server process. All sockets, files and clocks are in this crate; [`postern_app`] has none.
//!
//! Modules import only modules above them in this list:
//!
//! | Module | Contents |
//! |---|---|
//! | [`platform`] | The system clock and random number generator |
//! | [`process`] | Resource limits and systemd notification |
//! | [`config`] | Settings from the file, the environment and flags |
//! | [`telemetry`] | Logs, metrics and request ids |
//! | [`workers`] | A thread pool with a fair queue for CPU-intensive work |
//! | [`store`] | The redb and Redis adapters |
//! | `audit` | The background task of the audit log |
//! | [`backup`] | Backup files, the journal and the schedule |
//! | [`mail`] | SMTP and the queue worker |
//! | [`ldap`] | Reads people and groups from OpenLDAP and Active Directory |
//! | `logout` | Delivers the back-channel logouts of OpenID Connect |
//! | `directory` | The schedule and the metrics of directory runs |
//! | `listener` | Connections, their limits, TLS and ACME |
//! | `radius` | The UDP listener of RADIUS |
//! | [`assets`] | The embedded stylesheet, icons and scripts |
//! | [`health`] | `/healthz` and `/readyz` |
//! | [`middleware`] | The edge service in front of the routes |
//! | [`router`] | Mounts the features |
//! | [`app`] | The composition root |
//! | [`cli`] | The commands |

pub mod app;
mod applications;
pub mod assets;
mod audit;
pub mod backup;
pub mod cli;
pub mod config;
mod directory;
mod distinguished_name;
pub mod health;
pub mod ldap;
mod listener;
mod logout;
pub mod mail;
pub mod middleware;
pub mod platform;
mod portal;
pub mod process;
mod radius;
pub mod router;
mod serve;
pub mod store;
mod tasks;
pub mod telemetry;
mod tls_error;
mod upkeep;
pub mod workers;

pub use portal::Postern;
