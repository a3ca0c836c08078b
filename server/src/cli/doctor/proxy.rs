//! `postern doctor --from-proxy`: sends a request to the public origin, and judges how it arrives at the portal.

use std::error::Error;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use postern_core::model::Network;
use reqwest::redirect::Policy;

use super::{Finding, advice, ok, problem};
use crate::config::{Config, PublicOrigin};
use crate::connections::read_hop;
use crate::http::arrival::{Arrival, PATH, PROOF};
use crate::platform::SystemEntropy;
use crate::telemetry::with_causes;

const SUBJECT: &str = "proxy";
const TIMEOUT: Duration = Duration::from_secs(10);

pub(super) async fn examine(config: &Config) -> Finding {
    let origin = &config.public_origin;
    match ask(config).await {
        Ok(Ok(arrival)) => judge(&arrival, origin),
        Ok(Err(StatusCode::MISDIRECTED_REQUEST)) => {
            let expected = origin.authority();
            problem(
                SUBJECT,
                format!("it sends another Host than {expected}, so all pages answer 421; let it pass Host on"),
            )
        }
        Ok(Err(status)) => problem(
            SUBJECT,
            format!(
                "{origin} answers with status {status}, but not from this portal: something else is there, the portal does \
                 not run, or it has another version or master key"
            ),
        ),
        Err(error) => problem(SUBJECT, format!("{origin} cannot be reached from here: {}", with_causes(&*error))),
    }
}

/// Returns how a request to the public origin arrives, or the status with which something else answers there.
async fn ask(config: &Config) -> Result<Result<Arrival, StatusCode>, Box<dyn Error>> {
    let proof = postern_app::maintenance::seal_canary(&config.known_master_keys()?.unwrap_or_default(), &SystemEntropy);
    let client = reqwest::Client::builder().redirect(Policy::none()).timeout(TIMEOUT).build()?;
    let request = client.get(format!("{}{PATH}", config.public_origin.as_str()));
    let response = request.header(PROOF, BASE64URL_NOPAD.encode(&proof.unwrap_or_default())).send().await?;
    let status = response.status();
    Ok(response.json().await.map_err(|_| status))
}

fn judge(arrival: &Arrival, origin: &PublicOrigin) -> Finding {
    let Arrival { peer, is_trusted, client, forwarded_for } = arrival;
    // This request had no such header, so the first entry is its sender as the outermost proxy sees it.
    let sender = forwarded_for.first().and_then(|line| line.split(',').next()).map(str::trim);
    let shared = "so everybody behind it shares the limits of one network";
    match (is_trusted, sender) {
        (false, None) if origin.is_https() => advice(
            SUBJECT,
            format!(
                "requests come from {peer}; if that is a proxy, let it send X-Forwarded-For and add it to trusted_proxies"
            ),
        ),
        (false, None) => ok(SUBJECT, format!("requests come from {peer}, without a proxy")),
        (false, Some(_)) => problem(SUBJECT, format!("{peer} is not in trusted_proxies, {shared}")),
        (true, None) => problem(SUBJECT, format!("{peer} sends no X-Forwarded-For, {shared}")),
        (true, Some(sender)) if is_network_of(client, sender) => ok(
            SUBJECT,
            format!("requests come through {peer}; this one counted for {client}, which must be this machine"),
        ),
        (true, Some(sender)) => problem(
            SUBJECT,
            format!("this request came from {sender} but counted for {client}, which is no trusted proxy, {shared}"),
        ),
    }
}

/// Returns whether an address, as a proxy writes it, belongs to a network.
fn is_network_of(network: &str, address: &str) -> bool {
    read_hop(address.as_bytes()).is_some_and(|address| Network::from(address).to_string() == network)
}

#[cfg(test)]
mod tests {
    use super::super::Severity;
    use super::*;

    #[test]
    fn each_mistake_of_a_proxy_is_named() {
        let origin = PublicOrigin::parse("https://mfa.example.org").expect("an origin");
        let right = Arrival {
            peer: [10, 0, 0, 5].into(),
            is_trusted: true,
            client: "192.0.2.7".to_owned(),
            forwarded_for: vec!["192.0.2.7".to_owned()],
        };
        let severity = |arrival: &Arrival| judge(arrival, &origin).severity;
        assert_eq!(severity(&right), Severity::Ok);
        assert_eq!(severity(&Arrival { is_trusted: false, ..right.clone() }), Severity::Problem);
        assert_eq!(severity(&Arrival { forwarded_for: Vec::new(), ..right.clone() }), Severity::Problem);
        let chain = vec!["192.0.2.7, 198.51.100.1".to_owned()];
        let of_outer_proxy = Arrival { client: "198.51.100.1".to_owned(), forwarded_for: chain, ..right.clone() };
        assert_eq!(severity(&of_outer_proxy), Severity::Problem);
        let unnamed = Arrival { is_trusted: false, forwarded_for: Vec::new(), ..right };
        assert_eq!(severity(&unnamed), Severity::Advice, "something must end the encryption");
    }
}
