//! App passwords, which let non-browser clients pass forward auth.

use std::time::Duration;

use postern_applications::rules::{
    Access, HostPattern, Member, Method, PathPrefix, Requirement, Rule, Rules, Shortfall,
};
use postern_applications::{ApplicationFields, Declarations, GateSettings};
use postern_core::engine::Result;
use postern_core::factor::totp as app;
use postern_core::model::Target;
use postern_core::model::{AppPasswordId, FactorLevel, Network, Refusal, RequestField};
use postern_identity::Settings;
use postern_sso::forward_auth::{
    AppPasswordRefusal, AppPasswordRequest, ForwardAuth, ForwardAuthRefusal, Identity, ProxiedRequest, UseCaseError,
};
use serde_json::json;

use crate::harness::accounts::{HOUR, MINUTE, STEP_UP_WINDOW, email_account, report, ticket, with_key, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};

pub const WIKI: &str = "https://wiki.example.org/";
const CODE_HOST_URL: &str = "https://code.example.org/";
const GIT: &str = "https://git.example.org/";
const DAY: Duration = Duration::from_hours(24);

fn settings() -> GateSettings {
    let rule = |host: &str, path: Option<&str>, level, max_age, allowed: &str| {
        let allowed = allowed.split_whitespace().map(|allowed| allowed.parse::<Member>().expect(allowed));
        Rule {
            hosts: vec![HostPattern::parse(host).expect(host)],
            paths: path.into_iter().map(|path| PathPrefix::parse(path).expect(path)).collect(),
            methods: Vec::new(),
            access: Access::Restricted(Requirement {
                level,
                max_age,
                members: allowed.collect(),
                allows_app_passwords: level == 3,
                otherwise: None,
            }),
        }
    };
    let rules = Rules::new(vec![
        rule("wiki.example.org", Some("/admin"), 2, None, "everyone"),
        rule("wiki.example.org", Some("/fresh"), 1, Some(STEP_UP_WINDOW), "everyone"),
        rule("wiki.example.org", None, 1, None, "everyone"),
        rule("code.example.org", None, 2, None, "everyone"),
        rule("root.example.org", None, 3, None, "everyone"),
        rule("bank.example.org", None, 1, Some(STEP_UP_WINDOW), "everyone"),
        rule("books.example.org", None, 1, None, "grace@example.org"),
        rule("payroll.apps.example.org", None, 1, None, "group:finance"),
        rule("partners.apps.example.org", None, 1, None, "@example.net"),
        rule("*.lab.apps.example.org", None, 1, None, "group:research"),
        rule("*.apps.example.org", None, 1, None, "everyone"),
    ]);
    GateSettings { rules, ..GateSettings::default() }
}

fn gate(app: &TestApp) -> ForwardAuth {
    app.declare_rules(settings());
    app.portal.organisation.forward_auth.clone()
}

pub const CALENDAR: AppPasswordRequest<'_> =
    AppPasswordRequest { name: "Calendar", hosts: &[], has_highest_level: false, ttl: None };

impl Visitor {
    pub async fn try_create_password(&self, access: AppPasswordRequest<'_>, hosts: &[&str]) -> Result<String> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await?;
        let hosts: Vec<String> = hosts.iter().map(ToString::to_string).collect();
        let access = AppPasswordRequest { hosts: &hosts, ..access };
        Ok(gate(&self.app).create_app_password(&self.signed_in(), &state, access).await?.expose().clone())
    }

    async fn create_password(&self, hosts: &[&str]) -> String {
        self.try_create_password(CALENDAR, hosts).await.done()
    }

    async fn app_passwords(&self) -> Vec<AppPasswordId> {
        let state = self.app.portal.identity.sessions.load_state(&self.context).await.done();
        state.account().expect("an account").organisation.app_passwords.iter().map(|password| password.id).collect()
    }
}

