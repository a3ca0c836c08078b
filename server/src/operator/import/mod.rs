//! `postern clients import`: reads the users of a client from files, and sends them to the portal in batches.

mod report;
mod serverless_mfa;
mod source;

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use postern_app::Services;
use postern_app::clients::PortableUser;

use self::source::Source;
use super::export::ClientPair;
use super::request::{Reply, Request};
use super::{CommandError, join, send};
use crate::config::Config;

/// The maximum number of users in a batch.
const MAX_USERS: usize = 500;

/// The length of a batch in bytes from which no more users are added. One user has at most some 100 KiB.
const ENOUGH: usize = 256 << 10;

#[derive(Debug, Args)]
pub struct ImportArgs {
    #[command(flatten)]
    pair: ClientPair,
    /// The domain that security keys belong to, which serverless-mfa-api-go does not store: x-mfa-RPID
    #[arg(long, value_name = "DOMAIN")]
    rp_id: Option<String>,
    /// Reads and checks everything, and writes nothing
    #[arg(long)]
    dry_run: bool,
    /// Exports of the DynamoDB tables, or one of `postern clients export`; they may be compressed with gzip
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
}

/// Imports users and prints what was done. Users who exist already are left as they are, so an interrupted import can
/// be repeated.
pub async fn import<E: From<CommandError>>(
    config: &Config,
    args: ImportArgs,
    json: bool,
    open_portal: impl AsyncFn(&Config) -> Result<Arc<Services>, E>,
) -> Result<(), E> {
    let ImportArgs { pair, rp_id, dry_run, files } = args;
    let secret = pair.secret()?;
    let Source { client, users, mut report } = Source::read(&files, &pair.api_key, &secret, rp_id.as_deref())?;
    let (total, mut sent) = (users.len(), 0);
    for users in batches(users) {
        sent += users.len();
        let request = Request::ImportClient {
            key: pair.api_key.clone(),
            secret: secret.clone(),
            client: client.clone(),
            users,
            dry_run,
        };
        match join(send(config, request, &open_portal).await?).await {
            Some(Reply::Imported(done)) => report.done += done,
            Some(Reply::NotDone(why)) => {
                let hint = if client.is_none() { "; the files do not describe the API key either" } else { "" };
                return Err(CommandError::Refused(format!("{why}{hint}")).into());
            }
            _ => return Err(CommandError::Refused("no answer".to_owned()).into()),
        }
        eprintln!("{sent} of {total} users");
    }
    if json {
        println!("{}", report.json(dry_run));
    } else {
        print!("{}", report.text(dry_run));
    }
    Ok(())
}

/// Divides users into batches, at least one.
fn batches(users: Vec<PortableUser>) -> Vec<Vec<PortableUser>> {
    let (mut batches, mut length) = (vec![Vec::new()], 0);
    for user in users {
        // Without an error, since users were just read from JSON.
        let user_length = serde_json::to_vec(&user).map_or(0, |json| json.len());
        match batches.last_mut() {
            Some(batch) if batch.len() < MAX_USERS && length < ENOUGH => batch.push(user),
            _ => {
                batches.push(vec![user]);
                length = 0;
            }
        }
        length += user_length;
    }
    batches
}
