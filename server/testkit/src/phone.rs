//! A simulated authenticator app.

use std::collections::HashMap;

use data_encoding::BASE32_NOPAD;
use postern_testing::otp;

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
        self.hotp_code(unix_secs / self.period())
    }

    fn period(&self) -> u64 {
        self.field("period", "30").parse().expect("a number")
    }

    /// Returns the initial HOTP counter from the `otpauth:` URI.
    pub fn counter(&self) -> u64 {
        self.fields["counter"].parse().expect("a number")
    }

    pub fn hotp_code(&self, counter: u64) -> String {
        let key = BASE32_NOPAD.decode(self.secret().as_bytes()).expect("base32");
        let digits = self.field("digits", "6").parse().expect("a number");
        otp::code(self.field("algorithm", "SHA1"), digits, &key, counter)
    }

    /// Returns the HOTP codes for counters `0..count`.
    pub fn first_codes(&self, count: u64) -> Vec<String> {
        (0..count).map(|counter| self.hotp_code(counter)).collect()
    }

    /// Returns a code that is valid neither now nor at any adjacent time step.
    pub fn wrong_code_at(&self, unix_secs: u64) -> String {
        let step = unix_secs / self.period();
        let nearby_codes: Vec<_> = (step - 3..=step + 3).map(|step| self.hotp_code(step)).collect();
        (271_828..999_999_u32)
            .map(|n| format!("{n:06}"))
            .find(|code| !nearby_codes.contains(code))
            .expect("there are more codes than steps")
    }
}
