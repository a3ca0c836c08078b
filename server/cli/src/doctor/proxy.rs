//! Checks how requests arrive through the reverse proxies.

use std::time::Duration;

use anyhow::{Result, ensure};
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, Finding};
use postern_config::{Config, PublicOrigin};
use postern_core::model::{Network, parse_hop};
use postern_edge::proxy_report::{PATH, PROOF_HEADER, ProxyReport};
use postern_maintenance::seal_canary;
use postern_platform::SystemEntropy;
use reqwest::redirect::Policy;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Sends a request to the public origin, and checks how it arrives at the portal.
pub(super) async fn check(config: &Config) -> Result<Finding> {
    let origin = &config.public_origin;
    let proof = seal_canary(&config.existing_master_keys()?, &SystemEntropy).unwrap_or_default();
    let client = reqwest::Client::builder()
        .user_agent(postern_platform::process::USER_AGENT)
        .connect_timeout(postern_platform::HTTP_CONNECT_TIMEOUT)
        .redirect(Policy::none())
        .timeout(REQUEST_TIMEOUT)
        .build()?;
    let response =
        client.get(format!("{origin}{PATH}")).header(PROOF_HEADER, BASE64URL_NOPAD.encode(&proof)).send().await?;
    let status = response.status();
    let host = origin.authority();
    ensure!(
        status != StatusCode::MISDIRECTED_REQUEST,
        "the Host header does not arrive as {host}, so all pages return 421; make your reverse proxy preserve Host"
    );
    let Ok(report) = response.json().await else {
        let causes = "either another server has answered, or the portal is down, or it has another version or \
                      master key than this command";
        return Ok(Check::Proxy.finding(Problem, format!("{origin} returned {status}: {causes}")));
    };
    Ok(check_forwarding(&report, origin))
}

fn check_forwarding(
    ProxyReport { peer, is_trusted, client, forwarded_for }: &ProxyReport,
    origin: &PublicOrigin,
) -> Finding {
    // We sent no `X-Forwarded-For`, so its first entry is our address as seen by the outermost proxy.
    let sender = forwarded_for.first().and_then(|line| line.split(',').next()).map(str::trim);
    let is_client = |hop: &str| parse_hop(hop.as_bytes()).is_some_and(|ip| Network::from(ip).to_string() == *client);
    let problem =
        |cause: String| Check::Proxy.finding(Problem, cause + ", so all clients behind it share one rate limit");

    match (is_trusted, sender) {
        (false, None) if origin.is_https() => {
            let advice =
                "if that address is a reverse proxy, make it send X-Forwarded-For, and add it to trusted_proxies";
            Check::Proxy.finding(Advice, format!("requests come from {peer}; {advice}"))
        }
        (false, None) => Check::Proxy.finding(Good, format!("requests come from {peer}, without a proxy")),
        (false, Some(_)) => problem(format!("{peer} is not in trusted_proxies")),
        (true, None) => problem(format!("{peer} sends no X-Forwarded-For")),
        (true, Some(sender)) if is_client(sender) => Check::Proxy.finding(
            Good,
            format!(
                "requests come through {peer}; the portal saw the client as {client}, which should be this \
                 machine's address"
            ),
        ),
        (true, Some(sender)) => {
            problem(format!("the proxy {client} forwarded for {sender} but is not in trusted_proxies"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proxy_misconfigurations_are_reported() {
        let origin = PublicOrigin::parse("https://mfa.example.org").expect("an origin");
        let valid = ProxyReport {
            peer: [10, 0, 0, 5].into(),
            is_trusted: true,
            client: "192.0.2.7".to_owned(),
            forwarded_for: vec!["192.0.2.7".to_owned()],
        };

        let severity = |report: &ProxyReport| check_forwarding(report, &origin).severity;
        assert_eq!(severity(&valid), Good);
        assert_eq!(severity(&ProxyReport { is_trusted: false, ..valid.clone() }), Problem);
        assert_eq!(severity(&ProxyReport { forwarded_for: Vec::new(), ..valid.clone() }), Problem);

        let chain = vec!["192.0.2.7, 198.51.100.1".to_owned()];
        let untrusted_outer_proxy =
            ProxyReport { client: "198.51.100.1".to_owned(), forwarded_for: chain, ..valid.clone() };
        assert_eq!(severity(&untrusted_outer_proxy), Problem);

        let without_proxy = ProxyReport { is_trusted: false, forwarded_for: Vec::new(), ..valid };
        assert_eq!(severity(&without_proxy), Advice, "something must terminate TLS");
    }
}
