//! A RADIUS server (RFC 2865 §2) that verifies one-time codes for SSH servers, VPNs and the like. The UDP socket itself
//! is handled by the server crate.
//!
//! | file | contents |
//! |---|---|
//! | `packet` | the wire format, and what is computed with the shared secret |
//! | `request` | which packets are answered, and what they ask for |
//! | `service` | from a datagram to its response |
//! | `login` | verifying a code, and recording the result |
//! | `qualified_name` | login names with a domain |
//! | `lockout` | lifting a lockout at the owner's request |
//! | `page` | the page that says how to connect |
//! | `recent` | what an instance remembers for a short time |
//! | `tables` | the store keys |

mod lockout;
mod login;
pub mod packet;
mod page;
mod qualified_name;
mod recent;
mod request;
mod service;
mod tables;

pub use page::pages;
pub use service::{REQUESTS_METRIC, Radius, Response};
