//! Decides whether an account may open an application.
//!
//! A *principal* is the part of an account that access rules look at, such as its address and its groups. Every access
//! decision goes through [`Principal::check`], whether it is made for a session, an app password or a token, or only to
//! explain or preview a rule in the admin console.

use crate::rules::{Candidate, Member, Method, Requirement, SessionProofs, Shortfall};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, hotp, totp};
use postern_core::model::Target;
use postern_core::model::{EmailAddress, FactorKind, FactorLevel, GroupName, Proof, Rfc3339, Timestamp, User, UserId};
use postern_core::rules::level::Level;
use serde::{Deserialize, Serialize};

use crate::application::{Application, Connection, UpcomingLevel};
use crate::catalog::Catalog;
use crate::groups::Groups;
use postern_identity::Settings;
use postern_identity::accounts::address_of;
use postern_identity::people::{LifecycleState, PersonRow};

/// The facts about an account that access rules look at, such as its address, its groups and the level that it can
/// reach.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Principal {
    id: UserId,
    /// The current address, which rules match in full or by its domain.
    pub address: EmailAddress,
    /// The names of the account's groups, in sorted order.
    pub groups: Vec<GroupName>,
    is_disabled: bool,
    ends_at: Option<Timestamp>,
    /// When the account last verified an email code. `None` if the account has not proved that it owns its address.
    mailbox_verified_at: Option<Timestamp>,
    has_second_factor: bool,
    has_waiting_passkey: bool,
    /// Whether the account has an authenticator app or a hardware token. Signing in over RADIUS needs one of them.
    has_authenticator: bool,
    /// The ids of the RADIUS applications that are locked for this account after too many failed attempts.
    locked_applications: Vec<String>,
    /// The lowest level at which the account can open any application. It is 2 if the account has a second factor or
    /// the portal requires one, and 1 otherwise.
    pub minimum_level: u8,
    /// The level that the account reaches with its strongest usable factor.
    pub reachable_level: u8,
}

impl Principal {
    /// Collects what access rules need to know about a user. Returns `None` if the user has no account.
    ///
    /// # Errors
    /// Fails if its address or one of its groups is unreadable.
    pub fn of(id: UserId, user: &User, groups: &Groups, settings: &Settings) -> Result<Option<Self>, InternalError> {
        let (Some(account), Some(address)) = (&user.account, address_of(user)?) else { return Ok(None) };
        groups.check_readable(&account.organisation.groups)?;

        let email = user.find_by_kind(&email_code::KIND).filter(|_| user.has_proved_address());
        let usable = user.factors.iter().filter(|factor| factor.confirmed_at.is_some());
        let has_second_factor = assurance::requires_second_factor(user);

        Ok(Some(Self {
            id,
            address,
            groups: groups.names(&account.organisation.groups),
            is_disabled: user.is_disabled(),
            ends_at: user.ends_at(),
            mailbox_verified_at: email.and_then(|email| email.last_used_at),
            has_second_factor,
            has_waiting_passkey: user.has_waiting_passkey(),
            has_authenticator: !code_kinds(user).is_empty(),
            locked_applications: account.organisation.radius_failures.locked().map(str::to_owned).collect(),
            minimum_level: minimum_level(has_second_factor, settings),
            reachable_level: usable.map(assurance::factor_level).max().unwrap_or_default().number(),
        }))
    }

    /// Builds a principal from a row in the list of people, and assumes that the account has just verified an email
    /// code. A row holds less than the whole account, so use the result only to preview a change, never to grant
    /// access.
    pub fn of_row(id: UserId, row: &PersonRow, groups: &Groups, settings: &Settings, now: Timestamp) -> Option<Self> {
        let strongest = row.standing.strongest;
        let has_second_factor = strongest > FactorLevel::Mail;
        Some(Self {
            id,
            address: EmailAddress::parse_existing(row.addresses.first()?).ok()?,
            groups: groups.names(&row.groups),
            is_disabled: row.standing.state == LifecycleState::Disabled,
            ends_at: row.ends_at,
            mailbox_verified_at: Some(now),
            has_second_factor,
            has_waiting_passkey: row.has_waiting_passkey,
            has_authenticator: row.has_authenticator,
            locked_applications: Vec::new(),
            minimum_level: minimum_level(has_second_factor, settings),
            reachable_level: strongest.number(),
        })
    }

    fn is_disabled_or_ended(&self, now: Timestamp) -> bool {
        self.is_disabled || now.has_reached(self.ends_at)
    }

