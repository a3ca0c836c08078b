//! Works out whether somebody can sign in, and if not, why not.
//!
//! There are two ways to sign in: with a passkey alone, or with an email code followed by a second factor if the
//! account has ever had one. A recovery code or a recovery link can replace that second factor. The
//! link in an invitation can replace the first email code.
//!
//! The settings `sign_up` and `accounts.domains` matter only for addresses that have no account.

use std::net::IpAddr;

use postern_applications::AccessVerdict;
use postern_applications::lockout;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::passkey::{self, RelyingParty};
use postern_core::factor::{Factors, email_code, is_second_factor, recovery_codes};
use postern_core::model::Permission::ReadAccounts;
use postern_core::model::Target;
use postern_core::model::{
    Account, EmailAddress, EventKind, FactorKind, FactorLevel, FactorRecord, Network, NextAttempt, PendingInvitation,
    Rfc3339, SendLimit, User,
};
use postern_core::rules::limits;
use postern_identity::accounts::records::RecoveryTicket;
use postern_identity::accounts::{FoundAccount, address_of, is_upheld};
use postern_identity::admission::is_valid_invitation;
use postern_identity::sessions::tables::email_code_failures;

use super::views::{Diagnosis, Reason, SignInMethod};
use crate::admin::Admin;
use crate::error::{AdminError, AdminRefusal, Result};
use crate::field::Field;
use crate::inspection::{DisabledBy, EmailStatus, LastEmail};
use crate::targets::{AccountRef, has_console_passkey, second_factors};

/// Facts about a sign-in that are not in the store, and that the caller has to supply.
#[derive(Clone, Debug, Default)]
pub(super) struct Circumstances {
    /// The network from which the person is signing in, if known.
    pub network: Option<Network>,
    /// Why this process cannot send email, or `None` if it can.
    pub mail_failure: Option<String>,
}

/// The result of diagnosing a person's sign-in: the methods that work now, and any obstacles.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// The ways to sign in that work now, strongest first.
    pub methods: Vec<SignInMethod>,
    pub reasons: Vec<Reason>,
}

/// Explains whether somebody can sign in, and what they can open.
#[derive(Clone)]
pub struct DiagnosisService {
    pub(super) admin: Admin,
}

impl Admin {
    /// Returns the use cases for diagnosing sign-ins.
    pub fn diagnosis(&self) -> DiagnosisService {
        DiagnosisService { admin: self.clone() }
    }
}

impl DiagnosisService {
    /// Diagnoses why somebody cannot sign in or open an application. `account` may be an address that has no account,
    /// and `source` is their IP address, if known. `mail_failure` says why the portal cannot send email, if the caller
    /// knows that it cannot.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches.
    pub async fn diagnose(
        &self,
        account: AccountRef<'_>,
        source: Option<IpAddr>,
        mail_failure: Option<String>,
    ) -> Result<Diagnosis> {
        self.admin.require(ReadAccounts)?;
        let circumstances = Circumstances { network: source.map(Network::from), mail_failure };
        let given = account.to_string().parse::<EmailAddress>().ok();

        let mut applications_without_logout = Vec::new();

        let (address, Findings { methods, reasons }, applications) =
            match self.admin.targets().find_account(account).await {
                Ok(found) => {
                    let address = address_of(&found.user)?.ok_or(AdminRefusal::NoAccount)?;
                    let mut findings = self.examine_account(&found, &circumstances).await?;
                    if let Some(former) = given.filter(|given| given.normalized() != address.normalized())
                        && self.admin.repository.is_reserved(&former).await?
                    {
                        findings.reasons.insert(0, Reason::AddressReserved);
                    }
                    let catalog = self.admin.registry.refresh().await?;
                    applications_without_logout =
                        self.admin.grants.applications_without_logout(found.id, &found.user).await?;
                    (
                        address,
                        findings,
                        catalog.verdicts(&self.admin.targets().principal(&found, &catalog)?, self.admin.now()),
                    )
                }
                Err(AdminError::Refused(AdminRefusal::NoAccount)) => {
                    let address = given.ok_or(AdminRefusal::NoAccount)?;
                    let findings = self.examine_sign_up(&address, &circumstances).await?;
                    (address, findings, Vec::new())
                }
                Err(error) => return Err(error),
            };

        let address = (&address).into();
        Ok(Diagnosis { address, sign_in_methods: methods, reasons, applications, applications_without_logout })
    }

