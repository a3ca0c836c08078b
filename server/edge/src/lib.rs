//! The edge service, which every request passes through on its way to a handler. It is the only middleware around the
//! routes, and runs these steps in order:
//!
//! | Step | Purpose |
//! |---|---|
//! | `run_to_completion` | Finishes state-changing requests even if the client disconnects |
//! | `network` | Determines the client's network |
//! | `admission` | Limits the requests in flight per network, and sheds load |
//! | `language` | Negotiates the language |
//! | `redirects` | Repairs a link whose `#` a mail filter has encoded |
//! | `demo` | In a demo, takes the origin from the request, and checks the token |
//! | `guard` | Checks the target length, `Host` and the origin (CSRF) |
//! | `body` | Buffers the request body within limits |
//! | | The handler runs. If it has loaded the session, the session is then saved or rotated |
//! | `replication` | Delays a response that reports a change until the Redis replicas have the data it read |
//! | `errors` | Renders errors as pages or problem documents. The access log is written next |
//! | `headers` | Sets the security headers. The metrics are recorded next |
//! | `body` | Discards any part of the request body that was not read |
//!
//! This crate may depend on `postern-identity`, `postern-web`, `postern-mfa-api`, the store, the configuration and the
//! listener. The [`health`] probes also use `postern-maintenance` and the mail worker.
//!
//! Tests are beside the code, and in `server/tests/http/web`.

mod admission;
mod body;
mod demo;
mod edge;
mod errors;
mod guard;
pub mod headers;
pub mod health;
mod host;
mod language;
pub mod network;
pub mod proxy_report;
pub mod redirects;
mod replication;
mod run_to_completion;

pub use edge::Edge;
