//! Orders the certificate of the portal from an authority, by ACME (RFC 8555), and renews it. One instance orders; all of them
//! use the certificate, which is in the store, and answer the authority: at port 80 (HTTP-01, see `redirect`) where they
//! listen there too, else in the handshake of TLS (TLS-ALPN-01).

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use instant_acme::{
    Account, AuthorizationStatus, CertificateIdentifier, ChallengeType, Identifier, NewAccount, NewOrder, Order,
    OrderStatus, RetryPolicy, SuggestedWindow,
};
use postern_app::Services;
use postern_app::maintenance::{AuthorityAccount, OrderedCertificate};
use postern_core::engine::UseCaseError;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Clock as _, Entropy as _};
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use rustls::ServerConfig;
use rustls::crypto::ring::sign::any_supported_type;
use rustls::pki_types::PrivateKeyDer;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use sha2::{Digest as _, Sha256};
use tokio::time::timeout;

use crate::config::AcmeSettings;
use crate::connections::{
    CHALLENGE, Certificate, ChallengeSource, CurrentCertificate, TlsError, server_config_builder,
};
use crate::platform::{SystemClock, SystemEntropy};
use crate::telemetry::{RateLimit, with_causes};

/// How often the store is checked for a certificate that another instance has ordered.
const LOOK: Duration = Duration::from_mins(10);

/// The same while there is no certificate.
const LOOK_WITHOUT: Duration = Duration::from_secs(2);

/// The pause after an error.
const RETRY: Duration = Duration::from_mins(1);

/// The time between two orders without a valid certificate. Let's Encrypt refuses a host after five failures within an hour,
/// and pauses it after many in a row.
const ORDERS_APART: Duration = Duration::from_mins(15);

/// The maximum time between two orders while there is a valid certificate.
const RENEWALS_APART: Duration = Duration::from_hours(6);

/// How often the authority is asked when it wants the certificate to be renewed.
const ASK_AGAIN: Duration = Duration::from_hours(6);

/// How long the authority may take to answer that.
const ANSWER_LASTS: Duration = Duration::from_secs(30);

/// The place of the answer to a challenge in the handshake, which does not name its token.
const IN_HANDSHAKE: &str = "handshake";

/// How long the authority may take for an order, and for each of its steps.
const ORDER_LASTS: Duration = Duration::from_mins(10);
const PATIENCE: RetryPolicy =
    RetryPolicy::new().initial_delay(Duration::from_secs(1)).backoff(1.5).timeout(Duration::from_mins(2));

/// The type of the problem that an authority reports for an account that it does not have (RFC 8555 6.7).
const NO_ACCOUNT: &str = "urn:ietf:params:acme:error:accountDoesNotExist";

