//! A simulated authenticator app, backed by `oathtool`.

use std::collections::HashMap;
use std::process::Command;

/// An authenticator app provisioned with one `otpauth:` URI.
#[derive(Clone, Debug)]
pub struct Phone {
    pub label: String,
    fields: HashMap<String, String>,
}

impl Phone {
    pub fn scan(uri: &str) -> Self {
        let url = url::Url::parse(uri).expect("a link");
        assert!(url.scheme() == "otpauth" && matches!(url.host_str(), Some("totp" | "hotp")), "{uri}");
        let fields = url.query_pairs().map(|(name, value)| (name.into_owned(), value.into_owned())).collect();
        Self { label: url.path().trim_start_matches('/').to_owned(), fields }
    }

    pub fn secret(&self) -> &str {
        &self.fields["secret"]
    }

    fn field<'a>(&'a self, name: &str, default: &'a str) -> &'a str {
        self.fields.get(name).map_or(default, String::as_str)
    }

    pub fn code_at(&self, unix_secs: u64) -> String {
        self.codes_from(unix_secs, 1)
    }

    /// Returns the codes of `steps` consecutive time steps, one on each line.
    fn codes_from(&self, unix_secs: u64, steps: u64) -> String {
        let algorithm = self.field("algorithm", "SHA1");
        let digits = self.field("digits", "6");
        let period = format!("{}s", self.field("period", "30"));
        self.run_oathtool(&[
            &format!("--totp={algorithm}"),
            "-d",
            digits,
            "-s",
            &period,
            "-w",
            &(steps - 1).to_string(),
            "--now",
            &format!("@{unix_secs}"),
        ])
    }

    /// Returns the initial HOTP counter from the `otpauth:` URI.
    pub fn counter(&self) -> u64 {
        self.fields["counter"].parse().expect("a number")
    }

    /// Returns the code for a counter. oathtool supports only SHA1 for HOTP.
    pub fn hotp_code(&self, counter: u64) -> String {
        self.run_oathtool(&["--hotp", "-d", self.field("digits", "6"), "-c", &counter.to_string()])
    }

    /// Returns the HOTP codes for counters `0..count`.
    pub fn first_codes(&self, count: u64) -> Vec<String> {
        let last = (count - 1).to_string();
        let codes = self.run_oathtool(&["--hotp", "-d", self.field("digits", "6"), "-c", "0", "-w", &last]);
        codes.lines().map(str::to_owned).collect()
    }

    fn run_oathtool(&self, args: &[&str]) -> String {
        let output = Command::new("oathtool")
            .arg("-b")
            .args(args)
            .arg(self.secret())
            .output()
            .expect("oathtool must be installed to run these tests (Debian: apt-get install oathtool)");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    /// Returns a code that is valid neither now nor at any adjacent time step.
    pub fn wrong_code_at(&self, unix_secs: u64) -> String {
        let nearby_codes = self.codes_from(unix_secs - 90, 7);
        (271_828..999_999_u32)
            .map(|n| format!("{n:06}"))
            .find(|code| !nearby_codes.contains(code))
            .expect("there are more codes than steps")
    }
}
