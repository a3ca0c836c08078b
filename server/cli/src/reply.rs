//! What the portal replies to the request of a command, and how the command prints it.

use std::io::{self, Write as _};

use anyhow::{Result, bail, ensure};
use futures::TryStreamExt as _;
use futures::stream::BoxStream;
use postern_admin::{AccountSummary, AdminError, AdminRefusal};
use postern_core::engine::{InternalError, Paged, UseCaseError};
use postern_core::model::Refusal;
use postern_identity::long_job::JobProgress;
use postern_mfa_api::MfaApiRefusal;
use postern_web::api::ToProblem as _;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::mpsc::Sender;

use crate::output::{self, outln};
use crate::{launch, progress, text};

/// The note that a command prints if it has queued an email while the portal is stopped.
pub const EMAILS_ARE_QUEUED: &str = "emails are queued until it starts";

/// A callback for the replies that arrive before a request's final result, such as chunks of data.
pub type OnReply<'a> = &'a mut dyn FnMut(Reply) -> Result<()>;

/// One of the replies to a request. The last one is `Done` or `Failed`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reply {
    /// A page of the account list. The command formats it, so that the portal needs little memory.
    Accounts(Vec<AccountSummary>),
    Chunk(String),
    /// How far the request has got. The portal sends this regularly, which also shows that it is still alive.
    Progress(JobProgress),
    Done(Output),
    Failed(Failure),
}

/// A command's result, as both text and JSON.
#[derive(Debug, Serialize, Deserialize)]
pub struct Output {
    pub text: String,
    pub json: Value,
    /// Whether the command ran a check that failed. The command then prints its output, but exits with an error status.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_failed: bool,
}

impl Output {
    pub(crate) fn new<T: Serialize + ?Sized>(value: &T, text: impl FnOnce(&T) -> String) -> Self {
        Self { text: text(value), json: json!(value), has_failed: false }
    }

    pub(crate) fn done() -> Self {
        Self { text: "Done.\n".to_owned(), json: json!({ "done": true }), has_failed: false }
    }

    /// Like [`Self::done`], but `--json` prints `value`.
    pub(crate) fn done_with(value: &impl Serialize) -> Self {
        Self { json: json!(value), ..Self::done() }
    }

    pub(crate) fn print(&self, as_json: bool) {
        if as_json {
            output::print(format!("{}\n", self.json));
        } else {
            output::print(&self.text);
            launch::explain_commands_in(&self.text);
        }
    }
}

/// The message of the [`Failure`] for an unknown API key.
pub(crate) const NO_SUCH_API_KEY: &str = "there is no such API key";

/// The error message for a failed request.
#[derive(Debug, Serialize, Deserialize, thiserror::Error)]
#[error("{0}")]
pub struct Failure(pub String);

impl Failure {
    /// Adds a hint to an "invalid request" error: the command and the running portal are probably different versions.
    /// Both sides call this, because whichever is older may not have the hint yet.
    pub(crate) fn with_version_hint(self) -> Self {
        const HINT: &str = "the command and the running portal may be different versions; stop or restart the portal";

        let needs_hint = self.0.starts_with("invalid request") && !self.0.ends_with(HINT);
        if needs_hint { Self(format!("{self}; {HINT}")) } else { self }
    }
}

/// Why a request has failed.
pub enum CommandError {
    /// The portal has refused the request. `code` goes to the log, and `message` is shown to the operator.
    Refused {
        code: &'static str,
        message: String,
    },
    Internal(InternalError),
}

impl From<InternalError> for CommandError {
    fn from(error: InternalError) -> Self {
        Self::Internal(error)
    }
}

impl From<AdminError> for CommandError {
    fn from(error: AdminError) -> Self {
        match error {
            AdminError::InternalError(error) => error.into(),
            AdminError::Refused(refusal) => {
                let mut lines = text::lines([vec![refusal.message()], refusal.details()].concat());
                if let AdminRefusal::Invalid(field) = refusal {
                    lines.extend(text::example_value(field));
                }
                Self::Refused { code: refusal.to_problem().code(), message: lines.trim_end().to_owned() }
            }
        }
    }
}

