//! A row in the owner's list of API keys, with its expandable details and their forms.

use postern_core::model::{ApiKeyRecord, ApiKeyState, SuspensionCause, Usage, UserId};
use postern_identity::i18n::number;
use postern_web::ui::ApiKeyOwner;
use postern_web::ui::prelude::*;

use super::secret::Activate;
use super::shared::{KeyOutcome, abbreviate, current_owner, key_name, summarize};
use crate::error::{MfaApiRefusal, UseCaseError};
use crate::paths;
use crate::rotation::is_inherited;
use crate::service::{MfaApi, OwnedApiKey};

const PAGE: Page = Page::API_KEYS;

pub fn routes() -> Router<MfaApi> {
    Router::new().merge(form::<SetStatus>(PAGE)).merge(form::<Keep>(PAGE).summary(summarize_keep))
}

/// Sets the HTTP status that the API returns for rate-limited or malformed one-time codes.
#[server(prefix = "/forms", endpoint = "api-keys/options", protocol = HtmlForm<MfaApi>)]
async fn set_status(id: Text, status: Text) -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = SetStatus::state();

    let owner = current_owner(&visitor, &mfa_api).await?;
    let api_key = mfa_api.ownership.find_owned(&owner, id.text()).await?;
    mfa_api.change_options(&api_key.key, |options| options.refuses_with_401 = status.text() == "401").await?;
    Ok(Reply::redirect(PAGE))
}

#[server(prefix = "/forms", endpoint = "api-keys/keep", protocol = HtmlForm<MfaApi>)]
async fn keep(id: Text) -> UiResult {
    let ApiKeyOwner(visitor) = extract().await?;
    let mfa_api = Keep::state();

    match mfa_api.keep_owned(&visitor.context, id.text()).await {
        Err(UseCaseError::Refused(MfaApiRefusal::UnknownApiKey)) => return Ok(KeyOutcome::NotFound.reply()),
        kept => kept?,
    }
    Ok(KeyOutcome::Kept.reply())
}

async fn summarize_keep(visitor: Visitor, form: Keep) -> UiResult<ActionSummary> {
    summarize(&visitor, &Keep::state(), t!("step-up-action-keep-api-key"), &form.id).await
}

/// Renders an API key as a list row, which starts expanded if the key has a warning. `account` is the signed-in viewer.
#[component]
pub fn KeyRow(owned: OwnedApiKey, account: Option<UserId>, now: Timestamp) -> impl IntoView {
    let OwnedApiKey { api_key, usage, emails_today, throttled_users } = owned;
    let last_use = match api_key.last_used_at {
        Some(at) => embed(&t!("api-keys-last-used", time = SLOT), view! { <RelativeTime at now /> }),
        None => t!("api-keys-not-used").into_any(),
    };
    let facts = vec![user_count(usage.users()).into_any(), last_use];
    let badges: Vec<AnyView> = badge(&api_key).into_iter().collect();
    let prefix = api_key.name.is_some().then(|| view! { <code class="key-prefix">{abbreviate(&api_key.key)}</code> });

    let has_ended = matches!(api_key.state(), ApiKeyState::Disabled(_) | ApiKeyState::Rotated);
    let notices = if has_ended { Vec::new() } else { notices(&api_key, account, throttled_users) };
    let is_open = !notices.is_empty();
    let actions = (!has_ended).then(|| actions(&api_key, account));
    let option = (api_key.state() == ApiKeyState::Active && !api_key.is_suspended()).then(|| status_option(&api_key));

    view! {
        <li>
            <details open=is_open>
                <summary class="item">
                    <ItemLabel icon=IconName::Code name=key_name(&api_key) badges facts />
                    {prefix}
                    <span class="item-toggle">{t!("api-keys-details")}<Icon name=IconName::ChevronDown /></span>
                </summary>
                <div class="item-details">{notices}{details(&api_key, usage, emails_today)}{actions}{option}</div>
            </details>
        </li>
    }
    .into_any()
}

fn user_count(count: u64) -> String {
    t_count!("api-keys-users", count = count)
}

/// Returns the status badge of an API key, or `None` if the key is active and needs no attention.
fn badge(api_key: &ApiKeyRecord) -> Option<AnyView> {
    let (text, tone) = match api_key.state() {
        ApiKeyState::Disabled(_) => (t!("api-keys-disabled"), Tone::Neutral),
        ApiKeyState::Rotated => (t!("api-keys-rotated"), Tone::Neutral),
        _ if api_key.is_suspended() => (t!("api-keys-suspended"), Tone::Negative),
        _ if api_key.unsaved_secrets() > 0 => (t!("api-keys-unsaved"), Tone::Warning),
        ApiKeyState::Rotating => (t!("api-keys-rotating"), Tone::Warning),
        ApiKeyState::Waiting | ApiKeyState::Active => return None,
    };
    Some(view! { <Badge text tone /> }.into_any())
}

