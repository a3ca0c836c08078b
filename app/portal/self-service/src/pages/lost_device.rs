//! `/account/lost`: guides the owner through replacing a lost phone, security key or hardware token.
//!
//! The page does not know which factor was lost, so it lets the owner choose which factor to use for the step-up
//! (re-authentication). It offers to remove a factor only if the owner can authorise the removal with a different
//! factor.

use postern_core::assurance;
use postern_core::assurance::OwnerAction;
use postern_core::factor::{hotp, passkey, recovery_codes};
use postern_core::model::FactorLevel;
use postern_identity::Device;
use postern_identity::i18n::support_contact;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, PendingStepUp, RefusedForm, ReturnAddress};

use super::flash::flash_note;
use super::method::{Authenticator, Method};
use super::security::devices::{ListedAppPassword, app_password_row, device_row, list_app_passwords};
use crate::AccountPages;
use crate::service::Accounts;

const PAGE: Page = Page::LOST_DEVICE;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).route_layer(map_response(keep_opener))
}

/// The view model of the page.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct LostDevice {
    pub methods: Vec<Method>,
    pub codes_left: usize,
    /// Whether an admin has assigned a hardware token, which its owner therefore cannot replace alone.
    pub has_assigned_token: bool,
    /// Whether the session may make changes without a step-up.
    pub is_confirmed: bool,
    /// Whether the session has recently verified an approved passkey.
    pub has_fresh_key: bool,
    /// Whether a passkey that is added now would have to be approved.
    pub new_passkey_needs_approval: bool,
    /// The devices that are signed in, except this one.
    pub devices: Vec<Device>,
    pub app_passwords: Vec<ListedAppPassword>,
    pub support: Option<String>,
    pub flash: FlashMessage,
    /// The page to go to when the owner has finished with the lost-device page.
    pub next: Page,
    /// The return address for the links of each step. It leads back to this page, and still remembers `next`.
    pub return_address: Option<ReturnAddress>,
}

async fn load_page(Enrolled(me): Enrolled, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let account = state.require_account()?;
    let kinds = assurance::kinds_with_level(state.user(), FactorLevel::Code);
    if let Some(kind) = query("with").and_then(|chosen| kinds.into_iter().find(|kind| kind.as_str() == chosen)) {
        return Ok(PendingStepUp::begin(&me, RefusedForm::for_page(PAGE, ""), vec![kind]).await?);
    }

    let mut devices = accounts.devices(state).await?;
    devices.retain(|device| Some(device.handle) != state.device());
    let has_fresh_key =
        assurance::fresh_level(state.user(), state.session.handle, state.now) == Some(FactorLevel::Passkey);

    let next = ReturnAddress::current().map(|it| it.destination.last().clone()).filter(|next| next.page() != PAGE);
    let after_step = match &next {
        Some(next) => {
            ReturnAddress::new(&me.site, next.clone())?.set_current();
            Destination::Via(PAGE, Box::new(next.clone()))
        }
        None => Destination::Page(PAGE),
    };

    let lost = LostDevice {
        methods: Method::usable(state, &catalog()),
        codes_left: state.recovery_codes_left()?.unwrap_or(0),
        has_assigned_token: !account.organisation.hardware_tokens.is_empty(),
        // Skip the choice of a factor for the step-up if the account has no second factor. Its step-up always uses an
        // email code, and that cannot have been lost with the device.
        is_confirmed: !state.has_second_factor()
            || accounts.identity.policy.authorize(OwnerAction::Manage, &me.account, state.user(), state.now).is_ok(),
        has_fresh_key,
        new_passkey_needs_approval: !has_fresh_key
            && accounts.identity.policy.new_passkey_needs_approval(state.session.user, state.user(), state.now),
        devices,
        app_passwords: list_app_passwords(&accounts.registry.last_known(), &account.organisation.app_passwords),
        support: me.site.support.clone(),
        flash: me.flash(PAGE).await?,
        next: next.as_ref().map_or(Page::SECURITY, Destination::page),
        return_address: Some(ReturnAddress::new(&me.site, after_step)?),
    };

    let page = view! { <LostDevicePage lost now=state.now /> };
    Ok(Reply::page(t!("lost-title"), &["countdown.js"], page))
}

