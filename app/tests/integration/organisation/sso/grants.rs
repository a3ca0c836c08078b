//! OpenID Connect grants: how much space many grants take in an account, and when a grant ends (at the account's limit,
//! by age, or in the hourly sweep).

#![expect(clippy::disallowed_methods, reason = "tests build store keys")]

use std::collections::BTreeSet;
use std::time::Duration;

use futures::FutureExt as _;
use postern_admin::Ending;
use postern_applications::ApplicationFields;
use postern_core::port::{Key, Store as _};
use postern_identity::Grants as _;
use postern_identity::accounts::tables;
use postern_sso::oidc::{DeliveryFailure, TokenResponse};
use serde_json::{Value, json};

use crate::harness::accounts::{HOUR, MINUTE, email_account, with_key};
use crate::harness::oidc::{Client, REDIRECT_URI, deliver_logouts, handle_in, has_access, register};
use crate::harness::{ADA, ResultExt, TestApp, Visitor};

const DAY: Duration = Duration::from_hours(24);
const OTHER_URI: &str = "https://other.example.net/callback";

fn clients() -> [Client; 5] {
    ["wiki", "notes", "board", "mail", "chat"].map(|id| Client { id, level: 1, who: None })
}

async fn open(client: Client, browser: &Visitor) -> TokenResponse {
    let code = client.authorize(browser).await.expect("a code");
    client.redeem(&browser.app, &code).await.expect("tokens")
}

#[tokio::test]
async fn record_that_the_gate_reads_does_not_grow_with_sign_ins_and_grants() {
    let app = TestApp::open().await;
    let [wiki, notes, ..] = clients();
    register(&app, &[wiki, notes]).await;
    let mut ada = email_account(&app).await;

    let key = tables::user(ada.context.session.user).untyped();
    let mut sizes = Vec::new();
    for _ in 0..50 {
        app.advance(HOUR * 2);
        ada = ada.new_session().await.sign_in(ADA).await;
        open(wiki, &ada).await;
        open(notes, &ada).await;
        sizes.push(app.store.load(&key, app.now()).await.expect("a store").expect("an account").value.len());
    }

    // The encoding of ids and counters varies by a few bytes. One more session would take over a hundred.
    assert!(sizes.iter().all(|size| *size <= sizes[0] + 48), "{sizes:?}");
}

#[tokio::test]
async fn grant_beyond_300_of_an_account_evicts_the_least_recently_used() {
    let app = TestApp::open().await;
    register(&app, &clients()).await;
    let mut grants = Vec::new();
    for _ in 0..3 {
        let browser = email_account(&app).await;
        for client in clients().into_iter().cycle().take(100) {
            app.advance(MINUTE / 10);
            grants.push((client, open(client, &browser).await));
        }
    }

    let works = async |at: usize| grants[at].0.refresh(&app, &grants[at].1).await.is_some();
    app.advance(MINUTE);
    assert!(works(0).await);

    open(clients()[0], &email_account(&app).await).await;
    assert_eq!([works(0).await, works(1).await, works(2).await], [true, false, true]);
}

#[tokio::test]
async fn grant_that_is_refreshed_at_its_last_moment_survives_a_sweep_in_progress() {
    let [wiki, ..] = clients();

    // The store yields before each call, so the sweep is suspended at each of them in turn.
    for polls in 1..100 {
        let app = TestApp::open().await;
        register(&app, &[wiki]).await;
        let tokens = open(wiki, &email_account(&app).await).await;
        app.advance_to_just_before(wiki.registration(&app).connection.refresh_lifetime);

        let mut sweep = Box::pin(app.portal.organisation.oidc.end_invalid_grants());
        if (0..polls).any(|_| sweep.as_mut().now_or_never().is_some()) {
            assert!(polls > 1, "the sweep was never suspended");
            return;
        }
        let tokens = wiki.refresh(&app, &tokens).await.expect("tokens");
        app.advance(MINUTE);
        sweep.await.expect("a store");

        assert!(has_access(&app, &tokens).await, "after {polls} polls");
    }
    panic!("the sweep does not end");
}

/// Runs the hourly sweep of invalid grants, and returns the session handles in the back-channel logouts that it causes.
async fn sweep(app: &TestApp) -> BTreeSet<String> {
    app.portal.organisation.oidc.end_invalid_grants().await.expect("a store");
    deliver_logouts(app).await.into_iter().map(|(_, handle)| handle).collect()
}

