//! The contents of a "This wasn't me" link.

use std::time::Duration;

use postern_core::assurance;
use postern_core::model::{
    Account, ChangeNumber, EventKind, EventSource, FactorId, FactorLevel, FactorRecord, FormerAddress, Refusal,
    ReportScope, Timestamp, User, UserId,
};
use postern_core::rules::SessionTimeouts;
use serde::{Deserialize, Serialize};

use super::factor_summary::FactorSummary;
use super::notification::ReportEffects;

/// How far back a report can reach. The owner can disown changes that were made up to this long before the email.
const LOOK_BACK: Duration = Duration::from_hours(7 * 24);

/// A factor that was added shortly before the change that an email is about. The intruder may have added this factor
/// too, so the report page asks the owner about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierFactor {
    /// The description by which the owner recognises the factor.
    pub factor: FactorSummary,
    /// The change number at which the report starts if the owner says that this factor and all newer factors are not
    /// theirs.
    ///
    /// The report starts right after the last factor that the owner recognises, which can be well before this factor
    /// was added. In between, the intruder may have issued API keys or invitations, using another factor that he has
    /// since removed.
    pub start: ChangeNumber,
}

/// Token payload of a "This wasn't me" link.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReportTicket {
    /// The account that the link is about. Links in people's mailboxes call it `holder`.
    #[serde(rename = "holder")]
    pub user: UserId,
    /// What the notification was about.
    pub kind: EventKind,
    /// When the event happened.
    pub at: Timestamp,
    /// Where the change came from.
    pub source: EventSource,
    /// Which changes a report can undo.
    pub scope: ReportScope,
    /// When the link stops working.
    pub expires_at: Timestamp,
    /// If the notification was about a sign-in, the second factor that was used for it. The link in a digest can name
    /// several factors.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signed_in_with: Vec<FactorId>,
}

impl ReportTicket {
    /// Returns the address that this link was sent to, if the account has since changed its address and can still
    /// restore the old address.
    pub fn former_address<'h>(&self, user: &'h User, now: Timestamp) -> Option<&'h FormerAddress> {
        user.account
            .as_ref()
            .filter(|account| !account.changes.is_void(self.scope))?
            .former_address(self.scope.address, now)
    }

    /// Returns the number of the earliest change that this link can still undo.
    pub fn first_reportable_change(&self, user: &User) -> ChangeNumber {
        user.account.as_ref().map_or(self.scope.since, |account| account.changes.first_reportable(self.scope))
    }

    /// Returns the usable factors that were added shortly before the reported change, oldest first. The report suspends
    /// these factors only if the owner chooses an [earlier start](Self::starting_at).
    pub fn earlier_factors(&self, user: &User) -> Vec<EarlierFactor> {
        let widest = self.extended_to(ChangeNumber::default());
        let earliest = widest.first_reportable_change(user);
        let is_earlier = |factor: &&FactorRecord| {
            assurance::is_suspect(factor, earliest) && !assurance::is_suspect(factor, self.scope.since)
        };

        let mut factors: Vec<_> = user.factors.iter().filter(is_earlier).collect();
        factors.sort_by_key(|factor| (factor.confirmed_at, factor.provenance.added_by));

        // Compare change numbers instead of relying on the order by age. Keeping or approving a factor gives it a new
        // change number, so a newer factor can have a lower number than an older factor.
        let numbers: Vec<_> = factors.iter().map(|factor| factor.provenance.added_by).collect();

        let mut earlier = Vec::new();
        for (index, factor) in factors.into_iter().enumerate() {
            let first_disowned = numbers[index..].iter().min();
            let last_accepted = numbers.iter().filter(|number| Some(*number) < first_disowned).max();
            let start = last_accepted.map_or(earliest, |number| number.successor());
            earlier.push(EarlierFactor { factor: FactorSummary::new(user, factor), start });
        }
        earlier
    }

    /// Returns a copy of the ticket whose report starts at the earlier change `start`, but no more than 7 days before
    /// the email.
    ///
    /// If the link has already been used, the start is moved only if that suspends another factor. Otherwise anybody
    /// could make a used link work again by passing an arbitrary change number.
    #[must_use]
    pub fn starting_at(&self, start: Option<ChangeNumber>, user: &User) -> Self {
        let is_used = user.account.as_ref().is_some_and(|account| account.changes.is_reported(self.scope));
        let suspends_more = |start| self.earlier_factors(user).iter().any(|earlier| start <= earlier.start);

        match start {
            Some(start) if !is_used || suspends_more(start) => self.extended_to(start),
            _ => self.clone(),
        }
    }

    fn extended_to(&self, start: ChangeNumber) -> Self {
        let limit = ChangeNumber::first_at(self.at - LOOK_BACK);
        let since = self.scope.since.min(start.max(limit));
        Self { scope: ReportScope { since, ..self.scope }, ..self.clone() }
    }

    /// Checks that the link is still valid for this account, and returns the account. This does not check whether the
    /// link has been used.
    ///
    /// # Errors
    /// Fails with [`Refusal::LinkExpired`] if the link was invalidated, or if its account or address no longer exists.
    pub fn check_valid<'u>(&self, user: &'u User, now: Timestamp) -> Result<&'u Account, Refusal> {
        let account = user.account.as_ref().ok_or(Refusal::LinkExpired)?;
        let is_address_gone = user.factor(self.scope.address).is_none() && self.former_address(user, now).is_none();
        if is_address_gone || account.changes.is_void(self.scope) {
            return Err(Refusal::LinkExpired);
        }
        Ok(account)
    }

    /// Previews what using the "This wasn't me" link would do.
    ///
    /// # Errors
    /// Fails with [`Refusal::LinkUsed`] if the change was already reported. Also fails if [`Self::check_valid`] does.
    pub fn effects(&self, user: &User, timeouts: SessionTimeouts, now: Timestamp) -> Result<ReportEffects, Refusal> {
        let account = self.check_valid(user, now)?;
        if account.changes.is_reported(self.scope) {
            return Err(Refusal::LinkUsed);
        }

        let since = self.first_reportable_change(user);
        let [suspended, unconfirmed_keys] = assurance::reported_factors(user, since)
            .map(|factors| factors.into_iter().map(|factor| factor.name.clone()).collect());
        let mut older = user.factors.iter().filter(|factor| !assurance::is_suspect(factor, since));
        let used = older.clone().filter(|factor| self.signed_in_with.contains(&factor.id));
        let signed_in_with = used.map(|factor| FactorSummary::new(user, factor)).collect();
        let has_older_factor =
            older.any(|factor| factor.confirmed_at.is_some() && assurance::factor_level(factor) > FactorLevel::Mail);
        let sessions = user.sessions.iter().filter_map(|session| session.origin.as_ref());

        Ok(ReportEffects {
            sessions_ended: sessions.filter(|origin| timeouts.is_live(origin, now)).count(),
            suspended,
            unconfirmed_keys,
            app_passwords: account.organisation.app_passwords.len(),
            admin_tokens: assurance::valid_admin_tokens(user, now).count(),
            needs_recovery: assurance::requires_second_factor(user) && !has_older_factor,
            signed_in_with,
            used_removed_factor: self.signed_in_with.iter().any(|id| user.any_factor(*id).is_none()),
        })
    }
}
