//! The file formats in which the audit log can be exported.

use postern_identity::audit::AuditRecord;
use serde::{Deserialize, Serialize};

use crate::spreadsheet::csv_lines;

const COLUMNS: [&str; 20] = [
    "id",
    "time",
    "action",
    "actor_type",
    "actor",
    "actor_id",
    "actor_token",
    "actor_token_id",
    "subject",
    "subject_id",
    "application",
    "factor",
    "level",
    "network",
    "request_id",
    "address",
    "detail",
    "count",
    "application_id",
    "values",
];

/// The format of an export.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ExportFormat {
    /// JSON Lines.
    #[default]
    Jsonl,
    /// CSV (RFC 4180), with a header.
    Csv,
}

impl ExportFormat {
    /// Returns the media type and the file name extension.
    pub const fn file_type(self) -> (&'static str, &'static str) {
        match self {
            Self::Jsonl => ("application/jsonl", "jsonl"),
            Self::Csv => ("text/csv; charset=utf-8", "csv"),
        }
    }

    /// Returns the first line of an export: the column names for CSV, and nothing for JSON Lines.
    pub(super) fn header(self) -> String {
        match self {
            Self::Jsonl => String::new(),
            Self::Csv => csv_lines([COLUMNS]),
        }
    }

    pub(super) fn encode(self, records: Vec<AuditRecord>) -> String {
        let line = |record| serde_json::to_string(record).ok().map(|line| line + "\n");
        match self {
            Self::Jsonl => records.iter().filter_map(line).collect(),
            Self::Csv => csv_lines(records.into_iter().map(cells)),
        }
    }
}

fn cells(record: AuditRecord) -> [String; COLUMNS.len()] {
    // CSV has no lists, so the values are JSON.
    let values = (!record.values.is_empty()).then(|| serde_json::json!(record.values).to_string());
    [
        record.id,
        record.time.to_string(),
        record.action,
        record.actor_type,
        record.actor.unwrap_or_default(),
        record.actor_id.unwrap_or_default(),
        record.actor_token.unwrap_or_default(),
        record.actor_token_id.unwrap_or_default(),
        record.subject.unwrap_or_default(),
        record.subject_id.unwrap_or_default(),
        record.application.unwrap_or_default(),
        record.factor.unwrap_or_default(),
        record.level.map_or_default(|level| level.to_string()),
        record.network.unwrap_or_default(),
        record.request_id.unwrap_or_default(),
        record.address.unwrap_or_default(),
        record.detail.unwrap_or_default(),
        record.count.to_string(),
        record.application_id.unwrap_or_default(),
        values.unwrap_or_default(),
    ]
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use super::*;

    #[test]
    fn every_text_is_escaped_and_in_the_column_of_its_field() {
        let required = r#"{ "id": "", "time": "2027-01-15T08:00:00Z", "action": "", "actor_type": "", "count": 1 }"#;
        let mut record = serde_json::json!(serde_json::from_str::<AuditRecord>(required).expect("a record"));
        let mut names: Vec<String> = record.as_object().expect("an object").keys().cloned().collect();
        names.retain(|name| !["level", "count", "time"].contains(&name.as_str()));
        for name in &names {
            // Start each value with a hyphen, which a spreadsheet would read as a formula. This happens in practice,
            // because one random id in 64 starts with a hyphen.
            record[name] = format!("-{name}").into();
        }

        let header = ExportFormat::Csv.header();
        let row = ExportFormat::Csv.encode(vec![serde_json::from_value(record).expect("a record")]);
        let cells: HashMap<_, _> = header.split(',').zip(row.split(',')).collect();
        for name in names {
            assert_eq!(cells[name.as_str()], format!("'-{name}"));
        }
    }
}
