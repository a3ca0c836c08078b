//! The `postern` command line. To add a command, add a variant to `Command`, and list it in the module `help`. The
//! flags for settings are generated from [`SETTINGS`].
//!
//! Any function that uses the store fails if the store is unavailable. The `# Errors` sections do not repeat this.
//!
//! This crate may use the adapters in `server/`, and the services of `postern-admin`, `postern-backup`,
//! `postern-mfa-api`, `postern-quorum` and the crates below them. Only the module `organisation` may also use the
//! organisation's crates. Commands reach the assembled portal through [`Portal`], so that this crate does not depend on
//! the console, the vault or the demo.
//!
//! Tests are beside the code, and in `server/tests/integration/cli`.

mod arguments;
mod check;
mod check_config;
mod commands;
mod confirmation;
mod departure;
mod dev_cert;
mod doctor;
mod health;
mod help;
mod init;
mod inspection;
pub mod launch;
mod local_portal;
#[cfg_attr(not(feature = "organisation"), path = "no_organisation.rs")]
mod organisation;
mod output;
mod password;
mod portal;
mod ports;
mod progress;
mod quorum;
mod reply;
mod restore;
mod safety_copy;
mod scratch;
mod service;
mod startup;
mod text;
mod upgrade;

use std::ffi::OsString;
use std::io::{self, IsTerminal as _};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, anyhow};
use clap::{Arg, Args, CommandFactory as _, FromArgMatches as _, Parser, Subcommand};
use clap_complete::Shell;
use postern_config::{Config, ConfigSources, DEFAULT_FILE, FILE_VARIABLE, SETTINGS, Secrecy, Setting};
use postern_core::model::{EmailAddress, Language, UserId};
use postern_core::port::Clock as _;
use postern_identity::settings::parse::from_str;
use postern_platform::telemetry::{Logger, format_error_chain};
use postern_platform::{SystemClock, SystemEntropy, process};

use self::output::outln;
use arguments::CommandArgs;
pub use commands::listen_for_commands;
use commands::{AccountsSubcommand, ApiKeysSubcommand, AuditCommand, InvitationsCommand, MailCommand, Request};
use dev_cert::DevCertArgs;
use doctor::DoctorArgs;
use init::InitArgs;
pub use inspection::inspect;
pub use organisation::OrganisationServices;
pub use portal::{CommandServices, Portal};
pub use ports::{explain_open_error, listen};
use quorum::QuorumArgs;
use restore::RestoreArgs;
pub use startup::{announce_empty_store, startup_summary};
pub use upgrade::open_at_start;

/// The version of Postern, including the commit in a release build.
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), env!("BUILD_COMMIT"));

/// The settings that `postern demo --help` lists, each with a help text that is specific to the demo.
const DEMO_FLAGS: [(&str, &str); 3] = [
    ("address", "IP address and port to listen on [default: 127.0.0.1:3000]"),
    ("public_origin", "Where browsers reach the demo, such as the URL of a tunnel"),
    ("data_dir", "Directory for the demo's data [default: data, or demo-data beside a postern.toml]"),
];

#[derive(Parser)]
#[command(
    name = "postern",
    version = VERSION,
    about = "A self-hosted portal for multi-factor authentication.",
    after_help = examples(&["serve --port 8080"])
        + "\n\nEvery command accepts the settings that `postern serve --help` lists."
)]
struct CommandLine {
    #[arg(
        long,
        value_name = "FILE",
        global = true,
        help = format!("Config file [env: {FILE_VARIABLE}] [default: {DEFAULT_FILE}]")
    )]
    config: Option<PathBuf>,
    // `--port` is also accepted before any subcommand, because plain `postern` runs `serve`.
    #[arg(long, hide = true, value_parser = parse_port)]
    port: Option<u16>,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Default, Args)]
