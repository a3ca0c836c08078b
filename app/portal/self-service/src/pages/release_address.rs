//! `/account/release-address`: releases a former email address of this account, so that a new account can be created
//! with it.

use postern_web::ui::prelude::*;

use super::flash::AccountOutcome;
use crate::AccountPages;
use crate::paths;
use crate::service::Accounts;

const PAGE: Page = paths::RELEASE_ADDRESS;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).merge(form::<ReleaseAddress>(PAGE).summary(summarize_release_address))
}

async fn load_page(_: Enrolled) -> UiResult {
    let field = field!(ReleaseAddress.address);
    let page = view! {
        <FormPage title=t!("recovery-release-former") lede=t!("recovery-release-text")>
            <Card>
                <PostForm action=ReleaseAddress::PATH class="stack">
                    <TextField label=t!("recovery-former-address") field autocomplete="off" inputmode="email" autofocus=true />
                    <div class="actions">
                        <Submit label=t!("recovery-release") />
                        <ButtonLink label=t!("remove-factor-back") href=Page::PROFILE.path() kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        </FormPage>
    };
    Ok(Reply::page(t!("recovery-release-former"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/release-address", protocol = HtmlForm<Accounts>)]
async fn release_address(address: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = ReleaseAddress::state();
    accounts.release_former_address(&me.account, address.required()?).await?;
    Ok(AccountOutcome::AddressReleased.redirect())
}

async fn summarize_release_address(_: SignedIn, form: ReleaseAddress) -> UiResult<ActionSummary> {
    let summary = ActionSummary::new(t!("step-up-action-release-address"));
    Ok(summary.detail(t!("recovery-former-address"), form.address.text()))
}
