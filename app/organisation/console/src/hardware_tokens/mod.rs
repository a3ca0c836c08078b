//! `/admin/hardware-tokens`: the inventory, and who has each token.

mod add;
mod assign;
mod list;
mod remove;
#[cfg(debug_assertions)]
pub mod samples;

use postern_web::ui::prelude::*;

pub fn routes() -> Routes {
    Routes::from_iter([list::routes(), add::routes(), assign::routes(), remove::routes()])
}
