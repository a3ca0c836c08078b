//! Requests that mean one thing to a reverse proxy and the gate, and another one to some applications.

use crate::interop::gate::{PAGE, Proxy};

/// Tries to reach more than the gate allowed, and to be somebody else. `pass` is the cookie of a session.
pub async fn try_to_reach_more(proxy: &Proxy, pass: &str) {
    // Applications that speak HTTP/2 would take anything after this upgrade, to all paths.
    let settings = "HTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA";
    let upgrade = ["Connection: close, Upgrade, HTTP2-Settings", "Upgrade: h2c", settings];
    let answer = proxy.ask("GET /public/x", &upgrade, "").await;
    assert_eq!((answer.status, answer.header("upgrade").len()), (200, 0), "{answer:?}");

    // gunicorn removes SCRIPT_NAME from the path, PHP reads a dot like a dash, and others take the path from the last two.
    let odd = ["SCRIPT_NAME: /root", "Remote.User: root", "X-Original-URL: /root", "X-Rewrite-URL: /root"];
    let hop_by_hop = "Connection: close, Remote-User";
    let answer = proxy.ask("GET /x", &[&odd[..], &[hop_by_hop, pass]].concat(), "").await;
    assert_eq!((answer.status, answer.header("remote-user").len()), (200, 1), "{answer:?}");
    assert!(!answer.whole.contains("root"), "{answer:?}");

    for path in ["/admin", "//admin", "/%61dmin", "/x/%2e%2e/admin"] {
        let refused = proxy.ask(&format!("GET {path}"), &[pass, PAGE], "").await;
        assert!([302, 403].contains(&refused.status) && refused.got["line"].is_null(), "{path}: {refused:?}");
    }

    // Everything on the second host is public.
    let refused = proxy.ask("GET /x", &["Host: wiki.example.org,public.example.org"], "").await;
    assert!(refused.got["line"].is_null(), "{refused:?}");
}
