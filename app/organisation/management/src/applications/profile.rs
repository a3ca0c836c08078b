//! What the page of an application in the console shows: whom it admits, whom it has refused, and how it connects.

use std::fmt;
use std::net::{Ipv4Addr, SocketAddr};

use crate::error::{ManagementRefusal, Result};
use postern_applications::{AccessVerdict, Application, Catalog, Principal, RemoteUser};
use postern_core::engine::InternalError;
use postern_core::model::Permission::ReadAccounts;
use postern_core::model::UserId;
use postern_identity::people::{AccountFilter, AccountOrder, AccountStatus, PersonRow};
use postern_identity::settings::Settings;
use url::Url;

use super::cohorts::Cohorts;
use super::impact::LevelCoverage;
use super::service::ApplicationService;
use super::views::{ApplicationDetails, ApplicationView, RefusalView};
use postern_admin::AdminError;
use postern_admin::{NamedPerson, PAGE_SIZE};

/// An application, with the data that every one of its pages in the console shows.
#[derive(Clone, Debug)]
pub struct ApplicationProfile {
    pub application: ApplicationView,
    /// The requests that were recently refused, newest first.
    pub refusals: Vec<RefusalView>,
    /// The URL at which people open the application. `None` for a native program, and for a wildcard host.
    pub start_url: Option<String>,
    /// How many people the application admits, and which levels they can reach.
    pub coverage: LevelCoverage,
}

#[derive(Clone, Debug)]
pub struct AdmittedPerson {
    pub person: NamedPerson,
    pub address: String,
    pub status: AccountStatus,
    pub has_waiting_passkey: bool,
    /// The level that the person's factors reach.
    pub level: u8,
    pub verdict: AccessVerdict,
}

/// A page of the people whom an application admits, sorted by name.
#[derive(Clone, Debug, Default)]
pub struct AdmittedPeople {
    pub items: Vec<AdmittedPerson>,
    /// The cursor of the next page.
    pub next: Option<String>,
    /// How many people match, across all pages.
    pub total: usize,
    /// How many matching people are on earlier pages.
    pub offset: usize,
}

/// The details of the portal that an admin needs for configuring an application or a reverse proxy.
#[derive(Clone, Debug)]
pub struct ConnectionSettings {
    pub name: String,
    pub issuer: String,
    pub address: PortalAddress,
    pub remote_user: RemoteUser,
    pub radius: RadiusServer,
}

/// Where a RADIUS client reaches the portal. Displays as `host:port`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RadiusServer {
    /// A name or an IP address, without brackets.
    pub host: String,
    pub port: u16,
}

impl RadiusServer {
    /// The standard RADIUS port (RFC 2865 §3), which is shown while the RADIUS listener is switched off.
    const DEFAULT_PORT: u16 = 1812;

    /// Returns the RADIUS server's address. If the listener is bound to a specific IP address, that is the host.
    /// Otherwise the host comes from the portal's public origin.
    fn of(settings: &Settings) -> Self {
        let host = match settings.radius_address {
            Some(address) if !address.ip().is_unspecified() => Some(address.ip().to_string()),
            _ => Url::parse(&settings.origin).ok().and_then(|url| Some(url.host_str()?.replace(['[', ']'], ""))),
        };
        let port = settings.radius_address.map_or(Self::DEFAULT_PORT, |address| address.port());
        Self { host: host.unwrap_or_default(), port }
    }
}

impl fmt::Display for RadiusServer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { host, port } = self;
        if host.contains(':') { write!(formatter, "[{host}]:{port}") } else { write!(formatter, "{host}:{port}") }
    }
}

/// Where a reverse proxy reaches the portal. Displays as `host:port`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PortalAddress {
    /// The listen address, for a proxy on the same machine.
    Http(SocketAddr),
    /// The public address of a portal that terminates TLS itself.
    Https { host: String, port: u16 },
}

impl PortalAddress {
    fn of(settings: &Settings) -> Self {
        if settings.terminates_tls
            && let Ok(origin) = Url::parse(&settings.origin)
            && let (Some(host), Some(port)) = (origin.host_str(), origin.port_or_known_default())
        {
            return Self::Https { host: host.to_owned(), port };
        }
        let mut address = settings.listen_address;
        if address.ip().is_unspecified() {
            address.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        Self::Http(address)
    }
}

impl fmt::Display for PortalAddress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Http(address) => write!(formatter, "{address}"),
            Self::Https { host, port } => write!(formatter, "{host}:{port}"),
        }
    }
}

