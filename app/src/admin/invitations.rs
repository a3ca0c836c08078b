//! Invites people, one at a time or from a file. An invitation creates the account.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use postern_core::engine::{Paged, Transaction};
use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{
    Account, EmailAddress, FactorRecord, GroupId, GroupName, Language, MAX_MEMBERSHIPS, PendingInvitation, Refusal,
    User, UserId, UserName,
};
use postern_core::rules::limits;
use serde_json::json;

use super::digest::plan_digest;
use super::error::{AdminRefusal, MAX_GROUPS, Result, UseCaseError};
use super::invitees::InviteeFile;
use super::service::{AdminService, account_mut};
use super::views::{Invitation, InvitationReport};
use crate::applications::Groups;
use crate::audit::Action;
use crate::import::FileProblem;
use crate::users::records::InvitationTicket;
use crate::users::{
    AccountFilter, AccountOrder, INVITATION, Invitee, UserEdit, address_factor, address_of, inviter_address,
    stage_queued_email, tables, user_names,
};
use crate::{email, i18n};

/// The number of invitations on a page.
const PAGE_SIZE: usize = 200;

/// An invitation that is part of a transaction.
struct Staged {
    invitation: Invitation,
    /// The groups that the account had before.
    earlier_groups: Vec<GroupName>,
    /// Whether the person had a valid invitation that gives the same.
    is_repetition: bool,
    /// Whether the invitation creates the account.
    is_new: bool,
}

/// A file that has been checked.
struct ImportPlan {
    /// The people to invite, each with the result of a trial.
    trials: Vec<(Invitee, Staged)>,
    /// Says who is not invited.
    report: InvitationReport,
    digest: String,
}

/// What an import would do.
#[derive(Clone, Debug)]
pub struct ImportPreview {
    /// The invitations that it would send, in the order of the file.
    pub people: Vec<PlannedInvitation>,
    pub report: InvitationReport,
    /// Identifies these invitations, for [`AdminService::import_as_previewed`].
    pub digest: String,
}

#[derive(Clone, Debug)]
pub struct PlannedInvitation {
    pub invitation: Invitation,
    /// Whether it creates the account. Otherwise it replaces an earlier invitation.
    pub is_new: bool,
    /// Whether the file gives the user name. One that Postern chooses can differ from that of the preview.
    pub has_chosen_user_name: bool,
    /// Whether the organisation has configured its email domains, and the address is at none of them.
    pub is_external: bool,
}

/// What an invitation does to the groups of somebody who was invited before.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EarlierGroups {
    /// For a file, which says everything about a person, and whose report names the groups that were removed.
    Replace,
    KeepUnlessGiven,
}

impl AdminService {
    /// Creates an invited account and emails its invitation, which admits the person even if sign-up is closed. Somebody
    /// who was invited before gets a new one, and keeps their names and language unless `invitee` has others. Their
    /// groups are replaced if `invitee` has any. Groups that do not exist are created, and the result names them.
    ///
    /// # Errors
    ///
    /// Fails if the address or the user name is in use or reserved. Giving a user name or groups, and changing an
    /// administrator's invitation, need `accounts:manage`.
    pub async fn invite(&self, invitee: Invitee) -> Result<Invitation> {
        self.require_for(&invitee)?;
        Ok(self.commit_invitation(&invitee, EarlierGroups::KeepUnlessGiven).await?.invitation)
    }

    /// Invites the people in a CSV file. `groups` are added to those of each row, and `language` is the default for
    /// new accounts. Nothing is written unless all rows are valid, and then each person is one commit. People who have
    /// signed in or have this very invitation are skipped, so repeating an interrupted import completes it.
    ///
    /// # Errors
    ///
    /// `InvalidFile` with the bad rows.
    pub async fn import_invitations(
        &self,
        csv: &str,
        groups: &[GroupName],
        language: Language,
    ) -> Result<InvitationReport> {
        let plan = self.try_import(csv, groups, language).await?;
        self.commit_import(plan).await
    }

