//! TLS with a certificate from files, which are read again when they change, or with an ordered one.

use std::fmt;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, SystemTime};

use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use rustls::client::verify_server_name;
use rustls::crypto::CryptoProvider;
use rustls::crypto::ring::default_provider;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::{ClientHello, ParsedCertificate, ResolvesServerCert, WantsServerCert};
use rustls::sign::CertifiedKey;
use rustls::{ALL_VERSIONS, ConfigBuilder, ServerConfig};
use x509_parser::parse_x509_certificate;

use super::acceptor::{Acceptor, ChallengeSource, PROTOCOLS};
use crate::config::{CertificateFiles, CertificateSource};
use crate::figures::PortalMetrics;
use crate::platform::SystemClock;

/// How often the files are checked for changes.
const LOOK: Duration = Duration::from_mins(1);

/// The remaining validity from which on an expiring certificate is logged. Some are valid for six days only.
const SOON: Duration = Duration::from_hours(24);

/// Error returned when the certificate cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    #[error("{0} (tls.certificate_file) cannot be used: {1}")]
    Certificate(String, String),
    #[error("{0} (tls.key_file) cannot be used: {1}")]
    Key(String, String),
    #[error("the key in {1} (tls.key_file) does not belong to the first certificate in {0} (tls.certificate_file)")]
    OtherKey(String, String),
    #[error("{0} (tls.certificate_file) is not for {1} (public_origin)")]
    OtherHost(String, String),
    #[error("TLS cannot be set up: {0}")]
    SetUp(#[from] rustls::Error),
}

/// A certificate with its key, and when it is valid.
#[derive(Clone, Debug)]
pub struct Certificate {
    key: Arc<CertifiedKey>,
    pub begins: Timestamp,
    pub expires: Timestamp,
}

impl Certificate {
    /// Reads the files, and checks that they belong together and are for this host.
    pub fn read(files: &CertificateFiles, host: &str) -> Result<Self, TlsError> {
        let [of_certificate, of_key] = [&files.certificate, &files.key].map(|path| path.display().to_string());
        let chain = std::fs::read(&files.certificate);
        let chain = chain.map_err(|why| TlsError::Certificate(of_certificate.clone(), unreadable(&why)))?;
        let key = std::fs::read(&files.key).map_err(|why| TlsError::Key(of_key.clone(), unreadable(&why)))?;
        let certificate = Self::parse(&chain, &key, [of_certificate.clone(), of_key])?;
        if certificate.is_for(host) {
            Ok(certificate)
        } else {
            Err(TlsError::OtherHost(of_certificate, host.to_owned()))
        }
    }

    /// Returns the certificate, followed by those that it was issued with.
    pub fn chain(&self) -> &[CertificateDer<'static>] {
        &self.key.cert
    }

    fn is_for(&self, host: &str) -> bool {
        let parsed = self.key.end_entity_cert().and_then(ParsedCertificate::try_from);
        let (Ok(parsed), Ok(host)) = (parsed, ServerName::try_from(host)) else { return false };
        verify_server_name(&parsed, &host).is_ok()
    }

    /// Parses a certificate with its chain, and its key, both as PEM. `names` are those of their sources in errors.
    pub fn parse(chain: &[u8], key: &[u8], names: [String; 2]) -> Result<Self, TlsError> {
        let [of_certificate, of_key] = names;
        let refused = |why: &dyn fmt::Display| TlsError::Certificate(of_certificate.clone(), why.to_string());
        let chain =
            CertificateDer::pem_slice_iter(chain).collect::<Result<Vec<_>, _>>().map_err(|why| refused(&why))?;
        let first = chain.first().ok_or_else(|| refused(&"there is no certificate in it"))?;
        let (_, parsed) = parse_x509_certificate(first).map_err(|why| refused(&why))?;
        let [begins, expires] = [parsed.validity().not_before, parsed.validity().not_after];
        let [begins, expires] = [begins, expires].map(|time| Timestamp::from_secs(time.timestamp()));
        let key = PrivateKeyDer::from_pem_slice(key).map_err(|why| TlsError::Key(of_key.clone(), why.to_string()))?;
        let key = CertifiedKey::from_der(chain, key, &default_provider()).map_err(|why| match why {
            rustls::Error::InconsistentKeys(_) => TlsError::OtherKey(of_certificate, of_key),
            why => TlsError::Key(of_key, why.to_string()),
        })?;
        Ok(Self { key: Arc::new(key), begins, expires })
    }
}

