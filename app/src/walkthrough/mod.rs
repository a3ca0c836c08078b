//! The front page and the walkthrough of all factors (`overview`, `comparison`), and the demo's simulated mailbox and
//! authenticator app (`demo` with the pages `outbox` and `authenticator`).

mod authenticator;
mod comparison;
mod demo;
mod outbox;
mod overview;

use crate::holders::Holders;
use crate::ui::Routes;

pub use demo::Demo;

/// Returns the routes of the front page and the walkthrough.
pub fn routes(holders: Holders) -> Routes {
    overview::routes(holders.backend.settings.features.walkthrough).provide(holders)
}

#[cfg(test)]
pub(crate) fn samples(samples: &mut crate::ui::samples::Samples) {
    overview::samples(samples);
    outbox::samples(samples);
    authenticator::samples(samples);
}
