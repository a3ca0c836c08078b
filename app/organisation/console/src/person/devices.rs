//! Lists the devices on which a person is signed in, and their admin tokens and app passwords.

use postern_admin::{AccountAction, AdminTokenView};
use postern_identity::Device;
use postern_web::ui::activity::{device_heading, device_icon};
use postern_web::ui::prelude::*;

use super::change;
use super::context::PersonContext;
use crate::components::{Item, Items, Panel, in_one_line, item_list, quiet_link, section_link};

/// How many devices the overview lists.
const MAX_IN_OVERVIEW: usize = 2;

pub fn panel(context: &PersonContext) -> AnyView {
    list(context, MAX_IN_OVERVIEW)
}

pub fn tab(context: &PersonContext) -> AnyView {
    let account = context.account();
    let mut rows: Vec<_> = account.admin_tokens.iter().map(token_row).collect();
    if account.app_passwords > 0 {
        let title = t!("console-person-programs", "app-passwords", count = account.app_passwords).into_any();
        rows.push(view! { <Item icon=IconName::Terminal title /> }.into_any());
    }
    let programs =
        (!rows.is_empty()).then(|| view! { <Panel title=t!("console-person-programs")><Items>{rows}</Items></Panel> });
    (list(context, usize::MAX), programs).into_any()
}

fn list(context: &PersonContext, limit: usize) -> AnyView {
    let title = t!("console-person-devices");
    let devices = &context.person.devices;
    let end = change::link(AccountAction::EndSessions, context).map(|link| quiet_link(link.label, link.href));
    let all = (devices.len() > limit).then(|| section_link(t!("console-show-all"), &title, context.tab_url("devices")));
    let rows: Vec<_> = devices.iter().take(limit).map(|device| device_row(context, device)).collect();
    let content = item_list(rows, t!("console-person-devices", "none"));
    let actions = (end, all).into_any();
    view! { <Panel title actions>{content}</Panel> }.into_any()
}

fn device_row(context: &PersonContext, device: &Device) -> AnyView {
    let name = device_heading(device);
    let full_name = format!("{name}, {}", device.network);
    let sign_out = change::item_button(AccountAction::SignOutDevice, context, &device.handle.to_string(), &full_name);
    let applications = (!device.applications.is_empty()).then(|| device.applications.join(", ").into_any());
    let time = view! { <RelativeTime at=device.last_used_at now=context.frame.now /> };
    let active = embed(&t!("account-last-active", time = SLOT), time);
    let stays = device.stays_until.map(|at| embed(&t!("account-stays-signed-in", time = SLOT), view! { <Day at /> }));
    let facts = in_one_line(applications.into_iter().chain([active, device.network.clone().into_any()]).chain(stays));
    view! { <Item icon=device_icon(device) title=name.into_any() facts>{sign_out}</Item> }.into_any()
}

fn token_row(token: &AdminTokenView) -> AnyView {
    let title = t!("console-person-programs", "admin-token", name = &token.name).into_any();
    let expiry = embed(&t!("app-password-valid-until", time = SLOT), view! { <Day at=token.expires_at.time() /> });
    let facts = in_one_line([token.scopes.join(", ").into_any(), expiry]);
    view! { <Item icon=IconName::Code title facts /> }.into_any()
}
