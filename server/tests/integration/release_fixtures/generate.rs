//! Makes a fixture of the current version. A release that stores something new should add it here, and to the manifest.

use std::fs;
use std::path::Path;

use postern_testing::Authenticator;
use reqwest::Method;
use serde::Deserialize as _;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::Browser;
use testkit::mfa_api::validate_path;
use testkit::process::MASTER_KEY;
use testkit::service::Service;

use super::fixture::{
    BACKUP_FILE, BACKUP_FOLDER, CREATED_AT, DATABASE_FILE, Fixture, MANIFEST_FILE, ORIGIN, REDIRECT_URI, REDIS_FILE,
    STORE_ID_FILE, StoreKind, pack,
};
use super::installation::{Installation, text};
use super::manifest::Application;
use super::redis::Redis;

/// Two hardware tokens. Their seeds are in hexadecimal for the import and in Base32 for their codes.
const TOKENS_CSV: &str = "serial,seed,type\n\
    TK1,3132333435363738393031323334353637383930,totp\n\
    TK2,3039383736353433323130393837363534333231,hotp\n";
const TOTP_TOKEN: &str = "otpauth://totp/TK1?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const HOTP_TOKEN: &str = "otpauth://hotp/TK2?secret=GA4TQNZWGU2DGMRRGA4TQNZWGU2DGMRR";

/// Makes a portal with one account for each kind of factor, and saves it in `folder`.
pub async fn generate(folder: &Path, store: StoreKind) -> Fixture {
    let mut portal = Installation::new(MASTER_KEY, CREATED_AT, Redis::empty(store)).await;
    portal.process.start_again();
    fs::write(portal.path("tokens.csv"), TOKENS_CSV).expect("a writable directory");
    portal.run(&["hardware-tokens", "import", "tokens.csv"]);
    let wiki = portal.run_json(&["apps", "add", "Wiki", "--redirect-uri", REDIRECT_URI, "--level", "1"]);
    let application = Application::deserialize(&wiki).expect("credentials");
    let ssh = portal.run_json(&["apps", "add", "SSH", "--radius-client", "127.0.0.1"]);
    // Everything from here on is in the journal.
    portal.process.wait_for_any(&["backup made"]);

    let mut accounts = Vec::new();
    for kind in ["email-code", "totp", "hotp", "totp-token", "hotp-token", "security-key", "passkey", "recovery-code"] {
        let address = format!("{kind}@example.org");
        let mut browser = sign_up(&portal, &address).await;
        let factor = enrol(&portal, &mut browser, &address, kind).await;
        let (subject, token) = portal.authorize(&mut browser, &application).await;
        accounts.push(json!({ "address": address, "factor": factor, "subject": subject, "refresh_token": token }));
    }
    let manifest = json!({
        "master_key": MASTER_KEY,
        "application": { "client_id": application.client_id, "client_secret": application.client_secret },
        "jwks": portal.browser().get("/oidc/jwks").await.expect(200),
        "radius_secret": ssh["secret"],
        "accounts": accounts,
        "organisation": add_organisation(&portal).await,
    });
    portal.process.stop();

    save_files(&portal, folder);
    fs::write(folder.join(MANIFEST_FILE), format!("{manifest:#}\n")).expect("a writable directory");
    Fixture::read(folder)
}

async fn sign_up(portal: &Installation, address: &str) -> Browser {
    let mut browser = portal.browser();
    portal.pass_email_step(&mut browser, address).await.page(200, "Your applications");
    browser
}

/// Enrols a factor, and returns its entry in the manifest.
async fn enrol(portal: &Installation, browser: &mut Browser, address: &str, kind: &str) -> Value {
    match kind {
        "email-code" => json!({ "kind": kind }),
        "totp" => json!({ "kind": kind, "uri": enrol_otp(browser, kind, |phone| phone.code_at(CREATED_AT)).await }),
        "hotp" => {
            json!({ "kind": kind, "uri": enrol_otp(browser, kind, |phone| phone.hotp_code(0)).await, "counter": 1 })
        }
        "totp-token" => {
            portal.run(&["hardware-tokens", "assign", "TK1", address]);
            confirm_token(browser, [CREATED_AT - 30, CREATED_AT].map(|at| Phone::scan(TOTP_TOKEN).code_at(at))).await;
            json!({ "kind": "totp", "uri": TOTP_TOKEN })
        }
        "hotp-token" => {
            portal.run(&["hardware-tokens", "assign", "TK2", address]);
            confirm_token(browser, [0, 1].map(|counter| Phone::scan(HOTP_TOKEN).hotp_code(counter))).await;
            json!({ "kind": "hotp", "uri": HOTP_TOKEN, "counter": 2 })
        }
        "security-key" => register_key(browser, kind, 1).await,
        "passkey" => register_key(browser, kind, 2).await,
        "recovery-code" => {
            enrol_otp(browser, "totp", |phone| phone.code_at(CREATED_AT)).await;
            let page = browser.post_form("/forms/account/recovery-codes", &[]).await;
            json!({ "kind": kind, "code": page.texts("#codes code")[0] })
        }
        _ => panic!("unknown kind {kind}"),
    }
}

