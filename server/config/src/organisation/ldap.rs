//! The `ldap.*` settings.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use postern_core::model::{GroupName, Secret};
use postern_directory::{DirectorySettings, GroupMapping};
use postern_identity::settings;
use postern_identity::settings::{Field, ParseResult, Reader, Secrecy, expected, optional, setting};
use postern_platform::tls_client::Trust;
use rustls::ClientConfig;
use rustls::client::Resumption;
use toml::de::DeValue;
use url::Url;

use super::distinguished_name::Dn;
use crate::mail::is_loopback_host;
use crate::parse::{self, duration, from_str, one_of};

settings! {
    struct LdapSection {
        /// URL of the LDAP directory from which Postern reads people and groups: `ldaps://host` or `ldaps://host:port`.
        /// If unset, Postern uses no directory.
        url: Option<Url> = optional("ldap.url", parse_url),
        /// Kind of directory server: `openldap` or `active-directory`.
        kind: LdapKind = setting(
            "ldap.kind",
            "openldap",
            one_of([("openldap", LdapKind::OpenLdap), ("active-directory", LdapKind::ActiveDirectory)]),
        ),
        /// Distinguished name (DN) of the service account with which Postern reads the directory. Active Directory also
        /// accepts `name@domain`. Required if `ldap.url` is set.
        bind_dn: Option<String> = optional("ldap.bind_dn", parse::line),
        /// Password of the service account in `ldap.bind_dn`. Required if `ldap.url` is set.
        bind_password: Option<Secret<String>> =
            optional("ldap.bind_password", |text| Ok(Secret::new(text.to_owned()))).confidential(Secrecy::Secret),
        /// PEM file with the CA certificates to trust for the directory, instead of the system's CA certificates.
        trust: Option<Trust> = optional("ldap.ca_file", |path| Trust::from_file("ldap", &parse::file(path)?)),
        /// PEM file with a client certificate and its chain, if the directory requires a client certificate.
        certificate_file: Option<PathBuf> = optional("ldap.certificate_file", parse::file),
        /// PEM file with the client certificate's private key.
        key_file: Option<PathBuf> = optional("ldap.key_file", parse::file),
        /// Whether `ldap.url` may be an unencrypted `ldap://` URL that points to another machine. Anyone on the network
        /// can then read the password and forge the directory's answers.
        allow_plaintext: bool = setting("ldap.allow_plaintext", "false", from_str::<bool>("true or false")),
        /// Distinguished name (DN) below which Postern searches for people. Required if `ldap.url` is set.
        base_dn: Option<String> = optional("ldap.base_dn", parse_dn),
        /// LDAP filter that selects the people to read. It should also match people who are disabled in the directory.
        /// The default is `(objectClass=inetOrgPerson)`, or `(&(objectCategory=person)(objectClass=user))` for Active
        /// Directory.
        user_filter: Option<String> = optional("ldap.user_filter", parse_filter),
        /// Attribute from which Postern reads a person's email addresses, such as `userPrincipalName`.
        address_attribute: String = setting("ldap.address_attribute", "mail", parse_attribute),
        /// Attribute whose value links a directory entry to its account in Postern. The value must never change or be
        /// reused, and people must not be able to edit it. The default is `entryUUID`, or `objectGUID` for Active
        /// Directory.
        id_attribute: Option<String> = optional("ldap.id_attribute", parse_attribute),
        /// Groups to sync, as a table that maps the name of each group in Postern to the DN of a group in the
        /// directory. In an environment variable or a flag, write `{ staff = "cn=staff,dc=example,dc=org" }`.
        groups: Option<Vec<GroupMapping>> = optional("ldap.groups", parse_groups).allow_table(),
        /// How often Postern syncs with the directory: 1m to 1440m.
        every: Duration = setting("ldap.every", "15m", duration(1..=1440, "m")),
        /// Whether Postern emails an invitation to each person for whom a sync creates an account.
        invite: bool = setting("ldap.invite", "false", from_str::<bool>("true or false")),
    }
}

