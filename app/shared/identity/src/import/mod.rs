//! Parses the CSV files that admins import, and describes what is wrong with them.

mod records;

use std::cmp::Reverse;

use postern_core::model::typed_text::overrides_direction;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::records::{Record, records};

/// The maximum number of rows or keys in a file.
pub const MAX_ROWS: usize = 10_000;

/// The maximum size of a file, in MiB. An encrypted PSKC file needs about 1 KiB for each key.
pub const MAX_FILE_MIB: usize = 16;

/// [`MAX_FILE_MIB`] in bytes.
pub const MAX_FILE_BYTES: usize = MAX_FILE_MIB << 20;

/// How many rows at the top of a file are searched for its header, and how many bytes for its delimiter.
const TOP_ROWS: usize = 20;
const TOP_BYTES: usize = 64 * 1024;

/// How many characters of a name from a file are quoted in a message.
const MAX_QUOTED_CHARS: usize = 64;

/// What is wrong with a part of a file, in the current language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FileProblem {
    /// Where the problem is: a line, a serial number or an address. This is empty if the problem concerns the whole
    /// file.
    #[schema(example = "Line 7")]
    pub place: String,
    /// What is wrong.
    #[schema(example = "The value of address is missing or invalid.")]
    pub reason: String,
}

impl FileProblem {
    /// Creates a problem. `place` may be text from the file, so it is [`quoted`].
    pub fn new(place: &str, reason: String) -> Self {
        Self { place: quoted(place), reason }
    }

    fn in_line(line: usize, reason: String) -> Self {
        Self::new(&line_name(line), reason)
    }

    /// Returns the problem of a file with more than [`MAX_ROWS`] rows.
    pub fn too_many_rows() -> Self {
        Self::new("", t!("import-too-many", count = MAX_ROWS))
    }
}

impl std::fmt::Display for FileProblem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.place.is_empty() { f.write_str(&self.reason) } else { write!(f, "{}: {}", self.place, self.reason) }
    }
}

/// Returns the reason for a missing or invalid value.
pub fn invalid(field: &str) -> String {
    t!("import-invalid-value", field = field)
}

/// Shortens a name from a file, and removes control characters and overrides of the text direction from it.
pub fn quoted(name: &str) -> String {
    name.chars().filter(|&c| !c.is_control() && !overrides_direction(c)).take(MAX_QUOTED_CHARS).collect()
}

/// Returns what a message calls a line of a file, such as "Line 7".
pub fn line_name(line: usize) -> String {
    t!("import-line", line = line.to_string())
}

/// The names that the column for one value may have in a file, with the preferred name first. Each name must already be
/// normalised with [`column_key`].
pub type Field = &'static [&'static str];

/// Normalises a column name for comparison: converts it to lower case, and removes spaces, dashes, underscores and any
/// trailing remark such as `[Required]`.
pub fn column_key(name: &str) -> String {
    let name = name.split_once('[').map_or(name, |(name, _)| name);
    name.to_lowercase().replace(|c: char| c.is_whitespace() || c == '_' || c == '-', "")
}

/// Returns whether a column's name is at most one typo away from a name of one of these fields.
pub fn resembles(name: &str, fields: &[Field]) -> bool {
    let key = column_key(name);
    fields.iter().copied().flatten().any(|known| strsim::osa_distance(&key, known) <= 1)
}

/// What a kind of file contains.
pub struct Layout<'a> {
    /// The columns that its header may name.
    pub fields: &'a [Field],
    /// Recognises a value that each entry has, such as an email address. A row with such a value is never taken for a
    /// title, and so dropped.
    pub is_entry: fn(&str) -> bool,
}

