//! The requirements of the OpenID Foundation's conformance test plans. Each test is named after the conformance modules
//! that it covers, without their prefix `oidcc-`. The tests of the Basic plan run with both `query` and `form_post`, so
//! they cover the Form Post plan too.

use data_encoding::BASE64URL_NOPAD;
use reqwest::Method;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use serde_json::{Value, json};
use testkit::account::{ADA, GRACE, Owner, forms, pass_email_step, pass_email_step_on, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};

use super::client::{
    ALL_SCOPES, AUTHORIZE, Client, DISCOVERY, JWKS, LEVELS, LOGOUT, LogoutReceiver, PKCE, Pairs, SIGNED_OUT, SILENT,
    STATE, TOKEN, USERINFO, VERIFIER, assert_error, assert_error_page, decode, destination, navigate, portal, settings,
    text, url,
};

const CONFIRM_LOGOUT: &str = "/forms/oidc/logout";

fn names(object: &Value) -> Vec<&str> {
    let mut names: Vec<_> = object.as_object().expect("an object").keys().map(String::as_str).collect();
    names.sort_unstable();
    names
}

/// Posts a form as a page of the application does: from another site, and so without cookies.
async fn post_from_application(browser: &mut Browser, path: &str, form: Pairs<'_>) -> TestResponse {
    let mut without_cookies = browser.clone();
    without_cookies.cookies.clear();
    let request = without_cookies.request(Method::POST, path).form(form);
    let request = request.header("origin", "https://wiki.example.org").header("sec-fetch-site", "cross-site");
    let response = without_cookies.send(request).await;
    assert_eq!((response.status, response.cookies()), (303, vec![]), "a new cookie would replace the session");
    navigate(browser, &response.location().expect("a redirect")).await
}

mod basic {
    use super::*;

    #[tokio::test]
    async fn server_and_server_client_secret_post() {
        let app = TestApp::open(Backend::Embedded).await;
        let client = Client::register(&app, settings("Wiki")).await;
        for (client, address) in client.in_both_modes().into_iter().zip([ADA, GRACE]) {
            let mut browser = app.browser();
            let now = app.unix_time();
            let page = client.authorize(&mut browser, &[("nonce", "n-0S6_WzA2Mj")]).await;
            assert!(page.text().contains("Sign in to Wiki"), "{}", page.text());
            let back = pass_email_step_on(&app, &mut browser, &page, address).await;
            assert!(client.code_in(&back).len() >= 22 + "postern_code_".len(), "at least 128 bits");
            let tokens = client.finish(&back).await;
            let expected = ["acr", "amr", "at_hash", "aud", "auth_time", "exp", "iat", "iss", "nonce", "sid", "sub"];
            assert_eq!(names(&tokens.claims), expected);
            let times = ["auth_time", "iat", "exp"].map(|name| tokens.claims[name].as_u64());
            assert_eq!(times, [now, now, now + 3600].map(Some));
            let id = app.services().admin.inspection().account(&address).await.expect("an account").id;
            assert_eq!([text(&tokens.claims["sub"]), text(&tokens.claims["nonce"])], [&id, "n-0S6_WzA2Mj"]);
            assert_eq!((text(&tokens.header["alg"]), tokens.body["expires_in"].as_u64()), ("RS256", Some(3600)));
            assert_eq!(names(&tokens.body), ["access_token", "expires_in", "id_token", "scope", "token_type"]);

            let code = client.code(&mut browser, &[]).await;
            let form = client.redemption(&code, &[("client_id", &client.id), ("client_secret", &client.secret)]);
            client.accept(&client.post_as(None, TOKEN, &form).await).await;
        }
    }