/// The validated `ldap.*` settings of a portal that has a directory.
#[derive(Clone, Debug)]
pub struct LdapSettings {
    /// The directory's URL, which has only a scheme, a host and optionally a port.
    pub url: Url,
    pub kind: LdapKind,
    pub bind_dn: String,
    pub bind_password: Secret<String>,
    /// The TLS configuration for the connection, or `None` for a plain `ldap://` URL.
    pub tls: Option<Arc<ClientConfig>>,
    pub allow_plaintext: bool,
    pub base_dn: String,
    pub user_filter: String,
    pub address_attribute: String,
    pub id_attribute: String,
    pub groups: Vec<GroupMapping>,
    pub every: Duration,
    pub invite: bool,
}

/// The kind of server, which decides what attributes mean and how groups are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LdapKind {
    OpenLdap,
    ActiveDirectory,
}

impl LdapSettings {
    /// Returns whether the connection to the directory is unencrypted, even if the directory is on this machine.
    pub fn is_plaintext(&self) -> bool {
        !has_tls(&self.url)
    }

    /// Returns the settings that the sync logic needs, such as the interval and the groups, without the details of the
    /// LDAP connection.
    pub fn directory(&self) -> DirectorySettings {
        DirectorySettings {
            url: self.url.to_string(),
            every: self.every,
            invites: self.invite,
            groups: self.groups.clone(),
            // The URL is left out, because each instance may read from a replica of its own.
            search: [&self.base_dn, &self.user_filter, &self.address_attribute].map(String::clone).into(),
        }
    }
}

impl LdapKind {
    fn default_id_attribute(self) -> &'static str {
        match self {
            Self::OpenLdap => "entryUUID",
            Self::ActiveDirectory => "objectGUID",
        }
    }

    fn default_user_filter(self) -> &'static str {
        match self {
            Self::OpenLdap => "(objectClass=inetOrgPerson)",
            // The filter also needs `objectCategory`, because computers have the class `user` too.
            Self::ActiveDirectory => "(&(objectCategory=person)(objectClass=user))",
        }
    }
}

pub(super) fn section() -> Field<Option<LdapSettings>> {
    LdapSection::section().validate(|section, reader| {
        if reader.is_set("ldap.url") {
            return validate(section, reader).map(Some);
        }
        let stray = reader.values.keys().copied().find(|name| name.starts_with("ldap.") && reader.is_set(name));
        if let Some(name) = stray {
            reader.require_with("ldap.url", name);
        }
        Some(None)
    })
}

fn validate(section: LdapSection, reader: &mut Reader) -> Option<LdapSettings> {
    let LdapSection { kind, allow_plaintext, every, invite, .. } = section;
    reader.require_with("ldap.bind_dn", "ldap.url");
    reader.require_with("ldap.base_dn", "ldap.url");
    reader.require_with("ldap.key_file", "ldap.certificate_file");
    reader.require_with("ldap.certificate_file", "ldap.key_file");

    if !reader.is_set("ldap.bind_password_file") {
        reader.require_with("ldap.bind_password", "ldap.url");
    }
    if !crate::demo::is_real_portal(reader) {
        reader.error(
            "ldap.url",
            "needs smtp.url or mail.hold; without one of them Postern is a demo, whose console is open to \
             everyone. The command `demo` ignores the directory",
        );
    }
    // For OpenLDAP, `ldap.bind_dn` must be a valid DN. Skip this check if a client certificate is set, because Google's
    // LDAP service uses one together with a plain user name.
    if kind == LdapKind::OpenLdap && section.bind_dn.is_some() && section.certificate_file.is_none() {
        reader.parse("ldap.bind_dn", parse_bind_dn);
    }

    let url = section.url?;
    let tls = if has_tls(&url) {
        let identity = section.certificate_file.as_deref().zip(section.key_file.as_deref());
        Some(tls_config(section.trust, identity, reader)?)
    } else {
        validate_plaintext(&url, allow_plaintext, reader);
        None
    };

    Some(LdapSettings {
        url,
        kind,
        bind_dn: section.bind_dn?,
        bind_password: section.bind_password?,
        tls,
        allow_plaintext,
        base_dn: section.base_dn?,
        user_filter: section.user_filter.unwrap_or_else(|| kind.default_user_filter().to_owned()),
        address_attribute: section.address_attribute,
        id_attribute: section.id_attribute.unwrap_or_else(|| kind.default_id_attribute().to_owned()),
        groups: section.groups.unwrap_or_default(),
        every,
        invite,
    })
}

