//! `postern accounts …` and `postern clients …`: commands for operators. Only one process can open the embedded store,
//! so a command sends its request to the running portal through a socket. If none is running, the command opens the
//! store itself. Both ways end in the same function, `act::act`.

mod act;
mod ask;
mod export;
mod import;
mod request;
mod save;
mod socket;
mod text;

use std::io::{self, BufRead, IsTerminal, Write};
use std::sync::Arc;

use postern_app::Services;
use postern_core::engine::UseCaseError;
use tokio::sync::mpsc;

use crate::config::Config;
use crate::process;
use crate::store;

pub use ask::ask;
pub use export::{ClientPair, export};
pub use import::{ImportArgs, import};
use request::Irreversible;
pub use request::{Reply, Request};
pub use save::save;
pub use socket::OperatorSocket;

/// One command with its options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatorCommand {
    pub request: Request,
    /// Whether the reply is printed as JSON.
    pub json: bool,
    /// Whether to skip the confirmation of commands that cannot be undone.
    pub yes: bool,
}

/// Error returned by a command of an operator.
#[derive(Debug, thiserror::Error)]
pub enum CommandError {
    #[error("{0}")]
    Refused(String),
    #[error("this would {0}: say --yes, or run it on a terminal to be asked")]
    Unconfirmed(&'static str),
    #[error("that is not the {0}; nothing was done")]
    OtherName(&'static str),
    #[error("there is no store in {0}; is data_dir right?")]
    NoStore(String),
    #[error("the store is empty: no portal has run over it yet")]
    EmptyStore,
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl From<UseCaseError> for CommandError {
    fn from(error: UseCaseError) -> Self {
        Self::Refused(match error {
            UseCaseError::Refused(refusal) => format!("refused: {}", refusal.code()),
            UseCaseError::InternalError(fault) => fault.to_string(),
        })
    }
}

/// Runs a command and prints its result. `open_portal` opens the store if there is no running portal that could run the
/// command.
pub async fn run<E: From<CommandError>>(
    config: &Config,
    command: OperatorCommand,
    open_portal: impl AsyncFnOnce(&Config) -> Result<Arc<Services>, E>,
) -> Result<(), E> {
    let OperatorCommand { request, json, yes } = command;
    if !yes && let Some(act) = request.irreversible() {
        let stdin = io::stdin();
        confirm(&act, stdin.is_terminal(), &mut stdin.lock())?;
    }
    let replies = send(config, request, open_portal).await?;
    let reply = join(replies).await.ok_or_else(|| CommandError::Refused("no answer".to_owned()))?;
    match reply {
        Reply::NotDone(_) if json => {
            println!("{}", reply.json());
            Err(CommandError::Refused("not done".to_owned()).into())
        }
        Reply::NotDone(why) => Err(CommandError::Refused(why).into()),
        reply => {
            if json {
                println!("{}", reply.json());
            } else {
                print!("{}", text::text(&reply));
            }
            Ok(())
        }
    }
}

/// Sends a request to the running portal, or runs it in this process if there is none. Returns the replies.
pub async fn send<E: From<CommandError>>(
    config: &Config,
    request: Request,
    open_portal: impl AsyncFnOnce(&Config) -> Result<Arc<Services>, E>,
) -> Result<mpsc::Receiver<Reply>, E> {
    if !store::is_shared(config) {
        if let Some(replies) = ask(&config.data_dir, &request).await.map_err(CommandError::Io)? {
            return Ok(replies);
        }
        // Opening a missing store would create an empty one.
        if !store::is_there(config) {
            return Err(CommandError::NoStore(config.data_dir.display().to_string()).into());
        }
        if request.sends_email() {
            eprintln!("postern: the portal is not running here; emails are sent when it is");
        }
    }
    let (portal, user) = (open_portal(config).await?, process::own_user());
    let (sender, replies) = mpsc::channel(1);
    tokio::spawn(async move {
        act::act(&portal, &request, &user, sender.clone()).await;
        // The replies end when the store is closed, so that another command can open it.
        drop(portal);
        drop(sender);
    });
    Ok(replies)
}

/// Whether a portal runs over the embedded store.
async fn is_running(config: &Config) -> Result<bool, CommandError> {
    Ok(ask(&config.data_dir, &Request::Check { sealed: None }).await?.is_some())
}

/// Waits for all replies to a request and joins them.
pub async fn join(mut replies: mpsc::Receiver<Reply>) -> Option<Reply> {
    let mut all = Vec::new();
    while let Some(reply) = replies.recv().await {
        all.push(reply);
    }
    Reply::join(all)
}

/// Asks the operator to confirm by typing the address or the key again. Fails if there is no terminal, as in a script.
fn confirm(act: &Irreversible<'_>, is_terminal: bool, input: &mut impl BufRead) -> Result<(), CommandError> {
    let Irreversible { would, to } = act;
    if !is_terminal {
        return Err(CommandError::Unconfirmed(would));
    }
    eprint!("This will {would}. To confirm, type the {} again: ", to.noun());
    io::stderr().flush()?;
    let mut typed = String::new();
    input.read_line(&mut typed)?;
    if to.is(&typed) { Ok(()) } else { Err(CommandError::OtherName(to.noun())) }
}

#[cfg(test)]
mod tests {
    use super::request::Target;
    use super::*;

    fn confirmed(to: Target<'_>, typed: &str, is_terminal: bool) -> Result<(), CommandError> {
        confirm(&Irreversible { would: "permanently delete the account", to }, is_terminal, &mut typed.as_bytes())
    }

    #[test]
    fn only_the_address_typed_once_more_on_a_terminal_confirms() {
        let ada = "Ada@example.org".parse().expect("an address");
        let confirmed = |typed, is_terminal| confirmed(Target::Address(&ada), typed, is_terminal);
        assert!(confirmed("ada@EXAMPLE.org\n", true).is_ok());
        for typed in ["", "\n", "y\n", "yes\n", "bob@example.org\n"] {
            assert!(matches!(confirmed(typed, true), Err(CommandError::OtherName("address"))), "{typed:?}");
        }
        assert!(matches!(
            confirmed("ada@example.org\n", false),
            Err(CommandError::Unconfirmed("permanently delete the account"))
        ));
    }

    #[test]
    fn a_client_is_named_by_its_whole_key() {
        let key = "ab".repeat(20).parse().expect("a key");
        let confirmed = |typed: &str| confirmed(Target::Key(&key), typed, true);
        assert!(confirmed(&format!("{}\n", "AB".repeat(20))).is_ok());
        for typed in ["\n", "abababab\n", "yes\n", &format!("{}\n", "ac".repeat(20))] {
            assert!(matches!(confirmed(typed), Err(CommandError::OtherName("key"))), "{typed:?}");
        }
    }
}