pub async fn send(app: &TestApp, address: &str, password: &str) -> Result<Identity, AppPasswordRefusal> {
    let target = address.parse::<Target>().expect(address);
    let method = Method::get();
    let request = ProxiedRequest {
        target: &target,
        method: &method,
        host_cookies: &[],
        shared_cookies: &[],
        network: Network::LOCAL,
    };
    match gate(app).check_app_password(request, password).await {
        Ok(identity) => Ok(identity),
        Err(UseCaseError::Refused(refusal)) => Err(refusal),
        Err(UseCaseError::InternalError(error)) => panic!("{error}"),
    }
}

#[tokio::test]
async fn app_password_check_costs_one_read_and_one_write_per_minute() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let password = ada.create_password(&["wiki.example.org", "*.apps.example.org"]).await;
    let calls = async |address: &str| {
        let before = app.store.calls();
        let identity = send(&app, address, &password).await.expect("allowed");
        assert_eq!((identity.user, identity.level), (ada.context.session.user.to_string(), 1));
        app.store.calls() - before
    };

    // The first access to each application is audited.
    assert_eq!([calls(WIKI).await, calls("https://a.apps.example.org/x").await], [4, 3]);

    app.advance(MINUTE);
    assert_eq!([calls(WIKI).await, calls(WIKI).await], [2, 1]);

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    let last =
        state.account().and_then(|account| account.organisation.app_passwords[0].last_use.clone()).expect("a use");
    assert_eq!((last.at, last.network), (app.now(), Network::LOCAL.to_string()));

    // The password is not valid for other hosts.
    for address in [CODE_HOST_URL, "https://apps.example.org/", "https://books.example.org/"] {
        let rejected = send(&app, address, &password).await;
        let is_unknown = address.contains("//apps.");
        assert_eq!(rejected.is_err_and(|refusal| refusal == AppPasswordRefusal::Wrong), !is_unknown, "{address}");
    }
}

#[tokio::test]
async fn app_password_meets_level_requirement_but_never_max_age_requirement() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let level_1_password = ada.create_password(&["wiki.example.org"]).await;
    let highest_level_request = AppPasswordRequest { has_highest_level: true, ..CALENDAR };
    let level_2_password = ada.try_create_password(highest_level_request, &["wiki.example.org"]).await.done();
    let unmet = |shortfall| Err(AppPasswordRefusal::ForwardAuth(ForwardAuthRefusal::Session(shortfall)));

    assert_eq!(send(&app, WIKI, &level_1_password).await.map(|identity| identity.level), Ok(1));
    assert_eq!(send(&app, "https://wiki.example.org/admin", &level_1_password).await, unmet(Shortfall::Level(2)));
    assert_eq!(
        send(&app, "https://wiki.example.org/admin", &level_2_password).await.map(|identity| identity.level),
        Ok(2)
    );
    assert_eq!(
        send(&app, "https://wiki.example.org/fresh", &level_2_password).await,
        unmet(Shortfall::Fresh(FactorLevel::Code))
    );
}

#[tokio::test]
async fn app_password_is_limited_to_hosts_the_session_can_access() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let offered = async || {
        let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
        gate(&app).offered_hosts(&state).into_iter().map(|offered| offered.host).collect::<Vec<_>>()
    };

    assert_eq!(offered().await, ["wiki.example.org", "*.apps.example.org"]);

    ada.enrol_totp().await;
    assert_eq!(offered().await, ["wiki.example.org", "code.example.org", "*.apps.example.org"]);

    let invalid_host = Refusal::BadSetting(RequestField::Host);
    for hosts in [&[][..], &["root.example.org"], &["wiki.example.org", "books.example.org"], &["a.apps.example.org"]] {
        assert_eq!(ada.try_create_password(CALENDAR, hosts).await.refusal(), invalid_host, "{hosts:?}");
    }

    let unnamed = AppPasswordRequest { name: " ", ..CALENDAR };
    let refusal = ada.try_create_password(unnamed, &["wiki.example.org"]).await.refusal();
    assert_eq!(refusal, Refusal::BadSetting(RequestField::BlankName));
}

