//! Warnings about settings of an application that are valid, but may not do what the administrator intends.

use crate::rules::{Member, Requirement};
use postern_core::model::{GroupName, Rfc3339, Timestamp};
use postern_core::rules::SignUp;
use serde::{Deserialize, Serialize};

use crate::application::{Application, Source};
use crate::catalog::{Catalog, HostProblem};
use crate::custom_claims::CustomClaim;
use crate::proxy::PathAccess;
use postern_identity::Settings;
use postern_identity::i18n::time::day_and_time;

/// A likely mistake in an application's settings. It does not prevent saving them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "warning", rename_all = "kebab-case")]
pub enum Warning {
    /// Sign-up is open, and anybody can create an account that the application admits.
    AdmitsStrangers,
    /// The application admits nobody: no rule lists any member, and no path is public.
    AdmitsNobody,
    /// The application requires level 3, but does not limit access to groups. Because people can sign up by themselves,
    /// access to a mailbox is enough to create an account that it admits and to add a passkey.
    Level3WithoutGroups,
    /// The application admits people by their email domain, so they must verify an email code every 90 days, but the
    /// portal sends no emails.
    DomainWithoutMail,
    /// The application's redirect URIs may use unencrypted http on a private network.
    AllowsHttp,
    /// The configuration file or the rules file names a group that does not exist.
    UnknownGroup {
        /// The name of the group, as the file gives it.
        group: GroupName,
    },
    /// The configuration file or the rules file admits a group that is missing from its `send_groups`, so the
    /// application is not told of that group.
    UnsentGroup {
        /// The name of the group, as the file gives it.
        group: GroupName,
    },
    /// A path is open to more people than its rule allows, because a more general rule comes first.
    OpenedPath {
        /// The path of the stricter rule.
        path: String,
    },
    /// One of the application's hosts admits nobody, because it conflicts with the configuration or with another
    /// application.
    Host {
        /// The host that has the conflict.
        host: String,
        /// Why the application cannot use the host.
        problem: HostProblem,
    },
    /// A custom claim never applies, because an earlier row always fits first.
    UnreachableClaim {
        /// The row, as it is written in the settings.
        row: String,
    },
    /// The application's previous secret still works.
    PreviousSecret {
        /// When it stops working. `None` until the new secret has been used.
        ends_at: Option<Rfc3339>,
    },
    /// The application uses RADIUS, but `radius.address` is not set, so Postern does not listen for RADIUS requests. A
    /// demo never gives this warning.
    RadiusOff,
    /// Postern answers this application's RADIUS requests even if they are not signed with a Message-Authenticator.
    MessageAuthenticatorNotRequired,
    /// Another application has the same range of RADIUS client addresses, so requests from that range get no answer.
    RadiusClientTaken {
        /// The range of addresses that both applications have.
        client: String,
        /// The name of the other application.
        name: String,
    },
    /// The application is behind a reverse proxy, but `trusted_proxies` is empty. A demo never gives this warning.
    NoTrustedProxy,
}

impl Warning {
    /// Returns whether this is the warning that the previous secret still works.
    pub const fn is_previous_secret(&self) -> bool {
        matches!(self, Self::PreviousSecret { .. })
    }

    /// Explains the warning in the current language.
    pub fn describe(&self) -> String {
        match self {
            Self::AdmitsStrangers => t!("application-warning-strangers"),
            Self::AdmitsNobody => t!("application-warning-nobody"),
            Self::Level3WithoutGroups => t!("application-warning-level-3"),
            Self::DomainWithoutMail => t!("application-warning-domain-without-mail"),
            Self::AllowsHttp => t!("application-warning-http"),
            Self::UnknownGroup { group } => t!("application-warning-unknown-group", group = group.as_str()),
            Self::UnsentGroup { group } => t!("application-warning-unsent-group", group = group.as_str()),
            Self::Host { host, problem } => format!("{} {}", problem.describe(host), t!("application-warning-host")),
            Self::OpenedPath { path } => t!("application-warning-opened-path", path = path),
            Self::UnreachableClaim { row } => t!("application-warning-unreachable-claim", row = row),
            Self::NoTrustedProxy => t!("application-warning-no-trusted-proxy"),
            Self::PreviousSecret { ends_at: None } => t!("application-warning-previous-secret"),
            Self::PreviousSecret { ends_at: Some(end) } => {
                t!("application-warning-previous-secret", "ends", time = day_and_time(end.time()))
            }
            Self::RadiusOff => t!("application-warning-radius-off"),
            Self::MessageAuthenticatorNotRequired => t!("application-warning-message-authenticator"),
            Self::RadiusClientTaken { client, name } => {
                let problem = t!("application-radius-client-taken", client = client, name = name);
                format!("{problem} {}", t!("application-warning-radius-client"))
            }
        }
    }
}

