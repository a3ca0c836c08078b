//! `/api-keys/rotate`: the API key rotation page. Requires both the old and the new API secret.

use postern_core::engine::none_if_refused;
use postern_web::ui::prelude::*;

use super::shared::{BackToKeys, CredentialFields, SCRIPTS, credential_inputs, refusal_note};
use crate::paths;
use crate::rotation::Initiator;
use crate::service::{ApiCredentials, MfaApi};
use crate::transfer::Rotation;

const PAGE: Page = paths::ROTATE_API_KEY;

pub fn routes() -> Router<MfaApi> {
    PAGE.router(load_page).merge(form::<Rotate>(PAGE))
}

async fn load_page(visitor: Visitor, State(mfa_api): State<MfaApi>) -> UiResult {
    let mut old_key = String::new();

    // Prefill the field for the old API key. The query parameter `id` holds the key's internal ID instead of the key
    // itself, because API keys must not appear in URLs.
    if let Some(id) = query("id") {
        let state = visitor.state().await?;
        let found = async { mfa_api.ownership.find_owned(&mfa_api.owner(&state).await?, &id).await };
        if let Some(api_key) = none_if_refused(found.await)? {
            old_key = api_key.key.to_string();
            // An earlier attempt may have been about another key.
            FlashMessage::default().show();
        }
    }

    let flash = visitor.flash(PAGE).await?;
    Ok(Reply::page(t!("api-keys-rotate-title"), SCRIPTS, view! { <RotatePage old_key flash now=site().now() /> }))
}

#[server(prefix = "/forms", endpoint = "api-keys/rotate", protocol = HtmlForm<MfaApi>)]
async fn rotate(old_key: Text, old_secret: SecretText, new_key: Text, new_secret: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let mfa_api = Rotate::state();

    let old = ApiCredentials { key: old_key.required()?, secret: old_secret.required()? };
    let new = ApiCredentials { key: new_key.required()?, secret: new_secret.required()? };
    let rotation = mfa_api.rotate(Initiator::Session(&visitor.context), old, new).await?;
    Ok(Reply::page(t!("api-keys-rotated-title"), SCRIPTS, view! { <RotatedPage rotation /> }))
}

#[component]
pub fn RotatePage(#[prop(optional)] old_key: String, flash: FlashMessage, now: Timestamp) -> impl IntoView {
    let note = match flash.outcome() {
        Some(Outcome::SubmitAgain) => Some(NoteView::done(message!("api-keys-rotate-confirmed"))),
        _ => refusal_note(&flash, CredentialFields::Pairs, now),
    };
    let old = [field!(Rotate.old_key), field!(Rotate.old_secret)];
    let new = [field!(Rotate.new_key), field!(Rotate.new_secret)];

    view! {
        <CardPage>
            <Heading title=t!("api-keys-rotate-title") lede=t!("api-keys-rotate-intro") />
            <Note note />
            <Card>
                <p class="panel">{t!("api-keys-rotate-first")}</p>
                <PostForm action=Rotate::PATH class="stack">
                    {credential_inputs(old, [t!("api-keys-old-key"), t!("api-keys-old-secret")], old_key)}
                    {credential_inputs(new, [t!("api-keys-new-key"), t!("api-keys-new-secret-field")], String::new())}
                    <div class="actions">
                        <Submit label=t!("api-keys-rotate-now") />
                        <BackToKeys />
                    </div>
                </PostForm>
            </Card>
        </CardPage>
    }
}

#[component]
pub fn RotatedPage(rotation: Rotation) -> impl IntoView {
    let is_done = rotation.is_complete();
    let (title, note, kind) = if is_done {
        (t!("api-keys-rotated-heading"), NoteView::done(message!("api-keys-rotated-note")), Kind::Filled)
    } else {
        (t!("api-keys-partly-heading"), NoteView::wait(message!("api-keys-partly-note")), Kind::Quiet)
    };
    let counts =
        |moved: u64, remaining: u64| [t!("api-keys-moved", count = moved), t!("api-keys-remaining", count = remaining)];
    let totp_counts = counts(rotation.totp_complete, rotation.totp_incomplete).join(", ");
    let webauthn_counts = counts(rotation.keys_complete, rotation.keys_incomplete).join(", ");
    let backup_advice =
        is_done.then(|| view! { <p class="panel">{t!("api-keys-rotated-backups", contact = contact())}</p> });

    view! {
        <CardPage>
            <Heading title />
            <Note note />
            <Card>
                <Facts>
                    <Fact name=t!("api-keys-apps")>{totp_counts}</Fact>
                    <Fact name=t!("api-keys-passkeys")>{webauthn_counts}</Fact>
                </Facts>
                {backup_advice}
                <div class="actions">
                    {(!is_done).then(|| view! { <ButtonLink label=t!("api-keys-rotate-again") href=PAGE.path() /> })}
                    <ButtonLink label=t!("api-keys-to-keys") href=Page::API_KEYS.path() kind />
                </div>
            </Card>
        </CardPage>
    }
}
