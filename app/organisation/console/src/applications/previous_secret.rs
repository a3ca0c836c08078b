//! Removes an application's previous secret. After a secret is replaced, the old one keeps working so that the admin
//! has time to update the application.

use crate::prelude::*;
use crate::trial::tried_form;

pub fn routes() -> Router<Console> {
    tried_form::<RemovePreviousSecret>(paths::APPLICATION).into()
}

pub fn remove_button(id: &str) -> AnyView {
    let hidden = vec![(field!(RemovePreviousSecret.id), id.to_owned())];
    let label = t!("console-app-remove-secret");
    view! { <ButtonForm action=RemovePreviousSecret::PATH hidden label kind=Kind::Quiet /> }.into_any()
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove-previous-secret", protocol = HtmlForm<Console>)]
async fn remove_previous_secret(id: Text) -> UiResult {
    let admin: Management = RemovePreviousSecret::extract().await?;
    admin.applications().remove_previous_secret(id.text()).await?;
    Ok(done(paths::APPLICATION, t!("console-app-remove-secret", "done")).for_id(id.text()))
}
