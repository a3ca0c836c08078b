//! Reads secrets, and writes them to files that only their owner can read.

use std::fs::{self, OpenOptions};
use std::io::{self, IsTerminal as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;

use postern_core::model::Secret;

use super::CustodianError;

/// Reads a secret from a file or from standard input. On a terminal it asks for it, and does not show what is typed.
pub fn read_secret(file: Option<&Path>, prompt: &str) -> Result<Secret<String>, CustodianError> {
    Ok(Secret::new(match file {
        Some(path) => read(path)?,
        None if io::stdin().is_terminal() => rpassword::prompt_password(format!("{prompt}: "))?,
        None => io::read_to_string(io::stdin())?,
    }))
}

pub fn read(path: &Path) -> Result<String, CustodianError> {
    fs::read_to_string(path).map_err(|error| CustodianError::File(path.to_owned(), error))
}

/// Writes a text and a line break to a new file. Fails if the file exists.
pub fn write_secret(path: &Path, text: &Secret<String>) -> Result<(), CustodianError> {
    let write = || {
        let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
        file.write_all(text.expose().trim_end().as_bytes())?;
        file.write_all(b"\n")
    };
    write().map_err(|error| CustodianError::File(path.to_owned(), error))
}
