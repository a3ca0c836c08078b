//! `/account/console-passkey`: makes a passkey a console passkey (a passkey that opens the admin console). The owner
//! confirms this with a console passkey that the account already has.

use postern_core::assurance;
use postern_core::factor::passkey::{self, AuthenticationResponse};
use postern_core::model::{FactorRecord, PasskeyError};
use postern_sign_in::factors::passkey::{CeremonyForm, NoScriptNote, PasskeyService, ScriptNotes};
use postern_web::ui::prelude::*;

const PAGE: Page = Page::CONSOLE_PASSKEY;

/// Returns the page and its forms. They are outside `/admin`, because the session has not verified a console passkey
/// yet.
pub fn routes() -> Router<PasskeyService> {
    PAGE.router(load_page)
        .route_layer(map_response(keep_opener))
        .merge(form::<VerifyKey>(PAGE))
        .merge(form::<ConfirmConsolePasskey>(PAGE))
}

/// What has to happen next for the passkey to become a console passkey.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// The session has not verified this passkey yet.
    Verify,
    /// An administrator has to confirm this passkey, because the account has no console passkey yet.
    AskAdmin,
    Approve,
    Confirm,
    Done,
}

impl Step {
    fn of(state: &SessionState, key: FactorId) -> Self {
        let user = state.user();
        if assurance::is_console_passkey(user, key) {
            Self::Done
        } else if assurance::can_become_console_passkey(user, state.session.handle, key) {
            Self::Confirm
        } else if state.verified_at(key).is_none() {
            Self::Verify
        } else if assurance::console_passkeys(user).next().is_none() {
            Self::AskAdmin
        } else {
            Self::Approve
        }
    }
}

/// The view model of the page.
pub(super) struct ConsolePasskeyCard {
    pub step: Step,
    pub key: FactorRecord,
    /// The passkey's approval code. It is present once the session has verified the passkey.
    pub approval_code: Option<String>,
    /// The names of the account's console passkeys.
    pub console_passkeys: Vec<String>,
    pub refusal: Option<Refusal>,
}

async fn load_page(me: SignedIn) -> UiResult {
    let state = &me.state;
    let Some(id) = query("id") else { return Ok(Reply::redirect(Page::SECURITY)) };
    let Some(key) = state.enrolled().find(|it| it.kind == passkey::KIND && it.id.to_string() == id) else {
        return Ok(Reply::flash(Refusal::NotEnrolled, Page::SECURITY));
    };
    // The account has no role any more. Redirect to the console, which explains that.
    if state.user().role().is_none() {
        return Ok(Reply::redirect(Page::ADMIN));
    }

    let flash = me.flash(PAGE).await?;
    let card = ConsolePasskeyCard {
        step: Step::of(state, key.id),
        key: key.clone(),
        approval_code: state.approval_code(key),
        console_passkeys: assurance::console_passkeys(state.user()).map(|key| key.name.clone()).collect(),
        refusal: flash.refusal().filter(|_| flash.echoed("id") == Some(id.as_str())).cloned(),
    };

    let title = card.heading().title;
    Ok(Reply::page(title, &["countdown.js", "webauthn.js"], card.view(me.site.origin(), state.now)))
}

#[server(prefix = "/forms", endpoint = "account/console-passkey/verify", protocol = HtmlForm<PasskeyService>)]
async fn verify_key(id: Text, answer: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let passkeys = VerifyKey::state();

    let (key, response) = parse(&id, &answer)?;

    if passkeys.finish_authentication(&me.account, &response).await?.factor != key {
        return Err(Refusal::BadAssertion(PasskeyError::UnknownKey).into());
    }
    Ok(Reply::redirect(PAGE).for_id(id.text()))
}

#[server(prefix = "/forms", endpoint = "account/console-passkey/confirm", protocol = HtmlForm<PasskeyService>)]
async fn confirm_console_passkey(id: Text, answer: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let passkeys = ConfirmConsolePasskey::state();

    let (key, response) = parse(&id, &answer)?;

    passkeys.finish_role_confirmation(&me.account, key, &response).await?;
    Ok(Reply::redirect(PAGE).for_id(id.text()))
}

