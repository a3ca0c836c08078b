//! The arguments of `postern quorum …`.

use std::path::PathBuf;

use clap::{Args, Subcommand};

#[derive(Debug, Args)]
#[command(arg_required_else_help = false)]
pub struct QuorumArgs {
    #[command(subcommand)]
    pub(super) command: QuorumCommand,
    /// The address of the portal, with https:// [default: the public origin]
    #[arg(long, value_name = "URL", global = true)]
    pub(super) portal: Option<String>,
    /// Prints JSON
    #[arg(long, global = true)]
    pub(super) json: bool,
}

#[derive(Debug, Subcommand)]
pub(super) enum QuorumCommand {
    /// Splits an authenticator key into shares
    Deal(DealArgs),
    /// Starts a session with your share, to get codes
    Ask(AskArgs),
    /// Submits your share to the session of another custodian
    Join(JoinArgs),
    /// Creates a code in your session, when enough custodians have joined
    Code(RequesterArgs),
    /// Shows how many custodians have joined a session
    Status {
        /// The id of the session, or its link
        #[arg(allow_hyphen_values = true)]
        session: String,
    },
    /// Ends your session and deletes its shares
    End(RequesterArgs),
    /// Shows that the custodians of a group still have their shares
    #[command(subcommand)]
    Drill(DrillCommand),
}

#[derive(Debug, Subcommand)]
pub(super) enum DrillCommand {
    /// Answers a drill with your share, which does not leave this machine
    Answer {
        /// The id of the drill, or its link
        #[arg(allow_hyphen_values = true)]
        drill: String,
        /// File with your share. Else it is typed, or read from standard input
        #[arg(long, value_name = "FILE")]
        share_file: Option<PathBuf>,
    },
    /// Starts a new drill, which all custodians have to answer
    Start {
        /// The id of the drill, or its link
        #[arg(allow_hyphen_values = true)]
        drill: String,
    },
    /// Shows who has answered
    Status {
        /// The id of the drill, or its link
        #[arg(allow_hyphen_values = true)]
        drill: String,
    },
}

#[derive(Debug, Args)]
pub(super) struct DealArgs {
    /// The number of shares, 2 or more
    #[arg(long, value_name = "NUMBER")]
    pub shares: u64,
    /// The number of shares that create a code together, 2 or more
    #[arg(long, value_name = "NUMBER")]
    pub threshold: u64,
    /// File with the key in base32 or an otpauth:// link. Else it is typed, or read from standard input
    #[arg(long, value_name = "FILE")]
    pub secret_file: Option<PathBuf>,
    /// File with a public key for each share, one per line. Each share is encrypted for its custodian
    #[arg(long, value_name = "FILE")]
    pub recipients: Option<PathBuf>,
    /// Writes each share to a file in this folder instead of printing it
    #[arg(long, value_name = "FOLDER")]
    pub out: Option<PathBuf>,
    /// Splits the key on this machine, without a portal
    #[arg(long)]
    pub offline: bool,
    /// Also sets up drills for the custodians. The portal then stores a public key for each share
    #[arg(long)]
    pub drill: bool,
}

#[derive(Debug, Args)]
pub(super) struct AskArgs {
    /// File with your share. Else it is typed, or read from standard input
    #[arg(long, value_name = "FILE")]
    pub share_file: Option<PathBuf>,
    /// How long the session lasts, 60 to 86400 seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 3600)]
    pub ttl: u64,
    /// New file for the private key of the session, which is printed otherwise
    #[arg(long, value_name = "FILE")]
    pub private_file: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(super) struct JoinArgs {
    /// The id of the session, or its link
    #[arg(allow_hyphen_values = true)]
    pub session: String,
    /// File with your share. Else it is typed, or read from standard input
    #[arg(long, value_name = "FILE")]
    pub share_file: Option<PathBuf>,
}

/// The arguments of commands that need the private key of a session.
#[derive(Debug, Args)]
pub(super) struct RequesterArgs {
    /// The id of the session, or its link
    #[arg(allow_hyphen_values = true)]
    pub session: String,
    /// File with the private key of the session. Else it is typed, or read from standard input
    #[arg(long, value_name = "FILE")]
    pub private_file: Option<PathBuf>,
}
