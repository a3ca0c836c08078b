//! `postern api-keys import`, `export` and `rotate`. Imports read Postern exports, `aws dynamodb scan` output and
//! DynamoDB S3 exports.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow, ensure};
use clap::Args;
use flate2::bufread::MultiGzDecoder;
use postern_config::Config;
use postern_core::model::typed_text::token_chars;
use postern_core::model::{ApiKey, ApiSecret, Secret};
use postern_mfa_api::{ImportOptions, ImportSummary, PortableApiKey, PortableUser, SkippedItem, merge_users};
use postern_platform::text_file;
use serde::Serialize;
use serde_json::{Deserializer, Value};

use super::client::{fetch, send};
use super::protocol::{Request, parse_api_key};
use super::serverless_mfa::{Record, ServerlessMfa, text};
use crate::portal::Portal;
use crate::progress;
use crate::reply::{Failure, NO_SUCH_API_KEY, Output, print_export};
use crate::text::{json_line, sanitize};

const MAX_BATCH_USERS: usize = 500;
/// A batch of imported users is sent once it reaches this size. Users are not split, so a batch can be up to about 100
/// KiB larger.
const TARGET_BATCH_BYTES: usize = 256 << 10;

/// An API key and the file with its secret.
#[derive(Debug, Args)]
pub struct ApiKeyCredentials {
    /// The API key
    #[arg(long, value_name = "KEY", value_parser = parse_api_key)]
    pub api_key: ApiKey,
    /// A file that contains only the API secret
    #[arg(long, value_name = "FILE")]
    secret_file: PathBuf,
}

fn read_secret(file: &Path) -> Result<Secret<String>> {
    let path = file.display();
    let text = read_file(file).map_err(|error| anyhow!("{path}: {error}"))?;
    let secret = Secret::new(token_chars(text.expose()).collect::<String>());
    ensure!(secret.expose().parse::<ApiSecret>().is_ok(), "{path} does not contain an API secret");
    Ok(secret)
}

#[derive(Debug, Args)]
#[command(override_usage = "postern api-keys rotate <OLD_KEY> <OLD_FILE> <NEW_KEY> <NEW_FILE>")]
pub struct RotateArgs {
    /// The API key from which to move the users
    #[arg(value_parser = parse_api_key)]
    old_key: ApiKey,
    /// A file that contains only the secret of the old key
    old_file: PathBuf,
    /// The API key to which to move the users
    #[arg(value_parser = parse_api_key)]
    new_key: ApiKey,
    /// A file that contains only the secret of the new key
    new_file: PathBuf,
}

impl RotateArgs {
    pub(super) fn into_request(self) -> Result<Request> {
        Ok(Request::RotateApiKey {
            old_key: self.old_key,
            old_secret: read_secret(&self.old_file)?,
            new_key: self.new_key,
            new_secret: read_secret(&self.new_file)?,
        })
    }
}

#[derive(Debug, Args)]
#[command(override_usage = "postern api-keys import [OPTIONS] --api-key <KEY>\n       --secret-file <FILE> <FILE>...")]
pub struct ImportArgs {
    #[command(flatten)]
    credentials: ApiKeyCredentials,
    /// The domain for which the users' passkeys were registered (the RP ID), which your service sends as x-mfa-RPID. It
    /// is needed because serverless-mfa-api does not store it
    #[arg(long, value_name = "DOMAIN")]
    rp_id: Option<String>,
    /// Validates the files without importing anything
    #[arg(long)]
    dry_run: bool,
    /// Imports even if an earlier import into this key has finished. This brings back the users in the files who have
    /// been deleted since
    #[arg(long)]
    again: bool,
    /// The files to import: exports of DynamoDB tables, or the output of `postern api-keys export`. They may be
    /// compressed with gzip
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
}

/// Prints an API key and its users as JSON Lines. The output is incomplete if the command fails.
pub(super) async fn export(portal: &dyn Portal, config: &Config, credentials: ApiKeyCredentials) -> Result<()> {
    let request = Request::Export { secret: read_secret(&credentials.secret_file)?, key: credentials.api_key };
    print_export(async |on_reply| send(portal, config, request, on_reply).await, false).await
}

