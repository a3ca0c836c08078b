//! Forward auth: store calls per request, and validation of the gate cookie.

use std::time::Duration;

use postern_applications::rules::{
    Access, HostPattern, Member, Method, PathPrefix, Requirement, Rule, Rules, Shortfall,
};
use postern_applications::{AccessVerdict, GateSettings};
use postern_core::model::Target;
use postern_core::model::{FactorLevel, Network};
use postern_core::rules::SessionTimeouts;
use postern_identity::Settings;
use postern_mfa_api::MfaApiRefusal;
use postern_sso::forward_auth::{
    CookieState, ForwardAuth, ForwardAuthRefusal, Identity, ProxiedRequest, Result, UseCaseError,
};
use postern_testing::Authenticator;

use crate::harness::accounts::{BOB, HOUR, MINUTE, STEP_UP_WINDOW, email_account, with_key, with_totp};
use crate::harness::oidc::{Client, declare};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};
use crate::organisation::sso::app_passwords::CALENDAR;

const WIKI: &str = "https://wiki.example.org/";
const CODE_HOST_URL: &str = "https://code.example.org/";

/// Returns rules with one host per assurance level. Level 3 also requires a recent verification.
fn settings() -> GateSettings {
    let rule = |host: &str, level: u8| Rule {
        hosts: vec![HostPattern::parse(host).expect(host)],
        paths: Vec::new(),
        methods: Vec::new(),
        access: Access::Restricted(Requirement {
            max_age: (level == 3).then_some(STEP_UP_WINDOW),
            ..Requirement::level(level)
        }),
    };
    let rules = Rules::new(vec![rule("wiki.example.org", 1), rule("code.example.org", 2), rule("root.example.org", 3)]);
    GateSettings { rules, ..GateSettings::default() }
}

fn gate(app: &TestApp) -> ForwardAuth {
    app.declare_rules(settings());
    app.portal.organisation.forward_auth.clone()
}

fn target(url: &str) -> Target {
    url.parse().expect(url)
}

/// Issues a forward auth cookie for the URL and returns its value.
pub async fn gate_cookie(gate: &ForwardAuth, session: &Visitor, url: &str) -> String {
    let state = session.app.portal.identity.sessions.load_state(&session.context).await.done();
    match gate.issue_cookie(&target(url), &Method::get(), &state, Network::LOCAL).await {
        Ok(gate_cookie) => gate_cookie.expect("it is not public").value,
        Err(error) => panic!("no gate_cookie: {error:?}"),
    }
}

pub async fn check(gate: &ForwardAuth, url: &str, host_cookies: &[&str]) -> Result<Identity> {
    check_with_shared(gate, url, host_cookies, &[]).await
}

async fn check_with_shared(
    gate: &ForwardAuth,
    url: &str,
    host_cookies: &[&str],
    shared_cookies: &[&str],
) -> Result<Identity> {
    let target = target(url);
    let method = Method::get();
    gate.check(ProxiedRequest {
        target: &target,
        method: &method,
        host_cookies,
        shared_cookies,
        network: Network::LOCAL,
    })
    .await
}

async fn refusal(gate: &ForwardAuth, url: &str, host_cookies: &[&str]) -> ForwardAuthRefusal {
    match check(gate, url, host_cookies).await {
        Err(UseCaseError::Refused(refusal)) => refusal,
        other => panic!("not refused: {other:?}"),
    }
}

/// Returns forward auth whose hosts share one gate cookie for `example.org`. That domain is also a host itself, on
/// which `/admin` needs level 3.
fn sharing_forward_auth(app: &TestApp) -> ForwardAuth {
    let rule = |path: &str, level| Rule {
        hosts: ["example.org", "*.example.org"].map(|host| HostPattern::parse(host).expect(host)).into(),
        paths: vec![PathPrefix::parse(path).expect(path)],
        methods: Vec::new(),
        access: Access::Restricted(Requirement::level(level)),
    };
    let rules = Rules::new(vec![rule("/admin", 3), rule("/", 1)]);
    app.declare_rules(GateSettings {
        rules,
        cookie_domains: vec!["example.org".to_owned()],
        ..GateSettings::default()
    });
    app.portal.organisation.forward_auth.clone()
}

