//! A running Postern with the account `ada` and one application for the loopback address.

use std::net::SocketAddr;

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::Value;
use testkit::operator::Postern;
use testkit::phone::Phone;

use super::{SSH_GUIDE, block, substitute};

pub struct Portal {
    pub address: SocketAddr,
    pub secret: String,
    postern: Postern,
    phone: Phone,
    /// The server's frozen time, in Unix seconds.
    now: u64,
}

impl Portal {
    /// Registers the application with the command in the guide.
    pub async fn for_pam_radius() -> Self {
        let command = substitute(&block(SSH_GUIDE, "sudo postern-admin apps add"), "10.0.0.20", "127.0.0.1");
        Self::start(&substitute(&command, "sudo postern-admin", "")).await
    }

    /// Registers the application with `command`, which is a line of arguments.
    pub async fn start(command: &str) -> Self {
        let (mut postern, phone) = Postern::embedded().await.with_authenticator().await;
        postern.process.set("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0");
        postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
        postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
        // The enrolment has used the current code.
        let now = SystemClock.now().unix_secs() + 60;
        postern.process.set_clock(now);
        let output = postern.process.command(&[]).args(command.split_whitespace()).arg("--json").output();
        let output = output.expect("the binary is built");
        assert!(output.status.success(), "{output:?}");
        let credentials: Value = serde_json::from_slice(&output.stdout).expect("JSON");
        let secret = credentials["secret"].as_str().expect("a secret").to_owned();
        let postern = postern.running();
        Self { address: postern.process.radius(), secret, postern, phone, now }
    }

    /// Returns Ada's current code, which never changes.
    pub fn code(&self) -> String {
        self.phone.code_at(self.now)
    }

    pub fn wrong_code(&self) -> String {
        self.phone.wrong_code_at(self.now)
    }

    /// Stops the server, and returns the logged result of each code that it was sent.
    pub fn results(mut self) -> Vec<String> {
        let output = self.postern.process.stop();
        let lines = output.iter().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        let radius_lines = lines.filter(|line| line["target"] == "postern::radius");
        radius_lines.filter_map(|line| line["result"].as_str().map(str::to_owned)).collect()
    }
}
