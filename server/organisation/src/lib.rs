//! The adapters, tasks and checks that only an organisation needs.
//!
//! | module | contents |
//! |---|---|
//! | [`ldap`] | reads people and groups from OpenLDAP and Active Directory |
//! | [`radius`] | the UDP socket of RADIUS |
//! | [`tasks`] | runs the directory's schedule, delivers logouts, and notes when applications were last used |
//! | [`checks`] | judges the applications and the directory, for `doctor`, the console and the alerts |
//!
//! May use the crates in `app/organisation`, and the other adapters in `server/`.
//!
//! Tests are beside the code, and in `server/tests/system/organisation`.

pub mod checks;
pub mod ldap;
pub mod radius;
pub mod tasks;
