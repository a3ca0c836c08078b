//! HTTP/2 limits and timeouts, including misbehaving clients.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use http::{Request, Response, StatusCode, header};
use http_body::Body as _;
use hyper::body::Incoming;
use hyper::client::conn::http2::{self, SendRequest};
use hyper_util::rt::{TokioExecutor, TokioIo};
use postern_config::ConnectionLimits;
use rcgen::{CertifiedKey, generate_simple_self_signed};
use rustls::pki_types::ServerName;
use rustls::{ClientConfig, RootCertStore};
use tempfile::TempDir;
use testkit::app::{Backend, TestApp};
use testkit::process::MASTER_KEY;
use testkit::prometheus::Scrape;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

struct TlsApp {
    app: TestApp,
    tls: TlsConnector,
    _files: TempDir,
}

impl TlsApp {
    async fn open(limits: ConnectionLimits) -> Self {
        Self::with(limits, &[]).await
    }

    async fn with(limits: ConnectionLimits, extra_settings: &[(&str, &str)]) -> Self {
        let CertifiedKey { cert, signing_key } =
            generate_simple_self_signed(["localhost".to_owned()]).expect("a certificate");
        let files = tempfile::tempdir().expect("a directory");
        let path = |name: &str| files.path().join(name).to_str().expect("a path").to_owned();
        std::fs::write(path("certificate.pem"), cert.pem()).expect("a file");
        std::fs::write(path("key.pem"), signing_key.serialize_pem()).expect("a file");
        let settings = [
            ("POSTERN_MASTER_KEY", MASTER_KEY),
            ("POSTERN_PUBLIC_ORIGIN", "https://localhost"),
            ("POSTERN_TLS_CERTIFICATE_FILE", &path("certificate.pem")),
            ("POSTERN_TLS_KEY_FILE", &path("key.pem")),
            ("POSTERN_METRICS_ADDRESS", "127.0.0.1:0"),
            ("POSTERN_LIMITS_CONNECTIONS", "8"),
        ];
        let app = TestApp::with_limits(Backend::Embedded, &[&settings, extra_settings].concat(), limits).await;
        let mut roots = RootCertStore::empty();
        roots.add(cert.into()).expect("it is trusted");
        let provider = Arc::new(postern_platform::crypto_provider());
        let config = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
        let mut config = config.expect("TLS").with_root_certificates(roots).with_no_client_auth();
        config.alpn_protocols = vec![b"h2".to_vec()];
        Self { app, tls: Arc::new(config).into(), _files: files }
    }

    /// Connects with a flow-control window of `window` bytes per stream.
    async fn connect(&self, window: u32) -> SendRequest<Body> {
        self.connect_over(self.open_socket().await, window).await
    }

    async fn connect_over(&self, socket: TcpStream, window: u32) -> SendRequest<Body> {
        let stream = self.tls_handshake_over(socket).await;
        let mut client = http2::Builder::new(TokioExecutor::new());
        let client = client.initial_stream_window_size(window).handshake(TokioIo::new(stream)).await;
        let (client, connection) = client.expect("it speaks HTTP/2");
        tokio::spawn(connection);
        client
    }

    /// Returns a connection that has received one response and then stops responding to the server.
    async fn connect_silent(&self) -> TlsStream<TcpStream> {
        let mut stream = self.tls_handshake().await;
        // Client preface, empty SETTINGS, then HEADERS for `GET /healthz` (RFC 9113 §3.4, RFC 7541 §6).
        stream.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0").await.expect("it is sent");
        let request = b"\0\0\x17\x01\x05\0\0\0\x01\x82\x87\x04\x08/healthz\x01\x09localhost";
        stream.write_all(request).await.expect("it is sent");
        let mut received = Vec::new();
        let body = br#"{"status":"up"}"#;
        while !received.windows(body.len()).any(|part| part == body) {
            assert_ne!(stream.read_buf(&mut received).await.expect("a response"), 0);
        }
        stream
    }

    async fn tls_handshake(&self) -> TlsStream<TcpStream> {
        self.tls_handshake_over(self.open_socket().await).await
    }

    async fn open_socket(&self) -> TcpStream {
        TcpStream::connect(self.app.address).await.expect("the server accepts connections")
    }

    async fn tls_handshake_over(&self, stream: TcpStream) -> TlsStream<TcpStream> {
        let name = ServerName::try_from("localhost").expect("a name");
        self.tls.connect(name, stream).await.expect("a handshake")
    }
}

const WINDOW: u32 = 1024 * 1024;

