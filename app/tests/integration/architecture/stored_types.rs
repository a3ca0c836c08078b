//! Checks that the types which are written to the store do not change between releases without a new store version.
//!
//! The test finds these types itself: any type that can be both serialised and deserialised counts as stored. The
//! exceptions are the types of the HTTP API and of flash messages, which count only if a stored type or a `RecordKey`
//! refers to them.
//!
//! `stored_types.txt` records the last release, its store version, and the definition of each stored type on one line.

use std::collections::BTreeSet;

use postern_maintenance::STORE_VERSION;

use super::{code, is_identifier_char, product_code, read, repository};

/// The code that can define a stored type.
const FOLDERS: [&str; 4] = ["app/", "server/backup-files/", "server/listener/", "server/store/"];

/// A type alias that contains one of these strings cannot be stored. It is ignored even if its name appears in the
/// definition of a stored type.
const NOT_DATA: [&str; 3] = ["Result<", "Error<", "dyn "];

/// The types that only flash messages hold. They need no migration, because an unreadable message is dropped.
const MESSAGE_TYPES: &[&str] = &[
    "AccountOutcome",
    "AccountRefusal",
    "AddressError",
    "AdminRefusal",
    "BulkReport",
    "CompanyRefusal",
    "ConnectOutcome",
    "DrillOutcome",
    "EmailPermissionError",
    "Field",
    "FileProblems",
    "FlashContent",
    "FlashMessage",
    "FormRefusal",
    "Hint",
    "ImportState",
    "Interruption",
    "InvalidClaim",
    "InvalidField",
    "InvalidIcon",
    "JobProgress",
    "KeyOutcome",
    "KeyResponseError",
    "ManagementRefusal",
    "MfaApiRefusal",
    "NextAttempt",
    "Refusal",
    "RequestField",
    "SessionOutcome",
    "Skip",
    "UiError",
    "WasReset",
];

/// Splits formatted code into its top-level items, each with its attributes.
fn items(code: &str) -> Vec<String> {
    let mut items = Vec::new();
    let mut item = String::new();
    let mut is_complete = false;
    for line in code.lines().map(str::trim_end).filter(|line| !line.is_empty()) {
        if is_complete && !line.starts_with([' ', '}', ')', ']']) {
            items.push(std::mem::take(&mut item));
        }
        item.extend([line, " "]);
        is_complete = line.ends_with(['}', ';']);
    }

    items.push(item);
    items
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_identifier_char(c)).filter(|word| !word.is_empty())
}

/// Returns the length of `text` up to the bracket that closes its first `open`.
fn bracketed_len(text: &str, open: char, close: char) -> usize {
    let mut depth = 0;
    let end = text.find(|c| {
        depth += i32::from(c == open) - i32::from(c == close);
        c == close && depth == 0
    });
    end.map_or(text.len(), |end| end + 1)
}

/// Removes what has no effect on the encoding: line breaks, visibility, and attributes other than serde's.
fn normalize(mut item: &str) -> String {
    let mut kept = String::new();
    while let Some(start) = item.find("#[") {
        let end = start + bracketed_len(&item[start..], '[', ']');
        kept += &item[..if item[start..].starts_with("#[serde") { end } else { start }];
        item = &item[end..];
    }
    kept += item;

    for visibility in ["pub ", "pub(crate) ", "pub(super) "] {
        kept = kept.replace(visibility, "");
    }
    kept.split_whitespace().collect::<Vec<_>>().join(" ").replace(", }", " }")
}

fn derives(item: &str, name: &str) -> bool {
    let mut lists = item.split("#[derive(").skip(1).filter_map(|rest| rest.split(')').next());
    lists.any(|list| words(list).any(|word| word == name))
}

fn type_name(definition: &str) -> Option<&str> {
    words(definition).skip_while(|word| !["struct", "enum"].contains(word)).nth(1)
}

fn is_message_type(definition: &str) -> bool {
    type_name(definition).is_some_and(|name| MESSAGE_TYPES.contains(&name))
}

/// Returns the name of an alias, of an inline module for `serde(with)`, or of the macro that the item invokes.
fn indirect_name(item: &str) -> Option<&str> {
    let mut words = words(item);
    match words.next()? {
        "type" if !NOT_DATA.iter().any(|part| item.contains(part)) => words.next(),
        "mod" if item.contains("Serializer") => words.next(),
        "macro_rules" => None,
        name => item.strip_prefix(name)?.starts_with('!').then_some(name),
    }
}