#[tokio::test]
async fn gate_cookie_opens_only_its_own_host() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let (ada, _) = with_key(&app).await;
    let gate_cookie = gate_cookie(&gate, &ada, WIKI).await;

    assert!(check(&gate, WIKI, &[&gate_cookie]).await.is_ok());
    assert_eq!(refusal(&gate, CODE_HOST_URL, &[&gate_cookie]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
    assert!(check_with_shared(&gate, WIKI, &[], &[&gate_cookie]).await.is_err(), "another host could have planted it");
}

#[tokio::test]
async fn shared_cookie_opens_its_domain_but_never_gives_level_3() {
    let app = TestApp::open().await;
    let gate = sharing_forward_auth(&app);
    let (ada, _) = with_key(&app).await;
    let shared = gate_cookie(&gate, &ada, WIKI).await;

    assert_eq!(check_with_shared(&gate, "https://example.org/", &[], &[&shared]).await.done().level, 2);
    for url in ["https://example.org/admin", "https://wiki.example.org/admin"] {
        assert!(check_with_shared(&gate, url, &[&shared], &[&shared]).await.is_err(), "{url}");

        let own = gate_cookie(&gate, &ada, url).await;
        assert_eq!(check_with_shared(&gate, url, &[&own], &[&shared]).await.done().level, 3);
        assert!(check_with_shared(&gate, CODE_HOST_URL, &[&own], &[&own]).await.is_err(), "{url}");
    }
}

#[tokio::test]
async fn revoked_cookie_of_one_scope_does_not_hide_a_valid_one_of_the_other() {
    let app = TestApp::open().await;
    let gate = sharing_forward_auth(&app);
    let (ada, _) = with_key(&app).await;
    let issue = async || {
        (gate_cookie(&gate, &ada, "https://wiki.example.org/admin").await, gate_cookie(&gate, &ada, WIKI).await)
    };
    let (revoked_own, revoked_shared) = issue().await;

    app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();
    app.advance(MINUTE);
    let (own, shared) = issue().await;

    assert!(check_with_shared(&gate, WIKI, &[&revoked_own], &[&revoked_shared]).await.is_err());
    assert!(check_with_shared(&gate, WIKI, &[&own], &[&revoked_shared]).await.is_ok());
    assert!(check_with_shared(&gate, WIKI, &[&revoked_own], &[&shared]).await.is_ok());
}

#[tokio::test]
async fn non_canonical_path_must_satisfy_all_rules_for_its_host() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let ada = email_account(&app).await;
    let gate_cookie = gate_cookie(&gate, &ada, WIKI).await;
    let url = "https://wiki.example.org/f/50%2510.txt";
    assert!(check(&gate, url, &[&gate_cookie]).await.is_ok());

    app.advance(MINUTE * 2);
    let rule = |path: &str, level, max_age, allowed_members| Rule {
        hosts: vec![HostPattern::parse("wiki.example.org").expect("a host")],
        paths: vec![PathPrefix::parse(path).expect(path)],
        methods: Vec::new(),
        access: Access::Restricted(Requirement { level, max_age, members: allowed_members, ..Requirement::NOBODY }),
    };
    let mut rules = vec![rule("/", 1, None, vec![Member::Everyone])];

    for (added, reason) in [
        (rule("/a", 1, Some(MINUTE), vec![Member::Everyone]), "factor too old"),
        (rule("/b", 3, None, vec![Member::Everyone]), "level too low"),
        (rule("/c", 1, None, vec![Member::Group("staff".parse().expect("a name"))]), "not allowed"),
    ] {
        rules.insert(rules.len() - 1, added);
        let rules = Rules::new(rules.clone());
        app.declare_rules(GateSettings { rules, ..GateSettings::default() });
        assert_eq!(refusal(&gate, url, &[&gate_cookie]).await.name(), reason);
        assert!(check(&gate, WIKI, &[&gate_cookie]).await.is_ok());
    }
}