/// Returns why a file cannot be read. Those of certbot belong to root, and the service has another user.
fn unreadable(why: &io::Error) -> String {
    if why.kind() == ErrorKind::PermissionDenied {
        format!("{why}. This user has to be able to read it; systemd hands files over with LoadCredential=")
    } else {
        why.to_string()
    }
}

/// The certificate of the portal, for its own hosts only. While there is none, nobody can connect.
#[derive(Debug)]
pub struct CurrentCertificate {
    host: String,
    /// Further names by which services connect.
    client_hosts: Vec<String>,
    certificate: RwLock<Option<Certificate>>,
}

impl CurrentCertificate {
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns when the certificate expires; `None` while there is none.
    pub fn expires(&self) -> Option<Timestamp> {
        self.certificate.read().unwrap_or_else(PoisonError::into_inner).as_ref().map(|certificate| certificate.expires)
    }

    pub fn replace(&self, certificate: Certificate) {
        tracing::info!(expires = %certificate.expires, "new certificate");
        *self.certificate.write().unwrap_or_else(PoisonError::into_inner) = Some(certificate);
    }
}

impl ResolvesServerCert for CurrentCertificate {
    /// Clients that name no host, such as health checks by address, get the certificate too.
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let mut hosts = std::iter::once(&self.host).chain(&self.client_hosts);
        let is_ours = hello.server_name().is_none_or(|name| hosts.any(|host| host.eq_ignore_ascii_case(name)));
        let certificate = self.certificate.read().unwrap_or_else(PoisonError::into_inner);
        certificate.as_ref().filter(|_| is_ours).map(|certificate| Arc::clone(&certificate.key))
    }
}

/// Returns what all configurations of TLS begin with: version 1.2 and 1.3, and clients without certificates.
pub fn server_config_builder() -> Result<ConfigBuilder<ServerConfig, WantsServerCert>, rustls::Error> {
    let provider: Arc<CryptoProvider> = Arc::new(default_provider());
    let config = ServerConfig::builder_with_provider(provider).with_protocol_versions(ALL_VERSIONS)?;
    Ok(config.with_no_client_auth())
}

/// TLS of a listener.
pub struct Tls {
    /// `None`: the certificate is ordered.
    files: Option<CertificateFiles>,
    modified: [Option<SystemTime>; 2],
    current: Arc<CurrentCertificate>,
    config: Arc<ServerConfig>,
}