    /// Returns the account's id, address and groups, which a rule compares with its list of members.
    pub fn candidate(&self) -> Candidate<'_> {
        Candidate { id: self.id, address: &self.address, groups: &self.groups }
    }

    /// Returns a copy of the principal that pretends that the account verified its last email code long ago.
    #[must_use]
    pub fn with_old_email_code(&self) -> Self {
        Self { mailbox_verified_at: Some(Timestamp::from_secs(0)), ..self.clone() }
    }

    /// Returns a copy of the principal that has only the factors which `application` can verify. RADIUS carries only
    /// codes, so a passkey counts for nothing there.
    #[must_use]
    pub fn as_seen_by(&self, application: &Application) -> Self {
        let has_nothing_to_offer = application.radius().is_some() && !self.has_authenticator;
        let reachable_level = if has_nothing_to_offer { FactorLevel::Mail.number() } else { self.reachable_level };
        Self { reachable_level, ..self.clone() }
    }

    /// Checks whether the account meets a requirement. `level` is the level at which the account has signed in.
    /// `proofs` lists the factors that it has verified, with the time of each verification.
    ///
    /// # Errors
    /// Returns the first condition that is not met.
    pub fn check(
        &self,
        requirement: &Requirement,
        level: Level,
        proofs: &[Proof],
        now: Timestamp,
    ) -> Result<(), Shortfall> {
        if self.is_disabled_or_ended(now) {
            return Err(Shortfall::Account);
        }
        let session = SessionProofs {
            account: self.candidate(),
            mailbox_verified_at: self.mailbox_verified_at,
            has_second_factor: self.has_second_factor,
            level,
            proofs,
        };
        requirement.check(&session, now)
    }

    /// Says whether the account would meet a requirement if it signed in with its strongest factor.
    pub fn explain(&self, requirement: &Requirement, now: Timestamp) -> AccessVerdict {
        if self.is_disabled_or_ended(now) {
            return AccessVerdict::Disabled;
        }
        let Some(rule) = requirement.for_account(self.candidate()) else {
            return AccessVerdict::NotListed { groups: requirement.groups().map(ToString::to_string).collect() };
        };
        // The rule's `max_age` is ignored here. An account that can reach the level can always satisfy that limit by
        // verifying a factor again.
        let level = rule.level.max(self.minimum_level);
        let rule = Requirement { level, members: rule.members.clone(), ..Requirement::NOBODY };
        match self.check(&rule, Level::capped(self.reachable_level), &[], now) {
            Ok(()) => AccessVerdict::Allowed { level },
            Err(Shortfall::Mailbox) => AccessVerdict::MailboxNotVerified,
            Err(_) => AccessVerdict::LevelTooLow { level, reachable: self.reachable_level },
        }
    }

    /// Says whether the account could open an application, judging by the application's own requirement and ignoring
    /// path rules. This works like [`Self::explain`], with two more conditions for RADIUS: the account needs an
    /// authenticator app or a hardware token, and failed attempts must not have locked it out.
    pub fn explain_application(&self, application: &Application, now: Timestamp) -> AccessVerdict {
        let verdict = self.explain(&application.requirement, now);
        if application.radius().is_none() || !verdict.is_entitled() {
            verdict
        } else if self.locked_applications.contains(&application.id) {
            AccessVerdict::Locked
        } else if self.has_authenticator {
            verdict
        } else {
            AccessVerdict::NoAuthenticator
        }
    }

    /// Evaluates all the requirements that apply to one request, and returns the worst verdict. If there are no
    /// requirements, the request is public.
    pub fn explain_all<'r>(
        &self,
        requirements: impl IntoIterator<Item = &'r Requirement>,
        now: Timestamp,
    ) -> AccessVerdict {
        let verdicts = requirements.into_iter().map(|requirement| self.explain(requirement, now));
        verdicts.min_by_key(|verdict| (verdict.is_entitled(), verdict.is_allowed())).unwrap_or(AccessVerdict::Public)
    }
}

/// Returns the kinds of the user's usable authenticator apps and hardware tokens.
pub fn code_kinds(user: &User) -> Vec<FactorKind> {
    let is_usable = |kind: &FactorKind| user.factors.iter().any(|it| it.kind == *kind && it.confirmed_at.is_some());
    [totp::KIND, hotp::KIND].into_iter().filter(is_usable).collect()
}

const fn minimum_level(has_second_factor: bool, settings: &Settings) -> u8 {
    if has_second_factor || settings.require_second_factor { 2 } else { 1 }
}

