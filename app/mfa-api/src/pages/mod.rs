//! API key management pages.

mod disable;
mod keys;
mod rotate;
mod row;
#[cfg(debug_assertions)]
pub mod samples;
mod secret;
mod shared;

use postern_core::rules::Availability;
use postern_web::ui::Routes;
use postern_web::ui::path::Page;

pub fn routes(availability: Availability) -> Routes {
    let own_keys =
        secret::routes().merge(row::routes()).merge_guarded(keys::routes()).restrict(availability, Page::API_KEYS);
    disable::routes().merge(rotate::routes()).merge_guarded(own_keys)
}
