//! Executes the requests of commands, either in the running portal or directly in the command's own process.
//!
//! The module `accounts` does only what the console can do too, through [`Admin`]. The rest is reserved for
//! the command line: this file handles the store as a whole and the secrets and users of MFA API keys, and `mail` reads
//! the emails that a portal without a mail server holds.

mod accounts;
mod loss;
mod mail;

use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64;
use postern_admin::Admin;
use postern_admin::status_api::Process;
use postern_backup_files::Export;
use postern_core::engine::InternalError;
use postern_core::metrics::best_effort;
use postern_identity::audit::Action;
use postern_identity::long_job::{self, JobProgress, LongJob};
use postern_maintenance::Facts;
use postern_mfa_api::{AdminRotation, ApiCredentials, ImportOptions, MfaApi};
use postern_store::Reads;
use postern_tasks::upkeep;
use serde_json::json;
use tokio::sync::mpsc::Sender;

use super::protocol::{ApiKeysCommand, MailCommand, Request};
use crate::organisation;
use crate::portal::CommandServices;
use crate::reply::CommandError;
use crate::reply::{Failure, Output, Reply};
use crate::text;

/// How often the progress of a request is sent.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);

/// Executes a request as a long job, and sends its progress and its result. `user` is the Unix user who sent the
/// request, together with their original user name if they used `sudo`. `process` is `None` unless this process is the
/// running portal.
pub(super) async fn execute(
    services: Arc<CommandServices>,
    request: Request,
    user: String,
    process: Option<Arc<dyn Process>>,
    replies: Sender<Reply>,
) {
    let chunks = replies.clone();
    let mut job =
        LongJob::start(async move { execute_and_log(&services, request, &user, process.as_deref(), &chunks).await });
    // Ignore failures to send, because the command may have disconnected, or may be reading slowly.
    let result = loop {
        match job.wait(PROGRESS_INTERVAL).await {
            Some(result) => break result,
            None => _ = replies.try_send(Reply::Progress(job.progress())),
        }
    };
    let _ = replies.send(result).await;
}

async fn execute_and_log(
    services: &CommandServices,
    request: Request,
    user: &str,
    process: Option<&dyn Process>,
    replies: &Sender<Reply>,
) -> Reply {
    let command = request.name();
    let is_read_only = request.is_read_only();

    let (mut outcome, reads) = Reads::track(Box::pin(dispatch(services, request, user, process, replies))).await;
    if !is_read_only
        && !matches!(outcome, Err(CommandError::Internal(_)))
        && let Err(error) = reads.confirm().await
    {
        outcome = Err(InternalError::from(error).into());
    }

    let (result, problem, reply) = match outcome {
        Ok(reply) => ("done", None, reply),
        Err(CommandError::Refused { code, message }) => ("refused", Some(code), failed(&message)),
        Err(CommandError::Internal(error)) => {
            tracing::error!(%error, "operator command failed");
            ("fault", None, failed(&error.to_string()))
        }
    };
    tracing::info!(target: "postern::operator", command, user, result, problem, "command");
    upkeep::finish(&services.upkeep).await;
    reply
}

