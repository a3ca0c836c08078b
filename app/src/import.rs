//! Reads the files that operators import, and names what is wrong with them.

use csv::{ReaderBuilder, StringRecord, Trim};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The maximum number of rows or keys in a file.
pub const MAX_ROWS: usize = 10_000;

/// How many characters of a name from a file are quoted in a message.
const MAX_QUOTED_CHARS: usize = 64;

/// What is wrong with a part of a file, in the current language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FileProblem {
    /// The line or serial number. Empty if the problem concerns the whole file.
    #[schema(example = "Line 7")]
    pub place: String,
    /// What is wrong.
    #[schema(example = "The value of address is missing or invalid.")]
    pub reason: String,
}

impl FileProblem {
    pub fn new(place: &str, reason: String) -> Self {
        Self { place: quoted(place), reason }
    }

    pub(crate) fn too_many_rows() -> Self {
        Self::new("", t!("import-too-many", count = MAX_ROWS))
    }
}

impl std::fmt::Display for FileProblem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.place.is_empty() { f.write_str(&self.reason) } else { write!(f, "{}: {}", self.place, self.reason) }
    }
}

/// Returns the reason for a missing or invalid value.
pub(crate) fn invalid(field: &str) -> String {
    t!("import-invalid-value", field = field)
}

/// Shortens a name from a file, and removes control characters from it.
pub(crate) fn quoted(name: &str) -> String {
    name.chars().filter(|c| !c.is_control()).take(MAX_QUOTED_CHARS).collect()
}

/// A CSV file (RFC 4180), separated by commas or semicolons.
pub(crate) struct Csv {
    rows: Vec<StringRecord>,
    /// The column names in lower case, without spaces and underscores.
    columns: Vec<String>,
}

/// A row of a [`Csv`] file.
pub(crate) struct Row<'a> {
    columns: &'a [String],
    cells: &'a StringRecord,
}

impl Csv {
    /// Reads a file. If no cell of its first row is one of the `known` column names, it has the `default` columns.
    pub fn parse(text: &str, known: &[&str], default: &[&str]) -> Result<Self, FileProblem> {
        let text = text.trim_start_matches('\u{feff}');
        let first_line = text.lines().next().unwrap_or_default();
        let delimiter = if first_line.contains(';') && !first_line.contains(',') { b';' } else { b',' };
        let mut builder = ReaderBuilder::new();
        builder.has_headers(false).flexible(true).trim(Trim::All).delimiter(delimiter);
        // The reader counts lines by their line feed, and would count that of a CRLF for the next row.
        let text = text.replace("\r\n", "\n");
        let rows = builder.from_reader(text.as_bytes()).into_records().filter_map(Result::ok);
        let mut rows: Vec<_> = rows.filter(|row| row.iter().any(|cell| !cell.is_empty())).take(MAX_ROWS + 2).collect();
        let name = |cell: &str| cell.to_lowercase().replace([' ', '_', '-'], "");
        let mut columns: Vec<String> = rows.first().into_iter().flatten().map(name).collect();
        if !columns.iter().any(|column| known.contains(&column.as_str())) {
            columns = default.iter().copied().map(str::to_owned).collect();
        } else if let Some(unknown) =
            columns.iter().find(|column| !column.is_empty() && !known.contains(&column.as_str()))
        {
            return Err(FileProblem::new("", t!("import-unknown-column", name = quoted(unknown))));
        } else {
            rows.remove(0);
        }
        match rows.len() {
            0 => Err(FileProblem::new("", t!("import-empty"))),
            1..=MAX_ROWS => Ok(Self { rows, columns }),
            _ => Err(FileProblem::too_many_rows()),
        }
    }

    /// Converts every row, and returns the values with their places. Fails with the problems of all rows.
    pub fn convert<T>(
        &self,
        convert: impl Fn(&Row<'_>) -> Result<T, String>,
    ) -> Result<Vec<(String, T)>, Vec<FileProblem>> {
        let (mut values, mut problems) = (Vec::new(), Vec::new());
        for cells in &self.rows {
            let place = t!("import-line", line = cells.position().map_or(0, csv::Position::line).to_string());
            let has_surplus = cells.iter().skip(self.columns.len()).any(|cell| !cell.is_empty());
            let row = Row { columns: &self.columns, cells };
            match if has_surplus { Err(t!("import-too-many-cells")) } else { convert(&row) } {
                Ok(value) => values.push((place, value)),
                Err(reason) => problems.push(FileProblem::new(&place, reason)),
            }
        }
        if problems.is_empty() { Ok(values) } else { Err(problems) }
    }
}

impl Row<'_> {
    /// Returns the first cell that has one of these column names and is not empty.
    pub fn get(&self, names: &[&str]) -> Option<&str> {
        let mut cells = self.columns.iter().zip(self.cells);
        cells.find(|(column, cell)| names.contains(&column.as_str()) && !cell.is_empty()).map(|(_, cell)| cell)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Vec<(String, u8)>, Vec<String>> {
        let number =
            |row: &Row<'_>| row.get(&["number"]).and_then(|it| it.parse().ok()).ok_or_else(|| "bad".to_owned());
        let file = Csv::parse(text, &["number", "fullname"], &["number"]).map_err(|problem| vec![problem]);
        file.and_then(|file| file.convert(number))
            .map_err(|problems| problems.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn spreadsheet_export_is_read_with_line_numbers() {
        let expected = Ok(vec![("Line 2".to_owned(), 1), ("Line 4".to_owned(), 2)]);
        assert_eq!(read("\u{feff}Full Name;Number\r\n\"a;b\"; 1\r\n;\r\nc;2\r\n"), expected);
        assert_eq!(read("7"), Ok(vec![("Line 1".to_owned(), 7)]));
    }

    #[test]
    fn every_bad_row_is_named() {
        let problems = read("number\nx\n1\n2,3\n").expect_err("two bad rows");
        assert!(matches!(&problems[..], [a, b] if a == "Line 2: bad" && b.starts_with("Line 4: ")), "{problems:?}");
    }

    #[test]
    fn unknown_column_and_empty_or_long_file_are_rejected() {
        for text in ["number,role\n1,administrator", "", "number\n", &"1\n".repeat(MAX_ROWS + 1)] {
            assert!(read(text).is_err(), "{text}");
        }
    }
}
