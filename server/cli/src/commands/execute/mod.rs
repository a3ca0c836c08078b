//! Executes the requests of commands, either in the server or directly in the CLI process.

mod checks;
mod directory;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use data_encoding::BASE64;
use futures::TryStreamExt as _;
use futures::stream::BoxStream;
use postern_admin::status_api::Process;
use postern_admin::{
    AccountAction, AccountOperation, AccountQuery, ActionOutcome, AdminError, AdminRefusal, Administration,
    ApplicationAdmins, ApplicationCredentials, AuditQuery, ExportFormat, GroupFields, ReviewFormat, parse_end_date,
};
use postern_backup_files::Export;
use postern_core::engine::{InternalError, Paged, UseCaseError};
use postern_core::metrics::best_effort;
use postern_core::model::{Language, Refusal, Secret};
use postern_identity::admission::Invitee;
use postern_identity::applications::{ApplicationFields, RecipeChoice};
use postern_identity::audit::Action;
use postern_identity::people::{AccountOrder, LifecycleState};
use postern_mfa_api::{ApiCredentials, Initiator, MfaApi, MfaApiRefusal, Rotation};
use postern_store::Reads;
use postern_tasks::upkeep;
use postern_web::api::ToProblem as _;
use serde_json::json;
use tokio::sync::mpsc::Sender;

use super::apps::{AppsCommand, GroupsCommand};
use super::protocol::{
    AccountsCommand, ApiKeysCommand, AuditCommand, Failure, GateCommand, GroupCommand, HardwareTokensCommand,
    InvitationsCommand, InviteArgs, Output, Reply, Request, RoleCommand,
};
use super::{apps_text, diagnosis_text, recipes, text};
use crate::portal::CommandServices;
use crate::start_conditions::StartConditions;

/// Executes and logs a request. `user` names the caller's Unix user, and who ran `sudo`. `process` is `None` unless
/// this process serves the portal.
pub(super) async fn execute(
    services: &CommandServices,
    request: Request,
    user: &str,
    process: Option<&dyn Process>,
    replies: Sender<Reply>,
) {
    let command = request.name();
    let admin = services.admin.for_command(user);
    let is_read_only = request.is_read_only();

    let (mut outcome, reads) = Reads::track(Box::pin(dispatch(services, &admin, request, process, &replies))).await;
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
    // The caller may have disconnected.
    let _ = replies.send(reply).await;
}

async fn abandon_other_histories(services: &CommandServices) -> Reply {
    let mut lines = vec!["The store goes on as it is. Repeat any revocation that it has lost.\n".to_owned()];
    if let Some(directory) = &services.backup.directory {
        let target = match directory.abandon_other_histories().await {
            Ok(target) => target,
            Err(error) => return failed(&format!("cannot move files in {}: {error}", directory.path.display())),
        };
        lines.extend(target.map(|target| {
            format!(
                "The files of other histories are now in {}. Move them aside in the bucket and other copies too.\n",
                target.display()
            )
        }));
    }
    Reply::Done(Output::new(&lines, |lines| lines.concat()))
}

