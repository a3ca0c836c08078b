//! The front page (`overview`), the end of the walkthrough (`results`, `session_card`, `comparison`), and what the demo
//! adds (`demo`): a simulated mailbox and authenticator app (`outbox`, `authenticator`), and the page about the
//! installation (`install`).

mod authenticator;
mod comparison;
mod demo;
mod install;
mod outbox;
mod overview;
mod results;
mod session_card;

use postern_core::rules::features::Availability;
use postern_identity::services::IdentityServices;
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::Routes;
use postern_web::ui::path::Page;

pub use demo::Demo;
pub use session_card::StoreKind;

/// Returns the routes of the front page and the walkthrough. `is_home` says whether they are the same.
pub fn routes(identity: &IdentityServices, availability: Availability, is_home: bool, store: StoreKind) -> Routes {
    let front = overview::front_routes(is_home).provide(identity.sessions.clone());
    if availability == Availability::Off {
        return front;
    }

    let results = results::routes().provide(EmailCodes::new(identity)).provide(store);
    let walkthrough = overview::routes().merge(results).restrict(availability, Page::WALKTHROUGH);
    Routes::new().merge(front).merge_guarded(walkthrough)
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    overview::samples(samples);
    results::samples(samples);
    install::samples(samples);
    outbox::samples(samples);
    authenticator::samples(samples);
}
