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
    let own_keys = secret::routes().merge_guarded(keys::routes()).restrict(availability, Page::Clients);
    disable::routes().merge(rotate::routes()).merge_guarded(own_keys)
}
