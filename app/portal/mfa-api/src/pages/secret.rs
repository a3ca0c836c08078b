//! The forms that create or activate an API key. Their response is the only page that shows the API secret.

use postern_core::model::ApiKey;
use postern_web::reference::FirstCalls;
use postern_web::ui::ApiKeyOwner;
use postern_web::ui::prelude::*;

use super::shared::{KeyOutcome, abbreviate, current_owner, reference_link};
use crate::error::MfaApiRefusal;
use crate::issuing::ShownSecret;
use crate::service::MfaApi;

pub fn routes() -> Router<MfaApi> {
    Router::new()
        .merge(form::<Create>(Page::API_KEYS).summary(summarize_create))
        .merge(form::<Activate>(Page::API_KEYS).summary(summarize_activate))
        .merge(form::<ConfirmSaved>(Page::API_KEYS))
}

#[server(prefix = "/forms", endpoint = "api-keys/create", protocol = HtmlForm<MfaApi>)]
pub async fn create(name: Text) -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = Create::state();
    Ok(secret_reply(mfa_api.create_owned(&visitor.context, name.text()).await?))
}

async fn summarize_create(_: Visitor, form: Create) -> UiResult<ActionSummary> {
    let summary = ActionSummary::new(t!("step-up-action-create-api-key"));
    Ok(summary.detail(t!("api-keys-name"), form.name.text()))
}

#[server(prefix = "/forms", endpoint = "api-keys/activate", protocol = HtmlForm<MfaApi>)]
pub async fn activate(key: Text) -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = Activate::state();
    Ok(secret_reply(mfa_api.show_owned_secret(&visitor.context, key.required()?).await?))
}

async fn summarize_activate(_: Visitor, form: Activate) -> UiResult<ActionSummary> {
    let key: ApiKey = form.key.text().parse().map_err(|_| MfaApiRefusal::UnknownApiKey)?;
    let summary = ActionSummary::new(t!("api-keys-new-secret"));
    Ok(summary.detail(t!("api-keys-key"), abbreviate(&key)))
}

#[server(prefix = "/forms", endpoint = "api-keys/saved", protocol = HtmlForm<MfaApi>)]
async fn confirm_saved(key: Text, fingerprint: SecretText) -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = ConfirmSaved::state();
    let owner = current_owner(&visitor, &mfa_api).await?;
    mfa_api.confirm_saved(&owner, key.required()?, fingerprint.required()?).await?;
    Ok(KeyOutcome::SecretSaved.reply())
}

fn secret_reply(shown: ShownSecret) -> Reply {
    let origin = site().origin();
    let now = site().now();
    let ShownSecret { key, name, secret, fingerprint } = shown;
    let title =
        name.map_or_else(|| t!("api-keys-secret-heading"), |name| t!("api-keys-secret-heading", "named", name = name));
    let hidden = vec![(field!(ConfirmSaved.key), key.to_string()), (field!(ConfirmSaved.fingerprint), fingerprint)];
    let secret = secret.to_text().expose().clone();
    let calls = first_calls(&origin);

    let page = view! {
        <SingleColumn class="wide topics api-keys">
            <Heading title />
            <Topic id="save" title=t!("api-keys-save") text=t!("api-keys-save", "text")>
                <div class="topic-form">
                    <CopyValue id="api-key" label=t!("api-keys-key") value=key.to_string() />
                    <CopyValue id="api-secret" label=t!("api-keys-secret") value=secret>
                        <Badge text=t!("api-keys-shown-once") tone=Tone::Warning />
                    </CopyValue>
                    <Created origin=origin on=now />
                </div>
                <div class="topic-actions">
                    <ButtonForm action=ConfirmSaved::PATH label=t!("api-keys-saved") hidden />
                </div>
            </Topic>
            <Topic id="calls" title=t!("api-keys-calls") text=t!("api-keys-calls", "text") link=reference_link()>
                {calls}
            </Topic>
        </SingleColumn>
    };
    Reply::page(t!("api-keys-secret"), &["copy.js"], page)
}

/// Renders example shell commands for a new API key, which enrol, verify and remove a user.
fn first_calls(origin: &str) -> AnyView {
    let FirstCalls { enrol, verify, remove } = FirstCalls::new(origin);

    view! {
        <CodeSnippet id="enrol" title=t!("api-keys-calls", "enrol") code=enrol />
        <CodeSnippet id="verify" title=t!("api-keys-calls", "verify") code=verify />
        <CodeSnippet id="remove" title=t!("api-keys-calls", "remove") code=remove />
    }
    .into_any()
}
