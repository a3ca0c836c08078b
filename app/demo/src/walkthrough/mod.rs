//! The front page and the walkthrough of all factors (`overview`, `comparison`), and what the demo adds (`demo`): a
//! simulated mailbox and authenticator app (`outbox`, `authenticator`), and the page about the installation (`install`).

mod authenticator;
mod comparison;
mod demo;
mod install;
mod outbox;
mod overview;

use postern_core::rules::features::Availability;
use postern_identity::users::Users;
use postern_web::ui::Routes;

pub use demo::Demo;

/// Returns the routes of the front page and the walkthrough.
pub fn routes(users: Users, availability: Availability) -> Routes {
    overview::routes(availability).provide(users)
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    overview::samples(samples);
    install::samples(samples);
    outbox::samples(samples);
    authenticator::samples(samples);
}