#[component]
pub(super) fn LostDevicePage(lost: LostDevice, now: Timestamp) -> impl IntoView {
    let note = flash_note(&lost.flash, lost.codes_left, now);
    let contact = support_contact(lost.support.as_deref());
    let next = lost.next;

    // Signing in with a recovery code leads to this page. But people also use a recovery code when nothing is lost, and
    // they are only on a device that lacks their passkey. Offer those people a way to skip the page.
    let has_bound_passkey = lost.methods.iter().any(|method| method.authenticator == Authenticator::Platform);
    let nothing_lost = (has_bound_passkey && lost.is_confirmed && !lost.has_fresh_key).then(|| {
        view! {
            <div class="panel">
                <p><strong>{t!("lost-nothing")}</strong></p>
                <p>{t!("lost-nothing", "text")}</p>
                <ButtonLink label=t!("lost-nothing", "skip") href=next.path() kind=Kind::Outlined />
            </div>
        }
    });

    let (lede, content) = if lost.is_confirmed {
        (t!("lost-intro"), steps(lost, &contact, now))
    } else {
        (t!("lost-confirm"), step_up_choices(&lost, &contact))
    };
    let label = if next == Page::SECURITY { t!("lost-back") } else { t!("lost-continue") };

    view! {
        <CardPage class="lost">
            <Emblem icon=IconName::LifeBuoy />
            <Heading title=t!("lost-title") lede />
            <Note note />
            {nothing_lost}
            {content}
            <div class="actions"><ButtonLink label href=next.path() kind=Kind::Outlined /></div>
        </CardPage>
    }
}

fn step_up_link(kind: &FactorKind, label: String) -> AnyView {
    view! { <ButtonLink label href=format!("{PAGE}?with={}", kind.as_str()) kind=Kind::Outlined /> }.into_any()
}

/// Renders a step-up button for each kind of factor. The buttons show the names of the owner's methods, so that the
/// owner can avoid the lost one.
fn step_up_choices(lost: &LostDevice, contact: &str) -> AnyView {
    let mut choices: Vec<(&FactorKind, Vec<&str>)> = Vec::new();
    for Method { record, .. } in &lost.methods {
        match choices.iter_mut().find(|(kind, _)| **kind == record.kind) {
            Some((_, names)) => names.push(&record.name),
            None => choices.push((&record.kind, vec![&record.name])),
        }
    }

    let mut links: Vec<_> = choices.iter().map(|(kind, names)| step_up_link(kind, names.join(" / "))).collect();
    if lost.codes_left > 0 {
        links.push(step_up_link(&recovery_codes::KIND, t!("recovery-codes-label-name")));
    }

    view! {
        <div class="actions">{links}</div>
        <div class="panel"><p>{t!("lost-confirm", "nothing-left", contact = contact)}</p></div>
    }
    .into_any()
}