struct ServeArgs {
    /// The port to listen on. It replaces the port in the setting `address`
    #[arg(long, value_parser = parse_port)]
    port: Option<u16>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs the portal (the default command)
    Serve(ServeArgs),
    /// Runs the demo (others need a secret link to open it)
    #[command(after_help = examples(&["demo --address 0.0.0.0:3000", "demo --public-origin https://tunnel.example.org"]))]
    Demo(ServeArgs),
    /// Sets up a new portal's configuration and master key
    #[command(after_help = init::after_help())]
    Init(InitArgs),
    /// Validates the configuration and prints the effective settings
    #[command(after_help = examples(&["check-config --connect"]))]
    CheckConfig {
        /// Also tests the connections to the store and the mail server
        #[arg(long)]
        connect: bool,
    },
    /// Diagnoses the installation and suggests fixes
    #[command(after_help = examples(&["doctor --from-proxy --ntp pool.ntp.org"]))]
    Doctor(DoctorArgs),
    /// Sends a test email
    #[command(after_help = examples(&["send-test-email ada@example.org"]))]
    SendTestEmail {
        /// The recipient's email address
        #[arg(value_name = "ADDRESS")]
        to: EmailAddress,
        /// The language of the email, such as en or de
        #[arg(long, default_value = "en")]
        language: Language,
    },
    /// Invites people, and manages their accounts
    #[command(after_help = examples(&["accounts why ada@example.org"]))]
    Accounts(CommandArgs<AccountsSubcommand>),
    /// Lists, resends and revokes invitations
    #[command(after_help = examples(&["invitations list"]))]
    Invitations(CommandArgs<InvitationsCommand>),
    /// Shows the emails that a portal without a mail server holds
    #[command(after_help = examples(&["mail show ada@example.org"]))]
    Mail(CommandArgs<MailCommand>),
    #[command(flatten)]
    Organisation(organisation::Command),
    /// Exports and verifies the audit log
    #[command(after_help = examples(&["audit export --account ada"]))]
    Audit(CommandArgs<AuditCommand>),
    /// Manages MFA API keys, and imports or exports their users
    #[command(after_help = examples(&["api-keys create ops@shop.example"]))]
    ApiKeys(CommandArgs<ApiKeysSubcommand>),
    /// Splits a TOTP secret so that codes need several people
    #[command(after_help = examples(&["quorum deal --shares 5 --threshold 3"]))]
    Quorum(QuorumArgs),
    /// Backs up the store, even while the portal is running
    #[command(after_help = examples(&["backup /var/backups/postern"]))]
    Backup {
        /// The name of the new backup file, or a folder in which to create a file that is named after the current time
        #[arg(value_name = "FILE | FOLDER")]
        target: PathBuf,
        /// Makes the final backup before a move to another server or store, and marks this store as moved so that it
        /// can no longer be used. Stop the portal first
        #[arg(long = "move")]
        moves: bool,
    },
    /// Restores a backup and its journal, or makes a copy from them
    #[command(after_help = examples(&[
        "restore --check /var/backups/postern",
        "restore --copy-to /var/tmp/copy /var/backups/postern",
        "restore --replace /var/backups/postern",
    ]))]
    Restore(RestoreArgs),
    /// Accepts that the store has lost data, and carries on
    ///
    /// Use this command if Postern reports a data loss and you do not want to restore the missing data. It ends the
    /// alert, and lists the changes that you are giving up. Backups and journal files that contain those changes are
    /// moved to the folder `abandoned` in backup.dir. Nothing is deleted.
    #[command(after_help = examples(&["accept-loss"]))]
    AcceptLoss,
    /// Confirms that the clock is right, after downtime or a jump
    ///
    /// Postern deletes old data by a time of its own, which catches up with the clock only slowly, so that a wrong
    /// clock destroys nothing. This command sets that time to the clock. Use it if `doctor` reports that the two
    /// differ, and you have checked the clock.
    #[command(after_help = examples(&["accept-clock"]))]
    AcceptClock {
        /// Skips the confirmation prompt
        #[arg(long)]
        yes: bool,
    },
    /// Backs up the store, and migrates it to this version
    #[command(after_help = examples(&["upgrade"]))]
    Upgrade {
        /// Does not upload the backup to backup.bucket
        #[arg(long)]
        no_upload: bool,
        /// Prints the result as JSON
        #[arg(long)]
        json: bool,
    },
    /// Re-encrypts all records with the newest master key
    #[command(after_help = examples(&["rotate-keys"]))]
    RotateKeys {
        /// Retires the older master keys immediately, for example after a leak. Sessions and emailed links that depend
        /// on those keys stop working
        #[arg(long)]
        drop_old: bool,
        /// Prints the result as JSON
        #[arg(long)]
        json: bool,
    },
    /// Hashes a password for admin.password_hash
    #[command(after_help = examples(&["hash-password"]))]
    HashPassword,
    /// Checks that the portal is running
    #[command(after_help = examples(&["health"]))]
    Health,
    /// Creates a TLS certificate for development
    #[command(after_help = examples(&["dev-cert data/dev-cert --host postern.localhost"]))]
    DevCert(DevCertArgs),
    /// Generates man pages
    #[command(after_help = examples(&["man /usr/local/share/man/man1"]))]
    Man {
        /// The folder in which to write the man pages
        folder: PathBuf,
    },
    /// Prints shell completions
    #[command(after_help = examples(&["completions bash"]))]
    Completions {
        /// The shell for which to print completions
        shell: Shell,
    },
}