fn parse(id: &Text, answer: &Text) -> Result<(FactorId, AuthenticationResponse), Refusal> {
    let key = id.text().parse().map_err(|_| Refusal::NotEnrolled)?;
    let response = AuthenticationResponse::parse(answer.text()).map_err(Refusal::BadAssertion)?;
    Ok((key, response))
}

impl ConsolePasskeyCard {
    fn heading(&self) -> Message {
        let name = self.key.name.as_str();
        let text = match self.step {
            Step::Verify => t!("console-passkey", "verify"),
            Step::AskAdmin => t!("console-passkey", "no-key"),
            Step::Approve => t!("console-passkey", "approve"),
            Step::Confirm => t!("console-passkey", "confirm"),
            Step::Done => {
                return Message::new(t!("console-passkey-done", name = name), t!("console-passkey-done", "text"));
            }
        };
        Message::new(t!("console-passkey", name = name), text)
    }

    pub(super) fn view(self, origin: String, now: Timestamp) -> AnyView {
        let Message { title, text } = self.heading();
        let content = match self.step {
            Step::Verify => (self.notes(origin, now), self.verification_form()).into_any(),
            Step::AskAdmin => self.admin_help(),
            Step::Approve => {
                view! { <ButtonLink label=t!("console-passkey-security") href=Page::SECURITY.path() /> }.into_any()
            }
            Step::Confirm => (self.notes(origin, now), self.confirmation_form()).into_any(),
            Step::Done => view! { <ButtonLink label=t!("lost-continue") href=next_page().path() /> }.into_any(),
        };

        let help = matches!(self.step, Step::Approve | Step::Confirm).then(|| {
            let help = self.admin_help();
            view! { <Disclosure summary=t!("console-passkey-admin")>{help}</Disclosure> }
        });

        let skip = (self.step != Step::Done).then(|| {
            let label = t!("passkey-offer-skip");
            view! { <div class="links"><ButtonLink label href=next_page().path() kind=Kind::Quiet /></div> }
        });

        view! {
            <CardPage>
                <Emblem icon=IconName::ShieldCheck />
                <Heading title lede=text />
                {content}
                {help}
                {skip}
            </CardPage>
        }
        .into_any()
    }

    fn notes(&self, origin: String, now: Timestamp) -> AnyView {
        let note = self.refusal.as_ref().map(|refusal| describe(refusal, now, &ConsolePasskeyWording));
        view! {
            <NoScriptNote>{t!("console-passkey-no-scripts")}</NoScriptNote>
            <ScriptNotes note origin />
        }
        .into_any()
    }

    fn verification_form(&self) -> AnyView {
        let id = self.key.id.to_string();
        let credential = passkey::State::of(&self.key).map(|key| key.credential_id);
        let label = t!("console-passkey-use", name = &self.key.name);
        view! {
            <CeremonyForm action=VerifyKey::PATH options="/api/v1/security-keys/authentication" ceremony="get" credential>
                <input type="hidden" name=field!(VerifyKey.id) value=id />
                <Submit label icon=IconName::Key />
            </CeremonyForm>
        }
        .into_any()
    }

    fn confirmation_form(&self) -> AnyView {
        let id = self.key.id.to_string();
        let options = format!("/api/v1/security-keys/{id}/role-confirmation");
        let label = t!("console-passkey-confirm-with", name = self.console_passkeys.join(" / "));
        view! {
            <CeremonyForm action=ConfirmConsolePasskey::PATH options ceremony="get">
                <input type="hidden" name=field!(ConfirmConsolePasskey.id) value=id />
                <Submit label icon=IconName::Key />
            </CeremonyForm>
        }
        .into_any()
    }

    fn admin_help(&self) -> AnyView {
        let approval_code = self.approval_code.clone();
        view! {
            <div class="panel">
                <p>{t!("console-passkey-admin", "text")}</p>
                <p><code class="approval-code">{approval_code}</code></p>
            </div>
        }
        .into_any()
    }
}

struct ConsolePasskeyWording;

impl Wording for ConsolePasskeyWording {
    fn unknown_key(&self) -> Message {
        message!("console-passkey-other")
    }
}