/// Whether an account can open a URL, if it signs in with its strongest factor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "verdict", rename_all = "kebab-case")]
pub enum AccessVerdict {
    /// The URL is public, so anybody can open it without signing in.
    Public,
    /// The account can open the URL after signing in at the given level.
    Allowed {
        /// The level that the rule requires, from 1 to 3.
        level: u8,
    },
    /// No rule covers the URL.
    NoRule,
    /// The account is disabled, or its end date has passed.
    Disabled,
    /// The rule does not admit the account. Adding the account to one of the given groups would admit it.
    NotListed {
        /// The names of the groups that the rule admits.
        groups: Vec<String>,
    },
    /// The rule needs a level that the account's factors do not reach.
    LevelTooLow {
        /// The level that the rule requires.
        level: u8,
        /// The highest level that the account can reach.
        reachable: u8,
    },
    /// The account has to verify an email code first, which forward auth asks for. Either the account has never proved
    /// that it owns its address, or the rule admits it by its email domain and its last email code is more than 90 days
    /// old.
    MailboxNotVerified,
    /// The application uses RADIUS, and the account has neither an authenticator app nor a hardware token.
    NoAuthenticator,
    /// Failed attempts over RADIUS have locked the application for the account.
    Locked,
}

impl AccessVerdict {
    /// Returns whether the URL is public or admits the account.
    pub const fn is_allowed(&self) -> bool {
        matches!(self, Self::Public | Self::Allowed { .. })
    }

    /// Explains the verdict in the current language.
    pub fn describe(&self) -> String {
        match self {
            Self::Public => t!("access-public"),
            Self::Allowed { level } => t!("access-allowed", level = level),
            Self::NoRule => t!("access-no-rule"),
            Self::Disabled => t!("access-disabled"),
            Self::NotListed { groups } if groups.is_empty() => t!("access-not-listed"),
            Self::NotListed { groups } => t!("access-not-in-group", groups = groups.join(", ")),
            Self::LevelTooLow { level, reachable } => t!("access-level-too-low", level = level, reachable = reachable),
            Self::MailboxNotVerified => t!("access-mailbox"),
            Self::NoAuthenticator => t!("access-no-authenticator"),
            Self::Locked => t!("access-locked"),
        }
    }

    /// Returns whether the URL is public or the rule lists the account, even if the account still needs a stronger
    /// factor or an email code.
    pub const fn is_entitled(&self) -> bool {
        !matches!(self, Self::NoRule | Self::Disabled | Self::NotListed { .. })
    }
}

/// An application, and whether an account can open it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationVerdict {
    /// The id of the application.
    pub id: String,
    /// The name to show, such as `Wiki` or `wiki.example.org`.
    pub name: String,
    /// What the application is for, in an administrator's words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The URL at which people open the application. It can be null only for RADIUS or a shared account.
    pub url: Option<String>,
    /// Whether the application verifies codes over RADIUS. Such an application cannot be opened in a browser.
    pub uses_radius: bool,
    /// Whether the application is a shared account, whose code people get from Postern. `url` is then the other site.
    pub is_shared_account: bool,
    /// Whether the account can open `url` or, if the application uses RADIUS, sign in to it.
    pub access: AccessVerdict,
    /// The deadline (RFC 3339) for the account to add a stronger factor. From that time, the application will require a
    /// level that the account cannot reach yet. Null if there is no such deadline.
    pub needs_factor_by: Option<Rfc3339>,
}

/// Why an account can or cannot open an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApplicationAccess {
    /// The id of the application.
    pub id: String,
    /// The name of the application, as people see it.
    pub name: String,
    /// The level that the application requires of this account on the first page that the account would open.
    pub level: u8,
    /// The decision, with its reason.
    pub verdict: AccessVerdict,
    /// The first entry in the rule's list of members that matches the account, such as one of its groups.
    pub admitted_as: Option<Member>,
    /// A scheduled increase of the application's level, if none of the account's factors reaches the new level yet.
    pub upcoming_level: Option<UpcomingLevel>,
}

fn unreachable_upcoming_level(application: &Application, principal: &Principal) -> Option<UpcomingLevel> {
    application.upcoming_level.filter(|upcoming| principal.reachable_level < upcoming.level)
}

impl Catalog {
    /// Evaluates the rules for a `GET` request through forward auth.
    pub fn explain_url(&self, principal: &Principal, target: &Target, now: Timestamp) -> AccessVerdict {
        match self.requirements(target, &Method::get()) {
            Ok(Some(requirements)) => principal.explain_all(requirements, now),
            Ok(None) => AccessVerdict::Public,
            Err(_) => AccessVerdict::NoRule,
        }
    }

