//! Large request bodies in the vault API.

use reqwest::Method;
use serde_json::json;
use testkit::app::{Backend, TestApp};
use testkit::browser::TestResponse;
use testkit::on_each_store;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;

use crate::vault::api::{HASH, TOTPS, VaultClient, with_user_hash};

/// Builds a body without entries, padded with spaces to exactly `bytes` bytes.
fn body(bytes: usize) -> String {
    let empty = r#"{"totps":[]}"#;
    empty.to_owned() + &" ".repeat(bytes - empty.len())
}

/// Returns a distinct ciphertext of the maximum length.
fn blob(number: usize) -> String {
    format!("{number:04}{}", "x".repeat(4092))
}

fn entry(blob: &str, name: &str) -> String {
    format!(r#"{{"enc_secret":"{blob}","name":"{name}"}}"#)
}

/// Sends a vault request without OpenAPI validation, which is slow for large bodies.
async fn send(client: &mut VaultClient, method: Method, body: String) -> TestResponse {
    let request = with_user_hash(client.http.request(method, TOTPS), TOTPS).header("content-type", "application/json");
    client.http.send(request.body(body)).await
}

on_each_store! {
    async fn body_over_size_limit_returns_413(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = VaultClient::new(&app, HASH);
        let default_limit = 64 * 1024;
        let large = 4_608 * 1024;

        for (method, limit) in [(Method::POST, large), (Method::DELETE, large), (Method::PUT, default_limit), (Method::GET, default_limit)] {
            send(&mut ada, method.clone(), body(limit + 1)).await.problem(413, "too-large");
            let accepted = send(&mut ada, method.clone(), body(limit)).await;
            assert!([200, 400, 404].contains(&accepted.status), "{method}: {accepted:?}");
        }
    }

    async fn stalled_uploads_do_not_block_other_large_bodies(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = VaultClient::new(&app, HASH);
        let partial_request = format!(
            "POST {TOTPS} HTTP/1.1\r\nHost: {}\r\nX-User-Hash: {HASH}\r\nContent-Type: application/json\r\n\
             Content-Length: 1000000\r\n\r\n{{",
            app.origin.trim_start_matches("http://")
        );

        let mut stalled = Vec::new();
        for _ in 0..20 {
            let mut stream = TcpStream::connect(app.address).await.expect("the server accepts connections");
            stream.write_all(partial_request.as_bytes()).await.expect("the write succeeds");
            stalled.push(stream);
            assert_eq!(send(&mut ada, Method::POST, body(100_000)).await.status, 200);
        }

        ada.add(json!([{ "enc_secret": "A" }])).await.expect(200);
        ada.list().await.expect(200);
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn one_request_can_store_read_or_delete_1000_large_entries() {
        let app = TestApp::open(Backend::redis()).await;
        let mut ada = VaultClient::new(&app, HASH);
        let entries: Vec<String> = (0..1_000).map(|number| entry(&blob(number), "n".repeat(400).as_str())).collect();
        let entries_json = entries.join(",");

        let added = send(&mut ada, Method::POST, format!(r#"{{"totps":[{entries_json}]}}"#)).await;
        assert_eq!(added.status, 200);
        assert!(
            added.body == format!(r#"{{"user_created":true,"totps":[{entries_json}]}}"#),
            "the entries are unchanged"
        );

        let listed = send(&mut ada, Method::GET, String::new()).await;
        assert!(listed.body.starts_with(&format!(r#"{{"totps":[{entries_json}],"#)), "the entries are unchanged");

        ada.replace(&blob(500), "v2.AAAA").await.expect(200);
        let removed = send(&mut ada, Method::DELETE, format!(r#"{{"totps":[{entries_json}]}}"#)).await;
        assert_eq!(removed.expect(200), json!({ "deleted": 999 }));
        assert_eq!(ada.list().await.expect(200)["totps"].as_array().map(Vec::len), Some(1));
    }
}
