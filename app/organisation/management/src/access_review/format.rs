//! The file formats of an access review: CSV and JSON. Each ends with a marker, so that a reader can recognise a
//! truncated file. Without the marker, a download that broke off could pass for a complete list.

use postern_core::model::Timestamp;

use super::row::Row;
use postern_admin::spreadsheet::csv_lines;

const COLUMNS: [&str; 17] = [
    "email",
    "name",
    "username",
    "application",
    "path",
    "closed_paths",
    "access",
    "admitted_by",
    "required_level",
    "strongest_method",
    "level",
    "last_used_at",
    "recorded_since",
    "needs_factor_by",
    "account_ends_at",
    "account_id",
    "application_id",
];

/// The format of an access review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReviewFormat {
    /// CSV (RFC 4180), with a header, and a last line that counts the rows.
    Csv,
    /// A single JSON array of rows.
    Json,
}

impl ReviewFormat {
    pub(super) fn beginning(self) -> String {
        match self {
            Self::Csv => csv_lines([COLUMNS]),
            Self::Json => "[".to_owned(),
        }
    }

    /// Encodes a batch of rows. `written` is the number of rows in earlier batches.
    pub(super) fn encode(self, rows: Vec<Row>, written: usize) -> String {
        match self {
            Self::Csv => csv_lines(rows.into_iter().map(cells)),
            Self::Json => {
                let mut text = String::new();
                for (number, row) in (written..).zip(rows) {
                    text.push_str(if number == 0 { "\n" } else { ",\n" });
                    // Serialising these plain fields cannot fail.
                    text.push_str(&serde_json::to_string(&row).unwrap_or_default());
                }
                text
            }
        }
    }

    pub(super) fn ending(self, rows: usize, started_at: Timestamp) -> String {
        match self {
            Self::Csv => {
                let empty_cells = ",".repeat(COLUMNS.len() - 1);
                format!("# End of the access review of {started_at}. Rows: {rows}{empty_cells}\n")
            }
            Self::Json => "\n]\n".to_owned(),
        }
    }
}

fn cells(row: Row) -> [String; COLUMNS.len()] {
    let level = |level: Option<u8>| level.map_or_default(|level| level.to_string());
    [
        row.email.unwrap_or_default(),
        row.name.unwrap_or_default(),
        row.username.unwrap_or_default(),
        row.application,
        row.path.unwrap_or_default(),
        row.closed_paths.join(";"),
        row.access.to_owned(),
        row.admitted_by.join(";"),
        level(row.required_level),
        row.strongest_method.unwrap_or_default(),
        level(row.level),
        // Write "no record", because a reviewer would take an empty cell to mean that the person never used the
        // application.
        row.last_used_at.map_or_else(|| "no record".to_owned(), String::from),
        row.recorded_since.map_or_default(String::from),
        row.needs_factor_by.map_or_default(String::from),
        row.account_ends_at.map_or_default(String::from),
        row.account_id.unwrap_or_default(),
        row.application_id,
    ]
}
