//! Pages for disabling an API key, either as its owner or by presenting the API secret.

use std::sync::Arc;

use postern_core::engine::none_if_refused;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{ApiKeyId, ApiKeyRecord, Timestamp};
use postern_identity::email::CodeForm;
use postern_identity::i18n::SLOT;
use postern_sign_in::factors::email::cards::{CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{self, EmailCodes, code_forms};
use postern_web::session::Notes;
use postern_web::ui::prelude::*;

use super::shared::{
    BackToKeys, CredentialFields, KeyOutcome, SCRIPTS, credential_inputs, current_owner, key_name, refusal_note,
    summarize,
};
use crate::error::{MfaApiRefusal, UseCaseError};
use crate::paths;
use crate::service::MfaApi;

const PAGE: Page = paths::DISABLE_API_KEY;

/// The session entry that remembers which API key to disable while the owner verifies their email address again.
const SELECTED_API_KEY: &str = "/clients/disable/which";

/// Path prefix, under `/forms`, for this page's email verification forms.
const FORM_SCOPE: &str = "clients/disable";

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, Guard::START, load_page)
        .merge(code_forms(FORM_SCOPE, PAGE, Guard::SESSION, CodeForm::DisableApiKey))
        .form(PAGE, Guard::SESSION, form!(Disable, echo = [client]).summary(summarize_disable))
        .form(PAGE, Guard::SESSION, form!(SendCode, echo = [client]))
        .page(paths::DISABLE_BY_SECRET, Guard::START, load_disable_by_secret_page)
        .form(paths::DISABLE_BY_SECRET, Guard::SESSION, form!(DisableBySecret, echo = [key]))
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

async fn load_page(mfa_api: MfaApi, codes: EmailCodes) -> UiResult {
    let request = request()?;
    let context = &request.context;
    let state = request.state().await?;
    let flash = request.flash(PAGE).await?;

    let selected: Option<ApiKeyId> = notes(&mfa_api).get(context, SELECTED_API_KEY).await?;
    let id = query("client").or_else(|| flash.echoed(field!(Disable.client)).map(str::to_owned));
    let id = id.or_else(|| selected.map(|id| id.to_string())).unwrap_or_default();
    let found = async {
        let owner = mfa_api.owner(&state).await?;
        Ok::<_, UseCaseError>((mfa_api.ownership.find_owned(&owner, &id).await?, owner))
    };
    let Some((api_key, owner)) = none_if_refused(found.await)? else {
        let is_refusal = flash.refusal_as::<MfaApiRefusal>().is_some();
        return Ok(if is_refusal { Reply::flash(flash, Page::API_KEYS) } else { Reply::redirect(Page::API_KEYS) });
    };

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

#[server(prefix = "/forms", endpoint = "clients/disable", protocol = HtmlForm)]
async fn disable(mfa_api: Service<MfaApi>, client: Input) -> UiResult {
    let request = request()?;
    match mfa_api.disable_owned(&request.context, client.text()).await {
        Err(UseCaseError::Refused(MfaApiRefusal::UnknownApiKey)) => return Ok(KeyOutcome::NotFound.reply()),
        disabled => disabled?,
    }
    notes(&mfa_api).delete(&request.context, SELECTED_API_KEY).await?;
    Ok(KeyOutcome::Disabled.reply())
}

async fn summarize_disable(form: Disable) -> UiResult<ActionSummary> {
    Ok(summarize(&form.mfa_api, t!("step-up-action-disable-key"), &form.client).await?.destructive())
}

#[server(prefix = "/forms", endpoint = "clients/disable/send", protocol = HtmlForm)]
async fn send_code(mfa_api: Service<MfaApi>, codes: Service<EmailCodes>, client: Input) -> UiResult {
    let request = request()?;
    let owner = current_owner(&mfa_api).await?;
    let id: ApiKeyId = client.text().parse().map_err(|_| MfaApiRefusal::UnknownApiKey)?;
    notes(&mfa_api).put(&request.context, SELECTED_API_KEY, &id).await?;
    codes.send(&request.context, CodeForm::DisableApiKey, &owner.to_string()).await?;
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
    let hidden = vec![(field!(Disable.client), api_key.id.to_string())];

    let content = match step {
        Step::Confirm => view! {
            <Heading title=t!("api-keys-disable-heading", key = key_name(&api_key)) />
            <Note note />
            <Card>
                <p class="footnote"><code>{key}</code></p>
                <Consequences />
                <div class="actions">
                    <ButtonForm once=true action=Disable::PATH label=t!("api-keys-disable-now") kind=Kind::Danger hidden />
                    <BackToKeys />
                </div>
            </Card>
        }
        .into_any(),
        Step::SendCode(address) => view! {
            <Heading title=t!("api-keys-again-heading") lede=t!("api-keys-again-intro", address = &address) />
            <Note note />
            <div class="actions">
                <ButtonForm once=true action=SendCode::PATH label=t!("api-keys-send") hidden />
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

async fn load_disable_by_secret_page() -> UiResult {
    let flash = request()?.flash(paths::DISABLE_BY_SECRET).await?;
    Ok(Reply::page(t!("api-keys-by-secret-title"), SCRIPTS, view! { <DisableBySecretPage flash now=site().now() /> }))
}

#[server(prefix = "/forms", endpoint = "clients/disable-by-secret", protocol = HtmlForm)]
async fn disable_by_secret(mfa_api: Service<MfaApi>, key: Input, secret: Input) -> UiResult {
    mfa_api.disable_by_secret(request()?.context.network, key.required()?, secret.required()?).await?;
    Ok(KeyOutcome::Disabled.reply())
}

#[component]
pub fn DisableBySecretPage(flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = refusal_note(&flash, CredentialFields::Pair, now);
    let names = [field!(DisableBySecret.key), field!(DisableBySecret.secret)];
    view! {
        <CardPage>
            <Heading title=t!("api-keys-by-secret-heading") />
            <Note note />
            <Card>
                <Consequences />
                <PostForm once=true action=DisableBySecret::PATH class="stack">
                    {credential_inputs(names, [t!("api-keys-key"), t!("api-keys-secret")], &flash)}
                    <div class="actions">
                        <Submit label=t!("api-keys-disable-now") kind=Kind::Danger />
                        <BackToKeys />
                    </div>
                </PostForm>
            </Card>
        </CardPage>
    }
}
