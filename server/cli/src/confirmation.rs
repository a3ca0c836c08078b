//! Asks before a command that cannot be undone.

use std::io::BufRead;

use anyhow::{Result, bail, ensure};
use postern_core::model::EmailAddress;

use crate::launch;

pub struct Confirmation {
    /// Says what the command will destroy, and which reversible command could be used instead.
    pub warning: String,
    /// The name of the account or other target, which the operator must type again to confirm.
    pub target: String,
}

impl Confirmation {
    pub fn ask(&self, terminal: Option<impl BufRead>) -> Result<()> {
        eprintln!("{}", self.warning);
        launch::explain_commands_in(&self.warning);
        let Some(mut terminal) = terminal else {
            bail!("this cannot be undone: add --yes to confirm, or run the command in a terminal")
        };

        eprint!("This cannot be undone. To confirm, type {}: ", self.target);
        let mut input = String::new();
        terminal.read_line(&mut input)?;
        ensure!(normalize(input.trim()) == normalize(&self.target), "that does not match; nothing was changed");
        Ok(())
    }
}

fn normalize(name: &str) -> String {
    name.parse::<EmailAddress>().map_or_else(|_| name.to_lowercase(), |address| address.normalized())
}
