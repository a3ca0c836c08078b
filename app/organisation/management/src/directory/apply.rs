//! Applies the changes of a directory run. Each account is brought in line with its directory entry in a single commit.
//! Nothing here changes an existing account's address, factors, recovery link or role.

use postern_admin::Result;
use postern_applications::Groups;
use postern_core::assurance;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{
    Account, DirectoryLink, EntryStatus, FactorRecord, GroupId, GroupName, MAX_MEMBERSHIPS, PendingInvitation,
    SourceEntry, User,
};
use postern_directory::plan::{Change, LoginNameChange};
use postern_directory::{ChangeKind, EntryProblemKind};
use postern_identity::Suspension;
use postern_identity::accounts::{UserEdit, address_factor, address_of, tables, user_names};
use postern_identity::audit::{Action, AuditEvent};
use postern_identity::people::{PersonRow, has_unverified_address};

use postern_admin::Admin;
use postern_admin::Field;
use postern_admin::changes::record_change;
use postern_admin::privileges;
use postern_admin::require_other_administrator;
use postern_admin::targets::account_mut;
use postern_admin::{AdminError, AdminRefusal};

/// Applies the changes of a plan on behalf of one actor: either the directory or an admin.
#[derive(Clone)]
pub(super) struct Applier {
    pub(super) admin: Admin,
}

impl Applier {
    /// Creates the groups that are mapped from the directory. They are created even without members, so that admins can
    /// already give them access to applications.
    pub(super) async fn create_mapped_groups(&self, names: &[GroupName]) -> Result<(), InternalError> {
        match self.admin.new_groups().create_groups(names).await {
            // A refusal means that the portal has too many groups. Carry on: the members of a group that cannot be
            // created are later reported as problems.
            Ok(_) | Err(AdminError::Refused(_)) => Ok(()),
            Err(AdminError::InternalError(error)) => Err(error),
        }
    }

    /// Applies a change to one account. If the change fails for a reason that concerns only this account, returns that
    /// problem instead of an error, so that the run can continue.
    pub(super) async fn apply_directory_change(
        &self,
        change: &Change<'_>,
        invites: bool,
    ) -> Result<Option<EntryProblemKind>, InternalError> {
        match self.commit_directory_change(change, invites).await {
            Ok(()) => Ok(None),
            Err(AdminError::Refused(AdminRefusal::LastAdministrator)) => {
                self.apply_without_disabling(change).await?;
                Ok(Some(EntryProblemKind::LastAdministrator))
            }
            Err(error) => skip_account(error).map(|()| Some(EntryProblemKind::NotApplied)),
        }
    }

    /// Applies a change to the last administrator, whose entry is missing. The account stays enabled, but loses the
    /// groups that came from the directory.
    async fn apply_without_disabling(&self, change: &Change<'_>) -> Result<(), InternalError> {
        let mut change = change.clone();
        change.after.status = EntryStatus::Enabled;
        change.after.groups.clear();
        if change.before() == Some(&change.after) {
            return Ok(());
        }
        self.commit_directory_change(&change, false).await.or_else(skip_account)
    }

    async fn commit_directory_change(&self, change: &Change<'_>, invites: bool) -> Result<()> {
        self.admin
            .transact(async |tx| {
                let groups = self.admin.new_groups().stage_groups(tx, &change.after.groups).await?;
                let mut edit = match change.account {
                    Some(account) => self.admin.changes().edit(tx, account.id).await?,
                    None => self.create_joiner(tx, change).await?,
                };
                self.check_planned_for(change, &edit.user, &groups.all)?;

                self.follow_entry(tx, &mut edit, change, change.after.with_groups(groups.ids), &groups.all).await?;
                if change.kind() == ChangeKind::Create
                    && invites
                    && let Some(invitation) = edit.user.invitation().copied()
                {
                    self.admin.invitations().send_invitation(tx, &mut edit, invitation, &groups.all).await?;
                }

                self.admin.changes().save(tx, edit).await?;
                Ok(())
            })
            .await
    }

    /// Like [`Self::apply_directory_change`], for a login name.
    pub(super) async fn apply_login_name(
        &self,
        change: &LoginNameChange,
    ) -> Result<Option<EntryProblemKind>, InternalError> {
        match Box::pin(self.commit_login_name(change)).await {
            Ok(()) => Ok(None),
            Err(error) => skip_account(error).map(|()| Some(EntryProblemKind::NotApplied)),
        }
    }

    async fn commit_login_name(&self, change: &LoginNameChange) -> Result<()> {
        let LoginNameChange { person, name, is_dropped, .. } = change;
        let account = person.account.as_ref().or(person.address.as_ref()).ok_or(AdminRefusal::NoAccount)?;
        let id = self.admin.targets().find_id(account).await?;

        self.admin
            .transact(async |tx| {
                // A leaver keeps their login name until somebody else is given it, so first take the name from its
                // current holder.
                if !is_dropped
                    && let Some(holder) = tx.get(&tables::login_name(&self.admin.backend.lookup, name)).await?
                    && let Some(edit) = self.admin.editor.edit(tx, holder).await?
                {
                    self.drop_login_name(tx, edit, name).await?;
                }

                let mut edit = self.admin.changes().edit(tx, id).await?;
                if account_mut(&mut edit.user)?.organisation.source_entry().is_none_or(|entry| entry.id != person.entry)
                {
                    return Err(AdminRefusal::ChangedSincePreview.into());
                }
                if *is_dropped {
                    self.drop_login_name(tx, edit, name).await?;
                } else {
                    self.give_login_name(tx, edit, name).await?;
                }
                Ok(())
            })
            .await
    }

