//! Requests that mean one thing to a reverse proxy and the gate, and another one to some applications.

use crate::interop::gate::{ACCEPT_HTML, Proxy};

/// Attempts to bypass path rules and to spoof identity headers.
pub async fn check_smuggling(proxy: &Proxy, gate_cookie: &str) {
    // Applications that speak HTTP/2 would take anything after this upgrade, to all paths.
    let settings = "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA";
    let upgrade = ["Connection: close, Upgrade, HTTP2-Settings", "Upgrade: h2c", settings];
    let response = proxy.send("GET /public/x", &upgrade, "").await;
    assert!(response.status == 200 && !response.raw_text.contains("h2c"), "{response:?}");

    // gunicorn removes SCRIPT_NAME from the path, PHP reads a dot like a dash, and others take the path from the last two.
    let ambiguous = ["SCRIPT_NAME: /root", "Remote.User: root", "X-Original-URL: /root", "X-Rewrite-URL: /root"];
    let hop_by_hop = "Connection: close, Remote-User";
    let response = proxy.send("GET /x", &[&ambiguous[..], &[hop_by_hop, gate_cookie]].concat(), "").await;
    assert_eq!((response.status, response.header("remote-user").len()), (200, 1), "{response:?}");
    assert!(!response.raw_text.contains("root"), "{response:?}");

    // Where the gate returns an empty header, the client's must not survive.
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
        let refused = proxy.send(&format!("GET {path}"), &[gate_cookie, ACCEPT_HTML], "").await;
        assert!([302, 403].contains(&refused.status) && refused.echoed["line"].is_null(), "{path}: {refused:?}");
    }

    // Everything on the second host is public.
    let refused = proxy.send("GET /x", &["Host: wiki.example.org,public.example.org"], "").await;
    assert!(refused.echoed["line"].is_null(), "{refused:?}");
}