/// Error returned when no certificate was issued.
#[derive(Debug, thiserror::Error)]
enum AcmeError {
    #[error("the authority: {0}")]
    Authority(#[from] instant_acme::Error),
    #[error("the authority does not ask for a proof at port {1} of {0}")]
    NoChallenge(String, u16),
    #[error("the authority gave no answer in time")]
    Late,
    #[error("the authority does not accept that this is {0}; it must reach port {1} there. {2}")]
    Refused(String, u16, String),
    #[error("the certificate has no name for the authority: {0}")]
    Unnamed(String),
    #[error(transparent)]
    Certificate(#[from] TlsError),
    #[error("the store: {0:?}")]
    Store(UseCaseError),
    #[error("the account at the authority cannot be read: {0}")]
    Account(#[from] serde_json::Error),
}

impl From<UseCaseError> for AcmeError {
    fn from(error: UseCaseError) -> Self {
        Self::Store(error)
    }
}

/// Orders and renews the certificate.
pub struct CertificateOrders {
    pub settings: AcmeSettings,
    pub portal: Arc<Services>,
    pub current: Arc<CurrentCertificate>,
    pub suggestion: Option<Suggestion>,
    /// For the log line about a missing certificate.
    pub waiting: RateLimit,
}

/// When a certificate is to be renewed.
pub struct Suggestion {
    /// The end of the certificate, by which it is known.
    expires: Timestamp,
    renewal: Timestamp,
    /// When to ask the authority again, which may revoke certificates.
    ends: Timestamp,
}

impl CertificateOrders {
    /// Keeps the certificate valid until `stop`.
    pub async fn run(mut self, stop: impl Future<Output = ()>) {
        let ordering = async {
            loop {
                let wait = self.renew().await.unwrap_or_else(|error| {
                    tracing::error!(error = with_causes(&error), "no certificate was issued");
                    RETRY
                });
                tokio::time::sleep(wait).await;
            }
        };
        tokio::select! {
            () = ordering => {}
            () = stop => {}
        }
    }

    /// Uses the certificate in the store, or orders one if it is missing or has to be renewed. Returns when to look again.
    async fn renew(&mut self) -> Result<Duration, AcmeError> {
        let (current, now) = (Arc::clone(&self.current), SystemClock.now());
        let host = current.host();
        let is_ours =
            |ordered: &OrderedCertificate| ordered.host == host && ordered.directory == self.settings.directory;
        let (mut is_valid, mut pause) = (false, ORDERS_APART);
        if let Some(ordered) = self.portal.certificates.load().await?.filter(is_ours) {
            let certificate = parse(&ordered)?;
            is_valid = now < certificate.expires;
            if is_valid {
                pause = pause_after(&certificate);
            }
            if current.expires() != Some(certificate.expires) {
                current.replace(certificate.clone());
            }
            // After a start, connections do not wait for the authority.
            let renewal = self.renewal_of(&certificate).await;
            if now < renewal {
                return Ok(now.until(renewal).min(LOOK));
            }
        }
        if self.portal.certificates.begin_order(pause).await? {
            tracing::info!(host, "ordering a certificate");
            let ordered = timeout(ORDER_LASTS, self.order(host)).await.map_err(|_| AcmeError::Late)??;
            let certificate = parse(&ordered)?;
            self.portal.certificates.save(&ordered, pause_after(&certificate)).await?;
            current.replace(certificate);
            return Ok(LOOK_WITHOUT);
        }
        if is_valid {
            return Ok(LOOK.min(pause));
        }
        if self.waiting.permit().is_some() {
            let minutes_apart = ORDERS_APART.as_secs() / 60;
            tracing::warn!(host, minutes_apart, "nobody can connect: the last order gave no certificate yet");
        }
        Ok(LOOK_WITHOUT)
    }

    /// Returns when a certificate is to be renewed: when the authority suggests it (RFC 9773), else when two thirds of its time
    /// are over.
    async fn renewal_of(&mut self, certificate: &Certificate) -> Timestamp {
        let now = SystemClock.now();
        let is_known = |known: &&Suggestion| known.expires == certificate.expires && now < known.ends;
        if let Some(known) = self.suggestion.as_ref().filter(is_known) {
            return known.renewal;
        }
        let suggested = timeout(ANSWER_LASTS, self.ask_for_renewal(certificate)).await;
        let (renewal, again) = suggested.unwrap_or(Err(AcmeError::Late)).unwrap_or_else(|error| {
            // Few authorities of one's own have this.
            tracing::debug!(error = with_causes(&error), "the authority does not say when to renew the certificate");
            (certificate.begins + certificate.begins.until(certificate.expires) * 2 / 3, ASK_AGAIN)
        });
        self.suggestion = Some(Suggestion { expires: certificate.expires, renewal, ends: now + again });
        renewal
    }

    /// Returns when the authority wants a certificate to be renewed, and after what time to ask again.
    async fn ask_for_renewal(&self, certificate: &Certificate) -> Result<(Timestamp, Duration), AcmeError> {
        let id = certificate.chain().first().ok_or_else(|| "no certificate".to_owned());
        let id = id.and_then(CertificateIdentifier::try_from).map_err(AcmeError::Unnamed)?;
        let (info, again) = self.account(false).await?.renewal_info(&id).await?;
        let mut random = [0; 4];
        SystemEntropy.fill(&mut random);
        Ok((moment_in(&info.suggested_window, u32::from_le_bytes(random)), again.clamp(RETRY, ASK_AGAIN)))
    }

    async fn order(&self, host: &str) -> Result<OrderedCertificate, AcmeError> {
        let identifier = [Identifier::Dns(host.to_owned())];
        let new = NewOrder::new(&identifier);
        let mut order = match self.account(false).await?.new_order(&new).await {
            Err(instant_acme::Error::Api(problem)) if problem.r#type.as_deref() == Some(NO_ACCOUNT) => {
                self.account(true).await?.new_order(&new).await?
            }
            order => order?,
        };
        let over_tls = self.settings.uses_tls_alpn;
        let (kind, port) = if over_tls { (ChallengeType::TlsAlpn01, 443) } else { (ChallengeType::Http01, 80) };
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization?;
            if authorization.status == AuthorizationStatus::Valid {
                continue;
            }
            let challenge = authorization.challenge(kind.clone());
            let mut challenge = challenge.ok_or_else(|| AcmeError::NoChallenge(host.to_owned(), port))?;
            let answer = challenge.key_authorization();
            let place = if over_tls { IN_HANDSHAKE } else { &challenge.token };
            self.portal.certificates.save_challenge(place, answer.as_str()).await?;
            challenge.set_ready().await?;
        }
        if order.poll_ready(&PATIENCE).await? != OrderStatus::Ready {
            return Err(AcmeError::Refused(host.to_owned(), port, why_not(&mut order).await));
        }
        let key = Secret::new(order.finalize().await?);
        let chain = order.poll_certificate(&PATIENCE).await?;
        Ok(OrderedCertificate { host: host.to_owned(), directory: self.settings.directory.clone(), chain, key })
    }

    /// Returns the account at the authority, or makes one if there is none or `anew`.
    async fn account(&self, anew: bool) -> Result<Account, AcmeError> {
        let AcmeSettings { directory, contact, ca_file, .. } = &self.settings;
        let builder = match ca_file {
            Some(path) => Account::builder_with_root(path)?,
            None => Account::builder()?,
        };
        let known = self.portal.certificates.authority_account().await?.filter(|known| known.directory == *directory);
        if let Some(known) = known.filter(|_| !anew) {
            return Ok(builder.from_credentials(serde_json::from_str(known.credentials.expose())?).await?);
        }
        let contact = [&*format!("mailto:{contact}")];
        let new = NewAccount { contact: &contact, terms_of_service_agreed: true, only_return_existing: false };
        let (account, credentials) = builder.create(&new, directory.clone(), None).await?;
        let credentials = Secret::new(serde_json::to_string(&credentials)?);
        let known = AuthorityAccount { directory: directory.clone(), credentials };
        self.portal.certificates.save_authority_account(&known).await?;
        Ok(account)
    }
}

/// Returns what the authority says about a challenge that failed.
async fn why_not(order: &mut Order) -> String {
    let (mut reasons, mut authorizations) = (Vec::new(), order.authorizations());
    while let Some(Ok(mut authorization)) = authorizations.next().await {
        if let Ok(state) = authorization.refresh().await {
            reasons.extend(state.challenges.iter().filter_map(|it| it.error.as_ref()?.detail.clone()));
        }
    }
    reasons.join("; ")
}

fn parse(ordered: &OrderedCertificate) -> Result<Certificate, TlsError> {
    let names = ["the ordered certificate", "its key"].map(str::to_owned);
    Certificate::parse(ordered.chain.as_bytes(), ordered.key.expose().as_bytes(), names)
}

/// Returns the time after which another certificate may be ordered.
fn pause_after(certificate: &Certificate) -> Duration {
    (certificate.begins.until(certificate.expires) / 3).min(RENEWALS_APART)
}

/// Returns a moment in the suggested period, which `random` chooses, so that not all renew at once (RFC 9773 4.2).
fn moment_in(window: &SuggestedWindow, random: u32) -> Timestamp {
    let [start, end] = [window.start, window.end].map(|time| Timestamp::from_secs(time.unix_timestamp()));
    start + start.until(end).mul_f64(f64::from(random) / f64::from(u32::MAX))
}

/// The answers to challenges in the handshake.
pub struct HandshakeChallenges {
    pub portal: Arc<Services>,
    pub host: String,
}

#[async_trait]
impl ChallengeSource for HandshakeChallenges {
    async fn answer(&self) -> Option<Arc<ServerConfig>> {
        let answer = self.portal.certificates.challenge(IN_HANDSHAKE).await.ok()??;
        proof(&self.host, &answer).inspect_err(|error| tracing::error!(error, "no proof for the authority")).ok()
    }
}

/// Returns a configuration whose certificate contains the answer to a challenge (RFC 8737 3).
fn proof(host: &str, answer: &str) -> Result<Arc<ServerConfig>, String> {
    let made = |why: rcgen::Error| why.to_string();
    let mut parameters = CertificateParams::new([host.to_owned()]).map_err(made)?;
    parameters.custom_extensions = vec![CustomExtension::new_acme_identifier(&Sha256::digest(answer))];
    let key = KeyPair::generate().map_err(made)?;
    let certificate = parameters.self_signed(&key).map_err(made)?;
    let key = any_supported_type(&PrivateKeyDer::try_from(key.serialize_der())?).map_err(|why| why.to_string())?;
    // Its extension is critical, and only authorities know it.
    let certificate = SingleCertAndKey::from(CertifiedKey::new(vec![certificate.into()], key));
    let config = server_config_builder().map_err(|why| why.to_string())?;
    let mut config = config.with_cert_resolver(Arc::new(certificate));
    config.alpn_protocols = vec![CHALLENGE.to_vec()];
    Ok(Arc::new(config))
}

#[cfg(test)]
mod tests {
    use time::macros::datetime;

    use super::*;

    #[test]
    fn renewal_is_within_the_suggested_period() {
        let window = SuggestedWindow { start: datetime!(2027-01-01 0:00 UTC), end: datetime!(2027-01-03 0:00 UTC) };
        let moments = [0, u32::MAX / 2 + 1, u32::MAX].map(|random| moment_in(&window, random).rfc3339());
        assert_eq!(moments.each_ref().map(|moment| &moment[..13]), ["2027-01-01T00", "2027-01-02T00", "2027-01-03T00"]);
        let over = SuggestedWindow { start: window.end, end: window.start };
        assert_eq!(moment_in(&over, u32::MAX).rfc3339()[..10], *"2027-01-03");
    }
}
