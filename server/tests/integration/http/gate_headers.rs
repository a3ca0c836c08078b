//! Whatever the headers hold that a reverse proxy sends to the gate.

use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use reqwest::Method;
use reqwest::header::{HeaderName, HeaderValue};
use testkit::app::Backend;
use testkit::browser::Browser;

use crate::http::accounts::{ADA, signed_in};
use crate::http::gate::{PASS, entrance, load, open, send};

/// Changes to a request that a proxy reports rightly.
#[derive(Clone, Debug)]
enum Change {
    Replace(usize, Vec<u8>),
    Splice(usize, usize, Vec<u8>),
    Remove(usize),
    Repeat(usize),
}

fn change() -> impl Strategy<Value = Change> {
    let bytes = || proptest::collection::vec(prop_oneof![b' '..=b'~', 0x80..=0xff_u8, Just(b'\t')], 0..6);
    prop_oneof![
        (0..6_usize, bytes()).prop_map(|(at, bytes)| Change::Replace(at, bytes)),
        (0..6_usize, 0..40_usize, bytes()).prop_map(|(at, from, bytes)| Change::Splice(at, from, bytes)),
        (0..6_usize).prop_map(Change::Remove),
        (0..6_usize).prop_map(Change::Repeat),
    ]
}

/// Whatever a header holds, a request is let through only if its address, its method, the rule and the session were read.
#[tokio::test(flavor = "multi_thread")]
async fn request_is_let_through_only_if_all_of_it_was_read() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    let sent = load(&app, &ada, "https://wiki.example.org/").await;
    ada.open(&entrance(&sent)).await;
    let pass = format!("{PASS}={}", ada.cookies[PASS]);
    let right: [(&'static str, &str); 6] = [
        ("x-forwarded-method", "GET"),
        ("x-forwarded-proto", "https"),
        ("x-forwarded-host", "wiki.example.org"),
        ("x-forwarded-uri", "/a/b?c"),
        ("cookie", &pass),
        ("accept", "text/html"),
    ];
    let mut runner = TestRunner::deterministic();
    let (changes, mut let_in) = (proptest::collection::vec(change(), 0..3), 0);
    for _ in 0..400 {
        let changes = changes.new_tree(&mut runner).expect("a value").current();
        let mut headers: Vec<(&str, Vec<u8>)> =
            right.iter().map(|(name, value)| (*name, value.as_bytes().to_vec())).collect();
        for change in changes.clone() {
            match change {
                Change::Replace(at, bytes) => headers[at].1 = bytes,
                Change::Splice(at, from, bytes) => {
                    let value = &mut headers[at].1;
                    let from = from.min(value.len());
                    value.splice(from..(from + 1).min(value.len()), bytes);
                }
                Change::Remove(at) => headers[at].1.clear(),
                Change::Repeat(at) => headers.push(headers[at].clone()),
            }
        }
        headers.retain(|(_, value)| !value.is_empty());
        let request =
            Browser::program(app.address, "https://wiki.example.org").request(Method::GET, "/api/v1/forward-auth");
        let request = headers.iter().fold(request, |request, (name, value)| {
            request.header(HeaderName::from_static(name), HeaderValue::from_bytes(value).expect("a value"))
        });
        let answer = send(request).await;
        assert!([200, 302, 401, 403].contains(&answer.status), "{changes:?}: {answer:?}");
        if answer.status != 200 {
            continue;
        }
        let_in += 1;
        let all = |name: &str| -> Vec<String> {
            let of_name = headers.iter().filter(|(known, _)| *known == name);
            of_name.map(|(_, value)| String::from_utf8_lossy(value.trim_ascii()).into_owned()).collect()
        };
        let one = |name: &str| <[String; 1]>::try_from(all(name)).expect("exactly one")[0].clone();
        let method = one("x-forwarded-method");
        assert!(!method.is_empty() && method.bytes().all(|b| b.is_ascii_uppercase() || b == b'-'), "{changes:?}");
        assert!(["https", "http", "wss", "ws"].contains(&&*one("x-forwarded-proto")), "{changes:?}");
        let host = one("x-forwarded-host").to_ascii_lowercase();
        assert!(
            host.split(':').next().is_some_and(|host| host.trim_end_matches('.') == "wiki.example.org"),
            "{changes:?}"
        );
        let path = one("x-forwarded-uri");
        assert!(path.starts_with('/') && !path.contains([' ', '\t', '#']), "{changes:?}");
        let cookies = headers.iter().filter(|(name, _)| *name == "cookie");
        let mut cookies = cookies.flat_map(|(_, line)| line.split(|byte| *byte == b';')).map(<[u8]>::trim_ascii);
        assert!(path.starts_with("/public") || cookies.any(|cookie| cookie == pass.as_bytes()), "{changes:?}");
    }
    assert!(let_in > 20, "{let_in}");
}