    async fn give_login_name(&self, tx: &mut Transaction<'_>, mut edit: UserEdit<'_>, name: &str) -> Result<()> {
        let link =
            account_mut(&mut edit.user)?.organisation.directory.as_mut().ok_or(AdminRefusal::ChangedSincePreview)?;
        link.give_login_name(name);

        let event = self.admin.event(Action::DirectoryNameGiven).detail(name);
        self.admin.changes().save_change(tx, edit, event.into()).await
    }

    async fn drop_login_name(&self, tx: &mut Transaction<'_>, mut edit: UserEdit<'_>, name: &str) -> Result<()> {
        let link =
            account_mut(&mut edit.user)?.organisation.directory.as_mut().ok_or(AdminRefusal::ChangedSincePreview)?;
        link.drop_login_name(name);

        let event = self.admin.event(Action::DirectoryNameDropped).detail(name);
        self.admin.changes().save_change(tx, edit, event.into()).await
    }

    /// Creates an account in `tx` for a person who is new in the directory. Nobody can sign in to the account until its
    /// invitation is sent.
    async fn create_joiner(&self, tx: &mut Transaction<'_>, change: &Change<'_>) -> Result<UserEdit<'_>> {
        self.admin.authorise_again(tx).await?;
        let address = change.after.address.as_ref().ok_or(AdminRefusal::Invalid(Field::Address))?;
        let id = self.admin.backend.entropy.id();
        let user_name = user_names::generate_from(&self.admin.backend, tx, id, change.user_name.as_deref()).await?;
        let mut account = Account::new(user_name, change.language.unwrap_or_default(), tx.now);
        account.invitation = Some(PendingInvitation::unsent(tx.now));
        let mut edit = self.admin.editor.create(tx, id);
        edit.user.account = Some(account);
        let email = address_factor(address, self.admin.backend.entropy.id(), tx.now);
        // Leave `last_used_at` unset, because nobody has proved yet that they can read this mailbox.
        edit.user.factors.push(FactorRecord { last_used_at: None, ..email });
        Ok(edit)
    }

    /// Checks that a planned change still applies. Fails if the account has changed since the plan was made, for
    /// example if it is now linked to a different entry.
    fn check_planned_for(&self, change: &Change<'_>, user: &User, groups: &Groups) -> Result<()> {
        let followed = user.account.as_ref().and_then(|account| account.organisation.source_entry());
        let followed = followed.map(|entry| entry.with_groups(groups.names(&entry.groups)));
        let is_adoptable = match change.account {
            Some(planned) if change.kind() == ChangeKind::Adopt => {
                self.admin.check_target(user)?;
                let has_same_address = address_of(user)?.is_some_and(|it| it.normalized() == planned.address);
                let needs_resolution = user.role().is_some() || has_unverified_address(user);
                has_same_address && (change.is_resolution || !needs_resolution)
            }
            _ => true,
        };
        let follows_same_entry = followed.as_ref() == change.before();
        if follows_same_entry && is_adoptable { Ok(()) } else { Err(AdminRefusal::ChangedSincePreview.into()) }
    }

    /// Gives an account the display name, the groups and the status of `entry`, and records an audit event for each
    /// change.
    async fn follow_entry(
        &self,
        tx: &mut Transaction<'_>,
        edit: &mut UserEdit<'_>,
        change: &Change<'_>,
        entry: SourceEntry,
        groups: &Groups,
    ) -> Result<()> {
        let enables = self.enables(edit, change).await?;
        let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;
        let account = account_mut(&mut edit.user)?;

        let mut events = Vec::new();
        match change.kind() {
            ChangeKind::Create => {
                events.push(self.admin.event(Action::DirectoryAccountAdded).address(&address).detail(&entry.dn));
            }
            ChangeKind::Adopt => events.push(self.admin.event(Action::DirectoryLinked).detail(&entry.dn)),
            ChangeKind::Disable | ChangeKind::Update | ChangeKind::Enable | ChangeKind::LoginName => {}
        }

        if entry.display_name.is_some() && entry.display_name != account.display_name {
            let old_name = std::mem::replace(&mut account.display_name, entry.display_name.clone());
            if change.kind() != ChangeKind::Create {
                let new_event = |action| self.admin.event(action);
                events.push(AuditEvent::account_renamed(new_event, old_name.as_deref(), entry.display_name.as_deref()));
            }
        }

        if let Some(proposed) = entry.proposed_address(&address.normalized())
            && account.organisation.source_entry().and_then(|before| before.address.as_ref()) != Some(proposed)
        {
            events.push(self.admin.event(Action::AddressProposed).address(proposed));
        }
        for (action, name) in follow_groups(account, &entry.groups, groups)? {
            events.push(self.admin.event(action).detail(name));
        }

        let disabled_at = account.organisation.disabled_by_directory_at();
        let is_enabled = entry.is_enabled();
        let login_names = match change.kind() {
            ChangeKind::Create | ChangeKind::Adopt => change.login_names.clone(),
            _ => account.organisation.directory.as_deref().map_or_default(DirectoryLink::login_names),
        };
        let mut link = Box::new(DirectoryLink { entry, disabled_at, login_name: None, principal_name: None });
        for name in &login_names {
            link.give_login_name(name);
        }
        account.organisation.directory = Some(link);

        if enables {
            account.organisation.accept_return();
            if edit.user.has_ended(tx.time_bounds().earliest) {
                // The account's end date has passed, so disable it now. The periodic upkeep would normally have done
                // that, but it skips accounts that the directory has disabled.
                assurance::disable(&mut edit.user, tx.now);
            } else {
                self.admin.accounts().resume_if_enabled(tx, edit).await?;
                events.push(self.admin.event(Action::AccountEnabled));
            }
        } else if !is_enabled && disabled_at.is_none() {
            self.mark_disabled(tx, edit, change.after.status).await?;
            events.push(self.admin.event(Action::AccountDisabled));
        }

        Ok(events.into_iter().try_for_each(|event| record_change(edit, event.into()))?)
    }

    async fn mark_disabled(
        &self,
        tx: &mut Transaction<'_>,
        edit: &mut UserEdit<'_>,
        status: EntryStatus,
    ) -> Result<()> {
        // Do not disable the last administrator just because their entry is missing. The cause may be a wrong search
        // filter, which must not lock everybody out of the console.
        if status == EntryStatus::Missing {
            require_other_administrator(tx, edit).await?;
        }
        assurance::disable_by_directory(&mut edit.user, tx.now);
        Ok(self.admin.key_owners.suspend_keys(tx, edit.id, &edit.user, Suspension::Disabled).await?)
    }

    /// Returns whether a change enables an account that the directory had disabled. Fails if that would restore rights
    /// which the change's actor is not allowed to grant.
    async fn enables(&self, edit: &UserEdit<'_>, change: &Change<'_>) -> Result<bool> {
        let is_marked =
            edit.user.account.as_ref().and_then(|account| account.organisation.disabled_by_directory_at()).is_some();
        if !is_marked || !change.after.is_enabled() {
            return Ok(false);
        }
        if change.is_resolution {
            self.admin.accounts().check_may_enable(edit).await?;
            return Ok(true);
        }
        if change.kind() != ChangeKind::Enable {
            return Ok(false);
        }

        let catalog = self.admin.registry.refresh().await?;
        let row = PersonRow::of(&edit.user).ok_or(AdminRefusal::NoAccount)?;
        if privileges::exceed_directory(&catalog, edit.id, &row) {
            return Err(AdminRefusal::ChangedSincePreview.into());
        }
        Ok(true)
    }
}