    /// Like [`Self::import_invitations`], after a preview that had this [digest](ImportPreview::digest).
    ///
    /// # Errors
    ///
    /// Also `ChangedSincePreview`, if the invitations would differ from those of the preview. None is sent then.
    pub async fn import_as_previewed(
        &self,
        csv: &str,
        groups: &[GroupName],
        language: Language,
        digest: &str,
    ) -> Result<InvitationReport> {
        let plan = self.try_import(csv, groups, language).await?;
        if plan.digest != digest {
            return Err(AdminRefusal::ChangedSincePreview.into());
        }
        self.commit_import(plan).await
    }

    async fn commit_import(&self, plan: ImportPlan) -> Result<InvitationReport> {
        let ImportPlan { trials, mut report, .. } = plan;
        for (invitee, _) in trials {
            let staged = self.commit_invitation(&invitee, EarlierGroups::Replace).await?;
            report.add(&staged.invitation, &staged.earlier_groups);
        }
        Ok(report)
    }

    /// Returns what [`Self::import_invitations`] would do, and changes nothing.
    ///
    /// # Errors
    ///
    /// As [`Self::import_invitations`].
    pub async fn preview_import(&self, csv: &str, groups: &[GroupName], language: Language) -> Result<ImportPreview> {
        let ImportPlan { trials, mut report, digest } = self.try_import(csv, groups, language).await?;
        let mut people = Vec::new();
        for (invitee, Staged { invitation, earlier_groups, is_new, .. }) in trials {
            report.add(&invitation, &earlier_groups);
            let has_chosen_user_name = invitee.user_name.is_some();
            let is_external = self.is_external(&invitee.address);
            people.push(PlannedInvitation { invitation, is_new, has_chosen_user_name, is_external });
        }
        Ok(ImportPreview { people, report, digest })
    }

    fn is_external(&self, address: &EmailAddress) -> bool {
        let settings = &self.backend.settings;
        let mailbox = address.without_subaddress();
        let mut domains = settings.sign_up.domains().chain(&settings.domains).peekable();
        domains.peek().is_some() && !domains.any(|domain| domain.matches(&mailbox))
    }

    /// Checks a file, and changes nothing.
    async fn try_import(&self, csv: &str, groups: &[GroupName], language: Language) -> Result<ImportPlan> {
        self.require(SupportAccounts)?;
        let InviteeFile { rows, skipped, ignored_columns } =
            InviteeFile::read(csv, groups, language).map_err(AdminRefusal::from)?;
        let mut report = InvitationReport { skipped, ignored_columns, ..InvitationReport::default() };
        let mut problems = Vec::new();
        let mut trials = Vec::new();
        let mut first_places = BTreeMap::<String, String>::new();
        let mut emails_per_mailbox = BTreeMap::<String, u32>::new();
        for (place, invitee) in rows {
            self.require_for(&invitee)?;
            let Invitee { address, user_name, .. } = &invitee;
            let keys = [Some(address.normalized()), user_name.as_ref().map(ToString::to_string)];
            if let Some((value, first)) = keys.iter().flatten().find_map(|key| first_places.get_key_value(key)) {
                let reason = t!("import-listed-before", value = value.as_str(), place = first.as_str());
                problems.push(FileProblem::new(&place, reason));
                continue;
            }
            first_places.extend(keys.into_iter().flatten().map(|key| (key, place.clone())));
            // A trial, whose transaction is dropped.
            match self.stage_invitation(&mut self.backend.begin(), &invitee, EarlierGroups::Replace).await {
                Ok(staged) if staged.is_repetition => report.already_invited += 1,
                Ok(staged) => {
                    let planned = emails_per_mailbox.entry(address.without_subaddress()).or_default();
                    if let Some(until) = self.emails.next_mass_email_at(address, *planned).await? {
                        problems.push(FileProblem::new(&place, AdminRefusal::TooManyEmails { until }.message()));
                    }
                    *planned += 1;
                    trials.push((invitee, staged));
                }
                Err(UseCaseError::Refused(AdminRefusal::Shared(Refusal::AddressTaken | Refusal::AccountDisabled))) => {
                    report.have_account += 1;
                    report.skipped.push(FileProblem::new(&address.to_string(), t!("import-skipped-has-account")));
                }
                Err(UseCaseError::Refused(refusal)) => problems.push(FileProblem::new(&place, refusal.message())),
                Err(error) => return Err(error),
            }
        }
        if !problems.is_empty() {
            return Err(AdminRefusal::from(problems).into());
        }
        let existing = Arc::clone(self.registry.refresh().await?.groups());
        let named = trials.iter().flat_map(|(invitee, _)| &invitee.groups);
        let new_groups: BTreeSet<&GroupName> = named.filter(|name| existing.find(name).is_none()).collect();
        if existing.count() + new_groups.len() > MAX_GROUPS {
            return Err(AdminRefusal::TooManyGroups.into());
        }
        let digest = import_digest(&trials, &existing);
        Ok(ImportPlan { trials, report, digest })
    }

