//! Who may open an application, at which level, how recently verified, and on which paths.
//!
//! The forms save nothing. They lead to one page, with a draft in its URL, which shows who is affected and saves it.
//!
//! | file | contents |
//! |---|---|
//! | `overview` | the main column of an application's first tab |
//! | `editor` | the form for a path rule, and for a draft that needs more input |
//! | `draft` | what these forms send, and the settings that follow from it |
//! | `review`, `impact` | the page that shows whom a draft affects, and saving it |
//! | `fields`, `words` | the fields and the descriptions that they share |

mod draft;
mod editor;
mod fields;
mod impact;
mod overview;
mod review;
#[cfg(test)]
mod samples;
mod words;

use http::StatusCode;

pub(super) use fields::{initial_fields, parse_initial_fields};
pub(super) use overview::{Access, access_column};
#[cfg(test)]
pub(super) use samples::samples;
pub(super) use words::who_tags;

use self::draft::Draft;
use crate::admin::console::query_string;
use crate::admin::{AdminRefusal, AdminService, ApplicationView, Result};
use crate::applications::Source;
use crate::ui::ErrorPage;
use crate::ui::prelude::*;

pub(super) fn routes() -> Routes {
    editor::routes().merge(review::routes())
}

/// Returns the draft in the URL of `page` and its application, or the reply if there is nothing to change.
async fn load_application(admin: &AdminService, page: Page) -> Result<Result<(Draft, ApplicationView), Reply>> {
    let Some(draft) = Draft::parse(&query_string()) else {
        return Ok(Err(ErrorPage::BadRequest.reply(StatusCode::BAD_REQUEST, &site(), page.path())));
    };
    let application = admin.application(&draft.id).await?.application;
    if application.source != Source::Store {
        return Ok(Err(back_to(&application, AdminRefusal::ApplicationReadOnly)));
    }
    Ok(Ok((draft, application)))
}

/// Redirects to an application's page, which says why nothing was changed.
fn back_to(application: &ApplicationView, refusal: AdminRefusal) -> Reply {
    Reply::flash(refusal, Page::AdminApplication).for_id(&application.id)
}
