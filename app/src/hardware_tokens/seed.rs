//! The seeds of hardware tokens, and the CSV files in which vendors deliver them.

use data_encoding::HEXLOWER_PERMISSIVE;
use postern_core::factor::oath::{Algorithm, OathKey, checked_digits};
use postern_core::factor::{Unreadable, hotp, setup_key, totp};
use postern_core::model::{Code, FactorKind, FactorState, Secret, Timestamp};
use serde::{Deserialize, Serialize};

use super::pskc;
use crate::import::{Csv, FileProblem, Row, invalid};

/// The maximum length of a serial number.
const MAX_SERIAL_CHARS: usize = 40;

/// How many counters are searched when an HOTP token is confirmed. It may have been pressed often since it was made.
const COUNTER_WINDOW: u64 = 2_000;

/// The column names of Postern's and Microsoft Entra's files.
const COLUMNS: [&str; 15] = [
    "serial",
    "seed",
    "secret",
    "type",
    "digits",
    "period",
    "counter",
    "algorithm",
    "upn",
    "serialnumber",
    "secretkey",
    "timeinterval",
    "manufacturer",
    "model",
    "description",
];

/// The columns of privacyIDEA's files, which have no header. The last one is the counter or the period.
const DEFAULT_COLUMNS: [&str; 5] = ["serial", "seed", "type", "digits", "moving"];

/// The seed of a token, with its counter or its drift.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum TokenState {
    Totp(totp::State),
    Hotp(hotp::State),
}

impl TokenState {
    pub const fn kind(&self) -> FactorKind {
        match self {
            Self::Totp(_) => totp::KIND,
            Self::Hotp(_) => hotp::KIND,
        }
    }

    pub(crate) const fn key(&self) -> &OathKey {
        match self {
            Self::Totp(state) => &state.key,
            Self::Hotp(state) => &state.key,
        }
    }

    /// Returns the later of this state and a factor's, which may be empty.
    pub(crate) fn merge(self, used: &FactorState) -> Result<Self, Unreadable> {
        Ok(match self {
            _ if used.expose().is_empty() => self,
            Self::Totp(state) => Self::Totp(std::cmp::max_by_key(state, totp::State::read(used)?, |it| it.last_step)),
            Self::Hotp(state) => Self::Hotp(std::cmp::max_by_key(state, hotp::State::read(used)?, |it| it.counter)),
        })
    }

    /// Returns the state of a new factor, if the codes are consecutive and unused.
    pub(super) fn synchronise(self, first: &Code, second: &Code, now: Timestamp) -> Option<FactorState> {
        Some(match self {
            Self::Totp(state) => state.synchronise(first, second, now)?.write(),
            Self::Hotp(state) => state.synchronise(first.digits(), second.digits(), COUNTER_WINDOW)?.write(),
        })
    }
}

/// A token as its vendor describes it.
#[derive(Clone, Debug)]
pub struct TokenSeed {
    pub serial: String,
    pub state: TokenState,
}

/// How a seed is written. A text can be valid in both, so the encoding is never guessed.
#[derive(Clone, Copy, Debug)]
pub enum SeedEncoding {
    Hex,
    Base32,
}

impl SeedEncoding {
    /// Decodes a seed. Returns an empty one, which is never valid, if the text is malformed.
    pub fn decode(self, text: &str) -> Secret<Vec<u8>> {
        let seed = match self {
            Self::Hex => {
                let digits = Secret::new(text.replace([' ', '-'], ""));
                HEXLOWER_PERMISSIVE.decode(digits.expose().as_bytes()).ok().map(Secret::new)
            }
            Self::Base32 => setup_key::read_key(text).ok(),
        };
        seed.unwrap_or_else(|| Secret::new(Vec::new()))
    }
}

/// The unvalidated description of a token. Missing values default to TOTP with SHA-1, 6 digits and 30 seconds.
pub struct SeedFields<'a> {
    pub serial: &'a str,
    pub seed: Secret<Vec<u8>>,
    /// `totp` or `hotp`.
    pub kind: Option<&'a str>,
    pub algorithm: Option<&'a str>,
    pub digits: Option<&'a str>,
    pub period: Option<&'a str>,
    pub counter: Option<&'a str>,
}

