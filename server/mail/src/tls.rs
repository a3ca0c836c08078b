//! Decides which certificates of the SMTP server are trusted.

use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use rustls::client::verify_server_name;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::server::ParsedCertificate;

use super::reply::Failure;

/// The TLS settings for one server.
pub(super) struct Tls {
    pub parameters: TlsParameters,
    /// The server's own self-signed certificates. If there are any, no other certificate is accepted.
    pinned: Vec<CertificateDer<'static>>,
}

impl Tls {
    /// `ca_file` is the contents of `smtp.ca_file`.
    pub fn new(host: &str, ca_file: Option<&[u8]>) -> Result<Self, Error> {
        let certificates = CertificateDer::pem_slice_iter(ca_file.unwrap_or_default()).flatten();
        let pinned: Vec<_> = certificates.filter(|certificate| is_self_signed_for(certificate, host)).collect();
        let builder = TlsParameters::builder(host.to_owned());
        let builder = match ca_file {
            // Path validation rejects most self-signed certificates, because they are marked as a CA. The handshake
            // still proves that the server has the private key, and `check_pin` compares the certificate.
            Some(_) if !pinned.is_empty() => builder.dangerous_accept_invalid_certs(true),
            Some(pem) => builder.add_root_certificate(Certificate::from_pem(pem)?),
            None => builder,
        };
        Ok(Self { parameters: builder.build()?, pinned })
    }

    /// Checks the server's certificate against the pinned ones. Must be called before credentials or emails are sent.
    pub fn check_pin(&self, connection: &AsyncSmtpConnection) -> Result<(), Failure> {
        let is_pinned = |presented: Vec<u8>| self.pinned.iter().any(|pinned| **pinned == presented);
        if self.pinned.is_empty() || connection.peer_certificate().is_ok_and(is_pinned) {
            return Ok(());
        }
        let reason = "its certificate is not the self-signed one in smtp.ca_file; if it was replaced, update that file";
        Err(Failure::Setup(reason.to_owned()))
    }
}

fn is_self_signed_for(certificate: &CertificateDer<'_>, host: &str) -> bool {
    let (Ok(parsed), Ok(host)) = (ParsedCertificate::try_from(certificate), ServerName::try_from(host)) else {
        return false;
    };
    let is_self_issued =
        x509_parser::parse_x509_certificate(certificate).is_ok_and(|(_, it)| it.issuer() == it.subject());
    is_self_issued && verify_server_name(&parsed, &host).is_ok()
}