    /// Sends an invitation again with a new link, even an expired one, and extends it. Nothing else changes, not even
    /// who vouches for it. The extension ends with the operator's role.
    ///
    /// # Errors
    ///
    /// `NoInvitation` if the address has none, or it was accepted or revoked, and `TooManyEmails`.
    pub async fn resend_invitation(&self, address: &EmailAddress) -> Result<Invitation> {
        self.require(SupportAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            let resent_by = self.issue(&mut tx).await?;
            let (mut edit, invitation) = self.edit_invitation(&mut tx, address).await?;
            let catalog = self.registry.current().await?;
            let invitation = PendingInvitation { resent_by, ..invitation };
            let sent = self.send_invitation(&mut tx, &mut edit, invitation, catalog.groups()).await?;
            if !tx.is_retry() {
                self.count_email_to(address).await?;
            }
            self.users.save(&mut tx, edit).await?;
            if tx.commit().await?.is_done() {
                return Ok(sent);
            }
        }
    }

    /// Revokes an invitation. The account stays, without its groups, and cannot sign in until it is invited again.
    ///
    /// # Errors
    ///
    /// As [`Self::resend_invitation`]. Revoking an administrator's invitation needs `accounts:manage`.
    pub async fn revoke_invitation(&self, address: &EmailAddress) -> Result<()> {
        self.require(SupportAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let (mut edit, _) = self.edit_invitation(&mut tx, address).await?;
            if has_administrators_grants(&edit.user) && !self.has(ManageAccounts) {
                return Err(self.refuse(AdminRefusal::AdministratorsInvitation, ManageAccounts.scope()).into());
            }
            self.users.revoke_invitation(&mut tx, &mut edit).await?;
            self.save(&mut tx, edit, self.event(Action::InvitationRevoked).address(address).into()).await?;
            if tx.commit().await?.is_done() {
                return Ok(());
            }
        }
    }

    /// Returns a page of the invitations that were neither accepted nor revoked, sorted by address.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read accounts.
    pub async fn invitations(&self, cursor: Option<String>) -> Result<Paged<Invitation>> {
        self.require(ReadAccounts)?;
        let filter = AccountFilter { has_invitation: true, ..AccountFilter::default() };
        let page =
            self.people.page(&filter, AccountOrder::Address.into(), self.open_cursor(cursor)?, PAGE_SIZE).await?;
        let accounts = self.repository.load_accounts(&page.ids).await?;
        let catalog = self.registry.refresh().await?;
        let now = self.backend.now();
        let items = accounts.iter().filter_map(|found| Invitation::of(&found.user, catalog.groups(), now)).collect();
        Ok(Paged { items, next: page.next })
    }

    fn require_for(&self, invitee: &Invitee) -> Result<(), AdminRefusal> {
        self.require(SupportAccounts)?;
        if invitee.needs_administrator() { self.require(ManageAccounts) } else { Ok(()) }
    }

    async fn commit_invitation(&self, invitee: &Invitee, earlier_groups: EarlierGroups) -> Result<Staged> {
        let mut tx = self.backend.begin();
        loop {
            let staged = self.stage_invitation(&mut tx, invitee, earlier_groups).await?;
            if !tx.is_retry() {
                self.count_email_to(&invitee.address).await?;
            }
            if tx.commit().await?.is_done() {
                return Ok(staged);
            }
        }
    }

