//! The settings of each OpenID Connect application: scopes, token lifetime, plain HTTP, secrets, and the date from
//! which a stricter level applies.

use postern_applications::{ApplicationFields, InvalidField};
use postern_core::model::Timestamp;
use postern_management::{ManagementError, ManagementRefusal};
use serde_json::{Value, json};
use testkit::account::{ADA, signed_in};
use testkit::app::TestApp;

use super::client::{ALL_SCOPES, CONTINUE_LINK, Client, SILENT, TOKEN, assert_error, click, portal};

const DAY_SECS: u64 = 24 * 60 * 60;

fn fields(settings: Value) -> ApplicationFields {
    serde_json::from_value(settings).expect("settings")
}

async fn change_wiki(app: &TestApp, settings: Value) {
    app.services()
        .organisation
        .management
        .applications()
        .change("Wiki", &fields(settings))
        .await
        .expect("valid settings");
}

#[tokio::test]
async fn http_redirect_uri_works_only_on_a_private_address_and_with_the_switch() {
    let (app, _, mut browser) = portal().await;
    let admin = &app.services().organisation.management;
    let photos = |host: &str, allow_http: Option<bool>| {
        fields(json!({
            "name": "Photos",
            "redirect_uris": [format!("http://{host}:2283/auth/login")],
            "allow_http": allow_http,
            "who": ["everyone"],
            "level": 1,
        }))
    };

    let client = Client::register(&app, photos("192.168.1.50", Some(true))).await;
    client.sign_in(&mut browser, &[]).await;

    for result in [
        admin.applications().register(&photos("192.168.1.50", None)).await.map(drop),
        admin.applications().register(&photos("photos.example.org", Some(true))).await.map(drop),
        admin.applications().change("Photos", &fields(json!({ "allow_http": false }))).await.map(drop),
    ] {
        let is_refused = matches!(
            result,
            Err(ManagementError::Refused(ManagementRefusal::InvalidApplication(InvalidField::RedirectUris)))
        );
        assert!(is_refused, "{result:?}");
    }
}

#[tokio::test]
async fn application_that_cannot_ask_for_offline_access_gets_it_by_its_settings() {
    let (app, client, mut browser) = portal().await;
    assert_eq!(client.sign_in(&mut browser, &[]).await.refresh, "");
    change_wiki(&app, json!({ "scopes": ["offline_access"] })).await;
    let tokens = client.sign_in(&mut browser, &[]).await;
    assert_eq!(tokens.body["scope"], "openid offline_access");
    client.renew(&tokens).await;
}

#[tokio::test]
async fn application_with_fixed_scopes_gets_the_groups_as_written_by_its_settings() {
    let (app, client, mut browser) = portal().await;
    for group in ["staff", "GrafanaAdmin"] {
        app.services()
            .organisation
            .management
            .groups()
            .add_member(&ADA, &group.parse().expect(group))
            .await
            .expect("an account");
    }
    let fixed = [("scope", "openid profile email")];

    assert_eq!(client.sign_in(&mut browser, &fixed).await.claims.get("groups"), None);

    change_wiki(&app, json!({ "scopes": ["groups"] })).await;
    let tokens = client.sign_in(&mut browser, &fixed).await;
    assert_eq!(tokens.claims["groups"], json!(["GrafanaAdmin", "staff"]));
    assert_eq!(client.userinfo(&tokens.access).await.expect(200)["groups"], tokens.claims["groups"]);
}

#[tokio::test]
async fn application_gets_only_its_allowed_scopes() {
    let (app, client, mut browser) = portal().await;
    change_wiki(&app, json!({ "allowed_scopes": ["email"] })).await;

    let tokens = client.sign_in(&mut browser, &[ALL_SCOPES]).await;

    assert_eq!((tokens.body["scope"].as_str(), tokens.refresh.as_str()), (Some("openid email"), ""));
    let (_, preview) =
        app.services().organisation.management.applications().preview_claims("Wiki", &ADA).await.expect("claims");
    for claims in [client.userinfo(&tokens.access).await.expect(200), tokens.claims, json!(preview)] {
        assert_eq!(["email", "name", "groups"].map(|name| claims.get(name).is_some()), [true, false, false]);
    }
}

#[tokio::test]
async fn existing_tokens_lose_a_scope_for_good_when_it_is_no_longer_allowed() {
    let (app, client, mut browser) = portal().await;
    let tokens = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let code = client.code(&mut browser, &[ALL_SCOPES]).await;

    change_wiki(&app, json!({ "allowed_scopes": ["profile", "offline_access"] })).await;
    change_wiki(&app, json!({ "allowed_scopes": ["profile", "email", "offline_access"] })).await;

    assert_eq!(client.userinfo(&tokens.access).await.expect(200).get("email"), None);
    // Many libraries repeat their configured scopes in every refresh.
    let scope = ("scope", "openid profile groups offline_access");
    let refresh = [("grant_type", "refresh_token"), ("refresh_token", &tokens.refresh), scope];
    for response in [client.post(TOKEN, &refresh).await, client.redeem(&code, &[]).await] {
        assert_eq!(response.expect(200)["scope"], "openid profile offline_access");
    }
}

