//! What an OpenID Connect application gets, and loses, without an administrator asking for it.

use postern_applications::{ApplicationFields, Warning};
use serde_json::json;
use testkit::account::{ADA, signed_in};
use testkit::app::TestApp;
use testkit::on_each_store;

use super::client::{Client, DAY, REVOKE, portal_on, settings};
use crate::organisation::sso::forward_auth::flow::{
    self, FAMILIES, assert_allowed, auth_request, fetch_gate_cookie, send,
};

async fn is_accepted(client: &Client) -> bool {
    client.post(REVOKE, &[("token", "unknown")]).await.status == 200
}

async fn replace_secret(app: &TestApp, old: &Client) -> Client {
    let replaced = app.services().organisation.management.applications().replace_secret("Wiki").await;
    let secret = replaced.expect("a change").client_secret.expect("a secret");
    Client { secret: secret.expose().clone(), ..old.clone() }
}

async fn secret_warning(app: &TestApp) -> Option<String> {
    let wiki = app.services().organisation.management.applications().get("Wiki").await.expect("an application");
    wiki.application.warnings.iter().map(Warning::describe).find(|text| text.contains("previous secret"))
}

on_each_store! {
    async fn person_cannot_keep_claims_from_a_new_application_by_editing_the_url(backend: Backend) {
        let app = TestApp::open(backend).await;
        let client = Client::register(&app, ApplicationFields { scopes: None, ..settings("Wiki") }).await;

        let tokens = client.sign_in(&mut signed_in(&app, ADA).await, &[("scope", "openid")]).await;

        assert_eq!((&tokens.body["scope"], &*tokens.refresh), (&json!("openid profile email groups"), ""));
        assert_eq!(tokens.claims["groups"], json!([]));
    }

    async fn previous_secret_ends_7_days_after_the_first_use_of_the_new_one(backend: Backend) {
        let (app, old, _) = portal_on(backend).await;
        let new = replace_secret(&app, &old).await;

        // Neither the old secret nor a wrong one starts the week.
        assert!(is_accepted(&old).await && !is_accepted(&Client { secret: "wrong".into(), ..old.clone() }).await);
        app.advance(90 * DAY);
        assert!(is_accepted(&old).await);

        assert!(is_accepted(&new).await);
        app.advance(7 * DAY - 60);
        let change = ApplicationFields { description: Some("The date outlasts a change".into()), ..Default::default() };
        app.services().organisation.management.applications().change("Wiki", &change).await.expect("a change");
        assert!(is_accepted(&new).await && is_accepted(&old).await);
        let warning = secret_warning(&app).await;

        app.advance(60);
        assert!(is_accepted(&new).await && !is_accepted(&old).await);
        assert!(warning.is_some_and(|text| text.contains("still works until")));
        assert_eq!(secret_warning(&app).await, None);
    }

    async fn next_secret_does_not_inherit_the_end_of_an_earlier_one(backend: Backend) {
        let (app, first, _) = portal_on(backend).await;
        let applications = app.services().organisation.management.applications();
        let second = replace_secret(&app, &first).await;
        assert!(is_accepted(&second).await);
        applications.remove_previous_secret("Wiki").await.expect("a previous secret");

        let third = replace_secret(&app, &second).await;
        app.advance(8 * DAY);
        assert!(is_accepted(&second).await && is_accepted(&third).await);

        app.advance(8 * DAY);
        replace_secret(&app, &third).await;
        assert!(is_accepted(&third).await && !is_accepted(&second).await);
    }

    async fn access_token_passes_forward_auth_unchanged_and_opens_nothing_itself(backend: Backend) {
        const WIKI: &str = "https://wiki.example.org/api";
        let (app, _rules) = flow::open(backend, &[("POSTERN_GATE_COOKIE_DOMAINS", "")]).await;
        let client = Client::register(&app, settings("Notes")).await;
        let mut ada = signed_in(&app, ADA).await;
        let header = format!("Bearer {}", client.sign_in(&mut ada, &[]).await.access);
        let cookie = fetch_gate_cookie(&app, &mut ada, WIKI).await;

        for family in FAMILIES {
            let request = |url| auth_request(&app, &app.browser(), family, "GET", url).header("authorization", &header);
            let public = send(request("https://wiki.example.org/public")).await;
            assert_eq!(public.header("authorization"), Some(&*header));

            let with_cookie = send(request(WIKI).header("cookie", &cookie)).await;
            assert_allowed(&with_cookie, ADA, "1");
            assert_eq!(with_cookie.header("authorization"), Some(&*header));

            assert_eq!(send(request(WIKI)).await.status, 401);
        }
    }
}
