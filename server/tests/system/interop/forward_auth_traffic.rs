//! Large uploads, large downloads and event streams through real reverse proxies with the files in `deploy/gate`.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use axum::Router;
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, State};
use axum::response::sse::{Event, Sse};
use axum::routing::{get, put};
use futures::{StreamExt as _, stream};
use http::HeaderMap;
use testkit::app::TestApp;
use testkit::wait::within;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

use crate::interop::forward_auth::{ADA, DEBIAN_NGINX, Proxy, portal, sign_in};
use crate::interop::tool;

/// More than any proxy buffers in memory, or allows by default.
const FILE_BYTES: usize = 16 << 20;

/// Starts an application that serves `file`, accepts it as an upload, and has an event stream that never ends.
async fn application(file: Bytes) -> SocketAddr {
    let upload = async |State(file): State<Bytes>, headers: HeaderMap, body: Bytes| {
        let groups = headers.get("remote-groups").and_then(|groups| groups.to_str().ok()).unwrap_or_default();
        format!("intact: {}, groups: {}", body == file, groups.split_terminator(',').count())
    };
    let events = async || {
        let events = stream::iter([Ok::<_, Infallible>(Event::default().data("first event"))]).chain(stream::pending());
        ([("x-accel-buffering", "no")], Sse::new(events))
    };
    let router = Router::new()
        .route("/upload", put(upload))
        .route("/download", get(async |State(file): State<Bytes>| file))
        .route("/events", get(events))
        .layer(DefaultBodyLimit::disable())
        .with_state(file);
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(axum::serve(listener, router).into_future());
    address
}

/// Adds the user to as many groups as possible, which makes the identity headers large.
async fn join_groups(app: &TestApp) {
    for number in 0..32 {
        let group = format!("group-{number:026}").parse().expect("a group name");
        app.services().organisation.management.groups().add_member(&ADA, &group).await.expect("a change");
    }
}

async fn check_traffic(start_proxy: impl AsyncFnOnce(SocketAddr, SocketAddr) -> Proxy) {
    let mut file = vec![0; FILE_BYTES];
    fastrand::fill(&mut file);
    let path = tempfile::NamedTempFile::new().expect("a file").into_temp_path();
    let file = Bytes::from(file);
    std::fs::write(&path, &file).expect("written");
    let (app, _rules) = portal().await;
    let proxy = start_proxy(app.address, application(file.clone()).await).await;
    let (_, cookie) = sign_in(&app, &proxy).await;
    join_groups(&app).await;
    let host = format!("Host: wiki.example.org:{}", proxy.address.port());
    let curl = |route: &str, args: &[&str]| {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--show-error", "--expect100-timeout", "120", "--header", &host]).args(args);
        let output = curl.arg(format!("http://{}{route}", proxy.address)).output().expect("curl is installed");
        assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
        output.stdout
    };

    let upload = ["--upload-file", path.to_str().expect("UTF-8")];
    // By default, curl waits for `100 Continue`. Browsers do not, and Git sends chunks.
    for headers in
        [&[][..], &["--header", "Expect:"], &["--header", "Expect:", "--header", "Transfer-Encoding: chunked"]]
    {
        let response = curl("/upload", &[&upload[..], headers, &["--header", &cookie]].concat());
        assert_eq!(String::from_utf8_lossy(&response), "intact: true, groups: 32", "{headers:?}");
    }
    let refused = String::from_utf8(curl("/upload", &upload)).expect("UTF-8");
    assert!(refused.contains("urn:postern:sign-in-needed"), "{refused}");

    let is_intact = curl("/download", &["--header", &cookie]) == file;
    assert!(is_intact, "the download differs");

    let mut events = TcpStream::connect(proxy.address).await.expect("a connection");
    events.write_all(format!("GET /events HTTP/1.1\r\n{host}\r\n{cookie}\r\n\r\n").as_bytes()).await.expect("a write");
    let mut response = Vec::new();
    while !String::from_utf8_lossy(&response).contains("data: first event\n\n") {
        let count = within("an event of an open stream", events.read_buf(&mut response)).await.expect("a read");
        assert!(count > 0, "{}", String::from_utf8_lossy(&response));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn nginx_passes_large_bodies_and_event_streams() {
    for program in [Path::new(DEBIAN_NGINX), &tool("nginx-1.31.1/sbin/nginx")] {
        check_traffic(async |portal, application| Proxy::nginx(program, portal, application).await).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn caddy_passes_large_bodies_and_event_streams() {
    for program in [Path::new("/usr/bin/caddy"), &tool("caddy-2.11.2/bin/caddy")] {
        check_traffic(async |portal, application| Proxy::caddy(program, portal, application).await).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn traefik_passes_large_bodies_and_event_streams() {
    check_traffic(Proxy::traefik).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn haproxy_passes_large_bodies_and_event_streams() {
    check_traffic(Proxy::haproxy).await;
}
