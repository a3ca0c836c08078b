//! The file formats of an export.

use postern_identity::audit::AuditRecord;
use serde::{Deserialize, Serialize};

use crate::spreadsheet::escape_formulas;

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
    pub(super) const fn file_type(self) -> (&'static str, &'static str) {
        match self {
            Self::Jsonl => ("application/jsonl", "jsonl"),
            Self::Csv => ("text/csv; charset=utf-8", "csv"),
        }
    }

    /// Returns what a file begins with, even if it has no events.
    pub(super) fn header(self) -> String {
        match self {
            Self::Jsonl => String::new(),
            Self::Csv => to_csv(vec![AuditRecord::default()], true).split_inclusive('\n').take(1).collect(),
        }
    }

    pub(super) fn encode(self, records: Vec<AuditRecord>) -> String {
        let line = |record| serde_json::to_string(record).ok().map(|line| line + "\n");
        match self {
            Self::Jsonl => records.iter().filter_map(line).collect(),
            Self::Csv => to_csv(records, false),
        }
    }
}

/// The last column. CSV has no lists, so the values are JSON.
#[derive(Serialize)]
struct ValuesColumn {
    values: Option<String>,
}

fn to_csv(records: Vec<AuditRecord>, has_header: bool) -> String {
    let mut writer = csv::WriterBuilder::new().has_headers(has_header).from_writer(Vec::new());
    for mut record in records {
        // People choose these texts.
        let AuditRecord { actor, actor_token, subject, application, application_id, address, detail, .. } = &mut record;
        for text in [actor, actor_token, subject, application, application_id, address, detail].into_iter().flatten() {
            *text = escape_formulas(text);
        }

        let values = std::mem::take(&mut record.values);
        let values = (!values.is_empty()).then(|| escape_formulas(&serde_json::json!(values).to_string()));
        // Writing flat structs to memory cannot fail.
        let _ = writer.serialize((record, ValuesColumn { values }));
    }
    writer.into_inner().ok().and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default()
}
