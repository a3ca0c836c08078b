//! The OpenID provider, as applications, browsers and admins use it.

pub mod client;
mod conformance;
mod custom_claims;
mod defaults;
mod devices;
mod holes;
mod introspection;
mod keys;
mod leavers;
pub mod levels;
mod native;
mod protocol;
mod refresh;
mod replay;
mod return_to_application;
mod revocation;
mod select_account;
mod settings;
mod tiles;
