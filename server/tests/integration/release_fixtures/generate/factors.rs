//! Enrols each kind of factor.

use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::Phone;
use testkit::account::forms;
use testkit::browser::Browser;

use super::{History, address};
use crate::release_fixtures::fixture::{CREATED_AT, ORIGIN};
use crate::release_fixtures::installation::text;
use crate::release_fixtures::manifest::Factor;

/// Each of these kinds gets an account with the same name.
const KINDS: [&str; 8] =
    ["email-code", "totp", "hotp", "totp-token", "hotp-token", "security-key", "passkey", "recovery-code"];

/// The seed of the authenticator of the account `passkey`.
pub const PASSKEY_SEED: u8 = 2;

/// The hardware tokens. Their seeds are in hexadecimal for the import and in Base32 for their codes. Nobody confirms the
/// third, and the fourth stays in the inventory.
const TOKENS_CSV: &str = "serial,seed,type\n\
    TK1,3132333435363738393031323334353637383930,totp\n\
    TK2,3039383736353433323130393837363534333231,hotp\n\
    TK3,4142434445464748494a4b4c4d4e4f5051525354,totp\n\
    TK4,6162636465666768696a6b6c6d6e6f7071727374,hotp\n";
const TOTP_TOKEN: &str = "otpauth://totp/TK1?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const HOTP_TOKEN: &str = "otpauth://hotp/TK2?secret=GA4TQNZWGU2DGMRRGA4TQNZWGU2DGMRR";

impl History {
    pub async fn add_account_for_each_factor(&mut self) {
        self.write_file("tokens.csv", TOKENS_CSV);
        self.portal.run(&["hardware-tokens", "import", "tokens.csv"]);
        self.organisation["hardware_tokens"] = json!(["TK1", "TK2", "TK3", "TK4"]);

        for kind in KINDS {
            self.sign_up(kind).await;
            let factor = self.enrol(kind, kind).await;
            self.list(kind, factor).await;
        }

        self.portal.run(&["hardware-tokens", "assign", "TK3", &address("email-code")]);
        self.profiles.push(json!({ "address": address("email-code"), "unconfirmed_tokens": ["TK3"] }));
    }

    /// Enrols a factor, and returns its entry in the manifest.
    pub async fn enrol(&mut self, name: &str, kind: &str) -> Value {
        let browser = self.browser(name);
        match kind {
            "email-code" => json!({ "kind": kind }),
            "totp" => json!({ "kind": kind, "uri": enrol_totp(browser).await }),
            "hotp" => {
                json!({ "kind": kind, "uri": enrol_otp(browser, kind, |phone| phone.hotp_code(0)).await, "counter": 1 })
            }
            "totp-token" => {
                let codes = [CREATED_AT - 30, CREATED_AT].map(|at| Phone::scan(TOTP_TOKEN).code_at(at));
                self.hand_over_token(name, "TK1", codes).await;
                json!({ "kind": "totp", "uri": TOTP_TOKEN })
            }
            "hotp-token" => {
                let codes = [0, 1].map(|counter| Phone::scan(HOTP_TOKEN).hotp_code(counter));
                self.hand_over_token(name, "TK2", codes).await;
                json!({ "kind": "hotp", "uri": HOTP_TOKEN, "counter": 2 })
            }
            "security-key" => {
                let key = Authenticator { verifies_user: false, ..Authenticator::new(1) };
                describe_key(&register_key(browser, key).await)
            }
            "passkey" => describe_key(&register_key(browser, Authenticator::new(PASSKEY_SEED)).await),
            "recovery-code" => {
                enrol_totp(browser).await;
                let codes = browser.post_form(forms::NEW_CODES, &[]).await.texts("#codes code");
                self.organisation["used_recovery_code"] = json!({ "address": address(name), "code": codes[1] });
                json!({ "kind": kind, "code": codes[0] })
            }
            _ => panic!("unknown kind {kind}"),
        }
    }

    async fn hand_over_token(&mut self, name: &str, serial: &str, [code, next]: [String; 2]) {
        self.portal.run(&["hardware-tokens", "assign", serial, &address(name)]);

        let browser = self.browser(name);
        let page = browser.open("/account/hardware-token").await;
        browser.post(&page, "/forms/account/hardware-token", &[("code", &code), ("next_code", &next)]).await;
        assert_eq!(browser.get("/account/hardware-token").await.location().as_deref(), Some("/account"));
    }

    pub async fn use_recovery_code(&self) {
        let factor = Factor::RecoveryCode { code: text(&self.organisation["used_recovery_code"]["code"]) };
        assert!(self.portal.sign_in(&address("recovery-code"), &factor).await.is_some(), "the recovery code");
    }
}

/// Enrols an authenticator app, and returns its `otpauth:` URI.
pub async fn enrol_totp(browser: &mut Browser) -> String {
    enrol_otp(browser, "totp", |phone| phone.code_at(CREATED_AT)).await
}

async fn enrol_otp(browser: &mut Browser, kind: &str, first_code: fn(&Phone) -> String) -> String {
    let uri = text(&browser.api_post(&format!("/{kind}"), json!({})).await.expect(201)["uri"]);
    let verified = browser.api_post(&format!("/{kind}/verify"), json!({ "otp": first_code(&Phone::scan(&uri)) })).await;
    assert_eq!(verified.expect(200)["status"], true);
    uri
}

pub async fn register_key(browser: &mut Browser, mut key: Authenticator) -> Authenticator {
    let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
    browser.api(Method::PUT, "/security-keys/registration", key.create(&options, ORIGIN, |_| {})).await.expect(201);
    key
}

pub async fn verify_key(browser: &mut Browser, key: &mut Authenticator) {
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    browser.api(Method::PUT, "/security-keys/authentication", key.get(&options, ORIGIN, |_| {})).await.expect(200);
}

/// Returns the manifest's entry for a key. Each byte of a key's id is its seed.
pub fn describe_key(Authenticator { id, count, verifies_user, user_handle, .. }: &Authenticator) -> Value {
    let kind = if *verifies_user { "passkey" } else { "security-key" };
    json!({ "kind": kind, "seed": id[0], "count": count, "verifies_user": verifies_user, "user_handle": user_handle })
}
