//! Pages for disabling an API key, either as its owner or by presenting the API secret.

use std::sync::Arc;

use postern_core::engine::none_if_refused;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{Client, ClientId, Timestamp};
use postern_identity::email::CodeForm;
use postern_identity::i18n::SLOT;
use postern_sign_in::factors::email::cards::{CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{self, EmailCodes, code_forms};
use postern_web::session::Notes;
use postern_web::ui::prelude::*;

use super::shared::{
    BackToKeys, CredentialFields, KeyOutcome, SCRIPTS, credential_inputs, key_name, owner_context, refusal_note,
    summarize,
};
use crate::error::{ClientRefusal, UseCaseError};
use crate::paths;
use crate::service::Clients;

const PAGE: Page = paths::DISABLE_CLIENT;

/// Session storage key for the selected client ID, kept while the owner re-verifies their email address.
const SELECTED_CLIENT: &str = "/clients/disable/which";

/// Path prefix, under `/forms`, for this page's email verification forms.
const FORM_SCOPE: &str = "clients/disable";

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, load_page)
        .merge(code_forms(FORM_SCOPE, PAGE, CodeForm::DisableApiKey))
        .form::<Disable>(PAGE, &[field!(Disable.client)])
        .with_summary(summarize_disable)
        .form::<SendCode>(PAGE, &[field!(SendCode.client)])
        .page(paths::DISABLE_BY_SECRET, load_disable_by_secret_page)
        .form::<DisableBySecret>(paths::DISABLE_BY_SECRET, &[field!(DisableBySecret.key)])
}

pub enum Step {
    /// The user must first re-verify this email address.
    SendCode(String),
    EnterCode(SentCodeView),
    Confirm,
}

fn notes(clients: &Clients) -> Notes {
    Notes::new(Arc::clone(&clients.backend))
}

async fn load_page() -> UiResult {
    let (request, clients) = context::<Clients>()?;
    let codes = expect_context::<EmailCodes>();
    let context = &request.context;
    let state = request.state().await?;
    let flash = request.flash(PAGE).await?;

    let selected: Option<ClientId> = notes(&clients).get(context, SELECTED_CLIENT).await?;
    let id = query("client").or_else(|| flash.echoed(field!(Disable.client)).map(str::to_owned));
    let id = id.or_else(|| selected.map(|id| id.to_string())).unwrap_or_default();
    let found = async {
        let owner = clients.owner(&state).await?;
        Ok::<_, UseCaseError>((clients.ownership.find_owned(&owner, &id).await?, owner))
    };
    let Some((client, owner)) = none_if_refused(found.await)? else {
        let is_refusal = flash.refusal_as::<ClientRefusal>().is_some();
        return Ok(if is_refusal { Reply::flash(flash, Page::CLIENTS) } else { Reply::redirect(Page::CLIENTS) });
    };

    let step = if context.is_signed_in() || clients.check_may_disable(context, &state).is_ok() {
        Step::Confirm
    } else {
        let code = codes.pending(context, Purpose::Prove).await?;
        match code.filter(|code| code.to == owner && selected == Some(client.id)) {
            Some(code) => Step::EnterCode(SentCodeView::new(&code, &flash, state.now)),
            None => Step::SendCode(owner.to_string()),
        }
    };
    Ok(Reply::page(t!("clients-disable-title"), SCRIPTS, view! { <DisablePage client step flash now=state.now /> }))
}

#[server(prefix = "/forms", endpoint = "clients/disable", protocol = HtmlForm)]
async fn disable(client: Input) -> UiResult {
    let (request, clients) = context::<Clients>()?;
    match clients.disable_owned(&request.context, client.text()).await {
        Err(UseCaseError::Refused(ClientRefusal::UnknownApiKey)) => return Ok(KeyOutcome::NotFound.reply()),
        disabled => disabled?,
    }
    notes(&clients).delete(&request.context, SELECTED_CLIENT).await?;
    Ok(KeyOutcome::Disabled.reply())
}

async fn summarize_disable(form: Disable) -> UiResult<ActionSummary> {
    Ok(summarize(t!("step-up-action-disable-key"), &form.client).await?.destructive())
}

#[server(prefix = "/forms", endpoint = "clients/disable/send", protocol = HtmlForm)]
async fn send_code(client: Input) -> UiResult {
    let (request, clients, owner) = owner_context().await?;
    let id: ClientId = client.text().parse().map_err(|_| ClientRefusal::UnknownApiKey)?;
    notes(&clients).put(&request.context, SELECTED_CLIENT, &id).await?;
    expect_context::<EmailCodes>().send(&request.context, CodeForm::DisableApiKey, &owner.to_string()).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
pub fn DisablePage(client: Client, step: Step, flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = match flash.outcome() {
        Some(Outcome::SteppedUp | Outcome::SubmitAgain | Outcome::AddressVerified) => {
            Some(NoteView::done(message!("clients-confirmed")))
        }
        _ => refusal_note(&flash, CredentialFields::Key, now),
    };
    let key = client.key.to_string();
    let hidden = vec![(field!(Disable.client), client.id.to_string())];

    let content = match step {
        Step::Confirm => view! {
            <Heading title=t!("clients-disable-heading", key = key_name(&client)) />
            <Note note />
            <Card>
                <p class="footnote"><code>{key}</code></p>
                <Consequences />
                <div class="actions">
                    <ButtonForm once=true action=Disable::PATH label=t!("clients-disable-now") kind=Kind::Danger hidden />
                    <BackToKeys />
                </div>
            </Card>
        }
        .into_any(),
        Step::SendCode(address) => view! {
            <Heading title=t!("clients-again-heading") lede=t!("clients-again-intro", address = &address) />
            <Note note />
            <div class="actions">
                <ButtonForm once=true action=SendCode::PATH label=t!("clients-send") hidden />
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
    let link = view! { <a href=paths::ROTATE_CLIENT.path()>{t!("clients-disable-instead", "link")}</a> };
    view! {
        <p>{embed(&t!("clients-disable-instead", link = SLOT), link)}</p>
        <p class="panel">{t!("clients-disable-what")}</p>
    }
}

async fn load_disable_by_secret_page() -> UiResult {
    let flash = request()?.flash(paths::DISABLE_BY_SECRET).await?;
    Ok(Reply::page(t!("clients-by-secret-title"), SCRIPTS, view! { <DisableBySecretPage flash now=site().now() /> }))
}

#[server(prefix = "/forms", endpoint = "clients/disable-by-secret", protocol = HtmlForm)]
async fn disable_by_secret(key: Input, secret: Input) -> UiResult {
    let (request, clients) = context::<Clients>()?;
    clients.disable_by_secret(request.context.network, key.required()?, secret.required()?).await?;
    Ok(KeyOutcome::Disabled.reply())
}

#[component]
pub fn DisableBySecretPage(flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = refusal_note(&flash, CredentialFields::Pair, now);
    let names = [field!(DisableBySecret.key), field!(DisableBySecret.secret)];
    view! {
        <CardPage>
            <Heading title=t!("clients-by-secret-heading") />
            <Note note />
            <Card>
                <Consequences />
                <PostForm once=true action=DisableBySecret::PATH class="stack">
                    {credential_inputs(names, [t!("clients-key"), t!("clients-secret")], &flash)}
                    <div class="actions">
                        <Submit label=t!("clients-disable-now") kind=Kind::Danger />
                        <BackToKeys />
                    </div>
                </PostForm>
            </Card>
        </CardPage>
    }
}
