//! The rows of an access review. Each row is computed from the account's own record, by the same functions that decide
//! real requests.

use postern_applications::rules::{Member, Requirement};
use postern_applications::{AccessVerdict, Application, Principal};
use postern_core::assurance;
use postern_core::factor::{email_code, is_second_factor, passkey};
use postern_core::model::{FactorLevel, Rfc3339, Timestamp, User};
use postern_core::rules::AllowListEntry;
use postern_identity::accounts::FoundAccount;
use postern_identity::people::AccountStatus;
use serde::Serialize;

use super::sections::Section;

/// The access of one person to one section of an application. A public section has one row, without a person. Times
/// are RFC 3339.
#[derive(Default, Serialize)]
pub(super) struct Row {
    pub email: Option<String>,
    pub name: Option<String>,
    pub username: Option<String>,
    pub application: String,
    pub path: Option<String>,
    /// The paths of the application whose rules do not admit the person.
    pub closed_paths: Vec<String>,
    /// `allowed`, `public`, or the reason why the person cannot open the section yet, such as `level-too-low`.
    pub access: &'static str,
    /// Why the rule admits the person, such as a group that they are in or the domain of their address.
    pub admitted_by: Vec<String>,
    pub required_level: Option<u8>,
    pub strongest_method: Option<String>,
    /// The level that `strongest_method` reaches.
    pub level: Option<u8>,
    /// When the person last opened the application. `None` means that no use is recorded, and not that there was none:
    /// see `recorded_since`.
    pub last_used_at: Option<Rfc3339>,
    /// The time from which Postern has a complete record of the applications that this account opened. Earlier uses may
    /// be missing.
    pub recorded_since: Option<Rfc3339>,
    /// The deadline for the person to add a stronger factor. It is set if the application will require a higher level
    /// from that time, and the person cannot reach that level yet.
    pub needs_factor_by: Option<Rfc3339>,
    pub account_ends_at: Option<Rfc3339>,
    pub account_id: Option<String>,
    pub application_id: String,
}

/// An application with its sections, which are computed once and then used for every person.
pub(super) struct ReviewedApplication {
    pub application: Application,
    pub sections: Vec<Section>,
}

impl ReviewedApplication {
    pub fn public_rows(&self) -> Vec<Row> {
        let public = self.sections.iter().filter(|section| section.requirements.is_empty());
        public.map(|section| self.row(section, "public")).collect()
    }

    /// Returns a row for each section whose rules admit the account.
    pub fn rows_of(&self, FoundAccount { id, user }: &FoundAccount, principal: &Principal, now: Timestamp) -> Vec<Row> {
        let Some(account) = &user.account else { return Vec::new() };

        let mut rows = Vec::new();
        let mut closed_paths = Vec::new();
        for section in self.sections.iter().filter(|section| !section.requirements.is_empty()) {
            let verdict = match section.path {
                Some(_) => principal.explain_all(&section.requirements, now),
                None => principal.explain_application(&self.application, now),
            };
            let Some(access) = access_name(&verdict) else {
                closed_paths.extend(section.path.clone());
                continue;
            };

            let access = if user.is_invited() { AccountStatus::of(user, now).name() } else { access };
            let rules: Vec<&Requirement> =
                section.requirements.iter().filter_map(|it| it.for_account(principal.candidate())).collect();
            let loses_access = || verdict.is_allowed() && !principal.explain_all(&section.upcoming, now).is_allowed();
            rows.push(Row {
                email: Some(principal.address.to_string()),
                name: account.display_name.clone(),
                username: Some(account.user_name.to_string()),
                admitted_by: rules.iter().flat_map(|rule| rule.matches(principal.candidate())).map(reason).collect(),
                required_level: rules.iter().map(|rule| rule.level).max(),
                strongest_method: (!user.is_invited()).then(|| strongest_method(user)),
                level: (!user.is_invited()).then_some(principal.reachable_level),
                last_used_at: account.organisation.last_accesses.get(&self.application.id).map(Timestamp::rfc3339),
                recorded_since: account.organisation.last_accesses.complete_since().map(Timestamp::rfc3339),
                needs_factor_by: self.application.upcoming_level.filter(|_| loses_access()).map(|it| it.from.rfc3339()),
                account_ends_at: user.ends_at().map(Timestamp::rfc3339),
                account_id: Some(id.to_string()),
                ..self.row(section, access)
            });
        }

        for row in &mut rows {
            row.closed_paths.clone_from(&closed_paths);
        }
        rows
    }

    fn row(&self, section: &Section, access: &'static str) -> Row {
        Row {
            application: self.application.name.clone(),
            application_id: self.application.id.clone(),
            path: section.path.clone(),
            access,
            ..Row::default()
        }
    }
}

/// Returns the value of the `access` column for a verdict, or `None` if the account is not meant to have access at all.
const fn access_name(verdict: &AccessVerdict) -> Option<&'static str> {
    match verdict {
        AccessVerdict::Allowed { .. } | AccessVerdict::Public => Some("allowed"),
        AccessVerdict::LevelTooLow { .. } => Some("level-too-low"),
        AccessVerdict::MailboxNotVerified => Some("mailbox-not-verified"),
        AccessVerdict::NoAuthenticator => Some("no-authenticator"),
        AccessVerdict::Locked => Some("locked"),
        AccessVerdict::NoRule | AccessVerdict::Disabled | AccessVerdict::NotListed { .. } => None,
    }
}

fn reason(member: &Member) -> String {
    match member {
        Member::Everyone | Member::Group(_) => member.to_string(),
        Member::Listed(AllowListEntry::Domain(domain)) => format!("domain:{domain}"),
        Member::Listed(AllowListEntry::Address(_)) | Member::Account(_) => "named".to_owned(),
    }
}

/// Returns the kind of the best factor that the account can use. Recovery codes count only if it has nothing else.
fn strongest_method(user: &User) -> String {
    let usable = user.factors.iter().filter(|factor| factor.confirmed_at.is_some());
    match usable.max_by_key(|factor| (assurance::factor_level(factor), is_second_factor(factor))) {
        Some(key) if key.kind == passkey::KIND && assurance::factor_level(key) < FactorLevel::Passkey => {
            "unapproved-key".to_owned()
        }
        Some(factor) => factor.kind.to_string(),
        None => email_code::KIND.to_string(),
    }
}
