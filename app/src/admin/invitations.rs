//! Invites people, one at a time or from a file.

use std::collections::BTreeSet;

use postern_core::model::Permission::{ManageAccounts, ReadAccounts, SupportAccounts};
use postern_core::model::{EmailAddress, GroupName, Language, Refusal};
use postern_core::port::{Lane, SideEffects};
use postern_core::rules::limits;

use super::error::{AdminRefusal, Result};
use super::invitees::InviteeFile;
use super::service::AdminService;
use super::views::{Invitation, InvitationReport};
use crate::audit::Action;
use crate::import::FileProblem;
use crate::partitions::Paged;
use crate::users::{InvitationRecord, Invitee};
use crate::{email, i18n};

/// The number of invitations on a page.
const PAGE_SIZE: usize = 200;

impl AdminService {
    /// Emails an invitation, which allows sign-up even when it is closed. An earlier one is extended, and keeps its
    /// names unless `invitee` has others. Its groups are replaced if the operator may change groups.
    ///
    /// # Errors
    ///
    /// Fails if the address or the user name is in use or reserved. Giving a user name or groups, and changing an
    /// administrator's invitation, need `accounts:manage`.
    pub async fn invite(&self, invitee: Invitee) -> Result<Invitation> {
        self.require_for(&invitee)?;
        self.check_is_free(&invitee.address).await?;
        self.send_invitation(&invitee.address, |earlier| self.merge(invitee.clone(), earlier)).await
    }

