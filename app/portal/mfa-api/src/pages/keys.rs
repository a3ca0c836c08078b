//! The `/api-keys` page, where an owner verifies an email address, sees its API keys and creates new keys.

use postern_core::engine::none_if_refused;
use postern_core::factor::email_code::{self, Purpose};
use postern_core::model::{EmailAddress, UserId};
use postern_identity::email::CodeForm;
use postern_sign_in::factors::email::FormTarget;
use postern_sign_in::factors::email::cards::{AddressCard, AddressWording, CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{self, EmailCodes};
use postern_web::ui::ApiKeyOwner;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, PendingStepUp, RefusedForm, ReturnAddress};

use super::row::KeyRow;
use super::secret::{Activate, Create};
use super::shared::{CredentialFields, KeyOutcome, SCRIPTS, current_owner, reference_link, refusal_note};
use crate::paths;
use crate::service::{MfaApi, OwnedApiKey};

const PAGE: Page = Page::API_KEYS;

/// Path prefix, under `/forms`, for this page's email verification forms.
const FORM_SCOPE: &str = "api-keys";

pub fn routes(identity: &IdentityServices) -> Router<MfaApi> {
    PAGE.router(load_page)
        .merge(email::forms(FORM_SCOPE, FormTarget::new(identity, PAGE, CodeForm::ApiKeys)))
        .merge(form::<RequestKey>(PAGE))
}

pub enum Stage {
    EnterAddress,
    EnterCode(SentCodeView),
    /// The email address belongs to an account, so the user must sign in.
    SignIn {
        address: EmailAddress,
        href: String,
    },
    Keys(KeyList),
}

pub struct KeyList {
    pub owner: EmailAddress,
    pub keys: Vec<OwnedApiKey>,
    /// The signed-in account, or `None` for a visitor who has only verified the address.
    pub account: Option<UserId>,
    pub needs_gateway: bool,
}

async fn load_page(ApiKeyOwner(visitor): ApiKeyOwner, State(mfa_api): State<MfaApi>) -> UiResult {
    visitor.require_enrolment()?;
    let codes = EmailCodes::new(&mfa_api.identity);
    let state = visitor.state().await?;
    if state.account().is_some() && !state.user().has_proved_address() {
        return Ok(PendingStepUp::begin(&visitor, RefusedForm::for_page(PAGE, ""), vec![email_code::KIND]).await?);
    }

    let flash = visitor.flash(PAGE).await?;
    let owner = none_if_refused(mfa_api.owner(&state).await)?;
    let now = state.now;
    let is_account = state.account().is_some();
    let changes_address = flash.echoed("address").is_some() || flash.outcome() == Some(Outcome::AnotherAddress);

    let stage = if !is_account && changes_address {
        Stage::EnterAddress
    } else if !is_account
        && let Some(code) = codes.pending(&visitor.context, Purpose::Prove).await?
        && owner.as_ref() != Some(&code.to)
    {
        Stage::EnterCode(SentCodeView::new(&code, &flash, now))
    } else if let Some(owner) = owner {
        let keys = mfa_api.list_owned(&owner).await?;
        let needs_gateway = mfa_api.check_gateway_key("").is_err();
        Stage::Keys(KeyList { owner, keys, account: is_account.then_some(state.session.user), needs_gateway })
    } else {
        match state.address()? {
            Some(address) => {
                let href = ReturnAddress::new(&visitor.site, Destination::Page(PAGE))?.append_to(Page::SIGN_IN.path());
                Stage::SignIn { address, href }
            }
            None => Stage::EnterAddress,
        }
    };

    Ok(Reply::page(t!("api-keys-title"), SCRIPTS, view! { <KeysPage stage flash now /> }))
}

#[server(prefix = "/forms", endpoint = "api-keys/ask", protocol = HtmlForm<MfaApi>)]
async fn request_key() -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = RequestKey::state();

    let owner = current_owner(&visitor, &mfa_api).await?;
    mfa_api.check_gateway_key("")?;
    mfa_api.request_key(visitor.context.network, &owner.to_string(), Some(&visitor.context.session)).await?;
    Ok(KeyOutcome::Sent.reply().with("to", owner.masked()))
}

fn flash_note(flash: &FlashMessage, now: Timestamp) -> Option<NoteView> {
    Some(match flash.get() {
        Some(KeyOutcome::Sent) if holds_emails() => {
            NoteView::info(Message::title_only(t!("api-keys-key-sent", "held", contact = contact())))
        }
        Some(KeyOutcome::Sent) => {
            let text = t!("api-keys-key-sent", "text", address = flash.echoed("to")?);
            NoteView::done(Message::new(t!("api-keys-key-sent"), text))
        }
        Some(KeyOutcome::SecretSaved) => NoteView::done(Message::title_only(t!("api-keys-secret-saved"))),
        Some(KeyOutcome::Disabled) => NoteView::done(Message::title_only(t!("api-keys-key-disabled"))),
        Some(KeyOutcome::Kept) => NoteView::done(Message::title_only(t!("api-keys-key-kept"))),
        Some(KeyOutcome::NotFound) => NoteView::info(message!("api-keys-key-gone")),
        None if flash.outcome() == Some(Outcome::AddressVerified) => {
            NoteView::done(Message::title_only(t!("api-keys-address-verified")))
        }
        None => refusal_note(flash, CredentialFields::Key, now)?,
    })
}

