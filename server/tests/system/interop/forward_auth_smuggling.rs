//! Request smuggling: requests that the proxy and the upstream application could parse differently.

use crate::interop::forward_auth::{ACCEPT_HTML, Proxy};

/// Attempts to bypass path rules and to spoof identity headers.
pub async fn check_smuggling(proxy: &Proxy, gate_cookie: &str) {
    // An h2c upgrade would tunnel later requests past forward auth.
    let settings = "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA";
    let upgrade = ["Connection: close, Upgrade, HTTP2-Settings", "Upgrade: h2c", settings];
    let response = proxy.send("GET /public/x", &upgrade, "").await;
    assert!(response.status == 200 && !response.raw_text.contains("h2c"), "{response:?}");

    // gunicorn strips SCRIPT_NAME from the path, PHP treats `.` as `-`, and some frameworks route on X-*-URL.
    let ambiguous = ["SCRIPT_NAME: /root", "Remote.User: root", "X-Original-URL: /root", "X-Rewrite-URL: /root"];
    let hop_by_hop = "Connection: close, Remote-User";
    let response = proxy.send("GET /x", &[&ambiguous[..], &[hop_by_hop, gate_cookie]].concat(), "").await;
    assert_eq!((response.status, response.header("remote-user").len()), (200, 1), "{response:?}");
    assert!(!response.raw_text.contains("root"), "{response:?}");

    // A spoofed header must be removed even if the forward auth response leaves it empty.
    let forged = ["Remote-Groups: root", "Remote.Groups: root", "remote_groups: root", gate_cookie];
    let response = proxy.send("GET /x", &forged, "").await;
    assert!(
        response.status == 200 && !response.raw_text.contains("root") && response.header("cookie").is_empty(),
        "{response:?}"
    );

    // Caddy must not expand placeholders in the values that it copies.
    let response = proxy.send("GET /public", &["Cookie: a={env.HOME}"], "").await;
    assert_eq!(response.header("cookie"), ["a={env.HOME}"]);

    for path in ["/admin", "//admin", "/%61dmin", "/x/%2e%2e/admin", "/;%2fx/admin", "/\\x/admin"] {
        let rejected = proxy.send(&format!("GET {path}"), &[gate_cookie, ACCEPT_HTML], "").await;
        assert!([302, 403].contains(&rejected.status) && rejected.echoed["line"].is_null(), "{path}: {rejected:?}");
    }

    // Appending a public host to `Host` must not bypass authentication.
    let rejected = proxy.send("GET /x", &["Host: wiki.example.org,public.example.org"], "").await;
    assert!(rejected.echoed["line"].is_null(), "{rejected:?}");
}
