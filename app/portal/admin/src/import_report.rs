//! Describes what an import has refused or left out.

use postern_identity::import::FileProblem;
use serde::{Deserialize, Serialize};

/// How many problems of a file are reported.
const MAX_PROBLEMS: usize = 40;

/// Why a file was refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileProblems {
    listed: Vec<FileProblem>,
    /// How many problems are not listed.
    more: usize,
}

impl FileProblems {
    pub(crate) fn new(mut problems: Vec<FileProblem>) -> Self {
        let more = problems.len().saturating_sub(MAX_PROBLEMS);
        problems.truncate(MAX_PROBLEMS);
        Self { listed: problems, more }
    }

    /// Returns a line for each listed problem, and one more for the number of the others.
    pub fn lines(&self) -> Vec<String> {
        let more = (self.more > 0).then(|| t!("import-more-problems", count = self.more));
        self.listed.iter().map(ToString::to_string).chain(more).collect()
    }
}

/// Returns a line for the columns that an import has ignored, if there are any, and one for each skipped entry.
pub fn describe_omissions(ignored_columns: &[String], skipped: &[FileProblem], max_listed: usize) -> Vec<String> {
    let mut lines = Vec::new();
    if !ignored_columns.is_empty() {
        let columns = first_entries(ignored_columns.iter().cloned(), max_listed).join(", ");
        lines.push(t!("import-ignored-columns", columns = columns));
    }
    lines.extend(first_entries(skipped.iter().map(ToString::to_string), max_listed));
    lines
}

/// Returns the first `max` entries. If there are more, a last one says how many.
pub fn first_entries(entries: impl ExactSizeIterator<Item = String>, max: usize) -> Vec<String> {
    let omitted = entries.len().saturating_sub(max);
    entries.take(max).chain((omitted > 0).then(|| t!("import-more-entries", count = omitted))).collect()
}
