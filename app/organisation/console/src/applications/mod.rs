//! `/admin/applications`: the applications of the store and of the configuration files.
//!
//! | file | contents |
//! |---|---|
//! | `list`, `choice`, `new`, `new_from_recipe` | all applications, and adding one |
//! | `page`, `tabs` | the header of an application's page, and loading its tabs |
//! | `access` | who may open it, and whom a change affects |
//! | `access_review` | the export for auditors |
//! | `people`, `check`, `refusals` | whom it admits, and why somebody is refused |
//! | `connection`, `recipe`, `proxies`, `radius`, `secrets` | what to enter in the application or its proxy |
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
mod proxies;
mod radius;
mod recipe;
mod refusals;
#[cfg(debug_assertions)]
mod samples;
mod secrets;
mod sent_groups;
mod settings;
mod signing_keys;
mod tabs;

#[cfg(debug_assertions)]
pub(super) use samples::samples;

use postern_admin::Authorizer;
use postern_web::ui::Routes;

pub fn routes(authorizer: &Authorizer) -> Routes {
    Routes::from_iter([
        list::routes(),
        choice::routes(),
        new::routes(),
        new_from_recipe::routes(),
        tabs::routes(),
        access::routes(),
        access_review::routes(authorizer),
        check::routes(),
        sent_groups::routes(),
        settings::routes(),
        icon::routes(),
        secrets::routes(),
        signing_keys::routes(),
        delete::routes(),
    ])
}
