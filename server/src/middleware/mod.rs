//! Middleware, in the order in which a request passes it. A layer needs another one if it reads what that one put into
//! the request.
//!
//! | layer | does | needs |
//! |---|---|---|
//! | `metrics` | counts and times it, where somebody wants to know | |
//! | `unread` | reads what is left of a body, or says that the connection ends | |
//! | `headers` | what every answer carries | |
//! | `network` | who asks, by address | |
//! | `run_to_completion` | works on a change even if its client hangs up | |
//! | `language` | chooses the language of pages | `network` |
//! | `outcome` | one line a request in the log; errors become pages or problems; panics too | `network`, `language` |
//! | `guard` | refuses long targets, other hosts and unsafe requests from other sites | `outcome` |
//! | `body` | refuses bodies that are too large | |
//! | `large` | lets whole vaults in and out, within a memory quota | `network` |
//! | `submission` | runs a form with a submission token once | `network` |
//! | `session` | loads the session, and saves or rotates it afterwards | `network`, `outcome` |
//!
//! Each of them stands in [`shared::shared`], so that a request does not copy the others. `compression` and `arrival` are
//! not in the list, as they are for single routes.

pub mod arrival;
pub mod audience;
pub mod body;
pub mod compression;
pub mod guard;
pub mod headers;
pub mod host;
pub mod language;
pub mod large;
pub mod metrics;
pub mod network;
pub mod origin;
pub mod outcome;
pub mod run_to_completion;
pub mod session;
pub mod shared;
pub mod slash;
pub mod submission;
pub mod unread;
