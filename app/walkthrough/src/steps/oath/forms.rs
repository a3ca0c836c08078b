//! The forms that abandon an enrolment, and that rename or remove an authenticator app or a token.

use std::sync::Arc;

use postern_core::model::Refusal;
use postern_identity::accounts::FactorEditor;
use postern_sign_in::factors::oath::FormScope;
use postern_web::ui::prelude::*;

#[server(prefix = "/forms", endpoint = "{kind}/start-over", protocol = HtmlForm)]
pub(super) async fn start_over(scope: Service<FormScope>, editor: Service<Arc<FactorEditor>>) -> UiResult {
    editor.abandon_enrolment(&request()?.context, &scope.kind).await?;
    Ok(Reply::redirect(scope.page))
}

#[server(prefix = "/forms", endpoint = "{kind}/rename", protocol = HtmlForm)]
pub(super) async fn rename(scope: Service<FormScope>, editor: Service<Arc<FactorEditor>>, name: Input) -> UiResult {
    let request = request()?;
    let factor = request.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    editor.rename_factor(&request.context, factor, name.text()).await?;
    Ok(Reply::done(Outcome::Renamed, scope.page))
}

pub(super) async fn summarize_rename(form: Rename) -> UiResult<ActionSummary> {
    let state = request()?.state().await?;
    let factor = state.factor_by_kind(&form.scope.kind).ok_or(Refusal::NotEnrolled)?;
    Ok(ActionSummary::rename_factor(&factor.name, form.name.text()))
}

/// Removes the factor. Signed-in users are redirected to a confirmation page instead.
#[server(prefix = "/forms", endpoint = "{kind}/remove", protocol = HtmlForm)]
pub(super) async fn remove(scope: Service<FormScope>, editor: Service<Arc<FactorEditor>>) -> UiResult {
    let request = request()?;
    let factor = request.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    if request.context.is_signed_in() {
        return Ok(Reply::redirect(Page::REMOVE_FACTOR).with("factor", factor.to_string()));
    }
    editor.remove_factor(&request.context, factor).await?;
    Ok(Reply::done(Outcome::Removed, scope.page))
}
