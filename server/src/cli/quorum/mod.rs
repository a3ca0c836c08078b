//! `postern quorum …`: splits secrets and creates codes on a custodian's machine, which has no configuration. The commands
//! use the JSON routes of a portal. `deal --offline` needs no portal.
//!
//! Secrets are read from files, standard input or a prompt, never from arguments, which other users of a machine can see.

mod args;
mod commands;
mod deal;
mod drill;
mod files;
mod portal;

use std::io;
use std::path::PathBuf;

use postern_app::quorum::{QuorumRefusal, ShareFlaw};
use serde_json::{Value, json};

use crate::config::{Config, ConfigErrors, ConfigSources, PublicOrigin};
pub use args::QuorumArgs;
use args::QuorumCommand;
use portal::PortalClient;

/// What a command prints.
struct Report {
    json: Value,
    text: String,
}

/// Error returned by a command of a custodian.
#[derive(Debug, thiserror::Error)]
pub enum CustodianError {
    #[error("{detail}")]
    Refused {
        /// The `type` of the problem document.
        kind: String,
        detail: String,
    },
    #[error(transparent)]
    RefusedOffline(#[from] QuorumRefusal),
    #[error("the portal at {origin} {why}; --portal names another one")]
    NoAnswer { origin: PublicOrigin, why: String },
    #[error("--portal: {0}")]
    InvalidPortal(String),
    #[error(transparent)]
    InvalidOrigin(#[from] ConfigErrors),
    #[error("{0:?} is neither an id nor a link")]
    InvalidSession(String),
    #[error("this link leads to another portal than {0}; if you trust it, name it with --portal")]
    OtherPortal(PublicOrigin),
    #[error("this share belongs to another group")]
    OtherGroup,
    #[error(transparent)]
    InvalidShare(#[from] ShareFlaw),
    #[error("the file of the recipients has no key")]
    NoRecipients,
    #[error("{path}: {error}", path = .0.display(), error = .1)]
    File(PathBuf, io::Error),
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl CustodianError {
    fn json(&self) -> Value {
        match self {
            Self::Refused { kind, detail } => json!({ "error": detail, "type": kind }),
            other => json!({ "error": other.to_string() }),
        }
    }
}

/// Runs a command and prints its result.
pub fn run(args: &QuorumArgs, given: &ConfigSources) -> Result<(), CustodianError> {
    let done = act(args, given);
    match &done {
        Ok(Report { json, .. }) if args.json => println!("{json}"),
        Ok(Report { text, .. }) => println!("{text}"),
        Err(error) if args.json => println!("{}", error.json()),
        Err(_) => {}
    }
    done.map(drop)
}

fn act(args: &QuorumArgs, given: &ConfigSources) -> Result<Report, CustodianError> {
    if let QuorumCommand::Deal(deal) = &args.command
        && deal.offline
        && !deal.drill
    {
        return deal::offline(deal, None);
    }
    let portal = PortalClient::new(origin(args.portal.as_deref(), given)?)?;
    match &args.command {
        QuorumCommand::Deal(deal) if deal.offline => deal::offline(deal, Some(&portal)),
        QuorumCommand::Deal(deal) => deal::by_portal(deal, &portal),
        QuorumCommand::Ask(ask) => commands::ask(ask, &portal),
        QuorumCommand::Join(join) => commands::join(join, &portal),
        QuorumCommand::Code(requester) => commands::code(requester, &portal),
        QuorumCommand::Status { session } => commands::status(session, &portal),
        QuorumCommand::End(requester) => commands::end(requester, &portal),
        QuorumCommand::Drill(command) => drill::run(command, &portal),
    }
}

/// Returns the portal to ask: that of `--portal`, or of a URL in `--address`, else the public origin of the settings.
fn origin(named: Option<&str>, given: &ConfigSources) -> Result<PublicOrigin, CustodianError> {
    let address = given.flags.iter().find(|(name, value)| *name == "address" && value.contains("://"));
    match named.or(address.map(|(_, url)| url.as_str())) {
        Some(url) => PublicOrigin::parse(url).map_err(CustodianError::InvalidPortal),
        None => Ok(Config::public_origin(given)?),
    }
}
