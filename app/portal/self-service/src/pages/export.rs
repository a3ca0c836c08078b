//! The form that downloads an account's data, which the profile and the page that deletes the account both show.

use postern_web::ui::prelude::*;

use crate::AccountPages;
use crate::service::Accounts;

/// Each page has its own path for the form, so that a step-up leads back to that page.
fn scope(page: Page) -> &'static str {
    if page == Page::PROFILE { "account" } else { "account/delete" }
}

/// The form has no summary, so a step-up does not resume it: the download would leave the browser on the step-up page.
pub fn export_route(page: Page) -> Router<AccountPages> {
    Router::new().merge(form::<ExportData>(page).at(scope(page)))
}

pub fn export_action(page: Page) -> String {
    action::<ExportData>(scope(page))
}

/// Returns the note that tells somebody who is back from a step-up how to get the file.
pub fn export_note(page: Page, flash: &FlashMessage) -> Option<NoteView> {
    let is_back = flash.is_from(&export_action(page)) && flash.outcome() == Some(Outcome::SubmitAgain);
    is_back.then(|| NoteView::info(message!("account-export-again")))
}

#[server(prefix = "/forms", endpoint = "{scope}/export", protocol = HtmlForm<Accounts>)]
async fn export_data() -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = ExportData::state();
    Ok(Reply::file("account-data.json", &accounts.export(&me.account).await?))
}
