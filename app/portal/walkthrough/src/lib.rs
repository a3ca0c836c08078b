//! The walkthrough, in which a visitor tries each sign-in method, sees how it works, and attacks it. The demo's
//! simulated devices are here too. Enrolment and verification use the production code in `postern-sign-in`.
//!
//! | Module | Contents |
//! |---|---|
//! | `steps` | one folder for each method, with its `page` and `explanation` |
//! | `overview`, `results` | the first and the last page of the walkthrough |
//! | `comparison`, `session_card` | parts of the results page |
//! | `progress` | the order of the steps, which steps a visitor has completed, and the sidebar that shows them |
//! | `attacks` | the replay and the phishing attack on each method |
//! | [`devices`] | the demo's mailbox, authenticator app, hardware tokens and passkey |
//! | `values` | helpers that display keys, signatures and origins |
//! | `hooks` | adds the simulated devices to the sign-in pages |
//! | `company` | the links to the demo's sample company on these pages |
//! | `install` | the demo's page about installing Postern |
//!
//! Every function that uses the store fails if the store is unavailable or a record is corrupt. The `# Errors` sections
//! do not repeat this.
//!
//! This crate may depend on `postern-core`, `postern-identity`, `postern-web` and `postern-sign-in`.
//!
//! Tests are in `app/tests/mfa/walkthrough`, `server/tests/http/walkthrough` and `end2end/tests/walkthrough`.

// Leptos view types nest deeper than the default limit.
#![recursion_limit = "256"]
#![deny(missing_docs)]
#![allow(clippy::needless_pass_by_value, reason = "a component owns its props")]

#[macro_use]
extern crate postern_identity;

mod attacks;
mod company;
mod comparison;
pub mod devices;
mod hooks;
mod install;
mod overview;
mod paths;
mod progress;
mod results;
mod session_card;
mod steps;
mod values;

use axum::Router;
use postern_core::rules::Availability;
use postern_identity::IdentityServices;

pub use company::{CompanyViews, IsEmployee};
pub use hooks::provide_hooks;
pub use overview::primary_action;
pub use session_card::StoreKind;
pub use steps::pages as steps;

translations!();

/// Returns the routes of the front page, and of the walkthrough's overview and results pages. If `is_home` is set, the
/// front page shows the walkthrough, and otherwise it redirects to sign-in. `store` is the kind of database in use,
/// which the results page names when it explains where the visitor's session is kept.
pub fn pages(identity: &IdentityServices, is_home: bool, store: StoreKind) -> Router {
    let settings = &identity.backend.settings;
    let mut router = overview::front_routes(is_home);
    if settings.features.walkthrough != Availability::Off {
        router = router.merge(overview::routes()).merge(results::routes(store));
    }
    if settings.is_demo {
        router = router.merge(install::routes());
    }
    router.with_state(identity.clone())
}