    async fn examine_sign_up(&self, address: &EmailAddress, circumstances: &Circumstances) -> Result<Findings> {
        let reason = if self.admin.repository.is_reserved(address).await? {
            Reason::AddressReserved
        } else if !self.admin.backend.settings.sign_up.allows(address) {
            Reason::SignUpClosed
        } else if self.admin.repository.is_subaddress_of_disabled_account(address).await? {
            Reason::MailboxDisabled
        } else {
            Reason::NoAccount
        };
        let may_sign_up = reason == Reason::NoAccount;
        let mut reasons = vec![reason];

        let is_deliverable = check_delivery(None, circumstances, &mut reasons);
        let may_request_code = self.check_rate_limits(address, None, circumstances.network, &mut reasons).await?;
        reasons.extend(self.store_problem().await);

        let gets_code = may_sign_up && is_deliverable && may_request_code;
        Ok(Findings { methods: Vec::from_iter(gets_code.then_some(SignInMethod::EmailCode)), reasons })
    }

    pub(super) async fn examine_account(
        &self,
        found: &FoundAccount,
        circumstances: &Circumstances,
    ) -> Result<Findings> {
        let user = &found.user;
        let now = self.admin.now();
        if let Some(ends_at) = user.ends_at().filter(|_| user.has_ended(now)) {
            return Ok(Findings { methods: Vec::new(), reasons: vec![Reason::Ended { at: ends_at.rfc3339() }] });
        }
        if user.is_disabled() {
            let awaits_enabling = user.account.as_ref().is_some_and(|account| account.organisation.awaits_enabling());
            let reasons = user.account.iter().flat_map(|account| DisabledBy::of(account, now)).map(|by| match by {
                DisabledBy::Admin | DisabledBy::EndDate => Reason::Disabled,
                DisabledBy::Directory if awaits_enabling => Reason::AwaitsEnabling,
                DisabledBy::Directory => Reason::DisabledByDirectory,
            });
            return Ok(Findings { methods: Vec::new(), reasons: reasons.collect() });
        }

        let Findings { mut methods, mut reasons } = match user.invitation() {
            Some(_) if user.account.as_ref().is_some_and(Account::has_unsent_invitation) => {
                Findings { methods: Vec::new(), reasons: vec![Reason::InvitationNotSent] }
            }
            Some(invitation) => self.examine_invitation(*invitation).await?,
            None => self.examine_factors(found).await?,
        };

        let address = address_of(user)?.ok_or(AdminRefusal::NoAccount)?;
        let record = self.admin.repository.last_emails(std::slice::from_ref(found)).await?.pop().flatten();
        // Ignore the delivery status of the last email in the demo, because the demo's outbox shows every code whether
        // or not it was delivered.
        let record = record.filter(|it| !it.is_outdated && !self.admin.backend.settings.is_demo);
        let last_email = record.map(|it| LastEmail::new(it, self.admin.now()));
        let is_deliverable = check_delivery(last_email.as_ref(), circumstances, &mut reasons);
        let may_request_code =
            self.check_rate_limits(&address, user.account.as_ref(), circumstances.network, &mut reasons).await?;
        let has_link = is_deliverable || last_email.is_some_and(|email| email.status == EmailStatus::Sent);
        reasons.extend(self.store_problem().await);

        methods.retain(|method| match method {
            SignInMethod::Passkey => true,
            SignInMethod::Invitation => has_link,
            _ => is_deliverable && may_request_code,
        });
        Ok(Findings { methods, reasons })
    }

    async fn examine_invitation(&self, invitation: PendingInvitation) -> Result<Findings, InternalError> {
        let mut tx = self.admin.backend.begin();
        if is_valid_invitation(&mut tx, invitation).await? {
            let reason = Reason::Invited { until: invitation.expires_at.rfc3339() };
            return Ok(Findings { methods: vec![SignInMethod::Invitation], reasons: vec![reason] });
        }
        let is_revoked = invitation.is_revoked || !is_upheld(&mut tx, invitation.issuer).await?;
        let reason = if is_revoked { Reason::InvitationRevoked } else { Reason::InvitationExpired };
        Ok(Findings { methods: Vec::new(), reasons: vec![reason] })
    }