impl Command {
    /// Returns whether an operator needs this command to revoke access, either because it revokes access or because it
    /// looks up the IDs for that. Such commands run even if the configuration has mistakes, so that a typo never delays
    /// locking somebody out. All other commands need a valid configuration, because they may depend on any setting.
    const fn is_for_revocation(&self) -> bool {
        match self {
            Self::Accounts(args) => args.command.is_for_revocation(),
            Self::ApiKeys(args) => args.command.is_for_revocation(),
            Self::Invitations(args) => matches!(args.command, InvitationsCommand::List | InvitationsCommand::Revoke(_)),
            Self::Organisation(command) => command.is_for_revocation(),
            Self::RotateKeys { .. } => true,
            _ => false,
        }
    }
}

/// A parsed command line.
pub struct Invocation {
    command: Command,
    pub sources: ConfigSources,
}

/// Parses the process arguments and runs the selected command.
pub fn main(portal: &dyn Portal) -> ExitCode {
    // Disable core dumps before anything else, because any command may hold secrets in memory.
    if let Err(error) = process::disable_core_dumps() {
        eprintln!("postern: warning: cannot disable core dumps: {error}");
    }
    if let Err(error) = run(portal, parse(std::env::args_os()).unwrap_or_else(|error| error.exit())) {
        let message = format_error_chain(&*error);
        eprintln!("postern: {message}");
        launch::explain_commands_in(&message);
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn run(portal: &dyn Portal, Invocation { command, mut sources }: Invocation) -> Result<()> {
    if matches!(command, Command::Demo(_)) {
        sources.demo_token = Some(startup::new_demo_token(&SystemEntropy));
    }
    local_portal::select(&command, &mut sources)?;
    launch::init(&sources);

    // These commands work without a valid configuration.
    match command {
        Command::Quorum(args) => quorum::run(&args, &sources)?,
        Command::Init(args) => init::run(&args, &sources)?,
        Command::Organisation(command) if organisation::run_without_config(&command) => {}
        Command::Health => health::run(&sources)?,
        Command::HashPassword => password::run()?,
        Command::DevCert(args) => dev_cert::run(&args)?,
        Command::Man { folder } => {
            std::fs::create_dir_all(&folder)?;
            clap_mangen::generate_to(definition(), folder)?;
        }
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut definition(), "postern", &mut script);
            output::print(String::from_utf8(script)?);
        }
        command => {
            let serves = matches!(command, Command::Serve(_) | Command::Demo(_));
            if !serves {
                service::warn_if_settings_are_unused(&sources);
            }
            let config = load_config(&command, &sources)?;

            // Only the server logs to stdout; other commands use it for their output.
            let (logger, _flush) = if serves {
                Logger::install(&config.log, config.log_format, io::stdout(), io::stdout().is_terminal())?
            } else {
                Logger::install(&config.log, config.log_format, progress::Stderr, io::stderr().is_terminal())?
            };
            if serves {
                postern_platform::telemetry::log_panics();
            }
            postern_store::install_panic_hook();

            for warning in Config::warnings(&sources) {
                tracing::warn!("{warning}");
            }
            for path in config.exposed_secret_files() {
                tracing::warn!(path = %path.display(), "secret file is accessible to other users; chmod 600 it");
            }

            postern_platform::prepare_tls();
            tokio::runtime::Runtime::new()?.block_on(run_with_config(portal, command, &config, sources, logger))?;
        }
    }
    Ok(())
}

