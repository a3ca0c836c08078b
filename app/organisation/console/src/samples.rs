//! The console's pages with fixture data.

use std::sync::Arc;
use std::time::Duration;

use postern_admin::checks::{Check, CheckReport, Severity};
use postern_admin::status_api::HealthyProcess;
use postern_admin::{AccountSummary, ApiKeyStatus, ApiKeyView, GroupView, MailStatus, NamedPerson};
use postern_core::model::{
    AdminToken, AdminTokenValue, AppPasswordValue, DisplayAddress, EmailAddress, Permission, Role,
};
use postern_core::port::{MailServer, StoreStatus};
use postern_directory::{LinkStatus, LinkView};
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_identity::settings::Settings;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::samples::{Samples, at};

use super::guides::{self, Guide};
use super::health::Health;
use super::{
    Frame, Totals, admin_tokens, api_keys, applications, audit, directory, groups, hardware_tokens, no_access,
    overview, people, person, settings,
};
use crate::prelude::*;

pub fn samples(samples: &mut Samples, factors: &FactorCatalog) {
    applications::samples(samples);
    overview::samples::samples(samples);
    people::samples::samples(samples);
    groups::samples::samples(samples);
    directory::samples::samples(samples);
    hardware_tokens::samples::samples(samples);
    api_keys::samples::samples(samples);
    admin_token_samples(samples);
    no_access_samples(samples);
    settings_samples(samples, &frame(paths::SETTINGS, Role::Administrator));
    guide_sample(samples, frame(paths::GUIDES, Role::Auditor));
    audit::samples(samples, &frame(paths::AUDIT, Role::Auditor));
    person::samples(samples, factors);
}

pub(super) fn frame(page: Page, role: Role) -> Frame {
    Frame {
        page,
        permissions: role.permissions().into(),
        flash: FlashMessage::default(),
        now: at(),
        role: Some(role),
        totals: Totals { people: 52, groups: 3, applications: 2 },
        has_directory: false,
        process: Arc::new(HealthyProcess),
        has_mfa_api: page.path().starts_with(paths::API_KEYS.path()),
    }
}

/// Adds samples of the console's pages, whose names start with `prefix`.
pub(super) struct Pages<'a> {
    pub samples: &'a mut Samples,
    pub prefix: &'a str,
}

impl Pages<'_> {
    /// Adds a page as an administrator sees it.
    pub(super) fn add(&mut self, name: &str, page: Page, view: &dyn Fn(Frame) -> AnyView) {
        self.add_as(Role::Administrator, name, page, view);
    }

    pub(super) fn add_as(&mut self, role: Role, name: &str, page: Page, view: &dyn Fn(Frame) -> AnyView) {
        self.samples.add(format!("{}{name}", self.prefix), page, || view(frame(page, role)));
    }
}

fn guide_sample(samples: &mut Samples, frame: Frame) {
    let text = "# Back up\n\n## Steps\n\n1. [Set](configure.md) `backup.dir`.";
    let guide = Guide::render("operate/back-up", text).expect("the text has a title");
    samples.add("console-guide", paths::GUIDES, || guides::view(frame, guide));
}

fn admin_token_samples(samples: &mut Samples) {
    let value = AdminTokenValue(AppPasswordValue::new([1; 16].into(), [2; 16].into(), [3; 16]));
    let now = at();
    let token = |name: &str, expires_at| {
        AdminToken::new(&value, name.to_owned(), vec![Permission::ReadAuditLog], [4; 16].into(), now..expires_at)
    };
    let valid = token("Reports", now + Duration::from_hours(48));
    let tokens = vec![valid.clone(), token("Old script", now)];

    let mut pages = Pages { samples, prefix: "console-api-" };
    for (name, tokens) in [("tokens", Some(tokens)), ("tokens-empty", Some(Vec::new())), ("tokens-demo", None)] {
        pages.add(name, Page::ADMIN_TOKENS, &|frame| admin_tokens::list_view(frame, tokens.clone()));
    }
    pages.add("token-new", paths::NEW_ADMIN_TOKEN, &admin_tokens::new_view);
    pages.add("token-created", paths::NEW_ADMIN_TOKEN, &|frame| {
        admin_tokens::created_view(frame, value.to_text().expose().clone())
    });
    pages.add("token-revoke", paths::REVOKE_ADMIN_TOKEN, &|frame| admin_tokens::revoke_view(frame, &valid));
}

