//! The edge service, which every request passes through on its way to a handler. It is the only layer around the routes.
//!
//! | Step | Purpose |
//! |---|---|
//! | `run_to_completion` | Finishes unsafe requests even if the client disconnects |
//! | `network` | Determines the client's network |
//! | `admission` | Limits the requests in flight per network, and sheds load |
//! | `language` | Negotiates the language |
//! | `demo` | In a demo, takes the origin from the request, and checks the token |
//! | `guard` | Checks the target length, `Host` and the origin (CSRF) |
//! | `body` | Buffers the request body within limits |
//! | | The handler runs. If it has loaded the session, that is saved or rotated |
//! | `replication` | A request for a change waits until the replicas of Redis have what it has read |
//! | `errors` | Renders errors as pages or problem documents; the access log follows |
//! | `headers` | Sets the security headers; the metrics follow |
//! | `body` | Drains what was not read of the request body |
//!
//! May use `postern-identity`, `postern-web`, `postern-mfa-api`, the store, the configuration and the listener. The
//! [`health`] probes also ask `postern-backup` and the mail worker.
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
