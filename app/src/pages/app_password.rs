//! The app passwords on the account page.

use super::views::account::{AppPasswordRow, AppPasswordsView};
use crate::holders::VisitState;
use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormRoute};
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::model::AppPassword;

pub(super) const REMOVE: &str = "/forms/account/remove-app-password";

pub fn forms() -> Vec<FormRoute> {
    vec![FormRoute::new(REMOVE, Page::Account, remove).echo(&["app_password"])]
}

async fn remove(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    // An invalid id is treated like that of an app password that was removed already.
    if let Ok(id) = fields.text("app_password").parse() {
        context.portal().accounts.remove_app_password(&context.visit, id).await?;
    }
    Ok((Outcome::AppPasswordRemoved, Page::Account))
}

/// Returns the section of the account page; `None` if there are no applications behind the gate.
pub(super) fn section(context: &RequestContext, state: &VisitState) -> Option<AppPasswordsView> {
    let account = state.account().filter(|_| context.app.gate.has_applications())?;
    let rows = account.app_passwords.iter().map(row).collect();
    Some(AppPasswordsView { rows, create: Page::NewAppPassword.path(), remove: REMOVE })
}

fn row(password: &AppPassword) -> AppPasswordRow {
    AppPasswordRow {
        id: password.id.to_string(),
        name: password.name.clone(),
        hosts: password.levels.keys().cloned().collect(),
        created: password.created_at,
        expires: password.expires_at,
        last_use: password.last_use.clone(),
    }
}
