//! Names that were replaced by the standard terms stay out of the code and the documents.

use super::{files, is_identifier_char, read, repository, sources};

/// Words that occur nowhere: not in prose, and not as part of a name.
const WORDS: [(&str, &str); 3] = [("holder", "user"), ("grade", "factor strength"), ("flaw", "error")];

/// Ordinary English words that are not used as identifiers.
const IDENTIFIERS: [(&str, &str); 3] =
    [("Visit", "SessionContext"), ("VisitState", "SessionState"), ("lasts", "lifetime")];

/// File names and stored names.
const NAMES: [(&str, &str); 5] = [
    ("letter.css", "email.css"),
    ("ways.css", "methods.css"),
    ("\"letter\"", "\"email\""),
    ("\"letters\"", "\"emails\""),
    ("\"waits\"", "\"backoff\""),
];

/// Text that is allowed in the files whose path begins as given: a route and a member of the
/// admin API, which clients depend on, and the stores and emailed links of version 0.1.0.
const ALLOWED: [(&str, &str); 6] = [
    ("app/src/maintenance/version.rs", "slots(\"holder\""),
    ("app/src/email/report_ticket.rs", "rename = \"holder\""),
    ("app/src/email/tables.rs", "\"letters\", \"this-was-not-me\""),
    ("", "{serial}/holder"),
    ("app/src/admin/", "rename = \"holder\""),
    ("server/tests/", "[\"holder\"]"),
];

/// Parts of the paths of files that describe earlier releases, and of this file.
const EXEMPT: [&str; 4] = ["CHANGELOG.md", "/upgrade", "/release_fixtures", "/old_words.rs"];

/// Splits text into lower-case words, also within `snake_case` and `CamelCase` names.
fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    for c in text.chars() {
        if c.is_uppercase() && previous.is_lowercase() {
            spaced.push(' ');
        }
        spaced.push(if c.is_alphabetic() { c.to_ascii_lowercase() } else { ' ' });
        previous = c;
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Returns the identifiers of a line: in its code outside strings, and between backticks.
fn identifiers(line: &str, is_document: bool) -> Vec<&str> {
    let is_prose = is_document || line.trim_start().starts_with("/*") || line.trim_start().starts_with("* ");
    let code = if is_prose { "" } else { line.split("//").next().unwrap_or_default() };
    let parts = code.split('"').step_by(2).chain(line.split('`').skip(1).step_by(2));
    parts.flat_map(|part| part.split(|c: char| !is_identifier_char(c))).collect()
}

/// Returns the old names in a line, each with its replacement.
fn old_names(line: &str, is_document: bool) -> Vec<(&'static str, &'static str)> {
    let words = words(line);
    let identifiers = identifiers(line, is_document);
    let has_word = |old: &str| words.iter().any(|word| word.strip_suffix('s').unwrap_or(word) == old);
    let mut found = Vec::new();
    found.extend(WORDS.into_iter().filter(|(old, _)| has_word(old)));
    found.extend(IDENTIFIERS.into_iter().filter(|(old, _)| identifiers.contains(old)));
    found.extend(NAMES.into_iter().filter(|(old, _)| line.contains(*old)));
    found
}

#[test]
fn old_names_are_not_used() {
    let mut found = Vec::new();
    for file in files(repository(), &["rs", "js", "ts", "css", "md"]) {
        let path = file.to_string_lossy();
        if EXEMPT.iter().any(|part| path.contains(*part)) {
            continue;
        }
        let is_document = file.extension().is_some_and(|extension| extension == "md");
        let mut text = read(&repository().join(&file));
        for (prefix, allowed) in ALLOWED {
            if path.starts_with(prefix) {
                text = text.replace(allowed, "");
            }
        }
        // The path is checked as line 0.
        for (number, line) in std::iter::once(&*path).chain(text.lines()).enumerate() {
            for (old, new) in old_names(line, is_document) {
                found.push(format!("{path}:{number}: write {new} instead of {old}"));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn scanner_tells_old_names_from_ordinary_english() {
    for line in [
        "let id: HolderId;",
        "// All holders.",
        "const MIN_GRADE: u8 = 1;",
        "import './flaw.js';",
        "fn load(context: &Visit)",
        "/// See [`VisitState`].",
        "ticket.lasts",
        "Key::new(slot, \"waits\")",
        "style/ways.css",
    ] {
        assert_eq!(old_names(line, false).len(), 1, "{line}");
    }
    for line in [
        "let placeholder = Visitor::upgrade();",
        "/// Directory for backups. Visit the page while it lasts.",
        " * The code lasts a minute.",
        "help(\"Directory for backups\")",
        "letter-spacing: 0;",
    ] {
        assert!(old_names(line, false).is_empty(), "{line}");
    }
    assert!(old_names("Visit the page of Active Directory.", true).is_empty());
}

/// Returns what follows the tuple with which `text` begins, or `None` if it begins with something else.
fn after_tuple(text: &str) -> Option<&str> {
    let inner = text.strip_prefix('(')?;
    let mut depth = 0_usize;
    let mut has_comma = false;
    for (offset, c) in inner.char_indices() {
        match c {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth == 0 => return has_comma.then(|| &inner[offset + 1..]),
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => has_comma = true,
            _ => {}
        }
    }
    None
}

/// Returns whether `text` begins with a statement of the form `let (a, b) = (x, y);`.
fn declares_several_values(text: &str) -> bool {
    let after_pattern = text.strip_prefix("let ").and_then(after_tuple);
    let value = after_pattern.and_then(|rest| rest.trim_start().strip_prefix('='));
    value.and_then(|value| after_tuple(value.trim_start())).is_some_and(|rest| rest.starts_with(';'))
}

#[test]
fn each_value_has_its_own_let() {
    let mut found = Vec::new();
    for file in sources(repository()).into_iter().filter(|file| !file.ends_with("old_words.rs")) {
        let text = read(&repository().join(&file));
        for (offset, _) in text.match_indices("let (") {
            if declares_several_values(&text[offset..]) {
                found.push(format!("{}:{}", file.display(), text[..offset].split('\n').count()));
            }
        }
    }
    assert!(found.is_empty(), "write one `let` for each value:\n{}", found.join("\n"));
}

#[test]
fn scanner_tells_several_values_from_destructuring() {
    for text in ["let (a, b) = (x, y);", "let (mut a, b) =\n    (f(x, y), [1, 2]);"] {
        assert!(declares_several_values(text), "{text}");
    }
    for text in ["let (a, b) = pair;", "let (a, b) = (self.f)(x, y);", "let (Some(a), Ok(b)) = (x, y) else { return };"]
    {
        assert!(!declares_several_values(text), "{text}");
    }
}
