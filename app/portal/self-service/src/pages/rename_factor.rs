//! `/account/rename`: asks for the new name of a factor.

use postern_web::ui::prelude::*;

use super::flash::AccountOutcome;
use crate::AccountPages;
use crate::paths;
use crate::service::Accounts;

const PAGE: Page = paths::RENAME_FACTOR;

pub fn routes() -> Router<AccountPages> {
    let rename = form::<Rename>(PAGE).query(|form| format!("factor={}", form.factor.text())).summary(summarize_rename);
    PAGE.router(load_page).merge(rename)
}

async fn load_page(me: SignedIn) -> UiResult {
    let Some(id) = query("factor") else { return Ok(Reply::redirect(Page::SECURITY)) };
    let found = me.state.enrolled().find(|record| record.id.to_string() == id);
    let Some(record) = found else { return Ok(Reply::flash(Refusal::NotEnrolled, Page::SECURITY)) };
    Ok(Reply::page(t!("security-rename"), &[], view! { <RenameFactorPage id name=record.name.clone() /> }))
}

#[server(prefix = "/forms", endpoint = "account/rename", protocol = HtmlForm<Accounts>)]
async fn rename(factor: Text, name: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = Rename::state();
    let id = factor.text().parse().map_err(|_| Refusal::NotEnrolled)?;
    accounts.identity.factor_editor.rename_factor(&me.account, id, name.text()).await?;
    Ok(AccountOutcome::FactorRenamed.redirect())
}

async fn summarize_rename(me: SignedIn, form: Rename) -> UiResult<ActionSummary> {
    let old_name = me.state.factor_name(form.factor.text())?;
    Ok(ActionSummary::rename_factor(&old_name, form.name.text()))
}

#[component]
pub(super) fn RenameFactorPage(id: String, name: String) -> impl IntoView {
    let title = t!("security-rename", "label", name = &name);
    view! {
        <FormPage title>
            <Card>
                <PostForm action=Rename::PATH class="stack">
                    <input type="hidden" name=field!(Rename.factor) value=id />
                    <TextField
                        field=field!(Rename.name)
                        label=t!("account-new-name")
                        value=name
                        autocomplete="off"
                        maxlength=40
                        autofocus=true
                    />
                    <div class="actions">
                        <Submit label=t!("account-save-name") />
                        <ButtonLink label=t!("remove-factor-back") href=Page::SECURITY.path() kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        </FormPage>
    }
}
