//! `/api/v1/mfa/webauthn`: WebAuthn with the relying party specified in the body or in request headers.

use data_encoding::BASE64URL_NOPAD;
use postern_testing::Authenticator;
use reqwest::Method;
use reqwest::header::HeaderValue;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use testkit::app::TestApp;
use testkit::browser::TestResponse;
use testkit::mfa_api::{service, service_for};
use testkit::on_each_store;
use testkit::service::{BANK, SHOP, Service, headers};

const REGISTER: &str = "/webauthn/register";
const LOGIN: &str = "/webauthn/login";
const CREDENTIALS: &str = "/webauthn/credentials";
const UNKNOWN_ID: &str = "00000000-0000-4000-8000-000000000000";

pub async fn begin(service: &mut Service, route: &str, origin: &str, user: Option<&str>) -> TestResponse {
    service.call_with_headers(Method::POST, route, Value::Null, &headers(origin, user)).await
}

pub async fn finish(service: &mut Service, route: &str, origin: &str, user: &str, response: Value) -> TestResponse {
    service.call_with_headers(Method::PUT, route, response, &headers(origin, Some(user))).await
}

/// Registers a security key. Returns the user id and the key handle hash.
async fn register_key(
    service: &mut Service,
    origin: &str,
    user: Option<&str>,
    key: &mut Authenticator,
) -> (String, String) {
    let creation_options = begin(service, REGISTER, origin, user).await.expect(200);
    let user = creation_options["uuid"].as_str().expect("a uuid").to_owned();
    let response = key.create(&creation_options, origin, |_| {});
    let result = finish(service, REGISTER, origin, &user, response).await.expect(200);
    assert_eq!(result.as_object().map(serde_json::Map::len), Some(1), "{result}");
    (user, result["key_handle_hash"].as_str().expect("a hash").to_owned())
}

async fn log_in(service: &mut Service, origin: &str, user: &str, key: &mut Authenticator) -> TestResponse {
    let request_options = begin(service, LOGIN, origin, Some(user)).await.expect(200);
    let response = key.get(&request_options, origin, |_| {});
    finish(service, LOGIN, origin, user, response).await
}

fn key_handle_hash(key: &Authenticator) -> String {
    BASE64URL_NOPAD.encode(&Sha256::digest(&key.id))
}