    /// Also covers the modules `ensure-request-without-nonce-succeeds-for-code-flow`, `display-page`, `display-popup`,
    /// `login-hint`, `ui-locales`, `claims-locales`, `ensure-request-with-unknown-parameter-succeeds` and
    /// `claims-essential`.
    #[tokio::test]
    async fn alternate_happy_flow_and_optional_parameters() {
        let (_app, client, mut browser) = portal().await;

        for client in client.in_both_modes() {
            let mut reversed = client.parameters(&[("scope", "email openid")]);
            reversed.reverse();

            let tokens = client.finish(&navigate(&mut browser, &url(AUTHORIZE, &reversed)).await).await;
            assert_eq!((text(&tokens.claims["email"]), tokens.claims.get("nonce")), (ADA, None));

            for parameter in [
                ("display", "page"),
                ("display", "popup"),
                ("login_hint", ADA),
                ("ui_locales", "se"),
                ("claims_locales", "se"),
                ("extra", "foobar"),
                ("claims", r#"{"userinfo":{"name":{"essential":true}}}"#),
            ] {
                client.sign_in(&mut browser, &[parameter]).await;
            }
        }
    }

    #[tokio::test]
    async fn response_type_missing() {
        let (_app, client, mut browser) = portal().await;
        for client in client.in_both_modes() {
            assert_eq!(client.error(&mut browser, &[("response_type", "")]).await, "invalid_request");
            for other in ["token", "id_token", "code id_token"] {
                assert_eq!(client.error(&mut browser, &[("response_type", other)]).await, "unsupported_response_type");
            }
        }
    }

    #[tokio::test]
    async fn userinfo_get_post_header_and_post_body() {
        let (_app, client, mut browser) = portal().await;

        for client in client.in_both_modes() {
            let tokens = client.sign_in(&mut browser, &[]).await;
            let mut http = client.http.clone();

            for request in [
                http.request(Method::GET, USERINFO).bearer_auth(&tokens.access),
                http.request(Method::POST, USERINFO).bearer_auth(&tokens.access),
                http.request(Method::POST, USERINFO).form(&[("access_token", &tokens.access)]),
            ] {
                assert_eq!(http.send(request).await.expect(200), json!({ "sub": tokens.claims["sub"] }));
            }
        }
    }

    /// Postern also puts these claims in the ID token, for which the conformance suite gives a warning.
    #[tokio::test]
    async fn scope_profile_email_address_phone_and_all() {
        let (app, client, mut browser) = portal().await;
        app.services().admin.accounts().set_display_name(&ADA, "Ada Byron").await.expect("an account");
        let profile = json!({ "name": "Ada Byron", "preferred_username": "ada.byron" });
        let email = json!({ "email": ADA, "email_verified": true });

        for client in client.in_both_modes() {
            for (scope, granted, parts) in [
                ("openid profile", "openid profile", vec![&profile]),
                ("openid email", "openid email", vec![&email]),
                ("openid address", "openid", vec![]),
                ("openid phone", "openid", vec![]),
                ("openid email phone address profile", "openid profile email", vec![&profile, &email]),
            ] {
                let tokens = client.sign_in(&mut browser, &[("scope", scope)]).await;
                let mut expected = json!({ "sub": tokens.claims["sub"] });

                for (name, value) in parts.iter().flat_map(|part| part.as_object().expect("an object")) {
                    assert_eq!(&tokens.claims[name], value, "{scope}");
                    expected[name] = value.clone();
                }

                assert_eq!(client.userinfo(&tokens.access).await.expect(200), expected, "{scope}");
                assert_eq!(tokens.body["scope"], granted);
            }
        }
    }

    #[tokio::test]
    async fn prompt_login_and_max_age_1() {
        let app = TestApp::open(Backend::Embedded).await;
        let client = Client::register(&app, settings("Wiki")).await;
        let mut owner = Owner::sign_up(&app, ADA).await;

        for client in client.in_both_modes() {
            for parameter in [("prompt", "login"), ("max_age", "1")] {
                app.advance(2);

                let page = client.authorize(&mut owner.browser, &[parameter]).await;
                page.page(200, "Confirm it’s you");
                assert_eq!(page.texts("p.panel"), ["Wiki asks you to confirm it’s you."]);

                let code = owner.next_code(&app);
                let back = owner.browser.submit(&page, forms::STEP_UP, &[("code", &code)]).await;
                assert_eq!(client.finish(&back).await.claims["auth_time"], app.unix_time(), "{parameter:?}");
            }
        }
    }

    #[tokio::test]
    async fn prompt_none_not_logged_in() {
        let app = TestApp::open(Backend::Embedded).await;
        for client in Client::register(&app, settings("Wiki")).await.in_both_modes() {
            assert_eq!(client.error(&mut app.browser(), &[SILENT]).await, "login_required");
        }
    }

    #[tokio::test]
    async fn prompt_none_logged_in_id_token_hint_and_max_age_10000() {
        let (app, client, mut browser) = portal().await;
        let mut grace = signed_in(&app, GRACE).await;

        for client in client.in_both_modes() {
            let first = client.sign_in(&mut browser, &[("max_age", "15000")]).await;
            let hinted = [SILENT, ("id_token_hint", &first.id_token)];

            app.advance(900);
            for request in [&[SILENT][..], &hinted, &[("max_age", "10000")]] {
                let second = client.sign_in(&mut browser, request).await;
                for name in ["sub", "auth_time"] {
                    assert_eq!(second.claims[name], first.claims[name], "{name} with {request:?}");
                }
            }
            assert_eq!(client.error(&mut grace, &hinted).await, "login_required");
        }
    }

    #[tokio::test]
    async fn ensure_request_with_acr_values_succeeds() {
        let (_app, client, mut browser) = portal().await;
        assert_eq!(client.get(DISCOVERY).await["acr_values_supported"], json!(LEVELS));
        for client in client.in_both_modes() {
            let tokens = client.sign_in(&mut browser, &[("acr_values", &LEVELS.join(" "))]).await;
            assert_eq!(tokens.claims["acr"], LEVELS[0]);
        }
    }

    #[tokio::test]
    async fn codereuse_and_codereuse_30seconds() {
        let (app, client, mut browser) = portal().await;

        for client in client.in_both_modes() {
            for secs in [0, 30, 300] {
                let code = client.code(&mut browser, &[ALL_SCOPES]).await;
                let tokens = client.accept(&client.redeem(&code, &[]).await).await;
                app.advance(secs);
                assert_error(&client.redeem(&code, &[]).await, 400, "invalid_grant");
                client.assert_revoked(&tokens).await;
            }
        }
    }

    #[tokio::test]
    async fn ensure_registered_redirect_uri() {
        let (_app, client, mut browser) = portal().await;
        for client in client.in_both_modes() {
            let uri = format!("{}/other", client.redirect_uri);
            assert_error_page(&client.authorize(&mut browser, &[("redirect_uri", &uri)]).await);
        }
    }

    #[tokio::test]
    async fn ensure_post_request_succeeds() {
        let (_app, client, mut browser) = portal().await;
        for client in client.in_both_modes() {
            client.finish(&post_from_application(&mut browser, AUTHORIZE, &client.parameters(&[])).await).await;
        }
    }

    /// Also covers the module `ensure-request-object-with-redirect-uri`.
    #[tokio::test]
    async fn request_uri_unsigned_and_unsigned_request_object() {
        let (_app, client, mut browser) = portal().await;
        let object =
            |uri: &str| unsigned(&BASE64URL_NOPAD.encode(json!({ "redirect_uri": uri }).to_string().as_bytes()));
        let good = object(&client.redirect_uri);
        let evil = "https://evil.example/";

        for client in client.in_both_modes() {
            for (parameter, error) in [
                (("request_uri", "https://wiki.example.org/request"), "request_uri_not_supported"),
                (("request", &good), "request_not_supported"),
                (("request", &object(evil)), "request_not_supported"),
            ] {
                assert_eq!(client.error(&mut browser, &[parameter]).await, error);
            }
            assert_error_page(&client.authorize(&mut browser, &[("request", &good), ("redirect_uri", evil)]).await);
        }
    }

    #[tokio::test]
    async fn refresh_token() {
        let (app, client, mut browser) = portal().await;
        let other = Client::register(&app, settings("Notes")).await;

        for client in client.in_both_modes() {
            let first = client.sign_in(&mut browser, &[ALL_SCOPES, ("prompt", "consent"), ("nonce", "first")]).await;

            app.advance(100);
            assert_error(&other.refresh(&first.refresh).await, 400, "invalid_grant");

            let second = client.renew(&first).await;
            assert_ne!(second.access, first.access);
            assert_eq!(second.refresh, first.refresh, "that of a confidential client does not rotate");
            assert_eq!(second.claims["iat"], app.unix_time());
            for name in ["sub", "sid", "auth_time", "acr", "amr", "nonce"] {
                assert_eq!(second.claims[name], first.claims[name], "{name}");
            }
            assert_eq!(client.userinfo(&second.access).await.expect(200)["email"], ADA);
        }
    }

    #[tokio::test]
    async fn ensure_request_with_valid_pkce_succeeds() {
        let (_app, client, mut browser) = portal().await;
        for client in client.in_both_modes() {
            let code = client.code(&mut browser, &PKCE).await;
            client.accept(&client.redeem(&code, &[VERIFIER]).await).await;
        }
    }
}

/// Returns a JWT with `alg: none` and these encoded claims.
fn unsigned(claims: &str) -> String {
    format!("{}.{claims}.", BASE64URL_NOPAD.encode(br#"{"alg":"none"}"#))
}

/// Covers the Config plan, and the modules of the same name in both logout plans.
#[tokio::test]
async fn discovery_endpoint_verification() {
    let app = TestApp::https(Backend::Embedded).await;
    let client = Client::register(&app, settings("Wiki")).await;

    let response = app.api_client().get(DISCOVERY).await;
    assert_eq!(response.header("content-type"), Some("application/json"));

    let metadata = response.expect(200);
    let expected = json!({
        "issuer": "https://door.example.org",
        "authorization_endpoint": "https://door.example.org/oidc/authorize",
        "token_endpoint": "https://door.example.org/oidc/token",
        "userinfo_endpoint": "https://door.example.org/oidc/userinfo",
        "jwks_uri": "https://door.example.org/oidc/jwks",
        "introspection_endpoint": "https://door.example.org/oidc/introspect",
        "introspection_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "revocation_endpoint": "https://door.example.org/oidc/revoke",
        "end_session_endpoint": "https://door.example.org/oidc/logout",
        "scopes_supported": ["openid", "profile", "email", "groups", "offline_access"],
        "response_types_supported": ["code"],
        "response_modes_supported": ["query", "form_post"],
        "grant_types_supported": ["authorization_code", "refresh_token"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": ["RS256", "ES256"],
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post", "none"],
        "code_challenge_methods_supported": ["S256"],
        "prompt_values_supported": ["none", "login", "select_account"],
        "authorization_response_iss_parameter_supported": true,
        "backchannel_logout_supported": true,
        "backchannel_logout_session_supported": true,
        "request_uri_parameter_supported": false,
    });
    for name in names(&expected) {
        assert_eq!(metadata[name], expected[name], "{name}");
    }

    let tokens = client.sign_in(&mut signed_in(&app, ADA).await, &[ALL_SCOPES, ("nonce", "n")]).await;
    let mut announced: Vec<_> = metadata["claims_supported"].as_array().expect("a list").iter().map(text).collect();
    announced.push("at_hash");
    announced.sort_unstable();
    assert_eq!(announced, names(&tokens.claims));

    let jwks = client.get(JWKS).await;
    let keys: Vec<_> = jwks["keys"].as_array().expect("a list").iter().map(|key| names(key).join(" ")).collect();
    assert_eq!(keys, ["alg e kid kty n use", "alg crv kid kty use x y"], "no private members");
    assert_eq!(decode(text(&jwks["keys"][0]["n"])).len(), 256);
}

mod rp_initiated_logout {
    use super::*;

    /// Covers the logout plan's basic module and its `no-state` variant, and also sends the request as a `POST`.
    #[tokio::test]
    async fn with_state_and_no_state() {
        let (app, client, mut browser) = portal().await;
        let with_state = format!("{SIGNED_OUT}?state={STATE}");

        for (is_post, state, expected) in
            [(false, STATE, &*with_state), (false, "", SIGNED_OUT), (true, STATE, &with_state)]
        {
            let tokens = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
            let request =
                [("id_token_hint", &*tokens.id_token), ("post_logout_redirect_uri", SIGNED_OUT), ("state", state)];

            let response = if is_post {
                post_from_application(&mut browser, LOGOUT, &request).await
            } else {
                navigate(&mut browser, &url(LOGOUT, &request)).await
            };

            assert_eq!(response.location().as_deref(), Some(expected));
            assert_eq!(client.error(&mut browser, &[SILENT]).await, "login_required");
            client.assert_revoked(&tokens).await;

            app.advance(721);
            pass_email_step(&app, &mut browser, ADA).await;
        }
    }

    #[tokio::test]
    async fn no_params_only_state_and_no_post_logout_redirect_uri() {
        let (app, client, mut browser) = portal().await;

        for (has_hint, state) in [(false, ""), (false, STATE), (true, STATE)] {
            let hint = if has_hint { client.sign_in(&mut browser, &[]).await.id_token } else { String::new() };
            let mut page = navigate(&mut browser, &url(LOGOUT, &[("id_token_hint", &hint), ("state", state)])).await;

            if !has_hint {
                client.code(&mut browser, &[SILENT]).await;
                page = browser.submit(&page, CONFIRM_LOGOUT, &[]).await;
            }

            assert!(page.text().contains("You are signed out."), "{}", page.text());
            assert_eq!(client.error(&mut browser, &[SILENT]).await, "login_required");

            app.advance(721);
            pass_email_step(&app, &mut browser, ADA).await;
        }
    }

    /// Covers the modules `bad-post-logout-redirect-uri`, `query-added-to-post-logout-redirect-uri`,
    /// `no-id-token-hint`, `modified-id-token-hint` and `bad-id-token-hint`.
    #[tokio::test]
    async fn invalid_request_asks_and_does_not_redirect() {
        let (app, client, mut browser) = portal().await;
        let hint = client.sign_in(&mut browser, &[]).await.id_token;

        let claims = hint.split('.').nth(1).expect("three parts");
        let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
        let random = SystemRandom::new();
        let key = EcdsaKeyPair::generate_pkcs8(algorithm, &random).expect("a key");
        let key = EcdsaKeyPair::from_pkcs8(algorithm, key.as_ref(), &random).expect("a key");
        let header = json!({ "alg": "ES256", "typ": "JWT", "kid": client.get(JWKS).await["keys"][1]["kid"] });
        let message = format!("{}.{claims}", BASE64URL_NOPAD.encode(header.to_string().as_bytes()));
        let signature = BASE64URL_NOPAD.encode(key.sign(&random, message.as_bytes()).expect("a signature").as_ref());

        let other = Client::register(&app, settings("Notes")).await;
        let mut pages = Vec::new();
        for (hint, client_id, uri) in [
            (&*hint, "", "https://evil.example/"),
            (&hint, "", &format!("{SIGNED_OUT}?foo=bar")),
            (&hint, &other.id, SIGNED_OUT),
            ("", "", SIGNED_OUT),
            (&unsigned(claims), &client.id, SIGNED_OUT),
            (&format!("{message}.{signature}"), &client.id, SIGNED_OUT),
        ] {
            let request = [("id_token_hint", hint), ("client_id", client_id), ("post_logout_redirect_uri", uri)];
            let page = navigate(&mut browser, &url(LOGOUT, &request)).await;
            page.page(200, "Sign out");
            client.code(&mut browser, &[SILENT]).await;
            assert!(page.form(CONFIRM_LOGOUT).iter().all(|(_, value)| value != uri), "{request:?}");
            pages.push(page);
        }

        assert_eq!(browser.submit(&pages[0], CONFIRM_LOGOUT, &[]).await.path, "/sign-in");
    }

    #[tokio::test]
    async fn request_without_hint_of_this_session_returns_after_confirmation() {
        let (app, client, mut browser) = portal().await;
        let foreign = client.sign_in(&mut signed_in(&app, GRACE).await, &[]).await.id_token;
        let mut pages = Vec::new();
        for sender in [("client_id", &*client.id), ("id_token_hint", &foreign)] {
            let request = [sender, ("post_logout_redirect_uri", SIGNED_OUT), ("state", STATE)];
            pages.push(navigate(&mut browser, &url(LOGOUT, &request)).await);
            client.code(&mut browser, &[SILENT]).await;
        }

        let back = browser.post(&pages[0], CONFIRM_LOGOUT, &[]).await;

        assert_eq!((back.status, destination(&back)), (200, Some(format!("{SIGNED_OUT}?state={STATE}"))));
        assert_eq!(client.error(&mut browser, &[SILENT]).await, "login_required");
    }
}

#[tokio::test]
async fn backchannel_rp_initiated_logout() {
    let (app, _, mut browser) = portal().await;
    let receiver = LogoutReceiver::start().await;
    let client = Client::register(&app, receiver.settings("Notes")).await;
    let tokens = client.sign_in(&mut browser, &[("nonce", "n")]).await;

    let request = [("id_token_hint", &*tokens.id_token), ("post_logout_redirect_uri", SIGNED_OUT), ("state", STATE)];
    let back = navigate(&mut browser, &url(LOGOUT, &request)).await;
    assert_eq!(back.location(), Some(format!("{SIGNED_OUT}?state={STATE}")));

    let logout_token = receiver.expect_logout(&app, &client, &tokens).await;
    assert_eq!(client.error(&mut browser, &[SILENT]).await, "login_required");
    assert_eq!(client.error(&mut browser, &[("id_token_hint", &logout_token)]).await, "invalid_request");
}
