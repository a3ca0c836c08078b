//! Runs the requests of operators, both in the running portal and in a command that opens the store itself.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64;
use futures::TryStreamExt as _;
use postern_app::Services;
use postern_app::clients::{Answer, ClientRefusal, Pair, UseCaseError};
use postern_app::maintenance::{OLDER_KEYS_LAST, Resealed};
use postern_core::model::Refusal;
use tokio::sync::mpsc;

use super::request::{Reply, Request};
use crate::backup;

/// How often a rotation of the master keys reads the whole store. Records that change during one pass are left to the
/// next.
const PASSES: usize = 5;

/// Runs and logs a request. `user` is the caller according to the operating system. A long list is sent as several
/// replies; see [`Reply::join`].
pub async fn act(portal: &Arc<Services>, request: &Request, user: &str, replies: mpsc::Sender<Reply>) {
    let outcome = attempt(portal, request, &replies).await;
    let (result, problem) = match &outcome {
        Ok(_) => ("done", None),
        Err(UseCaseError::Refused(refusal)) => ("refused", Some(refusal.code())),
        Err(UseCaseError::InternalError(_)) => ("fault", None),
    };
    tracing::info!(target: "postern::operator", command = request.name(), user, result, problem, "command");
    let reply = match outcome {
        Ok(reply) => reply,
        Err(UseCaseError::Refused(refusal)) => Reply::NotDone(why_not(&refusal)),
        Err(UseCaseError::InternalError(fault)) => {
            tracing::error!(%fault, "an operator's command failed");
            Reply::NotDone(fault.to_string())
        }
    };
    // Fails if the caller has gone.
    let _ = replies.send(reply).await;
}

async fn attempt(portal: &Arc<Services>, request: &Request, replies: &mpsc::Sender<Reply>) -> Answer<Reply> {
    let clients = || portal.clients.clone();
    Ok(match request {
        Request::Check { sealed } => {
            portal.maintenance.ping_store().await?;
            if sealed.as_ref().is_some_and(|sealed| portal.maintenance.opens_canary(sealed)) {
                Reply::Done
            } else {
                Reply::NotDone("it has another master key than this configuration".to_owned())
            }
        }
        Request::List => {
            let mut pages = pin!(portal.admin.list_accounts().await?);
            while let Some(page) = pages.try_next().await? {
                if replies.send(Reply::Accounts(page)).await.is_err() {
                    break;
                }
            }
            Reply::Accounts(Vec::new())
        }
        Request::Show { address } => Reply::Account(portal.admin.account(address).await?),
        Request::Why { address, from } => Reply::Why(portal.admin.diagnose(address, *from).await?),
        Request::Unblock { address } => done(portal.admin.unblock(address).await?),
        Request::ResetFactors { address } => done(portal.admin.reset_factors(address).await?),
        Request::RecoveryLink { address } => Reply::RecoveryLink(portal.admin.issue_recovery_link(address).await?),
        Request::ApproveKey { address, fingerprint } => done(portal.admin.approve_key(address, fingerprint).await?),
        Request::RemoveFactor { address, id } => done(portal.admin.remove_factor(address, *id).await?),
        Request::SetAddress { address, new_address } => done(portal.admin.set_address(address, new_address).await?),
        Request::ReleaseAddress { address } => done(portal.admin.release_address(address).await?),
        Request::EndSessions { address } => done(portal.admin.end_all_sessions(address).await?),
        Request::Delete { address } => done(portal.admin.delete_account(address).await?),
        Request::Invite { address, language } => Reply::Invited(portal.admin.invite(address, *language).await?),
        Request::SetGroup { address, group, is_member } => {
            done(portal.admin.set_group(address, group, *is_member).await?)
        }
        Request::ListGroups => {
            let (mut groups, mut pages) =
                (BTreeMap::<_, BTreeSet<_>>::new(), pin!(portal.admin.list_accounts().await?));
            while let Some(page) = pages.try_next().await? {
                for account in page {
                    for group in account.groups {
                        groups.entry(group).or_default().insert(account.address.address.clone());
                    }
                }
            }
            Reply::Groups(groups)
        }
        Request::Backup => {
            let (sender, mut pieces) = mpsc::channel(1);
            let writing = async move { backup::write(portal, &sender, false).await };
            let sending = async {
                while let Some(piece) = pieces.recv().await {
                    if replies.send(Reply::Piece(BASE64.encode(&piece))).await.is_err() {
                        pieces.close();
                    }
                }
            };
            let (written, ()) = tokio::join!(writing, sending);
            Reply::BackedUp { values: written?.values }
        }
        Request::RotateKeys { drop_old } => rotate_keys(portal, *drop_old, replies).await?,
        Request::ListClients => Reply::Clients(clients().list().await?),
        Request::DisableClient { key } => done(clients().disable_for_operator(&key.to_string()).await?),
        Request::DeleteClient { key } => done(clients().delete_for_operator(&key.to_string()).await?),
        Request::ImportClient { key, secret, client, users, dry_run } => {
            let pair = Pair { key: &key.to_string(), secret: secret.expose() };
            Reply::Imported(clients().import(pair, client.as_ref(), users.clone(), *dry_run).await?)
        }
        Request::ExportClient { key, secret } => {
            let clients = clients();
            let pair = Pair { key: &key.to_string(), secret: secret.expose() };
            let mut export = clients.begin_export(pair).await?;
            // Ends if the caller has gone.
            let mut is_heard = replies.send(Reply::Client(export.client.clone())).await.is_ok();
            while is_heard && let Some(users) = clients.next_page(&mut export).await? {
                is_heard = replies.send(Reply::Users(users)).await.is_ok();
            }
            Reply::Done
        }
    })
}