on_each_store! {
    async fn one_user_registers_and_logs_in_at_two_relying_parties(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut shop_key = Authenticator::new(1);
        let mut bank_key = Authenticator::new(2);
        let creation_options = begin(&mut service, REGISTER, SHOP, None).await.expect(200);
        assert_eq!(creation_options["publicKey"]["rp"], json!({ "id": "shop.example", "name": "Shop" }));
        let entity = &creation_options["publicKey"]["user"];
        assert_eq!((&entity["name"], &entity["displayName"]), (&json!("byron"), &json!("Lord Byron")));
        assert_ne!(entity["id"], creation_options["uuid"], "the user handle is opaque");

        let (user, hash) = register_key(&mut service, SHOP, None, &mut shop_key).await;
        assert_eq!(hash, key_handle_hash(&shop_key));
        let (same_user, other_hash) = register_key(&mut service, BANK, Some(&user), &mut bank_key).await;
        assert_eq!((same_user, other_hash), (user.clone(), key_handle_hash(&bank_key)));
        for (origin, key) in [(SHOP, &mut shop_key), (BANK, &mut bank_key)] {
            let accepted = log_in(&mut service, origin, &user, key).await.expect(200);
            let id = BASE64URL_NOPAD.encode(&key.id);
            let hash = key_handle_hash(key);
            assert_eq!(accepted, json!({ "credentialId": id, "key_handle_hash": hash, "userUuid": user, "userVerified": true }));
        }
        let request_options = begin(&mut service, LOGIN, BANK, Some(&user)).await.expect(200);
        assert_eq!(request_options["publicKey"]["rpId"], "login.bank.example");
        assert_eq!(request_options["publicKey"]["allowCredentials"].as_array().map(Vec::len), Some(1));
    }

    async fn error_detail_identifies_missing_or_invalid_header(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let all_headers = headers(SHOP, Some(UNKNOWN_ID));
        let assert_mentions = |rejected: TestResponse, name: &str| {
            let problem = rejected.problem(400, "bad-setting");
            let detail = problem["detail"].as_str().expect("text");
            assert!(detail.to_lowercase().contains(&name.to_lowercase()), "{name}: {detail}");
        };

        for index in 0..5 {
            let mut modified = all_headers.clone();
            let (name, _) = modified.remove(index);
            assert_mentions(service.call_with_headers(Method::POST, REGISTER, Value::Null, &modified).await, name);
            assert_mentions(service.call_with_headers(Method::POST, LOGIN, Value::Null, &modified).await, name);
            modified.insert(index, (name, "  ".to_owned()));
            assert_mentions(service.call_with_headers(Method::POST, LOGIN, Value::Null, &modified).await, name);
            modified[index].1 = "x".repeat(300);
            assert_mentions(service.call_with_headers(Method::POST, REGISTER, Value::Null, &modified).await, name);
            let duplicated = [all_headers.clone(), vec![all_headers[index].clone()]].concat();
            assert_mentions(service.call_with_headers(Method::POST, REGISTER, Value::Null, &duplicated).await, name);
        }

        for (name, bad) in [
            ("x-mfa-RPID", "shop.example/"),
            ("x-mfa-RPOrigin", "http://shop.example"),
            ("x-mfa-RPOrigin", "https://shop.example/path"),
            ("x-mfa-RPOrigin", "shop.example"),
        ] {
            let mut wrong = headers(SHOP, None);
            bad.clone_into(&mut wrong.iter_mut().find(|(header, _)| *header == name).expect("a header").1);
            let rejected = service.call_with_headers(Method::POST, REGISTER, Value::Null, &wrong).await;
            assert_eq!(rejected.status, 400, "{name}: {bad}");
            assert!(rejected.body.contains("x-mfa-RP"), "{name}: {bad}: {}", rejected.body);
        }
    }

    async fn user_id_is_required_except_to_begin_registration(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator::new(1);
        let creation_options = begin(&mut service, REGISTER, SHOP, None).await.expect(200);
        let response = key.create(&creation_options, SHOP, |_| {});

        for (method, route, body) in [
            (Method::PUT, REGISTER, response),
            (Method::POST, LOGIN, Value::Null),
            (Method::DELETE, "/webauthn/user", Value::Null),
            (Method::DELETE, "/webauthn/credential/AA", Value::Null),
        ] {
            let rejected = service.call_with_headers(method, route, body, &headers(SHOP, None)).await;
            assert!(rejected.problem(400, "bad-setting")["detail"].as_str().expect("text").contains("UserUUID"), "{route}");
        }

        begin(&mut service, REGISTER, SHOP, Some("nonsense")).await.problem(400, "bad-setting");
        for unknown_user in [UNKNOWN_ID, "nonsense"] {
            begin(&mut service, LOGIN, SHOP, Some(unknown_user)).await.problem(404, "not-enrolled");
        }
    }

    async fn unicode_names_are_accepted_and_icons_are_ignored(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut request_headers = headers(SHOP, None);
        "Bäh \u{1f511}".clone_into(&mut request_headers[3].1);
        request_headers.extend([("x-mfa-RPIcon", "https://shop.example/i.png".to_owned()), ("X-MFA-UserIcon", "x".repeat(2000))]);
        let creation_options = service.call_with_headers(Method::POST, REGISTER, Value::Null, &request_headers).await.expect(200);
        assert_eq!(creation_options["publicKey"]["user"]["name"], "Bäh \u{1f511}");
    }

    async fn header_errors_say_what_is_wrong(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;

        for (username, expected) in [
            (None, "The header x-mfa-Username is missing or empty."),
            (Some(b"Jos\xe9".as_slice()), "x-mfa-Username must be encoded as UTF-8."),
            (Some(b"a\tb".as_slice()), "x-mfa-Username must be free of control characters"),
            (Some([b'a'; 256].as_slice()), "x-mfa-Username must be 1 to 255 characters long."),
        ] {
            let mut request = service.http.request(Method::POST, "/api/v1/mfa/webauthn/register");
            let credentials = [("x-mfa-apikey", service.key.clone()), ("x-mfa-apisecret", service.secret.clone())];
            for (name, value) in headers(SHOP, None).into_iter().chain(credentials).filter(|(name, _)| *name != "x-mfa-Username") {
                request = request.header(name, value);
            }

            if let Some(username) = username {
                request = request.header("x-mfa-Username", HeaderValue::from_bytes(username).expect("a value"));
            }

            let problem = service.http.send(request).await.problem(400, "bad-setting");

            assert!(problem["detail"].as_str().expect("text").starts_with(expected), "{problem}");
        }
    }

    async fn registration_and_sign_in_accept_parameters_in_a_json_body(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator::new(1);
        let mut body = json!({ "rpId": "shop.example", "rpOrigin": SHOP, "username": "José 李", "residentKey": "discouraged" });
        let options = service.post(REGISTER, body.clone()).await.expect(200);
        let public_key = &options["publicKey"];
        assert_eq!([&public_key["user"]["name"], &public_key["user"]["displayName"]], ["José 李"; 2]);
        assert_eq!(public_key["rp"], json!({ "id": "shop.example", "name": "shop.example" }));
        assert_eq!(public_key["authenticatorSelection"]["residentKey"], "discouraged");
        body["userUuid"] = options["uuid"].clone();
        body["credential"] = key.create(&options, SHOP, |_| {});
        service.put(REGISTER, body.clone()).await.expect(200);
        body.as_object_mut().expect("an object").remove("credential");
        let parameters = body.clone();
        let options = service.post(LOGIN, body.clone()).await.expect(200);
        body["credential"] = key.get(&options, SHOP, |_| {});
        body["challenge"] = "b3RoZXI".into();
        service.put(LOGIN, body.clone()).await.problem(401, "key-refused");
        body["challenge"] = options["publicKey"]["challenge"].clone();
        assert_eq!(service.put(LOGIN, body.clone()).await.expect(200)["key_handle_hash"], key_handle_hash(&key));

        for (name, value) in [("rpId", SHOP), ("rpOrigin", "shop.example"), ("username", ""), ("userUuid", "ada"), ("residentKey", "yes")] {
            let mut invalid = parameters.clone();
            invalid[name] = value.into();
            let problem = service.post(REGISTER, invalid).await.problem(400, "bad-setting");
            assert!(problem["detail"].as_str().expect("text").starts_with(&format!("{name} must be ")), "{problem}");
        }
    }

    async fn misspelt_requirement_is_refused_by_name(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let body = json!({ "rpId": "shop.example", "rpOrigin": SHOP, "userUuid": UNKNOWN_ID, "username": "ada" });
        let mut user_headers = headers(SHOP, Some(UNKNOWN_ID));
        let calls = [(Method::POST, REGISTER), (Method::PUT, REGISTER), (Method::POST, LOGIN), (Method::PUT, LOGIN)];

        for (method, route) in calls.clone() {
            for (name, value) in [("authenticatorSelection", json!({ "userVerification": "required" })), ("requireUserVerification", json!(true))] {
                let mut body = body.clone();
                body[name] = value;
                let problem = service.call_with_headers(method.clone(), route, body, &[]).await.problem(400, "malformed");
                assert!(problem["detail"].to_string().contains(&format!("The member {name} is unknown")), "{problem}");
            }

            let body = json!({ "userVerification": "required" });
            let problem = service.call_with_headers(method, route, body, &user_headers).await.problem(400, "malformed");
            assert!(problem["detail"].to_string().contains("userVerification has no effect"), "{problem}");
        }

        // The demo page of serverless-mfa-api-go sends this body.
        let demo = json!({ "relyingParty": { "id": "shop.example" }, "user": { "name": "ada" }, "attestation": "none" });
        service.call_with_headers(Method::POST, REGISTER, demo, &user_headers).await.expect(200);

        user_headers.push(("x-mfa-User-Verification", "required".to_owned()));
        for (method, route) in calls {
            let problem = service.call_with_headers(method, route, Value::Null, &user_headers).await.problem(400, "bad-setting");
            assert_eq!(problem["detail"], "The header x-mfa-user-verification is unknown.");
        }
    }

    async fn pin_that_is_required_only_at_the_end_of_a_registration_is_enforced(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator { verifies_user: false, ..Authenticator::new(1) };

        let options = begin(&mut service, REGISTER, SHOP, Some(UNKNOWN_ID)).await.expect(200);
        let credential = key.create(&options, SHOP, |_| {});
        let body = json!({ "rpId": "shop.example", "rpOrigin": SHOP, "userUuid": UNKNOWN_ID, "userVerification": "required", "credential": credential });
        service.put(REGISTER, body).await.problem(422, "key-refused");

        let options = begin(&mut service, REGISTER, SHOP, Some(UNKNOWN_ID)).await.expect(200);
        let credential = key.create(&options, SHOP, |_| {});
        let mut required = headers(SHOP, Some(UNKNOWN_ID));
        required.push(("x-mfa-UserVerification", "required".to_owned()));
        service.call_with_headers(Method::PUT, REGISTER, credential, &required).await.problem(422, "key-refused");
    }

    async fn sign_in_that_requires_a_pin_refuses_a_parallel_challenge_that_asked_for_none(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator::new(1);
        let (user, _) = register_key(&mut service, SHOP, None, &mut key).await;
        let mut body = json!({ "rpId": "shop.example", "rpOrigin": SHOP, "userUuid": user });
        let without_pin = service.post(LOGIN, body.clone()).await.expect(200);
        key.verifies_user = false;
        let credential = key.get(&without_pin, SHOP, |_| {});

        body["userVerification"] = "required".into();
        body["credential"] = credential.clone();
        service.put(LOGIN, body).await.problem(401, "key-refused");

        let mut required = headers(SHOP, Some(&user));
        required.push(("x-mfa-UserVerification", "required".to_owned()));
        service.call_with_headers(Method::PUT, LOGIN, credential.clone(), &required).await.problem(401, "key-refused");

        finish(&mut service, LOGIN, SHOP, &user, credential).await.expect(200);
    }

    // The request that begins the sign-in needs the field `discoverable`. The request that finishes it also needs
    // `challenge`.
    async fn usernameless_sign_in_must_be_requested_explicitly(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator::new(1);
        let (user, _) = register_key(&mut service, SHOP, None, &mut key).await;

        let mut body = json!({ "rpId": "shop.example", "rpOrigin": SHOP, "clientIp": "2001:db8::1" });
        service.post(LOGIN, body.clone()).await.problem(400, "malformed");
        body["discoverable"] = true.into();
        let options = service.post(LOGIN, body.clone()).await.expect(200);
        assert_eq!(options["publicKey"]["allowCredentials"], json!([]));
        assert_eq!(options["publicKey"]["userVerification"], "required");

        body["credential"] = key.get(&options, SHOP, |_| {});
        service.put(LOGIN, body.clone()).await.problem(400, "malformed");
        body["challenge"] = options["publicKey"]["challenge"].clone();
        assert_eq!(service.put(LOGIN, body.clone()).await.expect(200)["userUuid"], user);

        body["userUuid"] = user.clone().into();
        service.put(LOGIN, body).await.problem(400, "bad-setting");
        key.verifies_user = false;
        assert_eq!(log_in(&mut service, SHOP, &user, &mut key).await.expect(200)["userVerified"], false);
    }

    // The alternative spellings are snake case field names, a UUID without hyphens, and an origin with its default
    // port.
    async fn registration_accepts_alternative_spellings_of_its_parameters(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut body = json!({
            "rpId": "shop.example",
            "rpOrigin": "https://shop.example:443/",
            "username": "ada",
            "userDisplayName": "",
            "user_uuid": UNKNOWN_ID.replace('-', ""),
            "user_verification": "required",
        });

        let options = service.post(REGISTER, body.clone()).await.expect(200);
        assert_eq!(options["uuid"], UNKNOWN_ID);
        assert_eq!(options["publicKey"]["authenticatorSelection"]["userVerification"], "required");

        body["user_uuid"] = "00000000-0000-0000-0000-000000000000".into();
        service.post(REGISTER, body).await.problem(400, "bad-setting");
    }

    async fn user_id_in_the_body_is_refused_if_the_request_passes_parameters_in_headers(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let (victim, _) = register_key(&mut service, SHOP, None, &mut Authenticator::new(1)).await;
        for route in [REGISTER, LOGIN] {
            let user_headers = headers(SHOP, Some(UNKNOWN_ID));
            let response = service.call_with_headers(Method::POST, route, json!({ "userUuid": victim }), &user_headers).await;
            let problem = response.problem(400, "malformed");
            assert!(problem["detail"].to_string().contains("userUuid has no effect"), "{problem}");

            let text = json!("userVerification=required");
            service.call_with_headers(Method::POST, route, text, &user_headers).await.problem(400, "malformed");
        }
    }

    // Other API keys cannot read the list.
    async fn passkey_list_shows_the_provider_and_last_use_of_each_passkey(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut other = service_for(&app, "bob@example.org").await;
        let mut shop_key = Authenticator::new(1);
        let mut bank_key = Authenticator::new(2);
        let user = UNKNOWN_ID.to_owned();
        let options = begin(&mut service, REGISTER, SHOP, Some(&user)).await.expect(200);
        let aaguid = 0xbada_5566_a7aa_401f_bd96_4561_9a55_120d_u128.to_be_bytes();
        let response = shop_key.create(&options, SHOP, |parts| parts.aaguid = aaguid);
        finish(&mut service, REGISTER, SHOP, &user, response).await.expect(200);
        let shop_hash = key_handle_hash(&shop_key);
        let (_, bank_hash) = register_key(&mut service, BANK, Some(&user), &mut bank_key).await;
        log_in(&mut service, BANK, &user, &mut bank_key).await.expect(200);
        let header = [("x-mfa-UserUUID", user)];

        let list = service.call_with_headers(Method::GET, CREDENTIALS, Value::Null, &header).await.expect(200);

        let summary = |key: &Value| json!([key["key_handle_hash"], key["rpId"], key["lastUsedAt"].is_string()]);
        let keys: Vec<_> = list["credentials"].as_array().expect("a list").iter().map(summary).collect();
        assert_eq!(keys, [json!([shop_hash, "shop.example", false]), json!([bank_hash, "login.bank.example", true])]);
        assert_eq!(list["credentials"][0]["credentialId"], BASE64URL_NOPAD.encode(&shop_key.id));
        let provider = |index: usize| json!([list["credentials"][index]["aaguid"], list["credentials"][index]["provider"]]);
        assert_eq!(provider(0), json!(["bada5566-a7aa-401f-bd96-45619a55120d", "1Password"]));
        assert_eq!(provider(1), json!([null, null]));
        other.call_with_headers(Method::GET, CREDENTIALS, Value::Null, &header).await.problem(404, "not-enrolled");
    }

    async fn failed_webauthn_ceremonies_return_specific_error_types(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key = Authenticator::new(1);
        let (user, _) = register_key(&mut service, SHOP, None, &mut key).await;

        let creation_options = begin(&mut service, REGISTER, SHOP, Some(&user)).await.expect(200);
        assert_eq!(creation_options["publicKey"]["excludeCredentials"].as_array().map(Vec::len), Some(1));
        let repeated = key.create(&creation_options, SHOP, |_| {});
        finish(&mut service, REGISTER, SHOP, &user, repeated.clone()).await.problem(409, "already-enrolled");
        finish(&mut service, REGISTER, SHOP, &user, repeated).await.problem(422, "key-refused");
        let creation_options = begin(&mut service, REGISTER, SHOP, Some(&user)).await.expect(200);
        let wrong_origin = Authenticator::new(2).create(&creation_options, "https://evil.example", |_| {});
        finish(&mut service, REGISTER, SHOP, &user, wrong_origin).await.problem(422, "key-refused");

        let request_options = begin(&mut service, LOGIN, SHOP, Some(&user)).await.expect(200);
        let mut cloned_key = key.clone();
        let response = key.get(&request_options, SHOP, |_| {});
        finish(&mut service, LOGIN, SHOP, &user, response.clone()).await.expect(200);
        finish(&mut service, LOGIN, SHOP, &user, response).await.problem(401, "key-refused");
        log_in(&mut service, SHOP, &user, &mut cloned_key).await.problem(401, "key-cloned");
        let request_options = begin(&mut service, LOGIN, SHOP, Some(&user)).await.expect(200);
        let response = key.get(&request_options, SHOP, |_| {});
        finish(&mut service, LOGIN, BANK, &user, response).await.problem(401, "key-refused");

        for route in [REGISTER, LOGIN] {
            for body in [json!({}), json!([]), json!("x"), json!({ "id": "AA", "rawId": 7 })] {
                finish(&mut service, route, SHOP, &user, body).await.problem(400, "malformed");
            }
        }
        begin(&mut service, LOGIN, BANK, Some(&user)).await.problem(404, "not-enrolled");
    }

    async fn user_of_other_api_key_is_not_found(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut other = service_for(&app, "bob@example.org").await;
        let mut key = Authenticator::new(1);
        let (user, hash) = register_key(&mut service, SHOP, None, &mut key).await;
        let headers = headers(SHOP, Some(&user));

        begin(&mut other, LOGIN, SHOP, Some(&user)).await.problem(404, "not-enrolled");
        let request_options = begin(&mut service, LOGIN, SHOP, Some(&user)).await.expect(200);
        let response = key.get(&request_options, SHOP, |_| {});
        finish(&mut other, LOGIN, SHOP, &user, response.clone()).await.problem(404, "not-enrolled");

        let path = format!("/webauthn/credential/{hash}");
        other.call_with_headers(Method::DELETE, &path, Value::Null, &headers).await.problem(404, "not-enrolled");
        other.call_with_headers(Method::DELETE, "/webauthn/user", Value::Null, &headers).await.expect(204);

        // User ids are scoped per API key, so the same id refers to a different user here.
        let other_options = begin(&mut other, REGISTER, SHOP, Some(&user)).await.expect(200);
        assert_eq!(other_options["publicKey"]["excludeCredentials"], json!([]));
        begin(&mut other, LOGIN, SHOP, Some(&user)).await.problem(404, "not-enrolled");
        finish(&mut service, LOGIN, SHOP, &user, response).await.expect(200);
    }

    async fn credentials_can_be_deleted_individually_or_with_their_user(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut service = service(&app).await;
        let mut key_a = Authenticator::new(1);
        let mut key_b = Authenticator::new(2);
        let (user, hash) = register_key(&mut service, SHOP, None, &mut key_a).await;
        register_key(&mut service, SHOP, Some(&user), &mut key_b).await;

        // Deletion does not require the relying party headers.
        let user_header = [("x-mfa-UserUUID", user.clone())];
        let path = format!("/webauthn/credential/{hash}");
        service.call_with_headers(Method::DELETE, &path, Value::Null, &user_header).await.expect(204);
        service.call_with_headers(Method::DELETE, &path, Value::Null, &user_header).await.problem(404, "not-enrolled");
        for invalid_hash in ["nonsense", "%00", "%F0%9F%94%91"] {
            let path = format!("/webauthn/credential/{invalid_hash}");
            service.call_with_headers(Method::DELETE, &path, Value::Null, &user_header).await.problem(404, "not-enrolled");
        }

        log_in(&mut service, SHOP, &user, &mut key_b).await.expect(200);
        let request_options = begin(&mut service, LOGIN, SHOP, Some(&user)).await.expect(200);
        assert_eq!(request_options["publicKey"]["allowCredentials"].as_array().map(Vec::len), Some(1));

        for _ in 0..2 {
            service.call_with_headers(Method::DELETE, "/webauthn/user", Value::Null, &user_header).await.expect(204);
        }
        begin(&mut service, LOGIN, SHOP, Some(&user)).await.problem(404, "not-enrolled");
        register_key(&mut service, SHOP, None, &mut key_b).await;
    }
}
