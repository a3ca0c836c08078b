//! Adds an administrator, and what only the console can make: admin tokens and an application's icon.

use postern_testing::Authenticator;
use serde_json::json;
use testkit::account::SECURITY;

use super::factors::{describe_key, register_key, verify_key};
use super::{History, address};
use crate::release_fixtures::installation::{list, text};

/// A PNG image of one pixel, in Base64url.
const ICON: &str = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk-M9QDwADhgGAWjR9awAAAABJRU5ErkJggg";

impl History {
    pub async fn add_admin(&mut self) {
        self.sign_up("admin").await;
        // The key has no counter, because the browser answers each step-up with a copy of it.
        let key = Authenticator { increments_counter: false, ..Authenticator::new(3) };
        let mut key = register_key(self.browser("admin"), key).await;
        let code = self.browser("admin").open(SECURITY).await.texts(".approval-code").concat();
        self.portal.run(&["accounts", "role", "grant", &address("admin"), "administrator", "--key", &code]);
        verify_key(self.browser("admin"), &mut key).await;
        self.list("admin", describe_key(&key)).await;
        self.profiles.push(json!({ "address": address("admin"), "role": "administrator" }));
        self.browser("admin").console_passkey = Some(key);

        self.organisation["revoked_admin_token"] = self.create_admin_token("Leaked").await.into();
        self.organisation["admin_token"] = self.create_admin_token("Reports").await.into();

        let icon = [("id", "Registrar"), ("file", ICON)];
        self.browser("admin").post_form("/forms/admin/applications/upload-icon", &icon).await;
        self.organisation["icon"] = json!({ "address": address("totp"), "content": ICON });
    }

    async fn create_admin_token(&mut self, name: &str) -> String {
        let inputs = [("name", name), ("days", "365"), ("scope", "accounts:read"), ("scope", "audit:read")];
        let page = self.browser("admin").post_form("/forms/admin/tokens/create", &inputs).await;
        let token = page.texts("#secret").concat();
        assert!(self.portal.accepts_admin_token(&token).await, "{}", page.text());
        token
    }

    pub async fn revoke_admin_token(&mut self) {
        let account = self.portal.account(&address("admin"));
        let token = list(&account["admin_tokens"]).iter().find(|token| token["name"] == "Leaked").expect("a token");

        let browser = self.browser("admin");
        let page = browser.open(&format!("/admin/tokens/revoke?id={}", text(&token["id"]))).await;
        browser.submit(&page, "/forms/admin/tokens/revoke", &[]).await;
    }
}