impl Layout<'_> {
    fn count_known_names(&self, row: &Record) -> usize {
        let is_known = |key: &String| self.fields.iter().any(|field| field.contains(&key.as_str()));
        let keys = row.cells.iter().map(|name| column_key(&quoted(name)));
        if row.is_comment() { 0 } else { keys.filter(is_known).count() }
    }

    /// Finds the row above the first entry that names the most fields. Returns its index and that number.
    fn find_header(&self, rows: &[Record]) -> Option<(usize, usize)> {
        let is_entry = |row: &Record| !row.is_comment() && row.cells.iter().any(|cell| (self.is_entry)(cell));
        let top = rows.iter().take(TOP_ROWS).take_while(|row| !is_entry(row)).count();
        // The name of a column can look like an entry too, as `@odata.type` does.
        let counts = rows.iter().take(top.max(1)).map(|row| self.count_known_names(row)).enumerate();
        counts.filter(|(_, count)| *count > 0).min_by_key(|(_, count)| Reverse(*count))
    }

    /// Returns the delimiter that gives the best header, or else the most cells in the first row. The comma wins a tie.
    fn find_delimiter(&self, text: &str) -> u8 {
        let top = &text[..text.floor_char_boundary(TOP_BYTES)];
        let rate = |delimiter: &u8| {
            let rows: Vec<_> = records(top, *delimiter).take(TOP_ROWS).collect();
            let names = self.find_header(&rows).map(|(_, count)| count);
            (names, rows.iter().find(|row| !row.is_comment()).map(|row| row.cells.len()))
        };
        b"\t;,".iter().copied().max_by_key(rate).unwrap_or(b',')
    }
}

/// The rows of a CSV file (RFC 4180 §2) that are not blank.
pub struct Csv(Vec<Record>);

impl Csv {
    /// Parses a file whose cells are separated by commas, semicolons or tabs. The delimiter is detected, unless the
    /// first line specifies it (Excel's `sep=;`).
    ///
    /// # Errors
    /// Fails if there are too many rows or columns, or if a quote is not closed. Also fails if the file does not seem
    /// to be UTF-8. The signs of that are U+FFFD, which a decoder puts in place of bytes that it cannot read, and
    /// U+0000, which appears in UTF-16 without a byte order mark.
    pub fn parse(text: &str, layout: &Layout<'_>) -> Result<Self, FileProblem> {
        let text = text.trim_start_matches('\u{feff}');
        let (delimiter, text) = match text.as_bytes() {
            [b's', b'e', b'p', b'=', delimiter, b'\r' | b'\n', ..] => (*delimiter, &text["sep=;".len()..]),
            _ => (layout.find_delimiter(text), text),
        };

        let mut rows = Vec::new();
        for mut row in records(text, delimiter) {
            // This is only a rough limit. Titles, the header and comments do not count as rows, so the exact limit is
            // checked after they are removed.
            if rows.len() > 2 * MAX_ROWS {
                return Err(FileProblem::too_many_rows());
            }
            if row.cells.iter().any(|cell| cell.contains([char::REPLACEMENT_CHARACTER, '\0'])) {
                return Err(FileProblem::in_line(row.line, t!("import-not-utf-8")));
            }
            if let Some(fault) = row.fault.take() {
                return Err(FileProblem::in_line(row.line, fault));
            }
            rows.push(row);
        }
        Ok(Self(rows))
    }

    /// Returns the cells of the first row.
    pub fn first_row(&self) -> Vec<&str> {
        self.0.first().into_iter().flat_map(|row| &row.cells).map(|cell| &**cell).collect()
    }

    /// Removes and returns the header, if the file has one. Also removes what stands above it, such as a title or the
    /// `#TYPE` line of Windows PowerShell.
    pub fn take_header(&mut self, layout: &Layout<'_>) -> Option<Vec<String>> {
        let (index, _) = layout.find_header(&self.0)?;
        let header = self.0.drain(..=index).next_back()?;
        Some(header.cells.into_iter().map(String::from).collect())
    }

    /// Removes the rows that begin with `#`.
    pub fn remove_comments(&mut self) {
        self.0.retain(|row| !row.is_comment());
    }

    /// Finds the column of each field in `header`.
    ///
    /// # Errors
    /// Fails if there are no rows or too many.
    pub fn into_table(self, header: &[impl AsRef<str>], fields: &[Field]) -> Result<Table, FileProblem> {
        match self.0.len() {
            0 => return Err(FileProblem::new("", t!("import-empty"))),
            1..=MAX_ROWS => {}
            _ => return Err(FileProblem::too_many_rows()),
        }
        let header: Vec<String> = header.iter().map(|name| quoted(name.as_ref())).collect();
        let find = |key: &&str| header.iter().position(|name| column_key(name) == *key);
        let columns = fields.iter().filter_map(|field| Some((*field, field.iter().find_map(find)?))).collect();
        Ok(Table { header, columns, rows: self.0 })
    }
}