#[tokio::test]
async fn wildcard_app_password_gains_no_host_when_its_owner_joins_a_group() {
    const PAYROLL: &str = "https://payroll.apps.example.org/";
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let admin = &app.portal.organisation.management;
    let finance = "finance".parse().expect("a group");
    let earlier = ada.create_password(&["*.apps.example.org"]).await;
    admin.groups().add_member(&ADA, &finance).await.done();
    let later = ada.create_password(&["*.apps.example.org"]).await;

    admin.groups().add_member(&ADA, &"research".parse().expect("a group")).await.done();
    for address in [PAYROLL, "https://a.lab.apps.example.org/"] {
        assert_eq!(send(&app, address, &earlier).await, Err(AppPasswordRefusal::Wrong), "{address}");
    }

    send(&app, "https://a.apps.example.org/", &earlier).await.expect("a host that it could always open");
    send(&app, PAYROLL, &later).await.expect("a host that it could always open");
    admin.groups().remove_member(&ADA, &finance).await.done();
    let not_listed = AppPasswordRefusal::ForwardAuth(ForwardAuthRefusal::Session(Shortfall::Account));
    assert_eq!(send(&app, PAYROLL, &later).await, Err(not_listed));
}

#[tokio::test]
async fn wildcard_app_password_gains_no_host_when_its_owner_changes_address() {
    const PARTNERS: &str = "https://partners.apps.example.org/";
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let earlier = ada.create_password(&["*.apps.example.org"]).await;
    ada.change_address("ada@example.net").await;
    let later = ada.create_password(&["*.apps.example.org"]).await;

    assert_eq!(send(&app, PARTNERS, &earlier).await, Err(AppPasswordRefusal::Wrong));
    send(&app, PARTNERS, &later).await.expect("a host that it could always open");
}

#[tokio::test]
async fn creation_and_removal_require_step_up_and_notify_owner() {
    let app = TestApp::open().await;
    let (ada, phone) = with_totp(&app).await;
    app.advance(STEP_UP_WINDOW + MINUTE);
    let step_up = Refusal::StepUp { with: vec![app::KIND] };

    assert_eq!(ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.refusal(), step_up);

    ada.submit_current_totp(&phone).await.done();
    let emails = app.notifications_sent_by(ada.create_password(&["wiki.example.org"])).await;
    let [email] = emails.as_slice() else { panic!("{emails:?}") };
    assert!(email.subject.expose().ends_with("An app password was created for your account"));
    let text = email.text.expose();
    assert!(text.contains("Calendar") && text.contains("/not-me#ticket=") && !text.contains("postern_"), "{text}");

    let id = ada.app_passwords().await[0];
    app.advance(STEP_UP_WINDOW + MINUTE);
    assert_eq!(app.portal.accounts.remove_app_password(&ada.signed_in(), id).await.refusal(), step_up);

    ada.submit_current_totp(&phone).await.done();
    let emails = app
        .notifications_sent_by(async { app.portal.accounts.remove_app_password(&ada.signed_in(), id).await.done() })
        .await;
    assert!(emails[0].subject.expose().ends_with("An app password of your account was removed"));
    assert!(ada.app_passwords().await.is_empty());

    let emails = app
        .notifications_sent_by(async { app.portal.accounts.remove_app_password(&ada.signed_in(), id).await.done() })
        .await;
    assert!(emails.is_empty(), "it was removed already");
}

#[tokio::test]
async fn account_is_limited_to_20_unexpired_app_passwords() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let one_day_request = AppPasswordRequest { ttl: Some(DAY), ..CALENDAR };
    let first = ada.try_create_password(one_day_request, &["wiki.example.org"]).await.done();

    for _ in 1..20 {
        ada.create_password(&["wiki.example.org"]).await;
    }
    assert_eq!(ada.try_create_password(CALENDAR, &["wiki.example.org"]).await.refusal(), Refusal::TooManyCredentials);

    app.advance_to_just_before(DAY);
    assert!(send(&app, WIKI, &first).await.is_ok());

    app.advance(MINUTE);
    assert_eq!(send(&app, WIKI, &first).await, Err(AppPasswordRefusal::Wrong));

    let ada = ada.new_session().await.sign_in(ADA).await;
    ada.create_password(&["wiki.example.org"]).await;
    assert_eq!(ada.app_passwords().await.len(), 20);
}