#[tokio::test]
async fn grant_in_constant_use_ends_a_year_after_its_proof_or_30_days_at_level_3() {
    for (level, days) in [(2, 365), (3, 30)] {
        let app = TestApp::open().await;
        let wiki = Client { id: "wiki", level, who: None };
        register(&app, &[wiki]).await;
        let mut tokens = open(wiki, &with_key(&app).await.0).await;

        for _ in 0..20 {
            app.advance((DAY * days).saturating_sub(MINUTE * 10) / 20);
            tokens = wiki.refresh(&app, &tokens).await.expect("tokens");
        }
        app.advance(MINUTE * 10);

        assert!(!has_access(&app, &tokens).await, "level {level}");
        assert!(wiki.refresh(&app, &tokens).await.is_none(), "level {level}");
        assert_eq!(sweep(&app).await, BTreeSet::from([handle_in(&tokens.id_token)]));
    }
}

#[tokio::test]
async fn logout_names_the_sid_long_after_the_tokens_have_expired() {
    let app = TestApp::open().await;
    let [wiki, ..] = clients();
    register(&app, &[wiki]).await;
    let tokens = open(wiki, &email_account(&app).await).await;

    app.advance(DAY * 364);
    assert!(wiki.refresh(&app, &tokens).await.is_none());
    assert_eq!(sweep(&app).await, BTreeSet::new());

    // No sweep runs while the portal is down.
    app.advance(DAY * 1_000);
    app.portal.admin.accounts().disable(&ADA).await.done();
    assert!(deliver_logouts(&app).await.contains(&("wiki".to_owned(), handle_in(&tokens.id_token))));
}

#[tokio::test]
async fn refused_logout_is_listed_only_if_it_had_a_sid() {
    for refuses_sid in [false, true] {
        let app = TestApp::open().await;
        let [wiki, ..] = clients();
        register(&app, &[wiki]).await;
        open(wiki, &email_account(&app).await).await;
        app.portal.admin.accounts().disable(&ADA).await.done();
        app.portal.upkeep.catch_up().await.expect("a store");

        let queue = &app.portal.organisation.oidc.logouts;
        while let Some(logout) = queue.lease().await.expect("a store") {
            let has_sid = !handle_in(&queue.sign(&logout).await.expect("a token")).is_empty();
            let refusal = DeliveryFailure { reason: "400 Bad Request".to_owned(), is_permanent: true };
            let delivery = if has_sid == refuses_sid { Err(refusal) } else { Ok(()) };
            queue.record_attempt(logout, delivery).await.expect("a store");
        }

        let refusals = app.portal.organisation.management.applications().get("wiki").await.done().refusals;
        assert_eq!(refusals.len(), usize::from(refuses_sid));
    }
}

/// Returns a portal with a stored wiki, and Ada's tokens for it.
async fn stored_wiki() -> (TestApp, Client, TokenResponse) {
    let app = TestApp::open().await;
    let [wiki, ..] = clients();
    register(&app, &[]).await;
    wiki.store(&app, REDIRECT_URI).await;
    app.portal.organisation.oidc.sweep_if_due().await;

    let tokens = open(wiki, &email_account(&app).await).await;
    (app, wiki, tokens)
}

async fn change_wiki(app: &TestApp, settings: &Value) {
    let fields: ApplicationFields = serde_json::from_value(settings.clone()).expect("settings");
    app.portal.organisation.management.applications().change("wiki", &fields).await.done();
}

#[tokio::test]
async fn undoing_a_stricter_setting_revives_no_token_that_it_refused() {
    let original = json!({ "who": ["everyone"], "level": 1, "fresh": 0, "refresh_lifetime": (DAY * 30).as_secs() });

    for (stricter, survives) in [
        (json!({ "who": ["@example.net"] }), false),
        (json!({ "level": 2 }), false),
        (json!({ "fresh": 600 }), false),
        (json!({ "refresh_lifetime": HOUR.as_secs() }), false),
        (json!({ "who": [ADA], "refresh_lifetime": DAY.as_secs() }), true),
    ] {
        let (app, wiki, tokens) = stored_wiki().await;
        app.advance(HOUR * 2);

        change_wiki(&app, &stricter).await;
        change_wiki(&app, &original).await;

        assert_eq!(wiki.refresh(&app, &tokens).await.is_some(), survives, "{stricter}");
    }
}

#[tokio::test]
async fn undoing_a_level_that_has_started_revives_no_token() {
    let (app, wiki, tokens) = stored_wiki().await;
    change_wiki(&app, &json!({ "level": 2, "level_from": (app.now() + HOUR).rfc3339() })).await;
    app.advance(HOUR * 2);

    change_wiki(&app, &json!({ "level": 1 })).await;

    assert!(wiki.refresh(&app, &tokens).await.is_none());
}