impl SeedFields<'_> {
    /// Validates the fields.
    ///
    /// # Errors
    /// Returns a message that names the first invalid field.
    pub fn validate(self) -> Result<TokenSeed, String> {
        let serial = self.serial.trim().to_owned();
        if !(1..=MAX_SERIAL_CHARS).contains(&serial.len()) || !serial.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(invalid("serial"));
        }
        // RFC 4226 §4 requires 128 bits.
        if !(16..=64).contains(&self.seed.expose().len()) {
            return Err(invalid("seed"));
        }
        let name = self.algorithm.map(|name| name.to_ascii_uppercase().replace("HMAC", "").replace('-', ""));
        let algorithm = Algorithm::parse_or_default(name.as_deref()).map_err(|_| invalid("algorithm"))?;
        let digits = checked_digits(number(self.digits, "digits")?).map_err(|_| invalid("digits"))?;
        let state = match self.kind.map(str::to_ascii_lowercase).as_deref() {
            None | Some("totp") => {
                let setting = totp::Setting::validate(None, None, number(self.period, "period")?);
                let setting = totp::Setting { algorithm, digits, ..setting.map_err(|_| invalid("period"))? };
                TokenState::Totp(totp::State::new(setting, self.seed, serial.clone()))
            }
            Some("hotp") => {
                let setting = hotp::Setting::validate(None, None, number(self.counter, "counter")?, None);
                let setting = hotp::Setting { algorithm, digits, ..setting.map_err(|_| invalid("counter"))? };
                TokenState::Hotp(hotp::State::new(setting, self.seed, serial.clone()))
            }
            Some(_) => return Err(invalid("type")),
        };
        Ok(TokenSeed { serial, state })
    }
}

fn number<T: std::str::FromStr>(text: Option<&str>, field: &str) -> Result<Option<T>, String> {
    text.map(str::parse).transpose().map_err(|_| invalid(field))
}

/// The contents of a key file.
#[derive(Debug, Default)]
pub struct SeedFile {
    pub tokens: Vec<TokenSeed>,
    /// Keys that are no TOTP or HOTP tokens, or have expired.
    pub skipped: Vec<FileProblem>,
}

/// Reads a PSKC (RFC 6030) or CSV file. `password` is the password of an encrypted file, or its transport key in
/// hexadecimal digits. Deriving a key from a password can take a second.
///
/// # Errors
/// Returns all problems of the file.
pub fn read_seed_file(text: &str, password: &str, now: Timestamp) -> Result<SeedFile, Vec<FileProblem>> {
    let text = text.trim_start_matches('\u{feff}');
    if text.trim_start().starts_with('<') {
        return pskc::read(text.trim_start(), password, now);
    }
    let rows = Csv::parse(text, &COLUMNS, &DEFAULT_COLUMNS).map_err(|problem| vec![problem])?.convert(read_row)?;
    Ok(SeedFile { tokens: rows.into_iter().map(|(_, token)| token).collect(), skipped: Vec::new() })
}

fn read_row(row: &Row<'_>) -> Result<TokenSeed, String> {
    let seed = match row.get(&["secretkey"]) {
        Some(text) => SeedEncoding::Base32.decode(text),
        None => SeedEncoding::Hex.decode(row.get(&["seed", "secret"]).unwrap_or_default()),
    };
    let fields = SeedFields {
        serial: row.get(&["serial", "serialnumber"]).unwrap_or_default(),
        seed,
        kind: row.get(&["type"]),
        algorithm: row.get(&["algorithm"]),
        digits: row.get(&["digits"]),
        period: row.get(&["period", "timeinterval", "moving"]),
        counter: row.get(&["counter", "moving"]),
    };
    fields.validate()
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEX: &str = "3132333435363738393031323334353637383930";

    fn read(text: &str) -> Result<SeedFile, Vec<FileProblem>> {
        read_seed_file(text, "", Timestamp::from_secs(0))
    }

    #[test]
    fn csv_formats_of_three_products_give_the_same_token() {
        for text in [
            format!("serial,seed,type,digits,period\nTK1,{HEX},totp,6,60"),
            format!("TK1, {HEX}, TOTP, 6, 60"),
            "upn,serial number,secret key,time interval,manufacturer,model\n\
             ada@example.org,TK1,GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ,60,Token2,c200"
                .to_owned(),
        ] {
            let tokens = read(&text).expect(&text).tokens;
            let [TokenSeed { serial, state: TokenState::Totp(state) }] = &tokens[..] else { panic!("{text}") };
            assert_eq!(
                (&**serial, state.period, &state.key.secret.expose()[..]),
                ("TK1", 60, &b"12345678901234567890"[..])
            );
        }
    }

    #[test]
    fn invalid_field_is_named_without_its_value() {
        for (row, field) in [
            (format!("T K,{HEX}"), "serial"),
            ("TK1,31323334".to_owned(), "seed"),
            (format!("TK1,{HEX},ocra"), "type"),
            (format!("TK1,{HEX},totp,7"), "digits"),
            (format!("TK1,{HEX},totp,6,5"), "period"),
            (format!("TK1,{HEX},hotp,6,-1"), "counter"),
        ] {
            assert_eq!(read(&row).expect_err(&row), [FileProblem::new("Line 1", invalid(field))]);
        }
    }
}
