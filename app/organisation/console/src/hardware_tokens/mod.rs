//! `/admin/hardware-tokens`: the inventory, and who has each token.

pub mod add;
mod assign;
mod list;
mod remove;

use postern_web::ui::prelude::*;

use crate::Console;

pub fn routes() -> Router<Console> {
    Router::new().merge(list::routes()).merge(add::routes()).merge(assign::routes()).merge(remove::routes())
}
