//! The routine rotation of the keys that sign ID tokens. Withdrawing leaked ones is left to the command line.

use postern_core::model::Permission::ManageApplications;
use postern_identity::i18n::time;

use crate::components::{Bullets, Form};
use crate::prelude::*;

const PAGE: Page = paths::ROTATE_SIGNING_KEYS;

pub fn routes() -> Router<Console> {
    Router::new().route(PAGE.path(), get(load_page)).merge(
        form::<RotateSigningKeys>(Page::ADMIN)
            .summary(async |_: SignedIn, _: RotateSigningKeys| Ok(ActionSummary::new(t!("console-rotate-keys")))),
    )
}

async fn load_page(admin: Administration, frame: Frame) -> UiResult {
    admin.caller().require(ManageApplications)?;
    Ok(page_reply(t!("console-rotate-keys"), view(frame)))
}

#[server(prefix = "/forms", endpoint = "admin/applications/rotate-keys", protocol = HtmlForm<Console>)]
async fn rotate_signing_keys() -> UiResult {
    let admin: Administration = extract_with_state(&RotateSigningKeys::state()).await?;
    let signs_from = admin.applications().rotate_signing_keys(false).await?;
    Ok(done(Page::ADMIN, t!("console-rotate-keys", "done", time = time::full(signs_from))))
}

pub fn view(frame: Frame) -> AnyView {
    let title = t!("console-rotate-keys", "question");
    let label = t!("console-rotate-keys");
    let cancel = Page::ADMIN.path();
    let items =
        vec![t!("console-rotate-keys", "new"), t!("console-rotate-keys", "old"), t!("console-rotate-keys", "pinned")];

    view! {
        <ConsolePage frame title>
            <Form action=RotateSigningKeys::PATH label cancel>
                <Bullets items />
            </Form>
        </ConsolePage>
    }
    .into_any()
}