async fn get(client: &mut SendRequest<Body>, path: &str, cookies: &[&str]) -> hyper::Result<Response<Incoming>> {
    client.ready().await?;
    let request = Request::get(format!("https://localhost{path}"));
    let request = cookies.iter().fold(request, |request, cookie| request.header(header::COOKIE, *cookie));
    client.send_request(request.body(Body::empty()).expect("a request")).await
}

async fn read(response: Response<Incoming>) -> Bytes {
    axum::body::to_bytes(Body::new(response.into_body()), usize::MAX).await.expect("a body")
}

#[tokio::test(flavor = "multi_thread")]
async fn split_cookie_headers_are_joined_and_large_responses_are_complete() {
    let portal = TlsApp::open(ConnectionLimits::default()).await;
    let mut client = portal.connect(WINDOW).await;
    let first = get(&mut client, "/api/v1/session", &[]).await.expect("a response");
    let cookie = first.headers()[header::SET_COOKIE].to_str().expect("ASCII").split(';').next().expect("a cookie");
    let cookie = cookie.to_owned();
    let session = read(first).await;
    let repeated = get(&mut client, "/api/v1/session", &["theme=dark", &cookie]).await.expect("a response");
    assert_eq!(read(repeated).await, session, "the session goes on");

    let document = get(&mut client, "/api/openapi.json", &[]).await.expect("a response");
    let length = document.body().size_hint().exact().expect("its length is known");
    let document = read(document).await;
    assert!(length > 64 * 1024 && document.len() as u64 == length);
    serde_json::from_slice::<serde_json::Value>(&document).expect("valid JSON");
}

