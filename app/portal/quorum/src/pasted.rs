//! Removes the line wrapping, quoting and invisible characters that email and chat clients add to pasted shares.

use postern_core::model::typed_text::{ascii_digit, is_dash, is_invisible};
use zeroize::Zeroizing;

/// Maximum input length in bytes, before cleanup.
const MAX_PASTED_BYTES: usize = 16 * 1024;

/// The line length of an `age`-encrypted file in its PEM text form (RFC 7468 §2).
const COLUMNS: usize = 64;

const ARMOR_LABEL: &str = "AGE ENCRYPTED FILE";

/// Returns whether `c` is a quotation mark, or marks quoted text in email or Markdown. No share has these characters.
fn is_quote(c: char) -> bool {
    matches!(
        c,
        '"' | '\'' | '`' | '\\' | '>' | '\u{ab}' | '\u{bb}' | '\u{2018}'
            ..='\u{201f}' | '\u{2039}' | '\u{203a}' | '\u{ff02}'
    )
}

fn is_filler(c: char) -> bool {
    c.is_whitespace() || is_invisible(c) || is_quote(c)
}

/// Strips white space, quotes and invisible characters, and normalises dashes, digits and dollar signs. Returns `None`
/// if the text is too long.
pub(super) fn clean_pasted(text: &str) -> Option<Zeroizing<String>> {
    let normalize = |c: char| match c {
        '\u{ff04}' | '\u{fe69}' => '$',
        // Word processors replace hyphens with other dashes.
        c if is_dash(c) => '-',
        c => ascii_digit(c),
    };
    let clean = |text: &str| Zeroizing::new(text.chars().filter(|c| !is_filler(*c)).map(normalize).collect::<String>());
    (text.len() <= MAX_PASTED_BYTES).then(|| clean(text))
}

/// Returns whether `text` contains the first line of an `age`-encrypted file.
pub fn is_armored(text: &str) -> bool {
    text.len() <= MAX_PASTED_BYTES && text.contains(&format!("BEGIN {ARMOR_LABEL}"))
}

/// Rewraps an armored age file to the canonical 64 columns. Returns `text` unchanged unless it has exactly one BEGIN
/// and one END marker.
pub(super) fn normalize_armor(text: &str) -> String {
    let begin = format!("BEGIN {ARMOR_LABEL}");
    let end = format!("END {ARMOR_LABEL}");
    let [has_one_begin, has_one_end] = [&begin, &end].map(|marker| text.matches(marker.as_str()).count() == 1);
    let content = text.split_once(&begin).and_then(|(_, rest)| rest.split_once(&end)).map(|(content, _)| content);
    let Some(content) = content.filter(|_| has_one_begin && has_one_end && text.len() <= MAX_PASTED_BYTES) else {
        return text.to_owned();
    };
    let body: Vec<char> = content.chars().filter(|c| !is_filler(*c) && !is_dash(*c)).collect();
    let lines: Vec<String> = body.chunks(COLUMNS).map(|line| line.iter().collect()).collect();
    format!("-----{begin}-----\n{}\n-----{end}-----", lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cleaning_a_pasted_share_removes_email_quoting_and_normalises_dashes() {
        let pasted = "> \u{201c}LJNFUWS2$2$AVpa\u{200b}\r\n> Wlpa\u{2011}Wl_pa\u{201d}\n";

        assert_eq!(clean_pasted(pasted).expect("within the length limit").as_str(), "LJNFUWS2$2$AVpaWlpa-Wl_pa");
        assert!(clean_pasted(&" ".repeat(MAX_PASTED_BYTES + 1)).is_none());
    }

    #[test]
    fn pasted_encrypted_share_is_rewrapped_to_64_columns() {
        let body = "A".repeat(100);
        let expected = format!(
            "-----BEGIN {ARMOR_LABEL}-----\n{}\n{}\n-----END {ARMOR_LABEL}-----",
            "A".repeat(64),
            "A".repeat(36)
        );

        for pasted in [
            expected.clone(),
            format!(
                "\u{feff}> -----BEGIN {ARMOR_LABEL}-----\r\n> {}\r\n>  {}\r\n> -----END {ARMOR_LABEL}-----\r\n",
                &body[..50],
                &body[50..]
            ),
            format!("\"-----BEGIN {ARMOR_LABEL}----- {body} -----END {ARMOR_LABEL}-----\""),
        ] {
            assert!(is_armored(&pasted));
            assert_eq!(normalize_armor(&pasted), expected);
        }

        for other in ["", "AAAA", &format!("-----BEGIN {ARMOR_LABEL}-----"), &format!("{expected}{expected}")] {
            assert_eq!(normalize_armor(other), other);
        }
    }
}