#[tokio::test]
async fn app_password_is_revoked_only_by_not_me_link_factor_reset_or_account_deletion() {
    for (change, survives) in [
        ("sign-out everywhere", true),
        ("address", true),
        ("factor removed", true),
        ("not me", false),
        ("reset by an admin", false),
        ("account deleted", false),
    ] {
        let app = TestApp::open().await;
        let (ada, _) = with_totp(&app).await;
        let password = ada.create_password(&["wiki.example.org"]).await;
        let address = ADA;

        match change {
            "sign-out everywhere" => {
                app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();
                app.portal.identity.sessions.end(&ada.context).await.done();
            }
            "address" => ada.change_address("ada@example.net").await,
            "factor removed" => ada.remove(&app::KIND).await.done(),
            "not me" => {
                // The "This wasn't me" link also revokes app passwords that are more than an hour old.
                let ticket = ticket(&app).await;
                app.advance(HOUR * 2);
                let report = report(&app, &ticket).await;
                assert_eq!(report.app_passwords, 1);
                let emails = app.notifications().await.pop().expect("an email");
                assert!(emails.text.expose().contains("Your app password was removed"), "{}", emails.text.expose());
            }
            "reset by an admin" => app.portal.admin.accounts().reset_factors(&address).await.done(),
            _ => app.portal.accounts.delete(&ada.signed_in(), ADA, true).await.done(),
        }

        assert_eq!(send(&app, WIKI, &password).await.is_ok(), survives, "{change}");
    }
}

#[tokio::test]
async fn rate_limit_applies_only_to_wrong_app_passwords() {
    let app = TestApp::open().await;
    let ada = email_account(&app).await;
    let correct_password = ada.create_password(&["wiki.example.org"]).await;
    let wrong_password = format!(
        "{}{}",
        &correct_password[..correct_password.len() - 2],
        if correct_password.ends_with("AA") { "BB" } else { "AA" }
    );

    for _ in 0..20 {
        assert_eq!(send(&app, WIKI, &wrong_password).await, Err(AppPasswordRefusal::Wrong));
    }

    let until = app.now() + MINUTE * 10;
    assert_eq!(send(&app, WIKI, &wrong_password).await, Err(AppPasswordRefusal::TooMany { until }));
    assert!(send(&app, WIKI, &correct_password).await.is_ok());

    for number in 0..200 {
        let rejected = send(&app, WIKI, &format!("postern_{number}")).await;
        assert!(rejected.is_err(), "{number}");
    }

    let other = ada.create_password(&["wiki.example.org"]).await;
    assert!(
        matches!(send(&app, CODE_HOST_URL, &other).await, Err(AppPasswordRefusal::TooMany { .. })),
        "the network has to wait"
    );
    assert!(send(&app, WIKI, &other).await.is_ok());
}

#[tokio::test]
async fn app_password_use_prevents_account_expiry() {
    let month = DAY * 30;
    let app = TestApp::with(Settings { delete_unused_after: Some(month), ..Settings::default() }).await;
    let ada = email_account(&app).await;
    let password = ada.create_password(&["wiki.example.org"]).await;

    for _ in 0..4 {
        app.clock.set(app.now() + month - MINUTE);
        assert!(send(&app, WIKI, &password).await.is_ok());
    }

    let returning = app.visitor().await.sign_in(ADA).await;
    assert_eq!(returning.context.session.user, ada.context.session.user);
}

#[tokio::test]
async fn app_password_assurance_level_is_per_host() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let password = ada.create_password(&["wiki.example.org", "code.example.org"]).await;
    assert_eq!(send(&app, CODE_HOST_URL, &password).await.expect("allowed").level, 2);
    assert!(send(&app, "https://wiki.example.org/admin", &password).await.is_err());
}

