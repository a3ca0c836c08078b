//! What an import did, and what it left out.

use postern_app::clients::{Imported, LeftOut};
use serde::Serialize;
use serde_json::{Value, json};

use crate::operator::text::plain;

/// The result of an import.
#[derive(Debug, Default)]
pub struct Report {
    pub done: Imported,
    /// Records of other API keys.
    pub of_other_keys: u64,
    /// Users who had no factor any more, or not yet.
    pub without_factor: u64,
    unread: Vec<Unread>,
}

/// A record, or a security key in a record, that could not be read.
#[derive(Debug, Serialize)]
struct Unread {
    /// The file and the number of the record in it, from 1.
    record: String,
    uuid: Option<String>,
    why: String,
}

impl Report {
    pub fn unread(&mut self, record: &str, uuid: Option<&str>, why: String) {
        self.unread.push(Unread { record: record.to_owned(), uuid: uuid.map(str::to_owned), why });
    }

    pub fn json(&self, dry_run: bool) -> Value {
        let Self { done: Imported { totp, webauthn, existing, left_out }, of_other_keys, without_factor, unread } =
            self;
        json!({
            "dry_run": dry_run, "totp": totp, "webauthn": webauthn, "existing": existing,
            "of_other_keys": of_other_keys, "without_factor": without_factor, "unread": unread, "left_out": left_out,
        })
    }

    pub fn text(&self, dry_run: bool) -> String {
        let Self { done: Imported { totp, webauthn, existing, left_out }, of_other_keys, without_factor, unread } =
            self;
        let (users, left_over) = (totp + webauthn, unread.len() + left_out.len());
        let done = if dry_run { "Dry run, nothing was written. Can be imported" } else { "Imported" };
        let mut lines = vec![format!("{done}: {users} users, {totp} with TOTP, {webauthn} with security keys")];
        let others = [
            ("Existed already and are unchanged", *existing),
            ("Without a factor", *without_factor),
            ("Records of other API keys", *of_other_keys),
            ("Could not be imported", left_over as u64),
        ];
        lines.extend(others.iter().filter(|(_, count)| *count > 0).map(|(what, count)| format!("{what}: {count}")));
        lines.extend(unread.iter().map(|Unread { record, uuid, why }| {
            let uuid = uuid.as_ref().map_or(String::new(), |uuid| format!(", {uuid}"));
            plain(&format!("  {record}{uuid}: {why}"))
        }));
        lines.extend(left_out.iter().map(|LeftOut { uuid, why }| plain(&format!("  {uuid}: {why}"))));
        lines.join("\n") + "\n"
    }
}
