//! The listener: accepts connections, limits their number, and enforces time limits.
//!
//! | File | Contents |
//! |---|---|
//! | `bind` | Opens the sockets of listeners. |
//! | `listener` | Accepts connections, and stops gracefully. |
//! | `protocol` | Serves the requests of one connection, by HTTP/1.1 or HTTP/2. |
//! | `proxies` | The trusted reverse proxies, and the clients that they report. |
//! | `registry` | Counts and limits connections, in all and for each network. |
//! | `requests` | Limits the requests in progress of each network. |
//! | `activity` | The state of one connection, shared by its stream and its service. |
//! | `stream` | The bytes of one connection, with its time limits. |
//! | `tls` | The certificate, and its renewal. |
//! | `acceptor` | The handshake of TLS. |
//! | `early` | Responses to requests that the HTTP library refuses itself. |

mod accept;
mod acceptor;
pub(crate) mod acme;
mod activity;
mod bind;
mod early;
pub mod metrics;
mod protocol;
mod proxies;
pub(crate) mod redirect;
mod registry;
mod requests;
mod stream;
mod tls;

pub use accept::{Listener, Peers};
pub use acceptor::{Acceptor, CHALLENGE, ChallengeSource};
pub use activity::Activity;
pub use bind::{BindError, bind};
pub use proxies::{AUTH_REQUEST, Client, FORWARD_AUTH, FORWARDED_FOR, OF_PROXIES, TrustedProxies, read_hop};
pub use registry::Bounds;
pub use tls::{Certificate, CurrentCertificate, Tls, TlsError, server_config_builder};