    /// Returns a verdict on the account's access to each application that has a start page, uses RADIUS or is a shared
    /// account. Applications that are entirely public are left out.
    pub fn verdicts(&self, principal: &Principal, now: Timestamp) -> Vec<ApplicationVerdict> {
        let verdict = |application: &Application| {
            let (url, access) = self.explain_start(application, principal, now)?;
            let upcoming = unreachable_upcoming_level(application, principal).filter(|_| access.is_allowed());

            let url = application.url.clone().or(url);
            let uses_radius = application.radius().is_some();
            let is_shared_account = application.shared_account().is_some();
            (url.is_some() || uses_radius || is_shared_account).then(|| ApplicationVerdict {
                id: application.id.clone(),
                name: application.name.clone(),
                description: application.description.clone(),
                url,
                uses_radius,
                is_shared_account,
                needs_factor_by: upcoming.map(|upcoming| upcoming.from.rfc3339()),
                access,
            })
        };

        self.applications().filter_map(verdict).collect()
    }

    /// Explains why the account can or cannot open each application, including the applications without a start page.
    pub fn explain_applications(&self, principal: &Principal, now: Timestamp) -> Vec<ApplicationAccess> {
        self.applications().map(|application| self.explain_application(application, principal, now)).collect()
    }

    fn explain_application(
        &self,
        application: &Application,
        principal: &Principal,
        now: Timestamp,
    ) -> ApplicationAccess {
        let target = application.proxy().and_then(|proxy| {
            let start = self.explain_start(application, principal, now).and_then(|(url, _)| url?.parse().ok());
            start.or_else(|| proxy.urls().into_iter().next())
        });
        let verdict = match &target {
            Some(target) => self.explain_url(principal, target, now),
            None => principal.explain_application(application, now),
        };

        let at_target = target.and_then(|it| self.requirements(&it, &Method::get()).ok()??.first().copied());
        let requirement = at_target.unwrap_or(&application.requirement);
        let rule = requirement.for_account(principal.candidate()).unwrap_or(requirement);

        ApplicationAccess {
            id: application.id.clone(),
            name: application.name.clone(),
            level: rule.level,
            admitted_as: rule.matches(principal.candidate()).next().cloned(),
            upcoming_level: unreachable_upcoming_level(application, principal).filter(|_| verdict.is_allowed()),
            verdict,
        }
    }

    /// Finds the applications that an account is about to lose. It can open them today, but each has scheduled a higher
    /// level that the account cannot reach. Each application is returned with that level, and the earliest deadline
    /// comes first.
    ///
    /// The list is empty if the account has a passkey that is waiting for approval, because its owner has already done
    /// all they can.
    pub fn upcoming_levels(&self, principal: &Principal, now: Timestamp) -> Vec<(&Application, UpcomingLevel)> {
        if principal.has_waiting_passkey {
            return Vec::new();
        }
        let upcoming = |application| {
            let upcoming = unreachable_upcoming_level(application, principal)?;
            let (_, access) = self.explain_start(application, principal, now)?;
            access.is_allowed().then_some((application, upcoming))
        };
        let mut levels: Vec<_> = self.applications().filter_map(upcoming).collect();
        levels.sort_by_key(|(_, upcoming)| upcoming.from);
        levels
    }

    /// Returns the first page that an account would open in an application, and the verdict for that page. Behind a
    /// reverse proxy, this is the shortest path on the first host whose rule lists the account. Returns `None` if an
    /// application behind a proxy is entirely public.
    fn explain_start(
        &self,
        application: &Application,
        principal: &Principal,
        now: Timestamp,
    ) -> Option<(Option<String>, AccessVerdict)> {
        let proxy = match &application.connection {
            Connection::OpenId(openid) => {
                return Some((openid.origin(), principal.explain(&application.requirement, now)));
            }
            Connection::Radius(_) | Connection::SharedAccount(_) => {
                return Some((None, principal.explain_application(application, now)));
            }
            Connection::ReverseProxy(proxy) => proxy,
        };

        let urls = proxy.urls().into_iter().filter(|url| proxy.hosts.first().is_some_and(|it| it.name() == url.host()));
        let mut verdicts: Vec<_> = urls.map(|url| (url.to_string(), self.explain_url(principal, &url, now))).collect();

        if verdicts.iter().all(|(_, verdict)| matches!(verdict, AccessVerdict::Public | AccessVerdict::NoRule))
            && application.requirements().iter().all(|requirement| requirement.members.is_empty())
        {
            return None;
        }

        // Public paths below the root, such as `/assets`, are ignored. They would otherwise put the application on
        // everybody's list.
        verdicts.retain(|(url, verdict)| *verdict != AccessVerdict::Public || url.ends_with('/'));
        let rank = |(url, verdict): &(String, AccessVerdict)| {
            (!verdict.is_entitled(), *verdict == AccessVerdict::NoRule, url.len())
        };
        verdicts.into_iter().min_by_key(rank).map(|(url, verdict)| (Some(url), verdict))
    }
}
