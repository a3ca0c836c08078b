//! The entry point: parses the command line, loads the configuration, starts logging and runs the command.

use std::process::ExitCode;

use postern::app::{self, ServeError};
use postern::cli::check;
use postern::cli::dev_cert;
use postern::cli::doctor;
use postern::cli::health_check;
use postern::cli::operator::{self, Request};
use postern::cli::password;
use postern::cli::quorum;
use postern::cli::restore;
use postern::cli::serve;
use postern::cli::{self, Command, Invocation};
use postern::config::Config;
use postern::platform;
use postern::process;
use postern::telemetry::{Output, Telemetry};

/// Requests allocate often, and mimalloc is faster at it than the system's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    // First of all, since every command may have secrets in memory.
    let core_dumps_forbidden = process::forbid_core_dumps();
    let invocation = cli::parse(std::env::args_os()).unwrap_or_else(|error| error.exit());
    // These run without the configuration, which may be invalid precisely because the hash or the certificate is missing.
    // Custodians have none.
    match &invocation.command {
        Command::Quorum(args) => return exit(quorum::run(args, &invocation.given)),
        Command::HashPassword => return exit(password::hash()),
        Command::DevCert(args) => return exit(dev_cert::prepare(args)),
        Command::Man { folder } => return exit(cli::write_manual(folder)),
        Command::Completions { shell } => {
            cli::print_completions(*shell);
            return ExitCode::SUCCESS;
        }
        _ => {}
    }
    let config = match Config::load(&invocation.given) {
        Ok(config) => config,
        Err(mistakes) => return failed(&mistakes),
    };
    let output = if matches!(invocation.command, Command::Serve) { Output::Stdout } else { Output::Stderr };
    match Telemetry::start(&config, output) {
        Ok((telemetry, _last_lines)) => {
            if let Err(error) = core_dumps_forbidden {
                tracing::warn!(%error, "core dumps cannot be forbidden");
            }
            for path in config.exposed_secret_files() {
                tracing::warn!(
                    path,
                    "other users of this machine may read this file, which holds secrets; chmod 600 it"
                );
            }
            run(invocation, &config, telemetry)
        }
        Err(error) => failed(&error),
    }
}

fn run(invocation: Invocation, config: &Config, telemetry: Telemetry) -> ExitCode {
    platform::prepare_tls();
    // Leptos needs an executor. Fails only if one was set before.
    let _ = any_spawner::Executor::init_tokio();
    let done = tokio::runtime::Runtime::new()
        .map_err(ServeError::from)
        .and_then(|tokio| tokio.block_on(act(invocation, config, telemetry)));
    exit(done)
}

fn exit(done: Result<(), impl std::fmt::Display>) -> ExitCode {
    done.map_or_else(|error| failed(&error), |()| ExitCode::SUCCESS)
}

async fn act(invocation: Invocation, config: &Config, telemetry: Telemetry) -> Result<(), ServeError> {
    match invocation.command {
        Command::Serve => serve::serve(config, invocation.given, telemetry).await,
        Command::CheckConfig { connect } => {
            print!("{}", config.effective());
            if connect { check::connect(config).await } else { Ok(()) }
        }
        Command::Doctor(args) => doctor::examine(config, args).await,
        Command::SendTestEmail { to, email } => app::send_test_email(config, to, email.language).await,
        Command::Accounts(args) => Ok(operator::run(config, Request::Accounts(args.command), args.json).await?),
        Command::Clients(args) => Ok(operator::clients(config, args).await?),
        Command::Backup { target, moves } => Ok(operator::backup(config, &target, moves).await?),
        Command::Restore(args) => Ok(restore::restore(config, args).await?),
        Command::RotateKeys { drop_old, json } => {
            Ok(operator::run(config, Request::RotateKeys { drop_old }, json).await?)
        }
        Command::Health => Ok(health_check::check(config).await?),
        Command::Quorum(_)
        | Command::HashPassword
        | Command::DevCert(_)
        | Command::Man { .. }
        | Command::Completions { .. } => Ok(()),
    }
}

fn failed(why: &dyn std::fmt::Display) -> ExitCode {
    eprintln!("postern: {why}");
    ExitCode::FAILURE
}