#[tokio::test]
async fn undone_restriction_leaves_its_logouts_to_the_sweep_and_spares_newer_grants() {
    let (app, wiki, _) = stored_wiki().await;
    let oidc = &app.portal.organisation.oidc;
    change_wiki(&app, &json!({ "level": 2 })).await;
    change_wiki(&app, &json!({ "level": 1 })).await;
    assert!(oidc.logouts.lease().await.expect("a store").is_none());
    app.advance(HOUR);
    let newer = open(wiki, &email_account(&app).await).await;

    oidc.sweep_if_due().await;

    assert!(oidc.logouts.lease().await.expect("a store").is_some());
    assert!(wiki.refresh(&app, &newer).await.is_some());
}

#[tokio::test]
async fn undone_restriction_no_longer_applies_to_a_grant_that_has_passed_a_sweep() {
    let (app, wiki, tokens) = stored_wiki().await;
    change_wiki(&app, &json!({ "refresh_lifetime": DAY.as_secs() })).await;
    change_wiki(&app, &json!({ "refresh_lifetime": (DAY * 30).as_secs() })).await;

    app.portal.organisation.oidc.sweep_if_due().await;
    app.advance(DAY * 2);

    assert!(wiki.refresh(&app, &tokens).await.is_some());
}

#[tokio::test]
async fn restriction_that_others_have_pushed_out_revives_no_token() {
    let (app, wiki, tokens) = stored_wiki().await;
    change_wiki(&app, &json!({ "who": ["@example.net"] })).await;

    for number in 0..16 {
        change_wiki(&app, &json!({ "who": [ADA, format!("@d{number}.example.net")] })).await;
    }

    assert_eq!(wiki.registration(&app).restrictions.len(), 16);
    assert!(wiki.refresh(&app, &tokens).await.is_none());
}

#[tokio::test]
async fn longer_refresh_lifetime_revives_no_expired_token() {
    let (app, wiki, tokens) = stored_wiki().await;
    app.advance(DAY * 31);

    change_wiki(&app, &json!({ "refresh_lifetime": (DAY * 90).as_secs() })).await;

    assert!(wiki.refresh(&app, &tokens).await.is_none());
}

#[tokio::test]
async fn grants_are_swept_once_after_an_application_gets_stricter() {
    let (app, _, _) = stored_wiki().await;
    change_wiki(&app, &json!({ "level": 2 })).await;

    app.portal.organisation.oidc.sweep_if_due().await;
    let calls = app.store.calls();
    app.portal.organisation.oidc.sweep_if_due().await;

    assert_eq!(app.store.calls(), calls);
    assert!(app.portal.organisation.oidc.logouts.lease().await.expect("a store").is_some());
}

async fn open_at(client: Client, browser: &Visitor, redirect_uri: &str) -> TokenResponse {
    let code = client.authorize_at(browser, redirect_uri).await.expect("a code");
    client.redeem_at(&browser.app, &code, redirect_uri).await.expect("tokens")
}

async fn set_redirect_uris(app: &TestApp, uris: &[&str]) {
    change_wiki(app, &json!({ "redirect_uris": uris })).await;
}

#[tokio::test]
async fn removing_a_redirect_uri_ends_only_its_codes_and_tokens() {
    let (app, wiki, kept) = stored_wiki().await;
    set_redirect_uris(&app, &[REDIRECT_URI, OTHER_URI]).await;
    let ada = email_account(&app).await;
    let stolen = open_at(wiki, &ada, OTHER_URI).await;
    let code = wiki.authorize_at(&ada, OTHER_URI).await.expect("a code");

    set_redirect_uris(&app, &[REDIRECT_URI]).await;

    assert!(wiki.redeem_at(&app, &code, OTHER_URI).await.is_none());
    assert!(!has_access(&app, &stolen).await);
    assert!(wiki.refresh(&app, &stolen).await.is_none());

    app.portal.organisation.oidc.sweep_if_due().await;

    let logout = (wiki.registration(&app).id.clone(), handle_in(&stolen.id_token));
    assert_eq!(deliver_logouts(&app).await, BTreeSet::from([logout]));
    assert!(wiki.refresh(&app, &kept).await.is_some());
}

#[tokio::test]
async fn adding_a_redirect_uri_again_revives_no_token() {
    let (app, wiki, tokens) = stored_wiki().await;

    set_redirect_uris(&app, &[OTHER_URI]).await;
    // This change removes a URI too. The record of this removal must not replace the record of the first.
    set_redirect_uris(&app, &[REDIRECT_URI]).await;
    let newer = open(wiki, &email_account(&app).await).await;

    assert!(wiki.refresh(&app, &tokens).await.is_none());
    assert!(wiki.refresh(&app, &newer).await.is_some());
}

