//! A running Postern with the account `ada` and one application for the loopback address.

use std::net::{SocketAddr, UdpSocket};

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use serde_json::Value;
use testkit::Phone;
use testkit::commands::Postern;

use super::{SSH_GUIDE, block, substitute};

pub struct RadiusServer {
    pub address: SocketAddr,
    pub secret: String,
    postern: Postern,
    phone: Phone,
    /// The server's frozen time, in Unix seconds.
    now: u64,
}

impl RadiusServer {
    /// Registers the application with the commands in the guide, including the exception that the guide makes for
    /// Debian 12.
    pub async fn for_pam_radius() -> Self {
        let commands = substitute(&block(SSH_GUIDE, "sudo postern-admin groups create"), "10.0.0.20", "127.0.0.1");
        let exception = block(SSH_GUIDE, "sudo postern-admin apps update");
        Self::start(&substitute(&(commands + &exception), "sudo postern-admin", "")).await
    }

    /// Registers the application with `commands`, each of which is a line of arguments.
    pub async fn start(commands: &str) -> Self {
        let (mut postern, phone) = Postern::embedded().await.with_authenticator().await;
        postern.process.set("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0");
        postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
        postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
        // The enrolment has used the current code.
        let now = SystemClock.now().unix_secs() + 60;
        postern.process.set_clock(now);

        let mut secret = None;
        for command in commands.lines() {
            let output = postern.process.command(&[]).args(command.split_whitespace()).arg("--json").output();
            let output = output.expect("the binary is built");
            assert!(output.status.success(), "{output:?}");
            let result: Value = serde_json::from_slice(&output.stdout).expect("JSON");
            secret = result["secret"].as_str().map(str::to_owned).or(secret);
        }

        let secret = secret.expect("a secret");
        let postern = postern.running();
        Self { address: postern.process.radius(), secret, postern, phone, now }
    }

    /// Restarts on a four-digit port, because OpenVPN's RADIUS plugin reads at most four digits of a port number.
    pub fn restart_on_short_port(&mut self) {
        let mut addresses = (5_000..10_000).map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        self.address = addresses.find(|address| UdpSocket::bind(address).is_ok()).expect("a free port");

        self.postern.process.stop();
        self.postern.process.set("POSTERN_RADIUS_ADDRESS", &self.address.to_string());
        self.postern.process.start_again();
    }

    /// Returns Ada's current code, which changes only with [`Self::next_step`].
    pub fn code(&self) -> String {
        self.phone.code_at(self.now)
    }

    /// Advances the clock to Ada's next code.
    pub fn next_step(&mut self) {
        self.now += 30;
        self.postern.process.set_clock(self.now);
    }

    pub fn disable_ada(&self) {
        let (status, output) = self.postern.run(&["accounts", "disable", "ada"], &[], &[]);
        assert_eq!(status, 0, "{output}");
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
