//! Decides whether an account may open an application. Sessions, app passwords, tokens, explanations and previews all
//! go through [`Principal::check`].

use crate::rules::{Candidate, Member, Method, Requirement, SessionProofs, Shortfall};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, hotp, totp};
use postern_core::model::Target;
use postern_core::model::{EmailAddress, FactorKind, FactorLevel, GroupName, Proof, Timestamp, User, UserId};
use postern_core::rules::level::Level;
use serde::{Deserialize, Serialize};

use crate::application::{Application, Connection, UpcomingLevel};
use crate::catalog::Catalog;
use crate::groups::Groups;
use postern_identity::Settings;
use postern_identity::accounts::address_of;
use postern_identity::people::{LifecycleState, PersonRow};

/// What access rules know about an account.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Principal {
    id: UserId,
    /// The current address, which rules match in full or by its domain.
    pub address: EmailAddress,
    /// Sorted.
    pub groups: Vec<GroupName>,
    is_disabled: bool,
    ends_at: Option<Timestamp>,
    /// When the account last verified an email code. `None` if its address has not been proved.
    mailbox_verified_at: Option<Timestamp>,
    has_second_factor: bool,
    has_waiting_passkey: bool,
    /// Whether it has an authenticator app or a hardware token, which RADIUS needs.
    has_authenticator: bool,
    /// The ids of the applications that failed attempts have locked.
    locked_applications: Vec<String>,
    /// The level that the account needs for anything, because it has a second factor or the portal requires one.
    pub minimum_level: u8,
    /// The level of its strongest usable factor.
    pub reachable_level: u8,
}

impl Principal {
    /// Returns `None` unless the user is an account.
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

    /// Returns the account of a row in the list of people, as if it had just proved its address. For previews only.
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
            has_authenticator: has_second_factor,
            locked_applications: Vec::new(),
            minimum_level: minimum_level(has_second_factor, settings),
            reachable_level: strongest.number(),
        })
    }

    fn is_disabled_or_ended(&self, now: Timestamp) -> bool {
        self.is_disabled || now.has_reached(self.ends_at)
    }

    /// Returns what a rule can admit the account by.
    pub fn candidate(&self) -> Candidate<'_> {
        Candidate { id: self.id, address: &self.address, groups: &self.groups }
    }

    /// Returns the account as if its last email code were long ago.
    #[must_use]
    pub fn with_old_email_code(&self) -> Self {
        Self { mailbox_verified_at: Some(Timestamp::from_secs(0)), ..self.clone() }
    }

    /// Checks the account, which was authenticated with this level and these proofs.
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

    /// Says whether the account meets a requirement if it signs in with its strongest factor.
    pub fn explain(&self, requirement: &Requirement, now: Timestamp) -> AccessVerdict {
        if self.is_disabled_or_ended(now) {
            return AccessVerdict::Disabled;
        }
        let Some(rule) = requirement.for_account(self.candidate()) else {
            return AccessVerdict::NotListed { groups: requirement.groups().map(ToString::to_string).collect() };
        };
        // Whoever reaches the level can also verify a factor again, so freshness is no obstacle.
        let level = rule.level.max(self.minimum_level);
        let rule = Requirement { level, members: rule.members.clone(), ..Requirement::NOBODY };
        match self.check(&rule, Level::capped(self.reachable_level), &[], now) {
            Ok(()) => AccessVerdict::Allowed { level },
            Err(Shortfall::Mailbox) => AccessVerdict::MailboxNotVerified,
            Err(_) => AccessVerdict::LevelTooLow { level, reachable: self.reachable_level },
        }
    }

    /// Like [`Self::explain`], for an application without path rules. One that uses RADIUS also needs an authenticator
    /// app or a hardware token, and must not be locked for the account.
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

    /// Returns the worst verdict for the requirements of one request. Without any, the request is public.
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
    /// Anybody can.
    Public,
    /// The account can, in a session of this level.
    Allowed {
        /// The level that the rule requires, from 1 to 3.
        level: u8,
    },
    /// No rule covers the URL.
    NoRule,
    /// The account is disabled, or its end date has passed.
    Disabled,
    /// The rule does not list the account. It would with one of these groups.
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
    /// The account has not proved its address, or the rule lists its email domain and no email code was verified for 90
    /// days. Forward auth asks for one.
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

    /// Returns whether the account is meant to have access, even if it needs another factor first.
    pub const fn is_entitled(&self) -> bool {
        !matches!(self, Self::NoRule | Self::Disabled | Self::NotListed { .. })
    }
}