fn steps(lost: LostDevice, contact: &str, now: Timestamp) -> AnyView {
    let approvals: Vec<_> =
        lost.methods.iter().filter(|it| it.needs_approval()).map(|it| approval(it, contact)).collect();
    let advice = advice(&lost, contact);

    // Render the steps under a child reactive `Owner`, so that the return address to this page applies only to their
    // links, and not to the rest of the page.
    Owner::current().unwrap_or_default().child().with(|| {
        if let Some(address) = lost.return_address.clone() {
            address.set_current();
        }

        let methods: Vec<_> = lost.methods.iter().map(|method| removal(method, &lost, contact, now)).collect();
        let remove = (!methods.is_empty())
            .then(|| view! { <li id="remove"><h2>{t!("lost-remove")}</h2><ul class="items">{methods}</ul></li> });

        let mut devices: Vec<_> = lost.devices.into_iter().map(|it| device_row(it, None, now)).collect();
        devices.extend(lost.app_passwords.into_iter().map(|password| app_password_row(password, now)));
        let devices = if devices.is_empty() {
            view! { <p>{t!("lost-sign-out", "none")}</p> }.into_any()
        } else {
            view! { <ul class="items">{devices}</ul> }.into_any()
        };

        view! {
            <ol class="lost-steps">
                <li id="add">
                    <h2>{t!("lost-add")}</h2>
                    {advice}
                    <ButtonLink label=t!("lost-add", "button") href=Page::ADD_FACTOR.path() icon=IconName::Plus />
                    {approvals}
                </li>
                {remove}
                <li id="sign-out"><h2>{t!("lost-sign-out")}</h2>{devices}</li>
            </ol>
        }
        .into_any()
    })
}

/// Renders the advice that the owner should read before adding a replacement method, such as that a new passkey will
/// need approval.
fn advice(lost: &LostDevice, contact: &str) -> Vec<AnyView> {
    let paragraph = |text: String| view! { <p>{text}</p> }.into_any();
    let mut advice = Vec::new();

    if lost.new_passkey_needs_approval && !lost.methods.iter().any(Method::needs_approval) {
        advice.push(paragraph(t!("add-factor-needs-approval", contact = contact)));
        let approved: Vec<_> = lost.methods.iter().filter(|method| method.is_approved_passkey()).collect();
        if approved.len() > 1 || approved.iter().any(|key| key.authenticator == Authenticator::Synced) {
            advice.push(step_up_link(&passkey::KIND, t!("lost-add", "use-key")));
        }
    }

    if lost.has_assigned_token {
        advice.push(paragraph(t!("lost-add", "token", contact = contact)));
    }
    if lost.methods.iter().any(|method| method.record.kind == hotp::KIND) {
        advice.push(paragraph(t!("lost-add", "one-token")));
    }
    advice
}

/// Explains how to get a new passkey approved.
fn approval(key: &Method, contact: &str) -> AnyView {
    let name = &key.record.name;
    let (text, approval_code) = match key.approval_code.clone() {
        Some(approval_code) => (
            t!("lost-approval", name = name, contact = contact),
            Some(view! { <p><code class="approval-code">{approval_code}</code></p> }),
        ),
        None => (t!("lost-approval", "hidden", name = name, contact = contact), None),
    };
    view! { <div class="panel"><p>{text}</p>{approval_code}</div> }.into_any()
}

/// Renders a method with a link to remove it, or with the reason why its owner cannot remove it yet.
fn removal(method: &Method, lost: &LostDevice, contact: &str, now: Timestamp) -> AnyView {
    let others: Vec<_> = lost.methods.iter().filter(|other| other.record.id != method.record.id).collect();
    let needs_passkey = method.is_approved_passkey() && !lost.has_fresh_key;
    let (is_removable, hint) = if needs_passkey && !others.iter().any(|other| other.is_approved_passkey()) {
        (false, Some(t!("lost-remove", "help-desk", contact = contact)))
    } else if others.is_empty() {
        (false, Some(t!("lost-remove", "add-first")))
    } else {
        (true, needs_passkey.then(|| t!("lost-remove", "other-key", contact = contact)))
    };

    let synced = (method.authenticator == Authenticator::Synced).then(|| t!("lost-remove", "synced"));
    let hints = synced.into_iter().chain(hint).map(|hint| view! { <p class="item-hint">{hint}</p> });

    view! {
        <li class="item">
            {method.label(now)}
            {hints.collect_view()}
            {is_removable.then(|| view! { <div class="item-actions">{method.remove_link()}</div> })}
        </li>
    }
    .into_any()
}