#[component]
pub fn KeysPage(stage: Stage, flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = flash_note(&flash, now);

    match stage {
        Stage::EnterAddress => {
            let note = flash.note(now, &AddressWording).or(note);
            let send = action::<email::SendCode>(FORM_SCOPE);
            let card = view! { <AddressCard send hint=t!("api-keys-address-hint") /> };
            topics(t!("api-keys-title"), note, t!("api-keys-verify-first"), card.into_any())
        }
        Stage::EnterCode(mut sent) => {
            sent.note = sent.note.or(note);
            code_page(sent)
        }
        Stage::SignIn { address, href } => {
            let text = t!("api-keys-has-account", address = address.to_string());
            let actions = view! {
                <div class="topic-actions"><ButtonLink href label=t!("api-keys-sign-in") /><OtherAddress /></div>
            };
            topics(t!("api-keys-has-account-heading"), note, text, actions.into_any())
        }
        Stage::Keys(list) => {
            let text = if list.account.is_some() {
                t!("api-keys-intro", "account")
            } else {
                t!("api-keys-intro", address = list.owner.to_string())
            };
            topics(t!("api-keys-title"), note, text, key_list(list, &flash, now))
        }
    }
}

/// Lays out the API keys page in two sections. The first shows `content`, and the second has the buttons to rotate or
/// disable a key.
fn topics(title: String, note: Option<NoteView>, text: String, content: AnyView) -> AnyView {
    view! {
        <SingleColumn class="wide topics api-keys">
            <Heading title />
            <Note note />
            <EmailDelayNote />
            <Topic id="keys" title=t!("api-keys-keys") text link=reference_link()>{content}</Topic>
            <Topic id="by-secret" title=t!("api-keys-by-secret") text=t!("api-keys-by-secret-text")>
                <div class="topic-actions">
                    <ButtonLink label=t!("api-keys-rotate") href=paths::ROTATE_API_KEY.path() kind=Kind::Outlined />
                    <ButtonLink label=t!("api-keys-disable-by-secret") href=paths::DISABLE_BY_SECRET.path() kind=Kind::Danger />
                </div>
            </Topic>
        </SingleColumn>
    }
    .into_any()
}

fn code_page(sent: SentCodeView) -> AnyView {
    let heading = sent.heading(Some(&action::<email::UseAnotherAddress>(FORM_SCOPE)));
    let verify = action::<email::VerifyCode>(FORM_SCOPE);
    let resend = action::<email::ResendCode>(FORM_SCOPE);

    view! {
        <CardPage>
            <Emblem icon=IconName::Mail />
            {heading}
            <CodeEntryCard sent verify resend />
        </CardPage>
    }
    .into_any()
}

#[component]
fn OtherAddress() -> impl IntoView {
    view! { <ButtonForm repeatable=true action={action::<email::UseAnotherAddress>(FORM_SCOPE)} label=t!("api-keys-another") kind=Kind::Quiet /> }
}

fn key_list(KeyList { keys, account, needs_gateway, .. }: KeyList, flash: &FlashMessage, now: Timestamp) -> AnyView {
    let rows = if keys.is_empty() {
        view! { <p class="topic-form quiet">{t!("api-keys-no-keys")}</p> }.into_any()
    } else {
        let rows = keys.into_iter().map(|owned| view! { <KeyRow owned account now /> }).collect_view();
        view! { <ul class="items">{rows}</ul> }.into_any()
    };

    let is_activation_next =
        needs_gateway || field!(Activate.key).submitted().is_some() || flash.get() == Some(KeyOutcome::Sent);
    let kind = if is_activation_next { Kind::Outlined } else { Kind::Filled };
    let new_key = if needs_gateway {
        view! { <p class="hint">{t!("api-keys-ask-elsewhere", contact = contact())}</p> }.into_any()
    } else if account.is_some() {
        creation_form(kind)
    } else {
        view! { <ButtonForm action=RequestKey::PATH label=t!("api-keys-ask-now") kind icon=IconName::Mail /> }
            .into_any()
    };

    view! {
        {rows}
        <div class="topic-actions">{new_key}{account.is_none().then(OtherAddress)}</div>
        {activation_form(is_activation_next, account.is_none())}
    }
    .into_any()
}

fn creation_form(kind: Kind) -> AnyView {
    view! {
        <PostForm action=Create::PATH class="new-key">
            <TextField label=t!("api-keys-new-name") field=field!(Create.name) autocomplete="off" maxlength=40>
                <Submit label=t!("api-keys-create") kind icon=IconName::Plus />
            </TextField>
        </PostForm>
    }
    .into_any()
}

/// Renders the form that activates an emailed API key. The form starts expanded if activation is the user's next step
/// (`is_next`), or if the user is not signed in (`is_visitor`).
fn activation_form(is_next: bool, is_visitor: bool) -> AnyView {
    let open = is_next || is_visitor;
    let kind = if is_next { Kind::Filled } else { Kind::Outlined };

    view! {
        <Disclosure summary=t!("api-keys-activate") open>
            <PostForm action=Activate::PATH>
                <TextField
                    label=t!("api-keys-key-from-email")
                    field=field!(Activate.key)
                    autocomplete="off"
                    autofocus=is_next
                    mono=true
                >
                    <Submit label=t!("api-keys-activate-now") kind />
                </TextField>
            </PostForm>
        </Disclosure>
    }
    .into_any()
}
