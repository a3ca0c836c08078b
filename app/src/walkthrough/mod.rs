//! The front page and the walkthrough of all factors (`overview`, `comparison`), and the demo's simulated mailbox and
//! authenticator app (`demo` with the pages `outbox` and `authenticator`).

mod authenticator;
mod comparison;
mod demo;
mod outbox;
mod overview;

use crate::ui::Routes;
use crate::users::Users;
use postern_core::rules::features::Availability;

pub use demo::Demo;

/// Returns the routes of the front page and the walkthrough.
pub fn routes(users: Users, availability: Availability) -> Routes {
    overview::routes(availability).provide(users)
}

#[cfg(test)]
pub(crate) fn samples(samples: &mut crate::ui::samples::Samples) {
    overview::samples(samples);
    outbox::samples(samples);
    authenticator::samples(samples);
}