impl Tls {
    /// Reads the certificate for `host`. Services can connect by `client_hosts` too, if it has these names.
    pub fn load(source: &CertificateSource, host: &str, client_hosts: &[String]) -> Result<Self, TlsError> {
        let (files, modified, certificate) = match source {
            CertificateSource::Files(files) => {
                let modified = modified(files);
                (Some(files.clone()), modified, Some(Certificate::read(files, host)?))
            }
            CertificateSource::Acme(_) => (None, [None; 2], None),
        };
        let (host, client_hosts) = (host.to_owned(), client_hosts.to_vec());
        let current = Arc::new(CurrentCertificate { host, client_hosts, certificate: RwLock::new(certificate) });
        let mut config = server_config_builder()?.with_cert_resolver(Arc::clone(&current) as _);
        config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).to_vec();
        Ok(Self { files, modified, current, config: Arc::new(config) })
    }

    pub fn acceptor(&self, challenges: Option<Arc<dyn ChallengeSource>>) -> Acceptor {
        Acceptor { config: Arc::clone(&self.config), challenges }
    }

    pub fn current(&self) -> Arc<CurrentCertificate> {
        Arc::clone(&self.current)
    }

    /// Reads the files again when they change, and reports when the certificate expires, until `stop`. If new files cannot be
    /// used, the certificate stays.
    pub async fn watch(mut self, figures: Option<PortalMetrics>, stop: impl Future<Output = ()>) {
        let watching = async {
            loop {
                self.report(figures.as_ref());
                tokio::time::sleep(LOOK).await;
                self.reload();
            }
        };
        tokio::select! {
            () = watching => {}
            () = stop => {}
        }
    }

    fn reload(&mut self) {
        let Some(files) = &self.files else { return };
        let found = modified(files);
        if found == self.modified {
            return;
        }
        match Certificate::read(files, &self.current.host) {
            Ok(certificate) => {
                self.current.replace(certificate);
                self.modified = found;
            }
            // One of the files may be replaced before the other, so this is tried again.
            Err(error) => tracing::error!(%error, "the new certificate cannot be used: the old one stays"),
        }
    }

    fn report(&self, figures: Option<&PortalMetrics>) {
        let Some(expires) = self.current.expires() else { return };
        if let Some(figures) = figures {
            figures.record_certificate(expires);
        }
        let now = SystemClock.now();
        if now >= expires {
            tracing::error!(%expires, "the certificate has expired");
        } else if now + SOON > expires {
            tracing::warn!(%expires, "the certificate expires soon");
        }
    }
}

/// Returns when the files were changed last.
fn modified(files: &CertificateFiles) -> [Option<SystemTime>; 2] {
    let of = |path: &Path| std::fs::metadata(path).and_then(|file| file.modified()).ok();
    [of(&files.certificate), of(&files.key)]
}

#[cfg(test)]
mod tests {
    use std::fs::File;

    use rcgen::{CertifiedKey, generate_simple_self_signed};

    use super::*;

    #[test]
    fn changed_certificate_is_used_once_its_key_is_there() {
        let folder = tempfile::tempdir().expect("a folder");
        let [certificate, key] = ["certificate.pem", "key.pem"].map(|name| folder.path().join(name));
        let files = CertificateFiles { certificate: certificate.clone(), key: key.clone() };
        let make = || {
            let CertifiedKey { cert, signing_key } =
                generate_simple_self_signed(["a.example".to_owned()]).expect("one");
            (cert.pem(), signing_key.serialize_pem())
        };
        // Changes within one tick of the file system's clock would not be noticed.
        let write = |path: &Path, text: &str, hour: u64| {
            std::fs::write(path, text).expect("a file");
            let time = SystemTime::UNIX_EPOCH + Duration::from_hours(hour);
            File::options().write(true).open(path).and_then(|file| file.set_modified(time)).expect("a time");
        };
        let (first, second) = (make(), make());
        write(&certificate, &first.0, 1);
        write(&key, &first.1, 1);
        let mut tls = Tls::load(&CertificateSource::Files(files.clone()), "a.example", &[]).expect("a certificate");
        let current = |tls: &Tls| {
            let current = tls.current.certificate.read().expect("nobody panics");
            current.as_ref().expect("a certificate").key.cert.clone()
        };
        let before = current(&tls);
        write(&certificate, &second.0, 2);
        assert!(matches!(Certificate::read(&files, "a.example"), Err(TlsError::OtherKey(..))));
        tls.reload();
        assert_eq!(current(&tls), before, "the old pair stays");
        write(&key, &second.1, 2);
        tls.reload();
        assert_ne!(current(&tls), before);
        assert!(matches!(Certificate::read(&files, "b.example"), Err(TlsError::OtherHost(..))));
    }
}
