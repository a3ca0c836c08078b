//! Executes operator requests, either in the server or directly in the CLI process.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;

use data_encoding::BASE64;
use futures::TryStreamExt as _;
use postern_app::Services;
use postern_app::admin::AdminService;
use postern_app::clients::{ApiCredentials, ClientRefusal};
use postern_core::engine::{Result, UseCaseError};
use postern_core::model::Refusal;
use serde_json::json;
use tokio::sync::mpsc::Sender;

use super::protocol::{AccountsCommand, ClientsCommand, Failure, GroupCommand, Output, Reply, Request};
use super::text;
use crate::backup::Export;

/// Executes and logs a request. `user` is the caller's Unix user name.
pub(super) async fn execute(services: &Services, request: Request, user: &str, replies: Sender<Reply>) {
    let command = request.name();
    let (result, problem, reply) = match dispatch(services, request, &replies).await {
        Ok(reply) => ("done", None, reply),
        Err(UseCaseError::Refused(refusal)) => ("refused", Some(refusal.code()), failed(&refusal_message(&refusal))),
        Err(UseCaseError::InternalError(error)) => {
            tracing::error!(%error, "operator command failed");
            ("fault", None, failed(&error.to_string()))
        }
    };
    tracing::info!(target: "postern::operator", command, user, result, problem, "command");
    // The caller may have disconnected.
    let _ = replies.send(reply).await;
}

/// Returns the last reply. Streaming stops early if the caller disconnects.
async fn dispatch(
    services: &Services,
    request: Request,
    replies: &Sender<Reply>,
) -> Result<Reply, UseCaseError<ClientRefusal>> {
    let Services { admin, clients, maintenance, .. } = services;
    let done = |()| Output::done();
    Ok(Reply::Done(match request {
        Request::Accounts(command) => accounts(admin, command, replies).await?,
        Request::Clients(ClientsCommand::Create { owner }) => {
            let (key, secret) = clients.create_for_operator(&owner).await?;
            let secret = secret.to_text();
            Output { text: text::credentials(&key, &secret), json: json!({ "key": key, "secret": secret }) }
        }
        Request::Clients(ClientsCommand::List) => Output::new(clients.list().await?.as_slice(), text::clients),
        Request::Clients(ClientsCommand::Disable(client)) => {
            done(clients.disable_for_operator(&client.key.to_string()).await?)
        }
        Request::Clients(ClientsCommand::Delete(client)) => {
            done(clients.delete_for_operator(&client.target.key.to_string()).await?)
        }
        Request::Import { key, secret, client, users, dry_run } => {
            let pair = ApiCredentials { key: &key.to_string(), secret: secret.expose() };
            Output { json: json!(clients.import(pair, client.as_ref(), users, dry_run).await?), ..Output::done() }
        }
        Request::Export { key, secret } => {
            let mut export =
                clients.begin_export(ApiCredentials { key: &key.to_string(), secret: secret.expose() }).await?;
            let mut lines = text::json_line(&json!({ "client": export.client }));
            while replies.send(Reply::Chunk(lines)).await.is_ok()
                && let Some(users) = clients.next_page(&mut export).await?
            {
                lines = users.iter().map(text::json_line).collect();
            }
            Output::done()
        }
        Request::CheckConfig { canary } => {
            maintenance.ping_store().await?;
            if !canary.is_some_and(|canary| maintenance.verify_canary(&canary)) {
                return Ok(failed("it uses a different master key"));
            }
            Output::done()
        }
        Request::Backup => {
            let mut export = Export::begin(services, false).await?;
            while let Some(chunk) = export.next_chunk().await?
                && replies.send(Reply::Chunk(BASE64.encode(&chunk))).await.is_ok()
            {}
            Output::new(&export.contents.values, usize::to_string)
        }
        Request::RotateKeys { drop_old } => {
            match maintenance.rotate_keys(drop_old, |records| _ = replies.try_send(Reply::Progress(records))).await? {
                Some(counts) => Output::new(&counts, |counts| text::rotation(counts, drop_old)),
                None => return Ok(failed("records changed during every pass: run the command again")),
            }
        }
    }))
}

