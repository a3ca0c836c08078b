//! A broken or hostile LDAP server fails the read, and nothing else. The system tests use real servers.

use std::net::SocketAddr;
use std::time::Duration;

use postern_config::{Config, ConfigSources};
use postern_directory::{DirectoryReader as _, ReadErrorKind};
use postern_organisation::ldap::{LdapReader, ReadLimits};
use testkit::process::Process;
use testkit::wait::within;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

/// A successful `BindResponse` to message 1.
const BOUND: &[u8] = b"\x30\x0c\x02\x01\x01\x61\x07\x0a\x01\x00\x04\x00\x04\x00";
/// A `SearchResultEntry` for message 2, with the DN `o=a`.
const ENTRY: &[u8] = b"\x30\x0c\x02\x01\x02\x64\x07\x04\x03o=a\x30\x00";

const SHORT: Duration = Duration::from_millis(50);
const NEVER: Duration = Duration::from_hours(1);
const PATIENT: ReadLimits = ReadLimits { silence: NEVER, total: NEVER, entries: 10 };

fn settings(url: &str) -> [(&str, &str); 6] {
    [
        ("POSTERN_SMTP_URL", "smtp://127.0.0.1:9"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_LDAP_URL", url),
        ("POSTERN_LDAP_BIND_DN", "cn=postern"),
        ("POSTERN_LDAP_BIND_PASSWORD", "password"),
        ("POSTERN_LDAP_BASE_DN", "o=a"),
    ]
}

fn reader(address: SocketAddr, limits: ReadLimits) -> LdapReader {
    let variables = settings(&format!("ldap://{address}")).map(|(name, value)| (name.to_owned(), value.to_owned()));
    let variables = variables.into();
    let config = Config::load(&ConfigSources { variables, ..ConfigSources::default() });
    LdapReader::new(config.expect("a valid configuration").organisation.ldap.expect("a directory"), limits)
}

async fn listen(limits: ReadLimits) -> (TcpListener, LdapReader) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let reader = reader(listener.local_addr().expect("an address"), limits);
    (listener, reader)
}

/// Accepts a connection, and sends one of `answers` after each request. The client may hang up at any time.
async fn answer(listener: &TcpListener, answers: &[&[u8]]) -> TcpStream {
    let (mut stream, _) = listener.accept().await.expect("a connection");
    for answer in answers {
        let _ = stream.read(&mut [0; 1024]).await;
        let _ = stream.write_all(answer).await;
    }
    stream
}

/// Returns why a read fails if the server falls silent after `answers`.
async fn failure(limits: ReadLimits, answers: &[&[u8]]) -> ReadErrorKind {
    let (listener, reader) = listen(limits).await;
    let server = async {
        let _open = answer(&listener, answers).await;
        std::future::pending::<()>().await;
    };
    tokio::select! {
        result = within("the read ends", reader.read()) => result.expect_err("a failed read").kind,
        () = server => unreachable!("the server never ends"),
    }
}

#[tokio::test]
async fn closed_port_is_unreachable() {
    let reader = reader(SocketAddr::from(([127, 0, 0, 1], 9)), PATIENT);
    let error = reader.read().await.expect_err("no server");
    assert_eq!(error.kind, ReadErrorKind::Unreachable);
    assert!(error.message().contains("ldap.url") && error.message().contains("refused"), "{}", error.message());
}

#[tokio::test]
async fn silent_server_times_out() {
    let limits = ReadLimits { silence: Duration::from_millis(500), ..PATIENT };
    assert_eq!(failure(limits, &[]).await, ReadErrorKind::Timeout);
    assert_eq!(failure(limits, &[BOUND, ENTRY]).await, ReadErrorKind::Timeout);
}

#[tokio::test]
async fn whole_read_has_a_deadline() {
    assert_eq!(failure(ReadLimits { total: SHORT, ..PATIENT }, &[BOUND, ENTRY]).await, ReadErrorKind::Timeout);
}

#[tokio::test]
async fn panic_of_the_parser_fails_only_the_read() {
    let empty_message: &[u8] = b"\x30\x00";
    let empty_bind_response: &[u8] = b"\x30\x05\x02\x01\x01\x61\x00";
    let empty_entry: &[u8] = b"\x30\x05\x02\x01\x02\x64\x00";
    for answers in [&[empty_message][..], &[empty_bind_response], &[BOUND, empty_entry]] {
        assert_eq!(failure(PATIENT, answers).await, ReadErrorKind::MalformedAnswer, "{answers:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn deeply_nested_answer_fails_the_sync_and_the_portal_keeps_serving() {
    let header = |inner: u32| [0x30, 0x84].into_iter().chain((6 * inner).to_be_bytes());
    let nested: Vec<u8> = (0..100_000).rev().flat_map(header).collect();
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("ldap://{}", listener.local_addr().expect("an address"));
    let server = tokio::spawn(async move {
        loop {
            answer(&listener, &[&nested, &[]]).await;
        }
    });

    let mut portal = Process::start(&settings(&url));
    let output = portal.command(&["directory", "sync"]).output().expect("the binary is built");
    let text = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text")).concat();
    assert!(!output.status.success() && text.contains("nested too deeply"), "{text}");
    assert!(portal.command(&["health"]).output().expect("the binary is built").status.success());

    portal.stop();
    server.abort();
}

#[tokio::test]
async fn answer_that_could_exhaust_the_memory_or_never_end_is_refused() {
    let four_gibibytes: &[u8] = b"\x30\x84\xff\xff\xff\xff";
    let longer_than_its_parent: &[u8] = b"\x30\x02\x04\x7f";
    let two_million_values = [&b"\x30\x83\x40\x00\x00"[..], &b"\x04\x00".repeat(1 << 21)].concat();
    let web_server: &[u8] = b"HTTP/1.1 400 Bad Request\r\n\r\n";
    for answer in [four_gibibytes, longer_than_its_parent, &two_million_values, web_server] {
        assert_eq!(failure(PATIENT, &[answer]).await, ReadErrorKind::MalformedAnswer, "{:?}", &answer[..4]);
    }
}

#[tokio::test]
async fn endless_result_is_refused() {
    assert_eq!(failure(PATIENT, &[BOUND, &ENTRY.repeat(11)]).await, ReadErrorKind::TooManyEntries);
}

#[tokio::test]
async fn broken_connection_is_not_a_complete_result() {
    let (listener, reader) = listen(PATIENT).await;
    let hang_up = async { drop(answer(&listener, &[BOUND, ENTRY]).await) };
    let (result, ()) = within("the read ends", async { tokio::join!(reader.read(), hang_up) }).await;
    assert_eq!(result.expect_err("a failed read").kind, ReadErrorKind::Disconnected);
}

#[tokio::test]
async fn abandoned_read_closes_its_connection() {
    let (listener, reader) = listen(PATIENT).await;
    let mut stream = tokio::select! {
        result = reader.read() => panic!("{result:?}"),
        stream = answer(&listener, &[BOUND, ENTRY]) => stream,
    };
    // The client may close the connection with a reset, so ignore the result of the read.
    let _ = within("the connection closes", stream.read_to_end(&mut Vec::new())).await;
}
