//! `/admin/api-keys`: the keys with which other services use the MFA API.

mod description;
mod email_codes;
mod hand_over;
mod list;
mod suspension;

use postern_web::ui::prelude::*;

use crate::Console;

pub use description::stopping_services;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(list::routes())
        .merge(suspension::routes())
        .merge(hand_over::routes())
        .merge(email_codes::routes())
}
