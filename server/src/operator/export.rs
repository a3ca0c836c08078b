//! `postern clients export`: prints the users of a client, as one JSON object a line.

use std::io::{self, Write as _};
use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use postern_app::Services;
use postern_core::model::typed_text::token_chars;
use postern_core::model::{ApiKey, ApiSecret, Secret};

use super::CommandError;
use super::request::{Reply, Request};
use crate::config::Config;

/// An API key and the file with its secret.
#[derive(Debug, Args)]
pub struct ClientPair {
    /// The API key
    #[arg(long, value_name = "KEY")]
    pub api_key: ApiKey,
    /// A file with the API secret and nothing else
    #[arg(long, value_name = "FILE")]
    secret_file: PathBuf,
}

impl ClientPair {
    /// Reads the API secret.
    pub fn secret(&self) -> Result<Secret<String>, CommandError> {
        let unreadable = |why: &str| CommandError::Refused(format!("{}: {why}", self.secret_file.display()));
        let text = std::fs::read_to_string(&self.secret_file).map(Secret::new);
        let text = text.map_err(|error| unreadable(&error.to_string()))?;
        let secret = Secret::new(token_chars(text.expose()).collect::<String>());
        let is_secret = secret.expose().parse::<ApiSecret>().is_ok();
        if is_secret { Ok(secret) } else { Err(unreadable("it contains no API secret")) }
    }
}

/// Prints a client and its users. They are complete only if the command succeeds.
pub async fn export<E: From<CommandError>>(
    config: &Config,
    pair: &ClientPair,
    open_portal: impl AsyncFnOnce(&Config) -> Result<Arc<Services>, E>,
) -> Result<(), E> {
    let request = Request::ExportClient { key: pair.api_key.clone(), secret: pair.secret()? };
    let mut replies = super::send(config, request, open_portal).await?;
    let mut out = io::stdout().lock();
    loop {
        match replies.recv().await {
            Some(reply @ Reply::Client(_)) => writeln!(out, "{}", reply.json()).map_err(CommandError::Io)?,
            Some(Reply::Users(users)) => {
                for user in users {
                    serde_json::to_writer(&mut out, &user).map_err(io::Error::from).map_err(CommandError::Io)?;
                    writeln!(out).map_err(CommandError::Io)?;
                }
            }
            Some(Reply::Done) => return Ok(out.flush().map_err(CommandError::Io)?),
            Some(Reply::NotDone(why)) => return Err(CommandError::Refused(why).into()),
            _ => return Err(CommandError::Refused("the export was not completed".to_owned()).into()),
        }
    }
}
