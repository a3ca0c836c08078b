//! One API key in its owner's list, and the forms in its details.

use postern_core::model::{Client, ClientState, SuspensionCause, Timestamp, Usage, UserId};
use postern_identity::i18n::{SLOT, number};
use postern_web::ui::Site;
use postern_web::ui::prelude::*;

use super::secret::Activate;
use super::shared::{KeyOutcome, abbreviate, key_name, owner_context, summarize};
use crate::error::{ClientRefusal, UseCaseError};
use crate::paths;
use crate::rotation::is_inherited;
use crate::service::{Clients, OwnedClient};

const PAGE: Page = Page::CLIENTS;

pub fn routes() -> Routes {
    Routes::new().form::<SetStatus>(PAGE, &[]).form::<Keep>(PAGE, &[field!(Keep.client)]).with_summary(summarize_keep)
}

/// Sets the HTTP status that the API returns for rate-limited or malformed one-time codes.
#[server(prefix = "/forms", endpoint = "clients/options", protocol = HtmlForm)]
async fn set_status(client: Input, status: Input) -> UiResult {
    let (_, clients, owner) = owner_context().await?;
    let client = clients.ownership.find_owned(&owner, client.text()).await?;
    clients.change_options(&client.key, |options| options.refuses_with_401 = status.text() == "401").await?;
    Ok(Reply::redirect(PAGE))
}

#[server(prefix = "/forms", endpoint = "clients/keep", protocol = HtmlForm)]
async fn keep(client: Input) -> UiResult {
    let (request, clients) = context::<Clients>()?;
    match clients.keep_owned(&request.context, client.text()).await {
        Err(UseCaseError::Refused(ClientRefusal::UnknownApiKey)) => return Ok(KeyOutcome::NotFound.reply()),
        kept => kept?,
    }
    Ok(KeyOutcome::Kept.reply())
}

async fn summarize_keep(form: Keep) -> UiResult<ActionSummary> {
    summarize(t!("step-up-action-keep-api-key"), &form.client).await
}

/// The row is open if the key needs its owner's attention. `account` is the one that is signed in.
#[component]
pub fn KeyRow(owned: OwnedClient, account: Option<UserId>, now: Timestamp) -> impl IntoView {
    let OwnedClient { client, usage, emails_today, throttled_users } = owned;
    let last_use = match client.last_used_at {
        Some(at) => embed(&t!("clients-last-used", time = SLOT), view! { <RelativeTime at now /> }),
        None => t!("clients-not-used").into_any(),
    };
    let facts = vec![user_count(usage.users()).into_any(), last_use];
    let badges: Vec<AnyView> = badge(&client).into_iter().collect();
    let prefix = client.name.is_some().then(|| view! { <code class="key-prefix">{abbreviate(&client.key)}</code> });

    let has_ended = matches!(client.state(), ClientState::Disabled(_) | ClientState::Rotated);
    let notices = if has_ended { Vec::new() } else { notices(&client, account, throttled_users) };
    let is_open = !notices.is_empty();
    let actions = (!has_ended).then(|| actions(&client, account));
    let option = (client.state() == ClientState::Active && !client.is_suspended()).then(|| status_option(&client));

    view! {
        <li>
            <details open=is_open>
                <summary class="item">
                    <ItemLabel icon=IconName::Code name=key_name(&client) badges facts />
                    {prefix}
                    <span class="item-toggle">{t!("clients-details")}<Icon name=IconName::ChevronDown /></span>
                </summary>
                <div class="item-details">{notices}{details(&client, usage, emails_today)}{actions}{option}</div>
            </details>
        </li>
    }
    .into_any()
}

fn user_count(count: u64) -> String {
    t_count!("clients-users", count = count)
}

/// Returns no badge for a key that simply works.
fn badge(client: &Client) -> Option<AnyView> {
    let (text, tone) = match client.state() {
        ClientState::Disabled(_) => (t!("clients-disabled"), Tone::Neutral),
        ClientState::Rotated => (t!("clients-rotated"), Tone::Neutral),
        _ if client.is_suspended() => (t!("clients-suspended"), Tone::Negative),
        _ if client.unsaved_secrets() > 0 => (t!("clients-unsaved"), Tone::Warning),
        ClientState::Rotating => (t!("clients-rotating"), Tone::Warning),
        ClientState::Waiting | ClientState::Active => return None,
    };
    Some(view! { <Badge text tone /> }.into_any())
}

