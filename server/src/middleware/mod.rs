//! The edge service, which every request passes through on its way to a handler. It is the only layer around the routes.
//!
//! | Step | Purpose |
//! |---|---|
//! | `run_to_completion` | Finishes unsafe requests even if the client disconnects |
//! | `network` | Determines the client's network |
//! | `admission` | Limits the requests in flight per network, and sheds load |
//! | `language` | Negotiates the language |
//! | `guard` | Checks the target length, `Host` and the origin (CSRF) |
//! | `body` | Buffers the request body within limits |
//! | | The handler runs. If it has loaded the session, that is saved or rotated |
//! | `errors` | Renders errors as pages or problem documents; the access log follows |
//! | `headers` | Sets the security headers; the metrics follow |
//! | `body` | Drains what was not read of the request body |

mod admission;
mod body;
mod edge;
mod errors;
mod guard;
pub(crate) mod headers;
mod language;
pub(crate) mod network;
pub mod proxy_report;
mod run_to_completion;
pub(crate) mod trailing_slash;

pub(crate) use edge::Edge;