impl ApplicationService {
    /// Returns the profile of the application with this id or name. To count the people whom it admits, this goes
    /// through the whole list of people.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or there is no such application.
    pub async fn profile(&self, application: &str) -> Result<ApplicationProfile> {
        let ApplicationDetails { application, refusals } = self.get(application).await?;
        let catalog = self.admin.registry.current().await?;
        let stored = catalog.find(&application.id).ok_or(ManagementRefusal::NoApplication)?;
        let coverage = self.level_coverage(&stored.requirement, catalog.groups()).await?;
        let start_url = stored.start_page().map(|url| self.admin.backend.relocate(url));
        Ok(ApplicationProfile { application, refusals, start_url, coverage })
    }

    /// Returns a page of the people who have access to an application, filtered by `search`. Path rules are ignored.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, there is no such application, or the cursor is invalid.
    pub async fn admitted_people(
        &self,
        application: &str,
        search: Option<String>,
        cursor: Option<String>,
    ) -> Result<AdmittedPeople> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.current().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;

        let now = self.admin.now();
        let filter = AccountFilter { search, ..AccountFilter::default() };
        let is_admitted = self.admission(&catalog, application);
        let after = self.admin.summaries().open_cursor(cursor)?;
        let page =
            self.admin.people.page_where(&filter, is_admitted, AccountOrder::Name.into(), after, PAGE_SIZE).await?;

        let mut items = Vec::new();
        for found in self.admin.repository.load_accounts(&page.ids).await? {
            let principal = Principal::of(found.id, &found.user, catalog.groups(), &self.admin.backend.settings);
            let principal = InternalError::skip_unreadable(principal)?;
            items.extend(NamedPerson::of(&found).zip(principal).map(|(person, principal)| AdmittedPerson {
                person,
                address: principal.address.normalized(),
                status: AccountStatus::of(&found.user, now),
                has_waiting_passkey: found.user.has_waiting_passkey(),
                level: principal.reachable_level,
                verdict: principal.explain_application(application, now),
            }));
        }

        Ok(AdmittedPeople { items, next: page.next, total: page.total, offset: page.offset })
    }

    /// Returns a predicate that says whether an application admits a person, ignoring its path rules.
    fn admission<'a>(
        &'a self,
        catalog: &'a Catalog,
        application: &'a Application,
    ) -> impl FnMut(UserId, &PersonRow) -> bool + Send + 'a {
        let now = self.admin.now();
        let requirement = &application.requirement;
        let mut cohorts = Cohorts::<bool>::new([requirement], catalog.groups(), &self.admin.backend);
        move |id, row| {
            cohorts.evaluate(id, row, |principal| principal.explain(requirement, now).is_entitled()) == Some(&true)
        }
    }

    /// Returns the person whose request was refused, or `None` if the request had no account or the account has been
    /// deleted.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn refused_person(&self, refusal: &RefusalView) -> Result<Option<NamedPerson>> {
        self.admin.require(ReadAccounts)?;
        let Some(user_name) = &refusal.account else { return Ok(None) };
        match self.admin.targets().find_account(user_name).await {
            Ok(found) => Ok(NamedPerson::of(&found)),
            Err(AdminError::Refused(_)) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Returns the details of the portal that are needed to configure an application, such as the issuer and the
    /// portal's address.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn connection_settings(&self) -> Result<ConnectionSettings> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.current().await?;
        Ok(ConnectionSettings {
            name: self.admin.backend.settings.name.clone(),
            issuer: self.management.provider.issuer().to_owned(),
            address: PortalAddress::of(&self.admin.backend.settings),
            remote_user: catalog.gate().remote_user,
            radius: RadiusServer::of(&self.admin.backend.settings),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn radius_server_is_the_public_host_unless_the_listener_has_one_address() {
        let server = |address: &str| {
            let origin = "https://mfa.example.org:8443".into();
            RadiusServer::of(&Settings { origin, radius_address: address.parse().ok(), ..Settings::default() })
                .to_string()
        };

        assert_eq!(server(""), "mfa.example.org:1812");
        assert_eq!(server("[::]:11812"), "mfa.example.org:11812");
        assert_eq!(server("10.0.0.2:1812"), "10.0.0.2:1812");
        assert_eq!(server("[2001:db8::2]:1812"), "[2001:db8::2]:1812");
    }

    #[test]
    fn proxy_reaches_the_listen_address_unless_the_portal_terminates_tls() {
        let behind_proxy = Settings {
            origin: "https://mfa.example.org".into(),
            listen_address: ([0, 0, 0, 0], 3000).into(),
            ..Settings::default()
        };
        assert_eq!(PortalAddress::of(&behind_proxy), PortalAddress::Http(([127, 0, 0, 1], 3000).into()));

        let with_tls = Settings { terminates_tls: true, ..behind_proxy };
        assert_eq!(PortalAddress::of(&with_tls), PortalAddress::Https { host: "mfa.example.org".into(), port: 443 });
    }
}
