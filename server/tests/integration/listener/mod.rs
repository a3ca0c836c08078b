//! Connections: HTTP/1, HTTP/2 and TLS.

mod connections;
mod http2;
mod tls;
