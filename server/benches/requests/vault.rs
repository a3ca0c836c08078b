//! A second baseline: the TOTP secrets engine of HashiCorp Vault, in memory and without a rate limit.

use std::net::SocketAddr;
use std::process::{Command, Stdio};
use std::time::Duration;

use axum::body::Bytes;
use http::header::HOST;
use http::{Request, StatusCode};
use serde_json::{Value, json};
use testkit::redis::free_port;

use crate::load::{RequestSequence, Server};

const TOKEN: &str = "benchmark";

/// Starts Vault's development server. Returns `None` unless `vault` is on the `PATH`.
pub async fn start() -> Option<Server> {
    Command::new("vault").arg("version").output().ok()?;
    let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let mut command = Command::new("vault");
    command.args(["server", "-dev", "-dev-no-store-token"]).stderr(Stdio::null());
    command.args([format!("-dev-root-token-id={TOKEN}"), format!("-dev-listen-address={address}")]);
    let server = Server::start(&mut command, address).await;
    let mut connection = server.connect(1).await.remove(0);
    // Vault listens before it is unsealed.
    while !connection.send(post(address, "sys/mounts/totp", &json!({ "type": "totp" }))).await.status().is_success() {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    Some(server)
}

/// Creates a key for each sequence, and returns as many requests with wrong codes for it. The codes differ, because
/// Vault rejects a repeated one without checking it.
pub async fn prepare(vault: &Server, like: &[RequestSequence]) -> Vec<RequestSequence> {
    let address = vault.address();
    let mut connection = vault.connect(1).await.remove(0);
    let mut sequences = Vec::new();
    for sequence in like {
        let name = fastrand::u64(..);
        let key = json!({ "generate": true, "issuer": "Postern", "account_name": "visitor", "qr_size": 0 });
        assert_eq!(connection.send(post(address, &format!("totp/keys/{name}"), &key)).await.status(), StatusCode::OK);
        let validate = |code| post(address, &format!("totp/code/{name}"), &json!({ "code": format!("{code:06}") }));
        sequences.push((0..sequence.len()).map(validate).collect());
    }
    sequences
}

fn post(address: SocketAddr, path: &str, body: &Value) -> Request<Bytes> {
    let request = Request::post(format!("/v1/{path}")).header(HOST, address.to_string()).header("x-vault-token", TOKEN);
    request.body(body.to_string().into()).expect("a request")
}