/// A [`Csv`] file whose columns have names.
pub struct Table {
    header: Vec<String>,
    /// The fields that the file has, each with the index of its column.
    columns: Vec<(Field, usize)>,
    rows: Vec<Record>,
}

/// A row of a [`Table`].
pub struct Row<'a> {
    columns: &'a [(Field, usize)],
    cells: &'a [Box<str>],
}

impl Table {
    /// Returns whether the file has a column for a field.
    pub fn has(&self, field: Field) -> bool {
        self.columns.iter().any(|(known, _)| *known == field)
    }

    /// Returns the values of a field, without the empty ones.
    pub fn values(&self, field: Field) -> impl Iterator<Item = &str> {
        self.rows.iter().filter_map(move |row| Row { columns: &self.columns, cells: &row.cells }.get(field))
    }

    /// Returns the non-empty cells of the columns that the header calls `name`.
    pub fn cells(&self, name: &str) -> Vec<&str> {
        let columns = self.header.iter().enumerate().filter(|(_, column)| *column == name);
        let cells = columns.flat_map(|(index, _)| self.rows.iter().filter_map(move |row| row.cells.get(index)));
        cells.map(AsRef::<str>::as_ref).filter(|cell| !cell.is_empty()).collect()
    }

    /// Returns the names of the columns that match no field. A column without a name is listed by its number, unless
    /// all its cells are empty.
    pub fn ignored_columns(&self) -> Vec<String> {
        let has_values =
            |index: usize| self.rows.iter().any(|row| row.cells.get(index).is_some_and(|it| !it.is_empty()));
        let mut ignored = Vec::new();
        for (index, name) in self.header.iter().enumerate() {
            if self.columns.iter().any(|(_, column)| *column == index) {
                continue;
            }
            if !name.is_empty() {
                ignored.push(name.clone());
            } else if has_values(index) {
                ignored.push(t!("import-column", number = index + 1));
            }
        }
        ignored
    }

    /// Converts every row, and returns each value together with its place in the file, such as "Line 7".
    ///
    /// # Errors
    /// Returns a problem for each row that `convert` rejects or that has more values than the header has columns.
    pub fn convert<T>(
        &self,
        convert: impl Fn(&Row<'_>) -> Result<T, String>,
    ) -> Result<Vec<(String, T)>, Vec<FileProblem>> {
        let mut values = Vec::new();
        let mut problems = Vec::new();
        for Record { line, cells, .. } in &self.rows {
            let has_surplus = cells.iter().skip(self.header.len()).any(|cell| !cell.is_empty());
            let row = Row { columns: &self.columns, cells };
            match if has_surplus { Err(t!("import-too-many-cells")) } else { convert(&row) } {
                Ok(value) => values.push((line_name(*line), value)),
                Err(reason) => problems.push(FileProblem::in_line(*line, reason)),
            }
        }
        if problems.is_empty() { Ok(values) } else { Err(problems) }
    }
}

impl<'a> Row<'a> {
    /// Returns the value of a field, unless the file has no such column or the cell is empty.
    pub fn get(&self, field: Field) -> Option<&'a str> {
        let (_, index) = self.columns.iter().find(|(known, _)| *known == field)?;
        self.cells.get(*index).map(|cell| &**cell).filter(|cell| !cell.is_empty())
    }
}