    async fn stage_invitation(
        &self,
        tx: &mut Transaction<'_>,
        invitee: &Invitee,
        earlier_groups: EarlierGroups,
    ) -> Result<Staged> {
        let issuer = self.issue(tx).await?;
        let invited = self.edit_invited(tx, &invitee.address).await?;
        let is_new = invited.is_none();
        let mut edit = match invited {
            Some(edit) => edit,
            None => self.create_invited(tx, invitee).await?,
        };
        let groups = self.stage_groups(tx, &invitee.groups).await?;
        let account = account_mut(&mut edit.user)?;
        account.groups.retain(|id| groups.all.name(*id).is_some());
        let earlier = account.clone();
        let is_from_administrator = self.has(ManageAccounts);
        let invitation = if is_from_administrator || !has_administrators_grants(&edit.user) {
            if earlier_groups == EarlierGroups::Replace || !groups.ids.is_empty() {
                replace_groups(account_mut(&mut edit.user)?, &groups.ids)?;
            }
            self.apply_invitee(tx, &mut edit, invitee).await?;
            PendingInvitation {
                expires_at: tx.now,
                is_revoked: false,
                is_from_administrator,
                issuer,
                resent_by: None,
                link_nonce: None,
                is_rejected: false,
                is_unsent: false,
            }
        } else {
            // The help desk can only send an administrator's invitation again.
            let changes_name = invitee.display_name.is_some() && invitee.display_name != earlier.display_name;
            let Some(invitation) = earlier.invitation.filter(|it| !it.is_revoked && !changes_name) else {
                return Err(self.refuse(AdminRefusal::AdministratorsInvitation, ManageAccounts.scope()).into());
            };
            PendingInvitation { resent_by: issuer, ..invitation }
        };
        let had_the_same =
            |it: PendingInvitation| it.is_open(tx.now) && it.is_from_administrator == invitation.is_from_administrator;
        let is_repetition =
            earlier.invitation.is_some_and(had_the_same) && gives_the_same(&earlier, account_mut(&mut edit.user)?);
        let sent = self.send_invitation(tx, &mut edit, invitation, &groups.all).await?;
        let invitation = Invitation { created_groups: groups.created, ..sent };
        self.users.save(tx, edit).await?;
        Ok(Staged { invitation, earlier_groups: groups.all.names(&earlier.groups), is_repetition, is_new })
    }

    /// Gives an invited account the names and the language of `invitee`.
    async fn apply_invitee(&self, tx: &mut Transaction<'_>, edit: &mut UserEdit<'_>, invitee: &Invitee) -> Result<()> {
        let account = account_mut(&mut edit.user)?;
        let changes_name = invitee.display_name.is_some() && invitee.display_name != account.display_name;
        if changes_name && account.has_name_from_directory() {
            return Err(AdminRefusal::NameFromDirectory.into());
        }
        account.display_name = invitee.display_name.clone().or(account.display_name.take());
        account.language = invitee.language.unwrap_or(account.language);
        let is_newly_vouched_for = self.has(ManageAccounts)
            && account.directory.is_none()
            && account.invitation.is_some_and(|earlier| !earlier.is_from_administrator);
        if invitee.user_name.is_some() || is_newly_vouched_for {
            account.user_name = self.user_name_for(tx, edit.id, invitee).await?;
        }
        Ok(())
    }

