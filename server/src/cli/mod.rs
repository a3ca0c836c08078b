//! The command line. A new command is a variant of [`Command`]; a new setting gets its flag from [`SETTINGS`].

pub mod check;
pub mod dev_cert;
pub mod doctor;
pub mod health_check;
pub mod operator;
pub mod password;
pub mod quorum;
mod reference;
pub mod restore;
pub mod serve;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Arg, ArgMatches, Args, FromArgMatches, Parser, Subcommand};
use clap_complete::Shell;
use postern_core::model::{Language, MailAddress};

use crate::cli::dev_cert::DevCertArgs;
use crate::cli::doctor::DoctorArgs;
use crate::cli::quorum::QuorumArgs;
use crate::cli::restore::RestoreArgs;
use crate::config::{ConfigSources, DEFAULT_FILE, FILE_VARIABLE, SETTINGS, Secrecy, Setting, VERSION};

use operator::{AccountsArgs, ClientsArgs};
pub use reference::{print_completions, write_manual};

#[derive(Parser)]
#[command(
    name = "postern",
    version = VERSION,
    about = "A self-hosted portal for multi-factor authentication.",
    after_help = after_help()
)]
struct CommandLine {
    #[arg(
        long,
        value_name = "FILE",
        global = true,
        help = format!("Settings file; else {FILE_VARIABLE}, else {DEFAULT_FILE} if it is here")
    )]
    config: Option<PathBuf>,
    #[command(flatten)]
    settings: SettingFlags,
    #[command(subcommand)]
    command: Option<Command>,
}

/// The commands of the program.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Runs the portal (the default command)
    Serve,
    /// Checks the configuration and prints the settings in effect, without secrets
    CheckConfig {
        /// Also connects to the store and the mail server
        #[arg(long)]
        connect: bool,
    },
    /// Examines the installation and says what to change
    Doctor(DoctorArgs),
    /// Sends a test email
    #[command(alias = "send-test-letter")]
    SendTestEmail {
        /// The recipient's email address
        #[arg(value_name = "ADDRESS")]
        to: MailAddress,
        #[command(flatten)]
        email: EmailArgs,
    },
    /// Shows and deletes accounts, invites people, and unblocks those who are locked out
    Accounts(AccountsArgs),
    /// Shows, disables, deletes, imports and exports API keys
    Clients(ClientsArgs),
    /// Splits an authenticator key among custodians, and creates codes with enough of them
    Quorum(QuorumArgs),
    /// Saves everything in the store to a file, while the portal runs
    Backup {
        /// A new file, or a folder, in which the file gets a name with the time
        #[arg(value_name = "FILE | FOLDER")]
        target: PathBuf,
        /// Marks the store as moved, so that no portal opens it any more. Stop the portal before
        #[arg(long = "move")]
        moves: bool,
    },
    /// Restores a backup and its journal, while the portal does not run
    Restore(RestoreArgs),
    /// Seals all records with the newest master key, while the portal runs
    RotateKeys {
        /// Lets you remove the older keys at once, after a leak. Their sessions and emailed links stop working
        #[arg(long)]
        drop_old: bool,
        /// Prints JSON
        #[arg(long)]
        json: bool,
    },
    /// Prints the value of admin.password_hash for a password, which is typed or read from standard input
    HashPassword,
    /// Asks the running portal whether it is alive
    Health,
    /// Makes a certificate for development
    DevCert(DevCertArgs),
    /// Writes the manual pages
    Man {
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
    },
    /// Prints the completions of a shell
    Completions {
        #[arg(value_name = "SHELL")]
        shell: Shell,
    },
}

/// The options of a command that sends an email.
#[derive(Debug, Args)]
pub struct EmailArgs {
    /// The language of the email: en or de
    #[arg(long, value_name = "LANGUAGE", default_value = "en")]
    pub language: Language,
}

/// A parsed command line: the command, and the sources of its configuration.
pub struct Invocation {
    pub command: Command,
    pub given: ConfigSources,
}

/// Parses a command line, which begins with the program name. `--help` and `--version` are returned as errors too;
/// [`clap::Error::exit`] prints them, and exits with status 2 for invalid usage.
pub fn parse(args: impl IntoIterator<Item = impl Into<OsString> + Clone>) -> Result<Invocation, clap::Error> {
    let CommandLine { config, settings: SettingFlags(flags), command } = CommandLine::try_parse_from(args)?;
    let command = command.unwrap_or(Command::Serve);
    Ok(Invocation { command, given: ConfigSources::from_process(config, flags) })
}

/// The settings that were given as flags, by name. Flags are accepted before and after the command.
struct SettingFlags(Vec<(&'static str, String)>);

impl Args for SettingFlags {
    fn augment_args(command: clap::Command) -> clap::Command {
        command.args(SETTINGS.iter().filter_map(flag))
    }

    fn augment_args_for_update(command: clap::Command) -> clap::Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for SettingFlags {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let with_flag = SETTINGS.iter().filter(|setting| setting.flag().is_some());
        let given =
            with_flag.filter_map(|setting| Some((setting.name, matches.get_one::<String>(setting.name)?.clone())));
        Ok(Self(given.collect()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

/// Returns the flag of a setting, or `None` for secrets, which must not appear on a command line.
fn flag(setting: &'static Setting) -> Option<Arg> {
    let default = setting.default.map_or(String::new(), |default| format!(" [default: {default}]"));
    let caution = match setting.secrecy {
        Secrecy::Open | Secrecy::Is => "",
        Secrecy::MayHold => ". With a password in it use the environment: command lines are public",
    };
    Some(
        Arg::new(setting.name)
            .long(setting.flag()?)
            .aliases(setting.alias_flag())
            .value_name("VALUE")
            .global(true)
            .help_heading("Settings")
            .help(format!("{}{caution}{default}", setting.help.replace('`', ""))),
    )
}

fn after_help() -> String {
    let variables = SETTINGS.iter().map(|setting| {
        let secret =
            if setting.secrecy == Secrecy::Is { format!("  {}", setting.help.replace('`', "")) } else { String::new() };
        format!("  {}{secret}", setting.variable())
    });
    let list = variables.collect::<Vec<_>>().join("\n");
    format!(
        "Flags override the environment, which overrides the settings file, which overrides the defaults. In the file a \
         setting has the name of its flag, with the section before the dot: `smtp.url` is `url` under [smtp].\n\nEnvironment:\n{list}"
    )
}
