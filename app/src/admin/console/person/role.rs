//! Gives a person a role, and approves their keys. Both take a fingerprint, which no page of the console shows.

use postern_core::model::Permission::{ManageRoles, SupportAccounts};
use postern_core::model::Role;

use super::subject::{Subject, changed, is_key, name_of, summarize};
use crate::admin::console::components::{Fieldset, Form, Panel, RadioCard};
use crate::admin::console::{Frame, authorize, load};
use crate::admin::operation::parse;
use crate::admin::{AdminService, Result};
use crate::i18n;
use crate::ui::prelude::*;

const ROLE_PAGE: Page = Page::AdminPersonRole;
const KEY_PAGE: Page = Page::AdminPersonKey;

pub fn routes() -> Routes {
    Routes::new()
        .page(ROLE_PAGE, || load(ROLE_PAGE, load_role_page))
        .form::<GrantRole>(ROLE_PAGE, &[field!(GrantRole.id), field!(GrantRole.role), field!(GrantRole.fingerprint)])
        .with_summary(summarize_role)
        .page(KEY_PAGE, || load(KEY_PAGE, load_key_page))
        .form::<ApprovePersonKey>(KEY_PAGE, &[field!(ApprovePersonKey.id), field!(ApprovePersonKey.fingerprint)])
        .with_summary(summarize_key)
}

async fn load_role_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let subject = Subject::load_to_change(&admin, frame, ManageRoles).await?;
    Ok(subject.reply(role_view(&subject)))
}

pub fn role_view(subject: &Subject) -> AnyView {
    let name = field!(GrantRole.role);
    let current = subject.account().role;
    let chosen = subject.entered(GrantRole::PATH, name, current.map(Role::name).unwrap_or_default());
    let cards = [
        (Role::HelpDesk, t!("console-person-role", "help-desk")),
        (Role::Auditor, t!("console-person-role", "auditor")),
        (Role::Administrator, t!("console-person-role", "administrator")),
    ]
    .map(|(role, hint)| {
        let checked = chosen == role.name();
        view! { <RadioCard name value=role.name() label=i18n::role(role) hints=vec![hint] checked /> }.into_any()
    });
    let replacement = current.map(|_| view! { <p>{t!("console-person-grant-role", "replaces")}</p> });
    let name = field!(GrantRole.fingerprint);
    let value = subject.entered(GrantRole::PATH, name, "");
    let label = t!("console-person-grant-role", "key");
    let hint = t!("console-person-grant-role", "hint");
    let hidden = subject.id_field();
    let cancel = subject.back();
    let content = view! {
        <Panel is_narrow=true is_padded=true>
            <Form action=GrantRole::PATH hidden label=t!("console-person-grant-role") cancel>
                <Fieldset legend=t!("console-person-role")>{cards}</Fieldset>
                <TextField name label value hint mono=true presence=Presence::Optional autocomplete="off" />
                {replacement}
            </Form>
        </Panel>
    };
    subject.subpage(role_label(subject), content.into_any())
}

pub fn role_label(subject: &Subject) -> String {
    match subject.account().role {
        Some(_) => t!("console-person-grant-role", "change"),
        None => t!("console-person-grant-role"),
    }
}

#[server(prefix = "/forms", endpoint = "admin/person/role", protocol = HtmlForm)]
async fn grant_role(id: Input, role: Input, fingerprint: Input) -> UiResult {
    let admin = authorize().await?;
    admin.require(ManageRoles)?;
    let account = admin.account(&id.text()).await?;
    let role = parse(role.text(), "role")?;
    admin.grant_role(&id.text(), role, fingerprint.optional()).await?;
    let report = t!("console-person-grant-role", "done", name = name_of(&account), role = i18n::role(role));
    Ok(changed(&account, report))
}

async fn summarize_role(form: GrantRole) -> UiResult<ActionSummary> {
    let (summary, _) = summarize(&form.id, t!("console-person-grant-role")).await?;
    Ok(summary
        .detail(t!("console-person-role"), i18n::role(parse(form.role.text(), "role")?))
        .detail(t!("admin-fingerprint"), form.fingerprint.text()))
}

/// Returns whether the operator may approve a key, and the person has one that would gain by it.
pub fn offers_approval(subject: &Subject) -> bool {
    let has_role = subject.account().role.is_some();
    let mut keys = subject.account().factors.iter().filter(|factor| is_key(factor));
    subject.may(SupportAccounts)
        && keys.any(|key| key.needs_approval || key.suspended || (has_role && !key.confirmed_for_role))
}

async fn load_key_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let subject = Subject::load_to_change(&admin, frame, SupportAccounts).await?;
    Ok(subject.reply(key_view(&subject)))
}

pub fn key_view(subject: &Subject) -> AnyView {
    let name = field!(ApprovePersonKey.fingerprint);
    let value = subject.entered(ApprovePersonKey::PATH, name, "");
    let refused = subject.is_refused(ApprovePersonKey::PATH);
    let text = match subject.account().role {
        Some(_) => t!("console-person-approve-key", "with-role"),
        None => t!("console-person-approve-key", "text"),
    };
    let hint = t!("console-person-approve-key", "hint", name = subject.name());
    let hidden = subject.id_field();
    let cancel = subject.back();
    let content = view! {
        <Panel is_narrow=true is_padded=true>
            <Form action=ApprovePersonKey::PATH hidden label=t!("console-person-approve-key") cancel>
                <p>{text}</p>
                <TextField name label=t!("admin-fingerprint") value hint refused mono=true autocomplete="off" />
            </Form>
        </Panel>
    };
    subject.subpage(t!("console-person-approve-key"), content.into_any())
}

#[server(prefix = "/forms", endpoint = "admin/person/approve-key", protocol = HtmlForm)]
async fn approve_person_key(id: Input, fingerprint: Input) -> UiResult {
    let admin = authorize().await?;
    let account = admin.account(&id.text()).await?;
    admin.approve_key(&id.text(), fingerprint.text().trim()).await?;
    Ok(changed(&account, t!("console-person-approve-key", "done", name = name_of(&account))))
}

async fn summarize_key(form: ApprovePersonKey) -> UiResult<ActionSummary> {
    let (summary, _) = summarize(&form.id, t!("console-person-approve-key")).await?;
    Ok(summary.detail(t!("admin-fingerprint"), form.fingerprint.text()))
}