/// Enrols a TOTP or HOTP factor, and returns its `otpauth:` URI.
async fn enrol_otp(browser: &mut Browser, kind: &str, first_code: fn(&Phone) -> String) -> String {
    let uri = text(&browser.api_post(&format!("/{kind}"), json!({})).await.expect(201)["uri"]);
    let verified = browser.api_post(&format!("/{kind}/verify"), json!({ "otp": first_code(&Phone::scan(&uri)) })).await;
    assert_eq!(verified.expect(200)["status"], true);
    uri
}

async fn confirm_token(browser: &mut Browser, [code, next]: [String; 2]) {
    let page = browser.open("/account/hardware-token").await;
    let confirmed =
        browser.post(&page, "/forms/account/hardware-token", &[("code", &code), ("next_code", &next)]).await;
    assert_eq!(browser.follow(confirmed).await.status, 200);
    assert_eq!(browser.get("/account/hardware-token").await.location().as_deref(), Some("/account"));
}

async fn register_key(browser: &mut Browser, kind: &str, seed: u8) -> Value {
    let mut key = Authenticator { verifies_user: kind == "passkey", ..Authenticator::new(seed) };
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    browser.api(Method::PUT, "/security-keys/registration", key.create(&options, ORIGIN, |_| {})).await.expect(201);
    let Authenticator { count, verifies_user, user_handle, .. } = key;
    json!({ "kind": kind, "seed": seed, "count": count, "verifies_user": verifies_user, "user_handle": user_handle })
}

/// Adds a session, revoked accounts, an invitation, a user of the MFA API and a vault. Returns their manifest.
async fn add_organisation(portal: &Installation) -> Value {
    let [signed_in, disabled, deleted, invited] =
        ["signed-in", "disabled", "deleted", "invited"].map(|name| format!("{name}@example.org"));
    let cookies = sign_up(portal, &signed_in).await.cookies;
    sign_up(portal, &disabled).await;
    portal.run(&["accounts", "disable", &disabled]);
    sign_up(portal, &deleted).await;
    portal.run(&["accounts", "delete", &deleted, "--yes"]);
    portal.run(&["accounts", "invite", &invited]);

    let mut http = Browser::api_client(portal.process.address, ORIGIN);
    let mut service = Service::register(&http, &portal.mail, "shop@example.org").await;
    let enrolment = service.post("/totp", json!({})).await.expect(200);
    let (id, uri) = (text(&enrolment["uuid"]), text(&enrolment["otpAuthUrl"]));
    service.post(&validate_path(&id), json!({ "code": Phone::scan(&uri).code_at(CREATED_AT) })).await.expect(200);

    let entries = json!([{ "name": "Bank", "enc_secret": "ciphertext" }]);
    let request = http.request(Method::POST, "/api/v1/vault/totps").header("x-user-hash", "fixture");
    http.send(request.json(&json!({ "totps": entries }))).await.expect(200);

    json!({
        "applications": ["SSH", "Wiki"],
        "session": { "address": signed_in, "cookies": cookies },
        "disabled_account": disabled,
        "deleted_account": { "address": deleted },
        "invitations": { "pending": invited },
        "api_keys": { "working": { "key": service.key, "secret": service.secret } },
        "api_users": { "totp": { "id": id, "uri": uri } },
        "vaults": [{ "user_hash": "fixture", "entries": entries }],
        "audit_events": portal.run(&["audit", "export"]).lines().count(),
    })
}

fn save_files(portal: &Installation, folder: &Path) {
    let copy = |name: &str| pack(&fs::read(portal.path(name)).expect("a file"), folder, name);

    for file in fs::read_dir(portal.path(BACKUP_FOLDER)).expect("a directory") {
        let name = file.expect("an entry").file_name().into_string().expect("a name");
        if matches!(name.rsplit('.').next(), Some("backup" | "journal")) {
            copy(&format!("{BACKUP_FOLDER}/{name}"));
        }
    }
    portal.run(&["backup", BACKUP_FILE]);
    copy(BACKUP_FILE);

    if let Some(redis) = &portal.redis {
        // Redis would remove keys by the real clock.
        redis.cli(&["eval", "for _, key in ipairs(redis.call('keys', '*')) do redis.call('persist', key) end", "0"]);
        pack(&redis.nodes[0].dump(), folder, REDIS_FILE);
    } else {
        copy(DATABASE_FILE);
        copy(STORE_ID_FILE);
    }
}
