//! `postern hash-password`: reads the admin password and prints its hash.

use std::io::{self, BufRead, IsTerminal as _};

use anyhow::{Result, ensure};
use postern_core::model::Secret;
use postern_core::port::Entropy as _;
use postern_core::seal::PasswordHash;

use crate::platform::SystemEntropy;

/// The minimum length, in characters, of a password that is the only factor (NIST SP 800-63B-4 §3.1.1.2).
const MIN_CHARS: usize = 15;

/// Reads a password and prints its hash. Prompts for the password if standard input is a terminal.
pub(super) fn run() -> Result<()> {
    let stdin = io::stdin();
    let password =
        if stdin.is_terminal() { prompt_twice(rpassword::prompt_password)? } else { read_line(&mut stdin.lock())? };
    println!("{}", make_hash(&password)?);
    Ok(())
}

fn make_hash(password: &Secret<String>) -> Result<String> {
    ensure!(password.expose().chars().count() >= MIN_CHARS, "the password must have at least {MIN_CHARS} characters");
    let mut salt = [0; 16];
    SystemEntropy.fill(&mut salt);
    Ok(PasswordHash::make(password.expose().as_bytes(), salt)?)
}

fn prompt_twice(mut ask: impl FnMut(&'static str) -> io::Result<String>) -> Result<Secret<String>> {
    let password = Secret::new(ask("Password: ")?);
    let again = Secret::new(ask("Repeat the password: ")?);
    ensure!(password == again, "the passwords do not match");
    Ok(password)
}

/// Reads a line without the line break. Spaces are kept, as they belong to the password.
fn read_line(input: &mut impl BufRead) -> io::Result<Secret<String>> {
    let mut typed = String::new();
    input.read_line(&mut typed)?;
    let length = typed.trim_end_matches(['\r', '\n']).len();
    typed.truncate(length);
    Ok(Secret::new(typed))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn password_is_hashed_as_typed_without_the_end_of_its_line() {
        let typed = read_line(&mut " correct horse battery \r\n".as_bytes()).expect("a line");
        let hash = PasswordHash::parse(&make_hash(&typed).expect("a hash")).expect("a hash");
        assert!(hash.matches(b" correct horse battery "));
        assert!(
            matches!(make_hash(&Secret::new("fourteen chars".to_owned())), Err(error) if error.to_string().contains("at least 15"))
        );
    }

    #[test]
    fn two_different_passwords_are_refused() {
        let ask = |first: &str, second: &str| {
            let mut typed = [second.to_owned(), first.to_owned()].to_vec();
            prompt_twice(|_| typed.pop().ok_or_else(|| io::ErrorKind::UnexpectedEof.into()))
        };
        assert_eq!(ask("correct horse", "correct horse").expect("the same").expose(), "correct horse");
        assert!(
            matches!(ask("correct horse", "corect horse"), Err(error) if error.to_string().contains("do not match"))
        );
    }
}
