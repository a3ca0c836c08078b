//! Releases a reserved email address, which belonged to an account in the past, so that a new account can use it.

use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::RELEASE_ADDRESS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<Release>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    Ok(page_reply(t!("console-release"), view(frame)))
}

#[server(prefix = "/forms", endpoint = "admin/release-address", protocol = HtmlForm<Console>)]
async fn release(address: Text) -> UiResult {
    let admin: Management = Release::extract().await?;
    admin.accounts().release_address(&parse(address.text(), Field::Address)?).await?;
    Ok(done(paths::INVITE, t!("console-release", "done", address = address.text().trim())))
}

pub fn view(frame: Frame) -> AnyView {
    let field = field!(Release.address);
    let value = query("address").unwrap_or_default();
    let cancel = paths::INVITE.path();
    view! {
        <ConsolePage frame title=t!("console-release")>
            <Form action=Release::PATH label=t!("recovery-release") kind=Kind::Danger cancel>
                <p>{t!("console-release", "warning")}</p>
                <TextField field label=t!("console-email-address") value autocomplete="off" />
            </Form>
        </ConsolePage>
    }
    .into_any()
}