#[tokio::test]
async fn level_3_app_password_requires_security_key_step_up_and_fails_after_key_removal() {
    let app = TestApp::open().await;
    let (ada, mut key) = with_key(&app).await;
    let phone = ada.enrol_totp().await;
    let password = ada.create_password(&["root.example.org"]).await;

    app.advance(STEP_UP_WINDOW);
    ada.submit_current_totp(&phone).await.done();
    assert!(matches!(ada.try_create_password(CALENDAR, &["root.example.org"]).await.refusal(), Refusal::StepUp { .. }));
    assert!(send(&app, "https://root.example.org/", &password).await.is_ok());

    ada.step_up_with(&mut key).await;
    ada.remove(&postern_core::factor::passkey::KIND).await.done();
    assert!(send(&app, "https://root.example.org/", &password).await.is_err());
}

/// Stores an application whose `/admin` needs level 3.
async fn add_git(app: &TestApp) {
    let paths = json!([{ "path": "/admin", "level": 3 }]);
    let fields = json!({ "name": "Git", "hosts": ["git.example.org"], "who": ["everyone"], "paths": paths });
    app.declare_rules(settings());
    app.portal
        .organisation
        .management
        .applications()
        .register(&serde_json::from_value(fields).expect("settings"))
        .await
        .done();
}

#[tokio::test]
async fn app_password_has_level_3_only_while_its_application_allows_that() {
    const ADMIN: &str = "https://git.example.org/admin";
    let app = TestApp::open().await;
    let (ada, _) = with_key(&app).await;
    add_git(&app).await;
    let highest = AppPasswordRequest { has_highest_level: true, ..CALENDAR };
    let level_at = async |url: &str, password: &str| send(&app, url, password).await.map(|identity| identity.level);
    let allow = async |allows: bool| {
        let fields = ApplicationFields { allow_app_passwords: Some(allows), ..ApplicationFields::default() };
        app.portal.organisation.management.applications().change("Git", &fields).await.done();
    };
    let too_low = Err(AppPasswordRefusal::ForwardAuth(ForwardAuthRefusal::Session(Shortfall::Level(3))));

    let earlier = ada.try_create_password(highest, &["git.example.org"]).await.done();
    allow(true).await;
    let later = ada.try_create_password(highest, &["git.example.org"]).await.done();
    assert_eq!(level_at(ADMIN, &earlier).await, too_low);
    assert_eq!(level_at(ADMIN, &later).await, Ok(3));

    allow(false).await;
    assert_eq!(level_at(ADMIN, &later).await, too_low);
    assert_eq!(level_at(GIT, &later).await, Ok(2));
}

#[tokio::test]
async fn app_password_does_not_open_the_next_application_on_its_host() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    add_git(&app).await;
    let password = ada.create_password(&["git.example.org", "wiki.example.org"]).await;
    send(&app, GIT, &password).await.expect("its application");

    app.portal.organisation.management.applications().remove("Git").await.done();
    add_git(&app).await;

    assert_eq!(send(&app, GIT, &password).await, Err(AppPasswordRefusal::Wrong));
    send(&app, WIKI, &password).await.expect("its other application");
}

#[tokio::test]
async fn app_password_stays_dead_when_its_host_returns_to_the_rules_file() {
    let app = TestApp::open().await;
    let registry = &app.portal.applications;
    let (ada, _) = with_totp(&app).await;
    let reload = async |gate| registry.reload(Declarations { gate, applications: Vec::new() }).await.expect("a reload");
    reload(settings()).await;

    // The first round starts from hosts without a history, and the second from hosts that were added again.
    for _ in 0..2 {
        let password = ada.create_password(&["wiki.example.org", "*.apps.example.org"]).await;
        let opens = async || {
            [
                send(&app, WIKI, &password).await.is_ok(),
                send(&app, "https://a.apps.example.org/", &password).await.is_ok(),
            ]
        };
        reload(GateSettings { cookie_domains: vec!["example.org".to_owned()], ..settings() }).await;
        assert_eq!(opens().await, [true; 2]);

        reload(GateSettings::default()).await;
        reload(settings()).await;
        assert_eq!(opens().await, [false; 2]);
    }
}
