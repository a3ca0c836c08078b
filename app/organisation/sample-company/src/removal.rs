//! Removes the records of a sample company, by their ids. Each step is safe to repeat after an interruption.

use futures::future::try_join_all;
use postern_core::engine::none_if_refused;
use postern_core::model::{EmailAddress, GroupId, UserId, UserName};
use postern_identity::audit::Action;
use postern_identity::{DeletionReason, accounts};
use postern_management::GroupDetails;
use postern_management::{ManagementError, ManagementRefusal, Result};

use super::simulation::{Simulation, UseCases};
use super::tables::{self, SampleRecord};

/// Removes all sample records, except for groups that visitors' own accounts or applications use. Returns the ids of
/// the groups that were kept.
pub(super) async fn remove_all(simulation: &Simulation) -> Result<Vec<GroupId>> {
    let backend = &simulation.backend;
    let records = backend.records.page::<SampleRecord>(&tables::entries(), backend.now()).await?.items;

    let mut accounts = Vec::new();
    let mut groups = Vec::new();
    let mut tokens = Vec::new();

    for record in &records {
        match record {
            SampleRecord::Account { id, address, user_name } => {
                accounts.push(remove_account(simulation, record, *id, address, user_name));
            }
            SampleRecord::Group(id) => groups.push((record, *id)),
            SampleRecord::Token(serial) => tokens.push((record, serial)),
            SampleRecord::Application(id) => {
                remove_application(simulation, id).await?;
                delete_entry(simulation, record).await?;
            }
        }
    }

    try_join_all(accounts).await?;

    for (record, serial) in tokens {
        remove_token_unless_assigned(simulation, serial).await?;
        delete_entry(simulation, record).await?;
    }

    let mut kept = Vec::new();
    for (record, id) in groups {
        if remove_group_unless_used(simulation, id).await? {
            delete_entry(simulation, record).await?;
        } else {
            kept.push(id);
        }
    }
    Ok(kept)
}

/// Deletes an account, if it still exists, and frees its address and its user name for the next company.
async fn remove_account(
    simulation: &Simulation,
    record: &SampleRecord,
    id: UserId,
    address: &EmailAddress,
    user_name: &UserName,
) -> Result<()> {
    remove_api_keys(simulation, address).await?;

    let admin = &simulation.use_cases.upkeep.admin;
    let backend = &simulation.backend;
    let address_key = accounts::tables::address(&backend.lookup, &address.normalized());
    let name_key = accounts::tables::user_name(&backend.lookup, user_name);

    backend
        .transact(async |tx| {
            if let Some(edit) = admin.editor.edit(tx, id).await? {
                let reason = DeletionReason::Requested { releases_address: true };
                admin.deletion.stage(tx, edit, reason, admin.event(Action::AccountDeleted)).await?;
            }

            if tx.get(&address_key).await?.is_some_and(|entry| entry.user == id) {
                tx.delete(&address_key);
            }
            if tx.get(&name_key).await? == Some(id) {
                tx.delete(&name_key);
            }
            tx.delete(&tables::entry(record));
            Ok(())
        })
        .await
}

/// Deletes the MFA API keys of a sample person. The keys belong to an email address, so the next company would
/// otherwise inherit them. A key that is the target of an unfinished rotation is not deleted.
async fn remove_api_keys(simulation: &Simulation, address: &EmailAddress) -> Result<()> {
    let UseCases { mfa_api, admin, .. } = &simulation.use_cases;
    for owned in mfa_api.list_owned(address).await? {
        none_if_refused(mfa_api.delete_for_admin(owned.api_key.key.as_str(), admin.actor()).await)?;
    }
    Ok(())
}

async fn remove_application(simulation: &Simulation, id: &str) -> Result<()> {
    match simulation.use_cases.admin.applications().remove(id).await {
        Err(ManagementError::Refused(ManagementRefusal::NoApplication)) => Ok(()),
        removed => removed,
    }
}

/// Deletes a sample hardware token. If the token is assigned to a visitor's own account, the visitor keeps it.
async fn remove_token_unless_assigned(simulation: &Simulation, serial: &str) -> Result<()> {
    match simulation.use_cases.admin.hardware_tokens().delete(serial).await {
        Err(ManagementError::Refused(
            ManagementRefusal::NoHardwareToken | ManagementRefusal::HardwareTokenAssigned,
        )) => Ok(()),
        removed => removed,
    }
}

/// Deletes a sample group, unless it still has members or something else uses it. Returns whether the group is gone.
async fn remove_group_unless_used(simulation: &Simulation, id: GroupId) -> Result<bool> {
    let admin = &simulation.use_cases.admin;
    let GroupDetails { name, group, applications, is_in_file } = match admin.groups().get(&id.to_string()).await {
        Err(ManagementError::Refused(ManagementRefusal::UnknownGroupId)) => return Ok(true),
        details => details?,
    };
    if group.members > 0 || !applications.is_empty() || is_in_file {
        return Ok(false);
    }
    admin.groups().delete(&name).await?;
    Ok(true)
}

async fn delete_entry(simulation: &Simulation, record: &SampleRecord) -> Result<()> {
    simulation
        .backend
        .transact(async |tx| {
            tx.delete(&tables::entry(record));
            Ok(())
        })
        .await
}