async fn accounts(admin: &AdminService, command: AccountsCommand, replies: &Sender<Reply>) -> Result<Output> {
    use AccountsCommand as Command;
    let done = |()| Output::done();
    Ok(match command {
        Command::List => {
            let mut pages = pin!(admin.list_accounts().await?);
            while let Some(page) = pages.try_next().await?
                && replies.send(Reply::Accounts(page)).await.is_ok()
            {}
            Output::done()
        }
        Command::Show(account) => Output::new(&admin.account(&account.address).await?, text::account),
        Command::Why { account, from } => Output::new(&admin.diagnose(&account.address, from).await?, text::diagnosis),
        Command::Unblock(account) => done(admin.unblock(&account.address).await?),
        Command::ResetFactors(account) => done(admin.reset_factors(&account.target.address).await?),
        Command::RecoveryLink(account) => {
            Output::new(&admin.issue_recovery_link(&account.address).await?, text::recovery_link)
        }
        Command::ApproveKey { account, fingerprint } => done(admin.approve_key(&account.address, &fingerprint).await?),
        Command::RemoveFactor { account, id } => done(admin.remove_factor(&account.address, id).await?),
        Command::SetAddress { account, new_address } => done(admin.set_address(&account.address, &new_address).await?),
        Command::ReleaseAddress(account) => done(admin.release_address(&account.address).await?),
        Command::EndSessions(account) => done(admin.end_all_sessions(&account.address).await?),
        Command::Delete(account) => done(admin.delete_account(&account.target.address).await?),
        Command::Invite { account, language } => {
            Output::new(&admin.invite(&account.address, language).await?, text::invitation)
        }
        Command::Group(GroupCommand::Add(member)) => {
            done(admin.set_group(&member.account.address, &member.group, true).await?)
        }
        Command::Group(GroupCommand::Remove(member)) => {
            done(admin.set_group(&member.account.address, &member.group, false).await?)
        }
        Command::Group(GroupCommand::List) => {
            let (mut groups, mut pages) = (BTreeMap::<_, BTreeSet<_>>::new(), pin!(admin.list_accounts().await?));
            while let Some(page) = pages.try_next().await? {
                for account in page {
                    for group in account.groups {
                        groups.entry(group).or_default().insert(account.address.address.clone());
                    }
                }
            }
            Output::new(&groups, text::groups)
        }
    })
}

fn failed(message: &str) -> Reply {
    Reply::Failed(Failure(message.to_owned()))
}

fn refusal_message(refusal: &ClientRefusal) -> String {
    match refusal {
        ClientRefusal::Shared(Refusal::NotEnrolled) => "no account has this address".to_owned(),
        ClientRefusal::UnknownApiKey => "no client has this key".to_owned(),
        ClientRefusal::RotationUnfinished => {
            "a rotation to this key is unfinished: let its owner finish it, or delete the old key first".to_owned()
        }
        ClientRefusal::InvalidCredentials | ClientRefusal::RotatedElsewhere | ClientRefusal::TooManyApiKeys => {
            refusal.to_string()
        }
        ClientRefusal::Shared(Refusal::BadSetting(field)) if field == "group" => {
            "an account can be in at most 32 groups".to_owned()
        }
        ClientRefusal::Shared(Refusal::BadSetting(field)) => format!("unknown {field}: see `postern accounts show`"),
        ClientRefusal::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => {
            "this address is reserved: release it with `postern accounts release-address`".to_owned()
        }
        ClientRefusal::Shared(Refusal::AddressNotReserved) => "this is not a reserved former address".to_owned(),
        ClientRefusal::Shared(Refusal::AddressTaken) => "an account with this address already exists".to_owned(),
        other => format!("refused: {}", other.code()),
    }
}
