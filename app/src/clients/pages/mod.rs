//! API key management pages.

mod disable;
mod keys;
mod rotate;
#[cfg(test)]
pub mod samples;
mod secret;
mod shared;

use crate::ui::Routes;
use crate::ui::path::Page;
use postern_core::rules::features::Availability;

pub fn routes(availability: Availability) -> Routes {
    let own_keys = keys::routes().merge(secret::routes()).restrict(availability, Page::Clients);
    Routes::from_iter([own_keys, disable::routes(), rotate::routes()])
}