fn load_config(command: &Command, sources: &ConfigSources) -> Result<Config> {
    let errors = match Config::load(sources) {
        Ok(config) => return Ok(config),
        Err(errors) => errors,
    };

    if command.is_for_revocation()
        && let Some(config) = Config::load_for_revocation(sources)
    {
        eprintln!("postern: warning: going on despite {errors}");
        return Ok(config);
    }

    Err(match command {
        Command::CheckConfig { .. } => anyhow!("{errors}\nThe configuration is invalid."),
        _ => errors.into(),
    })
}

async fn run_with_config(
    portal: &dyn Portal,
    command: Command,
    config: &Config,
    sources: ConfigSources,
    logger: Logger,
) -> Result<()> {
    let send = |request, as_json| commands::run(portal, config, request, as_json);

    match command {
        Command::Serve(_) | Command::Demo(_) => portal.serve(config, sources, logger).await,
        Command::CheckConfig { connect } => check_config::run(config, connect).await,
        Command::Doctor(args) => doctor::run(portal, config, args).await,
        Command::SendTestEmail { to, language } => {
            let sending =
                postern_mail::send_test_email(config, to.clone(), language, SystemClock.now(), &SystemEntropy);
            progress::while_waiting(sending).await?;
            outln!("The mail server accepted an email to {to}.");
            Ok(())
        }
        Command::Accounts(args) => send(args.command.into(), args.json).await,
        Command::Invitations(args) => send(Request::Invitations(args.command), args.json).await,
        Command::Mail(args) => send(Request::Mail(args.command), args.json).await,
        Command::Organisation(command) => {
            organisation::run(command, config, &commands::for_organisation(portal, config)).await
        }
        Command::Audit(args) => send(Request::Audit(args.command), args.json).await,
        Command::ApiKeys(args) => commands::api_keys(portal, config, args).await,
        Command::Backup { target, moves } => commands::backup(portal, config, &target, moves).await,
        Command::Restore(args) => restore::restore(portal, config, &sources, args).await,
        Command::AcceptLoss => commands::run(portal, config, Request::AcceptLoss, false).await,
        Command::Upgrade { no_upload, json } => upgrade::run(portal, config, !no_upload, json).await,
        Command::AcceptClock { yes } => send(Request::AcceptClock { is_confirmed: yes }, false).await,
        Command::RotateKeys { drop_old, json } => send(Request::RotateKeys { drop_old }, json).await,
        Command::Init(_)
        | Command::Quorum(_)
        | Command::Health
        | Command::HashPassword
        | Command::DevCert(_)
        | Command::Man { .. }
        | Command::Completions { .. } => unreachable!("runs without a configuration"),
    }
}

/// Parses a command line, including the program name.
///
/// # Errors
///
/// Fails for invalid usage, and for `--help` and `--version`. [`clap::Error::exit`] handles all of them.
pub fn parse(args: impl IntoIterator<Item = impl Into<OsString>>) -> Result<Invocation, clap::Error> {
    let args: Vec<OsString> = args.into_iter().map(Into::into).collect();
    let needs_hyphen_values = args.iter().filter_map(|arg| arg.to_str()).any(is_id_with_leading_hyphen);
    let definition = if needs_hyphen_values { definition() } else { forbid_hyphen_values(definition()) };

    let matches = definition.try_get_matches_from(args).map_err(help::name_missing_feature)?;
    let CommandLine { config, port, command } = CommandLine::from_arg_matches(&matches)?;
    let command = command.unwrap_or_else(|| Command::Serve(ServeArgs::default()));
    let port = match &command {
        Command::Serve(args) | Command::Demo(args) => args.port.or(port),
        _ => port,
    };

    let names = SETTINGS.iter().filter(|setting| setting.flag().is_some()).map(|setting| setting.name.as_str());
    let flags = names.filter_map(|name| Some((name, matches.get_one::<String>(name)?.clone()))).collect();
    Ok(Invocation { command, sources: ConfigSources { port, ..ConfigSources::from_process(config, flags) } })
}