impl From<UseCaseError> for CommandError {
    fn from(error: UseCaseError) -> Self {
        AdminError::from(error).into()
    }
}

impl From<UseCaseError<MfaApiRefusal>> for CommandError {
    fn from(error: UseCaseError<MfaApiRefusal>) -> Self {
        let refusal = match error {
            UseCaseError::InternalError(error) => return error.into(),
            UseCaseError::Refused(refusal) => refusal,
        };
        let message = match &refusal {
            MfaApiRefusal::UnknownApiKey => NO_SUCH_API_KEY.to_owned(),
            MfaApiRefusal::RotationUnfinished => {
                "a rotation to this key is unfinished; finish it with `api-keys rotate`. If the rotation comes from \
                 a stranger's key, and only then, delete that key with its remaining users instead"
                    .to_owned()
            }
            MfaApiRefusal::RotatedElsewhere => format!("{refusal}. A rotation by command cannot be undone"),
            MfaApiRefusal::NeededForRecovery { .. } => {
                format!(
                    "{refusal}: take the users back with `api-keys rotate` and the service's original key. If you \
                     want to give those users up, delete the earlier keys first"
                )
            }
            MfaApiRefusal::Shared(Refusal::AccountDisabled) => {
                "the owner's account is disabled: enable it, or choose another owner".to_owned()
            }
            MfaApiRefusal::InvalidCredentials
            | MfaApiRefusal::HandedOver
            | MfaApiRefusal::TooManyApiKeys
            | MfaApiRefusal::AlreadyImported => refusal.to_string(),
            other => format!("refused: {}", other.code()),
        };
        Self::Refused { code: refusal.code(), message }
    }
}

/// Prints the result of a request. Returns an error if the request failed, or if its output has `has_failed` set.
pub fn print_result(result: Result<Output>, as_json: bool) -> Result<()> {
    match result {
        Err(error) if as_json && error.is::<Failure>() => {
            outln!("{}", json!({ "error": error.to_string() }));
            bail!("the command failed");
        }
        output => {
            let output = output?;
            output.print(as_json);
            ensure!(!output.has_failed, "the command failed");
        }
    }
    Ok(())
}

/// Prints the chunks of an export as they arrive. `send` sends the request.
pub async fn print_export(send: impl AsyncFnOnce(OnReply<'_>) -> Result<Output>, as_json: bool) -> Result<()> {
    progress::make_way_for_export();
    let mut has_printed = false;
    let mut on_reply = |reply| {
        if let Reply::Chunk(lines) = reply {
            has_printed = true;
            io::stdout().write_all(lines.as_bytes())?;
        }
        Ok(())
    };

    match send(&mut on_reply).await {
        Ok(_) => Ok(io::stdout().flush()?),
        Err(error) if has_printed => Err(error.context("the export is incomplete")),
        result => print_result(result, as_json),
    }
}

/// Sends the chunks of an export, until it ends or the command disconnects.
pub async fn send_chunks(
    mut chunks: BoxStream<'static, Result<String, InternalError>>,
    replies: &Sender<Reply>,
) -> Result<Output, InternalError> {
    while let Some(chunk) = chunks.try_next().await?
        && replies.send(Reply::Chunk(chunk)).await.is_ok()
    {}
    Ok(Output::done())
}

/// Loads every page of a paginated list, and returns all the items.
pub async fn load_all<T, E, F>(load: impl Fn(Option<String>) -> F) -> Result<Vec<T>, E>
where
    F: Future<Output = Result<Paged<T>, E>>,
{
    let mut all = Vec::new();
    let mut cursor = None;
    loop {
        let Paged { items, next } = load(cursor).await?;
        all.extend(items);
        cursor = next;
        if cursor.is_none() {
            return Ok(all);
        }
    }
}
