//! The console's pages with fixture data.

use std::time::Duration;

use postern_core::model::{DisplayAddress, EmailAddress, Permission, Role};

use super::account::Person;
use super::{
    Frame, NoAccessPage, account, accounts, api_tokens, applications, audit, hardware_tokens, invitations, overview,
};
use crate::admin::audit::Statistics;
use crate::admin::{
    AccountPage, AccountQuery, AccountState, AccountSummary, AccountView, AdminRefusal, AdminTokenView,
    ApplicationCredentials, ApplicationView, AuditQuery, ConnectionKind, Diagnosis, FactorView, HardwareTokenView,
    Invitation, Reason, RefusalView, SessionView,
};
use crate::applications::{AccessVerdict, ApplicationFields, ApplicationVerdict, Source, Warning};
use crate::audit::{AuditRecord, DailyCounts};
use crate::import::{FileProblem, invalid};
use crate::ui::prelude::*;
use crate::ui::samples::{Samples, at};
use crate::users::Coverage;
use postern_core::engine::Paged;

pub fn samples(samples: &mut Samples) {
    let frame = |page, role: Role| Frame {
        page,
        permissions: role.permissions().into(),
        flash: FlashMessage::default(),
        now: at(),
    };
    let mut add = |name: &str, page, view: &dyn Fn(Frame) -> AnyView| {
        samples.add(format!("admin-{name}"), page, || view(frame(page, Role::Administrator)));
    };
    let day = |ago: u64| (at() - Duration::from_hours(24 * ago), DailyCounts { sign_ins: 3 * ago, failures: ago % 2 });
    let coverage = Coverage { with_key: 21, with_code: 14, not_enrolled: 4, disabled: 1 };
    let statistics = Statistics { days: (0..3).rev().map(day).collect(), coverage };
    add("overview", Page::Admin, &|frame| overview::view(&frame, &statistics, true, false));
    let query = AccountQuery::default();
    let catalog = crate::factors::built_in(1);
    add("accounts", Page::AdminAccounts, &|frame| {
        let Paged { items, next } = first_page(summary());
        accounts::view(&frame, &query, AccountPage { items, next, total: 52 }, &catalog)
    });
    add("account", Page::AdminAccount, &|frame| account::view(&frame, person()));
    add("account-read-only", Page::AdminAccount, &|frame| {
        account::view(&Frame { permissions: vec![Permission::ReadAccounts], ..frame }, person())
    });
    add("invitations", Page::AdminInvitations, &|frame| {
        let flash = AdminRefusal::from(vec![FileProblem::new("7", invalid("address"))]).into();
        let display_name = None;
        let user_name = "ada".to_owned();
        let groups = Vec::new();
        let until = at().rfc3339();
        let invitation = Invitation {
            address: address(),
            display_name,
            user_name,
            groups,
            created_groups: Vec::new(),
            until,
            expired: true,
        };
        invitations::view(&Frame { flash, ..frame }, first_page(invitation))
    });
    add("hardware-tokens", Page::AdminHardwareTokens, &|frame| {
        let token = HardwareTokenView {
            serial: "TK0001".into(),
            kind: "totp".into(),
            user: Some("ada".into()),
            confirmed: false,
        };
        hardware_tokens::view(&frame, first_page(token))
    });
    add("applications", Page::AdminApplications, &|frame| {
        applications::list_view(&frame, vec![application().application])
    });
    add("application", Page::AdminApplication, &|frame| applications::details_view(&frame, application()));
    add("application-read-only", Page::AdminApplication, &|frame| {
        applications::details_view(&Frame { permissions: vec![Permission::ReadAccounts], ..frame }, application())
    });
    add("application-behind-proxy", Page::AdminApplication, &|frame| {
        let details = application();
        let settings = ApplicationFields { hosts: Some(vec!["wiki.example.org".into()]), ..Default::default() };
        let connection = ConnectionKind::ReverseProxy;
        let application = ApplicationView { client_id: None, connection, settings, ..details.application.clone() };
        applications::details_view(&frame, applications::Details { application, ..details })
    });
    add("application-credentials", Page::AdminApplications, &|_| {
        applications::credentials_view(ApplicationCredentials {
            id: "3f".repeat(16),
            issuer: Some(application().issuer),
            client_id: Some("3f".repeat(16)),
            client_secret: Some("9f".repeat(32).into()),
            warnings: Vec::new(),
        })
    });
    add("audit", Page::AdminAudit, &|frame| audit::view(&frame, &AuditQuery::default(), first_page(event())));
    add("api-tokens", Page::AdminApiTokens, &|frame| api_tokens::view(&frame, Some(&[])));
    add("key-needed", Page::Admin, &|_| {
        view! { <NoAccessPage keys=Some(vec![("YubiKey".into(), "1A2B-3C4D".into())]) is_demo=false /> }.into_any()
    });
    add("demo", Page::Admin, &|_| view! { <NoAccessPage keys=None is_demo=true /> }.into_any());
}

