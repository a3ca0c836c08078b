//! Invites the people in a file or a pasted list. Every row is first tried in a dry run (a *trial*), and nobody is
//! invited unless all rows are valid.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use futures::future::try_join_all;
use postern_applications::Groups;
use postern_core::model::Permission::{ManageAccounts, SupportAccounts};
use postern_core::model::{EmailAddress, GroupName, Language, MAX_MEMBERSHIPS, Refusal, Timestamp, UserName};
use postern_identity::accounts::user_names;
use postern_identity::admission::Invitee;
use postern_identity::import::FileProblem;
use serde_json::json;

use super::invitees::InviteeList;
use super::service::{InvitationService, PlannedInvitation};
use super::views::{Invitation, InvitationReport};
use crate::batches::{BATCH_SIZE, Batches};
use crate::digest::plan_digest;
use crate::error::{AdminError, AdminRefusal, Result};

/// The invitations that an import will send, after its file or pasted list has been validated.
struct ImportPlan {
    /// The people to invite, each with the result of their dry run.
    trials: Vec<(Invitee, PlannedInvitation)>,
    /// The people who are left alone, because they already have the same invitation.
    repetitions: Vec<(Invitee, PlannedInvitation)>,
    /// The report so far, which lists the people who will not be invited.
    report: InvitationReport,
    digest: String,
}

impl ImportPlan {
    fn into_preview(self) -> ImportPreview {
        let Self { trials, mut report, digest, .. } = self;
        let people: Vec<_> = trials.into_iter().map(|(_, planned)| planned).collect();
        for planned in &people {
            report.add(&planned.invitation, &planned.earlier_groups);
        }
        ImportPreview { people, report, digest }
    }
}

/// A preview of an import: the invitations that it would send, and its report.
#[derive(Clone, Debug)]
pub struct ImportPreview {
    /// The invitations that the import would send, in the order of the file.
    pub people: Vec<PlannedInvitation>,
    pub report: InvitationReport,
    /// A hash of these invitations. Pass it to [`InvitationService::import_as_previewed`] to send exactly these.
    pub digest: String,
}

impl InvitationService {
    /// Invites the people in a CSV file. Everybody gets `groups` in addition to the groups in their row. `language` is
    /// the default for new accounts, and `ends_at` is the default for rows without an end date.
    ///
    /// Nothing is written unless all rows are valid. They are then stored in [batches](crate::batches). People who have
    /// already signed in, or who already have an identical invitation, are skipped, so an interrupted import can be
    /// completed by repeating it.
    ///
    /// # Errors
    ///
    /// Fails with `InvalidFile`, which lists the invalid rows, or with `Interrupted`, which says who was invited.
    pub async fn import(
        &self,
        csv: &str,
        groups: &[GroupName],
        language: Language,
        ends_at: Option<Timestamp>,
    ) -> Result<InvitationReport> {
        let plan = self.try_import(csv, groups, language, ends_at).await?;
        self.commit_import(plan).await
    }

    /// Imports a file like [`Self::import`], but only if the result still matches the preview that had this
    /// [digest](ImportPreview::digest).
    ///
    /// # Errors
    ///
    /// Also fails with `ChangedSincePreview` if the invitations would differ from those in the preview. In that case
    /// none is sent.
    pub async fn import_as_previewed(
        &self,
        csv: &str,
        groups: &[GroupName],
        language: Language,
        digest: &str,
    ) -> Result<InvitationReport> {
        let plan = self.try_import(csv, groups, language, None).await?;
        if plan.digest != digest {
            return Err(AdminRefusal::ChangedSincePreview.into());
        }
        self.commit_import(plan).await
    }

    /// Invites a list of people like [`Self::import`]. The only person in a list is never skipped, but invited or
    /// refused as by [`Self::invite`].
    ///
    /// # Errors
    ///
    /// `InvalidFile` with the people who cannot be invited, or `Interrupted`.
    pub async fn invite_all(&self, invitees: Vec<Invitee>) -> Result<InvitationReport> {
        self.commit_import(self.try_list(invitees).await?).await
    }

    async fn commit_import(&self, plan: ImportPlan) -> Result<InvitationReport> {
        let ImportPlan { trials, mut report, .. } = plan;
        let new_groups: Vec<_> = trials.iter().flat_map(|(_, it)| it.invitation.created_groups.clone()).collect();
        // One person's groups are created together with their invitation. More groups may not fit into a batch.
        if new_groups.len() > MAX_MEMBERSHIPS {
            report.created_groups =
                self.admin.new_groups().create_groups(&new_groups).await?.into_iter().map(String::from).collect();
        }

        let invitees: Vec<_> = trials.into_iter().map(|(invitee, _)| invitee).collect();
        let mut batches = Batches::new(invitees.iter().map(|invitee| invitee.address.to_punycode()).collect());
        while let Some(batch) = batches.current() {
            for sent in batches.advance(self.commit_invitations(&invitees[batch]).await)? {
                report.add(&sent.invitation, &sent.earlier_groups);
            }
        }
        Ok(report)
    }

