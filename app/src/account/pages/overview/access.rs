//! The account page's sections on devices, trusted browsers, app passwords and admin tokens, and their forms.

use postern_core::model::{AdminToken, AppPassword, BrowserName, DeviceHandle, LastUse, Timestamp, TrustedBrowser};
use postern_core::rules::session_timeouts::SessionTimeouts;

use super::{PAGE, Section, embed_date, embed_time, last_used, list_card};
use crate::account::pages::flash::AccountOutcome;
use crate::account::service::Accounts;
use crate::i18n::{SLOT, browser_name, time};
use crate::oidc::Device;
use crate::ui::prelude::*;

pub fn routes() -> Routes {
    Routes::new()
        .form::<SignOutDevice>(PAGE, &[field!(SignOutDevice.device)])
        .with_summary(summarize_sign_out_device)
        .form::<RevokeTrust>(PAGE, &[])
        .form::<RemoveAppPassword>(PAGE, &[field!(RemoveAppPassword.app_password)])
        .with_summary(summarize_remove_app_password)
}

/// Signs out another device. A malformed handle is treated as a device that is signed out already.
#[server(prefix = "/forms", endpoint = "account/sign-out-device", protocol = HtmlForm)]
async fn sign_out_device(device: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    if let Ok(handle) = device.text().parse() {
        accounts.sign_out_device(&request.context, handle).await?;
    }
    Ok(AccountOutcome::SessionEnded.redirect())
}

async fn summarize_sign_out_device(form: SignOutDevice) -> UiResult<ActionSummary> {
    let (request, accounts) = context::<Accounts>()?;
    let devices = accounts.devices(&*request.state().await?).await?;
    let device = devices.iter().find(|it| it.handle.to_string() == form.device.text()).ok_or(UiError::BadRequest)?;
    let device = format!("{}, {}", device_heading(device), t!("account-from", network = &device.network));
    let summary = ActionSummary::new(t!("step-up-intro-sign-out-device"), t!("step-up-submit-sign-out-device"));
    Ok(summary.detail(t!("step-up-device"), device))
}

/// Revokes one trusted browser, or all of them if `browser` is empty.
#[server(prefix = "/forms", endpoint = "account/distrust", protocol = HtmlForm)]
async fn revoke_trust(browser: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    if let Ok(browser) = browser.optional().map(str::parse).transpose() {
        accounts.revoke_browser_trust(&request.context, browser).await?;
    }
    Ok(AccountOutcome::TrustRevoked.redirect())
}

#[server(prefix = "/forms", endpoint = "account/remove-app-password", protocol = HtmlForm)]
async fn remove_app_password(app_password: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    if let Ok(id) = app_password.text().parse() {
        accounts.remove_app_password(&request.context, id).await?;
    }
    Ok(AccountOutcome::AppPasswordRemoved.redirect())
}

async fn summarize_remove_app_password(form: RemoveAppPassword) -> UiResult<ActionSummary> {
    let state = request()?.state().await?;
    let mut passwords = state.account().into_iter().flat_map(|account| &account.app_passwords);
    let password = passwords.find(|it| it.id.to_string() == form.app_password.text()).ok_or(UiError::BadRequest)?;
    let summary = ActionSummary::new(t!("step-up-intro-remove-app-password"), t!("step-up-submit-remove-app-password"));
    Ok(summary.detail(t!("app-password-name"), &password.name))
}

#[component]
pub fn Devices(
    mut devices: Vec<Device>,
    current: Option<DeviceHandle>,
    timeouts: SessionTimeouts,
    now: Timestamp,
) -> impl IntoView {
    devices.sort_by_key(|device| Some(device.handle) != current);
    let end_others = view! { <p><ButtonLink label=t!("account-end-others") href=Page::EndSessions.path() kind=Kind::Outlined /></p> };
    let list = list_card(devices.into_iter().map(|device| {
        let heading = device_heading(&device);
        let end = if Some(device.handle) == current {
            view! { <p class="badge">{t!("account-this-device")}</p> }.into_any()
        } else {
            let hidden = vec![(field!(SignOutDevice.device), device.handle.to_string())];
            let described = t!("account-sign-out-label", device = &heading, network = &device.network);
            view! { <ButtonForm action=SignOutDevice::PATH label=t!("layout-sign-out") kind=Kind::Quiet hidden described /> }
                .into_any()
        };
        let applications = Some(device.applications.join(", ")).filter(|names| !names.is_empty());
        view! {
            <li class="row">
                <div class="row-words">
                    <h3>{heading}</h3>
                    {applications.map(|names| view! { <p class="small">{names}</p> })}
                    <p class="quiet small">
                        {t!("account-from", network = &device.network)}", "
                        {embed_time(&t!("account-last-active", time = SLOT), device.last_used_at, now)}
                    </p>
                </div>
                {end}
            </li>
        }
    }));
    let idle = time::timeout(timeouts.idle);
    let lifetime = time::timeout(timeouts.max_lifetime);
    let text = t!("account-sessions-text", idle = idle, lifetime = lifetime);
    view! { <Section id="sessions" title=t!("account-sessions") text>{list}{end_others}</Section> }
}

