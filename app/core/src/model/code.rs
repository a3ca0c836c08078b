//! Parsing of user-entered one-time codes.

use std::str::FromStr;

use super::typed_text::code_chars;
use super::{Refusal, Secret};

/// A one-time code of 6 or 8 digits. Parsing ignores white space, dashes and invisible characters, and accepts decimal
/// digits of every script.
#[derive(Clone, Debug)]
pub struct Code(Secret<String>);

/// The maximum input length, in characters.
const MAX_INPUT_CHARS: usize = 64;

impl Code {
    /// The usual number of digits.
    pub const SHORT: u8 = 6;
    /// The only other number of digits.
    pub const LONG: u8 = 8;

    /// Returns the 6 or 8 ASCII digits.
    pub fn digits(&self) -> &str {
        self.0.expose()
    }
}

impl FromStr for Code {
    type Err = Refusal;

    fn from_str(input: &str) -> Result<Self, Refusal> {
        let digits = Secret::new(code_chars(input, MAX_INPUT_CHARS).ok_or(Refusal::NotACode)?.collect::<String>());
        let length = u8::try_from(digits.expose().len());
        let is_valid =
            matches!(length, Ok(Self::SHORT | Self::LONG)) && digits.expose().bytes().all(|b| b.is_ascii_digit());
        if is_valid { Ok(Self(digits)) } else { Err(Refusal::NotACode) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn separators_are_ignored_and_other_non_digits_are_rejected() {
        for good in [
            "482913",
            " 482 913 ",
            "482-913",
            "4 8 2 9 1 3\n",
            "482\u{a0}913",
            "482\u{2013}913",
            "\u{feff}482\u{200b}913\u{200e}",
            "４８２９１３",
            "٤٨٢٩١٣",
            "४८२ ९१३",
            "𝟜𝟠𝟚𝟡𝟙𝟛",
            "4٨2９1३",
        ] {
            assert_eq!(good.parse::<Code>().expect(good).digits(), "482913");
        }
        assert_eq!("0000 0001".parse::<Code>().expect("eight").digits(), "00000001");
        let long = " ".repeat(70);
        for bad in [
            "",
            "48291",
            "4829130",
            "482913000",
            "48291a",
            "482913\0",
            "+82913",
            "48291\u{b2}",
            "④⑧②⑨①③",
            "四八二九一三",
            long.as_str(),
        ] {
            assert_eq!(bad.parse::<Code>().err(), Some(Refusal::NotACode), "{bad:?}");
        }
    }
}
