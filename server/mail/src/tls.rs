//! Encrypts connections to the SMTP server (RFC 3207 §4, RFC 8314 §3.3), and decides which of its
//! certificates are trusted.

use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::{
    AsyncSmtpConnection, AsyncTokioStream, Certificate, CertificateStore, TlsParameters,
};
use postern_config::{SmtpEncryption, SmtpSettings};
use postern_platform::tls_client::Trust;
use postern_platform::tls_error;
use rustls::pki_types::{CertificateDer, ServerName};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use super::reply::Failure;

/// The TLS settings for one server.
pub(super) enum Tls {
    None,
    /// TLS from the start of the connection. Postern performs this handshake itself, because lettre supports implicit
    /// TLS only on sockets that it has opened.
    Implicit(TlsConnector, ServerName<'static>),
    Explicit(StartTls),
}

impl Tls {
    pub fn new(SmtpSettings { server, trusted_pem, .. }: &SmtpSettings) -> anyhow::Result<Self> {
        Ok(match server.encryption {
            SmtpEncryption::None => Self::None,
            SmtpEncryption::StartTls => Self::Explicit(StartTls::new(&server.host, trusted_pem.as_deref())?),
            SmtpEncryption::Tls => {
                let trust = trusted_pem.as_deref().map_or_else(Trust::system, Trust::from_pem);
                let config = trust.client_config("smtp", None).map_err(anyhow::Error::msg)?;
                Self::Implicit(Arc::new(config).into(), server.host.clone().try_into()?)
            }
        })
    }

    /// Performs the TLS handshake if the server uses implicit TLS. Returns the stream on which the SMTP session begins.
    pub async fn wrap(&self, stream: TcpStream) -> io::Result<Box<dyn AsyncTokioStream>> {
        let Self::Implicit(connector, host) = self else { return Ok(Box::new(stream)) };
        Ok(Box::new(EncryptedStream(connector.connect(host.clone(), stream).await?)))
    }
}

pub(super) struct StartTls {
    pub parameters: TlsParameters,
    /// The server's own self-signed certificates. If there are any, no other certificate is accepted.
    pinned: Vec<CertificateDer<'static>>,
}

impl StartTls {
    /// Creates the STARTTLS settings for `host`. `ca_file` is the contents of the file in `smtp.ca_file`, if that is
    /// set.
    fn new(host: &str, ca_file: Option<&[u8]>) -> Result<Self, Error> {
        let trust = Trust::from_pem(ca_file.unwrap_or_default());
        let pinned = ServerName::try_from(host).map_or_default(|host| trust.pinned(&host));

        let builder = TlsParameters::builder(host.to_owned());
        let builder = match ca_file {
            // Turn off lettre's certificate check, because it cannot be given a custom verifier. This is safe: the
            // handshake still proves that the server has the private key, and `check_pin` then compares the certificate
            // with the pinned ones.
            Some(_) if !pinned.is_empty() => builder.dangerous_accept_invalid_certs(true),
            Some(pem) => {
                builder.certificate_store(CertificateStore::None).add_root_certificate(Certificate::from_pem(pem)?)
            }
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
        Err(Failure::Setup(tls_error::not_pinned("smtp")))
    }
}

#[derive(Debug)]
struct EncryptedStream(TlsStream<TcpStream>);

impl AsyncTokioStream for EncryptedStream {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.0.get_ref().0.peer_addr()
    }
}

impl AsyncRead for EncryptedStream {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buf)
    }
}

impl AsyncWrite for EncryptedStream {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}
