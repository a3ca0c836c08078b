//! Differential fuzzing of path rules: what forward auth treats as public must be public in Tomcat, Node and nginx.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::process::Command;

use futures::{StreamExt as _, stream};
use postern_applications::rules::Method;
use postern_core::model::Network;
use postern_core::model::Target;
use postern_sso::forward_auth::ProxiedRequest;
use testkit::app::TestApp;
use testkit::browser::raw;
use testkit::redis::free_port;

use crate::interop::forward_auth::{
    DEBIAN_NGINX, Proxy, nginx_command, nginx_config, portal, portal_with_stored_applications,
};
use crate::interop::scripts_dir;

const PATH_COUNT: usize = 40_000;
const KNOWN_BYPASSES: [&str; 3] = ["/;%2fx/admin", "//x/admin", "/\\x/admin"];
const SEGMENTS: &str = "admin admin admin public public public x x .. . ADMIN %61dmin %70ublic %EF%BD%81dmin %2e%2e";
const NOISE: &str = "/ / // \\ ; ; ;x . .. %2e %2f %2F %5c %3b %3f %23 %25 %252e %252f %00 %09 %0a %20 + : @ ? # % \
                     %c0%ae %u002e %C3%BC %C2%A0 %EF%BC%8F %E2%80%A5 \u{fc}";

fn generate_paths() -> BTreeSet<String> {
    let mut rng = fastrand::Rng::with_seed(1);
    let [names, noise] = [SEGMENTS, NOISE].map(|list| list.split(' ').collect::<Vec<_>>());
    let mut paths = BTreeSet::from(KNOWN_BYPASSES.map(str::to_owned));
    while paths.len() < PATH_COUNT {
        let mut parts: Vec<_> = (0..rng.u8(1..=3)).flat_map(|_| ["/", names[rng.usize(..names.len())]]).collect();
        for _ in 0..rng.u8(0..=2) {
            parts.insert(rng.usize(1..=parts.len()), noise[rng.usize(..noise.len())]);
        }
        paths.insert(parts.concat());
    }
    paths
}

async fn start_script(program: &str, options: &[&str], script: &str) -> Proxy {
    let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
    Proxy::start(&[], address, |dir| {
        let mut command = Command::new(program);
        command.args(options).arg(scripts_dir().join(script)).arg(address.port().to_string()).current_dir(dir);
        command
    })
    .await
}

async fn start_tomcat() -> Proxy {
    let jars = [
        "catalina",
        "annotations-api",
        "api",
        "coyote",
        "jaspic-api",
        "jni",
        "juli",
        "servlet-api",
        "util",
        "util-scan",
    ];
    let class_path = jars.map(|jar| format!("/usr/share/java/tomcat10-{jar}.jar")).join(":");
    start_script("java", &["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", &class_path], "PathServer.java").await
}

async fn start_nginx() -> Proxy {
    let address = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let locations = [("~ ^/admin(/|$)", "admin"), ("~ ^/public(/|$)", "public"), ("/", "other")]
        .map(|(pattern, area)| format!("location {pattern} {{ add_header Area {area}; return 200; }}"));
    let config = nginx_config(&format!("server {{ listen {address}; {} }}", locations.concat()));
    Proxy::start(&[("nginx.conf", config)], address, |dir| nginx_command(DEBIAN_NGINX.as_ref(), dir)).await
}

/// Returns the `Area` response headers, which show how `path` was routed. Empty if the request was rejected.
async fn route(server: SocketAddr, path: &str) -> Vec<String> {
    let request = format!("GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    let response = raw(server, request.as_bytes()).await;
    response.lines().filter_map(|line| line.strip_prefix("Area: ")).map(str::to_owned).collect()
}

/// Returns the paths of a host that forward auth allows without a session.
async fn public_paths<'p>(app: &TestApp, host: &str, paths: &'p BTreeSet<String>) -> BTreeSet<&'p String> {
    let method = Method::get();
    let mut public = BTreeSet::new();
    for path in paths {
        let Ok(target) = Target::new("https", host, path) else { continue };
        let request = ProxiedRequest {
            target: &target,
            method: &method,
            host_cookies: &[],
            shared_cookies: &[],
            network: Network::LOCAL,
        };
        if app.services().organisation.forward_auth.check(request).await.is_ok() {
            public.insert(path);
        }
    }
    public
}

#[tokio::test(flavor = "multi_thread")]
async fn fuzzed_public_paths_never_reach_a_protected_area() {
    let (app, _rules) = portal().await;
    let stored = portal_with_stored_applications().await;
    let paths = generate_paths();
    // The first host protects only /admin, the second everything but /public.
    let outside_admin = public_paths(&app, "public.example.org", &paths).await;
    let inside_public = public_paths(&app, "wiki.example.org", &paths).await;
    // Stored applications allow the same paths as the rules file, so what follows holds for both.
    for (host, expected) in [("public.example.org", &outside_admin), ("wiki.example.org", &inside_public)] {
        let allowed = public_paths(&stored, host, &paths).await;
        let differences: Vec<_> = allowed.symmetric_difference(expected).collect();
        assert!(differences.is_empty(), "{host}: {differences:?}");
    }
    println!(
        "{PATH_COUNT} paths: {} allowed outside /admin, {} inside /public",
        outside_admin.len(),
        inside_public.len()
    );
    assert!(inside_public.len() > 200, "too few paths are allowed to show anything");

    // Also sends a sample of denied paths, to confirm that the generator produces working attacks.
    let sent: BTreeSet<_> = paths.iter().step_by(10).chain(outside_admin.union(&inside_public).copied()).collect();
    println!("{} paths are sent to each server", sent.len());

    let node = start_script("node", &["--no-deprecation"], "path_server.mjs").await;
    for (name, server) in [("Tomcat", start_tomcat().await), ("Node", node), ("nginx", start_nginx().await)] {
        let routes: Vec<_> = stream::iter(&sent).map(|path| route(server.address, path)).buffered(16).collect().await;
        let mut served = 0;
        let mut disguised = 0;
        let mut bypasses = Vec::new();
        for (path, areas) in sent.iter().copied().zip(routes) {
            let reaches_admin = areas.iter().any(|area| area == "admin");
            let leaves_public = areas.iter().any(|area| area != "public");
            served += usize::from(!areas.is_empty());
            disguised += usize::from(reaches_admin && !path.starts_with("/admin"));
            if (reaches_admin && outside_admin.contains(path)) || (leaves_public && inside_public.contains(path)) {
                bypasses.push(path);
            }
        }
        println!("{name}: {served} served, {disguised} reach /admin in disguise, {} bypasses", bypasses.len());
        assert!(bypasses.is_empty(), "{name}: {bypasses:?}");
        assert!(disguised > 100, "{name}: too few paths are attacks to show anything");
    }
}
