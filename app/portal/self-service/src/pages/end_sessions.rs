//! `/account/sessions`: confirms ending all other sessions.

use postern_core::assurance;
use postern_web::ui::prelude::*;

use super::flash::AccountOutcome;
use crate::AccountPages;
use crate::paths;
use crate::service::Accounts;

pub fn routes() -> Router<AccountPages> {
    paths::END_SESSIONS.router(load_page).merge(form::<EndOthers>(Page::SECURITY).summary(summarize))
}

async fn load_page(me: SignedIn, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let others = accounts.devices(state).await?.len().saturating_sub(1);
    let has_admin_tokens = assurance::valid_admin_tokens(state.user(), state.now).next().is_some();
    Ok(Reply::page(t!("account-end-others"), &[], view! { <EndSessionsPage others has_admin_tokens /> }))
}

#[server(prefix = "/forms", endpoint = "account/end-others", protocol = HtmlForm<Accounts>)]
async fn end_others() -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = EndOthers::state();
    accounts.end_other_sessions(&me.account).await?;
    Ok(AccountOutcome::OtherSessionsEnded.redirect())
}

async fn summarize(me: SignedIn, _: EndOthers) -> UiResult<ActionSummary> {
    let state = &me.state;
    let tokens: Vec<_> = assurance::valid_admin_tokens(state.user(), state.now).map(|it| it.name.as_str()).collect();
    let summary = ActionSummary::new(t!("step-up-action-end-other-sessions"));
    Ok(summary.detail(t!("step-up-revoked-tokens"), tokens.join(", ")))
}

#[component]
pub(super) fn EndSessionsPage(others: usize, #[prop(optional)] has_admin_tokens: bool) -> impl IntoView {
    view! {
        <CardPage>
            <Emblem icon=IconName::Laptop />
            <Heading title=t!("end-sessions-heading") lede=t!("end-sessions-intro", count = others) />
            <Card>
                // Show the button even if no other session is open, because the action also makes the account forget
                // browsers that have already signed out.
                <p>{t!("end-sessions-forgets")}</p>
                {has_admin_tokens.then(|| view! { <p><strong>{t!("end-sessions-admin-tokens")}</strong></p> })}
                <div class="actions">
                    <ButtonForm action=EndOthers::PATH label=t!("end-sessions-end") />
                    <ButtonLink label=t!("end-sessions-back") href=Page::SECURITY.path() kind=Kind::Quiet />
                </div>
            </Card>
        </CardPage>
    }
}
