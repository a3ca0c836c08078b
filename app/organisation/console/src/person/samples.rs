//! The pages about a person, with fixture data.

use postern_admin::{
    AccountAction, AccountView, AdminTokenView, DisabledBy, FactorView, Findings, IssuedRecoveryLink, Losses, Person,
    Reason, SignInMethod,
};
use postern_applications::{AccessVerdict, ApplicationAccess};
use postern_applications::{LinkStatus, LinkView};
use postern_core::factor::{email_code, passkey, recovery_codes, totp};
use postern_core::model::{BrowserName, Event, EventKind, EventSource, Role, Secret};
use postern_identity::Device;
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_management::GroupView;
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::samples::{Samples, at};

use super::applications::CheckedUrl;
use super::context::PersonContext;
use super::page::{self, Tab};
use super::{confirm, details, end_date, groups, key, recovery, role};
use crate::prelude::*;
use crate::sample_data::{address, frame, group, link};

pub fn samples(samples: &mut Samples, catalog: &FactorCatalog) {
    let mut add =
        |name: &str, page: Page, role: Role, person: fn() -> Person, view: &dyn Fn(&PersonContext) -> AnyView| {
            samples.add(format!("admin-person{name}"), page, || {
                view(&PersonContext { frame: frame(page, role), person: person(), groups: groups_of_bruno() })
            });
        };
    let overview = |context: &PersonContext| page::view(context, Tab::Overview, catalog);

    add("", paths::PERSON, Role::Administrator, bruno, &overview);
    add("-read-only", paths::PERSON, Role::Auditor, bruno, &overview);
    add("-locked", paths::PERSON, Role::Administrator, locked_admin, &overview);
    add("-invited", paths::PERSON, Role::Administrator, invited, &overview);

    add("-synced", paths::PERSON, Role::Administrator, synced, &overview);
    add("-joiner", paths::PERSON, Role::Administrator, joiner, &overview);
    add("-leaver", paths::PERSON, Role::Administrator, leaver, &overview);
    add("-synced-details", paths::PERSON_DETAILS, Role::Administrator, synced, &|it| details::view(it).view);
    add("-synced-groups", paths::PERSON_GROUPS, Role::Administrator, synced, &|it| {
        groups::view(it, groups_of_bruno()).view
    });
    for (name, action, item) in [
        ("-synced-address", AccountAction::ConfirmAddress, "bruno.keller@example.org"),
        ("-synced-unlink", AccountAction::Unlink, ""),
        ("-synced-delete", AccountAction::Delete, ""),
    ] {
        add(name, paths::PERSON_CONFIRM, Role::Administrator, synced, &|it| {
            confirm::view(it, action, item, &[]).expect(name).view
        });
    }

    add("-applications", paths::PERSON, Role::HelpDesk, bruno, &|context| {
        let checked = CheckedUrl { url: "shop.example.org".into(), verdict: Some(AccessVerdict::NoRule) };
        page::view(context, Tab::Applications(checked), catalog)
    });
    add("-devices", paths::PERSON, Role::Administrator, locked_admin, &|it| page::view(it, Tab::Devices, catalog));
    add("-activity", paths::PERSON, Role::Administrator, bruno, &|it| page::view(it, Tab::Activity, catalog));
    for (name, action, item) in
        [("-remove-factor", AccountAction::RemoveFactor, "app"), ("-disable", AccountAction::Disable, "")]
    {
        add(name, paths::PERSON_CONFIRM, Role::HelpDesk, bruno, &|it| {
            let key = (action == AccountAction::Disable).then(crate::sample_data::api_key);
            confirm::view(it, action, item, key.as_slice()).expect(name).view
        });
    }

    add("-remove-vault-key", paths::PERSON_CONFIRM, Role::Administrator, locked_admin, &|it| {
        confirm::view(it, AccountAction::RemoveFactor, "key", &[]).expect("a question").view
    });

    add("-recovery", paths::PERSON_RECOVERY, Role::HelpDesk, bruno, &|it| recovery::view(it).view);
    add("-recovery-link", paths::PERSON_RECOVERY, Role::HelpDesk, bruno, &|context| {
        let link = IssuedRecoveryLink {
            url: Secret::new("http://localhost:3000/recover#ticket=AAAA".to_owned()),
            code: Secret::new("6337 4607 4317 6821 1455".to_owned()),
            expires_at: String::new(),
        };
        recovery::link_view(context, &link, &["app".into()]).view
    });
    add("-details", paths::PERSON_DETAILS, Role::Administrator, bruno, &|it| details::view(it).view);
    add("-groups", paths::PERSON_GROUPS, Role::Administrator, bruno, &|it| groups::view(it, groups_of_bruno()).view);
    add("-ended", paths::PERSON, Role::Administrator, former_contractor, &overview);
    add("-end-date", paths::PERSON_END_DATE, Role::Administrator, former_contractor, &|it| end_date::view(it).view);
    add("-role", paths::PERSON_ROLE, Role::Administrator, locked_admin, &|it| role::view(it).view);
    add("-key", paths::PERSON_KEY, Role::Administrator, locked_admin, &|it| key::view(it).view);
}