    /// Returns what [`Self::import`] would do, and changes nothing.
    ///
    /// # Errors
    ///
    /// As [`Self::import`].
    pub async fn preview_import(&self, csv: &str, groups: &[GroupName], language: Language) -> Result<ImportPreview> {
        Ok(self.for_trial().try_import(csv, groups, language, None).await?.into_preview())
    }

    /// Returns what [`Self::invite_all`] would do, and changes nothing.
    ///
    /// # Errors
    ///
    /// As [`Self::invite_all`].
    pub async fn preview_list(&self, invitees: Vec<Invitee>) -> Result<ImportPreview> {
        Ok(self.for_trial().try_list(invitees).await?.into_preview())
    }

    /// Proposes a user name for each person who would otherwise get a random one, without changing anything.
    ///
    /// An administrator must confirm each proposal. Proposals are derived from addresses, so a stranger could otherwise
    /// choose their user name by choosing their address. The help desk gets no proposals.
    ///
    /// # Errors
    ///
    /// As [`Self::invite_all`].
    pub async fn propose_user_names(&self, invitees: &[Invitee]) -> Result<Vec<(EmailAddress, UserName)>> {
        let mut proposals = Vec::new();
        if !self.admin.has(ManageAccounts) {
            return Ok(proposals);
        }

        let ImportPlan { trials, repetitions, .. } = self.try_list(invitees.to_vec()).await?;
        let people = [trials, repetitions].concat();
        let mut taken: BTreeSet<_> = people.iter().filter_map(|(_, it)| it.invitation.user_name.parse().ok()).collect();
        for (invitee, PlannedInvitation { invitation, .. }) in people {
            if invitee.user_name.is_none() && UserName::is_random(&invitation.user_name) {
                let display_name = invitation.display_name.as_deref();
                let name = user_names::propose(&self.admin.backend, &invitee.address, display_name, &taken).await?;
                taken.insert(name.clone());
                proposals.push((invitee.address, name));
            }
        }
        Ok(proposals)
    }

    fn is_external(&self, address: &EmailAddress) -> bool {
        let mailbox = address.without_subaddress();
        let mut domains = self.admin.backend.settings.own_domains().peekable();
        domains.peek().is_some() && !domains.any(|domain| domain.matches(&mailbox))
    }

    /// Validates a CSV file and does a dry run of its invitations, without changing anything.
    async fn try_import(
        &self,
        csv: &str,
        groups: &[GroupName],
        language: Language,
        ends_at: Option<Timestamp>,
    ) -> Result<ImportPlan> {
        self.admin.require(SupportAccounts)?;
        let InviteeList { mut rows, skipped, ignored_columns } =
            InviteeList::read(csv, groups, language, &self.admin.backend.settings.time_zone, self.admin.now())
                .map_err(AdminRefusal::invalid_file)?;
        let gives_grants = rows.iter().any(|(_, invitee)| invitee.needs_administrator());
        if gives_grants && groups.is_empty() && !self.admin.has(ManageAccounts) {
            return Err(self.admin.refuse(AdminRefusal::ForbiddenColumns, ManageAccounts.scope()).into());
        }
        for (_, invitee) in &mut rows {
            invitee.ends_at = invitee.ends_at.or(ends_at);
        }

        let report = InvitationReport { skipped, ignored_columns, ..InvitationReport::default() };
        self.try_rows(rows, report).await
    }

    async fn try_list(&self, invitees: Vec<Invitee>) -> Result<ImportPlan> {
        self.admin.require(SupportAccounts)?;
        let report = InvitationReport::default();
        if let [invitee] = invitees.as_slice() {
            self.require_for(invitee)?;
            let (trial, mut tx) = (self.for_trial(), self.admin.backend.begin());
            let mut shared = trial.begin_invitations(&mut tx, slice::from_ref(invitee)).await?;
            let planned = trial.try_invitation(&mut tx, &mut shared, invitee, &BTreeSet::new()).await?;
            return self.plan(vec![(invitee.clone(), planned)], report).await;
        }
        let rows = invitees.into_iter().map(|invitee| (invitee.address.to_string(), invitee)).collect();
        self.try_rows(rows, report).await
    }

