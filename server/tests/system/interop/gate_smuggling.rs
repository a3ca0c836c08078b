//! Requests that mean one thing to a reverse proxy and the gate, and another one to some applications.

use crate::interop::gate::{PAGE, Proxy};

/// Tries to reach more than the gate allowed, and to be somebody else. `pass` is the cookie of a session.
pub async fn try_to_reach_more(proxy: &Proxy, pass: &str) {
    // Applications that speak HTTP/2 would take anything after this upgrade, to all paths.
    let settings = "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA";
    let upgrade = ["Connection: close, Upgrade, HTTP2-Settings", "Upgrade: h2c", settings];
    let answer = proxy.ask("GET /public/x", &upgrade, "").await;
    assert!(answer.status == 200 && !answer.whole.contains("h2c"), "{answer:?}");

    // gunicorn removes SCRIPT_NAME from the path, PHP reads a dot like a dash, and others take the path from the last two.
    let odd = ["SCRIPT_NAME: /root", "Remote.User: root", "X-Original-URL: /root", "X-Rewrite-URL: /root"];
    let hop_by_hop = "Connection: close, Remote-User";
    let answer = proxy.ask("GET /x", &[&odd[..], &[hop_by_hop, pass]].concat(), "").await;
    assert_eq!((answer.status, answer.header("remote-user").len()), (200, 1), "{answer:?}");
    assert!(!answer.whole.contains("root"), "{answer:?}");

    // Where the gate returns an empty header, the client's must not survive.
    let forged = ["Remote-Groups: root", "Remote.Groups: root", "remote_groups: root", pass];
    let answer = proxy.ask("GET /x", &forged, "").await;
    assert!(answer.status == 200 && !answer.whole.contains("root") && answer.header("cookie").is_empty(), "{answer:?}");

    // Caddy must not expand placeholders in the values that it copies.
    let answer = proxy.ask("GET /public", &["Cookie: a={env.HOME}"], "").await;
    assert_eq!(answer.header("cookie"), ["a={env.HOME}"]);

    for path in ["/admin", "//admin", "/%61dmin", "/x/%2e%2e/admin", "/;%2fx/admin", "/\\x/admin"] {
        let refused = proxy.ask(&format!("GET {path}"), &[pass, PAGE], "").await;
        assert!([302, 403].contains(&refused.status) && refused.got["line"].is_null(), "{path}: {refused:?}");
    }

    // Everything on the second host is public.
    let refused = proxy.ask("GET /x", &["Host: wiki.example.org,public.example.org"], "").await;
    assert!(refused.got["line"].is_null(), "{refused:?}");
}
