//! `/account/sessions`: confirms ending all other sessions.

use super::flash::AccountOutcome;
use crate::account::service::Accounts;
use crate::ui::prelude::*;
use postern_core::model::Refusal;

pub fn routes() -> Routes {
    Routes::new().page(Page::EndSessions, load_page).form::<EndOthers>(Page::Account, &[])
}

async fn load_page() -> UiResult {
    let state = request()?.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let others = state.sessions().len().saturating_sub(1);
    Ok(Reply::page(t!("end-sessions-title"), &[], view! { <EndSessionsPage others /> }))
}

#[server(prefix = "/forms", endpoint = "account/end-others")]
async fn end_others() -> UiResult {
    let (context, accounts) = context::<Accounts>()?;
    accounts.end_other_sessions(&context.visit).await?;
    Ok(AccountOutcome::OtherSessionsEnded.redirect())
}

#[component]
pub(super) fn EndSessionsPage(others: usize) -> impl IntoView {
    let back = Page::Account.path();
    let end = (others > 0).then(|| {
        view! {
            <Card>
                <p>{t!("end-sessions-consequence")}</p>
                <div class="actions">
                    <ButtonForm once=true action=EndOthers::PATH label=t!("end-sessions-end") />
                    <ButtonLink label=t!("end-sessions-back") href=back kind=Kind::Quiet />
                </div>
            </Card>
        }
    });
    let back_link = (others == 0).then(|| view! { <p><a href=back>{t!("end-sessions-back-to-account")}</a></p> });
    view! {
        <SingleColumn class="act">
            <Heading title=t!("end-sessions-heading") lede=t!("end-sessions-intro", count = others) />
            {end}
            {back_link}
        </SingleColumn>
    }
}
