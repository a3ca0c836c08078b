//! Starts a routine rotation of the keys that sign ID tokens. Leaked keys can only be withdrawn on the command line.

use postern_identity::i18n::time;

use crate::prelude::*;

pub fn routes() -> Router<Console> {
    Router::new().merge(form::<RotateSigningKeys>(Page::ADMIN).summary(summarize))
}

pub fn rotate_button() -> AnyView {
    view! { <ButtonForm action=RotateSigningKeys::PATH label=t!("console-rotate-keys") kind=Kind::Quiet /> }.into_any()
}

#[server(prefix = "/forms", endpoint = "admin/applications/rotate-keys", protocol = HtmlForm<Console>)]
async fn rotate_signing_keys() -> UiResult {
    let admin: Management = RotateSigningKeys::extract().await?;
    let signs_from = admin.applications().rotate_signing_keys(false).await?;
    Ok(done(Page::ADMIN, t!("console-rotate-keys", "done", time = time::full(signs_from))))
}

async fn summarize(_: SignedIn, _: RotateSigningKeys) -> UiResult<ActionSummary> {
    Ok(ActionSummary::new(t!("console-rotate-keys"))
        .consequence(t!("console-rotate-keys", "new"))
        .consequence(t!("console-rotate-keys", "old"))
        .consequence(t!("console-rotate-keys", "pinned")))
}
