//! Checks that the guides use one word for each thing, and that there are few terms to learn.

use super::links::{markdown_files, prose, root};

const MAX_GLOSSARY_TERMS: usize = 35;

/// Words that guides do not use, each with its replacement.
const REPLACED_WORDS: [(&str, &str); 5] = [
    ("strength", "level"),
    ("unapproved", "waiting for approval"),
    ("confirmed key", "console passkey"),
    ("known browser", "browser that has signed in before"),
    ("api token", "admin token"),
];

#[test]
fn glossary_stays_within_its_limit() {
    let glossary = include_str!("../../../../docs/reference/glossary.md");
    let terms = glossary.lines().filter(|line| line.starts_with("| ") && !line.starts_with("| Term |")).count();

    assert!((1..=MAX_GLOSSARY_TERMS).contains(&terms), "the glossary has {terms} terms");
}

#[test]
fn guides_use_no_replaced_words() {
    let mut files = markdown_files(&root().join("docs"));
    files.push(root().join("README.md"));

    let mut findings = Vec::new();
    for file in files {
        // Names in code spans stay as they are, and a phrase may continue on the next line.
        let without_code: String = prose(&file).split('`').step_by(2).collect();
        let words: Vec<&str> = without_code.split_whitespace().collect();
        let text = words.join(" ").to_lowercase();

        for (word, replacement) in REPLACED_WORDS {
            if text.contains(word) {
                findings.push(format!("{}: write '{replacement}' instead of '{word}'", file.display()));
            }
        }
    }

    assert!(findings.is_empty(), "{findings:#?}");
}
