//! API key management pages.

mod disable;
mod keys;
mod rotate;
#[cfg(test)]
pub mod samples;
mod secret;
mod shared;

use crate::ui::Routes;

pub fn routes() -> Routes {
    Routes::from_iter([keys::routes(), secret::routes(), disable::routes(), rotate::routes()])
}
