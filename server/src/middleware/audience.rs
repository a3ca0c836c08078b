//! Whether a response is for a person or for a program. Errors are pages for people and problem documents for programs.

use crate::health;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Person,
    Program,
}

impl Audience {
    pub fn of(path: &str) -> Self {
        if path.starts_with("/api/") || health::PATHS.contains(&path) { Self::Program } else { Self::Person }
    }
}