#[tokio::test(flavor = "multi_thread")]
async fn forward_auth_on_public_host_is_rejected() {
    let portal = TlsApp::with(ConnectionLimits::default(), &[("POSTERN_TRUSTED_PROXIES", "127.0.0.1")]).await;
    let mut client = portal.connect(WINDOW).await;
    let response = get(&mut client, "/api/v1/forward-auth", &[]).await.expect("a response");
    assert_eq!(response.status(), StatusCode::FORBIDDEN);
    let body = read(response).await;
    assert!(String::from_utf8_lossy(&body).contains("under an internal address"), "{body:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn stalled_stream_closes_connection_despite_other_active_streams() {
    testkit::own_process!();
    let write = Duration::from_millis(200);
    let portal = TlsApp::open(ConnectionLimits { write, ..ConnectionLimits::default() }).await;
    let mut client = portal.connect(1024).await;
    let stalled = get(&mut client, "/api/openapi.json", &[]).await.expect("response headers");

    while let Ok(response) = get(&mut client, "/healthz", &[]).await {
        assert_eq!(response.status(), StatusCode::OK);
    }

    drop(stalled);
    let metrics = Scrape::fetch(portal.app.metrics.expect("metrics are served")).await;
    assert_eq!(metrics.sum("postern_connections_closed_total", &[("reason", "write_timeout")]), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn connection_closes_at_idle_timeout() {
    testkit::own_process!();
    let idle = Duration::from_millis(200);
    let header = Duration::from_hours(1);
    let portal = TlsApp::open(ConnectionLimits { idle, header, ..ConnectionLimits::default() }).await;
    let mut client = portal.connect(WINDOW).await;
    read(get(&mut client, "/healthz", &[]).await.expect("a response")).await;

    while client.ready().await.is_ok() {
        tokio::task::yield_now().await;
    }

    let metrics = Scrape::fetch(portal.app.metrics.expect("metrics are served")).await;
    assert_eq!(metrics.sum("postern_connections_closed_total", &[("reason", "idle_timeout")]), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn connection_closes_at_request_limit() {
    let idle = Duration::from_hours(1);
    let portal =
        TlsApp::open(ConnectionLimits { idle, header: idle, requests: 2, ..ConnectionLimits::default() }).await;
    let mut client = portal.connect(WINDOW).await;

    for _ in 0..2 {
        get(&mut client, "/healthz", &[]).await.expect("a response");
    }

    while client.ready().await.is_ok() {
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn shutdown_serves_a_connection_that_has_not_finished_its_handshake() {
    let limits = ConnectionLimits { last_request: Duration::from_hours(1), ..ConnectionLimits::default() };
    let portal = TlsApp::open(limits).await;
    let socket = portal.open_socket().await;
    portal.app.begin_shutdown().await;
    let mut client = portal.connect_over(socket, WINDOW).await;
    assert_eq!(get(&mut client, "/healthz", &[]).await.expect("a response").status(), StatusCode::OK);
}

#[tokio::test(flavor = "multi_thread")]
async fn cancelled_request_does_not_keep_its_connection_open() {
    testkit::own_process!();
    let idle = Duration::from_millis(200);
    let header = Duration::from_hours(1);
    let portal = TlsApp::open(ConnectionLimits { idle, header, body: header, ..ConnectionLimits::default() }).await;
    let mut client = portal.connect(WINDOW).await;
    let endless_body = Body::from_stream(futures::stream::pending::<Result<Bytes, std::io::Error>>());
    let request =
        Request::post("https://localhost/api/v1/mfa/api-key").header(header::CONTENT_TYPE, "application/json");
    client.ready().await.expect("a connection");
    let in_flight = client.send_request(request.body(endless_body).expect("a request"));

    // This round trip ensures that the server has received the first request.
    get(&mut client, "/healthz", &[]).await.expect("a response");
    drop(in_flight);

    while client.ready().await.is_ok() {
        tokio::task::yield_now().await;
    }

    let metrics = Scrape::fetch(portal.app.metrics.expect("metrics are served")).await;
    assert_eq!(metrics.sum("postern_connections_closed_total", &[("reason", "idle_timeout")]), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn evicted_connection_closes_even_if_client_is_unresponsive() {
    let idle = Duration::from_hours(1);
    let portal = TlsApp::open(ConnectionLimits { idle, ..ConnectionLimits::default() }).await;
    let mut silent = Vec::new();
    for _ in 0..8 {
        silent.push(portal.connect_silent().await);
    }
    get(&mut portal.connect(WINDOW).await, "/healthz", &[]).await.expect("one of them makes room");

    // The read may fail, because the server closes without waiting for the client.
    let closed = async |mut stream: TlsStream<TcpStream>| {
        while stream.read_buf(&mut Vec::new()).await.is_ok_and(|length| length > 0) {}
    };

    // The server may see the connections become idle in another order than that of their responses.
    futures::future::select_all(silent.into_iter().map(|stream| Box::pin(closed(stream)))).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_streams_per_network_are_capped_at_connection_limit() {
    let portal = TlsApp::open(ConnectionLimits::default()).await;
    let mut client = portal.connect(1024).await;

    let mut unread = Vec::new();
    for _ in 0..8 {
        unread.push(get(&mut client, "/api/openapi.json", &[]).await.expect("response headers"));
    }
    let rejected = get(&mut client, "/healthz", &[]).await.expect("a response");
    assert_eq!(rejected.status(), StatusCode::SERVICE_UNAVAILABLE);

    drop(unread);
    while get(&mut client, "/healthz", &[]).await.expect("a response").status() != StatusCode::OK {}
}

/// HTTP/2 frame types (RFC 9113 §6).
const HEADERS: u8 = 1;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PING: u8 = 6;
const GOAWAY: u8 = 7;

fn frame(kind: u8, flags: u8, stream: u32, payload: &[u8]) -> Vec<u8> {
    let length = u32::try_from(payload.len()).expect("a length").to_be_bytes();
    [&length[1..], &[kind, flags], &stream.to_be_bytes(), payload].concat()
}

/// Opens and resets four streams, then sends a PING. Returns the reply's frame type (PING or GOAWAY) and payload.
async fn reply_to_resets(resets: usize) -> (u8, Vec<u8>) {
    let portal = TlsApp::open(ConnectionLimits { resets, ..ConnectionLimits::default() }).await;
    let mut stream = portal.tls_handshake().await;
    // `GET https://localhost/`, encoded with the HPACK static table (RFC 7541, Appendix A).
    let request = [&[0x82, 0x87, 0x84, 0x01, 9][..], b"localhost"].concat();
    let mut frames = [&b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"[..], &frame(SETTINGS, 0, 0, &[])].concat();
    for id in [1, 3, 5, 7] {
        frames.extend([frame(HEADERS, 5, id, &request), frame(RST_STREAM, 0, id, &[0, 0, 0, 8])].concat());
    }
    frames.extend(frame(PING, 0, 0, &[7; 8]));
    stream.write_all(&frames).await.expect("the write succeeds");
    loop {
        let mut head = [0; 9];
        stream.read_exact(&mut head).await.expect("a frame");
        let mut payload = vec![0; u32::from_be_bytes([0, head[0], head[1], head[2]]) as usize];
        stream.read_exact(&mut payload).await.expect("its payload");
        if [PING, GOAWAY].contains(&head[3]) {
            return (head[3], payload);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn too_many_stream_resets_trigger_goaway() {
    assert_eq!(reply_to_resets(8).await, (PING, vec![7; 8]));
    let (kind, payload) = reply_to_resets(2).await;
    // Error code 11 is ENHANCE_YOUR_CALM (RFC 9113 §7).
    assert_eq!((kind, &payload[4..8]), (GOAWAY, &[0, 0, 0, 11][..]));
}