#[tokio::test]
async fn forward_auth_reads_once_per_request_and_writes_once_per_minute() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let ada = email_account(&app).await;
    let gate_cookie = gate_cookie(&gate, &ada, WIKI).await;
    let calls = async |host_cookies: &[&str], is_allowed: bool| {
        let before = app.store.calls();
        assert_eq!(check(&gate, WIKI, host_cookies).await.is_ok(), is_allowed);
        app.store.calls() - before
    };

    // The first access to an application is audited.
    assert_eq!([calls(&[&gate_cookie], true).await, calls(&[&gate_cookie], true).await], [3, 1]);

    app.advance(MINUTE);
    assert_eq!([calls(&[&gate_cookie], true).await, calls(&[&gate_cookie], true).await], [2, 1]);
    assert_eq!([calls(&[], false).await, calls(&["made up", &gate_cookie[1..]], false).await], [0, 0]);

    // Forward auth requests reset the session's idle timeout.
    for _ in 0..3 {
        app.advance(MINUTE * 59);
        calls(&[&gate_cookie], true).await;
    }
    assert!(ada.has_valid_session().await);

    app.advance(HOUR);
    assert_eq!(refusal(&gate, WIKI, &[&gate_cookie]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
}

#[tokio::test]
async fn gate_cookie_keeps_the_assurance_level_it_was_issued_with() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let (ada, _) = with_totp(&app).await;
    let stolen = gate_cookie(&gate, &ada, WIKI).await;

    let mut key = Authenticator::new(1);
    ada.register(&mut key).await;
    ada.step_up_with(&mut key).await;
    assert_eq!(check(&gate, WIKI, &[&stolen]).await.expect("a step-up ends no cookie").level, 2);

    let newer = gate_cookie(&gate, &ada, WIKI).await;
    // If a request has several cookies for the same session, the newest is used.
    let identity = check(&gate, WIKI, &[&stolen, &newer, &stolen]).await.expect("allowed");
    assert_eq!((identity.level, identity.name.as_str()), (3, "Ada.Byron@example.org"), "the domain has no capitals");
    assert_eq!(identity.email, ADA.to_lowercase(), "the address is normalised");
    assert_eq!(identity.user, ada.context.session.user.to_string());
}