    async fn create_invited(&self, tx: &mut Transaction<'_>, invitee: &Invitee) -> Result<UserEdit<'_>> {
        let id = self.backend.entropy.id();
        let user_name = self.user_name_for(tx, id, invitee).await?;
        let mut edit = self.users.create(tx, id);
        edit.user.account = Some(Account::new(user_name, invitee.default_language, tx.now));
        let email = address_factor(&invitee.address, self.backend.entropy.id(), tx.now);
        // Nobody has shown yet that they can read this mailbox.
        edit.user.factors.push(FactorRecord { last_used_at: None, ..email });
        Ok(edit)
    }

    async fn user_name_for(&self, tx: &mut Transaction<'_>, id: UserId, invitee: &Invitee) -> Result<UserName> {
        match &invitee.user_name {
            Some(name) if user_names::is_available(&self.backend, tx, name, id).await? => Ok(name.clone()),
            Some(_) => Err(AdminRefusal::UserNameTaken.into()),
            None => Ok(user_names::generate(&self.backend, tx, id, &invitee.address, self.has(ManageAccounts)).await?),
        }
    }

    /// Begins a change to the invited account that has an address. Returns `None` if no account has it.
    async fn edit_invited(&self, tx: &mut Transaction<'_>, address: &EmailAddress) -> Result<Option<UserEdit<'_>>> {
        let Some(found) = self.repository.find_by_address(address, tx.now).await? else { return Ok(None) };
        let Some(mut edit) = self.users.edit(tx, found.id).await? else { return Ok(None) };
        if !edit.user.is_invited() {
            return Err(Refusal::AddressTaken.into());
        }
        if edit.user.is_disabled() {
            return Err(Refusal::AccountDisabled.into());
        }
        self.check_target(&edit.user)?;
        self.users.end_withdrawn_invitation(tx, &mut edit).await?;
        Ok(Some(edit))
    }

    /// Like [`Self::edit_invited`], for an invitation that was not revoked.
    async fn edit_invitation(
        &self,
        tx: &mut Transaction<'_>,
        address: &EmailAddress,
    ) -> Result<(UserEdit<'_>, PendingInvitation)> {
        let edit = match self.edit_invited(tx, address).await {
            Err(UseCaseError::Refused(AdminRefusal::Shared(Refusal::AddressTaken))) => None,
            edit => edit?,
        };
        let invitation = edit.as_ref().and_then(|edit| edit.user.invitation().copied()).filter(|it| !it.is_revoked);
        Ok(edit.zip(invitation).ok_or(AdminRefusal::NoInvitation)?)
    }

    /// Gives an account an invitation that lasts from now on, with its email and its audit event. The links in earlier
    /// emails become void.
    pub(super) async fn send_invitation(
        &self,
        tx: &mut Transaction<'_>,
        edit: &mut UserEdit<'_>,
        invitation: PendingInvitation,
        groups: &Groups,
    ) -> Result<Invitation> {
        let now = tx.now;
        let expires_at = now + limits::INVITATION_LIFETIME;
        let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;
        let inviter = inviter_address(tx, invitation).await?;
        let ticket = InvitationTicket { user: edit.id, nonce: self.backend.entropy.id() };
        let link = self.backend.seal_link(INVITATION, &tables::invitation_ticket(), &ticket)?;
        let account = account_mut(&mut edit.user)?;
        let link_nonce = Some(ticket.nonce);
        account.invitation =
            Some(PendingInvitation { expires_at, link_nonce, is_rejected: false, is_unsent: false, ..invitation });
        let mut event = self.event(Action::InvitationSent).address(&address);
        let names: Vec<String> = groups.names(&account.groups).into_iter().map(String::from).collect();
        event.detail = (!names.is_empty()).then(|| names.join(" "));
        let render = || email::invitation(self.emails.sender(), address, inviter.as_deref(), link, now);
        let email = i18n::with_language(account.language, render);
        stage_queued_email(tx, edit.id, &email)?;
        self.emails.stage(tx, email)?;
        tx.put(&tables::last_invitation(), &expires_at, Some(expires_at))?;
        edit.effects.audit.push(event.about(edit.id, &edit.user));
        Ok(Invitation::of(&edit.user, groups, now).ok_or(AdminRefusal::NoInvitation)?)
    }
}

fn replace_groups(account: &mut Account, groups: &[GroupId]) -> Result<(), AdminRefusal> {
    account.replace_operator_groups(groups);
    if account.groups.len() > MAX_MEMBERSHIPS { Err(AdminRefusal::TooMany) } else { Ok(()) }
}

/// Returns whether an invited account has something that only an administrator can give.
pub(super) fn has_administrators_grants(user: &User) -> bool {
    user.invitation().is_some_and(|invitation| invitation.is_from_administrator)
        || user.account.as_ref().is_some_and(|account| !account.groups.is_empty())
}

/// Leaves out what differs from one trial to the next: the expiry, and the user names that Postern chooses.
fn import_digest(trials: &[(Invitee, Staged)], groups: &Groups) -> String {
    let rows = trials.iter().map(|(invitee, Staged { invitation, earlier_groups, is_new, .. })| {
        let user_name = invitee.user_name.as_ref().map(ToString::to_string);
        let address = invitee.address.normalized();
        json!([address, user_name, invitation.display_name, invitation.groups, earlier_groups, is_new])
    });
    let names = trials.iter().flat_map(|(invitee, _)| invitee.groups.iter().cloned());
    plan_digest(&serde_json::Value::Array(rows.collect()), names, groups)
}

fn gives_the_same(a: &Account, b: &Account) -> bool {
    a.user_name == b.user_name && a.display_name == b.display_name && a.groups == b.groups && a.language == b.language
}