fn device_heading(device: &Device) -> String {
    match &device.browser.system {
        _ if !device.is_program => browser_heading(&device.browser),
        Some(system) => t!("account-program", "on", system = system.as_ref()),
        None => t!("account-program"),
    }
}

fn browser_heading(name: &BrowserName) -> String {
    if *name == BrowserName::default() { t!("session-browser-unknown") } else { browser_name(name) }
}

#[component]
pub fn TrustedBrowsers(browsers: Vec<TrustedBrowser>, now: Timestamp) -> impl IntoView {
    let revoke_all = (browsers.len() > 1).then(|| {
        view! { <ButtonForm action=RevokeTrust::PATH label=t!("account-revoke-trust-all") kind=Kind::Outlined /> }
    });
    let list = list_card(browsers.into_iter().map(|trusted| {
        let browser = browser_heading(&trusted.browser);
        let hidden = vec![(field!(RevokeTrust.browser), trusted.session.to_string())];
        let described = t!("account-revoke-trust-label", browser = &browser);
        view! {
            <li class="row">
                <div class="row-words">
                    <h3>{browser}</h3>
                    <p class="quiet small">
                        {embed_time(&t!("account-last-active", time = SLOT), trusted.last_used, now)}", "
                        {embed_date(&t!("account-trusted-until", time = SLOT), trusted.expires_at)}
                    </p>
                </div>
                <ButtonForm action=RevokeTrust::PATH label=t!("account-revoke-trust") kind=Kind::Quiet hidden described />
            </li>
        }
    }));
    view! { <Section id="trusted" title=t!("account-trusted") text=t!("account-trusted-text")>{list}{revoke_all}</Section> }
}

#[component]
pub fn AppPasswords(passwords: Vec<AppPassword>, now: Timestamp) -> impl IntoView {
    let list = list_card(passwords.into_iter().map(|password| view! { <AppPasswordRow password now /> }));
    view! {
        <Section id="app-passwords" title=t!("app-password-section") text=t!("app-password-section-text")>
            {list.unwrap_or_else(|| view! { <Card><p>{t!("app-password-none")}</p></Card> }.into_any())}
            <p><ButtonLink label=t!("app-password-create") href=Page::NewAppPassword.path() kind=Kind::Outlined /></p>
        </Section>
    }
}

#[component]
fn AppPasswordRow(password: AppPassword, now: Timestamp) -> impl IntoView {
    let created = embed_date(&t!("app-password-created", time = SLOT), password.created_at);
    let used = last_used(password.last_use.as_ref().map(|last| last.at), now);
    let network = password.last_use.map(|LastUse { network, .. }| view! { " "{t!("account-from", network = network)} });
    let expiry = password.expires_at.map(|at| {
        let text = if now < at {
            t!("app-password-valid-until", time = SLOT)
        } else {
            t!("app-password-expired", time = SLOT)
        };
        view! { ", "{embed_date(&text, at)} }
    });
    view! {
        <li class="row">
            <div class="row-words">
                <h3>{password.name.clone()}</h3>
                <p class="small">{password.levels.into_keys().collect::<Vec<_>>().join(", ")}</p>
                <p class="quiet small">{created}", "{used}{network}{expiry}</p>
            </div>
            <ButtonForm
                once=true
                action=RemoveAppPassword::PATH
                label=t!("app-password-remove")
                kind=Kind::Quiet
                hidden=vec![(field!(RemoveAppPassword.app_password), password.id.to_string())]
                described=t!("app-password-remove-label", name = &password.name)
            />
        </li>
    }
}

#[component]
pub fn AdminTokens(tokens: Vec<AdminToken>) -> impl IntoView {
    let list = list_card(tokens.into_iter().map(|token| {
        let scopes: Vec<_> = token.scopes.iter().map(|scope| scope.scope()).collect();
        view! {
            <li class="row">
                <div class="row-words">
                    <h3>{token.name}</h3>
                    <p class="quiet small">{scopes.join(", ")}</p>
                    <p class="quiet small">{embed_date(&t!("app-password-valid-until", time = SLOT), token.expires_at)}</p>
                </div>
            </li>
        }
    }));
    view! {
        <Section id="admin-tokens" title=t!("account-admin-tokens") text=t!("account-admin-tokens", "text")>
            {list}
            <p><ButtonLink label=t!("account-admin-tokens", "manage") href=Page::AdminApiTokens.path() kind=Kind::Outlined /></p>
        </Section>
    }
}