fn factor(id: &str, kind: &str, name: &str) -> FactorView {
    FactorView {
        id: id.into(),
        kind: kind.into(),
        name: name.into(),
        provider: None,
        added_at: at().rfc3339(),
        added_in: Some(BrowserName { browser: Some("Firefox".into()), system: Some("Linux".into()) }),
        last_used_at: Some(at().rfc3339()),
        last_used_in: Some(BrowserName { browser: Some("Safari".into()), system: Some("iPhone".into()) }),
        left: None,
        approval_code: None,
        needs_approval: false,
        confirmed_for_role: false,
        suspended: false,
        opens_vault: false,
    }
}

fn account() -> AccountView {
    let codes = FactorView { left: Some(10), ..factor("codes", recovery_codes::KIND.as_str(), "Recovery codes") };
    AccountView {
        id: "AQEBAQEBAQEBAQEBAQEBAQ".into(),
        user_name: "bruno".into(),
        state: LifecycleState::Active,
        status: AccountStatus::Active,
        display_name: Some("Bruno Keller".into()),
        address: address("bruno"),
        former_addresses: vec!["keller@example.org".into()],
        created_at: at().rfc3339(),
        last_used_at: Some(at().rfc3339()),
        disabled_at: None,
        disabled_by: Vec::new(),
        directory: None,
        has_unsent_invitation: false,
        ends_at: None,
        role: None,
        groups: vec!["staff".parse().expect("a group")],
        factors: vec![factor("app", totp::KIND.as_str(), "Authenticator app"), codes],
        unconfirmed_tokens: Vec::new(),
        sessions: Vec::new(),
        devices: Vec::new(),
        app_passwords: 0,
        locked_applications: Vec::new(),
        admin_tokens: Vec::new(),
        activity: Vec::new(),
        older_events: 0,
        last_email: None,
    }
}