#[tokio::test]
async fn existing_refresh_token_ends_when_offline_access_is_no_longer_allowed() {
    let (app, client, mut browser) = portal().await;
    let tokens = client.sign_in(&mut browser, &[ALL_SCOPES]).await;

    change_wiki(&app, json!({ "allowed_scopes": [] })).await;

    assert_error(&client.refresh(&tokens.refresh).await, 400, "invalid_grant");
    client.userinfo(&tokens.access).await.expect(200);
}

#[tokio::test]
async fn allowed_scopes_must_include_what_the_application_always_gets() {
    let (app, _, _) = portal().await;

    for mut settings in [json!({ "scopes": ["groups"] }), json!({ "send_groups": ["*=user"] })] {
        settings["allowed_scopes"] = json!(["email"]);
        let result =
            app.services().organisation.management.applications().change("Wiki", &fields(settings)).await.map(drop);

        let Err(ManagementError::Refused(ManagementRefusal::InvalidApplication(field))) = result else {
            panic!("{result:?}")
        };
        assert_eq!(field.name(), "allowed_scopes");
    }
}

#[tokio::test]
async fn unused_refresh_token_works_for_the_lifetime_of_its_application() {
    for lifetime in [2 * 60 * 60, 90 * DAY_SECS] {
        let (app, client, mut browser) = portal().await;
        change_wiki(&app, json!({ "refresh_lifetime": lifetime })).await;
        let tokens = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
        app.advance(lifetime - 1);
        let tokens = client.renew(&tokens).await;

        app.advance(lifetime);
        assert_error(&client.refresh(&tokens.refresh).await, 400, "invalid_grant");
    }
}

#[tokio::test]
async fn previous_secret_works_beside_the_new_one_until_it_is_removed() {
    let (app, old, mut browser) = portal().await;
    let admin = &app.services().organisation.management;
    let tokens = old.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let secret = admin.applications().replace_secret("Wiki").await.expect("a change").client_secret.expect("a secret");
    let new = Client { secret: secret.expose().clone(), ..old.clone() };
    change_wiki(&app, json!({ "description": "Both secrets outlast another change" })).await;
    let third = admin.applications().replace_secret("Wiki").await;
    assert!(matches!(third, Err(ManagementError::Refused(ManagementRefusal::PreviousSecretExists))), "{third:?}");
    old.renew(&tokens).await;
    new.renew(&tokens).await;

    admin.applications().remove_previous_secret("Wiki").await.expect("a previous secret");
    assert_error(&old.refresh(&tokens.refresh).await, 401, "invalid_client");
    new.renew(&tokens).await;
}

#[tokio::test]
async fn tokens_of_the_old_level_work_until_a_stricter_level_starts() {
    let (app, client, mut browser) = portal().await;
    let from = Timestamp::from_secs((app.unix_time() + 600).cast_signed());
    change_wiki(&app, json!({ "level": 2, "level_from": from.rfc3339() })).await;
    app.advance(599);
    let tokens = client.renew(&client.sign_in(&mut browser, &[ALL_SCOPES, SILENT]).await).await;
    client.userinfo(&tokens.access).await.expect(200);

    app.advance(1);
    client.assert_revoked(&tokens).await;
    assert!(client.callback(&client.authorize(&mut browser, &[SILENT]).await).contains_key("error"));
}

#[tokio::test]
async fn prompt_before_a_stricter_level_can_be_skipped_and_comes_once_a_day() {
    let (app, client, mut browser) = portal().await;
    let from = Timestamp::from_secs((app.unix_time() + 7 * DAY_SECS).cast_signed());
    change_wiki(&app, json!({ "level": 2, "level_from": from.rfc3339() })).await;
    let prompt = client.authorize(&mut browser, &[]).await;
    assert!(prompt.text().contains("Wiki needs a passkey or an authenticator app"), "{}", prompt.text());
    client.finish(&click(&mut browser, &prompt, CONTINUE_LINK).await).await;

    app.advance(DAY_SECS - 1);
    let mut other_device = signed_in(&app, ADA).await;
    client.sign_in(&mut other_device, &[]).await;
    app.advance(1);
    client.authorize(&mut other_device, &[]).await.page(200, "Add a passkey");
}