fn has_tls(url: &Url) -> bool {
    url.scheme() == "ldaps"
}

fn validate_plaintext(url: &Url, is_allowed: bool, reader: &mut Reader) {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    if !is_allowed && !is_loopback_host(host) {
        let message = "would send the password unencrypted, because StartTLS is not supported; turn on LDAPS in the \
                       directory and use ldaps://, or set ldap.allow_plaintext";
        reader.error("ldap.url", message);
    }
    for name in ["ldap.ca_file", "ldap.certificate_file"] {
        if reader.is_set(name) {
            reader.error(name, "needs TLS, and StartTLS is not supported; use an ldap.url that starts with ldaps");
        }
    }
}

fn tls_config(
    trust: Option<Trust>,
    identity: Option<(&Path, &Path)>,
    reader: &mut Reader,
) -> Option<Arc<ClientConfig>> {
    let trust = trust.unwrap_or_else(Trust::system);
    if trust.is_empty() && !reader.is_set("ldap.ca_file") {
        reader.error("ldap.url", format!("{}, or set ldap.ca_file", parse::NO_SYSTEM_ROOTS));
    }

    match trust.client_config("ldap", identity) {
        Ok(mut config) => {
            // Disable TLS session resumption. A resumed session skips the certificates, so a connection test could pass
            // with an invalid certificate.
            config.resumption = Resumption::disabled();
            Some(Arc::new(config))
        }
        Err(message) => {
            reader.error("ldap.certificate_file", message);
            None
        }
    }
}

/// Parses the directory's URL. Errors do not quote the URL, because it may contain a password.
fn parse_url(text: &str) -> ParseResult<Url> {
    let url = Url::parse(text).ok().filter(|url| {
        let has_credentials = !url.username().is_empty() || url.password().is_some();
        let has_more = !matches!(url.path(), "" | "/") || url.query().is_some() || url.fragment().is_some();
        matches!(url.scheme(), "ldap" | "ldaps") && url.has_host() && !has_credentials && !has_more
    });
    url.ok_or_else(|| "expected ldaps://host or ldaps://host:port, without credentials or a DN".to_owned())
}

fn parse_dn(text: &str) -> ParseResult<String> {
    Dn::parse(text).map(|_| text.to_owned()).ok_or_else(|| expected("a DN such as ou=people,dc=example,dc=org", text))
}

fn parse_bind_dn(text: &str) -> ParseResult<String> {
    let wanted = "a DN such as cn=postern,dc=example,dc=org (name@domain needs ldap.kind = \"active-directory\")";
    parse_dn(text).map_err(|_| expected(wanted, text))
}

fn parse_filter(text: &str) -> ParseResult<String> {
    if text.starts_with('(') && ldap3::parse_filter(text).is_ok() {
        return Ok(text.to_owned());
    }
    Err(expected("an LDAP filter in parentheses, such as (objectClass=inetOrgPerson)", text))
}

/// Parses the name of an attribute (RFC 4512, section 1.4). A numeric OID is rejected, because servers answer with the
/// name, so Postern would not find the attribute in their answer.
fn parse_attribute(text: &str) -> ParseResult<String> {
    let is_name = text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if is_name { Ok(text.to_owned()) } else { Err(expected("the name of one attribute, such as mail", text)) }
}

/// Parses `ldap.groups`, an inline TOML table that maps the names of Postern's groups to DNs.
fn parse_groups(text: &str) -> ParseResult<Vec<GroupMapping>> {
    let malformed = || expected(r#"a table with each name once, such as { staff = "cn=staff,dc=org" }"#, text);
    let value = DeValue::parse(text).map_err(|_| malformed())?;
    let DeValue::Table(table) = value.get_ref() else { return Err(malformed()) };

    let mut names = BTreeSet::new();
    let mut groups = Vec::new();

    for (key, value) in table {
        let key = key.get_ref();
        let name: GroupName = key.parse().map_err(|error| format!("{key:?}: {error}"))?;
        let DeValue::String(dn) = value.get_ref() else { return Err(malformed()) };

        if !names.insert(name.clone()) {
            return Err(format!("{key:?} is listed twice; group names are not case-sensitive"));
        }
        groups.push(GroupMapping { name, dn: parse_dn(dn).map_err(|error| format!("{key:?}: {error}"))? });
    }
    Ok(groups)
}
