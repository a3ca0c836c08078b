//! What the step-up page says that a form will do.

use std::fmt::Display;

use serde::{Deserialize, Serialize};

/// Describes what a form will do, such as deleting a particular account. The user reads this on the step-up page, and
/// authorises the action by verifying a factor there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[must_use]
pub struct ActionSummary {
    /// The name of the action, such as "Delete account".
    pub label: String,
    /// Pairs of a label and a value that identify what the form acts on, such as a factor's name.
    pub details: Vec<(String, String)>,
    /// Sentences that say what the action will lead to.
    pub consequences: Vec<String>,
    /// Whether the action is shown as dangerous.
    pub is_destructive: bool,
}

impl ActionSummary {
    /// Creates a summary without details. `label` is already translated.
    pub const fn new(label: String) -> Self {
        Self { label, details: Vec::new(), consequences: Vec::new(), is_destructive: false }
    }

    /// Describes the enrolment of a factor.
    pub fn add_factor() -> Self {
        Self::new(t!("step-up-action-add-factor"))
    }

    /// Describes the renaming of a factor.
    pub fn rename_factor(old_name: &str, new_name: &str) -> Self {
        Self::new(t!("step-up-action-rename-factor", name = new_name)).detail(t!("step-up-factor"), old_name)
    }

    /// Adds a labelled value to the summary's details, unless the value is blank.
    pub fn detail(mut self, name: String, value: impl Display) -> Self {
        let value = value.to_string();
        if !value.trim().is_empty() {
            self.details.push((name, value));
        }
        self
    }

    /// Adds a sentence that says what the action will lead to.
    pub fn consequence(mut self, sentence: String) -> Self {
        self.consequences.push(sentence);
        self
    }

    /// Shortens long values, so that the summary of a form of any size can be stored.
    pub(in crate::ui) fn abridged(mut self) -> Self {
        const MAX_VALUE_BYTES: usize = 1024;

        for (_, value) in self.details.iter_mut().filter(|(_, value)| value.len() > MAX_VALUE_BYTES) {
            value.truncate(value.floor_char_boundary(MAX_VALUE_BYTES));
            value.push('…');
        }
        self
    }

    /// Marks the action as dangerous.
    pub fn destructive(self) -> Self {
        Self { is_destructive: true, ..self }
    }
}