/// Returns the definitions of the stored types in some source files.
fn stored_types(files: impl IntoIterator<Item = String>) -> BTreeSet<String> {
    let mut reached = Vec::new();
    let mut by_name = Vec::new();
    for item in files.into_iter().flat_map(|code| items(&code)) {
        for (end, _) in item.match_indices("-> RecordKey<") {
            let function = item[..end].rsplit("fn ").next().and_then(|rest| words(rest).next()).unwrap_or_default();
            let key = &item[end + "-> ".len()..];
            reached.push(format!("fn {function} -> {}", &key[..bracketed_len(key, '<', '>')]));
        }

        let is_derived = derives(&item, "Serialize") && derives(&item, "Deserialize");
        let is_manual = item.contains("Serialize for ") || item.contains("Deserialize<'de> for ");
        if item.contains("fn ") && !is_manual && !item.contains("Serialize") {
            continue;
        }

        let definition = normalize(&item);
        let name = if is_derived && (derives(&item, "ToSchema") || is_message_type(&definition)) {
            type_name(&definition)
        } else if is_derived || is_manual {
            reached.push(definition);
            continue;
        } else {
            indirect_name(&definition)
        };
        by_name.extend(name.map(|name| (name.to_owned(), definition.clone())));
    }

    let mut stored = BTreeSet::new();
    while let Some(definition) = reached.pop() {
        let names: BTreeSet<_> = words(&definition).collect();
        reached.extend(by_name.extract_if(.., |(name, _)| names.contains(name.as_str())).map(|(_, named)| named));
        stored.insert(definition);
    }
    stored
}

fn current_stored_types() -> BTreeSet<String> {
    let files = product_code().into_iter().filter(|(file, _)| FOLDERS.iter().any(|folder| file.starts_with(folder)));
    let found = stored_types(files.map(|(_, code)| code));

    // Remove the types of the flash module separately. Its `Outcome` cannot be listed in `MESSAGE_TYPES`, because two
    // stored types have the same name.
    let flash_module = code(&read(&repository().join("app/shared/web/src/ui/flash.rs")));
    &found - &stored_types([flash_module])
}

#[test]
fn no_stored_type_holds_a_message_type() {
    let held: Vec<_> = current_stored_types().into_iter().filter(|definition| is_message_type(definition)).collect();

    assert!(held.is_empty(), "a new message in these types would need a migration: {held:#?}");
}

#[test]
fn stored_types_are_those_of_the_last_release_or_have_a_new_version() {
    let current = current_stored_types();

    let path = repository().join("app/tests/integration/architecture/stored_types.txt");
    let text = read(&path);
    let mut lines = text.lines();
    let (release, version) = lines.next().and_then(|line| line.split_once(' ')).expect("a release and its version");
    let version: u32 = version.parse().expect("a store version");
    let released: BTreeSet<_> = lines.map(str::to_owned).collect();

    assert!(
        STORE_VERSION > version || current == released,
        "stored types have changed since {release}: add a migration to server/migrations/src/versions, even without steps. \
         Edit stored_types.txt only if no stored byte changes.\nbefore: {:#?}\nafter: {:#?}",
        &released - &current,
        &current - &released,
    );

    let is_release = env!("CARGO_PKG_VERSION_PRE").is_empty();
    if is_release && release != env!("CARGO_PKG_VERSION") {
        assert!(
            std::env::var_os("SAVE_RELEASE_FIXTURES").is_some(),
            "save this release's types; see docs/develop/tests.md"
        );
        let definitions = Vec::from_iter(current).join("\n");
        let text = format!("{} {STORE_VERSION}\n{definitions}\n", env!("CARGO_PKG_VERSION"));
        std::fs::write(path, text).expect("a writable file");
    }
}

const SAMPLE: &str = r#"
/// An account.
#[derive(Debug, Serialize, Deserialize)]
pub struct Account {
    #[serde(rename = "mail")]
    pub address: String,
    roles: Roles,
}

type Roles = Vec<Role>;

#[derive(Serialize, Deserialize, ToSchema)]
enum Role {
    Auditor,
}

#[derive(Serialize, Deserialize, ToSchema)]
struct View(bool);

fn count() -> RecordKey<u32> {
    key()
}

macro_rules! actions {
    ($name:ident) => {
        #[derive(Serialize, Deserialize)]
        enum Action { $name }
    };
}

actions!(Created);

#[derive(Serialize, Deserialize)]
enum Refusal {
    Missing,
}
"#;

#[test]
fn scanner_notices_only_edits_that_can_change_stored_bytes() {
    let is_noticed = |from, to| stored_types([code(SAMPLE)]) != stored_types([code(&SAMPLE.replace(from, to))]);

    for (from, to) in [
        ("roles: Roles,", "roles: Roles,\n    #[serde(default)]\n    ends_at: u64,"),
        ("mail", "email"),
        ("Vec<Role>", "Option<Role>"),
        ("Auditor", "Reader"),
        ("u32", "String"),
        ("Created", "Added"),
    ] {
        assert!(is_noticed(from, to), "{from}");
    }
    for (from, to) in [
        ("An account", "A person"),
        ("Debug", "Clone"),
        ("pub ", "pub(crate) "),
        ("bool", "u8"),
        ("Missing", "Missing, Late"),
    ] {
        assert!(!is_noticed(from, to), "{from}");
    }
}

#[test]
fn message_type_counts_as_stored_once_a_record_holds_it() {
    let source = SAMPLE.replace("RecordKey<u32>", "RecordKey<Refusal>");

    let stored = stored_types([code(&source)]);

    assert!(stored.contains("enum Refusal { Missing }"), "{stored:#?}");
}
