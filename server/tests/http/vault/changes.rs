//! `PATCH /api/v1/vault/totps`, and the versions that tell a device whether another one has changed the vault.

use reqwest::Method;
use serde_json::{Value, json};
use testkit::app::TestApp;
use testkit::on_each_store;

use super::api::{HASH, TOTPS, VaultClient};

fn entries(texts: impl IntoIterator<Item = impl Into<Value>>) -> Value {
    texts.into_iter().map(|text| json!({ "enc_secret": text.into(), "name": null })).collect()
}

on_each_store! {
    async fn changes_are_stored_together_and_only_for_the_current_version(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut laptop = VaultClient::new(&app, HASH);
        let create = json!({ "add": entries(["A", "B", "C"]) });
        let first = laptop.call(Method::PATCH, create.clone()).await.expect(200)["version"].clone();
        laptop.call(Method::PATCH, create).await.problem(409, "vault-changed");

        let replace = |position, text| json!([{ "position": position, "entry": { "enc_secret": text } }]);
        let changes = json!({ "version": first, "replace": replace(1, "b"), "remove": [0], "add": entries(["D"]) });
        let second = laptop.call(Method::PATCH, changes.clone()).await.expect(200)["version"].clone();
        laptop.call(Method::PATCH, changes).await.problem(409, "vault-changed");

        let too_many = entries((0..998).map(|number| number.to_string()));
        let twice = json!([replace(0, "x")[0], replace(0, "y")[0]]);
        for (changes, status, kind) in [
            (json!({ "version": second, "replace": twice }), 400, "bad-setting"),
            (json!({ "version": second, "replace": replace(0, "x"), "remove": [0] }), 400, "bad-setting"),
            (json!({ "version": second, "replace": replace(0, "x"), "add": too_many }), 409, "too-many-entries"),
            (json!({ "version": second, "remove": [0, 3] }), 409, "entry-gone"),
            (json!({ "version": second, "replace": replace(0, "C") }), 400, "bad-setting"),
        ] {
            laptop.call(Method::PATCH, changes).await.problem(status, kind);
        }
        assert_eq!(laptop.list().await.expect(200), json!({ "totps": entries(["b", "C", "D"]), "version": second }));

        let emptied = laptop.call(Method::PATCH, json!({ "version": second, "remove": [0, 1, 2] })).await;
        assert_eq!(emptied.expect(200), json!({ "version": null }));
        laptop.list().await.problem(404, "no-vault");
    }

    async fn vault_is_not_downloaded_again_until_it_changes(backend: Backend) {
        let app = TestApp::open(backend).await;

        // The second vault is large enough to be stored in several records.
        for (hash, bytes) in [("small", 4), ("large", 4_000)] {
            let mut laptop = VaultClient::new(&app, hash);
            let text = |number: usize| format!("{number:0bytes$}");
            laptop.add(entries((0..50).map(text))).await.expect(200);
            let version = laptop.list().await.expect(200)["version"].as_str().expect("a version").to_owned();
            let mut http = app.api_client();
            let mut check = async || {
                let request = http.request(Method::GET, TOTPS).header("X-User-Hash", hash);
                http.send(request.header("If-None-Match", format!("W/\"{version}-gzip\""))).await.status
            };
            assert_eq!(check().await, 304, "{hash}");

            let replace = json!([{ "position": 30, "entry": { "enc_secret": text(99) } }]);
            laptop.call(Method::PATCH, json!({ "version": version, "replace": replace })).await.expect(200);

            assert_eq!(check().await, 200, "{hash}");
            let expected = entries((0..50).map(|number| text(if number == 30 { 99 } else { number })));
            assert_eq!(laptop.list().await.expect(200)["totps"], expected);
        }
    }
}
