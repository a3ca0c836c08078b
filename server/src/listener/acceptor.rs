//! The handshake of TLS. An authority that is about to issue a certificate may ask for a proof in it (TLS-ALPN-01, RFC 8737).

use std::io::{self, ErrorKind};
use std::sync::Arc;

use async_trait::async_trait;
use rustls::ServerConfig;
use rustls::server::{Acceptor as ClientHelloReader, ClientHello};
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::server::TlsStream;

use super::protocol::Protocol;

/// The protocols that browsers can choose from, the preferred one first.
pub(super) const PROTOCOLS: [&[u8]; 2] = [HTTP2, b"http/1.1"];
const HTTP2: &[u8] = b"h2";

/// The protocol that an authority asks for (RFC 8737 6.2).
pub const CHALLENGE: &[u8] = b"acme-tls/1";

/// Where the answers to authorities come from.
#[async_trait]
pub trait ChallengeSource: Send + Sync {
    /// Returns the configuration that proves the control of the host to an authority; `None`: none has been asked to issue a
    /// certificate.
    async fn answer(&self) -> Option<Arc<ServerConfig>>;
}

/// Accepts connections with TLS.
#[derive(Clone)]
pub struct Acceptor {
    pub config: Arc<ServerConfig>,
    /// `None`: no certificate is ordered.
    pub challenges: Option<Arc<dyn ChallengeSource>>,
}

/// The end of a handshake.
pub(super) enum Handshake {
    Complete(Box<TlsStream<TcpStream>>, Protocol),
    /// It was the whole of a challenge.
    Challenge,
}

impl Acceptor {
    pub(super) async fn accept(&self, stream: TcpStream) -> io::Result<Handshake> {
        let begun = LazyConfigAcceptor::new(ClientHelloReader::default(), stream).await?;
        if let Some(challenges) = &self.challenges
            && is_challenge(&begun.client_hello())
        {
            let config = challenges.answer().await.ok_or(ErrorKind::NotFound)?;
            begun.into_stream(config).await?.shutdown().await?;
            return Ok(Handshake::Challenge);
        }
        let stream = begun.into_stream(Arc::clone(&self.config)).await?;
        let is_http2 = stream.get_ref().1.alpn_protocol() == Some(HTTP2);
        Ok(Handshake::Complete(Box::new(stream), if is_http2 { Protocol::Http2 } else { Protocol::Http1 }))
    }
}

/// Whether the client speaks only the protocol of challenges.
fn is_challenge(hello: &ClientHello<'_>) -> bool {
    hello.alpn().is_some_and(|mut protocols| protocols.next() == Some(CHALLENGE) && protocols.next().is_none())
}