fn parse_port(text: &str) -> Result<u16, String> {
    from_str("a port such as 8080")(text)
}

/// Returns whether an argument is an ID that starts with `-`, as one random ID in 64 does. The argument is parsed as an
/// account's ID, but the IDs of factors, devices, quorum sessions and drills have the same format.
fn is_id_with_leading_hyphen(text: &str) -> bool {
    text.starts_with('-') && text.parse::<UserId>().is_ok()
}

/// Turns `allow_hyphen_values` off for every argument. It should be on only when an id needs it, because an argument
/// that allows hyphens would also accept a mistyped flag as its value.
fn forbid_hyphen_values(command: clap::Command) -> clap::Command {
    command.mut_args(|arg| arg.allow_hyphen_values(false)).mut_subcommands(forbid_hyphen_values)
}

/// Builds the clap command with a global flag per setting. Only `serve --help` lists them all.
fn definition() -> clap::Command {
    let flags = || SETTINGS.iter().filter_map(flag);
    let secrets = SETTINGS.iter().filter(|setting| setting.flag().is_none());
    let secrets: Vec<_> = secrets.map(|setting| format!("  {}  {}", setting.variable(), setting.help)).collect();
    let after_help = format!(
        "These secrets have no flag, so that other users cannot see them in the list of processes:\n\
         {}\n\
         \nFlags override the environment, which overrides the configuration file.",
        secrets.join("\n").replace('`', "")
    );

    let demo_flags = flags().filter_map(|flag| {
        let (_, help) = DEMO_FLAGS.iter().find(|(name, _)| flag.get_id() == name)?;
        Some(flag.help(*help))
    });

    // The demo needs its own help for `--config`, because it does not read `postern.toml` by default.
    let demo_config = Arg::new("config")
        .long("config")
        .value_name("FILE")
        .value_parser(clap::value_parser!(PathBuf))
        .global(true)
        .help(format!("Config file [env: {FILE_VARIABLE}]"));

    help::group_commands(CommandLine::command())
        .args(flags().map(|flag| flag.hide(true)))
        .mut_subcommand("serve", |serve| serve.args(flags()).after_help(after_help))
        .mut_subcommand("demo", |demo| demo.arg(demo_config).args(demo_flags))
}

/// Formats the end of a command's help. `lines` are command lines without the program name.
fn examples(lines: &[&str]) -> String {
    let heading = if lines.len() == 1 { "Example:" } else { "Examples:" };
    lines.iter().fold(heading.to_owned(), |text, line| text + "\n  postern " + line)
}

