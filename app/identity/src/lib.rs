//! What all features share below the pages: accounts, groups, applications, settings, the audit log and emails.
//!
//! May use `postern-core`.
//!
//! | module | contents |
//! |---|---|
//! | [`i18n`] | the current language, and the macros for translated texts |
//! | [`branding`] | the operator's logo and accent colour |
//! | [`mod@settings`] | the settings, each declared once with its default, help text and parser |
//! | [`origin`] | the origin at which a request has reached a demo |
//! | [`backend`] | store, clock, randomness, settings, rate limits per network |
//! | [`import`] | reading CSV files, and naming their bad rows |
//! | [`search`] | comparing texts without regard to case and accents |
//! | [`audit`] | the audit log |
//! | [`email`] | rendering and queueing emails |
//! | [`users`] | loading, updating, verifying and notifying visitors and accounts |
//! | [`applications`] | the protected applications and the groups, and who may open what |
//! | [`hardware_tokens`] | the inventory of hardware tokens, their key files and their confirmation |
//! | [`deletion`] | deleting an account with all that depends on it |

// First, so that all other modules can use its macros.
#[macro_use]
pub mod i18n;

pub mod applications;
pub mod audit;
pub mod backend;
pub mod branding;
pub mod deletion;
pub mod email;
pub mod hardware_tokens;
pub mod import;
pub mod origin;
pub mod search;
pub mod settings;
pub mod users;

translations!();