#[tokio::test]
async fn tampered_conflicting_and_revoked_gate_cookies_are_rejected() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let (ada, phone) = with_totp(&app).await;
    let gate_cookie = gate_cookie(&gate, &ada, CODE_HOST_URL).await;

    for index in 0..gate_cookie.len() {
        let mut changed = gate_cookie.clone().into_bytes();
        changed[index] = if changed[index] == b'A' { b'B' } else { b'A' };
        let changed = String::from_utf8(changed).expect("text");
        assert_eq!(
            refusal(&gate, CODE_HOST_URL, &[&changed]).await,
            ForwardAuthRefusal::SignIn(CookieState::Invalid),
            "{index}"
        );
    }

    let bob = app.visitor().await.sign_in(BOB).await;
    let bob_cookie = self::gate_cookie(&gate, &bob, WIKI).await;
    let ada_cookie = self::gate_cookie(&gate, &ada, WIKI).await;
    assert_eq!(
        refusal(&gate, WIKI, &[&ada_cookie, &bob_cookie]).await,
        ForwardAuthRefusal::SignIn(CookieState::Several)
    );

    app.advance(Duration::from_secs(phone.period));
    let other_session = app.visitor().await.sign_in_with_totp(&phone).await;
    app.portal.accounts.end_other_sessions(&other_session.signed_in()).await.done();
    assert_eq!(refusal(&gate, CODE_HOST_URL, &[&gate_cookie]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
}

#[tokio::test]
async fn ending_the_other_sessions_ends_the_gate_cookies_of_this_one() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let ada = email_account(&app).await;
    let stolen = gate_cookie(&gate, &ada, WIKI).await;

    app.portal.accounts.end_other_sessions(&ada.signed_in()).await.done();
    assert!(check(&gate, WIKI, &[&gate_cookie(&gate, &ada, WIKI).await]).await.is_ok());

    app.advance(MINUTE * 59);
    assert_eq!(refusal(&gate, WIKI, &[&stolen]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
    app.advance(MINUTE * 2);
    assert!(!ada.has_valid_session().await, "a revoked cookie does not keep the session active");
}

#[tokio::test]
async fn first_second_factor_ends_the_earlier_gate_cookies() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let ada = email_account(&app).await;
    let stolen = gate_cookie(&gate, &ada, WIKI).await;

    ada.enrol_totp().await;
    assert_eq!(refusal(&gate, WIKI, &[&stolen]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
}

#[tokio::test]
async fn account_without_a_required_second_factor_is_rejected() {
    let settings = postern_identity::Settings { require_second_factor: true, ..Default::default() };
    let app = TestApp::with(settings).await;
    let ada = email_account(&app).await;
    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    let result = gate(&app).issue_cookie(&target(WIKI), &Method::get(), &state, Network::LOCAL).await;
    assert!(matches!(result, Err(UseCaseError::Refused(ForwardAuthRefusal::SecondFactorNeeded))), "{result:?}");
}

#[tokio::test]
async fn recent_totp_verification_does_not_satisfy_level_3_max_age_rule() {
    let app = TestApp::open().await;
    let gate = gate(&app);
    let (ada, _) = with_key(&app).await;
    let phone = ada.enrol_totp().await;
    app.advance(STEP_UP_WINDOW);
    ada.submit_current_totp(&phone).await.done();

    let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
    let rejected =
        gate.issue_cookie(&target("https://root.example.org/"), &Method::get(), &state, Network::LOCAL).await.refusal();

    assert_eq!(rejected, ForwardAuthRefusal::Session(Shortfall::Fresh(FactorLevel::Passkey)));
}

#[tokio::test]
async fn gate_cookie_lasts_as_long_as_configured_session() {
    let session_timeouts = SessionTimeouts { idle: HOUR * 20, max_lifetime: HOUR * 30, stay: None, earlier: None };
    let app = TestApp::with(Settings { session_timeouts, ..Settings::default() }).await;
    let gate = gate(&app);
    let ada = email_account(&app).await;
    let gate_cookie = gate_cookie(&gate, &ada, WIKI).await;

    for _ in 0..2 {
        app.advance_to_just_before(HOUR * 15);
        assert!(check(&gate, WIKI, &[&gate_cookie]).await.is_ok());
    }

    app.advance(MINUTE);
    assert_eq!(refusal(&gate, WIKI, &[&gate_cookie]).await, ForwardAuthRefusal::SignIn(CookieState::Invalid));
}

#[tokio::test]
async fn address_set_by_an_admin_opens_nothing_until_an_email_code_proves_it() {
    let app = TestApp::open().await;
    let portal = &app.portal;
    let application = Client { id: "wiki", level: 1, who: None };
    declare(&app, settings(), &[application]).await;
    let (_, mut key) = with_key(&app).await;
    portal.admin.accounts().set_address(&ADA, &BOB.parse().expect("an address")).await.done();
    app.advance(MINUTE);
    let bob = app.visitor().await.sign_in_with_passkey(&mut key).await;

    let state = portal.identity.sessions.load_state(&bob.context).await.done();
    let refused =
        portal.organisation.forward_auth.issue_cookie(&target(WIKI), &Method::get(), &state, Network::LOCAL).await;
    assert!(
        matches!(refused, Err(UseCaseError::Refused(ForwardAuthRefusal::Session(Shortfall::Mailbox)))),
        "{refused:?}"
    );
    assert_eq!(portal.admin.diagnosis().check_access(&BOB, WIKI).await.done(), AccessVerdict::MailboxNotVerified);
    assert!(application.authorize(&bob).await.is_none());
    assert!(bob.try_create_password(CALENDAR, &["wiki.example.org"]).await.is_err());
    let refused = portal.mfa_api.keep_owned(&bob.context, "").await;
    assert!(matches!(refused, Err(UseCaseError::Refused(MfaApiRefusal::AddressNotProved))), "{refused:?}");
    assert_eq!(postern_quorum::Participant::new(&state).done().address, None);

    bob.verify_address(BOB).await;
    assert!(
        check(
            &portal.organisation.forward_auth,
            WIKI,
            &[&gate_cookie(&portal.organisation.forward_auth, &bob, WIKI).await]
        )
        .await
        .is_ok()
    );
    assert!(portal.admin.diagnosis().check_access(&BOB, WIKI).await.done().is_allowed());
    assert!(application.authorize(&bob).await.is_some());
    bob.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
}
