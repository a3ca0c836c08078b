//! `/admin/people/person`: one person, and what an admin can do for them.
//!
//! | file | contents |
//! |---|---|
//! | `context` | the person's data, which all of these pages load, and what the admin may do to them |
//! | `page`, `status`, `methods`, `applications`, `devices`, `activity`, `directory` | the page and its tabs |
//! | `actions`, `consequences` | the texts for each action, and when it is offered |
//! | `change`, `confirm`, `recovery` | the changes that take no input, and their confirmation pages |
//! | `details`, `end_date`, `groups`, `role`, `key` | the changes that take input |

pub(crate) mod actions;
mod activity;
mod applications;
mod change;
mod confirm;
pub mod consequences;
mod context;
mod details;
mod devices;
mod directory;
mod end_date;
mod groups;
mod key;
mod methods;
mod page;
mod recovery;
mod role;
mod status;

use axum::Router;

use crate::Console;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(page::routes())
        .merge(change::routes())
        .merge(confirm::routes())
        .merge(recovery::routes())
        .merge(details::routes())
        .merge(end_date::routes())
        .merge(groups::routes())
        .merge(role::routes())
        .merge(key::routes())
}
