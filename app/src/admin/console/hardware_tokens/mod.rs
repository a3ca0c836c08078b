//! `/admin/hardware-tokens`: the inventory, and who has each token.

mod add;
mod assign;
mod list;
mod remove;
#[cfg(test)]
pub mod samples;

use crate::ui::prelude::*;

pub fn routes() -> Routes {
    Routes::from_iter([list::routes(), add::routes(), assign::routes(), remove::routes()])
}