fn details(client: &Client, usage: Usage, emails_today: u32) -> AnyView {
    let key = client.key.to_string();
    let created_at = client.requested_at;
    let emails = match &client.email_permission {
        Some(allowed) => t!("clients-emails", "use", sent = number(emails_today), limit = number(allowed.per_day)),
        None if use_context::<Site>().is_some_and(|site| site.demo) => number(emails_today),
        None => t!("clients-emails", "off"),
    };
    let disabled = client.disabled_at.map(|at| view! { <Fact name=t!("clients-disabled")><Day at /></Fact> });

    view! {
        <dl>
            <Fact name=t!("clients-apps")>{user_count(usage.totp)}</Fact>
            <Fact name=t!("clients-security-keys")>{user_count(usage.keys)}</Fact>
            <Fact name=t!("clients-emails")>{emails}</Fact>
            <Fact name=t!("clients-failures")>{number(usage.failures)}</Fact>
            <Fact name=t!("clients-created")><Day at=created_at /></Fact>
            {disabled}
        </dl>
        <dl><Fact name=t!("clients-key")><code>{key}</code></Fact></dl>
    }
    .into_any()
}

fn actions(client: &Client, account: Option<UserId>) -> AnyView {
    let link = |page: Page, label: String, kind: Kind| {
        let href = format!("{page}?client={}", client.id);
        let described = format!("{label}: {}", key_name(client));
        view! { <ButtonLink label href kind described /> }
    };
    let can_replace = !client.is_suspended() || account.is_some_and(|account| !is_inherited(client, account));
    let replace = can_replace.then(|| link(paths::ROTATE_CLIENT, t!("clients-replace"), Kind::Outlined));
    let disable = link(paths::DISABLE_CLIENT, t!("clients-disable"), Kind::Danger);

    view! { <div class="item-actions">{replace}{disable}</div> }.into_any()
}

fn status_option(client: &Client) -> AnyView {
    let (current, other) = if client.options.refuses_with_401 { ("401", "429") } else { ("429", "401") };
    let hidden = vec![(field!(SetStatus.client), client.id.to_string()), (field!(SetStatus.status), other.into())];
    let label = t!("clients-use-status", status = other);
    let button = view! { <ButtonForm action=SetStatus::PATH label kind=Kind::Quiet hidden /> };

    remark(t!("clients-status-of-refusals", status = current), Some(button.into_any()))
}

fn notices(client: &Client, account: Option<UserId>, throttled_users: usize) -> Vec<AnyView> {
    let suspended = client.is_suspended().then(|| suspension_notice(client, account));
    let handed_over = client.is_handed_over.then(|| remark(t!("clients-handed-over"), None));
    let unsaved = (client.unsaved_secrets() > 0).then(|| {
        let hidden = vec![(field!(Activate.key), client.key.to_string())];
        let label = t!("clients-new-secret");
        let button = view! { <ButtonForm once=true action=Activate::PATH label kind=Kind::Outlined hidden /> };
        remark(t!("clients-unsaved-text"), Some(button.into_any()))
    });
    let throttled = (throttled_users > 0).then(|| remark(t!("clients-waiting", count = throttled_users), None));

    [suspended, handed_over, unsaved, throttled].into_iter().flatten().collect()
}

/// Says why a key is suspended, and offers to keep it if this account may.
fn suspension_notice(client: &Client, account: Option<UserId>) -> AnyView {
    if account.is_some_and(|account| client.awaits_review_by(account)) {
        let hidden = vec![(field!(Keep.client), client.id.to_string())];
        let label = t!("clients-keep");
        let button = view! { <ButtonForm once=true action=Keep::PATH label kind=Kind::Outlined hidden /> };
        return remark(t!("clients-suspended-review"), Some(button.into_any()));
    }

    let reason = match client.suspended_by {
        Some(SuspensionCause::Report) => t!("clients-suspended-report"),
        Some(SuspensionCause::Deletion) => t!("clients-suspended-deletion"),
        Some(SuspensionCause::ForgottenAddress) => t!("clients-suspended-address"),
        Some(SuspensionCause::Admin) => t!("clients-suspended-admin"),
        None => t!("clients-suspended-disabled"),
    };
    let remedy = t!("clients-suspended-remedy", contact = contact());
    remark(format!("{reason} {remedy}"), None)
}

fn remark(text: String, button: Option<AnyView>) -> AnyView {
    view! { <div class="key-remark"><p>{text}</p>{button}</div> }.into_any()
}
