//! A simulated authenticator app.

use std::collections::HashMap;

use data_encoding::BASE32_NOPAD;
use postern_core::model::Timestamp;

use crate::otp;

/// An authenticator app that has scanned one `otpauth:` URI. It computes its codes with none of Postern's own code.
#[derive(Clone, Debug)]
pub struct Phone {
    pub uri: String,
    pub label: String,
    pub key: Vec<u8>,
    pub algorithm: String,
    pub digits: u32,
    /// The length of a TOTP time step, in seconds.
    pub period: u64,
    fields: HashMap<String, String>,
}

impl Phone {
    pub fn scan(uri: &str) -> Self {
        let url = url::Url::parse(uri).expect("a link");
        assert!(url.scheme() == "otpauth" && matches!(url.host_str(), Some("totp" | "hotp")), "{uri}");
        let fields: HashMap<String, String> = url.query_pairs().into_owned().collect();
        let field = |name: &str, default: &str| fields.get(name).map_or(default, String::as_str).to_owned();
        Self {
            uri: uri.to_owned(),
            label: url.path().trim_start_matches('/').to_owned(),
            key: BASE32_NOPAD.decode(fields["secret"].as_bytes()).expect("base32"),
            algorithm: field("algorithm", "SHA1"),
            digits: field("digits", "6").parse().expect("a number"),
            period: field("period", "30").parse().expect("a number"),
            fields,
        }
    }

    /// Returns the key in Base32, as the URI has it.
    pub fn secret(&self) -> &str {
        &self.fields["secret"]
    }

    pub fn code(&self, at: Timestamp) -> String {
        self.code_at(at.unix_secs())
    }

    pub fn code_at(&self, unix_secs: u64) -> String {
        self.hotp_code(unix_secs / self.period)
    }

    pub fn code_steps_away(&self, steps: i32, at: Timestamp) -> String {
        self.hotp_code((at.unix_secs() / self.period).saturating_add_signed(steps.into()))
    }

    /// Returns the initial HOTP counter from the `otpauth:` URI.
    pub fn counter(&self) -> u64 {
        self.fields["counter"].parse().expect("a number")
    }

    pub fn hotp_code(&self, counter: u64) -> String {
        otp::code(&self.algorithm, self.digits, &self.key, counter)
    }

    /// Returns the HOTP codes for counters `0..count`.
    pub fn first_codes(&self, count: u64) -> Vec<String> {
        (0..count).map(|counter| self.hotp_code(counter)).collect()
    }

    pub fn wrong_code(&self, at: Timestamp) -> String {
        self.wrong_code_at(at.unix_secs())
    }

    /// Returns a code that is invalid within three time steps.
    pub fn wrong_code_at(&self, unix_secs: u64) -> String {
        let step = unix_secs / self.period;
        let nearby_codes: Vec<String> = (step - 3..=step + 3).map(|step| self.hotp_code(step)).collect();
        let width = self.digits as usize;
        (271_828..999_999_u32)
            .map(|n| format!("{n:0width$}"))
            .find(|code| !nearby_codes.contains(code))
            .expect("there are more codes than steps")
    }
}