    /// Works out how an active account can sign in, assuming that emails reach it.
    async fn examine_factors(&self, found: &FoundAccount) -> Result<Findings, InternalError> {
        let user = &found.user;
        let mut reasons = Vec::new();
        let has_missed_enrolment = self.admin.policy.has_missed_enrolment(user, self.admin.now());
        let mut methods = if assurance::requires_second_factor(user) {
            self.check_second_factors(found, &mut reasons).await?
        } else if has_missed_enrolment {
            reasons.push(Reason::EnrolmentMissed);
            Vec::new()
        } else {
            vec![SignInMethod::EmailCode]
        };

        if let Some(until) = self.recovery_link_expiry(found).await? {
            methods.push(SignInMethod::RecoveryLink);
            reasons.retain(|reason| !matches!(reason, Reason::RecoveryLinkNeeded | Reason::EnrolmentMissed));
            reasons.push(Reason::RecoveryLinkIssued { until });
        }

        let lacks_first_key = assurance::required_level(user) < FactorLevel::Passkey && !user.has_waiting_passkey();
        let needs_approval =
            !methods.is_empty() && self.admin.policy.new_passkey_needs_approval(found.id, user, self.admin.now());
        let others = [
            (self.was_key_refused_as_clone(found).await?, Reason::KeyCloned),
            (user.suspended().next().is_some(), Reason::FactorsSuspended),
            (!user.has_proved_address(), Reason::AddressNotVerified),
            (self.admin.policy.lacks_second_factor(user) && !has_missed_enrolment, Reason::SecondFactorNeeded),
            (lacks_first_key && needs_approval, Reason::FirstKeyNeedsApproval),
            (user.role().is_some() && !has_console_passkey(user), Reason::ConsolePasskeyNeeded),
        ];
        reasons.extend(others.into_iter().filter_map(|(applies, reason)| applies.then_some(reason)));
        reasons.extend(self.radius_back_offs(found).await?);
        Ok(Findings { methods, reasons })
    }

    /// Returns a `Reason` for each RADIUS application that is making the account wait because of wrong codes.
    /// Applications that have locked the account out are not included, because their access verdict already reports the
    /// lockout.
    async fn radius_back_offs(&self, FoundAccount { id, user }: &FoundAccount) -> Result<Vec<Reason>, InternalError> {
        let Some(account) = &user.account else { return Ok(Vec::new()) };
        let radius_failures = &account.organisation.radius_failures;
        let catalog = self.admin.registry.current().await?;
        let mut reasons = Vec::new();
        for application in radius_failures.applications().filter_map(|id| catalog.find(id)) {
            if !radius_failures.is_locked(&application.id)
                && let Some(until) = lockout::back_off_end(&self.admin.backend, *id, &application.id).await?
            {
                let application = application.name.clone();
                reasons.push(Reason::ApplicationWaits { application, until: until.rfc3339() });
            }
        }
        Ok(reasons)
    }

    /// Returns the sign-in methods that work for an account that needs a second factor, and adds any obstacles to
    /// `reasons`.
    async fn check_second_factors(
        &self,
        FoundAccount { id, user }: &FoundAccount,
        reasons: &mut Vec<Reason>,
    ) -> Result<Vec<SignInMethod>, InternalError> {
        let now = self.admin.now();
        let relying_party = RelyingParty::from_origin(self.admin.backend.name(), &self.admin.backend.settings.origin);
        let WorkingFactors { mut records, has_second_step } =
            WorkingFactors::of(user, &self.admin.factors, &relying_party.id, reasons);
        if records.is_empty() {
            reasons.push(Reason::RecoveryLinkNeeded);
        } else if (assurance::required_level(user) == FactorLevel::Passkey || user.has_waiting_passkey())
            && !records.iter().any(|record| assurance::factor_level(record) == FactorLevel::Passkey)
        {
            reasons.push(Reason::ApprovedKeyNeeded);
        }

        // Note whether the account has a passkey, because signing in with a passkey works however many attempts have
        // failed.
        let has_passkey = records.iter().any(|record| assurance::is_passkey(record));
        for kind in self.admin.factors.kinds() {
            if !records.iter().any(|record| record.kind == kind) {
                continue;
            }
            let factor = kind.to_string();
            reasons.push(match self.admin.verifier.next_attempt(*id, &kind, now).await? {
                NextAttempt::At(until) => Reason::FactorWaits { factor, until: until.rfc3339() },
                NextAttempt::Never => Reason::FactorBlocked { factor },
                NextAttempt::Left(_) => continue,
            });
            records.retain(|record| record.kind != kind);
        }

        let methods = [
            (has_passkey, SignInMethod::Passkey),
            (has_second_step && records.iter().any(|record| is_second_factor(record)), SignInMethod::SecondFactor),
            (has_second_step && records.iter().any(|it| it.kind == recovery_codes::KIND), SignInMethod::RecoveryCode),
        ];
        Ok(methods.into_iter().filter_map(|(works, method)| works.then_some(method)).collect())
    }

