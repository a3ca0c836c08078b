//! The signing keys and their rotation, and that no key, secret or token leaks.

use postern_applications::ApplicationFields;
use serde_json::Value;
use testkit::account::{ADA, forms, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;
use testkit::on_each_store;
use testkit::process::Process;

use super::client::{
    ALL_SCOPES, CALLBACK, Client, DAY, JWKS, LOGOUT, LogoutReceiver, PKCE, REVOKE, SILENT, TOKEN, USERINFO, VERIFIER,
    decode, navigate, portal, settings, text, url, verify,
};
use crate::walkthrough::devices::verify_email;

fn key_ids(jwks: &Value) -> Vec<&str> {
    jwks["keys"].as_array().expect("a list").iter().map(|key| text(&key["kid"])).collect()
}

#[tokio::test]
async fn application_can_choose_es256() {
    let (app, _, mut browser) = portal().await;
    let receiver = LogoutReceiver::start().await;
    let fields = ApplicationFields { algorithm: Some("ES256".into()), ..receiver.settings("Notes") };
    let client = Client::register(&app, fields).await;

    let tokens = client.sign_in(&mut browser, &[]).await;
    assert_eq!(tokens.header["alg"], "ES256");

    client.code(&mut browser, &[SILENT, ("id_token_hint", &tokens.id_token)]).await;
    browser.post_form(forms::SIGN_OUT, &[]).await;
    receiver.expect_logout(&app, &client, &tokens).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn instances_share_their_keys_and_keep_them_across_a_restart() {
    let mut app = TestApp::open(Backend::redis()).await;
    let first = Client::register_without_signing_keys(&app, settings("Wiki")).await;
    let second = first.at(app.spawn_process());

    let (jwks, other) = tokio::join!(first.get(JWKS), second.get(JWKS));
    assert_eq!(jwks, other, "both have generated keys at once");

    app.services().organisation.management.applications().rotate_signing_keys(false).await.expect("new keys");
    let rotated = second.get(JWKS).await;
    assert_eq!((&key_ids(&rotated)[..2], key_ids(&rotated).len()), (&key_ids(&jwks)[..], 4));

    app.restart().await;
    assert_eq!(first.at(app.address).get(JWKS).await, rotated);
}

#[tokio::test]
async fn rotation_publishes_keys_a_day_before_they_sign_and_keeps_the_old_ones() {
    let (app, client, mut browser) = portal().await;
    let old = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let before = client.get(JWKS).await;

    let signs_from =
        app.services().organisation.management.applications().rotate_signing_keys(false).await.expect("new keys");
    assert_eq!(signs_from.unix_secs(), app.unix_time() + DAY);

    let announced = client.get(JWKS).await;
    app.advance(DAY - 1);
    let last_old = client.renew(&old).await;
    assert!(verify(&before, &last_old.id_token).is_some(), "a client may have cached the keys for a day");
    assert_eq!(key_ids(&client.get(JWKS).await)[0], last_old.header["kid"], "some clients use only the first key");

    app.advance(1);
    let new = client.renew(&last_old).await;
    let after = client.get(JWKS).await;
    assert!(verify(&before, &new.id_token).is_none() && verify(&announced, &new.id_token).is_some());
    assert_eq!(key_ids(&after)[0], new.header["kid"]);
    assert!(verify(&after, &last_old.id_token).is_some());

    app.advance(30 * DAY);
    assert_eq!(key_ids(&client.get(JWKS).await), key_ids(&after)[..2]);
}

#[tokio::test]
async fn dropping_old_keys_withdraws_them_at_once() {
    let (app, client, mut browser) = portal().await;
    let old = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
    app.services().organisation.management.applications().rotate_signing_keys(true).await.expect("new keys");
    let jwks = client.get(JWKS).await;
    assert_eq!((key_ids(&jwks).len(), verify(&jwks, &old.id_token)), (2, None));
    assert_eq!(client.error(&mut browser, &[("id_token_hint", &old.id_token)]).await, "invalid_request");
    client.renew(&old).await;
}

on_each_store! {
    async fn store_contains_no_token_secret_or_key(backend: Backend) {
        let app = TestApp::open(backend).await;
        let client = Client::register_without_signing_keys(&app, settings("Wiki")).await;
        let mut browser = signed_in(&app, ADA).await;
        let code = client.code(&mut browser, &[ALL_SCOPES]).await;
        let tokens = client.accept(&client.redeem(&code, &[]).await).await;
        let mut secrets = vec![client.secret.clone().into_bytes()];
        // A private key in PKCS#8 contains the modulus, so searching for the modulus would find a leaked key.
        secrets.push(decode(text(&client.get(JWKS).await["keys"][0]["n"])));

        for token in [&code, &tokens.access, &tokens.refresh] {
            let encoded = token.splitn(3, '_').nth(2).expect("a prefix");
            secrets.extend([encoded.as_bytes().to_vec(), decode(encoded)[32..48].to_vec()]);
        }

        let dump = app.dump_store();
        let contains = |bytes: &[u8]| dump.windows(bytes.len()).any(|window| window[0] == bytes[0] && window == bytes);
        assert!(contains(b"oidc-grant/"), "the dump has the records");
        for (index, secret) in secrets.iter().enumerate() {
            assert!(!contains(secret), "secret {index}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn trace_log_contains_no_token_or_secret() {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let secret = "0123456789abcdefghijklmnopqrstuv";
    let table = format!(
        "[[apps]]\nname = 'Wiki'\nclient_id = 'wiki'\nclient_secret = '{secret}'\nredirect_uris = ['{CALLBACK}']\nlevel = 1\nwho = 'everyone'"
    );
    std::fs::write(file.path(), table).expect("written");
    let mut process = Process::start(&[("POSTERN_LOG", "trace"), ("POSTERN_CONFIG", &file.path().to_string_lossy())]);
    let mut browser = Browser::new(process.address, &process.origin());
    let client = Client::new(Browser::api_client(process.address, &process.origin()), "wiki", secret);
    verify_email(&mut browser, "/sign-in").await;

    let code = client.code(&mut browser, &[PKCE[0], PKCE[1], ALL_SCOPES]).await;
    let wrong = client.redemption(&code, &[("client_id", "wiki"), ("client_secret", &secret[..31])]);
    client.post_as(None, TOKEN, &wrong).await.expect(401);

    let first = client.accept(&client.redeem(&code, &[VERIFIER]).await).await;
    let second = client.renew(&first).await;
    client.userinfo(&second.access).await.expect(200);
    browser.get(&url(USERINFO, &[("access_token", &second.access)])).await.expect(401);

    client.post(REVOKE, &[("token", &second.refresh)]).await.expect(200);
    navigate(&mut browser, &url(LOGOUT, &[("id_token_hint", &first.id_token)])).await;
    let log = process.stop().join("\n");
    assert!(log.contains("the client secret is wrong") && log.contains(TOKEN), "{log}");

    let basic = data_encoding::BASE64.encode(format!("wiki:{secret}").as_bytes());
    let tokens = [&first, &second].map(|it| [&*it.access, &it.refresh, &it.id_token]).concat();
    for secret in [&secret[..31], &basic, &code, VERIFIER.1].into_iter().chain(tokens) {
        assert!(!log.contains(secret), "{secret} in {log}");
    }
}