/// Returns the trimmed text of a field, unless it is missing or blank.
pub fn non_blank(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const NUMBER: Field = &["number", "count"];
    const NOTE: Field = &["note"];

    fn table(text: &str) -> Result<Table, FileProblem> {
        let layout = Layout { fields: &[NUMBER, NOTE], is_entry: |cell| cell.parse::<u8>().is_ok() };
        let mut file = Csv::parse(text, &layout)?;
        let header = file.take_header(&layout).unwrap_or_else(|| vec!["number".to_owned()]);
        file.into_table(&header, layout.fields)
    }

    fn read(text: &str) -> Result<Vec<(String, u8)>, Vec<String>> {
        let number = |row: &Row<'_>| row.get(NUMBER).and_then(|it| it.parse().ok()).ok_or_else(|| "bad".to_owned());
        let table = table(text).map_err(|problem| vec![problem]);
        table
            .and_then(|table| table.convert(number))
            .map_err(|problems| problems.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn quoted_name_cannot_reverse_the_text_after_it() {
        assert_eq!(quoted("ada\u{202e}@example.org\n"), "ada@example.org");
    }

    #[test]
    fn spreadsheet_export_is_read_with_line_numbers() {
        let expected = Ok(vec![("Line 2".to_owned(), 1), ("Line 4".to_owned(), 2)]);

        for text in [
            "\u{feff}Full Name;Number\r\n\"a;b\"; 1\r\n;\r\nc;2\r\n",
            "\"Name, first, last\";Number [Required]\na;1\n\nb;2",
            "name\tnumber\ra\t1\r\rb\t2\r",
            "sep=|\n1\n\n2",
        ] {
            assert_eq!(read(text), expected, "{text:?}");
        }
    }

    #[test]
    fn type_line_of_powershell_is_skipped_and_counted() {
        for text in [
            "#TYPE Selected.Microsoft.ActiveDirectory.Management.ADUser\r\n\"Name\",\"Number\"\r\n\"a\",\"1\"\r\n",
            "\u{feff}#TYPE System.Management.Automation.PSCustomObject;\r\nName;Number\r\na;1\r\n",
        ] {
            assert_eq!(read(text), Ok(vec![("Line 3".to_owned(), 1)]), "{text:?}");
        }
    }

    #[test]
    fn header_is_found_below_titles() {
        for text in [
            "Staff list,,,\n,,,\nnumber,note\n1,a",
            "Staff, as of March\n\nnote;number\na;1",
            "Note,Do not share\n# Exported today\n#,Number,Note\na,1,note",
            "Staff list\r\n \r\nnumber\tnote\r\n1\ta, b, c",
        ] {
            assert_eq!(read(text), Ok(vec![("Line 4".to_owned(), 1)]), "{text:?}");
        }
    }

    #[test]
    fn entry_above_a_header_is_not_dropped_as_a_title() {
        assert_eq!(read("1\nnumber\n2"), Err(vec!["Line 2: bad".to_owned()]));
    }

    #[test]
    fn quoted_cell_is_read_after_a_space_and_across_lines() {
        let long = "é".repeat(300);
        let table = table(&format!("number, note\r\n1, \"a, \"\"b\"\"\r\nc\"\r\n2, {long}\r\n3,")).expect("a table");
        assert_eq!(table.values(NOTE).collect::<Vec<_>>(), ["a, \"b\"\r\nc", &long]);
        assert_eq!(table.rows.iter().map(|row| row.line).collect::<Vec<_>>(), [2, 4, 5]);
    }

    #[test]
    fn row_of_four_million_commas_is_given_up_at_the_limit() {
        let commas = ",".repeat(4_000_000);
        assert_eq!(records(&commas, b',').next().expect("a record").cells.len(), 256);
        for text in [format!("1{commas}"), format!("number\n1{commas}")] {
            assert!(read(&text).expect_err("too wide")[0].contains("more than 256 values"));
        }
    }

    #[test]
    fn every_bad_row_is_named() {
        let problems = read("number\nx\n1\n2,3\n").expect_err("two bad rows");
        assert!(matches!(&problems[..], [a, b] if a == "Line 2: bad" && b.starts_with("Line 4: ")), "{problems:?}");
    }

    #[test]
    fn unknown_repeated_and_unnamed_columns_are_listed() {
        let table = table("Count,Role,Number,number,,\n1,a,2,3,b,").expect("a table");
        assert_eq!(table.ignored_columns(), ["Count", "Role", "number", "Column 5"]);
    }

    #[test]
    fn file_that_would_lose_characters_or_rows_is_rejected() {
        for (text, reason) in [
            ("number,note\n1,J\u{fffd}rgen", "UTF-8"),
            ("number\n1\0", "UTF-8"),
            ("number,note\n1,\"a\n2,b\n", "quotation mark"),
        ] {
            let problems = read(text).expect_err(text);
            assert!(problems[0].starts_with("Line 2: ") && problems[0].contains(reason), "{problems:?}");
        }
    }

    #[test]
    fn empty_long_or_wide_file_is_rejected() {
        let wide = format!("number{}\n1", ",a".repeat(256));
        for text in ["", "number\n", &"1\n".repeat(MAX_ROWS + 1), &wide] {
            assert!(read(text).is_err(), "{text}");
        }
    }
}