/// An application, and whether an account can open it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationVerdict {
    /// The id of the application.
    #[serde(default)]
    pub id: String,
    /// The name to show, such as `Wiki` or `wiki.example.org`.
    pub name: String,
    /// What the application is for, in an administrator's words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The URL at which it starts. Only an application that uses RADIUS can lack one.
    pub url: Option<String>,
    /// Whether it verifies codes over RADIUS, so that a browser cannot open it.
    #[serde(default)]
    pub uses_radius: bool,
    /// The verdict for that URL, or for RADIUS.
    pub access: AccessVerdict,
    /// When a stricter level starts for which the account has no factor yet (RFC 3339).
    pub needs_factor_by: Option<String>,
}

/// Why an account can or cannot open an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApplicationAccess {
    /// The id of the application.
    pub id: String,
    /// The name of the application, as people see it.
    pub name: String,
    /// The level that the application requires where the account would begin.
    pub level: u8,
    /// The decision, with its reason.
    pub verdict: AccessVerdict,
    /// The first entry of the rule that lists the account.
    pub admitted_as: Option<Member>,
    /// A stricter level for which the account has no factor yet.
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

    /// Returns the applications that restrict access and have a start page or use RADIUS, with the verdict for an
    /// account.
    pub fn verdicts(&self, principal: &Principal, now: Timestamp) -> Vec<ApplicationVerdict> {
        let verdict = |application: &Application| {
            let (url, access) = self.explain_start(application, principal, now)?;
            let upcoming = unreachable_upcoming_level(application, principal).filter(|_| access.is_allowed());

            let url = application.url.clone().or(url);
            let uses_radius = application.radius().is_some();
            (url.is_some() || uses_radius).then(|| ApplicationVerdict {
                id: application.id.clone(),
                name: application.name.clone(),
                description: application.description.clone(),
                url,
                uses_radius,
                needs_factor_by: upcoming.map(|upcoming| upcoming.from.rfc3339()),
                access,
            })
        };

        self.applications().filter_map(verdict).collect()
    }

    /// Explains the access of an account to every application, also to those without a start page.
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

    /// Returns the applications that an account can open now, but not once their stricter level has started, each with
    /// that level. The earliest comes first. Somebody whose key awaits approval has done what they can, and gets none.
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

    /// Returns where an account would begin in an application, and the verdict for that. Behind a proxy, this is the
    /// first host's shortest path that the account is entitled to.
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
            Connection::Radius(_) => return Some((None, principal.explain_application(application, now))),
            Connection::ReverseProxy(proxy) => proxy,
        };

        let urls = proxy.urls().into_iter().filter(|url| proxy.hosts.first().is_some_and(|it| it.name() == url.host()));
        let mut verdicts: Vec<_> = urls.map(|url| (url.to_string(), self.explain_url(principal, &url, now))).collect();

        if verdicts.iter().all(|(_, verdict)| matches!(verdict, AccessVerdict::Public | AccessVerdict::NoRule))
            && application.requirements().iter().all(|requirement| requirement.members.is_empty())
        {
            return None;
        }

        // A public path such as `/assets` does not make the application one of the account's own.
        verdicts.retain(|(url, verdict)| *verdict != AccessVerdict::Public || url.ends_with('/'));
        let rank = |(url, verdict): &(String, AccessVerdict)| {
            (!verdict.is_entitled(), *verdict == AccessVerdict::NoRule, url.len())
        };
        verdicts.into_iter().min_by_key(rank).map(|(url, verdict)| (Some(url), verdict))
    }
}
