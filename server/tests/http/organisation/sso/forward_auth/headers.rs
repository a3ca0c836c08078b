//! Property test for forward-auth header validation.

use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use reqwest::Method;
use reqwest::header::{HeaderName, HeaderValue};
use testkit::account::{ADA, signed_in};
use testkit::app::Backend;
use testkit::browser::Browser;

use crate::organisation::sso::forward_auth::flow::{GATE_COOKIE, navigate, open, portal_path, send};

/// A mutation of valid proxy headers.
#[derive(Clone, Debug)]
enum Mutation {
    Replace(usize, Vec<u8>),
    Splice(usize, usize, Vec<u8>),
    Remove(usize),
    Repeat(usize),
}

fn change() -> impl Strategy<Value = Mutation> {
    let bytes = || proptest::collection::vec(prop_oneof![b' '..=b'~', 0x80..=0xff_u8, Just(b'\t')], 0..6);
    prop_oneof![
        (0..6_usize, bytes()).prop_map(|(index, bytes)| Mutation::Replace(index, bytes)),
        (0..6_usize, 0..40_usize, bytes()).prop_map(|(index, offset, bytes)| Mutation::Splice(index, offset, bytes)),
        (0..6_usize).prop_map(Mutation::Remove),
        (0..6_usize).prop_map(Mutation::Repeat),
    ]
}

#[tokio::test(flavor = "multi_thread")]
async fn request_is_allowed_only_if_forwarded_headers_are_valid() {
    let (app, _rules) = open(Backend::Embedded, &[]).await;
    let mut ada = signed_in(&app, ADA).await;
    let redirect = navigate(&app, &ada, "https://wiki.example.org/").await;
    ada.open(&portal_path(&redirect)).await;
    let gate_cookie = format!("{GATE_COOKIE}={}", ada.cookies[GATE_COOKIE]);
    let valid_headers: [(&'static str, &str); 6] = [
        ("x-forwarded-method", "GET"),
        ("x-forwarded-proto", "https"),
        ("x-forwarded-host", "wiki.example.org"),
        ("x-forwarded-uri", "/a/b?c"),
        ("cookie", &gate_cookie),
        ("accept", "text/html"),
    ];
    let mut runner = TestRunner::deterministic();
    let changes = proptest::collection::vec(change(), 0..3);

    let mut allowed = 0;
    for _ in 0..400 {
        let changes = changes.new_tree(&mut runner).expect("a value").current();
        let mut headers: Vec<(&str, Vec<u8>)> =
            valid_headers.iter().map(|(name, value)| (*name, value.as_bytes().to_vec())).collect();
        for change in changes.clone() {
            match change {
                Mutation::Replace(index, bytes) => headers[index].1 = bytes,
                Mutation::Splice(index, offset, bytes) => {
                    let value = &mut headers[index].1;
                    let offset = offset.min(value.len());
                    value.splice(offset..(offset + 1).min(value.len()), bytes);
                }
                Mutation::Remove(index) => headers[index].1.clear(),
                Mutation::Repeat(index) => headers.push(headers[index].clone()),
            }
        }
        headers.retain(|(_, value)| !value.is_empty());
        let request =
            Browser::api_client(app.address, "https://wiki.example.org").request(Method::GET, "/api/v1/forward-auth");
        let request = headers.iter().fold(request, |request, (name, value)| {
            request.header(HeaderName::from_static(name), HeaderValue::from_bytes(value).expect("a value"))
        });
        let response = send(request).await;
        assert!([200, 302, 401, 403].contains(&response.status), "{changes:?}: {response:?}");
        if response.status != 200 {
            continue;
        }
        allowed += 1;
        let values = |name: &str| -> Vec<String> {
            let matching = headers.iter().filter(|(known, _)| *known == name);
            matching.map(|(_, value)| String::from_utf8_lossy(value.trim_ascii()).into_owned()).collect()
        };
        let single_value = |name: &str| <[String; 1]>::try_from(values(name)).expect("exactly one")[0].clone();
        let method = single_value("x-forwarded-method");
        assert!(!method.is_empty() && method.bytes().all(|b| b.is_ascii_uppercase() || b == b'-'), "{changes:?}");
        assert!(["https", "http", "wss", "ws"].contains(&&*single_value("x-forwarded-proto")), "{changes:?}");
        let host = single_value("x-forwarded-host").to_ascii_lowercase();
        assert!(
            host.split(':').next().is_some_and(|host| host.trim_end_matches('.') == "wiki.example.org"),
            "{changes:?}"
        );
        let path = single_value("x-forwarded-uri");
        assert!(path.starts_with('/') && !path.contains([' ', '\t', '#']), "{changes:?}");
        let cookies = headers.iter().filter(|(name, _)| *name == "cookie");
        let mut cookies = cookies.flat_map(|(_, line)| line.split(|byte| *byte == b';')).map(<[u8]>::trim_ascii);
        assert!(path.starts_with("/public") || cookies.any(|cookie| cookie == gate_cookie.as_bytes()), "{changes:?}");
    }

    assert!(allowed > 20, "{allowed}");
}
