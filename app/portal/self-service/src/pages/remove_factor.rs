//! `/account/remove`: explains and confirms the removal of a factor.

use postern_core::assurance;
use postern_core::engine::UseCaseError;
use postern_core::factor::is_second_factor;
use postern_core::model::{FactorLevel, FactorRecord};
use postern_web::ui::prelude::*;

use super::flash::{AccountOutcome, redirect_if_factor_missing, starting_page};
use super::method::{history, vault_warning, warning_notes};
use crate::AccountPages;
use crate::service::Accounts;

const PAGE: Page = Page::REMOVE_FACTOR;

pub fn routes() -> Router<AccountPages> {
    // Errors are shown on the security page, because the factor may no longer exist.
    PAGE.router(load_page).merge(form::<RemoveFactor>(Page::SECURITY).summary(summarize))
}

async fn load_page(me: SignedIn) -> UiResult {
    let state = &me.state;

    // The factor ID comes from the query string (links) or from a flash message (form redirects).
    let flash = me.flash(PAGE).await?;
    let Some(id) = query("factor").as_deref().or(flash.echoed("factor")).and_then(|id| id.parse().ok()) else {
        return Ok(Reply::redirect(starting_page()));
    };
    let Some(record) = find_removable(state, id) else {
        return Ok(Reply::flash(Refusal::NotEnrolled, starting_page()));
    };

    let required = assurance::required_level_without(state.user(), id);
    let warning = match (required, assurance::factor_level(record)) {
        (FactorLevel::Mail, _) => Some(message!("remove-factor-is-last")),
        (FactorLevel::Code, FactorLevel::Passkey) => Some(message!("recovery-last-approved-key")),
        _ => None,
    };
    let warnings: Vec<_> = vault_warning(record).into_iter().chain(warning).collect();
    let (mut after, handle) = (state.user().clone(), state.session.handle);
    let ends_session = assurance::remove_as_owner(&mut after, id, handle).is_ok() && after.session(handle).is_none();
    let name = record.name.clone();
    let label = catalog().label(&record.kind);
    let history = history(record, state.now);

    let page = view! { <RemoveFactorPage id name history label warnings ends_session /> };
    Ok(Reply::page(t!("remove-factor-title"), &[], page))
}

#[server(prefix = "/forms", endpoint = "account/remove", protocol = HtmlForm<Accounts>)]
async fn remove_factor(factor: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = RemoveFactor::state();

    let state = &me.state;
    let record = factor.text().parse().ok().and_then(|id| find_removable(state, id)).ok_or(Refusal::NotEnrolled)?;
    if let Err(error) = accounts.identity.factor_editor.remove_factor(&me.account, record.id).await {
        return redirect_if_factor_missing(error);
    }

    // If the removal has ended this session, only a new session can carry the confirmation to the next page.
    let has_ended = matches!(accounts.identity.sessions.load_state(&me.account).await, Err(UseCaseError::Refused(_)));
    if has_ended && me.replace_with_visitor_session().await.is_ok() {
        return Ok(Reply::done(Outcome::Removed, Page::SIGN_IN));
    }
    Ok(AccountOutcome::FactorRemoved(record.name.clone()).redirect())
}

async fn summarize(me: SignedIn, form: RemoveFactor) -> UiResult<ActionSummary> {
    let name = me.state.factor_name(form.factor.text())?;
    let label = t!("step-up-action-remove-factor", name = name);
    Ok(ActionSummary::new(label).destructive())
}

fn find_removable(state: &SessionState, id: FactorId) -> Option<&FactorRecord> {
    state.enrolled().filter(|record| is_second_factor(record)).chain(state.suspended()).find(|record| record.id == id)
}

#[component]
pub(super) fn RemoveFactorPage(
    id: FactorId,
    name: String,
    history: AnyView,
    label: FactorLabel,
    warnings: Vec<Message>,
    ends_session: bool,
) -> impl IntoView {
    let action = RemoveFactor::PATH;
    let hidden = vec![(field!(RemoveFactor.factor), id.to_string())];
    // Link to the lost-device page, because the step-up that follows may ask for the very factor that is being removed.
    let lost = (starting_page() != Page::LOST_DEVICE)
        .then(|| view! { <p class="footnote"><a href=Page::LOST_DEVICE.path()>{t!("lost-title")}</a></p> });

    view! {
        <CardPage>
            <Emblem icon=IconName::Alert />
            <Heading title=t!("remove-factor-heading", name = &name)>{history}</Heading>
            {warning_notes(warnings)}
            <Card>
                <p>{t!("remove-factor-consequence")}</p>
                {ends_session.then(|| view! { <p><strong>{t!("remove-factor-opened-this")}</strong></p> })}
                <p class="quiet">{label.after_removal}</p>
                <div class="actions">
                    <ButtonForm action label=t!("remove-factor-remove") kind=Kind::Danger hidden />
                    <ButtonLink label=t!("remove-factor-back") href=starting_page().path() kind=Kind::Quiet />
                </div>
            </Card>
            {lost}
        </CardPage>
    }
}