fn details(api_key: &ApiKeyRecord, usage: Usage, emails_today: u32) -> AnyView {
    let key = api_key.key.to_string();
    let created_at = api_key.requested_at;
    let emails = match &api_key.email_permission {
        Some(allowed) => t!("api-keys-emails", "use", sent = number(emails_today), limit = number(allowed.per_day)),
        None if use_context::<Site>().is_some_and(|site| site.demo) => number(emails_today),
        None => t!("api-keys-emails", "off"),
    };
    let disabled = api_key.disabled_at.map(|at| view! { <Fact name=t!("api-keys-disabled")><Day at /></Fact> });

    view! {
        <dl>
            <Fact name=t!("api-keys-apps")>{user_count(usage.totp)}</Fact>
            <Fact name=t!("api-keys-passkeys")>{user_count(usage.keys)}</Fact>
            <Fact name=t!("api-keys-emails")>{emails}</Fact>
            <Fact name=t!("api-keys-failures")>{number(usage.failures)}</Fact>
            <Fact name=t!("api-keys-created")><Day at=created_at /></Fact>
            {disabled}
        </dl>
        <dl><Fact name=t!("api-keys-key")><code>{key}</code></Fact></dl>
    }
    .into_any()
}

fn actions(api_key: &ApiKeyRecord, account: Option<UserId>) -> AnyView {
    let link = |page: Page, label: String, kind: Kind| {
        let href = format!("{page}?id={}", api_key.id);
        let described = format!("{label}: {}", key_name(api_key));
        view! { <ButtonLink label href kind described /> }
    };
    let can_replace = !api_key.is_suspended() || account.is_some_and(|account| !is_inherited(api_key, account));
    let replace = can_replace.then(|| link(paths::ROTATE_API_KEY, t!("api-keys-replace"), Kind::Outlined));
    let disable = link(paths::DISABLE_API_KEY, t!("api-keys-disable"), Kind::Danger);

    view! { <div class="item-actions">{replace}{disable}</div> }.into_any()
}

fn status_option(api_key: &ApiKeyRecord) -> AnyView {
    let (current, other) = if api_key.options.refuses_with_401 { ("401", "429") } else { ("429", "401") };
    let hidden = vec![(field!(SetStatus.id), api_key.id.to_string()), (field!(SetStatus.status), other.into())];
    let label = t!("api-keys-use-status", status = other);
    let button = view! { <ButtonForm repeatable=true action=SetStatus::PATH label kind=Kind::Quiet hidden /> };

    remark(t!("api-keys-status-of-refusals", status = current), Some(button.into_any()))
}

fn notices(api_key: &ApiKeyRecord, account: Option<UserId>, throttled_users: usize) -> Vec<AnyView> {
    let suspended = api_key.is_suspended().then(|| suspension_notice(api_key, account));
    let handed_over = api_key.is_handed_over.then(|| remark(t!("api-keys-handed-over"), None));
    let unsaved = (api_key.unsaved_secrets() > 0).then(|| {
        let hidden = vec![(field!(Activate.key), api_key.key.to_string())];
        let label = t!("api-keys-new-secret");
        let button = view! { <ButtonForm action=Activate::PATH label kind=Kind::Outlined hidden /> };
        remark(t!("api-keys-unsaved-text"), Some(button.into_any()))
    });
    let throttled = (throttled_users > 0).then(|| remark(t!("api-keys-waiting", count = throttled_users), None));

    [suspended, handed_over, unsaved, throttled].into_iter().flatten().collect()
}

/// Renders a notice that explains why the API key is suspended. If `account` may lift the suspension, the notice has a
/// "keep" button that does so.
fn suspension_notice(api_key: &ApiKeyRecord, account: Option<UserId>) -> AnyView {
    if account.is_some_and(|account| api_key.awaits_review_by(account)) {
        let hidden = vec![(field!(Keep.id), api_key.id.to_string())];
        let label = t!("api-keys-keep");
        let button = view! { <ButtonForm action=Keep::PATH label kind=Kind::Outlined hidden /> };
        return remark(t!("api-keys-suspended-review"), Some(button.into_any()));
    }

    let reason = match api_key.suspended_by {
        Some(SuspensionCause::Report) => t!("api-keys-suspended-report"),
        Some(SuspensionCause::Deletion) => t!("api-keys-suspended-deletion"),
        Some(SuspensionCause::ForgottenAddress) => t!("api-keys-suspended-address"),
        Some(SuspensionCause::Admin) => t!("api-keys-suspended-admin"),
        None => t!("api-keys-suspended-disabled"),
    };
    let remedy = t!("api-keys-suspended-remedy", contact = contact());
    remark(format!("{reason} {remedy}"), None)
}

fn remark(text: String, button: Option<AnyView>) -> AnyView {
    view! { <div class="key-remark"><p>{text}</p>{button}</div> }.into_any()
}
