//! Reads a list without column names, whose people are written as in the recipients of an email.

use std::collections::HashSet;

use postern_core::model::EmailAddress;
use postern_core::model::typed_text::contains_link;
use postern_identity::accounts::checked_display_name;
use postern_identity::import::{FileProblem, MAX_ROWS, line_name, quoted};

/// The characters that mail programs put around names and addresses: spaces, no-break spaces and quotes.
const PADDING: [char; 3] = [' ', '\u{a0}', '"'];

/// The labels that are copied along with the recipients of an email, in English, French and German.
const LABELS: [&str; 7] = ["to", "cc", "bcc", "from", "à", "cci", "an"];

/// A person in a list.
#[derive(Debug)]
pub(super) struct Entry {
    pub address: EmailAddress,
    pub name: Option<String>,
}

/// Parses a list, and returns each person once, with their line. If any parts cannot be read, returns a problem for each
/// of them. A cell beside an address is such a part, because it could be a status or an end date as well as a name.
pub(super) fn read(text: &str) -> Result<Vec<(String, Entry)>, Vec<FileProblem>> {
    let mut entries = Vec::new();
    let mut problems = Vec::new();
    let mut seen = HashSet::new();
    let lines = text.trim_start_matches('\u{feff}').lines().flat_map(|line| line.split('\r'));
    // Excel's `sep=;` only names the delimiter.
    for (number, line) in (1..).zip(lines).filter(|(_, line)| !line.starts_with("sep=") || line.contains('@')) {
        for result in without_label(line).split('\t').flat_map(split_recipients).flat_map(read_recipient) {
            match result {
                Ok(entry) if !seen.insert(entry.address.normalized()) => {}
                Ok(entry) => entries.push((line_name(number), entry)),
                Err(reason) => problems.push(FileProblem::new(&line_name(number), reason)),
            }
            if entries.len() + problems.len() > MAX_ROWS {
                return Err(vec![FileProblem::too_many_rows()]);
            }
        }
    }
    if problems.is_empty() { Ok(entries) } else { Err(problems) }
}

fn without_label(line: &str) -> &str {
    let labelled = line.split_once(':').filter(|(label, _)| LABELS.contains(&label.trim().to_lowercase().as_str()));
    labelled.map_or(line, |(_, recipients)| recipients)
}

/// Splits a line into recipients at semicolons, and at commas that follow an address. Other commas are kept, because
/// Outlook writes `King, Ada <ada@example.org>` without quotes.
fn split_recipients(text: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let mut has_address = false;

    text.split(move |c| {
        match c {
            '"' => is_quoted = !is_quoted,
            '@' => has_address = true,
            _ => {}
        }

        let is_separator = !is_quoted && (c == ';' || (c == ',' && has_address));
        if is_separator {
            has_address = false;
        }
        is_separator
    })
}

/// Reads `Ada King <ada@example.org>`, or addresses that are separated by spaces.
fn read_recipient(text: &str) -> Vec<Result<Entry, String>> {
    let text = text.trim_matches(|c: char| c.is_whitespace() || c == ',' || PADDING.contains(&c));

    if let Some((name, address)) = text.strip_suffix('>').and_then(|rest| rest.split_once('<')) {
        vec![read_entry(name, address)]
    } else if text.split_whitespace().all(|word| word.contains('@') && !word.contains(',')) {
        text.split_whitespace().map(|address| read_entry("", address)).collect()
    } else {
        vec![Err(unreadable(text))]
    }
}

fn read_entry(name: &str, address: &str) -> Result<Entry, String> {
    let text = unquote(address).trim_start_matches("mailto:");
    let address = text.parse().map_err(|_| t!("import-invalid-address", value = quoted(text)))?;

    // Remove the address from the name. Some mail programs repeat the address in brackets after the name, or use the
    // address as the name.
    let name = name.replace(&format!("({text})"), "");
    let name = unquote(&name);
    if name.eq_ignore_ascii_case(text) {
        return Ok(Entry { address, name: None });
    }

    // Refuse a name that looks like another address. That address has probably lost its separator or its `@`, and its
    // owner would silently not be invited.
    if name.contains('@') || (name.contains(',') && contains_link(name)) {
        return Err(unreadable(name));
    }
    let name = checked_display_name(name).map_err(|_| unreadable(name))?;
    Ok(Entry { address, name })
}

/// Removes the quotes around a name or an address. Apostrophes are removed only as a pair, because an address may begin
/// with one.
fn unquote(text: &str) -> &str {
    let text = text.trim_matches(PADDING);
    text.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\'')).unwrap_or(text)
}

fn unreadable(text: &str) -> String {
    t!("address-list-unreadable", value = quoted(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_from_mail_programs_are_read() {
        for (text, name) in [
            ("ada@example.org\r\n\r\nben@example.org\r\n", None),
            ("ada@example.org,ben@example.org, ADA@example.org,", None),
            ("mailto:ada@example.org\u{a0}ben@example.org", None),
            ("ada@example.org\tben@example.org", None),
            ("sep=;\nada@example.org;\nben@example.org;", None),
            ("\"ada@example.org\" <ada@example.org>; 'ben@example.org';", None),
            ("Ada O'Neil <ada@example.org>, <ben@example.org>", Some("Ada O'Neil")),
            ("\"King, Ada; IT\" <ada@example.org>,\n\tben@example.org", Some("King, Ada; IT")),
            ("King, Ada <ada@example.org>; Cole, Ben <ben@example.org>", Some("King, Ada")),
            ("Ada King (ada@example.org) <ada@example.org>; ben@example.org", Some("Ada King")),
            ("To: Ada King <ada@example.org>\nCC:\tben@example.org", Some("Ada King")),
            ("\u{feff}\"ada@example.org\",\"\"\rben@example.org;;", None),
        ] {
            let entries = read(text).expect(text);
            let addresses: Vec<_> = entries.iter().map(|(_, entry)| entry.address.to_string()).collect();
            assert_eq!(addresses, ["ada@example.org", "ben@example.org"], "{text}");
            assert_eq!(entries[0].1.name.as_deref(), name, "{text}");
        }
    }

    #[test]
    fn unreadable_part_is_quoted_instead_of_dropped() {
        for (text, part) in [
            ("ada@example, ben@example.org", "ada@example"),
            ("ada.example.org, ben@example.org", "ada.example.org"),
            ("ada.example.org, Ben <ben@example.org>", "ada.example.org"),
            ("ada.example.org\tben@example.org", "ada.example.org"),
            ("Ada King; Ben <ben@example.org>", "Ada King"),
            ("ada@example.org Ben <ben@example.org>", "ada@example.org"),
            ("ada@example.org\t31/03/2030", "“31/03/2030” cannot be read"),
            ("ada@example.org\tSuspended", "“Suspended” cannot be read"),
            ("1\tada@example.org", "“1” cannot be read"),
            ("1,ada@example.org", "“1,ada@example.org” cannot be read"),
        ] {
            let problems = read(text).expect_err(text);
            assert!(problems[0].reason.contains(part), "{problems:?}");
        }
    }

    #[test]
    fn address_keeps_its_own_apostrophe() {
        assert_eq!(read("'tis@example.org").expect("an address")[0].1.address.to_string(), "'tis@example.org");
    }

    #[test]
    fn list_is_limited_like_a_table() {
        let addresses: Vec<_> = (0..=MAX_ROWS).map(|number| format!("person{number}@example.org")).collect();
        assert!(read(&addresses[1..].join("\n")).is_ok());
        assert_eq!(read(&addresses.join("\n")).expect_err("too many"), [FileProblem::too_many_rows()]);
    }
}