    /// Does a dry run of each invitation, without changing anything. Each row is a pair of a label, such as its line in
    /// the file, and the person to invite. The label is used in error messages.
    ///
    /// A dry run stores nothing, so this keeps track of what the earlier rows would use up or create: addresses, user
    /// names, emails and groups.
    async fn try_rows(&self, rows: Vec<(String, Invitee)>, mut report: InvitationReport) -> Result<ImportPlan> {
        let mut problems = Vec::new();
        let mut trials = Vec::new();
        let mut repetitions = Vec::new();
        let mut taken = BTreeSet::new();
        // The label of the first row with each address or user name.
        let mut places = BTreeMap::<String, String>::new();
        let mut emails_per_mailbox = BTreeMap::<String, u32>::new();
        let mut groups = None;

        rows.iter().try_for_each(|(_, invitee)| self.require_for(invitee))?;
        let trial = self.for_trial();
        for batch in rows.chunks(BATCH_SIZE) {
            let (labels, invitees): (Vec<_>, Vec<_>) = batch.iter().cloned().unzip();
            let mut tx = self.admin.backend.begin();
            let mut shared = trial.begin_invitations(&mut tx, &invitees).await?;
            shared.groups = groups.unwrap_or(shared.groups);
            let waits = self.mailbox_waits(&invitees).await?;

            for ((place, invitee), mut wait) in labels.into_iter().zip(invitees).zip(waits) {
                if let Some(reason) = claim_place(&mut places, &place, &invitee) {
                    problems.push(FileProblem::new(&place, reason));
                    continue;
                }

                let address = &invitee.address;
                match trial.try_invitation(&mut tx, &mut shared, &invitee, &taken).await {
                    Ok(staged) if staged.is_repetition => {
                        report.already_invited += 1;
                        repetitions.push((invitee, staged));
                    }
                    Ok(staged) => {
                        let planned = emails_per_mailbox.entry(address.without_subaddress()).or_default();
                        if *planned > 0 {
                            wait = self.admin.emails.next_invitation_at(address, *planned).await?;
                        }
                        if let Some(until) = wait {
                            problems.push(FileProblem::new(&place, AdminRefusal::TooManyEmails { until }.message()));
                        }
                        *planned += 1;
                        taken.extend(staged.invitation.user_name.parse::<UserName>());
                        places.insert(staged.invitation.user_name.clone(), place);
                        trials.push((invitee, staged));
                    }
                    Err(AdminError::Refused(AdminRefusal::Shared(
                        Refusal::AddressTaken | Refusal::AccountDisabled,
                    ))) => {
                        report.have_account += 1;
                        report.skipped.push(FileProblem::new(&address.to_string(), t!("import-skipped-has-account")));
                    }
                    // Skip this person instead of failing the import. Their account has a role, so an admin token may
                    // not change it.
                    Err(AdminError::Refused(AdminRefusal::NotWithToken)) => {
                        report.have_account += 1;
                        report.skipped.push(FileProblem::new(&address.to_string(), t!("import-skipped-has-role")));
                    }
                    Err(AdminError::Refused(refusal)) if refusal != AdminRefusal::TooManyGroups => {
                        problems.push(FileProblem::new(&place, refusal.message()));
                    }
                    Err(error) => return Err(error),
                }
            }
            groups = Some(shared.groups);
        }

        if !problems.is_empty() {
            return Err(AdminRefusal::invalid_file(problems).into());
        }
        Ok(ImportPlan { repetitions, ..self.plan(trials, report).await? })
    }

    /// Returns when each person's mailbox can next get an invitation, or `None` if it can get one now.
    async fn mailbox_waits(&self, invitees: &[Invitee]) -> Result<Vec<Option<Timestamp>>> {
        let waits: Vec<_> = invitees.iter().map(|it| self.admin.emails.next_invitation_at(&it.address, 0)).collect();
        Ok(try_join_all(waits).await?)
    }

    /// Makes the plan for invitations whose dry runs have all succeeded.
    async fn plan(
        &self,
        trials: Vec<(Invitee, PlannedInvitation)>,
        mut report: InvitationReport,
    ) -> Result<ImportPlan> {
        let catalog = self.admin.registry.refresh().await?;
        let external = trials.iter().filter(|(invitee, _)| self.is_external(&invitee.address));
        report.external_addresses = external.map(|(_, it)| it.invitation.address.ascii_address.clone()).collect();

        let digest = import_digest(&trials, catalog.groups());
        Ok(ImportPlan { trials, repetitions: Vec::new(), report, digest })
    }
}

/// Notes that the row `place` has this person's address. Returns why the row is invalid, if an earlier row has their
/// address or their user name.
fn claim_place(places: &mut BTreeMap<String, String>, place: &str, invitee: &Invitee) -> Option<String> {
    let address = invitee.address.normalized();
    if let Some(first) = places.get(&address) {
        return Some(t!("import-listed-before", value = address, place = first));
    }
    places.insert(address, place.to_owned());
    let (name, first) = places.get_key_value(invitee.user_name.as_ref()?.as_str())?;
    Some(t!("import-name-in-list", name = name, place = first))
}

/// Returns a hash of the planned invitations. It leaves out what differs from one dry run to the next: the expiry, and
/// random user names.
fn import_digest(trials: &[(Invitee, PlannedInvitation)], groups: &Groups) -> String {
    let rows = trials.iter().map(|(invitee, planned)| {
        let PlannedInvitation { invitation, earlier_groups, is_new, .. } = planned;
        let user_name = planned.final_user_name();
        let address = invitee.address.normalized();
        let Invitation { display_name, groups, ends_at, .. } = invitation;
        json!([address, user_name, display_name, groups, ends_at, earlier_groups, is_new])
    });
    let names = trials.iter().flat_map(|(invitee, _)| invitee.groups.iter().cloned());
    plan_digest(&serde_json::Value::Array(rows.collect()), names, groups)
}