fn flag(setting: &'static Setting) -> Option<Arg> {
    let Setting { name, help, default, secrecy, .. } = setting;
    let caution = if *secrecy == Secrecy::Sensitive {
        " If the value contains a password, do not pass it as a flag, which other users of this machine can see."
    } else {
        ""
    };
    let default = default.map_or(String::new(), |default| format!(" [default: {default}]"));
    let help = format!("{}{caution} [key: {name}] [env: {}]{default}", help.replace('`', ""), setting.variable());
    Some(Arg::new(name).long(setting.flag()?).value_name("VALUE").global(true).help_heading("Settings").help(help))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCREEN_COLUMNS: usize = 80;

    /// Returns the name and the `--help` output of every command except `serve`, which lists all settings.
    fn helps(name: &str, command: &clap::Command) -> Vec<(String, String)> {
        let args = name.split(' ').chain(["--help"]);
        let help = definition().term_width(SCREEN_COLUMNS).try_get_matches_from(args).expect_err("help is an error");
        let subcommands = command.get_subcommands().filter(|subcommand| subcommand.get_name() != "serve");
        let nested = subcommands.flat_map(|subcommand| helps(&format!("{name} {}", subcommand.get_name()), subcommand));
        std::iter::once((name.to_owned(), help.to_string())).chain(nested).collect()
    }

    #[test]
    fn id_that_starts_with_a_hyphen_is_not_parsed_as_a_flag() {
        let lines = [
            "accounts show ID",
            "accounts delete --yes ID",
            "accounts list --search ID",
            "accounts remove-factor ID ID",
            "accounts sign-out-device ID ID",
            "accounts role grant ID auditor",
            "audit export --account ID",
            "hardware-tokens assign 987654321 ID",
            "quorum join ID",
            "quorum drill answer ID",
        ];

        for line in lines {
            for id in ["-08QHBLf-fI2jTKKTSGd4A", "--gvuuSpJpc3JhGBHG6bIw", "-hgvuuSpJpc3JhGBHG6bIw"] {
                let line = format!("postern {} --json", line.replace("ID", id));
                let invocation = parse(line.split(' ')).unwrap_or_else(|error| panic!("{line}: {error}"));
                let command = format!("{:?}", invocation.command);
                assert!(command.contains(id) && command.contains("json: true"), "{line}: {command}");
            }
        }
    }

    #[test]
    fn flag_is_not_parsed_as_an_account() {
        for (line, expected) in [
            ("accounts delete -y ada", "unexpected argument '-y'"),
            ("accounts why --account=ada@example.org", "unexpected argument '--account'"),
            ("accounts list --search --json", "a value is required for '--search"),
        ] {
            let error = parse(format!("postern {line}").split(' ')).err().expect("a usage error").to_string();
            assert!(error.contains(expected), "{line}: {error}");
        }
    }

    #[test]
    fn error_for_a_wrong_argument_shows_a_right_one() {
        for line in [
            "serve --port x",
            "accounts why ada --from x",
            "accounts remove-factor ada x",
            "api-keys suspend x",
            "apps update Wiki --fresh 60",
            "quorum ask --ttl 1h",
            "send-test-email ada@example.org --language x",
        ] {
            let error = parse(format!("postern {line}").split(' ')).err().expect("a usage error").to_string();
            assert!(error.contains("such as"), "{line}: {error}");
        }
    }

    #[test]
    fn help_lists_every_command_once_below_a_task() {
        let help = definition().render_help().to_string();

        assert!(help.contains("\nManage people:\n  accounts ") && help.contains("--config <FILE>"), "{help}");
        for command in definition().get_subcommands() {
            assert_eq!(help.matches(&format!("\n  {} ", command.get_name())).count(), 1, "{command}: {help}");
        }
    }

    #[test]
    fn every_help_fits_the_width_of_a_screen() {
        let helps = helps("postern", &definition());
        assert!(helps.iter().any(|(name, _)| name == "postern quorum drill answer"));
        for (_, help) in helps {
            let is_narrow = help.lines().all(|line| line.chars().count() <= SCREEN_COLUMNS);
            assert!(is_narrow, "{help}");
        }
    }

    #[test]
    fn every_help_has_a_valid_example_of_its_command() {
        for (name, help) in helps("postern", &definition()) {
            let (_, section) = help.split_once("\nExample").unwrap_or_else(|| panic!("no example: {help}"));
            let lines: Vec<_> = section.lines().skip(1).take_while(|line| !line.is_empty()).collect();

            assert!(!lines.is_empty(), "{help}");
            for line in lines {
                assert!(line.trim_start().starts_with(&name), "{name}: {line}");
                let line = line.replace("$OLD_", "$").replace("$NEW_", "$").replace("$KEY", &"ab".repeat(20));
                // Replace the names of input files with `/dev/null`, because the parser reads those files.
                let is_input = |word: &str| [".csv", ".pskc", ".txt"].iter().any(|suffix| word.ends_with(suffix));
                let words = line.split_whitespace().map(|word| if is_input(word) { "/dev/null" } else { word });
                assert_eq!(parse(words).err().map(|error| error.to_string()), None, "{line}");
            }
        }
    }
}