/// Seals all records again, until a whole pass finds nothing to change. Only then nothing needs the older keys any more.
async fn rotate_keys(portal: &Services, drop_old: bool, replies: &mpsc::Sender<Reply>) -> Answer<Reply> {
    let grace = if drop_old { Duration::ZERO } else { OLDER_KEYS_LAST };
    let mut changed = 0;
    for _ in 0..PASSES {
        let (mut pass, mut pages) = (Resealed::default(), pin!(portal.maintenance.reseal(grace).await?));
        while let Some(page) = pages.try_next().await? {
            pass += page;
            // Continues without its caller, who may have ended the command.
            let _ = replies.send(Reply::Resealed(Resealed { changed: changed + pass.changed, ..pass })).await;
        }
        changed += pass.changed;
        if pass.changed + pass.contended == 0 {
            // A damaged record is no reason to keep a leaked key.
            if drop_old || pass.unreadable == 0 {
                portal.maintenance.retire_older_keys(grace).await?;
            }
            let total = Resealed { changed, newest: pass.newest.saturating_sub(changed), ..pass };
            return Ok(if drop_old { Reply::KeysDropped(total) } else { Reply::Resealed(total) });
        }
    }
    Ok(Reply::NotDone("records changed under every attempt to seal them again: run the command once more".to_owned()))
}

const fn done((): ()) -> Reply {
    Reply::Done
}

fn why_not(refusal: &ClientRefusal) -> String {
    match refusal {
        ClientRefusal::Shared(Refusal::NotEnrolled) => "no account has this address".to_owned(),
        ClientRefusal::NoApiKey => "no client has this key".to_owned(),
        ClientRefusal::RotationUnfinished => {
            "users of another client are still on their way to this one: let its owner finish the rotation, or delete the other one first".to_owned()
        }
        ClientRefusal::NoClient | ClientRefusal::RotatedElsewhere | ClientRefusal::TooManyApiKeys => refusal.to_string(),
        ClientRefusal::Shared(Refusal::BadSetting(field)) if field == "group" => "this account is in 32 groups already".to_owned(),
        ClientRefusal::Shared(Refusal::BadSetting(field)) => format!("unknown {field}: see `postern accounts show`"),
        ClientRefusal::Shared(Refusal::AddressReserved | Refusal::AddressReplaced { .. }) => {
            "this address is reserved: free it with `postern accounts release-address`".to_owned()
        }
        ClientRefusal::Shared(Refusal::AddressNotReserved) => "this is not a reserved former address".to_owned(),
        ClientRefusal::Shared(Refusal::AddressTaken) => "this address has an account already".to_owned(),
        other => format!("refused: {}", other.code()),
    }
}
