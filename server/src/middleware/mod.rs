//! Middleware, in the order in which a request passes through it.
//!
//! | Layer | Purpose | Reads extensions of |
//! |---|---|---|
//! | `metrics` | Counts and times requests, if metrics are enabled | |
//! | `drain` | Drains unread request bodies | |
//! | `headers` | Sets the security headers | |
//! | `network` | Determines the client's network | |
//! | `run_to_completion` | Finishes unsafe requests even if the client disconnects | |
//! | `language` | Negotiates the language | |
//! | `outcome` | Writes the access log; renders errors as pages or problem documents | `network` |
//! | `guard` | Checks the target length, `Host` and the origin (CSRF) | `outcome` |
//! | `body` | Buffers request bodies within limits | `network` |
//! | `submission` | Makes form submissions idempotent | `network` |
//! | `session` | Loads the session, and saves or rotates it afterwards | `network`, `outcome` |
//!
//! Each is wrapped in `shared`, so that it does not clone the layers below it for every request.

pub(crate) mod body;
pub(crate) mod drain;
pub(crate) mod guard;
pub(crate) mod headers;
pub(crate) mod language;
pub(crate) mod metrics;
pub(crate) mod network;
pub(crate) mod outcome;
pub mod proxy_report;
pub(crate) mod run_to_completion;
pub(crate) mod session;
pub(crate) mod shared;
pub(crate) mod submission;
pub(crate) mod trailing_slash;
