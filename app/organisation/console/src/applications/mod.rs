//! `/admin/applications`: the pages for managing applications. They cover applications saved in the store as well as
//! those defined in configuration files.
//!
//! | file | contents |
//! |---|---|
//! | `list`, `choice`, `new`, `new_from_recipe` | all applications, and adding one |
//! | `page`, `tabs` | the header of an application's page, and loading its tabs |
//! | `access` | who may open it, and whom a change affects |
//! | `access_review` | the export for auditors |
//! | `people`, `check`, `refusals` | whom it admits, and why somebody is refused |
//! | `connection`, `recipe`, `proxies`, `radius`, `secrets` | what to enter in the application or its proxy |
//! | `shared_account` | adding a shared account, and the code that finishes its set-up |
//! | `sent_groups` | the groups that it receives |
//! | `settings`, `fields`, `icon`, `delete` | its name, addresses and icon, and deleting it |
//! | `baseline` | keeping what was entered when somebody else has changed the application |
//! | `signing_keys` | rotating the keys that sign the ID tokens of all applications |

mod access;
mod access_review;
mod baseline;
mod check;
mod choice;
mod connection;
mod delete;
mod fields;
mod icon;
mod list;
mod new;
mod new_from_recipe;
mod page;
mod people;
mod previous_secret;
mod proxies;
mod radius;
mod recipe;
mod refusals;
mod secrets;
mod sent_groups;
mod settings;
mod shared_account;
pub mod signing_keys;
mod tabs;

use axum::Router;

use crate::Console;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(list::routes())
        .merge(choice::routes())
        .merge(new::routes())
        .merge(new_from_recipe::routes())
        .merge(shared_account::routes())
        .merge(tabs::routes())
        .merge(access::routes())
        .merge(access_review::routes())
        .merge(check::routes())
        .merge(sent_groups::routes())
        .merge(settings::routes())
        .merge(icon::routes())
        .merge(secrets::routes())
        .merge(previous_secret::routes())
        .merge(signing_keys::routes())
        .merge(delete::routes())
}