/// Imports users in batches. Existing users are not changed, so an interrupted import can be repeated.
pub(super) async fn import(
    portal: &dyn Portal,
    config: &Config,
    ImportArgs { credentials, rp_id, dry_run, again, files }: ImportArgs,
) -> Result<Output> {
    let secret = read_secret(&credentials.secret_file)?;
    let key = credentials.api_key;
    let spinner = progress::spinner("Reading");
    let format = ServerlessMfa { key: &key, secret: &secret, rp_id: rp_id.as_deref() };
    let ImportData { api_key, users, mut report } = ImportData::read(&files, &format)?;
    // Merge the records of each user first, so that they cannot end up in different batches.
    let (users, left_out) = merge_users(users);
    report.imported.left_out = left_out;
    drop(spinner);

    let add_hint = |error: anyhow::Error| match api_key {
        None if error.downcast_ref().is_some_and(|Failure(message)| message == NO_SUCH_API_KEY) => {
            anyhow!("{error}; the files contain no record from which the API key could be created either")
        }
        _ => error,
    };

    let total = users.len();
    let mut remaining = users.into_iter();
    let bar = progress::bar("Importing", total as u64);

    // Always send at least one batch, so that the API key is created.
    loop {
        let users = next_batch(&mut remaining);
        let api_key = api_key.clone();
        let options = ImportOptions { is_dry_run: dry_run, may_repeat: again, has_more_batches: remaining.len() > 0 };
        let request = Request::Import { key: key.clone(), secret: secret.clone(), api_key, users, options };
        report.imported += fetch::<ImportSummary>(portal, config, request).await.map_err(add_hint)?;

        bar.set_position((total - remaining.len()) as u64);
        if bar.is_hidden() {
            eprintln!("{} of {total} users", bar.position());
        }
        if remaining.len() == 0 {
            let has_failed = report.failures() > 0;
            return Ok(Output { has_failed, ..Output::new(&Report { dry_run, ..report }, Report::text) });
        }
    }
}

fn next_batch(users: &mut impl Iterator<Item = PortableUser>) -> Vec<PortableUser> {
    let mut batch = Vec::new();
    let mut bytes = 0;
    while batch.len() < MAX_BATCH_USERS
        && bytes < TARGET_BATCH_BYTES
        && let Some(user) = users.next()
    {
        bytes += json_line(&user).len();
        batch.push(user);
    }
    batch
}

/// The data parsed from the import files for one API key.
#[derive(Default)]
struct ImportData {
    api_key: Option<PortableApiKey>,
    users: Vec<PortableUser>,
    report: Report,
}

impl ImportData {
    fn read(files: &[PathBuf], format: &ServerlessMfa<'_>) -> Result<Self> {
        let mut source = Self::default();
        let mut has_content = false;

        for file in files {
            let name = file.display();
            let file_error = |error: &dyn std::fmt::Display| anyhow!("{name}: {error}");
            let content = read_file(file).map_err(|error| file_error(&error))?;
            has_content |= !content.expose().trim().is_empty();

            let mut number = 0;
            let mut next_record = || {
                number += 1;
                format!("{name}, record {number}")
            };

            for value in Deserializer::from_str(content.expose()).into_iter::<Value>() {
                // Tools such as `jq --slurp` put the documents of a file into one array.
                let documents = match value.map_err(|error| file_error(&error))? {
                    Value::Array(documents) => documents,
                    document => vec![document],
                };
                for mut document in documents {
                    if let Some(Value::Array(items)) = document.get_mut("Items").map(Value::take) {
                        for item in &items {
                            source.add_item(format, item, &next_record())?;
                        }
                    } else if let Some(item) = document.get("Item") {
                        source.add_item(format, item, &next_record())?;
                    } else {
                        source.add_line(document, format.key, &next_record())?;
                    }
                }
            }
        }
        // An export to S3 has empty files if its table is small, so only all of them being empty is an error.
        ensure!(has_content, "the files are empty; check that their export succeeded");
        Ok(source)
    }

    /// Parses and adds a DynamoDB item.
    fn add_item(&mut self, format: &ServerlessMfa<'_>, item: &Value, record: &str) -> Result<()> {
        let uuid = text(item, "uuid");
        let mut left_out = Vec::new();
        match format.read(item, &mut left_out)? {
            Record::ApiKey(api_key) => self.api_key = Some(api_key),
            Record::User(user) => self.users.push(user),
            Record::OtherApiKey => self.report.of_other_keys += 1,
            Record::WithoutFactor if left_out.is_empty() => self.report.without_factor += 1,
            Record::WithoutFactor => {}
        }
        for reason in left_out {
            self.report.add_unreadable(record, uuid, reason);
        }
        Ok(())
    }