#[tokio::test]
async fn program_on_another_port_is_signed_out_only_with_its_loopback_uri() {
    let (app, wiki, _) = stored_wiki().await;
    let loopback = "http://127.0.0.1/callback";
    set_redirect_uris(&app, &[REDIRECT_URI, loopback]).await;
    let ada = email_account(&app).await;
    let tokens = open_at(wiki, &ada, "http://127.0.0.1:51004/callback").await;

    let id = ada.context.session.user;
    let stored = app.portal.backend.records.load(&tables::user(id), app.now()).await.expect("a store");
    let (user, _) = stored.expect("an account");

    for (uri, survives) in [(loopback, true), (REDIRECT_URI, false), (loopback, false)] {
        set_redirect_uris(&app, &[uri]).await;

        let devices = app.portal.organisation.oidc.devices(id, &user).await.expect("a store");
        assert_eq!(devices.iter().any(|device| device.is_program), survives, "{uri}");
        assert_eq!(has_access(&app, &tokens).await, survives, "{uri}");
    }
}

/// Leaves the account's grants with only the hash of their redirect URI, by renaming the field that holds the URI.
async fn forget_requested_uris(browser: &Visitor) {
    let app = &browser.app;
    let account = browser.context.session.user;
    let records = &app.portal.backend.records;
    let (index, _) = records.load(&tables::grant_index(account), app.now()).await.expect("a store").expect("grants");

    for id in index.select(None, None) {
        let key = Key::new(tables::slot(account), format!("oidc-grant/{id}"));
        let sealed = app.store.load(&key, app.now()).await.expect("a store").expect("a grant").value;
        let mut bytes = records.sealer.open(&key, &sealed).expect("a readable grant");

        let field = b"requested_uri";
        let start = bytes.windows(field.len()).position(|name| name == field).expect("the field");
        bytes[start] = b'_';

        let sealed = records.sealer.seal(&key, &bytes, &*records.entropy);
        app.store.put(key, sealed, None, app.now()).await.expect("a store");
    }
}

#[tokio::test]
async fn grant_with_only_a_hashed_uri_ends_when_any_redirect_uri_is_removed() {
    let (app, wiki, tokens) = stored_wiki().await;
    forget_requested_uris(&email_account(&app).await).await;

    set_redirect_uris(&app, &[REDIRECT_URI, OTHER_URI]).await;
    assert!(has_access(&app, &tokens).await);

    set_redirect_uris(&app, &[REDIRECT_URI]).await;
    assert!(wiki.refresh(&app, &tokens).await.is_none());
}

#[tokio::test]
async fn removing_a_redirect_uri_from_a_file_ends_only_its_grants() {
    for has_only_hash in [false, true] {
        let app = TestApp::open().await;
        let [wiki, ..] = clients();
        register(&app, &[]).await;
        wiki.declare_with(&app, &[REDIRECT_URI, OTHER_URI]);
        app.portal.organisation.oidc.sweep_if_due().await;

        let ada = email_account(&app).await;
        let kept = open(wiki, &ada).await;
        let stolen = open_at(wiki, &ada, OTHER_URI).await;
        if has_only_hash {
            forget_requested_uris(&ada).await;
        }

        wiki.declare_with(&app, &[REDIRECT_URI]);
        assert!(!has_access(&app, &stolen).await);

        app.portal.organisation.oidc.sweep_if_due().await;
        wiki.declare_with(&app, &[REDIRECT_URI, OTHER_URI]);

        assert!(wiki.refresh(&app, &stolen).await.is_none());
        assert!(wiki.refresh(&app, &kept).await.is_some());
    }
}

#[tokio::test]
async fn admin_is_told_of_used_applications_that_take_no_logout() {
    let (app, _, _) = stored_wiki().await;
    let diagnosis = app.portal.admin.diagnosis();
    let departures = app.portal.organisation.management.departures();
    assert!(departures.of_account(&ADA, Ending::Account).await.done().applications_without_logout.is_empty());

    change_wiki(&app, &json!({ "backchannel_logout_uri": "" })).await;
    app.portal.admin.accounts().disable(&ADA).await.done();
    app.portal.upkeep.catch_up().await.expect("a store");

    let departure = departures.of_account(&ADA, Ending::Account).await.done();
    assert_eq!(Vec::from_iter(departure.applications_without_logout), ["wiki"]);
    assert_eq!(diagnosis.diagnose(&ADA, None, None).await.done().applications_without_logout, ["wiki"]);
}
