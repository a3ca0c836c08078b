//! Fixtures for applications behind forward auth.

use std::time::Duration;

use postern_admin::AuditQuery;
use postern_applications::rules::{Access, HostPattern, Method, Requirement, Rule, Rules, Shortfall};
use postern_applications::{ApplicationFields, Declarations, GateSettings};
use postern_core::model::Target;
use postern_core::model::{GroupName, Network};
use postern_management::{ApplicationChange, ApplicationCredentials, GroupFields};
use postern_sso::forward_auth::{self, ForwardAuthRefusal, Identity, ProxiedRequest, UseCaseError};
use serde_json::{Value, json};

use crate::harness::{ResultExt, TestApp, Visitor};

pub const WIKI: &str = "https://wiki.example.org/";
pub const CAROL: &str = "carol@example.org";
pub const SECOND: Duration = Duration::from_secs(1);

/// What forward auth says about a request.
pub type Outcome = Result<(), ForwardAuthRefusal>;

pub const ADMITTED: Outcome = Ok(());
pub const NOT_LISTED: Outcome = Err(ForwardAuthRefusal::Session(Shortfall::Account));
pub const NEEDS_LEVEL_2: Outcome = Err(ForwardAuthRefusal::Session(Shortfall::Level(2)));

/// Returns a portal without rules.
pub async fn portal() -> TestApp {
    with_file(TestApp::open().await, &[])
}

/// Gives an instance the configuration that [`file`] builds from `rules`, as if the instance had started with it.
pub fn with_file(app: TestApp, rules: &[(&str, &str)]) -> TestApp {
    app.portal.applications.declare(file(rules));
    app
}

/// Returns a configuration with a rules file. Each rule is a host, and whom it admits at level 1.
pub fn file(rules: &[(&str, &str)]) -> Declarations {
    let rule = |(host, who): &(&str, &str)| Rule {
        hosts: vec![HostPattern::parse(host).expect(host)],
        paths: Vec::new(),
        methods: Vec::new(),
        access: Access::Restricted(Requirement { members: vec![who.parse().expect(who)], ..Requirement::level(1) }),
    };
    let gate = GateSettings { rules: Rules::new(rules.iter().map(rule).collect()), ..GateSettings::default() };
    Declarations { gate, applications: Vec::new() }
}

/// Reads settings as the admin API takes them.
pub fn fields(settings: Value) -> ApplicationFields {
    serde_json::from_value(settings).expect("settings")
}

/// Stores an application. Anything that `settings` leave out is taken from a default application, "Wiki", which admits
/// everyone at level 1.
pub async fn add(
    app: &TestApp,
    mut settings: Value,
) -> Result<ApplicationCredentials, postern_management::ManagementError> {
    let defaults = [
        ("name", json!("Wiki")),
        ("hosts", json!(["wiki.example.org"])),
        ("who", json!(["everyone"])),
        ("level", json!(1)),
    ];
    for (name, default) in defaults {
        settings.as_object_mut().expect("an object").entry(name).or_insert(default);
    }
    app.portal.organisation.management.applications().register(&fields(settings)).await
}

pub async fn change_wiki(
    app: &TestApp,
    settings: Value,
) -> Result<ApplicationChange, postern_management::ManagementError> {
    app.portal.organisation.management.applications().change("Wiki", &fields(settings)).await
}

pub fn group(name: &str) -> GroupName {
    name.parse().expect(name)
}

pub fn named(name: &str) -> GroupFields {
    GroupFields { name: Some(name.to_owned()), description: None }
}

/// Signs in with an email code, and adds the new account to groups.
pub async fn member(app: &TestApp, address: &str, groups: &[&str]) -> Visitor {
    let browser = app.visitor().await.sign_in(address).await;
    for name in groups {
        app.portal.organisation.management.groups().add_member(&address, &group(name)).await.done();
    }
    browser
}

/// Returns the gate cookie that a browser gets on its way to a URL. It is empty if the URL is public.
pub async fn gate_cookie(browser: &Visitor, url: &str) -> forward_auth::Result<String> {
    let portal = &browser.app.portal;
    let state = portal.identity.sessions.load_state(&browser.context).await.done();
    let target: Target = url.parse().expect(url);
    let cookie =
        portal.organisation.forward_auth.issue_cookie(&target, &Method::get(), &state, browser.context.network).await?;
    Ok(cookie.map_or_default(|cookie| cookie.value))
}

/// Asks forward auth about a request, as a proxy does.
pub async fn check(app: &TestApp, method: &str, url: &str, host_cookies: &[&str]) -> forward_auth::Result<Identity> {
    let target: Target = url.parse().expect(url);
    let method = Method::parse(method).expect(method);
    app.portal
        .organisation
        .forward_auth
        .check(ProxiedRequest {
            target: &target,
            method: &method,
            host_cookies,
            shared_cookies: &[],
            network: Network::LOCAL,
        })
        .await
}

pub fn outcome<T>(result: forward_auth::Result<T>) -> Outcome {
    result.map(drop).map_err(|error| match error {
        UseCaseError::Refused(refusal) => refusal,
        UseCaseError::InternalError(error) => panic!("{error}"),
    })
}

/// Gets a gate cookie for a URL, and requests the URL with it.
pub async fn open(browser: &Visitor, url: &str) -> Outcome {
    let result = match gate_cookie(browser, url).await {
        Ok(gate_cookie) => check(&browser.app, "GET", url, &[&gate_cookie]).await,
        Err(error) => Err(error),
    };
    outcome(result)
}

/// Returns the audit events of one kind, oldest first. Each event is formatted as its action, followed by its
/// application or else its detail.
pub async fn audited(app: &TestApp, kind: &str) -> Vec<String> {
    let query = AuditQuery { action: Some(kind.to_owned()), ..AuditQuery::default() };
    let events = app.portal.admin.audit().events(&query, None).await.done().items.into_iter().rev();
    events.map(|event| format!("{} {}", event.action, event.application.or(event.detail).unwrap_or_default())).collect()
}
