//! Gives accounts the unique names that 0.1.0 would have derived from their addresses.

use anyhow::Result;
use postern_core::port::Key;

use crate::data::Data;
use crate::value::object;

const MAX_CHARS: usize = 20;
const SEPARATORS: [char; 3] = ['.', '-', '_'];

/// Names to which applications give rights.
const PRIVILEGED: [&str; 3] = ["admin", "administrator", "root"];

/// Reserves a name for an account and returns it. If `ada` is taken, it tries `ada2` to `ada9`, and then larger
/// numbers that depend on the account's ID.
pub fn claim(data: &Data<'_>, id: &str, address: &str) -> Result<String> {
    let mut suffix = String::new();
    let mut attempt = 1_u32;
    loop {
        let name = derive(address, &suffix);
        let key = Key::new(data.lookup.name("user name", &name), "account-of-name");
        if data.stored(&key)?.is_none() {
            data.put(&key, &object([("Account", id.into())]), None)?;
            return Ok(name);
        }
        attempt += 1;
        let [a, b, c, d, ..] = data.lookup.hash("user name suffix", &[id.as_bytes(), &attempt.to_be_bytes()]);
        suffix = if attempt <= 9 { attempt } else { u32::from_be_bytes([a, b, c, d]) % 1_000_000 }.to_string();
    }
}

/// Derives a name from the part of an address before any `+` or `@`.
fn derive(address: &str, suffix: &str) -> String {
    let local = address.split(['+', '@']).next().unwrap_or_default().to_ascii_lowercase();
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let mut name = if local.len() <= MAX_CHARS && local.split(SEPARATORS).all(is_word) {
        local
    } else {
        local.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| is_word(word)).collect::<Vec<_>>().join(".")
    };
    name.truncate(MAX_CHARS - suffix.len());
    let name = name.trim_end_matches(SEPARATORS);
    format!("{}{suffix}", if name.is_empty() || PRIVILEGED.contains(&name) { "user" } else { name })
}
