//! `/admin/api-keys`: the keys with which other services use the MFA API.

mod description;
mod email_codes;
mod hand_over;
mod list;
#[cfg(debug_assertions)]
pub mod samples;
mod suspension;

use postern_web::ui::prelude::*;

pub use description::stopping_services;

pub fn routes() -> Routes {
    Routes::from_iter([list::routes(), suspension::routes(), hand_over::routes(), email_codes::routes()])
}
