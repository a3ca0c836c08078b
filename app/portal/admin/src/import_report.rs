//! Describes what an import has refused or left out.

use postern_core::metrics::best_effort;
use postern_identity::import::FileProblem;
use serde::{Deserialize, Serialize};

use crate::error::{AdminError, AdminRefusal};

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

    /// Returns a line of text for each listed problem. If some problems are not listed, a last line says how many.
    pub fn lines(&self) -> Vec<String> {
        let more = (self.more > 0).then(|| t!("import-more-problems", count = self.more));
        self.listed.iter().map(ToString::to_string).chain(more).collect()
    }
}

/// How far a list got before an outage or a concurrent change stopped it. Its entries are stored in order, each in a
/// commit of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interruption {
    done: Vec<String>,
    pub(crate) stopped_at: String,
    not_done: Vec<String>,
    /// Why the entry `stopped_at` was refused. `None` after an outage, which leaves it open whether that entry was
    /// stored.
    pub refusal: Option<AdminRefusal>,
}

impl Interruption {
    /// Returns the error for a list whose entry number `index` has failed with `error`. `names` names all the entries.
    /// The error of the first entry is returned unchanged, because nothing has been done yet.
    pub fn error_at(index: usize, names: &[String], error: AdminError) -> AdminError {
        if index == 0 {
            return error;
        }
        let list = |names: &[String]| first_entries(names.iter().cloned(), MAX_PROBLEMS);
        let interruption = Self {
            done: list(&names[..index]),
            stopped_at: names[index].clone(),
            not_done: list(&names[index + 1..]),
            refusal: best_effort("rest of a list", error.into_refusal()),
        };
        AdminRefusal::Interrupted(Box::new(interruption)).into()
    }

    pub(crate) fn lines(&self) -> Vec<String> {
        let unknown = || t!("admin-refusal-interrupted", "outage", entry = self.stopped_at.as_str());
        let mut lines = vec![
            self.refusal.as_ref().map_or_else(unknown, AdminRefusal::message),
            t!("admin-refusal-interrupted", "done", entries = self.done.join(", ")),
        ];
        if !self.not_done.is_empty() {
            lines.push(t!("admin-refusal-interrupted", "not-done", entries = self.not_done.join(", ")));
        }
        lines
    }
}

/// Describes what an import has left out: one line that names the ignored columns, if there are any, and one line for
/// each skipped entry.
pub fn describe_omissions(ignored_columns: &[String], skipped: &[FileProblem], max_listed: usize) -> Vec<String> {
    let mut lines = Vec::new();
    if !ignored_columns.is_empty() {
        let columns = first_entries(ignored_columns.iter().cloned(), max_listed).join(", ");
        lines.push(t!("import-ignored-columns", columns = columns));
    }
    lines.extend(first_entries(skipped.iter().map(ToString::to_string), max_listed));
    lines
}

/// Shortens a list to its first `max` entries. If any were cut off, appends an entry that says how many.
pub fn first_entries(entries: impl ExactSizeIterator<Item = String>, max: usize) -> Vec<String> {
    let omitted = entries.len().saturating_sub(max);
    entries.take(max).chain((omitted > 0).then(|| t!("import-more-entries", count = omitted))).collect()
}