fn application() -> applications::Details {
    let settings = ApplicationFields {
        name: Some("Wiki".into()),
        who: Some(vec!["everyone".into()]),
        level: Some(2),
        public: Some(false),
        redirect_uris: Some(vec!["https://wiki.example.org/callback".into()]),
        ..ApplicationFields::default()
    };
    applications::Details {
        issuer: "https://mfa.example.org".into(),
        application: ApplicationView {
            id: "3f".repeat(16),
            name: "Wiki".into(),
            client_id: Some("3f".repeat(16)),
            connection: ConnectionKind::OpenId,
            source: Source::Store,
            level: 2,
            last_request_at: Some(at().rfc3339()),
            warnings: vec![Warning::AdmitsStrangers],
            settings,
        },
        refusals: vec![RefusalView {
            at: at().rfc3339(),
            account: None,
            error: "invalid_request".into(),
            description: "redirect_uri is not registered for this application".into(),
            value: Some("https://wiki.example.org/".into()),
        }],
        account: "ada".into(),
        preview: Some((AccessVerdict::Allowed { level: 2 }, [("name".into(), "Ada".into())].into_iter().collect())),
    }
}

fn first_page<T>(item: T) -> Paged<T> {
    Paged { items: vec![item], next: Some("cursor".to_owned()) }
}

fn address() -> DisplayAddress {
    (&"ada@example.org".parse::<EmailAddress>().expect("an address")).into()
}

fn summary() -> AccountSummary {
    AccountSummary {
        id: "AQEBAQEBAQEBAQEBAQEBAQ".into(),
        user_name: "ada".into(),
        state: AccountState::Active,
        display_name: Some("Ada Lovelace".into()),
        address: address(),
        created_at: at().rfc3339(),
        last_used_at: Some(at().rfc3339()),
        disabled_at: None,
        role: Some(Role::Auditor),
        factors: vec!["totp".into()],
        sessions: 1,
        app_passwords: 0,
        groups: vec!["staff".parse().expect("a group")],
    }
}

fn event() -> AuditRecord {
    AuditRecord {
        time: at().rfc3339(),
        action: "application.opened".into(),
        actor_type: "session".into(),
        actor: Some("ada".into()),
        actor_id: Some(summary().id),
        application: Some("wiki.example.org".into()),
        level: Some(2),
        count: 3,
        ..AuditRecord::default()
    }
}

fn person() -> Person {
    let AccountSummary { id, user_name, display_name, role, groups, .. } = summary();
    let now = || at().rfc3339();
    let key = FactorView {
        id: id.clone(),
        kind: "security-key".into(),
        name: "Laptop".into(),
        provider: Some("Windows Hello".into()),
        added_at: now(),
        last_used_at: None,
        left: None,
        fingerprint: None,
        needs_approval: true,
        confirmed_for_role: false,
        suspended: false,
    };
    let account = AccountView {
        id,
        user_name,
        state: AccountState::Active,
        display_name,
        address: address(),
        former_addresses: vec!["byron@example.org".into()],
        created_at: now(),
        last_used_at: Some(now()),
        disabled_at: None,
        role,
        groups,
        factors: vec![key],
        unconfirmed_tokens: vec!["TK0001".into()],
        sessions: vec![SessionView {
            browser: "Firefox".into(),
            network: "192.0.2.7".into(),
            begun_at: now(),
            last_seen_at: now(),
        }],
        devices: Vec::new(),
        app_passwords: 0,
        admin_tokens: vec![AdminTokenView {
            id: summary().id,
            name: "Reports".into(),
            scopes: vec!["audit:read".into()],
            expires_at: now(),
        }],
        activity: Vec::new(),
        older_events: 0,
    };
    let access = AccessVerdict::LevelTooLow { level: 3, reachable: 2 };
    let applications = vec![ApplicationVerdict {
        name: "wiki.example.org".into(),
        description: None,
        url: String::new(),
        access,
        needs_factor_by: None,
    }];
    let reasons = vec![Reason::FactorBlocked { factor: "totp".into() }, Reason::ApprovedKeyNeeded];
    let checked = Some(("git.example.org".into(), AccessVerdict::Allowed { level: 2 }));
    Person {
        account,
        diagnosis: Diagnosis { address: address(), reasons, applications },
        checked,
        events: vec![event()],
    }
}
