//! Executes the commands for people, applications and the audit log. Like the console and the admin API, they get
//! nothing but an [`Management`], so its rules and audit events apply to them too.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::net::SocketAddr;

use futures::TryStreamExt as _;
use futures::stream::BoxStream;
use postern_admin::{
    AccountAction, AccountOperation, AccountQuery, ActionOutcome, AuditQuery, ExportFormat, Result, parse_end_date,
};
use postern_applications::{ApplicationFields, RecipeChoice};
use postern_core::engine::{InternalError, Paged};
use postern_core::metrics::best_effort;
use postern_core::model::{Language, Secret};
use postern_identity::admission::Invitee;
use postern_identity::people::{AccountOrder, LifecycleState};
use postern_management::Management;
use postern_management::{ApplicationAdmins, ApplicationCredentials, GroupFields, ReviewFormat};
use serde_json::json;
use tokio::sync::mpsc::Sender;

use crate::commands::apps::{AppsCommand, GroupsCommand};
use crate::commands::protocol::{
    AccountsCommand, AuditCommand, GateCommand, GroupCommand, HardwareTokensCommand, InvitationsCommand, InviteArgs,
    Output, Reply, RoleCommand,
};
use crate::commands::{apps_text, recipes, text};

pub async fn accounts(
    admin: &Management,
    command: AccountsCommand,
    mail_failure: Option<String>,
    replies: &Sender<Reply>,
) -> Result<Output> {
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
        Command::Why { account, from } => {
            Output::done_with(&admin.diagnosis().diagnose(&account.name, from, mail_failure).await?)
        }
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
            done(admin.roles().grant_role(&account.name, role, key.as_deref()).await?)
        }
        Command::Role(RoleCommand::Revoke(account)) => done(admin.roles().revoke_role(&account.name).await?),
    })
}

async fn apply(admin: &Management, account: &str, operation: &AccountOperation) -> Result<Output> {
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

/// Reports that an account is disabled or deleted, even if the lookup of its applications without a logout has failed.
fn access_ended(lookup: Result<Vec<String>, impl Debug>) -> Output {
    let names = best_effort("list_applications", lookup.map_err(|error| format!("{error:?}")));
    let json = json!({ "done": true, "applications_without_logout": names });
    Output::new(&json, |_| text::access_ended(names.as_deref()))
}

/// Confirms a change, and names the `remedy` if the account is disabled all the same.
fn account_state(state: LifecycleState, remedy: &str) -> Output {
    if state != LifecycleState::Disabled {
        return Output::done();
    }
    Output { text: format!("Done. The account is still disabled: {remedy} to let it sign in.\n"), ..Output::done() }
}

async fn invite(admin: &Management, args: InviteArgs) -> Result<Output> {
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

pub async fn apps(
    admin: &Management,
    command: AppsCommand,
    radius_address: Option<SocketAddr>,
    replies: &Sender<Reply>,
) -> Result<Output> {
    let service = admin.applications();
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

pub async fn groups(admin: &Management, command: GroupsCommand) -> Result<Output> {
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

pub async fn invitations(admin: &Management, command: InvitationsCommand) -> Result<Output> {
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

pub async fn hardware_tokens(admin: &Management, command: HardwareTokensCommand) -> Result<Output> {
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

pub async fn audit(admin: &Management, command: AuditCommand, replies: &Sender<Reply>) -> Result<Output> {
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
) -> Result<Output> {
    while let Some(chunk) = chunks.try_next().await?
        && replies.send(Reply::Chunk(chunk)).await.is_ok()
    {}
    Ok(Output::done())
}

pub async fn gate(admin: &Management, GateCommand::Check { account, url }: GateCommand) -> Result<Output> {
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
