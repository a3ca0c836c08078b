//! Sends RADIUS requests over UDP.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr};

use postern_testing::radius::{ACCESS_REQUEST, Message, STATUS_SERVER, USER_NAME};
pub use postern_testing::radius::{Outcome, REPLY_MESSAGE, STATE};
use tokio::net::UdpSocket;

use crate::wait::within;

const MAX_PACKET_LEN: usize = 4096;

/// A client on 127.0.0.1. Like real ones, it ignores datagrams from another address than the one it asks.
pub struct RadiusClient {
    socket: UdpSocket,
    secret: String,
}

impl RadiusClient {
    pub async fn connect(server: SocketAddr, secret: &str) -> Self {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("a free port");
        socket.connect(server).await.expect("a route");
        Self { socket, secret: secret.into() }
    }

    /// Sends a new Access-Request and waits for its outcome.
    pub async fn log_in(&self, user_name: &str, password: &str) -> Outcome {
        self.exchange(&self.access_request(user_name, password)).await.outcome()
    }

    pub fn access_request(&self, user_name: &str, password: &str) -> Message {
        new_request(ACCESS_REQUEST).with(USER_NAME, user_name).with_password(password.as_bytes(), &self.secret)
    }

    /// Sends a Status-Server request and waits for its outcome.
    pub async fn status(&self) -> Outcome {
        self.exchange(&Self::status_request()).await.outcome()
    }

    pub fn status_request() -> Message {
        new_request(STATUS_SERVER)
    }

    /// Signs a request, and sends it without waiting for a response.
    pub async fn send(&self, request: &Message) {
        self.socket.send(&request.clone().signed(&self.secret).encode()).await.expect("sent");
    }

    /// Sends a request once. Panics unless the next datagram is its authentic response.
    pub async fn exchange(&self, request: &Message) -> Message {
        self.send(request).await;
        let mut buffer = vec![0; MAX_PACKET_LEN];
        let length = within("a RADIUS response", self.socket.recv(&mut buffer)).await.expect("a datagram");
        request.check_response(&buffer[..length], &self.secret)
    }

    /// Asserts that no datagram is waiting to be received.
    pub fn assert_no_response(self) {
        let received = self.socket.into_std().expect("an open socket").recv(&mut [0; MAX_PACKET_LEN]);
        assert_eq!(received.map_err(|error| error.kind()), Err(ErrorKind::WouldBlock));
    }
}

fn new_request(code: u8) -> Message {
    Message::new(code, fastrand::u128(..).to_be_bytes())
}
