//! Sends and revokes invitations. Inviting somebody creates their account, in the state *invited*.

use std::collections::{BTreeSet, HashMap};
use std::slice;

use postern_applications::{Groups, Principal};
use postern_core::engine::{InternalError, Paged, Transaction};
use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{
    Account, EmailAddress, EnrolmentWindow, FactorRecord, GroupId, GroupName, Issuer, MAX_MEMBERSHIPS,
    PendingInvitation, Refusal, Timestamp, User, UserId, UserName,
};
use postern_core::rules::limits;
use postern_identity::accounts::records::InvitationTicket;
use postern_identity::accounts::{
    UserEdit, address_factor, address_of, has_address, load_issuer, stage_queued_email, tables, user_names,
};
use postern_identity::admission::{INVITATION, Invitee, end_withdrawn_invitation, revoke_invitation};
use postern_identity::audit::{Action, Trial};
use postern_identity::email::{InvitationEmail, Person};
use postern_identity::i18n;
use postern_identity::people::{AccountFilter, AccountOrder};

use super::views::Invitation;
use crate::account_action::AccountAction;
use crate::admin::Admin;
use crate::end_date::EndDateChange;
use crate::error::{AdminError, AdminRefusal, Result};
use crate::groups::StagedGroups;
use crate::privileges::{is_outside, permissions_to_enable};
use crate::targets::{AccountRef, account_mut};

/// The number of invitations on a page.
const PAGE_SIZE: usize = 200;

/// The result of adding an invitation to a transaction. A preview uses this too, and then never commits the
/// transaction.
#[derive(Clone, Debug)]
pub struct PlannedInvitation {
    pub invitation: Invitation,
    /// The groups that the account had before.
    pub earlier_groups: Vec<GroupName>,
    /// Whether the person already had a valid invitation with the same names, groups, language and end date.
    pub is_repetition: bool,
    /// Whether the invitation creates the account.
    pub is_new: bool,
    /// Whether the real invitation will have the user name of a preview. It will not if the name is made up at random.
    pub has_final_user_name: bool,
}

impl PlannedInvitation {
    /// Returns the user name, unless the real invitation will get a different one.
    pub fn final_user_name(&self) -> Option<&str> {
        self.has_final_user_name.then_some(&self.invitation.user_name)
    }
}

/// What the invitations of one transaction share.
pub(super) struct SharedParts {
    issuer: Option<Issuer>,
    /// All groups, including those that the earlier invitations create.
    pub groups: StagedGroups,
    inviters: Inviters,
}

/// The admins whom invitation emails name, so that each is loaded only once.
#[derive(Default)]
struct Inviters(HashMap<UserId, Option<Person>>);

impl Inviters {
    async fn get(&mut self, tx: &mut Transaction<'_>, issuer: Option<Issuer>) -> Result<Option<Person>> {
        let Some(Issuer { account, .. }) = issuer else { return Ok(None) };
        if let Some(known) = self.0.get(&account) {
            return Ok(known.clone());
        }
        let person = load_issuer(tx, issuer).await?;
        self.0.insert(account, person.clone());
        Ok(person)
    }
}

/// Invites people, one at a time or from a file.
#[derive(Clone)]
pub struct InvitationService {
    pub(super) admin: Admin,
}

impl Admin {
    /// Returns the use cases for invitations.
    pub fn invitations(&self) -> InvitationService {
        InvitationService { admin: self.clone() }
    }
}

impl InvitationService {
    /// Creates an invited account and emails its invitation, which lets the person sign in even if sign-up is closed.
    ///
    /// Somebody who was invited before gets a new invitation. They keep their names and language, unless
    /// `invitee` gives new ones, and their groups, unless it [replaces them](Invitee::replaces_groups). Groups that do
    /// not exist are created, and the result names them.
    ///
    /// # Errors
    ///
    /// Fails if the address or the user name is in use or reserved. The admin needs `accounts:manage` to set a user
    /// name or groups, to invite an address outside the organisation, or to change an administrator's invitation.
    pub async fn invite(&self, invitee: Invitee) -> Result<Invitation> {
        self.require_for(&invitee)?;
        let mut sent = self.commit_invitations(slice::from_ref(&invitee)).await?;
        Ok(sent.remove(0).invitation)
    }

