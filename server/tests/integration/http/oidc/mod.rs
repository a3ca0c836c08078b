//! The OpenID provider, as applications, browsers and operators use it.

pub mod client;
mod conformance;
mod console;
mod holes;
mod keys;
mod levels;
mod protocol;
mod return_to_application;
mod revocation;
mod settings;
