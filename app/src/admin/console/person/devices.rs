//! Where a person is signed in, and what else acts in their name.

use super::action::PersonAction;
use super::subject::{Subject, in_one_line, quiet_link, section_link};
use crate::account::{device_heading, device_icon};
use crate::admin::AdminTokenView;
use crate::admin::console::components::{Item, Items, Panel};
use crate::i18n::SLOT;
use crate::oidc::Device;
use crate::ui::prelude::*;

/// How many devices the overview lists.
const MAX_IN_OVERVIEW: usize = 2;

pub fn panel(subject: &Subject) -> AnyView {
    list(subject, MAX_IN_OVERVIEW)
}

pub fn tab(subject: &Subject) -> AnyView {
    let account = subject.account();
    let mut rows: Vec<_> = account.admin_tokens.iter().map(token_row).collect();
    if account.app_passwords > 0 {
        let title = t!("console-person-programs", "app-passwords", count = account.app_passwords).into_any();
        rows.push(view! { <Item icon=IconName::Terminal title /> }.into_any());
    }
    let programs =
        (!rows.is_empty()).then(|| view! { <Panel title=t!("console-person-programs")><Items>{rows}</Items></Panel> });
    (list(subject, usize::MAX), programs).into_any()
}

fn list(subject: &Subject, limit: usize) -> AnyView {
    let title = t!("console-person-devices");
    let devices = &subject.person.devices;
    let end = PersonAction::EndSessions.link(subject).map(|link| quiet_link(link.label, link.href));
    let all = (devices.len() > limit).then(|| section_link(t!("console-show-all"), &title, subject.tab_url("devices")));
    let rows: Vec<_> = devices.iter().take(limit).map(|device| device_row(subject, device)).collect();
    let content = if rows.is_empty() {
        view! { <p class="nothing">{t!("console-person-devices", "none")}</p> }.into_any()
    } else {
        view! { <Items>{rows}</Items> }.into_any()
    };
    let actions = (end, all).into_any();
    view! { <Panel title actions>{content}</Panel> }.into_any()
}

fn device_row(subject: &Subject, device: &Device) -> AnyView {
    let name = device_heading(device);
    let sign_out = PersonAction::SignOutDevice.is_offered(subject).then(|| {
        let label = PersonAction::SignOutDevice.label();
        let described = format!("{label}: {name}, {}", device.network);
        let href = PersonAction::SignOutDevice.confirmation_url(subject, &device.handle.to_string());
        view! { <ButtonLink label href described kind=Kind::Outlined /> }
    });
    let applications = (!device.applications.is_empty()).then(|| device.applications.join(", ").into_any());
    let time = view! { <RelativeTime at=device.last_used_at now=subject.frame.now /> };
    let active = embed(&t!("account-last-active", time = SLOT), time);
    let facts = in_one_line(applications.into_iter().chain([active, device.network.clone().into_any()]));
    view! { <Item icon=device_icon(device) title=name.into_any() facts>{sign_out}</Item> }.into_any()
}

fn token_row(token: &AdminTokenView) -> AnyView {
    let title = t!("console-person-programs", "api-token", name = &token.name).into_any();
    let expiry = token.expires_at.parse().ok();
    let expiry = expiry.map(|at| embed(&t!("app-password-valid-until", time = SLOT), view! { <Day at /> }));
    let facts = in_one_line([token.scopes.join(", ").into_any()].into_iter().chain(expiry));
    view! { <Item icon=IconName::Code title facts /> }.into_any()
}
