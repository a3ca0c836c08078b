//! The configuration of each reverse proxy: the files in `deploy/gate`, which the system tests run.

use std::net::SocketAddr;

/// The portal's address in those files.
const EXAMPLE_ADDRESS: &str = "127.0.0.1:3000";
/// The application's host in those files.
const EXAMPLE_HOST: &str = "wiki.example.org";

macro_rules! deploy_files {
    ($($name:literal),+) => {
        &[$(($name, include_str!(concat!("../../../../../deploy/gate/", $name)))),+]
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proxy {
    Nginx,
    Caddy,
    Traefik,
    Haproxy,
}

impl Proxy {
    pub const ALL: [Self; 4] = [Self::Nginx, Self::Caddy, Self::Traefik, Self::Haproxy];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Nginx => "nginx",
            Self::Caddy => "Caddy",
            Self::Traefik => "Traefik",
            Self::Haproxy => "HAProxy",
        }
    }

    /// Returns nginx for an unknown name.
    pub fn from_name(name: &str) -> Self {
        Self::ALL.into_iter().find(|proxy| proxy.name().eq_ignore_ascii_case(name)).unwrap_or(Self::Nginx)
    }

    /// Returns the hosts that [`Self::files`] should name, but leaves out.
    pub fn omitted_hosts(self, hosts: &[String]) -> Vec<&str> {
        hosts.iter().map(String::as_str).filter(|host| self == Self::Haproxy && is_wildcard(host)).collect()
    }

    /// Returns the name and the text of each file, for a portal at `address` and an application with these hosts.
    /// Wildcards are left out, because each proxy writes them in its own way.
    pub fn files(self, address: SocketAddr, hosts: &[String]) -> Vec<(&'static str, String)> {
        let files: &[(&str, &str)] = match self {
            Self::Nginx => deploy_files!("nginx-http.conf", "nginx-server.conf", "nginx-location.conf"),
            Self::Caddy => deploy_files!("Caddyfile"),
            Self::Traefik => deploy_files!("traefik.yml"),
            Self::Haproxy => deploy_files!("haproxy.cfg", "haproxy.lua"),
        };
        let exact: Vec<&str> = hosts.iter().map(String::as_str).filter(|host| !is_wildcard(host)).collect();
        let hosts = if exact.is_empty() { EXAMPLE_HOST.to_owned() } else { exact.join(" ") };
        let fill_in = |text: &str| text.replace(EXAMPLE_ADDRESS, &address.to_string()).replace(EXAMPLE_HOST, &hosts);
        files.iter().map(|(name, text)| (*name, fill_in(text))).collect()
    }
}

fn is_wildcard(host: &str) -> bool {
    host.starts_with('*')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(proxy: Proxy, hosts: &[&str]) -> String {
        let hosts: Vec<String> = hosts.iter().map(ToString::to_string).collect();
        proxy.files(SocketAddr::from(([10, 0, 0, 5], 8000)), &hosts).into_iter().map(|(_, text)| text).collect()
    }

    #[test]
    fn every_proxy_gets_the_address_of_the_portal() {
        for proxy in Proxy::ALL {
            let text = text(proxy, &["notes.example.org"]);
            assert!(text.contains("10.0.0.5:8000") && !text.contains(":3000"), "{}", proxy.name());
        }
    }

    #[test]
    fn wildcards_are_reported_as_omitted_by_each_proxy_whose_files_name_hosts() {
        let hosts = ["a.example.org".to_owned(), "*.example.net".to_owned()];
        for proxy in Proxy::ALL {
            let names_hosts = text(proxy, &["a.example.org"]).contains("a.example.org");
            let expected = if names_hosts { vec!["*.example.net"] } else { Vec::new() };
            assert_eq!(proxy.omitted_hosts(&hosts), expected, "{}", proxy.name());
        }
    }

    #[test]
    fn haproxy_gets_the_hosts_of_the_application_without_wildcards() {
        let text = text(Proxy::Haproxy, &["a.example.org", "*.example.net", "b.example.org"]);
        assert!(text.contains("-i a.example.org b.example.org }"), "{text}");
    }
}
