//! The arguments of `postern quorum …`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use postern_identity::settings::parse::from_str;

use crate::examples;

#[derive(Debug, Args)]
#[command(arg_required_else_help = false)]
pub struct QuorumArgs {
    #[command(subcommand)]
    pub(super) command: QuorumCommand,
    /// The portal's URL [default: the public origin]
    #[arg(long, value_name = "URL", global = true)]
    pub(super) portal: Option<String>,
    /// Prints the result as JSON
    #[arg(long, global = true)]
    pub(super) json: bool,
}

#[derive(Debug, Subcommand)]
pub(super) enum QuorumCommand {
    /// Splits a TOTP secret into shares
    #[command(after_help = examples(&["quorum deal --shares 5 --threshold 3 --out shares"]))]
    Deal(DealArgs),
    /// Requests a code: starts a session with your share, which the other custodians then join
    #[command(after_help = examples(&["quorum ask --share-file my.share --private-file session.key"]))]
    Ask(AskArgs),
    /// Submits your share to another custodian's session
    #[command(after_help = examples(&["quorum join $SESSION --share-file my.share"]))]
    Join(JoinArgs),
    /// Generates a code, once enough custodians have joined your session
    #[command(after_help = examples(&["quorum code $SESSION --private-file session.key"]))]
    Code(RequesterArgs),
    /// Shows how many custodians have joined a session
    #[command(after_help = examples(&["quorum status $SESSION"]))]
    Status(SessionArg),
    /// Ends your session, and deletes the shares that were submitted to it
    #[command(after_help = examples(&["quorum end $SESSION --private-file session.key"]))]
    End(RequesterArgs),
    /// Runs drills, in which the custodians prove that they still have their shares
    #[command(subcommand)]
    #[command(after_help = examples(&["quorum drill status $DRILL"]))]
    Drill(DrillCommand),
}

#[derive(Debug, Subcommand)]
pub(super) enum DrillCommand {
    /// Proves that you still have your share. The share does not leave this machine
    #[command(after_help = examples(&["quorum drill answer $DRILL --share-file my.share"]))]
    Answer {
        #[command(flatten)]
        drill: DrillArg,
        /// File with your share [default: prompt or standard input]
        #[arg(long, value_name = "FILE")]
        share_file: Option<PathBuf>,
    },
    /// Starts a new drill, which all custodians have to answer
    #[command(after_help = examples(&["quorum drill start $DRILL"]))]
    Start(DrillArg),
    /// Shows which custodians have answered the current drill
    #[command(after_help = examples(&["quorum drill status $DRILL"]))]
    Status(DrillArg),
    /// Deletes the drill with its names and answers. You cannot run drills for these shares afterwards
    #[command(after_help = examples(&["quorum drill delete $DRILL --share-file my.share"]))]
    Delete {
        #[command(flatten)]
        drill: DrillArg,
        /// File with your share, unless the shares were replaced [default: prompt or standard input]
        #[arg(long, value_name = "FILE")]
        share_file: Option<PathBuf>,
    },
}

#[derive(Debug, Args)]
pub(super) struct SessionArg {
    /// The session ID or link
    #[arg(value_name = "SESSION", allow_hyphen_values = true)]
    pub id: String,
}

#[derive(Debug, Args)]
pub(super) struct DrillArg {
    /// The drill ID or link
    #[arg(value_name = "DRILL", allow_hyphen_values = true)]
    pub id: String,
}

#[derive(Debug, Args)]
pub(super) struct DealArgs {
    /// The number of shares to create, 2 or more
    #[arg(long, value_name = "NUMBER", value_parser = from_str::<u64>("a number such as 5"))]
    pub shares: u64,
    /// The number of shares needed to generate a code, 2 or more
    #[arg(long, value_name = "NUMBER", value_parser = from_str::<u64>("a number such as 3"))]
    pub threshold: u64,
    /// What the secret is for. This text is included in every share, and recorded in the audit log
    #[arg(long, value_name = "TEXT")]
    pub purpose: Option<String>,
    /// File with the TOTP secret, in base32 or as an otpauth:// link [default: prompt or standard input]
    #[arg(long, value_name = "FILE")]
    pub secret_file: Option<PathBuf>,
    /// File with the custodians' public keys, one per line and one for each share. Each share is then encrypted so that
    /// only its custodian can read it
    #[arg(long, value_name = "FILE")]
    pub recipients: Option<PathBuf>,
    /// Writes each share to a file in this folder instead of printing it
    #[arg(long, value_name = "FOLDER")]
    pub out: Option<PathBuf>,
    /// Splits the secret on this machine, without sending it to a portal
    #[arg(long)]
    pub offline: bool,
    /// Also sets up drills, in which the custodians prove that they still have their shares. For this, the portal
    /// stores a public key for each share
    #[arg(long)]
    pub drill: bool,
}

#[derive(Debug, Args)]
pub(super) struct AskArgs {
    /// File with your share [default: prompt or standard input]
    #[arg(long, value_name = "FILE")]
    pub share_file: Option<PathBuf>,
    /// Why you need a code. The other custodians see this reason on the session's page, and the audit log records it
    #[arg(long, value_name = "TEXT")]
    pub reason: Option<String>,
    /// How long the session lasts, 60 to 86400 seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 3600)]
    #[arg(value_parser = from_str::<u64>("a number of seconds such as 600"))]
    pub ttl: u64,
    /// Writes the session's private key to this new file instead of printing it
    #[arg(long, value_name = "FILE")]
    pub private_file: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(super) struct JoinArgs {
    #[command(flatten)]
    pub session: SessionArg,
    /// File with your share [default: prompt or standard input]
    #[arg(long, value_name = "FILE")]
    pub share_file: Option<PathBuf>,
}

/// The arguments of commands that need the private key of a session.
#[derive(Debug, Args)]
pub(super) struct RequesterArgs {
    #[command(flatten)]
    pub session: SessionArg,
    /// File with the session's private key [default: prompt or standard input]
    #[arg(long, value_name = "FILE")]
    pub private_file: Option<PathBuf>,
}
