//! The form that checks a TOTP or HOTP code outside a sign-in. The first correct code confirms an enrolment.

use postern_core::engine::UseCaseError;
use postern_core::factor::Submission;
use postern_identity::Passed;
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::messages::code_label;
use crate::factors::code_hint::code_hint;
use crate::factors::recovery::{RecoveryCodeService, after_setup};
use crate::hooks::hooks;

/// The state of the forms that TOTP and HOTP share. It tells a form handler whether it is serving TOTP or HOTP.
#[derive(Clone)]
pub struct FormScope {
    /// The factor kind that the forms act on: TOTP or HOTP.
    pub kind: FactorKind,
    /// The page to redirect to after a correct code.
    pub page: Page,
    /// The shared identity services, from which the form handlers build the services that they need.
    pub identity: IdentityServices,
}

impl FormScope {
    /// Creates the scope for the forms of the factor `kind`.
    pub fn new(kind: FactorKind, page: Page, identity: &IdentityServices) -> Self {
        Self { kind, page, identity: identity.clone() }
    }
}

/// Verifies a TOTP or HOTP code that was submitted in a form.
#[server(prefix = "/forms", endpoint = "{kind}/check", protocol = HtmlForm<FormScope>)]
pub async fn check(
    /// The code as the user typed or pasted it.
    code: SecretText,
    /// The code sent by the demo's simulated authenticator. If present, it is used instead of `code`.
    answer: SecretText,
) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Check::state();

    let code = answer.or(&code).code()?;
    let mut verified =
        scope.identity.verifier.verify((&visitor.context).into(), &scope.kind, &Submission::Code(&code)).await;
    // The simulated authenticator has no wrong clock or setting. Its code is outdated because the page is.
    if let Err(UseCaseError::Refused(Refusal::Wrong { hint, .. })) = &mut verified
        && answer.optional().is_some()
    {
        *hint = None;
    }
    let passed = verified?;
    if let Some(hooks) = hooks() {
        hooks.after_code(&visitor, &scope.kind, code.digits()).await;
    }

    let other_is_pending = !passed.confirmed_now
        && visitor
            .state()
            .await?
            .factors()
            .any(|factor| factor.kind == scope.kind && factor.id != passed.factor && factor.confirmed_at.is_none());
    let outcome = if other_is_pending { Outcome::OtherAppVerified } else { Outcome::FactorVerified };
    after_verification(&visitor, &scope, passed, outcome).await
}

/// Builds the response to a correct code. If the code confirmed a new factor, shows the next setup step, such as saving
/// recovery codes. Otherwise redirects to `scope.page` with `outcome` as the flash message.
///
/// # Errors
/// Fails like [`after_setup`].
pub async fn after_verification(visitor: &Visitor, scope: &FormScope, passed: Passed, outcome: Outcome) -> UiResult {
    if !passed.confirmed_now {
        return Ok(Reply::done(outcome, scope.page));
    }

    let reply = if visitor.context.is_signed_in() {
        after_setup(visitor, &RecoveryCodeService::new(&scope.identity), passed.factor).await?
    } else {
        Reply::done(Outcome::FactorConfirmed, scope.page)
    };
    let Some(hooks) = hooks() else { return Ok(reply) };
    Ok(hooks.after_enrolment(reply, &visitor.context, passed.factor).await)
}

/// The input form for a TOTP or HOTP code. `action` is the URL of a [`Check`] handler, and `children` is the submit
/// button.
#[component]
pub fn CodeForm(
    action: String,
    kind: FactorKind,
    answer: AnswerState,
    hint: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    let label = code_label(&kind);
    let field = FormField::of(&action, "code");
    let autofocus = answer.note.is_some();
    let hint = code_hint(&answer).or(hint);
    let field = view! { <CodeField field label autofocus hint>{children()}</CodeField> };
    let panel = hooks().and_then(|hooks| hooks.authenticator_panel(&kind));

    view! { <PostForm action>{with_demo_panel(field, panel)}</PostForm> }
}