    /// Returns when the account's recovery link expires, if it has one that works.
    async fn recovery_link_expiry(&self, found: &FoundAccount) -> Result<Option<Rfc3339>, InternalError> {
        let Some(link) = found.user.account.as_ref().and_then(|account| account.recovery_link) else { return Ok(None) };
        let mut tx = self.admin.backend.begin();
        let is_current = RecoveryTicket { user: found.id, link }.is_current(&found.user, tx.now);
        let is_valid = is_current && is_upheld(&mut tx, link.issuer).await?;
        Ok(is_valid.then(|| (link.issued_at + limits::RECOVERY_LINK_LIFETIME).rfc3339()))
    }

    /// Returns whether a passkey was refused because its signature counter suggests a clone, and no passkey has been
    /// added or accepted since.
    async fn was_key_refused_as_clone(&self, found: &FoundAccount) -> Result<bool, InternalError> {
        let keys = found.user.factors.iter().filter(|record| record.kind == passkey::KIND);
        let Some(last_use) = keys.map(|key| key.last_used_at.unwrap_or(key.added_at)).max() else { return Ok(false) };
        let events = self.admin.activity.list(found.id, self.admin.now()).await?;
        Ok(events.iter().any(|event| event.kind == EventKind::Cloned && event.at > last_use))
    }

    /// Returns whether the rate limits still let the person request an email code. It is enough if this works from
    /// either a new browser or a browser that the account already knows. Adds each limit that has been reached to
    /// `reasons`.
    async fn check_rate_limits(
        &self,
        address: &EmailAddress,
        account: Option<&Account>,
        network: Option<Network>,
        reasons: &mut Vec<Reason>,
    ) -> Result<bool, InternalError> {
        let now = self.admin.now();
        let mut works_in_new_browser = true;
        for (limit, key, window) in self.admin.verifier.sign_in_limits(address, network, now).await? {
            if let Some(until) = self.admin.backend.limited_until(&key, &window, now).await? {
                works_in_new_browser &= !matches!(limit, SendLimit::Address | SendLimit::Portal);
                reasons.push(Reason::SendsUsedUp { limit, until: until.rfc3339() });
            }
        }

        let mut works_in_returning_browser = false;
        let mut limited_until = None;
        for device in account.map_or_default(Account::known_browsers) {
            let (_, key, window) = self.admin.emails.device_limit(address, *device);
            let until = self.admin.backend.limited_until(&key, &window, now).await?;
            works_in_returning_browser |= until.is_none();
            limited_until = limited_until.max(until);
        }
        let limit = SendLimit::AddressAndDevice;
        reasons.extend(limited_until.map(|until| Reason::SendsUsedUp { limit, until: until.rfc3339() }));

        if let Some(network) = network
            && let Some(until) = self.admin.sessions.new_sessions_limited_until(network).await?
        {
            reasons.push(Reason::TooManySessions { until: until.rfc3339() });
        }

        let guesses = self
            .admin
            .backend
            .records
            .attempts(email_code_failures(&self.admin.backend.lookup, address))
            .state(now)
            .await?;
        if guesses.count >= email_code::FAILURES_FOR_LONG_CODES {
            reasons.push(Reason::LongerCodes);
        }
        Ok(works_in_new_browser || works_in_returning_browser)
    }

    /// Runs the store's health check, and returns a `Reason` if it fails. A successful read would not be enough
    /// evidence, because every sign-in also writes to the store.
    async fn store_problem(&self) -> Option<Reason> {
        self.admin.backend.ping().await.err().map(|error| Reason::StoreUnhealthy { problem: error.into_reason() })
    }

