//! The security page's sections on devices, app passwords and admin tokens, and their forms.

use postern_applications::Catalog;
use postern_core::model::{AdminToken, AppPassword, DeviceHandle};
use postern_identity::Device;
use postern_web::ui::activity::method_used;
use postern_web::ui::activity::{device_heading, device_icon};
use postern_web::ui::prelude::*;

use super::PAGE;
use crate::AccountPages;
use crate::pages::flash::AccountOutcome;
use crate::pages::items::{badge, embed_date, embed_time, positive_badge};
use crate::paths;
use crate::service::Accounts;

pub fn routes() -> Router<AccountPages> {
    Router::new()
        .merge(form::<SignOutDevice>(PAGE).summary(summarize_sign_out_device))
        .merge(form::<RemoveAppPassword>(PAGE).summary(summarize_remove_app_password))
}

/// Signs out another device. A malformed handle is treated as a device that is signed out already.
#[server(prefix = "/forms", endpoint = "account/sign-out-device", protocol = HtmlForm<Accounts>)]
async fn sign_out_device(device: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = SignOutDevice::state();

    if let Ok(handle) = device.text().parse() {
        accounts.sign_out_device(&me.account, handle).await?;
    }
    Ok(AccountOutcome::SessionEnded.redirect())
}

async fn summarize_sign_out_device(me: SignedIn, form: SignOutDevice) -> UiResult<ActionSummary> {
    let devices = SignOutDevice::state().devices(&me.state).await?;
    let device = devices.iter().find(|it| it.handle.to_string() == form.device.text()).ok_or(UiError::BadRequest)?;
    let device = format!("{}, {}", device_heading(device), t!("account-from", network = &device.network));
    let summary = ActionSummary::new(t!("step-up-action-sign-out-device"));
    Ok(summary.detail(t!("step-up-device"), device))
}

#[server(prefix = "/forms", endpoint = "account/remove-app-password", protocol = HtmlForm<Accounts>)]
async fn remove_app_password(app_password: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = RemoveAppPassword::state();

    if let Ok(id) = app_password.text().parse() {
        accounts.remove_app_password(&me.account, id).await?;
    }
    Ok(AccountOutcome::AppPasswordRemoved.redirect())
}

async fn summarize_remove_app_password(me: SignedIn, form: RemoveAppPassword) -> UiResult<ActionSummary> {
    let state = &me.state;
    let mut passwords = state.account().into_iter().flat_map(|account| &account.organisation.app_passwords);
    let password = passwords.find(|it| it.id.to_string() == form.app_password.text()).ok_or(UiError::BadRequest)?;
    let summary = ActionSummary::new(t!("step-up-action-remove-app-password"));
    Ok(summary.detail(t!("app-password-name"), &password.name))
}

/// The browsers and programs that have access to an account.
pub struct Access {
    pub current: Option<DeviceHandle>,
    /// When the current session ends unless it is used again.
    pub expires_at: Timestamp,
    pub devices: Vec<Device>,
    pub app_passwords: Vec<ListedAppPassword>,
    /// Whether there are applications that an app password could open.
    pub offers_app_passwords: bool,
}

/// An app password with the names of its applications.
pub struct ListedAppPassword {
    pub password: AppPassword,
    pub applications: Vec<String>,
}

pub fn list_app_passwords(catalog: &Catalog, passwords: &[AppPassword]) -> Vec<ListedAppPassword> {
    passwords.iter().map(|it| ListedAppPassword { password: it.clone(), applications: catalog.names_for(it) }).collect()
}

#[component]
pub fn Devices(access: Access, now: Timestamp) -> impl IntoView {
    let Access { current, expires_at, mut devices, app_passwords, offers_app_passwords } = access;
    let create = offers_app_passwords.then(|| {
        view! { <ButtonLink label=t!("app-password-create") href=Page::NEW_APP_PASSWORD.path() kind=Kind::Outlined /> }
    });

    devices.sort_by_key(|device| Some(device.handle) != current);
    let row = |device: Device| {
        let is_current = Some(device.handle) == current;
        device_row(device, is_current.then_some(expires_at), now)
    };
    let mut rows: Vec<_> = devices.into_iter().map(row).collect();
    rows.extend(app_passwords.into_iter().map(|password| app_password_row(password, now)));

    view! {
        <Topic id="sessions" title=t!("account-sessions") text=t!("account-sessions-text")>
            <ul class="items">{rows}</ul>
            <div class="topic-actions">
                {create}
                <ButtonLink label=t!("account-end-others") href=paths::END_SESSIONS.path() kind=Kind::Danger />
            </div>
        </Topic>
    }
}