fn is_open_to_anybody(member: &Member) -> bool {
    match member {
        Member::Everyone => true,
        Member::Listed(entry) => entry.is_public_provider(),
        Member::Group(_) | Member::Account(_) => false,
    }
}

impl Catalog {
    /// Returns the warnings for an application, which need not be in the catalog yet.
    pub fn warnings(&self, application: &Application, settings: &Settings) -> Vec<Warning> {
        let requirements = application.requirements();
        let mut members = requirements.iter().flat_map(|requirement| &requirement.members).peekable();
        let mut paths = application.proxy().into_iter().flat_map(|proxy| &proxy.paths);
        let admits_nobody = members.peek().is_none() && paths.all(|rule| rule.access != PathAccess::Public);
        let admits_strangers = settings.sign_up == SignUp::Open && members.any(is_open_to_anybody);
        let has_weak_level_3 =
            settings.sign_up != SignUp::Closed && requirements.iter().any(Requirement::has_level_3_without_groups);
        let admits_domain = requirements.iter().flat_map(|requirement| &requirement.members).any(Member::is_domain);
        let lacks_proxy = application.proxy().is_some() && settings.lacks_trusted_proxy && !settings.is_demo;
        let openid = application.openid();

        let mut warnings = Vec::new();
        warnings.extend(admits_strangers.then_some(Warning::AdmitsStrangers));
        warnings.extend(admits_nobody.then_some(Warning::AdmitsNobody));
        warnings.extend(has_weak_level_3.then_some(Warning::Level3WithoutGroups));
        warnings.extend((admits_domain && settings.holds_emails).then_some(Warning::DomainWithoutMail));
        warnings.extend(openid.filter(|it| it.allows_http).map(|_| Warning::AllowsHttp));
        let unreachable = CustomClaim::unreachable(&application.claims);
        warnings.extend(unreachable.map(|row| Warning::UnreachableClaim { row: row.to_string() }));
        let ends_at = application.previous_secret_ends_at.map(Timestamp::rfc3339);
        warnings.extend(application.has_previous_secret().then_some(Warning::PreviousSecret { ends_at }));

        if application.source != Source::Store {
            let unknown = application.groups().into_iter().filter(|name| self.groups().find(name).is_none());
            warnings.extend(unknown.map(|group| Warning::UnknownGroup { group }));
            warnings.extend(application.unsent_groups().into_iter().map(|group| Warning::UnsentGroup { group }));
        }
        // The rules file needs no such warning, because a file whose rule order opens a path is refused when it is
        // loaded.
        if application.source != Source::RulesFile {
            warnings.extend(application.opened_paths().into_iter().map(|path| Warning::OpenedPath { path }));
        }

        let hosts = self.host_problems(application).into_iter();
        warnings.extend(hosts.map(|(host, problem)| Warning::Host { host, problem }));
        warnings.extend(lacks_proxy.then_some(Warning::NoTrustedProxy));
        warnings.extend(self.radius_warnings(application, settings));
        warnings
    }

    fn radius_warnings(&self, application: &Application, settings: &Settings) -> Vec<Warning> {
        let Some(radius) = application.radius() else { return Vec::new() };
        let contested = self.contested_radius_client(application);
        let mut warnings = Vec::new();
        warnings.extend((settings.radius_address.is_none() && !settings.is_demo).then_some(Warning::RadiusOff));
        warnings.extend(contested.map(|(client, name)| Warning::RadiusClientTaken { client, name }));
        warnings.extend((!radius.requires_message_authenticator).then_some(Warning::MessageAuthenticatorNotRequired));
        warnings
    }
}