    /// Parses and adds a line of `postern api-keys export` output.
    fn add_line(&mut self, mut line: Value, key: &ApiKey, record: &str) -> Result<()> {
        if let Some(api_key) = line.get_mut("client").map(Value::take) {
            let api_key: PortableApiKey = serde_json::from_value(api_key)
                .map_err(|error| anyhow!("{record}: the API key cannot be read: {error}"))?;
            ensure!(
                api_key.key == *key,
                "{record}: this export belongs to a different API key. To import only its users, delete this record"
            );
            self.api_key = Some(api_key);
            return Ok(());
        }

        let uuid = ["/totp/uuid", "/webauthn/uuid", "/uuid"].iter().find_map(|pointer| line.pointer(pointer)?.as_str());
        match serde_path_to_error::deserialize(&line) {
            Ok(PortableUser::Webauthn(user)) if user.keys.is_empty() => self.report.without_factor += 1,
            Ok(user) => self.users.push(user),
            Err(error) => self.report.add_unreadable(record, uuid, describe(&error)),
        }
        Ok(())
    }
}

/// Explains why a line could not be parsed as a user. Most of serde's own messages are not passed on, because they
/// quote the value, which may be a secret.
fn describe(error: &serde_path_to_error::Error<serde_json::Error>) -> String {
    let message = error.inner().to_string();
    if message.starts_with("missing field") || message.starts_with("unknown field") {
        message
    } else if error.path().iter().len() > 1 {
        format!("{} has an invalid value", error.path())
    } else {
        "not a record of a known format".to_owned()
    }
}

/// Reads a text file, and decompresses it if it has the gzip magic number (RFC 1952 2.3.1).
fn read_file(path: &Path) -> io::Result<Secret<String>> {
    let mut file = BufReader::new(File::open(path)?);
    let is_compressed = file.fill_buf()?.starts_with(&[0x1f, 0x8b]);
    if is_compressed { text_file::read(MultiGzDecoder::new(file), u64::MAX) } else { text_file::read(file, u64::MAX) }
}

/// The result of an import.
#[derive(Debug, Default, Serialize)]
struct Report {
    dry_run: bool,
    #[serde(flatten)]
    imported: ImportSummary,
    /// The number of records skipped because they belong to other API keys.
    of_other_keys: u64,
    /// The number of users without an enrolled factor.
    without_factor: u64,
    unread: Vec<UnreadableRecord>,
}

/// A record, or a security key in a record, that could not be read.
#[derive(Debug, Serialize)]
struct UnreadableRecord {
    /// The file name and 1-based record number.
    record: String,
    uuid: Option<String>,
    why: String,
}

impl Report {
    fn add_unreadable(&mut self, record: &str, uuid: Option<&str>, why: String) {
        self.unread.push(UnreadableRecord { record: record.to_owned(), uuid: uuid.map(str::to_owned), why });
    }

    fn failures(&self) -> usize {
        self.unread.len() + self.imported.left_out.len()
    }

    fn text(&self) -> String {
        let Self { dry_run, of_other_keys, without_factor, unread, .. } = self;
        let ImportSummary { totp, webauthn, existing, left_out } = &self.imported;
        let users = totp + webauthn;

        let heading = if *dry_run { "Dry run, nothing was written. Can be imported" } else { "Imported" };
        let mut lines = vec![format!("{heading}: {users} users, {totp} with TOTP, {webauthn} with passkeys")];

        let others = [
            ("Existed already and are unchanged", *existing),
            ("Skipped because they have no sign-in method", *without_factor),
            ("Records of other API keys, which were skipped", *of_other_keys),
            ("Could not be imported", self.failures() as u64),
        ];
        lines.extend(others.iter().filter(|(_, count)| *count > 0).map(|(label, count)| format!("{label}: {count}")));

        lines.extend(unread.iter().map(|UnreadableRecord { record, uuid, why }| {
            let uuid = uuid.as_ref().map_or(String::new(), |uuid| format!(", {uuid}"));
            sanitize(&format!("  {record}{uuid}: {why}"))
        }));
        lines.extend(left_out.iter().map(|SkippedItem { uuid, why }| sanitize(&format!("  {uuid}: {why}"))));
        lines.join("\n") + "\n"
    }
}
