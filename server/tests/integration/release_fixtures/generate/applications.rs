//! Adds groups, each kind of application, and app passwords.

use serde_json::{Value, json};
use testkit::account::SECURITY;

use super::{History, address};
use crate::release_fixtures::fixture::REDIRECT_URI;
use crate::release_fixtures::installation::text;
use crate::release_fixtures::manifest::AppPassword;

const INTRANET_HOST: &str = "intranet.example.org";
const INTRANET_URL: &str = "https://intranet.example.org/";
const SHARED_SECRET: &str = "otpauth://totp/Registrar?secret=GEZDGNBVGY3TQOJQMFRGGZDFMZTWQ2LK&digits=8";

impl History {
    /// Adds the groups, and the applications that admit everybody. Only the account `totp` will join `finance`.
    pub fn add_open_applications(&mut self) {
        self.portal.run(&["groups", "create", "sales", "--description", "Everybody who sells"]);
        self.portal.run(&["groups", "create", "finance"]);
        let [totp, hotp] = ["totp", "hotp"].map(address);

        let everyone = ["--who", "everyone"];
        let claims = ["--claim", "finance:quota=100", "--claim", "quota=5", "--claim", r#"rights={"upload":true}"#];
        let wiki =
            self.add_application("Wiki", &[&["--redirect-uri", REDIRECT_URI, "--level", "1"], &everyone, &claims]);
        self.manifest["application"] = credentials(&wiki);
        self.organisation["custom_claims"][&totp] = json!({ "quota": 100, "rights": { "upload": true } });
        self.organisation["custom_claims"][&hotp] = json!({ "quota": 5, "rights": { "upload": true } });

        let chat = self.add_application("Chat", &[&["--redirect-uri", "https://chat.example.org/callback"], &everyone]);
        self.organisation["removed_application"] = credentials(&chat);
        self.manifest["radius_secret"] =
            self.add_application("SSH", &[&["--radius-client", "127.0.0.1"], &everyone])["secret"].take();
    }

    /// Adds the applications that have a rule. A rule can name only an account that exists.
    pub fn add_restricted_applications(&mut self) {
        let [totp, hotp] = ["totp", "hotp"].map(address);
        let rule = ["--level", "1", "--who", &hotp, "--group", "finance"];
        let (allowed, denied) = ([&hotp, &totp], ["email-code", "passkey"].map(address));
        self.add_application("Intranet", &[&["--host", INTRANET_HOST], &rule]);
        self.organisation["proxy"] = json!({ "url": INTRANET_URL, "allowed": allowed, "denied": denied });
        self.add_application("Payroll", &[&["--redirect-uri", "https://payroll.example.org/callback"], &rule]);
        self.organisation["restricted_application"] =
            json!({ "name": "Payroll", "allowed": allowed, "denied": denied });

        self.write_file("secret.txt", SHARED_SECRET);
        let registrar = self.add_application(
            "Registrar",
            &[&["--totp-secret-file", "secret.txt", "--level", "2", "--group", "finance"]],
        );
        self.organisation["shared_account"] =
            json!({ "id": registrar["id"], "uri": SHARED_SECRET, "allowed": [totp], "denied": [hotp] });

        self.organisation["applications"] = json!(["Intranet", "Payroll", "Registrar", "SSH", "Wiki"]);
    }

    fn add_application(&self, name: &str, options: &[&[&str]]) -> Value {
        self.portal.run_json(&[&["apps", "add", name][..], &options.concat()].concat())
    }

    /// Adds app passwords, and the records of use and of refusals.
    pub async fn use_applications(&mut self) {
        let shared_account = text(&self.organisation["shared_account"]["id"]);
        for (name, is_allowed) in [("totp", true), ("hotp", false)] {
            let browser = self.browsers.get_mut(name).expect("an account that has signed up");
            assert_eq!(self.portal.shared_code(browser, &shared_account).await.is_some(), is_allowed, "{name}");
            assert!(self.portal.proxy_admits(browser, INTRANET_URL).await, "{name}");
        }

        for (name, field, count) in [("totp", "app_password", 1), ("hotp", "revoked_app_password", 0)] {
            let inputs = [("name", "Calendar"), ("host", INTRANET_HOST), ("lifetime", "365")];
            let page = self.browser(name).post_form("/forms/account/app-password", &inputs).await;
            let created = AppPassword { address: address(name), password: page.texts("#app-password").concat() };
            assert!(self.portal.accepts_app_password(INTRANET_URL, &created).await, "{}", page.text());

            self.organisation[field] = json!({ "address": created.address, "password": created.password });
            self.profiles.push(json!({ "address": created.address, "app_passwords": count }));
        }
    }

    pub async fn revoke_application_and_app_password(&mut self) {
        self.portal.run(&["apps", "remove", "Chat", "--yes"]);

        let browser = self.browser("hotp");
        let page = browser.open(SECURITY).await;
        browser.submit(&page, "/forms/account/remove-app-password", &[]).await;
    }
}

fn credentials(added: &Value) -> Value {
    json!({ "client_id": added["client_id"], "client_secret": added["client_secret"] })
}