/// Renders a row for a device that is signed in. The row of the current device shows when its session ends. The rows of
/// other devices have a button to sign them out.
pub fn device_row(device: Device, current_until: Option<Timestamp>, now: Timestamp) -> AnyView {
    let is_current = current_until.is_some();
    let name = device_heading(&device);
    let icon = device_icon(&device);
    let badges = Vec::from_iter(is_current.then(|| positive_badge(t!("account-this-device"))));

    let active = match current_until {
        Some(_) if device.stays_until.is_some() => None,
        Some(at) => Some(embed(&t!("account-session-ends", time = SLOT), view! { <TimeOfDay at /> })),
        None => Some(embed_time(&t!("account-last-active", time = SLOT), device.last_used_at, now)),
    };
    let stays = device.stays_until.map(|until| embed_date(&t!("account-stays-signed-in", time = SLOT), until));
    let facts: Vec<_> = active.into_iter().chain(stays).chain([device.network.clone().into_any()]).collect();

    let sign_out = (!is_current).then(|| {
        let hidden = vec![(field!(SignOutDevice.device), device.handle.to_string())];
        let described = t!("account-sign-out-label", device = &name, network = &device.network);
        view! { <ButtonForm repeatable=true action=SignOutDevice::PATH label=t!("layout-sign-out") kind=Kind::Outlined hidden described /> }
    });

    view! {
        <li class="item">
            <ItemLabel icon name badges facts applications=device.applications />
            <div class="item-actions">{sign_out}</div>
        </li>
    }
    .into_any()
}

pub fn app_password_row(ListedAppPassword { password, applications }: ListedAppPassword, now: Timestamp) -> AnyView {
    let used_at = password.last_use.as_ref().map(|last| last.at);
    let mut facts = vec![method_used(used_at, None, now).into_any()];
    facts.extend(password.last_use.map(|last| last.network.into_any()));
    facts.extend(password.expires_at.map(|at| {
        let text = if now < at {
            t!("app-password-valid-until", time = SLOT)
        } else {
            t!("app-password-expired", time = SLOT)
        };
        embed_date(&text, at)
    }));

    let badges = vec![badge(t!("app-password-password"))];
    let hidden = vec![(field!(RemoveAppPassword.app_password), password.id.to_string())];
    let described = t!("app-password-remove-label", name = &password.name);
    let label = t!("app-password-remove");

    view! {
        <li class="item">
            <ItemLabel icon=IconName::Terminal name=password.name badges facts applications />
            <div class="item-actions">
                <ButtonForm action=RemoveAppPassword::PATH label kind=Kind::Outlined hidden described />
            </div>
        </li>
    }
    .into_any()
}

#[component]
pub fn AdminTokens(tokens: Vec<AdminToken>) -> impl IntoView {
    let row = |token: AdminToken| {
        let scopes: Vec<_> = token.scopes.iter().map(|scope| scope.scope()).collect();
        let expiry = embed_date(&t!("app-password-valid-until", time = SLOT), token.expires_at);
        let facts = vec![scopes.join(", ").into_any(), expiry];
        view! { <li class="item"><ItemLabel icon=IconName::Terminal name=token.name facts /></li> }
    };

    let rows = tokens.into_iter().map(row).collect_view();
    view! {
        <Topic id="admin-tokens" title=t!("account-admin-tokens") text=t!("account-admin-tokens", "text")>
            <ul class="items">{rows}</ul>
            <div class="topic-actions">
                <ButtonLink label=t!("account-admin-tokens", "manage") href=Page::ADMIN_TOKENS.path() kind=Kind::Outlined />
            </div>
        </Topic>
    }
}
