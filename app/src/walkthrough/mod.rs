//! The front page and the walkthrough of all factors (`overview`, `comparison`), and the demo's simulated mailbox and
//! authenticator app (`demo` with the pages `outbox` and `authenticator`).

mod authenticator;
mod comparison;
mod demo;
mod outbox;
mod overview;

use crate::holders::Holders;
use crate::ui::Routes;

pub use demo::{Demo, MovingFactor, PhoneCode};

/// Returns the walkthrough routes, plus the demo routes if `demo` is set.
pub fn routes(holders: Holders, demo: Option<Demo>) -> Routes {
    let demo = demo.map(|demo| outbox::routes().merge(authenticator::routes()).provide(demo));
    overview::routes().provide(holders).merge(demo.unwrap_or_default())
}

#[cfg(test)]
pub(crate) fn samples(samples: &mut crate::ui::samples::Samples) {
    overview::samples(samples);
    outbox::samples(samples);
    authenticator::samples(samples);
}