    /// Evaluates the rules of forward auth for an account and a URL. Without a scheme, the URL is taken to be `https`.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches, or if the URL is malformed.
    pub async fn check_access(&self, account: AccountRef<'_>, url: &str) -> Result<AccessVerdict> {
        self.admin.require(ReadAccounts)?;
        let (scheme, rest) = url.trim().split_once("://").unwrap_or(("https", url.trim()));
        let (host, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
        let path = format!("/{}", path.split('#').next().unwrap_or_default().strip_prefix('/').unwrap_or(path));
        let target = Target::new(scheme, host, &path).map_err(|_| AdminRefusal::Invalid(Field::Url))?;
        let catalog = self.admin.registry.refresh().await?;
        let principal = self.admin.targets().principal(&self.admin.targets().find_account(account).await?, &catalog)?;
        Ok(catalog.explain_url(&principal, &target, self.admin.now()))
    }
}

/// Returns whether a new email would arrive, and adds any delivery problems to `reasons`. An earlier email that expired
/// is reported, but does not mean that a new one would fail.
fn check_delivery(last_email: Option<&LastEmail>, circumstances: &Circumstances, reasons: &mut Vec<Reason>) -> bool {
    let outage = circumstances.mail_failure.clone().map(|reply| Reason::MailServerDown { reply });
    let failure = last_email.and_then(|email| match (email.status, email.reply.clone()) {
        (EmailStatus::Rejected, Some(reply)) => Some(Reason::EmailRejected { reply }),
        _ if outage.is_some() => None,
        (EmailStatus::Waiting, Some(reply)) => Some(Reason::EmailDelayed { reply }),
        (EmailStatus::Expired, _) => Some(Reason::EmailExpired),
        _ => None,
    });
    let is_deliverable = outage.is_none() && matches!(failure, None | Some(Reason::EmailExpired));
    reasons.extend(outage.into_iter().chain(failure));
    is_deliverable
}

/// The factors and recovery codes of an account that are able to work. Waits and lockouts after failed attempts are not
/// considered here.
struct WorkingFactors<'u> {
    records: Vec<&'u FactorRecord>,
    /// Whether the sign-in page that asks for a second factor can be shown at all. That page reads the code length of
    /// every authenticator app and token, so one damaged record breaks it.
    has_second_step: bool,
}

impl<'u> WorkingFactors<'u> {
    fn of(user: &'u User, supported: &Factors, rp_id: &str, reasons: &mut Vec<Reason>) -> Self {
        let mut records = Vec::new();
        let mut damaged_kinds: Vec<&FactorKind> = Vec::new();

        for record in second_factors(user) {
            let defect = find_defect(record, supported, rp_id);
            match defect {
                None => records.push(record),
                Some(Reason::FactorDamaged { .. }) => damaged_kinds.push(&record.kind),
                Some(_) => {}
            }
            reasons.extend(defect);
        }

        // One damaged factor makes all factors of its kind unusable, because verification reads them all.
        records.retain(|record| !damaged_kinds.contains(&&record.kind));
        let has_second_step = damaged_kinds.iter().all(|it| [passkey::KIND, recovery_codes::KIND].contains(it));
        Self { records, has_second_step }
    }
}

/// Returns why a factor cannot work at all, or `None` if it can.
fn find_defect(record: &FactorRecord, supported: &Factors, rp_id: &str) -> Option<Reason> {
    let name = record.name.clone();
    let Some(factor) = supported.get(&record.kind) else { return Some(Reason::FactorUnsupported { name }) };
    let defect = if record.kind == passkey::KIND {
        let key = passkey::State::read(&record.state);
        key.map(|key| (key.rp_id != rp_id).then(|| Reason::KeyForOtherHost { name: name.clone(), host: key.rp_id }))
    } else if record.kind == recovery_codes::KIND {
        let codes = recovery_codes::State::read(&record.state);
        codes.map(|codes| (codes.remaining() == 0).then_some(Reason::NoRecoveryCodeLeft))
    } else {
        factor.code_digits(&record.state).map(|_| None)
    };
    defect.unwrap_or(Some(Reason::FactorDamaged { name }))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use postern_core::factor::{Factor, totp};
    use postern_core::model::FactorState;

    use super::*;

    #[test]
    fn corrupt_factor_is_reported_and_a_corrupt_app_also_breaks_the_second_step() {
        let factors: [Arc<dyn Factor>; 3] =
            [Arc::new(passkey::Passkey), Arc::new(recovery_codes::RecoveryCodes), Arc::new(totp::Totp { skew: 1 })];
        let supported = Factors::new(factors);

        for (kind, has_second_step) in [(passkey::KIND, true), (recovery_codes::KIND, true), (totp::KIND, false)] {
            let state = FactorState::new(Vec::new());
            let mut user = User::default();
            user.factors.push(FactorRecord::confirmed(
                [1; 16].into(),
                kind,
                "Old".into(),
                state,
                postern_core::model::Timestamp::from_secs(1_790_000_000),
            ));
            let mut reasons = Vec::new();
            let working = WorkingFactors::of(&user, &supported, "localhost", &mut reasons);
            assert_eq!((working.records.len(), working.has_second_step), (0, has_second_step));
            assert_eq!(reasons, [Reason::FactorDamaged { name: "Old".into() }]);
        }
    }
}