/// Returns the last reply. Streaming stops early if the caller disconnects.
async fn dispatch(
    services: &CommandServices,
    admin: &Administration,
    request: Request,
    process: Option<&dyn Process>,
    replies: &Sender<Reply>,
) -> Result<Reply, CommandError> {
    let CommandServices { mfa_api, maintenance, .. } = services;
    let actor = admin.caller().actor();
    // The other requests record their own events.
    if matches!(
        request,
        Request::Import { dry_run: false, .. }
            | Request::Export { .. }
            | Request::RotateKeys { .. }
            | Request::AcceptLoss { .. }
    ) {
        services.audit.record(admin.caller().event(Action::CommandRun).detail(request.name())).await?;
    }

    Ok(Reply::Done(match request {
        Request::SetupLink => setup_link(services, admin).await?,
        Request::Accounts(command) => {
            accounts(admin, command, process.and_then(Process::mail_failure), replies).await?
        }
        Request::Invitations(command) => invitations(admin, command).await?,
        Request::HardwareTokens(command) => hardware_tokens(admin, command).await?,
        Request::Apps(command) => Box::pin(apps(services, admin, command, replies)).await?,
        Request::Groups(command) => groups(admin, command).await?,
        Request::Directory(command) => Box::pin(directory::execute(services, admin, command, replies)).await?,
        Request::DirectorySummary => directory::summarize(admin).await?,
        Request::Audit(command) => audit(admin, command, replies).await?,
        Request::Gate(command) => gate(admin, command).await?,
        Request::ApiKeys(command) => api_keys(mfa_api, admin, command).await?,
        Request::RotateApiKey { old_key, old_secret, new_key, new_secret } => {
            let old = ApiCredentials { key: old_key.as_str(), secret: old_secret.expose() };
            let new = ApiCredentials { key: new_key.as_str(), secret: new_secret.expose() };
            rotation_progress(mfa_api.rotate(Initiator::Admin(actor), old, new).await?)
        }
        Request::Import { key, secret, api_key, users, dry_run } => {
            let pair = ApiCredentials { key: &key.to_string(), secret: secret.expose() };
            Output::done_with(&mfa_api.import(pair, api_key.as_ref(), users, dry_run, actor).await?)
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
        Request::CheckConfig { canary } => {
            services.backend.ping().await.map_err(InternalError::from)?;
            if !canary.is_some_and(|canary| maintenance.verify_canary(&canary)) {
                return Ok(failed("it uses a different master key"));
            }
            let conditions = StartConditions::load(maintenance.store(), services.backend.now()).await;
            Output::done_with(&conditions.map_err(InternalError::from)?)
        }
        Request::RunChecks => match process {
            Some(process) => checks::execute(process, replies).await,
            None => return Ok(failed("the portal is not running")),
        },
        Request::Backup { after } => {
            // A store that has stopped accepting writes needs a backup most.
            best_effort(
                "audit event",
                services.audit.record(admin.caller().event(Action::CommandRun).detail("backup")).await,
            );
            let mut export = Export::begin(&services.backup, after, false).await?;
            while let Some(chunk) = export.next_chunk().await?
                && replies.send(Reply::Chunk(BASE64.encode(&chunk))).await.is_ok()
            {}
            Output::new(&export.contents.values, usize::to_string)
        }
        Request::AcceptLoss { is_recorded } => {
            if !is_recorded {
                maintenance.accept_loss().await.map_err(InternalError::from)?;
            }
            return Ok(abandon_other_histories(services).await);
        }
        Request::RotateKeys { drop_old } => {
            match maintenance.rotate_keys(drop_old, |records| _ = replies.try_send(Reply::Progress(records))).await? {
                Some(counts) => Output::new(&counts, |counts| text::rotation(counts, drop_old)),
                None => return Ok(failed("records changed during every pass: run the command again")),
            }
        }
    }))
}

async fn setup_link(services: &CommandServices, admin: &Administration) -> Result<Output, CommandError> {
    match services.setup.issue_link(admin.caller().actor()).await? {
        Some(link) => Ok(Output::new(&link, text::setup_link)),
        None => Err(CommandError::Refused { code: "has-administrator", message: text::HAS_ADMINISTRATOR.to_owned() }),
    }
}

async fn accounts(
    admin: &Administration,
    command: AccountsCommand,
    mail_failure: Option<String>,
    replies: &Sender<Reply>,
) -> postern_admin::Result<Output> {
    use AccountsCommand as Command;
    let done = |()| Output::done();
    Ok(match command {
        Command::List { search, group, status, sort } => {
            let sort = sort.or_else(|| Some(AccountOrder::Address.name().to_owned()));
            let query = AccountQuery { search, group, status, sort, level: None };
            let inspection = admin.inspection();
            let mut batches = inspection.all_accounts(&query).await?;
            while let Some(batch) = batches.try_next().await?
                && replies.send(Reply::Accounts(batch)).await.is_ok()
            {}
            Output::done()
        }
        Command::Show(account) => Output::new(&admin.inspection().account(&account.name).await?, text::account),
        Command::Why { account, from } => Output::new(
            &admin.diagnosis().diagnose(&account.name, from, mail_failure).await?,
            diagnosis_text::diagnosis,
        ),
        Command::Action(command) => Box::pin(apply(admin, &command.account.name, &command.operation)).await?,
        Command::ReleaseAddress { former_address } => done(admin.accounts().release_address(&former_address).await?),
        Command::Invite(args) => invite(admin, args).await?,
        Command::Group(GroupCommand::Add(member)) => {
            let is_created = admin.groups().add_member(&member.account.name, &member.group).await?;
            let created = if is_created { text::created_group(&member.group) } else { String::new() };
            Output::new(&json!({ "done": true, "group_created": is_created }), |_| format!("{created}Done.\n"))
        }
        Command::Group(GroupCommand::Remove(member)) => {
            done(admin.groups().remove_member(&member.account.name, &member.group).await?)
        }
        Command::Group(GroupCommand::List) => {
            let mut groups = BTreeMap::<_, BTreeSet<_>>::new();
            let inspection = admin.inspection();
            let mut batches = inspection.all_accounts(&AccountQuery::default()).await?;
            while let Some(batch) = batches.try_next().await? {
                for account in batch {
                    for group in account.groups {
                        groups.entry(group).or_default().insert(account.address.address.clone());
                    }
                }
            }
            Output::new(&groups, text::groups)
        }
        Command::Role(RoleCommand::Grant { account, role, key }) => {
            done(admin.accounts().grant_role(&account.name, role, key.as_deref()).await?)
        }
        Command::Role(RoleCommand::Revoke(account)) => done(admin.accounts().revoke_role(&account.name).await?),
    })
}

async fn apply(admin: &Administration, account: &str, operation: &AccountOperation) -> postern_admin::Result<Output> {
    let action = operation.action;
    if action == AccountAction::Delete {
        let lookup = admin.diagnosis().applications_without_logout(&account).await;
        admin.apply(&account, operation).await?;
        return Ok(access_ended(lookup));
    }

    Ok(match admin.apply(&account, operation).await? {
        ActionOutcome::Done if action == AccountAction::Disable => {
            access_ended(admin.diagnosis().applications_without_logout(&account).await)
        }
        ActionOutcome::Done => Output::done(),
        ActionOutcome::State(state) if action == AccountAction::Enable => {
            account_state(state, "enable the person in the directory")
        }
        ActionOutcome::State(state) => account_state(state, "run `postern accounts enable ACCOUNT`"),
        ActionOutcome::RecoveryLink(link) => Output::new(&link, text::recovery_link),
    })
}

/// Confirms a change, and names the `remedy` if the account is disabled all the same.
fn account_state(state: LifecycleState, remedy: &str) -> Output {
    if state != LifecycleState::Disabled {
        return Output::done();
    }
    Output { text: format!("Done. The account is still disabled: {remedy} to let it sign in.\n"), ..Output::done() }
}

async fn invite(admin: &Administration, args: InviteArgs) -> postern_admin::Result<Output> {
    let InviteArgs { addresses, file, username: user_name, mut groups, language, until } = args;
    let ends_at = until.map(|text| parse_end_date(&text, admin.time_zone())).transpose()?;
    groups.sort();
    groups.dedup();
    let default_language = language.unwrap_or_default();

    if let [address] = addresses.as_slice() {
        let invitee =
            Invitee { user_name, groups, language, ends_at, ..Invitee::new(address.clone(), default_language) };
        let proposal = admin.invitations().propose_user_names(std::slice::from_ref(&invitee)).await?.pop();
        let advice = proposal.map(|(address, name)| text::proposed_user_name(&address, &name)).unwrap_or_default();
        let invitation = admin.invitations().invite(invitee).await?;
        return Ok(Output::new(&invitation, |invitation| text::invitation(invitation) + &advice));
    }

    // Several addresses are validated as a whole, like a file. That refuses one user name for all of them.
    let tag = language.map(Language::tag).unwrap_or_default();
    let name = user_name.map(String::from).unwrap_or_default();
    let header = "address,language,username\n".to_owned();
    let rows = addresses.iter().fold(header, |csv, address| format!("{csv}{address},{tag},{name}\n"));
    let csv = file.map_or(rows, |file| file.expose().clone());
    let report = admin.invitations().import(&csv, &groups, default_language, ends_at).await?;
    Ok(Output::new(&report, |report| text::lines(report.describe(usize::MAX).lines())))
}

async fn apps(
    services: &CommandServices,
    admin: &Administration,
    command: AppsCommand,
    replies: &Sender<Reply>,
) -> postern_admin::Result<Output> {
    let service = admin.applications();
    let radius_address = services.backend.settings.radius_address;
    let credentials = |credentials: &ApplicationCredentials| apps_text::credentials(credentials, radius_address);

    Ok(match command {
        AppsCommand::Add { name, recipe, admin: account, public, settings } => {
            let mut fields =
                ApplicationFields { name: Some(name), public: public.then_some(true), ..(*settings).into() };
            fields.recipe = recipe.map(|id| RecipeChoice::new(id, fields.url.take()));
            fields.who.get_or_insert_with(|| vec!["everyone".to_owned()]);

            let administrators = account.map(ApplicationAdmins::Account);
            Output::new(&service.register_with(&fields, administrators.as_ref()).await?, credentials)
        }
        AppsCommand::Recipes => recipes::list(),
        AppsCommand::List => Output::new(service.list().await?.as_slice(), apps_text::applications),
        AppsCommand::Show(application) => Output::new(&service.get(&application.name).await?, apps_text::details),
        AppsCommand::Access { application, json } => {
            let format = if json { ReviewFormat::Json } else { ReviewFormat::Csv };
            let chunks = admin.access_review().export(application.as_deref(), format).await?;
            send_chunks(chunks, replies).await?
        }
        AppsCommand::Update { application, rename, from, dry_run, settings } => {
            let fields = ApplicationFields { name: rename, level_from: from, ..(*settings).into() };
            let change = if dry_run {
                service.preview_change(&application.name, &fields).await?
            } else {
                service.change(&application.name, &fields).await?
            };
            Output::new(&change, apps_text::change)
        }
        AppsCommand::Remove(application) => service.remove(&application.target.name).await.map(|()| Output::done())?,
        AppsCommand::NewSecret(application) => {
            Output::new(&service.replace_secret(&application.name).await?, credentials)
        }
        AppsCommand::RemovePreviousSecret(application) => {
            service.remove_previous_secret(&application.name).await.map(|()| Output::done())?
        }
        AppsCommand::RotateKeys { drop_old } => {
            let from = service.rotate_signing_keys(drop_old).await?.rfc3339();
            Output::new(&json!({ "signs_from": from }), |_| format!("New keys are published, and sign from {from}.\n"))
        }
    })
}

async fn api_keys(mfa_api: &MfaApi, admin: &Administration, command: ApiKeysCommand) -> Result<Output, CommandError> {
    let service = admin.api_keys();
    let actor = admin.caller().actor();
    let done = |()| Output::done();

    Ok(match command {
        ApiKeysCommand::Create { owner } => {
            let (key, secret) = mfa_api.create_for_admin(&owner, actor).await?;
            let secret = secret.to_text();
            Output::new(&json!({ "key": key, "secret": secret }), |_| text::credentials(&key, &secret))
        }
        ApiKeysCommand::List => Output::new(mfa_api.list().await?.as_slice(), text::api_keys),
        ApiKeysCommand::AllowEmail { api_key, service: name, per_day } => {
            done(service.allow_email(&service.handle(&api_key.key), &name.unwrap_or_default(), per_day).await?)
        }
        ApiKeysCommand::Suspend(api_key) => done(service.suspend(&service.handle(&api_key.key)).await?),
        ApiKeysCommand::Resume(api_key) => done(service.resume(&service.handle(&api_key.key)).await?),
        ApiKeysCommand::Delete(api_key) => done(mfa_api.delete_for_admin(api_key.target.key.as_str(), actor).await?),
    })
}

fn rotation_progress(rotation: Rotation) -> Output {
    let moved = rotation.totp_complete + rotation.keys_complete;
    let left = rotation.totp_incomplete + rotation.keys_incomplete;
    let next_step = if rotation.is_complete() { "Give the service the new key." } else { "Run the command again." };

    Output {
        text: format!("Users moved: {moved}. Users left: {left}. {next_step}\n"),
        json: json!({ "moved": moved, "left": left }),
        has_failed: !rotation.is_complete(),
    }
}

async fn groups(admin: &Administration, command: GroupsCommand) -> postern_admin::Result<Output> {
    let service = admin.groups();
    Ok(match command {
        GroupsCommand::Create { name, description } => {
            let group = service.create(&GroupFields { name: Some(name.into()), description }).await?;
            Output::new(&group, |group| format!("Created the group {}.\n", group.name))
        }
        GroupsCommand::List => Output::new(service.list().await?.as_slice(), apps_text::groups),
        GroupsCommand::Rename { name, new_name } => {
            let fields = GroupFields { name: Some(new_name.into()), description: None };
            Output::new(&service.change(&name, &fields).await?, apps_text::renamed_group)
        }
        GroupsCommand::Describe { name, description } => {
            let group = service.change(&name, &GroupFields { name: None, description: Some(description) }).await?;
            Output::done_with(&group)
        }
        GroupsCommand::Delete(confirmed) => {
            let group = service.delete(&confirmed.target.name).await?;
            Output::new(&group, |group| format!("Deleted the group {}. Members: {}.\n", group.name, group.members))
        }
    })
}

async fn invitations(admin: &Administration, command: InvitationsCommand) -> postern_admin::Result<Output> {
    let service = admin.invitations();
    Ok(match command {
        InvitationsCommand::List => {
            let mut all = load_all(|cursor| service.list(cursor)).await?;
            all.sort_by(|a, b| a.address.address.cmp(&b.address.address));
            Output::new(all.as_slice(), text::invitations)
        }
        InvitationsCommand::Resend(invited) => Output::new(&service.resend(&invited.address).await?, text::invitation),
        InvitationsCommand::Revoke(invited) => service.revoke(&invited.address).await.map(|()| Output::done())?,
    })
}

async fn hardware_tokens(admin: &Administration, command: HardwareTokensCommand) -> postern_admin::Result<Output> {
    let service = admin.hardware_tokens();
    let done = |()| Output::done();
    Ok(match command {
        HardwareTokensCommand::Import { file, password } => {
            let password = password.as_ref().map_or("", |password| password.expose().trim_end_matches(['\r', '\n']));
            let report = service.import(file, Secret::new(password.to_owned())).await?;
            Output::new(&report, |report| text::lines(report.describe(usize::MAX).lines()))
        }
        HardwareTokensCommand::List => {
            let all = load_all(|cursor| service.list(cursor)).await?;
            Output::new(all.as_slice(), text::hardware_tokens)
        }
        HardwareTokensCommand::Assign { serial, account } => done(service.assign(&serial, Some(&account.name)).await?),
        HardwareTokensCommand::Unassign { serial } => done(service.assign(&serial, None).await?),
    })
}

async fn audit(
    admin: &Administration,
    command: AuditCommand,
    replies: &Sender<Reply>,
) -> postern_admin::Result<Output> {
    let AuditCommand::Export { account, application, action, since, until, csv } = command else {
        let result = admin.audit().verify().await?;
        return Ok(Output { has_failed: !result.problems.is_empty(), ..Output::new(&result, text::verification) });
    };
    let format = if csv { ExportFormat::Csv } else { ExportFormat::Jsonl };
    let chunks =
        admin.audit().export(&AuditQuery { account, application, action, search: None, since, until }, format).await?;
    send_chunks(chunks, replies).await
}

async fn send_chunks(
    mut chunks: BoxStream<'static, Result<String, InternalError>>,
    replies: &Sender<Reply>,
) -> postern_admin::Result<Output> {
    while let Some(chunk) = chunks.try_next().await?
        && replies.send(Reply::Chunk(chunk)).await.is_ok()
    {}
    Ok(Output::done())
}

async fn gate(
    admin: &Administration,
    GateCommand::Check { account, url }: GateCommand,
) -> postern_admin::Result<Output> {
    let verdict = admin.diagnosis().check_access(&account.name, &url).await?;
    Ok(Output { has_failed: !verdict.is_allowed(), ..Output::new(&verdict, |it| text::lines([it.describe()])) })
}

/// Returns the items of all pages of a list.
async fn load_all<T, E, F>(load: impl Fn(Option<String>) -> F) -> Result<Vec<T>, E>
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

/// Why a request has failed.
enum CommandError {
    /// `code` is logged, and `message` shown.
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
            MfaApiRefusal::UnknownApiKey => "there is no such API key".to_owned(),
            MfaApiRefusal::RotationUnfinished => {
                "a rotation to this key is unfinished: finish it with `api-keys rotate`. Only if it \
                 comes from a stranger's key, delete that key with its remaining users"
                    .to_owned()
            }
            MfaApiRefusal::Shared(Refusal::AccountDisabled) => {
                "the owner's account is disabled: enable it, or choose another owner".to_owned()
            }
            MfaApiRefusal::InvalidCredentials
            | MfaApiRefusal::RotatedElsewhere
            | MfaApiRefusal::HandedOver
            | MfaApiRefusal::TooManyApiKeys => refusal.to_string(),
            other => format!("refused: {}", other.code()),
        };
        Self::Refused { code: refusal.code(), message }
    }
}

fn failed(message: &str) -> Reply {
    Reply::Failed(Failure(message.to_owned()))
}

/// Reports that an account is disabled or deleted, even if the lookup of its applications without a logout has failed.
fn access_ended(lookup: Result<Vec<String>, impl Debug>) -> Output {
    let names = best_effort("list_applications", lookup.map_err(|error| format!("{error:?}")));
    let json = json!({ "done": true, "applications_without_logout": names });
    Output::new(&json, |_| text::access_ended(names.as_deref()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disabling_succeeds_with_a_warning_if_the_applications_cannot_be_listed() {
        let output = access_ended(Err("the store is unavailable"));

        assert!(!output.has_failed);
        assert_eq!(output.json, json!({ "done": true, "applications_without_logout": null }));
        assert!(output.text.starts_with("Done.\nCould not list"), "{}", output.text);
    }
}