/// Executes a request, and returns its final reply. Chunks of data are sent to `replies` before that, for
/// as long as the command stays connected.
async fn dispatch(
    services: &CommandServices,
    request: Request,
    user: &str,
    process: Option<&dyn Process>,
    replies: &Sender<Reply>,
) -> Result<Reply, CommandError> {
    let CommandServices { mfa_api, maintenance, .. } = services;
    let admin = &services.admin.for_command(user);
    let actor = admin.actor();
    // Record an audit event for these requests here. All other requests record their own events.
    if matches!(
        request,
        Request::Import { options: ImportOptions { is_dry_run: false, .. }, .. }
            | Request::Export { .. }
            | Request::RotateKeys { .. }
            | Request::AcceptLoss
            | Request::AcceptClock { .. }
    ) {
        admin.record(Action::CommandRun, &request.name()).await?;
    }

    Ok(Reply::Done(match request {
        Request::Accounts(command) => {
            accounts::accounts(admin, command, process.and_then(Process::mail_failure), replies).await?
        }
        Request::Invitations(command) => accounts::invitations(admin, command).await?,
        Request::Audit(command) => accounts::audit(admin, command, replies).await?,
        Request::Mail(MailCommand::Show { to }) => mail::show(admin, &to).await?,
        Request::Organisation(request) => {
            Box::pin(organisation::execute(&services.organisation, request, admin, replies)).await?
        }
        Request::ApiKeys(command) => api_keys(mfa_api, admin, command).await?,
        Request::RotateApiKey { old_key, old_secret, new_key, new_secret } => {
            let old = ApiCredentials { key: old_key.as_str(), secret: old_secret.expose() };
            let new = ApiCredentials { key: new_key.as_str(), secret: new_secret.expose() };
            rotation_result(Box::pin(mfa_api.rotate_for_admin(actor, old, new)).await?)
        }
        Request::Import { key, secret, api_key, users, options } => {
            let pair = ApiCredentials { key: &key.to_string(), secret: secret.expose() };
            Output::done_with(&mfa_api.import(pair, api_key.as_ref(), users, options, actor).await?)
        }
        Request::Export { key, secret } => {
            let mut export =
                mfa_api.begin_export(ApiCredentials { key: &key.to_string(), secret: secret.expose() }).await?;
            let mut lines = text::json_line(&json!({ "client": export.api_key }));
            while replies.send(Reply::Chunk(lines)).await.is_ok()
                && let Some(users) = export.next_page().await?
            {
                lines = users.iter().map(text::json_line).collect();
            }
            Output::done()
        }
        Request::Inspect => {
            services.backend.ping().await.map_err(InternalError::from)?;
            let facts = Facts::read(maintenance.store(), services.backend.now()).await;
            Output::done_with(&facts.map_err(InternalError::from)?)
        }
        Request::RunChecks => match process {
            Some(process) => {
                process.scrub().await;
                Output::done_with(&process.run_checks().await)
            }
            None => return Ok(failed("the portal is not running")),
        },
        Request::Backup { after } => {
            // The backup goes ahead even if the audit event cannot be recorded, because a store that no longer accepts
            // writes is the one that most needs a backup.
            best_effort("audit event", admin.record(Action::CommandRun, "backup").await);
            let mut export = Export::begin(&services.backup, after, false).await?;
            while let Some(chunk) = export.next_chunk().await?
                && replies.send(Reply::Chunk(BASE64.encode(&chunk))).await.is_ok()
            {}
            Output::new(&export.contents.values, usize::to_string)
        }
        Request::AcceptLoss => return Ok(Box::pin(loss::accept(services)).await?),
        Request::AcceptClock { .. } => Output::new(&maintenance.accept_clock().await?, |now| {
            format!("Postern now deletes old data by the clock, which shows {now}.\n")
        }),
        Request::RotateKeys { drop_old } => {
            match maintenance.rotate_keys(drop_old, |done| long_job::report(JobProgress { done, total: None })).await? {
                Some(counts) => Output::new(&counts, |counts| text::rotation(counts, drop_old)),
                None => {
                    return Ok(failed(
                        "some records kept changing while they were being re-encrypted; run the command again",
                    ));
                }
            }
        }
    }))
}

async fn api_keys(mfa_api: &MfaApi, admin: &Admin, command: ApiKeysCommand) -> Result<Output, CommandError> {
    let service = admin.api_keys();
    let actor = admin.actor();
    let done = |()| Output::done();

    Ok(match command {
        ApiKeysCommand::Create { owner } => {
            let (key, secret) = mfa_api.create_for_admin(&owner, actor).await?;
            let secret = secret.to_text();
            Output::new(&json!({ "key": key, "secret": secret }), |_| text::credentials(&key, &secret))
        }
        ApiKeysCommand::List => Output::new(mfa_api.list().await?.as_slice(), text::api_keys),
        ApiKeysCommand::AllowEmail { api_key, service: name, per_day, return_codes, no_return_codes } => {
            let name = name.unwrap_or_default();
            let returns_codes = (return_codes || no_return_codes).then_some(return_codes);
            let permission = service.allow_email(&service.handle(&api_key.key), &name, per_day, returns_codes).await?;
            let json = json!({ "done": true, "email_permission": permission });
            Output::new(&json, |_| text::email_permission(permission.as_ref()))
        }
        ApiKeysCommand::Suspend(api_key) => done(service.suspend(&service.handle(&api_key.key)).await?),
        ApiKeysCommand::Resume(api_key) => done(service.resume(&service.handle(&api_key.key)).await?),
        ApiKeysCommand::Delete(api_key) => done(mfa_api.delete_for_admin(api_key.target.key.as_str(), actor).await?),
    })
}

fn rotation_result(AdminRotation { progress, can_send_email, review }: AdminRotation) -> Output {
    let moved = progress.totp_complete + progress.keys_complete;
    let left = progress.totp_incomplete + progress.keys_incomplete;
    let mut paragraphs = vec![format!("Users moved: {moved}. Users left on the old key: {left}.\n")];
    let mut json = json!({ "moved": moved, "left": left });

    if let Some(review) = review {
        paragraphs.push(text::review(&review));
        json["review"] = json!(review);
    }
    if progress.is_complete() {
        paragraphs.push(text::steps_after_rotation(can_send_email));
    } else {
        paragraphs.push("Run the command again to move the remaining users.\n".to_owned());
    }

    Output { text: paragraphs.join("\n"), json, has_failed: !progress.is_complete() }
}

fn failed(message: &str) -> Reply {
    Reply::Failed(Failure(message.to_owned()))
}
