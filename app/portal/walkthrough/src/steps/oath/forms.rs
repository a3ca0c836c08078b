//! The forms that abandon an enrolment, and that rename or remove an authenticator app or a token.

use postern_sign_in::factors::oath::FormScope;
use postern_web::ui::prelude::*;

#[server(prefix = "/forms", endpoint = "{kind}/start-over", protocol = HtmlForm<FormScope>)]
pub(super) async fn start_over() -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = StartOver::state();
    scope.identity.factor_editor.abandon_enrolment(&visitor.context, &scope.kind).await?;
    Ok(Reply::redirect(scope.page))
}

#[server(prefix = "/forms", endpoint = "{kind}/rename", protocol = HtmlForm<FormScope>)]
pub(super) async fn rename(name: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Rename::state();
    let factor = visitor.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    scope.identity.factor_editor.rename_factor(&visitor.context, factor, name.text()).await?;
    Ok(Reply::done(Outcome::Renamed, scope.page))
}

pub(super) async fn summarize_rename(me: SignedIn, form: Rename) -> UiResult<ActionSummary> {
    let state = &me.state;
    let factor = state.factor_by_kind(&Rename::state().kind).ok_or(Refusal::NotEnrolled)?;
    Ok(ActionSummary::rename_factor(&factor.name, form.name.text()))
}

/// Removes the factor. Signed-in users are redirected to a confirmation page instead.
#[server(prefix = "/forms", endpoint = "{kind}/remove", protocol = HtmlForm<FormScope>)]
pub(super) async fn remove() -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Remove::state();

    let factor = visitor.state().await?.factor_by_kind(&scope.kind).ok_or(Refusal::NotEnrolled)?.id;
    if visitor.context.is_signed_in() {
        return Ok(Reply::redirect(Page::REMOVE_FACTOR).with("factor", factor.to_string()));
    }
    scope.identity.factor_editor.remove_factor(&visitor.context, factor).await?;
    Ok(Reply::done(Outcome::Removed, scope.page))
}