    /// Sends an invitation again with a new link, and extends its validity, even if it has expired. Nothing else
    /// changes, including who is recorded as its sender. The extension is withdrawn if this admin loses their role.
    ///
    /// # Errors
    ///
    /// Fails with `NoInvitation` if the address has no invitation, or if it was accepted or revoked. Also fails with
    /// `OutsideAddress` or `TooManyEmails`.
    pub async fn resend(&self, address: &EmailAddress) -> Result<Invitation> {
        self.admin.require(SupportAccounts)?;

        self.admin
            .transact(async |tx| {
                let resent_by = self.admin.issue(tx).await?;
                let (mut edit, invitation) = self.edit_invitation(tx, address).await?;
                if invitation.is_revoked {
                    return Err(AdminRefusal::NoInvitation.into());
                }
                if !invitation.is_from_administrator {
                    self.check_may_invite(address)?;
                }

                let catalog = self.admin.registry.current().await?;
                let invitation = PendingInvitation { resent_by, ..invitation };
                let sent = self.send_invitation(tx, &mut edit, invitation, catalog.groups()).await?;
                self.admin.changes().save(tx, edit).await?;
                self.admin.changes().count_email_to(tx, address).await?;
                Ok(sent)
            })
            .await
    }

    /// Revokes an invitation. The account stays, without its groups, and cannot sign in until it is invited again. This
    /// also takes back the groups of an invitation that has ended with its sender's access.
    ///
    /// # Errors
    ///
    /// As [`Self::resend`]. Revoking an administrator's invitation needs `accounts:manage`.
    pub async fn revoke(&self, address: &EmailAddress) -> Result<()> {
        self.admin.require(SupportAccounts)?;

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let (mut edit, _) = self.edit_invitation(tx, address).await?;
                if has_administrators_grants(&edit.user) && !self.admin.use_if_held(ManageAccounts) {
                    return Err(self
                        .admin
                        .refuse(AdminRefusal::AdministratorsInvitation, ManageAccounts.scope())
                        .into());
                }

                revoke_invitation(&self.admin.backend, tx, &mut edit).await?;
                self.admin
                    .changes()
                    .save_change(tx, edit, self.admin.event(Action::InvitationRevoked).address(address).into())
                    .await?;
                Ok(())
            })
            .await
    }

    /// Returns a page of the invitations that were neither accepted nor revoked, sorted by address.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn list(&self, cursor: Option<String>) -> Result<Paged<Invitation>> {
        self.admin.require(ReadAccounts)?;
        let filter = AccountFilter { has_invitation: true, ..AccountFilter::default() };
        let page = self
            .admin
            .people
            .page(&filter, AccountOrder::Address.into(), self.admin.summaries().open_cursor(cursor)?, PAGE_SIZE)
            .await?;
        let accounts = self.admin.repository.load_accounts(&page.ids).await?;
        let catalog = self.admin.registry.refresh().await?;
        let now = self.admin.now();
        let items = accounts.iter().filter_map(|found| Invitation::of(&found.user, catalog.groups(), now)).collect();
        Ok(Paged { items, next: page.next })
    }

    pub(super) fn require_for(&self, invitee: &Invitee) -> Result<(), AdminRefusal> {
        self.admin.require(SupportAccounts)?;
        if invitee.needs_administrator() { self.admin.require(ManageAccounts) } else { Ok(()) }
    }

    fn check_may_invite(&self, address: &EmailAddress) -> Result<(), AdminRefusal> {
        if is_outside(&self.admin.backend, address) && !self.admin.use_if_held(ManageAccounts) {
            return Err(self.admin.refuse(AdminRefusal::OutsideAddress, ManageAccounts.scope()));
        }
        Ok(())
    }

    /// Sends invitations in one commit. A commit can count only one email for each mailbox, so this stops before the
    /// second person who has the same mailbox.
    pub(super) async fn commit_invitations(&self, invitees: &[Invitee]) -> Result<Vec<PlannedInvitation>> {
        let mut mailboxes = BTreeSet::new();
        let count = invitees.iter().take_while(|it| mailboxes.insert(it.address.without_subaddress())).count();
        let invitees = &invitees[..count];

        self.admin
            .transact(async |tx| {
                let mut shared = self.begin_invitations(tx, invitees).await?;
                let mut sent = Vec::new();
                for invitee in invitees {
                    let (edit, planned) = self.edit_for(tx, &mut shared, invitee, &BTreeSet::new()).await?;
                    self.admin.changes().save(tx, edit).await?;
                    sent.push(planned);
                    self.admin.changes().count_email_to(tx, &invitee.address).await?;
                }
                Ok(sent)
            })
            .await
    }

    pub(super) fn for_trial(&self) -> Self {
        Self { admin: self.admin.for_trial(Trial::default()) }
    }

    /// Prepares a transaction for these people's invitations, and loads what they will read in a few round trips.
    pub(super) async fn begin_invitations(
        &self,
        tx: &mut Transaction<'_>,
        invitees: &[Invitee],
    ) -> Result<SharedParts> {
        let issuer = self.admin.issue(tx).await?;
        let groups = self.admin.new_groups().stage_groups(tx, &[]).await?;

        let lookup = &self.admin.backend.lookup;
        let mut addresses = Vec::new();
        let mut keys = Vec::new();
        for Invitee { address, user_name, .. } in invitees {
            let name = user_name.clone().or_else(|| UserName::derive(address, None));
            keys.extend(name.map(|name| tables::user_name(lookup, &name).untyped()));
            let address = tables::address(lookup, &address.normalized());
            keys.push(address.untyped());
            addresses.push(address);
        }
        tx.prefetch(keys).await?;

        let mut accounts = Vec::new();
        for address in &addresses {
            accounts.extend(tx.get(address).await?.map(|entry| tables::user(entry.user).untyped()));
        }
        tx.prefetch(accounts).await?;
        Ok(SharedParts { issuer, groups, inviters: Inviters::default() })
    }

    /// Returns what an invitation would do. The transaction must not be committed. `taken` has the user names of the
    /// people who would be invited before this one.
    pub(super) async fn try_invitation(
        &self,
        tx: &mut Transaction<'_>,
        shared: &mut SharedParts,
        invitee: &Invitee,
        taken: &BTreeSet<UserName>,
    ) -> Result<PlannedInvitation> {
        let (edit, planned) = self.edit_for(tx, shared, invitee, taken).await?;
        self.admin.editor.claim_unique_keys(tx, &edit).await?;
        Ok(planned)
    }

    /// Adds an invitation's groups and email to the transaction, and returns the invited account for the caller to save.
    async fn edit_for(
        &self,
        tx: &mut Transaction<'_>,
        SharedParts { issuer, groups, inviters }: &mut SharedParts,
        invitee: &Invitee,
        taken: &BTreeSet<UserName>,
    ) -> Result<(UserEdit<'_>, PlannedInvitation)> {
        let issuer = *issuer;
        let invited = self.edit_invited(tx, &invitee.address).await?;
        let is_new = invited.is_none();
        let mut edit = match invited {
            Some(edit) => edit,
            None => self.create_invited(tx, invitee, taken).await?,
        };

        self.admin.new_groups().stage_next_groups(tx, groups, &invitee.groups)?;
        let account = account_mut(&mut edit.user)?;
        account.organisation.groups.retain(|id| groups.all.name(*id).is_some());

        let earlier = account.clone();
        let new_end_date = invitee.ends_at.filter(|ends_at| Some(*ends_at) != earlier.ends_at);

        // Decide whether to mark the invitation as an administrator's, which stops the help desk from changing it
        // later. In a browser session, it is marked only if sending it needs an administrator's permissions, because
        // only then does the admin verify their passkey. Without this condition, a thief with an administrator's cookie
        // could send an invitation that the help desk cannot revoke.
        let has_grants = has_administrators_grants(&edit.user);
        let needs_administrator =
            has_grants || invitee.needs_administrator() || is_outside(&self.admin.backend, &invitee.address);
        let is_from_administrator =
            self.admin.has(ManageAccounts) && (needs_administrator || self.admin.identity.session.is_none());

        let invitation = if !has_grants || self.admin.use_if_held(ManageAccounts) {
            self.check_may_invite(&invitee.address)?;
            give_groups(account_mut(&mut edit.user)?, &groups.ids, invitee.replaces_groups)?;
            self.apply_invitee(tx, &mut edit, invitee).await?;
            if let Some(ends_at) = new_end_date {
                self.apply_end_date(&mut edit, ends_at).await?;
            }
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
            // The help desk may resend an administrator's invitation, but not change it.
            let changes_name = invitee.display_name.is_some() && invitee.display_name != earlier.display_name;
            let is_unchanged = !changes_name && new_end_date.is_none();
            let Some(invitation) = earlier.invitation.filter(|it| !it.is_revoked && is_unchanged) else {
                return Err(self.admin.refuse(AdminRefusal::AdministratorsInvitation, ManageAccounts.scope()).into());
            };
            PendingInvitation { resent_by: issuer, ..invitation }
        };

        let had_the_same =
            |it: PendingInvitation| it.is_open(tx.now) && it.is_from_administrator == invitation.is_from_administrator;
        let is_repetition =
            earlier.invitation.is_some_and(had_the_same) && gives_the_same(&earlier, account_mut(&mut edit.user)?);
        let sent = self.stage_link(tx, &mut edit, invitation, &groups.all, invitee.note.as_deref(), inviters).await?;
        let invitation = Invitation { created_groups: groups.created.clone(), ..sent };

        let has_final_user_name = invitee.user_name.is_some()
            || user_names::is_derived(&invitation.user_name, &invitee.address)
            || !(is_new || UserName::is_random(&invitation.user_name));
        let earlier_groups = groups.all.names(&earlier.organisation.groups);
        Ok((edit, PlannedInvitation { invitation, earlier_groups, is_repetition, is_new, has_final_user_name }))
    }

    /// Gives an invited account the names and the language of `invitee`.
    async fn apply_invitee(&self, tx: &mut Transaction<'_>, edit: &mut UserEdit<'_>, invitee: &Invitee) -> Result<()> {
        let account = account_mut(&mut edit.user)?;
        let changes_name = invitee.display_name.is_some() && invitee.display_name != account.display_name;
        if changes_name && account.organisation.has_name_from_directory() {
            return Err(AdminRefusal::NameFromDirectory.into());
        }
        account.display_name = invitee.display_name.clone().or(account.display_name.take());
        account.language = invitee.language.unwrap_or(account.language);
        if let Some(name) = &invitee.user_name {
            if !user_names::is_available(&self.admin.backend, tx, name, edit.id).await? {
                return Err(AdminRefusal::UserNameTaken.into());
            }
            account.user_name = name.clone();
        }
        Ok(())
    }

    /// Gives an invited account an end date. To move the date later, the admin must be allowed to grant all the access
    /// that the account has.
    async fn apply_end_date(&self, edit: &mut UserEdit<'_>, ends_at: Timestamp) -> Result<()> {
        let change = EndDateChange { old: edit.user.ends_at(), new: Some(ends_at) };
        change.check_in_future(edit.effects.now)?;
        if edit.user.role().is_some() {
            return Err(AdminRefusal::EndDateWithRole.into());
        }
        if change.is_extension() {
            let catalog = self.admin.registry.refresh().await?;
            for permission in permissions_to_enable(&self.admin.backend, &catalog, edit.id, &edit.user) {
                self.admin.require(permission)?;
            }
        }

        account_mut(&mut edit.user)?.ends_at = change.new;
        edit.effects.audit.push(change.event(&self.admin).about(edit.id, &edit.user));
        Ok(())
    }

    /// Creates an invited account. A user name that the admin has chosen is checked later, by [`Self::apply_invitee`].
    async fn create_invited(
        &self,
        tx: &mut Transaction<'_>,
        invitee: &Invitee,
        taken: &BTreeSet<UserName>,
    ) -> Result<UserEdit<'_>> {
        let id = self.admin.backend.entropy.id();
        let user_name = match &invitee.user_name {
            Some(name) => name.clone(),
            None => user_names::generate_except(&self.admin.backend, tx, id, &invitee.address, taken).await?,
        };
        let mut edit = self.admin.editor.create(tx, id);
        edit.user.account = Some(Account::new(user_name, invitee.default_language, tx.now));
        let email = address_factor(&invitee.address, self.admin.backend.entropy.id(), tx.now);
        // Mark the address as unverified, because nobody has entered a code that was sent to it yet.
        edit.user.factors.push(FactorRecord { last_used_at: None, ..email });
        Ok(edit)
    }

    /// Finds the invited account with this email address, and begins a change to it. Returns `None` if no account has
    /// the address.
    async fn edit_invited(&self, tx: &mut Transaction<'_>, address: &EmailAddress) -> Result<Option<UserEdit<'_>>> {
        let key = tables::address(&self.admin.backend.lookup, &address.normalized());
        let Some(entry) = tx.get(&key).await? else { return Ok(None) };
        let Some(mut edit) = self.admin.editor.edit(tx, entry.user).await? else { return Ok(None) };
        if !has_address(&edit.user, address)? {
            return Ok(None);
        }
        if !edit.user.is_invited() {
            return Err(Refusal::AddressTaken.into());
        }
        if edit.user.is_disabled_or_ended(tx.now) {
            return Err(Refusal::AccountDisabled.into());
        }
        self.admin.check_target(&edit.user)?;
        end_withdrawn_invitation(tx, &mut edit).await?;
        Ok(Some(edit))
    }

    /// Like [`Self::edit_invited`], but also returns the account's invitation. Fails if there is no invitation, or if
    /// it was revoked and has left nothing to take back.
    async fn edit_invitation(
        &self,
        tx: &mut Transaction<'_>,
        address: &EmailAddress,
    ) -> Result<(UserEdit<'_>, PendingInvitation)> {
        let edit = match self.edit_invited(tx, address).await {
            Err(AdminError::Refused(AdminRefusal::Shared(Refusal::AddressTaken))) => None,
            edit => edit?,
        };
        let invitation = edit.as_ref().and_then(|UserEdit { user, .. }| {
            user.invitation().copied().filter(|it| !it.is_revoked || has_administrators_grants(user))
        });
        Ok(edit.zip(invitation).ok_or(AdminRefusal::NoInvitation)?)
    }

    /// Stores an invitation that is valid from now on, restarts the account's enrolment window, and adds the email and
    /// the audit event to the transaction. The links in earlier invitation emails stop working.
    pub async fn send_invitation(
        &self,
        tx: &mut Transaction<'_>,
        edit: &mut UserEdit<'_>,
        invitation: PendingInvitation,
        groups: &Groups,
    ) -> Result<Invitation> {
        self.stage_link(tx, edit, invitation, groups, None, &mut Inviters::default()).await
    }

    /// Does the work of [`Self::send_invitation`]. A trial leaves out the email, which is slow to render.
    async fn stage_link(
        &self,
        tx: &mut Transaction<'_>,
        edit: &mut UserEdit<'_>,
        invitation: PendingInvitation,
        groups: &Groups,
        note: Option<&str>,
        inviters: &mut Inviters,
    ) -> Result<Invitation> {
        let now = tx.now;
        let expires_at = now + limits::INVITATION_LIFETIME;
        let address = address_of(&edit.user)?.ok_or(AdminRefusal::NoAccount)?;
        let ticket = InvitationTicket { user: edit.id, nonce: self.admin.backend.entropy.id() };

        if !self.admin.is_trial() {
            let email = InvitationEmail {
                to: Person::new(&edit.user, address.clone()),
                inviter: inviters.get(tx, invitation.issuer).await?,
                resent_by: inviters.get(tx, invitation.resent_by).await?,
                note,
                applications: self.application_names(edit, groups).await?,
                has_organisation: self.admin.backend.settings.has_organisation,
                link: self.admin.backend.seal_link(INVITATION, &tables::invitation_ticket(), &ticket)?,
            };
            let language = account_mut(&mut edit.user)?.language;
            let email = i18n::with_language(language, || email.render(self.admin.emails.sender(), now));
            stage_queued_email(tx, edit.id, &email)?;
            self.admin.emails.stage(tx, email)?;
            tx.put(&tables::last_invitation(), &expires_at, Some(expires_at))?;
        }

        let account = account_mut(&mut edit.user)?;
        account.enrolment_window = EnrolmentWindow::starting_at(now);
        let link_nonce = Some(ticket.nonce);
        account.invitation =
            Some(PendingInvitation { expires_at, link_nonce, is_rejected: false, is_unsent: false, ..invitation });

        let mut event = self.admin.event(Action::InvitationSent).address(&address);
        let names: Vec<String> = groups.names(&account.organisation.groups).into_iter().map(String::from).collect();
        event.detail = (!names.is_empty()).then(|| names.join(" "));
        edit.effects.audit.push(event.about(edit.id, &edit.user));
        Ok(Invitation::of(&edit.user, groups, now).ok_or(AdminRefusal::NoAccount)?)
    }

    /// Returns the names of the applications that admit an account.
    async fn application_names(&self, edit: &UserEdit<'_>, groups: &Groups) -> Result<Vec<String>, InternalError> {
        let catalog = self.admin.registry.current().await?;
        let principal = Principal::of(edit.id, &edit.user, groups, &self.admin.backend.settings)?;
        let verdicts = principal.iter().flat_map(|principal| catalog.verdicts(principal, edit.effects.now));
        Ok(verdicts.filter(|verdict| verdict.access.is_entitled()).map(|verdict| verdict.name).collect())
    }

    /// Sends a new invitation to somebody who has never signed in, also after the last one was revoked.
    ///
    /// # Errors
    ///
    /// As [`Self::invite`], or if the account is not found.
    pub async fn invite_again(&self, account: AccountRef<'_>) -> Result<Invitation> {
        let mut user = self.admin.targets().find_for(AccountAction::InviteAgain, account).await?.user;
        let address = address_of(&user)?.ok_or(AdminRefusal::NoAccount)?;
        self.invite(Invitee::new(address, account_mut(&mut user)?.language)).await
    }
}

fn give_groups(account: &mut Account, groups: &[GroupId], replaces: bool) -> Result<(), AdminRefusal> {
    let kept = if replaces { &[] } else { account.organisation.groups.as_slice() };
    account.organisation.replace_admin_groups(&[kept, groups].concat());
    if account.organisation.groups.len() > MAX_MEMBERSHIPS { Err(AdminRefusal::TooManyMemberships) } else { Ok(()) }
}

/// Returns whether an account's invitation was sent as an administrator's invitation, or the account is in a group. In
/// both cases the help desk may not change or revoke the invitation.
pub fn has_administrators_grants(user: &User) -> bool {
    user.invitation().is_some_and(|invitation| invitation.is_from_administrator)
        || user.account.as_ref().is_some_and(|account| !account.organisation.groups.is_empty())
}

fn gives_the_same(a: &Account, b: &Account) -> bool {
    a.user_name == b.user_name
        && a.display_name == b.display_name
        && a.organisation.groups == b.organisation.groups
        && a.language == b.language
        && a.ends_at == b.ends_at
}
