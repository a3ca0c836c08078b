//! The step of `/sign-in` that asks for an access code: a temporary code that an admin issues in place of a second
//! factor.

use postern_core::model::pasted_text::MAX_PASTED_CHARS;
use postern_core::model::{AccessCode, Hint};
use postern_identity::i18n::support_contact;
use postern_web::ui::prelude::*;

use super::challenge::Challenge;
use super::service::{PendingSignInState, SignIn};

pub fn routes() -> Router<SignIn> {
    Router::new().merge(form::<VerifyAccessCode>(Page::SIGN_IN).session(StartSession::Always))
}

/// Returns whether the sign-in page should ask for an access code: a temporary code that an admin issues in place of a
/// second factor.
///
/// If the account has an access code, the page asks for it by default. Users might otherwise type it into the field for
/// a recovery code.
pub fn is_selected(pending: &PendingSignInState, challenge: &Challenge<'_>) -> bool {
    let is_wanted = match challenge.wanted_kind() {
        Some(kind) => kind == AccessCode::KIND.as_str(),
        None => pending.has_access_code || challenge.flash.is_from(VerifyAccessCode::PATH),
    };
    is_wanted || pending.needs_recovery || (pending.has_access_code && pending.choices.is_empty())
}

/// Verifies a temporary access code. The code is a `Text` instead of a `SecretText`, so that a rejected code is shown
/// again in its field and the user can look for the typo.
#[server(prefix = "/forms", endpoint = "sign-in/access-code", protocol = HtmlForm<SignIn>)]
async fn verify_access_code(access_code: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = VerifyAccessCode::state();

    let code = AccessCode::from_pasted(access_code.required()?)?;

    let Some(signed_in) = sign_in.verify_access_code(&visitor.context, &code).await? else {
        return Ok(Reply::redirect(Page::SIGN_IN));
    };
    visitor.control.sign_in(signed_in).await?;
    Ok(Reply::redirect(next_page()))
}

/// Renders the access code form, followed by links to the account's remaining second factors.
pub fn view(address: &str, needs_recovery: bool, challenge: &Challenge<'_>) -> AnyView {
    let note = challenge.flash.note(challenge.now, &AccessCodeWording);

    let lede = t!("sign-in-second-intro", address = address);
    let contact = support_contact(challenge.support);
    let intro = if needs_recovery {
        t!("access-code-intro", "no-factor", contact = contact)
    } else {
        t!("access-code-intro", contact = contact)
    };
    let others = challenge.links(&challenge.choices.iter().collect::<Vec<_>>());

    view! {
        <Heading title=t!("access-code-heading") lede />
        <Note note />
        <p>{intro}</p>
        <PostForm action=VerifyAccessCode::PATH class="stacked-form">
            <TextField
                label=t!("access-code-label")
                field=field!(VerifyAccessCode.access_code)
                autocomplete="off"
                inputmode="numeric"
                maxlength=MAX_PASTED_CHARS
                mono=true
                autofocus=true
            >
                <Submit label=t!("challenge-verify") />
            </TextField>
        </PostForm>
        <ul class="points">
            <li>{t!("recovery-have-factor-ready")}</li>
            <li>{t!("recovery-ends-sessions")}</li>
        </ul>
        {others}
    }
    .into_any()
}

struct AccessCodeWording;

impl Wording for AccessCodeWording {
    fn malformed(&self) -> Message {
        message!("access-code-malformed")
    }

    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("access-code-wrong", contact = contact())
    }
}
