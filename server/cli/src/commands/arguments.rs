//! The arguments that several commands share.

use clap::Args;
use serde::{Deserialize, Serialize};

#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Account {
    /// An email address, a user name or an id. A former address works only to show, disable or delete the account
    #[arg(id = "account", value_name = "ACCOUNT", allow_hyphen_values = true)]
    pub name: String,
}

/// The target of a command that cannot be undone, which asks for confirmation.
#[derive(Debug, Args, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Confirmed<T: Args> {
    #[command(flatten)]
    pub target: T,
    /// Skips the confirmation prompt
    #[arg(long)]
    #[serde(skip)]
    pub yes: bool,
}
