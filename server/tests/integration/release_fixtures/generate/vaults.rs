//! Adds vaults, and a passkey's link to one.

use data_encoding::BASE64URL_NOPAD;
use postern_testing::Authenticator;
use reqwest::Method;
use serde_json::{Value, json};
use testkit::browser::Browser;

use super::factors::PASSKEY_SEED;
use super::{History, address};
use crate::release_fixtures::fixture::ORIGIN;

impl History {
    pub async fn add_vaults(&mut self) {
        for (user_hash, names) in
            [("fixture", &["Bank", "Deleted", "Counter"][..]), ("second", &["Shop"][..]), ("emptied", &["Deleted"][..])]
        {
            let entries: Vec<_> = names.iter().copied().map(entry).collect();
            self.call_vault(Method::POST, user_hash, json!({ "totps": entries })).await;
        }

        let credential_id = BASE64URL_NOPAD.encode(&Authenticator::new(PASSKEY_SEED).id);
        let wrapped_vault_id = BASE64URL_NOPAD.encode(&(0..64).collect::<Vec<u8>>());
        let link = json!({ "credential_id": credential_id, "wrapped_vault_id": wrapped_vault_id });
        self.browser("passkey").api(Method::PUT, "/security-keys/vault-ids", link).await.expect(204);
        self.organisation["vault_link"] =
            json!({ "address": address("passkey"), "wrapped_vault_id": wrapped_vault_id });
    }

    /// Deletes an entry and a whole vault, and replaces an entry.
    pub async fn change_vaults(&mut self) {
        for user_hash in ["fixture", "emptied"] {
            let deleted = json!({ "totps": [{ "enc_secret": entry("Deleted")["enc_secret"] }] });
            self.call_vault(Method::DELETE, user_hash, deleted).await;
        }

        let counter = json!({ "name": "Counter", "enc_secret": "ciphertext-Counter-2" });
        let mut replacement = counter.clone();
        replacement["replaces"] = entry("Counter")["enc_secret"].take();
        self.call_vault(Method::PUT, "fixture", replacement).await;

        self.organisation["deleted_vault"] = "emptied".into();
        self.organisation["vaults"] = json!([
            { "user_hash": "fixture", "entries": [entry("Bank"), counter] },
            { "user_hash": "second", "entries": [entry("Shop")] },
        ]);
    }

    async fn call_vault(&self, method: Method, user_hash: &str, body: Value) {
        let mut http = Browser::api_client(self.portal.process.address, ORIGIN);
        let request = http.request(method, "/api/v1/vault/totps").header("x-user-hash", user_hash);
        http.send(request.json(&body)).await.expect(200);
    }
}

fn entry(name: &str) -> Value {
    json!({ "name": name, "enc_secret": format!("ciphertext-{name}") })
}