fn no_access_samples(samples: &mut Samples) {
    let keys = || vec![("YubiKey".into(), "1A2B-3C4D".into())];
    samples.add("admin-key-needed", Page::ADMIN, || no_access::key_needed_view(keys(), None));
    samples.add("admin-no-role", Page::ADMIN, || no_access::no_role_view(None));
    samples.add("admin-demo", Page::ADMIN, || no_access::no_role_view(Some(postern_web::ui::path::OPEN_DEMO_CONSOLE)));
    samples.add("admin-forbidden", paths::AUDIT, || {
        no_access::refused_view(frame(paths::AUDIT, Role::HelpDesk), message!("admin-no-access", contact = contact()))
    });
}

fn settings_samples(samples: &mut Samples, frame: &Frame) {
    let earlier = Some(frame.now - Duration::from_mins(4));
    let used = || Health { mail: MailStatus { last_sent_at: earlier, tested_at: earlier }, ..healthy() };
    let failure = "mail server mail.example.org:465 (smtp.url) timed out after 20 s".to_owned();
    let mail_down = Health { checks: failing(&[Check::Mail]), mail_failure: Some(failure), ..used() };
    let demo = Health { mail_server: None, ..used() };
    let store = StoreStatus { is_shared: true, version: Some("7.0.15".to_owned()), is_up: true };
    for (name, health) in [("", used()), ("-mail-down", mail_down), ("-demo", demo)] {
        samples.add(format!("admin-settings{name}"), frame.page, || {
            settings::view(frame.clone(), &Settings::default(), &health, &store, "ada@example.org", false)
        });
    }
}

pub(super) fn failing(checks: &[Check]) -> CheckReport {
    checks.iter().map(|check| check.finding(Severity::Problem, "")).collect()
}

pub(super) fn healthy() -> Health {
    let server = MailServer { address: "mail.example.org:465".to_owned(), sender: "mfa@example.org".to_owned() };
    Health {
        checks: CheckReport::default(),
        mail_server: Some(server),
        mail_failure: None,
        mail: MailStatus::default(),
    }
}

pub(super) fn address(mailbox: &str) -> DisplayAddress {
    (&format!("{mailbox}@example.org").parse::<EmailAddress>().expect("an address")).into()
}

pub(super) fn ada() -> NamedPerson {
    NamedPerson {
        id: [1; 16].into(),
        display_name: Some("Ada Lovelace".into()),
        user_name: "ada".into(),
        is_invited: false,
    }
}

pub(super) fn group(name: &str, members: usize) -> GroupView {
    GroupView {
        id: name.into(),
        name: name.into(),
        description: None,
        members,
        applications: Vec::new(),
        directory_dn: None,
    }
}

/// Returns the entry of somebody whose name and group `staff` are from the directory.
pub(super) fn link() -> LinkView {
    LinkView {
        entry_id: "6f1c2a54-8d0e-4b7a-9c35-1e2f3a4b5c6d".into(),
        dn: "uid=bruno,ou=people,dc=example,dc=org".into(),
        status: LinkStatus::Enabled,
        sets_name: true,
        login_name: Some("bkeller".into()),
        groups: vec!["staff".parse().expect("a group")],
        proposed_address: None,
    }
}

pub(super) fn api_key() -> ApiKeyView {
    ApiKeyView {
        handle: "handle".into(),
        prefix: "bbef497b".into(),
        name: Some("Shop".into()),
        owner: "bruno@example.org".into(),
        account: Some([2; 16].into()),
        status: ApiKeyStatus::Active,
        is_handed_over: false,
        users: 1_284,
        email_permission: None,
        emails_today: 0,
        last_used_at: Some(at()),
    }
}

pub(super) fn summary() -> AccountSummary {
    AccountSummary {
        id: "AQEBAQEBAQEBAQEBAQEBAQ".into(),
        user_name: "ada".into(),
        state: LifecycleState::Active,
        status: AccountStatus::Active,
        display_name: Some("Ada Lovelace".into()),
        address: address("ada"),
        created_at: at().rfc3339(),
        last_used_at: Some(at().rfc3339()),
        disabled_at: None,
        directory: None,
        has_unsent_invitation: false,
        ends_at: None,
        role: Some(Role::Auditor),
        factors: vec!["totp".into()],
        sessions: 1,
        app_passwords: 0,
        groups: vec!["staff".parse().expect("a group")],
        last_email: None,
    }
}