    /// Invites the people in a CSV file. `groups` are added to those of each row, and `language` is the default.
    /// Nothing is written unless all rows are valid. People who have an account or this very invitation are skipped, so
    /// repeating an interrupted import completes it.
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
        self.require(SupportAccounts)?;
        let InviteeFile { rows, skipped, ignored_columns } =
            InviteeFile::read(csv, groups, language).map_err(AdminRefusal::from)?;
        let mut report = InvitationReport { skipped, ignored_columns, ..InvitationReport::default() };
        let mut problems = Vec::new();
        let mut invitees = Vec::new();
        let mut addresses = BTreeSet::new();
        let mut names = BTreeSet::new();
        for (place, invitee) in rows {
            self.require_for(&invitee)?;
            let Invitee { address, user_name, .. } = &invitee;
            if !addresses.insert(address.normalized()) || user_name.clone().is_some_and(|name| !names.insert(name)) {
                problems.push(FileProblem::new(&place, t!("import-duplicate")));
            } else if self.has_account(address).await? {
                report.have_account += 1;
                report.skipped.push(FileProblem::new(&address.to_string(), t!("import-skipped-has-account")));
            } else if self.users.index.is_protected(address).await? {
                problems.push(FileProblem::new(&place, t!("import-address-reserved")));
            } else if let Some(name) = user_name
                && !self.users.user_names.is_available(name, address).await?
            {
                problems.push(FileProblem::new(&place, t!("import-name-taken")));
            } else {
                let earlier = self.users.invitations.load(address).await?;
                match self.merge(invitee.clone(), earlier.clone()) {
                    Err(refusal) => problems.push(FileProblem::new(&place, refusal.message())),
                    Ok(new) if earlier.is_some_and(|it| it.is_same_as(&new, self.backend.now())) => {
                        report.already_invited += 1;
                    }
                    Ok(_) => invitees.push(invitee),
                }
            }
        }
        if !problems.is_empty() {
            return Err(AdminRefusal::from(problems).into());
        }
        for invitee in invitees {
            let earlier = self.users.invitations.find_valid(&invitee.address).await?;
            let earlier_groups = earlier.map(|earlier| earlier.invitee.groups).unwrap_or_default();
            let sent = self.send_invitation(&invitee.address, |earlier| self.merge(invitee.clone(), earlier)).await?;
            report.add(&sent, &earlier_groups);
        }
        Ok(report)
    }

    /// Sends an invitation again, even an expired one, and extends it. Nothing else changes, not even who vouches for
    /// it.
    ///
    /// # Errors
    ///
    /// `NoInvitation`, or as [`Self::invite`].
    pub async fn resend_invitation(&self, address: &EmailAddress) -> Result<Invitation> {
        self.require(SupportAccounts)?;
        self.check_is_free(address).await?;
        self.send_invitation(address, |earlier| earlier.ok_or(AdminRefusal::NoInvitation)).await
    }

    /// Revokes an invitation.
    ///
    /// # Errors
    ///
    /// `NoInvitation` if the address has none. Revoking an administrator's invitation needs `accounts:manage`.
    pub async fn revoke_invitation(&self, address: &EmailAddress) -> Result<()> {
        self.require(SupportAccounts)?;
        let key = self.users.invitations.key(address);
        let now = self.backend.now();
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut record: InvitationRecord = update.load().await?.ok_or(AdminRefusal::NoInvitation)?;
            if record.is_from_administrator() && !self.has(ManageAccounts) {
                return Err(AdminRefusal::AdministratorsInvitation.into());
            }
            // A deletion cannot have side effects, so this writes a record that has already expired.
            record.expires_at = now - limits::CLOCK_SKEW;
            let event = self.event(Action::InvitationRevoked).address(address);
            if self.users.audit.write(&update, &record, Some(record.expires_at), Some(event)).await? {
                if let Some(name) = &record.invitee.user_name {
                    self.users.user_names.reserve(name, address, record.expires_at).await?;
                }
                return Ok(());
            }
        }
    }

    /// Returns a page of invitations, including those that expired within 30 days. Each page is sorted by address.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read accounts.
    pub async fn invitations(&self, cursor: Option<String>) -> Result<Paged<Invitation>> {
        self.require(ReadAccounts)?;
        let mut page = self.users.invitations.page(cursor, PAGE_SIZE).await?;
        page.items.sort_by_key(|record| record.invitee.address.normalized());
        Ok(page.map(|record| Invitation::new(record, self.backend.now())))
    }

    /// Returns the record for a new invitation, with what it leaves open filled in from an earlier one.
    fn merge(&self, new: Invitee, earlier: Option<InvitationRecord>) -> Result<InvitationRecord, AdminRefusal> {
        let is_administrator = self.has(ManageAccounts);
        let invitee = match earlier {
            Some(earlier) if earlier.is_from_administrator() && !is_administrator => {
                let is_unchanged = new.display_name.is_none() || new.display_name == earlier.invitee.display_name;
                return if is_unchanged { Ok(earlier) } else { Err(AdminRefusal::AdministratorsInvitation) };
            }
            Some(InvitationRecord { invitee: earlier, .. }) => Invitee {
                display_name: new.display_name.or(earlier.display_name),
                user_name: new.user_name.or(earlier.user_name),
                ..new
            },
            None => new,
        };
        let expires_at = self.backend.now() + limits::INVITATION_LIFETIME;
        Ok(InvitationRecord { invitee, expires_at, is_sent: false, was_sent_by_administrator: is_administrator })
    }

    fn require_for(&self, invitee: &Invitee) -> Result<(), AdminRefusal> {
        self.require(SupportAccounts)?;
        if invitee.needs_administrator() { self.require(ManageAccounts) } else { Ok(()) }
    }

    async fn check_is_free(&self, address: &EmailAddress) -> Result<()> {
        if self.has_account(address).await? {
            return Err(Refusal::AddressTaken.into());
        }
        if self.users.index.is_protected(address).await? {
            return Err(Refusal::AddressReserved.into());
        }
        Ok(())
    }

    async fn has_account(&self, address: &EmailAddress) -> Result<bool> {
        Ok(self.users.index.find_by_address(address, self.backend.now()).await?.is_some())
    }

    /// Stores and emails the invitation that `prepare` makes of the address's earlier one.
    async fn send_invitation(
        &self,
        address: &EmailAddress,
        prepare: impl Fn(Option<InvitationRecord>) -> Result<InvitationRecord, AdminRefusal>,
    ) -> Result<Invitation> {
        let key = self.users.invitations.key(address);
        let now = self.backend.now();
        let expires_at = now + limits::INVITATION_LIFETIME;
        let mut update = self.backend.records.update(&key, now);
        let mut record = loop {
            let record = InvitationRecord { expires_at, is_sent: false, ..prepare(update.load().await?)? };
            let Invitee { address, user_name, groups, .. } = &record.invitee;
            if let Some(name) = user_name
                && !self.users.user_names.reserve(name, address, record.kept_until()).await?
            {
                return Err(AdminRefusal::from(vec![FileProblem::new("", t!("import-name-taken"))]).into());
            }
            let mut event = self.event(Action::InvitationSent).address(address);
            event.detail =
                (!groups.is_empty()).then(|| groups.iter().map(GroupName::as_str).collect::<Vec<_>>().join(" "));
            if self.users.audit.write(&update, &record, Some(record.kept_until()), Some(event)).await? {
                break record;
            }
        };
        self.users.invitations.open_period(record.expires_at).await?;
        let Invitee { address, language, .. } = &record.invitee;
        let email = i18n::with_language(*language, || email::invitation(self.emails.sender(), address.clone(), now));
        self.emails.enqueue(Lane::Bulk, &email).await?;
        // After a conflict, the invitation was accepted, revoked or replaced.
        if update.load::<InvitationRecord>().await?.is_some_and(|stored| stored.invitee == record.invitee) {
            record.is_sent = true;
            update.write(&record, Some(record.kept_until()), SideEffects::default()).await?;
        }
        Ok(Invitation::new(record, now))
    }
}
