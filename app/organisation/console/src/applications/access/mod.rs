//! Edits an application's access settings: who may open it, at which level, how recently they must have verified, and
//! the rules for particular paths.
//!
//! The forms save nothing themselves. Each submits a *draft* (the unsaved change) in the URL of the review page, which
//! shows who would be affected and has the button that saves the change.
//!
//! | file | contents |
//! |---|---|
//! | `column` | the main column of an application's first tab |
//! | `editor` | the form for a path rule, and for a draft that needs more input |
//! | `draft` | what these forms send, and the settings that follow from it |
//! | `review`, `effects` | the page that shows whom a draft affects, and saving it |
//! | `fields`, `words` | the form fields and descriptions that the other files share |

mod column;
mod draft;
mod editor;
mod effects;
mod fields;
mod review;
mod words;

pub(super) use column::access_column;
pub(super) use fields::{initial_fields, initial_radius_fields, initial_shared_account_fields, parse_initial_fields};
pub(super) use words::who_tags;

use postern_management::ApplicationView;

use self::draft::Draft;
use crate::prelude::*;
use crate::query_string;

pub(super) fn routes() -> Router<Console> {
    editor::routes().merge(review::routes())
}

/// Returns the draft in the URL of the page that is being loaded, and its application.
async fn load_draft(admin: &Management) -> Result<(Draft, ApplicationView)> {
    let draft = Draft::parse(&query_string()).ok_or(AdminRefusal::Invalid(Field::Query))?;
    let application = admin.applications().get(&draft.id).await?.application;
    Ok((Draft { id: application.id.clone(), ..draft }, application))
}

/// Redirects to an application's page, which says why nothing was changed.
fn back_to(application: &ApplicationView, refusal: ManagementRefusal) -> Reply {
    Reply::flash(refusal, paths::APPLICATION).for_id(&application.id)
}