fn bruno() -> Person {
    let application = |name: &str, level, verdict: AccessVerdict| ApplicationAccess {
        id: name.to_lowercase(),
        name: name.into(),
        level,
        admitted_as: "group:staff".parse().ok().filter(|_| verdict.is_entitled()),
        verdict,
        upcoming_level: None,
    };
    let device = Device {
        handle: [2; 16].into(),
        is_program: false,
        browser: BrowserName { browser: Some("Firefox".into()), system: Some("Windows".into()) },
        network: "192.0.2.7".into(),
        last_used_at: at(),
        applications: vec!["Wiki".into()],
    };

    Person {
        account: account(),
        sign_in: Findings {
            methods: vec![SignInMethod::SecondFactor, SignInMethod::RecoveryCode],
            reasons: Vec::new(),
        },
        applications: vec![
            application("Git", 3, AccessVerdict::NotListed { groups: vec!["engineering".into(), "it".into()] }),
            application("Payroll", 3, AccessVerdict::LevelTooLow { level: 3, reachable: 2 }),
            application("Wiki", 2, AccessVerdict::Allowed { level: 2 }),
        ],
        losses: Losses {
            applications: ["Wiki".into()].into(),
            applications_without_logout: ["Wiki".into()].into(),
            groups: ["staff".into()].into(),
        },
        devices: vec![device],
        activity: vec![
            Event::new(at(), EventKind::WrongAnswers, totp::KIND, EventSource::Network("192.0.2.7".into())),
            Event::new(at(), EventKind::Removed, email_code::KIND, EventSource::Admin),
        ],
        token_factors: Vec::new(),
        inviter: None,
        has_administrators_grants: true,
        permissions_to_enable: Vec::new(),
        requires_second_factor: true,
        has_missed_enrolment: false,
        is_own_account: false,
    }
}

fn synced() -> Person {
    let mut person = bruno();
    person.account.directory = Some(LinkView { proposed_address: Some(address("bruno.keller")), ..link() });
    person
}

fn joiner() -> Person {
    let mut person = invited();
    person.account.directory = Some(link());
    person.account.has_unsent_invitation = true;
    person.sign_in.reasons = vec![Reason::InvitationNotSent];
    person.inviter = None;
    person
}

fn former_contractor() -> Person {
    let mut person = bruno();
    person.account.ends_at = Some(at().rfc3339());
    person.sign_in = Findings { methods: Vec::new(), reasons: vec![Reason::Ended { at: at().rfc3339() }] };
    person
}

fn leaver() -> Person {
    let mut person = bruno();
    person.account.directory = Some(LinkView { status: LinkStatus::Missing, ..link() });
    person.account.state = LifecycleState::Disabled;
    person.account.status = AccountStatus::Disabled;
    person.account.disabled_at = Some(at().rfc3339());
    person.account.disabled_by = vec![DisabledBy::Directory];
    person.sign_in = Findings { methods: Vec::new(), reasons: vec![Reason::DisabledByDirectory] };
    person.applications.clear();
    person.devices.clear();
    person
}

fn locked_admin() -> Person {
    let mut person = bruno();
    let key = factor("key", passkey::KIND.as_str(), "Laptop");
    let scopes = vec!["audit:read".into()];
    person.account.factors.push(FactorView {
        provider: Some("Windows Hello".into()),
        needs_approval: true,
        opens_vault: true,
        ..key
    });
    person.account.role = Some(Role::Auditor);
    person.account.app_passwords = 2;
    person.account.locked_applications = vec!["VPN".into()];
    person.account.admin_tokens =
        vec![AdminTokenView { id: "token".into(), name: "Reports".into(), scopes, expires_at: at().rfc3339() }];
    person.sign_in.reasons =
        vec![Reason::FactorBlocked { factor: totp::KIND.to_string() }, Reason::ConsolePasskeyNeeded];
    person
}

fn invited() -> Person {
    let reasons =
        vec![Reason::Invited { until: at().rfc3339() }, Reason::EmailRejected { reply: "550 no such user".into() }];
    let account = AccountView {
        state: LifecycleState::Invited,
        status: AccountStatus::Invited,
        last_used_at: None,
        factors: Vec::new(),
        unconfirmed_tokens: vec!["TK0001".into()],
        ..account()
    };
    Person {
        account,
        sign_in: Findings { methods: Vec::new(), reasons },
        applications: Vec::new(),
        devices: Vec::new(),
        activity: Vec::new(),
        inviter: Some("Ada Okafor".into()),
        ..bruno()
    }
}

fn groups_of_bruno() -> Vec<GroupView> {
    vec![group("staff", 34)]
}
