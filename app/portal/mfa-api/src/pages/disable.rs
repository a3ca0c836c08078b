//! Pages for disabling an API key, either as its owner or by presenting the API secret.

use std::sync::Arc;

use postern_core::engine::none_if_refused;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{ApiKeyId, ApiKeyRecord};
use postern_identity::email::CodeForm;
use postern_sign_in::factors::email::FormTarget;
use postern_sign_in::factors::email::cards::{CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{self, EmailCodes, code_forms};
use postern_web::session::Notes;
use postern_web::ui::prelude::*;

use super::shared::{
    BackToKeys, CredentialFields, KeyOutcome, SCRIPTS, credential_inputs, current_owner, key_name, refusal_note,
    summarize,
};
use crate::error::{MfaApiRefusal, UseCaseError};
use crate::ownership::session_actor;
use crate::paths;
use crate::service::MfaApi;

const PAGE: Page = paths::DISABLE_API_KEY;

/// The session entry that remembers which API key to disable while the owner verifies their email address again.
const SELECTED_API_KEY: &str = "/api-keys/disable/which";

/// Path prefix, under `/forms`, for this page's email verification forms.
const FORM_SCOPE: &str = "api-keys/disable";

pub fn routes(identity: &IdentityServices) -> Router<MfaApi> {
    PAGE.router(load_page)
        .merge(code_forms(FORM_SCOPE, FormTarget::new(identity, PAGE, CodeForm::DisableApiKey)))
        .merge(form::<Disable>(PAGE).summary(summarize_disable))
        .merge(form::<SendCode>(PAGE))
        .merge(paths::DISABLE_BY_SECRET.router(load_disable_by_secret_page))
        .merge(form::<DisableBySecret>(paths::DISABLE_BY_SECRET))
}

pub enum Step {
    /// The owner must verify this email address again before disabling the API key.
    SendCode(String),
    EnterCode(SentCodeView),
    Confirm,
}

fn notes(mfa_api: &MfaApi) -> Notes {
    Notes::new(Arc::clone(&mfa_api.identity.backend))
}

async fn load_page(visitor: Visitor, State(mfa_api): State<MfaApi>) -> UiResult {
    let codes = EmailCodes::new(&mfa_api.identity);
    let context = &visitor.context;
    let state = visitor.state().await?;
    let flash = visitor.flash(PAGE).await?;

    let selected: Option<ApiKeyId> = notes(&mfa_api).get(context, SELECTED_API_KEY).await?;
    let id = query("id").or_else(|| flash.echoed(field!(Disable.id).name).map(str::to_owned));
    let id = id.or_else(|| selected.map(|id| id.to_string())).unwrap_or_default();
    let found = async {
        let owner = mfa_api.owner(&state).await?;
        Ok::<_, UseCaseError>((mfa_api.ownership.find_owned(&owner, &id).await?, owner))
    };
    let Some((api_key, owner)) = none_if_refused(found.await)? else {
        let is_refusal = flash.refusal_as::<MfaApiRefusal>().is_some();
        return Ok(if is_refusal { Reply::flash(flash, Page::API_KEYS) } else { Reply::redirect(Page::API_KEYS) });
    };

    if api_key.disabled_at.is_some() {
        return Ok(KeyOutcome::Disabled.reply());
    }

    let step = if context.is_signed_in() || mfa_api.check_may_disable(context, &state).is_ok() {
        Step::Confirm
    } else {
        let code = codes.pending(context, Purpose::Prove).await?;
        match code.filter(|code| code.to == owner && selected == Some(api_key.id)) {
            Some(code) => Step::EnterCode(SentCodeView::new(&code, &flash, state.now)),
            None => Step::SendCode(owner.to_string()),
        }
    };
    Ok(Reply::page(t!("api-keys-disable-title"), SCRIPTS, view! { <DisablePage api_key step flash now=state.now /> }))
}

#[server(prefix = "/forms", endpoint = "api-keys/disable", protocol = HtmlForm<MfaApi>)]
async fn disable(id: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let mfa_api = Disable::state();

    match mfa_api.disable_owned(&visitor.context, id.text()).await {
        Err(UseCaseError::Refused(MfaApiRefusal::UnknownApiKey)) => return Ok(KeyOutcome::NotFound.reply()),
        disabled => disabled?,
    }
    notes(&mfa_api).delete(&visitor.context, SELECTED_API_KEY).await?;
    Ok(KeyOutcome::Disabled.reply())
}

async fn summarize_disable(visitor: Visitor, form: Disable) -> UiResult<ActionSummary> {
    Ok(summarize(&visitor, &Disable::state(), t!("step-up-action-disable-key"), &form.id).await?.destructive())
}

#[server(prefix = "/forms", endpoint = "api-keys/disable/send", protocol = HtmlForm<MfaApi>)]
async fn send_code(id: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let mfa_api = SendCode::state();
    let codes = EmailCodes::new(&mfa_api.identity);

    let owner = current_owner(&visitor, &mfa_api).await?;
    let id: ApiKeyId = id.text().parse().map_err(|_| MfaApiRefusal::UnknownApiKey)?;
    notes(&mfa_api).put(&visitor.context, SELECTED_API_KEY, &id).await?;
    codes.send(&visitor.context, CodeForm::DisableApiKey, &owner.to_string()).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
pub fn DisablePage(api_key: ApiKeyRecord, step: Step, flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = match flash.outcome() {
        Some(Outcome::SteppedUp | Outcome::SubmitAgain | Outcome::AddressVerified) => {
            Some(NoteView::done(message!("api-keys-confirmed")))
        }
        _ => refusal_note(&flash, CredentialFields::Key, now),
    };
    let key = api_key.key.to_string();
    let hidden = vec![(field!(Disable.id), api_key.id.to_string())];

    let content = match step {
        Step::Confirm => view! {
            <Heading title=t!("api-keys-disable-heading", key = key_name(&api_key)) />
            <Note note />
            <Card>
                <p class="footnote"><code>{key}</code></p>
                <Consequences />
                <div class="actions">
                    <ButtonForm action=Disable::PATH label=t!("api-keys-disable-now") kind=Kind::Danger hidden />
                    <BackToKeys />
                </div>
            </Card>
        }
        .into_any(),
        Step::SendCode(address) => view! {
            <Heading title=t!("api-keys-again-heading") lede=t!("api-keys-again-intro", address = &address) />
            <Note note />
            <div class="actions">
                <ButtonForm action=SendCode::PATH label=t!("api-keys-send") hidden />
                <BackToKeys />
            </div>
        }
        .into_any(),
        Step::EnterCode(mut sent) => {
            sent.note = sent.note.or(note);
            let heading = sent.heading(None);
            view! {
                <Emblem icon=IconName::Mail />
                {heading}
                <CodeEntryCard
                    sent
                    verify={action::<email::VerifyCode>(FORM_SCOPE)}
                    resend={action::<email::ResendCode>(FORM_SCOPE)}
                />
                <p class="links"><BackToKeys /></p>
            }
            .into_any()
        }
    };

    view! { <CardPage>{content}</CardPage> }
}

#[component]
fn Consequences() -> impl IntoView {
    let link = view! { <a href=paths::ROTATE_API_KEY.path()>{t!("api-keys-disable-instead", "link")}</a> };
    view! {
        <p>{embed(&t!("api-keys-disable-instead", link = SLOT), link)}</p>
        <p class="panel">{t!("api-keys-disable-what")}</p>
    }
}

async fn load_disable_by_secret_page(visitor: Visitor) -> UiResult {
    let flash = visitor.flash(paths::DISABLE_BY_SECRET).await?;
    if flash.get() == Some(KeyOutcome::Disabled) {
        let page = view! { <CardPage><Heading title=t!("api-keys-key-disabled") /></CardPage> };
        return Ok(Reply::page(t!("api-keys-by-secret-title"), &[], page));
    }

    let now = site().now();
    let note = refusal_note(&flash, CredentialFields::Pair, now);
    let names = [field!(DisableBySecret.key), field!(DisableBySecret.secret)];
    let page = view! {
        <CardPage>
            <Heading title=t!("api-keys-by-secret-heading") />
            <Note note />
            <Card>
                <Consequences />
                <PostForm action=DisableBySecret::PATH class="stack">
                    {credential_inputs(names, [t!("api-keys-key"), t!("api-keys-secret")], String::new())}
                    <div class="actions">
                        <Submit label=t!("api-keys-disable-now") kind=Kind::Danger />
                        <BackToKeys />
                    </div>
                </PostForm>
            </Card>
        </CardPage>
    };
    Ok(Reply::page(t!("api-keys-by-secret-title"), SCRIPTS, page))
}

#[server(prefix = "/forms", endpoint = "api-keys/disable-by-secret", protocol = HtmlForm<MfaApi>)]
async fn disable_by_secret(key: Text, secret: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let mfa_api = DisableBySecret::state();
    let actor = session_actor(&*visitor.state().await?);
    mfa_api.disable_by_secret(visitor.context.network, key.required()?, secret.required()?, &actor).await?;

    let may_list_keys = visitor.site.features().mfa_api.check(visitor.context.is_signed_in()).is_ok();
    let page = if may_list_keys { Page::API_KEYS } else { paths::DISABLE_BY_SECRET };
    Ok(Reply::flash(FlashMessage::custom(&KeyOutcome::Disabled), page))
}
