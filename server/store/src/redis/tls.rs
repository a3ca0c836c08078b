//! Builds the client configuration from `redis.url` and the certificate files.

use std::path::Path;
use std::sync::Arc;

use fred::prelude::Config;
use fred::rustls_native_certs::load_native_certs;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ClientConfig, RootCertStore};

use super::settings::RedisSettings;

/// Returns a `rediss` URL with the corresponding `redis` scheme, or `None` if it does not use TLS. fred can parse the
/// former only if the system has CA certificates.
pub fn without_tls(url: &str) -> Option<String> {
    url.strip_prefix("rediss").map(|rest| format!("redis{rest}"))
}

/// Returns the configuration, or a message that names the setting at fault.
pub(super) fn client_config(url: &str, settings: &RedisSettings) -> Result<Config, String> {
    let parse =
        |url: &str| Config::from_url(url).or(Err("expected a redis, rediss, redis-sentinel or redis-cluster URL"));
    match without_tls(url) {
        Some(url) => Ok(Config { tls: Some(tls_config(settings)?.into()), ..parse(&url)? }),
        None => Ok(parse(url)?),
    }
}

fn tls_config(settings: &RedisSettings) -> Result<ClientConfig, String> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(match &settings.ca_file {
        Some(path) => read_certificates("redis.ca_file", path)?,
        None => load_native_certs().certs,
    });
    let builder = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(|error| error.to_string())?
        .with_root_certificates(roots);
    let (Some(certificate), Some(key)) = (&settings.certificate_file, &settings.key_file) else {
        return Ok(builder.with_no_client_auth());
    };
    let chain = read_certificates("redis.certificate_file", certificate)?;
    let key = PrivateKeyDer::from_pem_slice(&read("redis.key_file", key)?)
        .map_err(|_| format!("{} (redis.key_file) is not a PEM file with an unencrypted private key", key.display()))?;
    builder.with_client_auth_cert(chain, key).map_err(|_| {
        "redis.certificate_file must start with an X.509 v3 certificate for the RSA, ECDSA or Ed25519 key in \
         redis.key_file"
            .to_owned()
    })
}

fn read_certificates(setting: &str, path: &Path) -> Result<Vec<CertificateDer<'static>>, String> {
    let pem = read(setting, path)?;
    let certificates = CertificateDer::pem_slice_iter(&pem).collect::<Result<Vec<_>, _>>().unwrap_or_default();
    if certificates.is_empty() {
        return Err(format!("{} ({setting}) is not a PEM file with certificates", path.display()));
    }
    Ok(certificates)
}

fn read(setting: &str, path: &Path) -> Result<Vec<u8>, String> {
    std::fs::read(path).map_err(|error| format!("cannot read {} ({setting}): {error}", path.display()))
}
