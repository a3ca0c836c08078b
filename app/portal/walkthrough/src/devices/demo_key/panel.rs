//! The panel that lets a demo user sign in or re-authenticate with a simulated passkey. Only one account has such a
//! passkey: the employee of the demo's sample company.

use postern_core::factor::passkey::{KIND, is_demo_key};
use postern_core::model::User;
use postern_identity::factor_method::FactorAnswer;
use postern_sign_in::hooks::DemoKeyPanel;
use postern_sign_in::{SignIn, answer_sign_in, answer_step_up};
use postern_web::ui::prelude::*;

use super::service::DemoKey;

/// The services that the panel's forms use.
#[derive(Clone)]
pub struct KeyForms {
    sign_in: SignIn,
    demo_key: DemoKey,
}

pub fn routes(sign_in: SignIn, demo_key: DemoKey) -> Router {
    Router::new()
        .merge(form::<SignInWithKey>(Page::SIGN_IN))
        .merge(form::<StepUpWithKey>(Page::STEP_UP).allow_remembered())
        .with_state(KeyForms { sign_in, demo_key })
}

#[server(prefix = "/forms", endpoint = "sign-in/demo-key", protocol = HtmlForm<KeyForms>)]
async fn sign_in_with_key() -> UiResult {
    let visitor: Visitor = extract().await?;
    let KeyForms { sign_in, demo_key } = SignInWithKey::state();
    let assertion = demo_key.answer_sign_in(&visitor.context).await?;
    Box::pin(answer_sign_in(&visitor, &sign_in, &FactorAnswer::new(KIND, assertion))).await
}

#[server(prefix = "/forms", endpoint = "step-up/demo-key", protocol = HtmlForm<KeyForms>)]
async fn step_up_with_key() -> UiResult {
    let me: SignedIn = extract().await?;
    let KeyForms { sign_in, demo_key } = StepUpWithKey::state();
    let assertion = demo_key.answer(&me.account).await;
    let answer = assertion.map(|assertion| FactorAnswer::new(KIND, assertion)).map_err(UiError::from);
    Box::pin(answer_step_up(&me, &sign_in, &KIND, answer)).await
}

/// A marker in the Leptos context, present if the user has a simulated passkey.
#[derive(Clone, Copy)]
struct HasDemoKey {
    is_only_key: bool,
}

/// Adds [`HasDemoKey`] to the Leptos context if `user` has a simulated passkey, so that [`panel`] offers it.
pub fn provide_panel(user: &User) {
    let keys = || user.factors.iter().filter(|factor| factor.kind == KIND);
    if keys().any(is_demo_key) {
        provide_context(HasDemoKey { is_only_key: keys().all(is_demo_key) });
    }
}

pub fn panel(is_sign_in: bool) -> Option<DemoKeyPanel> {
    let HasDemoKey { is_only_key } = use_context()?;
    let action = if is_sign_in { SignInWithKey::PATH } else { StepUpWithKey::PATH };
    let kind = if is_only_key { Kind::Filled } else { Kind::Outlined };

    let content = view! {
        <DemoPanel title=t!("demo-key")>
            <p class="quiet small">{t!("demo-key", "text")}</p>
            <ButtonForm action label=t!("demo-key", "use") kind />
        </DemoPanel>
    };
    Some(DemoKeyPanel { view: content.into_any(), is_only_key })
}
