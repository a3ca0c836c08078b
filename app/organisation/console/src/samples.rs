//! The console's pages with fixture data.

use std::time::Duration;

use postern_admin::checks::Check;
use postern_core::factor::passkey;
use postern_core::model::{AdminToken, AdminTokenValue, Permission, Role};
use postern_core::model::{FactorRecord, PasskeyError, Secret};
use postern_core::port::StoreStatus;
use postern_identity::settings::Settings;
use postern_management::MailStatus;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::samples::{Samples, at};

use super::console_passkey::{ConsolePasskeyCard, Step};
use super::guides::{self, Guide};
use super::health::Health;
use super::sample_data::{Pages, failing, frame, healthy};
use super::{
    Frame, admin_tokens, api_keys, applications, audit, directory, groups, hardware_tokens, no_access, overview,
    people, person, settings,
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
    console_passkey_samples(samples);
    no_access_samples(samples);
    settings_samples(samples, &frame(paths::SETTINGS, Role::Administrator));
    guide_sample(samples, frame(paths::GUIDES, Role::Auditor));
    audit::samples(samples, &frame(paths::AUDIT, Role::Auditor));
    person::samples(samples, factors);
}

fn console_passkey_samples(samples: &mut Samples) {
    let state = Secret::new(Vec::new());
    let key = FactorRecord::confirmed([1; 16].into(), passkey::KIND, "The spare key".to_owned(), state, at());

    for (name, step, refusal) in [
        ("verify", Step::Verify, None),
        ("ask-operator", Step::AskAdmin, None),
        ("approve", Step::Approve, None),
        ("confirm", Step::Confirm, None),
        ("other-key", Step::Confirm, Some(Refusal::BadAssertion(PasskeyError::UnknownKey))),
        ("done", Step::Done, None),
    ] {
        let approval_code = Some("1A2B-3C4D-5E6F-7A8B-9C0D".to_owned());
        let console_passkeys = vec!["The blue key".to_owned()];
        let card = ConsolePasskeyCard { step, key: key.clone(), approval_code, console_passkeys, refusal };
        samples.add(format!("console-passkey-{name}"), Page::CONSOLE_PASSKEY, || {
            card.view("http://localhost:3000".to_owned(), at())
        });
    }
}

fn guide_sample(samples: &mut Samples, frame: Frame) {
    let text = "# Back up\n\n## Steps\n\n1. [Set](configure.md) `backup.dir`.";
    let guide = Guide::render("operate/back-up", text).expect("the text has a title");
    samples.add("console-guide", paths::GUIDES, || guides::view(frame, guide));
}

fn admin_token_samples(samples: &mut Samples) {
    let value = AdminTokenValue::new([1; 16].into(), [2; 16].into(), [3; 16]);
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
