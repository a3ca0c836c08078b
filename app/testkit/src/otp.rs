//! One-time codes from `totp-lite`, so that tests do not check `totp-rs` against itself.

use totp_lite::{Sha1, Sha256, Sha512, totp_custom};

/// Returns the code for an HOTP counter (RFC 4226 §5.3) or a TOTP time step (RFC 6238 §4.2). The algorithm is named as
/// in an `otpauth:` URI.
pub fn code(algorithm: &str, digits: u32, key: &[u8], counter: u64) -> String {
    let totp = match algorithm {
        "SHA1" => totp_custom::<Sha1>,
        "SHA256" => totp_custom::<Sha256>,
        "SHA512" => totp_custom::<Sha512>,
        other => panic!("unknown algorithm {other}"),
    };
    // With a period of one second, the time is the counter.
    totp(1, digits, key, counter)
}
