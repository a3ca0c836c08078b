//! Forward auth, as browsers and reverse proxies use it.

pub mod app_passwords;
mod applications;
mod domains;
pub mod flow;
mod headers;
mod renewal;
mod return_address;
