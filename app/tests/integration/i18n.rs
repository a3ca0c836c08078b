//! Consistency checks for the Fluent translation files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use postern_core::model::Language;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Maps each message ID and `id.attribute` to the variables and messages that it references.
fn messages(language: Language) -> BTreeMap<String, BTreeSet<String>> {
    let source = fs::read_to_string(format!("{ROOT}/i18n/{}/postern-app.ftl", language.tag())).expect("a Fluent file");
    let resource = fluent_syntax::parser::parse(&*source).map_err(|(_, errors)| errors).expect("valid syntax");
    let mut messages = BTreeMap::new();
    for entry in resource.body {
        let Entry::Message(message) = entry else { continue };
        let id = message.id.name;
        let attributes = message.attributes.into_iter().map(|it| (format!("{id}.{}", it.id.name), it.value));
        for (id, pattern) in attributes.chain(message.value.map(|value| (id.to_owned(), value))) {
            assert!(messages.insert(id.clone(), placeholders(&pattern)).is_none(), "duplicate {id} in {language:?}");
        }
    }
    messages
}

fn placeholders(pattern: &Pattern<&str>) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        let (Expression::Inline(inline) | Expression::Select { selector: inline, .. }) = expression;
        found.extend(match inline {
            InlineExpression::VariableReference { id } => Some(format!("${}", id.name)),
            InlineExpression::MessageReference { id, .. } => Some(id.name.to_owned()),
            _ => None,
        });
        if let Expression::Select { variants, .. } = expression {
            found.extend(variants.iter().flat_map(|variant| placeholders(&variant.value)));
        }
    }
    found
}

/// Returns all source files and templates without white space.
fn sources() -> String {
    fn read(path: &Path) -> String {
        if path.is_dir() {
            fs::read_dir(path).expect("a directory").map(|entry| read(&entry.expect("an entry").path())).collect()
        } else {
            fs::read_to_string(path).expect("a text file").split_whitespace().collect()
        }
    }
    ["src", "templates"].map(|directory| read(&Path::new(ROOT).join(directory))).concat()
}

#[test]
fn all_languages_have_the_same_messages_and_arguments() {
    let english = BTreeSet::from_iter(messages(Language::English));
    for language in Language::ALL {
        let translated = BTreeSet::from_iter(messages(language));
        let differences: Vec<_> = english.symmetric_difference(&translated).collect();
        assert!(differences.is_empty(), "{language:?}: {differences:?}");
    }
}

#[test]
fn every_message_is_used() {
    let messages = messages(Language::English);
    let sources = sources();
    let mut mentioned: BTreeSet<&str> = sources.split('"').collect();
    mentioned.extend(messages.values().flatten().map(String::as_str));
    let unused: Vec<_> = messages.keys().filter(|id| !id.split('.').all(|part| mentioned.contains(part))).collect();
    assert!(unused.is_empty(), "{unused:?}");
}

/// The `fl!` macro does not detect missing arguments if a call passes none.
#[test]
fn messages_with_variables_are_never_used_without_arguments() {
    let messages = messages(Language::English);
    let sources = sources();
    for (call, attribute) in [("t!(", ""), ("message!(", ""), ("message!(", ".text")] {
        for (arguments, _) in sources.split(call).filter_map(|rest| rest.split_once(')')) {
            let id = arguments.trim_matches('"').replace(r#"",""#, ".") + attribute;
            let missing = messages.get(&id).into_iter().flatten().find(|name| name.starts_with('$'));
            assert_eq!(missing, None, "{id}");
        }
    }
}
