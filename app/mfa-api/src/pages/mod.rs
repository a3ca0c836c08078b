//! API key management pages.

mod disable;
mod keys;
mod rotate;
mod row;
#[cfg(debug_assertions)]
pub mod samples;
mod secret;
mod shared;

use postern_web::ui::Routes;

pub fn routes() -> Routes {
    Routes::from_iter([keys::routes(), secret::routes(), row::routes(), disable::routes(), rotate::routes()])
}
