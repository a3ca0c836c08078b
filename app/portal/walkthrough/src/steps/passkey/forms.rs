//! The form handlers of `/passkeys`, which register, verify, rename and remove passkeys.

use postern_core::factor::passkey::{AuthenticationResponse, KIND, RegistrationResponse};
use postern_identity::accounts::checked_name;
use postern_sign_in::factors::passkey::{CeremonyForm, PasskeyService, parse_id};
use postern_sign_in::factors::recovery::{RecoveryCodeService, after_setup};
use postern_web::ui::prelude::*;

use crate::attacks::remember_answer;
use crate::devices::demo_key::DemoKey;

pub(super) const PAGE: Page = Page::PASSKEYS;

#[server(prefix = "/forms", endpoint = "passkeys/register", protocol = HtmlForm<IdentityServices>)]
pub(super) async fn register(name: Text, answer: SecretText) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = Register::state();
    let keys = PasskeyService::new(&identity);
    let recovery_codes = RecoveryCodeService::new(&identity);

    let name = name.optional().map(checked_name).transpose()?;
    // The browser sends an empty `answer` if the user must re-authenticate before adding a passkey. Authorise first, so
    // that the user is asked to re-authenticate instead of seeing a validation error.
    if answer.optional().is_none() {
        let state = visitor.state().await?;
        identity.policy.authorize_enrolment(&visitor.context, state.user(), state.now)?;
    }
    let answer = RegistrationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadRegistration)?;
    let key = keys.finish_registration(&visitor.context, &answer, name.as_deref()).await?;
    if visitor.context.is_signed_in() {
        return after_setup(&visitor, &recovery_codes, key.id).await;
    }
    Ok(Reply::done(Outcome::KeyAdded, PAGE))
}

#[server(prefix = "/forms", endpoint = "passkeys/authenticate", protocol = HtmlForm<IdentityServices>)]
pub(super) async fn authenticate(answer: SecretText) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = Authenticate::state();
    let keys = PasskeyService::new(&identity);

    let answer = answer.required()?.trim();
    let response = AuthenticationResponse::parse(answer).map_err(Refusal::BadAssertion)?;

    keys.finish_authentication(&visitor.context, &response).await?;
    remember_answer(&visitor, &KIND, answer).await;
    Ok(Reply::done(Outcome::KeyVerified, PAGE))
}

#[server(prefix = "/forms", endpoint = "passkeys/demo-key", protocol = HtmlForm<IdentityServices>)]
pub(super) async fn use_demo_key() -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = UseDemoKey::state();
    let demo_key = DemoKey::new(&identity);

    // Only anonymous visitors may enrol the simulated passkey. The user may have signed in since loading the page.
    if visitor.context.is_signed_in() {
        return Err(Refusal::NotEnrolled.into());
    }

    let answer = Box::pin(demo_key.verify(&visitor.context)).await?;
    remember_answer(&visitor, &KIND, &answer).await;
    Ok(Reply::done(Outcome::KeyVerified, PAGE))
}

#[server(prefix = "/forms", endpoint = "passkeys/rename", protocol = HtmlForm<IdentityServices>)]
pub(super) async fn rename(key: Text, name: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = Rename::state();
    let keys = PasskeyService::new(&identity);
    keys.rename(&visitor.context, parse_id(key.text())?, name.text()).await?;
    Ok(Reply::done(Outcome::Renamed, PAGE))
}

pub(super) async fn summarize_rename(me: SignedIn, form: Rename) -> UiResult<ActionSummary> {
    let old_name = me.state.factor_name(form.key.text())?;
    Ok(ActionSummary::rename_factor(&old_name, form.name.text()))
}

#[server(prefix = "/forms", endpoint = "passkeys/remove", protocol = HtmlForm<IdentityServices>)]
pub(super) async fn remove(key: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let identity = Remove::state();
    let keys = PasskeyService::new(&identity);

    let id = parse_id(key.text())?;
    if visitor.context.is_signed_in() {
        return Ok(Reply::redirect(Page::REMOVE_FACTOR).with("factor", id.to_string()));
    }
    keys.remove(&visitor.context, id).await?;
    Ok(Reply::done(Outcome::Removed, PAGE))
}

#[component]
pub(super) fn RegistrationForm(children: Children) -> impl IntoView {
    view! {
        <CeremonyForm action=Register::PATH options="/api/v1/security-keys/registration" ceremony="create">
            {children()}
        </CeremonyForm>
    }
}

pub(super) fn verification_form(label: String, kind: Kind) -> AnyView {
    view! {
        <CeremonyForm action=Authenticate::PATH options="/api/v1/security-keys/authentication" ceremony="get">
            <Submit label kind />
        </CeremonyForm>
    }
    .into_any()
}