/// Replaces the groups that the account has from the directory with `wanted`, and returns the groups that it left and
/// joined.
///
/// A group that an admin added by hand is kept. If that group is also in `wanted`, the membership counts as coming from
/// the directory from then on.
fn follow_groups<'g>(
    account: &mut Account,
    wanted: &[GroupId],
    groups: &'g Groups,
) -> Result<Vec<(Action, &'g GroupName)>, AdminRefusal> {
    let is_lost = |id: &GroupId| account.organisation.has_group_from_directory(*id) && !wanted.contains(id);
    let left: Vec<GroupId> = account.organisation.groups.iter().copied().filter(is_lost).collect();
    let joined: Vec<GroupId> = wanted.iter().copied().filter(|id| !account.organisation.groups.contains(id)).collect();
    account.organisation.groups.retain(|id| !left.contains(id) && !groups.is_deleted(*id));
    account.organisation.groups.extend(&joined);
    account.organisation.groups.sort();
    if !joined.is_empty() && account.organisation.groups.len() > MAX_MEMBERSHIPS {
        return Err(AdminRefusal::TooManyMemberships);
    }
    let left = left.into_iter().map(|id| (Action::GroupLeft, id));
    let joined = joined.into_iter().map(|id| (Action::GroupJoined, id));
    Ok(left.chain(joined).filter_map(|(action, id)| Some((action, groups.name(id)?))).collect())
}

/// Ignores an error that concerns only one account, so that the run can continue. An outage of the store is returned,
/// and ends the run.
fn skip_account(error: AdminError) -> Result<(), InternalError> {
    match error {
        AdminError::Refused(_) => Ok(()),
        AdminError::InternalError(error @ InternalError::Store(_)) => Err(error),
        AdminError::InternalError(error) => {
            tracing::error!(%error, "a directory run has skipped an account");
            Ok(())
        }
    }
}
