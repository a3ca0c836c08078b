//! The files of an import: exports of DynamoDB tables, by `aws dynamodb scan` or into S3, and those of
//! `postern clients export`.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

use flate2::bufread::MultiGzDecoder;
use postern_app::clients::{PortableClient, PortableUser};
use postern_core::model::{ApiKey, Secret};
use serde_json::{Deserializer, Value};

use super::report::Report;
use super::serverless_mfa::{Record, ServerlessMfa, text};
use crate::operator::CommandError;

/// What the files contain about one API key.
#[derive(Default)]
pub struct Source {
    pub client: Option<PortableClient>,
    pub users: Vec<PortableUser>,
    pub report: Report,
}

impl Source {
    pub fn read(
        files: &[PathBuf],
        key: &ApiKey,
        secret: &Secret<String>,
        rp_id: Option<&str>,
    ) -> Result<Self, CommandError> {
        let (mut source, format) = (Self::default(), ServerlessMfa::new(key, secret, rp_id));
        for file in files {
            let name = file.display();
            let unreadable = |error: &dyn std::fmt::Display| CommandError::Refused(format!("{name}: {error}"));
            let reader = open(file).map_err(|error| unreadable(&error))?;
            let mut number = 0;
            let mut next_record = || {
                number += 1;
                format!("{name}, record {number}")
            };
            for document in Deserializer::from_reader(reader).into_iter::<Value>() {
                let mut document = document.map_err(|error| unreadable(&error))?;
                if let Some(Value::Array(items)) = document.get_mut("Items").map(Value::take) {
                    for item in &items {
                        source.add_item(&format, item, &next_record())?;
                    }
                } else if let Some(item) = document.get("Item") {
                    source.add_item(&format, item, &next_record())?;
                } else {
                    source.add_line(document, key, &next_record())?;
                }
            }
        }
        Ok(source)
    }

    /// Adds an item of a DynamoDB table.
    fn add_item(&mut self, format: &ServerlessMfa<'_>, item: &Value, record: &str) -> Result<(), CommandError> {
        let (uuid, mut left_out) = (text(item, "uuid"), Vec::new());
        match format.read(item, &mut left_out)? {
            Record::Client(client) => self.client = Some(client),
            Record::User(user) => self.users.push(user),
            Record::OfOtherKey => self.report.of_other_keys += 1,
            Record::WithoutFactor if left_out.is_empty() => self.report.without_factor += 1,
            Record::WithoutFactor => {}
        }
        for why in left_out {
            self.report.unread(record, uuid, why);
        }
        Ok(())
    }

    /// Adds a line of `postern clients export`.
    fn add_line(&mut self, mut line: Value, key: &ApiKey, record: &str) -> Result<(), CommandError> {
        if let Some(client) = line.get_mut("client").map(Value::take) {
            let client: PortableClient = serde_json::from_value(client)
                .map_err(|error| CommandError::Refused(format!("{record}: the client cannot be read: {error}")))?;
            if client.key != *key {
                return Err(CommandError::Refused(format!("{record}: this is the export of another API key")));
            }
            self.client = Some(client);
            return Ok(());
        }
        match serde_json::from_value(line) {
            Ok(user) => self.users.push(user),
            Err(error) => self.report.unread(record, None, format!("not a record of a known format: {error}")),
        }
        Ok(())
    }
}

/// Opens a file, and decompresses it if it begins as gzip does (RFC 1952 2.3.1).
fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    let mut file = BufReader::new(File::open(path)?);
    let is_compressed = file.fill_buf()?.starts_with(&[0x1f, 0x8b]);
    Ok(if is_compressed { Box::new(BufReader::new(MultiGzDecoder::new(file))) } else { Box::new(file) })
}
