//! A connection to an LDAP server. Referrals are never followed, because that would send the password to another host.

use std::io::{self, ErrorKind};
use std::sync::Arc;

use futures::future::{BoxFuture, FutureExt as _};
use ldap3::adapters::PagedResults;
use ldap3::{Ldap, LdapConnAsync, LdapConnSettings, LdapError, LdapResult, Scope, SearchResult, StdStream};
use postern_config::organisation::LdapSettings;
use postern_directory::{ReadError, ReadErrorKind};
use postern_platform::{happy_eyeballs, tls_error};
use tokio::net::UnixStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;

use super::attributes::Attributes;
use super::{ReadLimits, relay};

/// The number of entries per page of a search. It is within the default limits of OpenLDAP (500) and Active Directory
/// (1,000).
const PAGE_SIZE: i32 = 500;

// Result codes (RFC 4511, appendix A).
const SUCCESS: u32 = 0;
const TIME_LIMIT_EXCEEDED: u32 = 3;
const SIZE_LIMIT_EXCEEDED: u32 = 4;
const STRONGER_AUTH_REQUIRED: u32 = 8;
const REFERRAL: u32 = 10;
const ADMIN_LIMIT_EXCEEDED: u32 = 11;
const CONFIDENTIALITY_REQUIRED: u32 = 13;
const NO_SUCH_OBJECT: u32 = 32;
const INVALID_DN_SYNTAX: u32 = 34;
const INVALID_CREDENTIALS: u32 = 49;

/// Moves the messages of a connection until it is closed. Fails if the server has sent a message that is refused.
type Driver = BoxFuture<'static, Result<(), ReadError>>;

pub(super) struct Connection {
    ldap: Ldap,
    limits: ReadLimits,
}

impl Connection {
    /// Connects to the LDAP server, and returns the connection together with its driver. The caller must keep polling
    /// the driver, or requests get no response.
    pub async fn open(settings: &LdapSettings, limits: ReadLimits) -> Result<(Driver, Self), ReadError> {
        let opened = timeout(limits.silence, connect(settings)).await.map_err(LdapError::from).flatten();
        let (driver, ldap) = opened.map_err(|error| connection_failure(&error))?;
        Ok((driver, Self { ldap, limits }))
    }

    pub async fn bind(&self, settings: &LdapSettings) -> Result<(), ReadError> {
        let mut request = self.request();
        let result = request.simple_bind(&settings.bind_dn, settings.bind_password.expose()).await;
        let result = result.map_err(|error| interruption(&error))?;
        match result.rc {
            SUCCESS => Ok(()),
            INVALID_CREDENTIALS | INVALID_DN_SYNTAX => Err(ReadError::new(ReadErrorKind::Credentials, &result.text)),
            _ => Err(refusal(&result)),
        }
    }

    pub async fn unbind(self) {
        // Ignore a failure to unbind, because everything has already been read.
        let _ = self.request().unbind().await;
    }

    /// Passes each entry below `base` that matches `filter` to `visit`, as it arrives. Fails if the result is incomplete.
    pub async fn search(
        &self,
        base: &str,
        filter: &str,
        names: &[&str],
        mut visit: impl FnMut(Attributes) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        let names: Vec<String> = names.iter().copied().map(str::to_owned).collect();
        let mut request = self.request();
        let stream = request.streaming_search_with(PagedResults::new(PAGE_SIZE), base, Scope::Subtree, filter, names);
        let mut stream = stream.await.map_err(|error| interruption(&error))?;

        let mut count = 0;
        while let Some(item) = stream.next().await.map_err(|error| interruption(&error))? {
            count += 1;
            if count > self.limits.entries {
                return Err(ReadError::new(ReadErrorKind::TooManyEntries, &format!("> {}", self.limits.entries)));
            }
            if !item.is_ref() && !item.is_intermediate() {
                visit(Attributes::new(item))?;
            }
        }

        // Check the search's result code, because only that code shows whether the server has cut the list of entries
        // short.
        let result = stream.finish().await;
        match result.rc {
            SUCCESS => Ok(()),
            NO_SUCH_OBJECT | INVALID_DN_SYNTAX | REFERRAL => Err(ReadError::new(ReadErrorKind::BaseNotFound, base)),
            _ => Err(refusal(&result)),
        }
    }

    /// Reads the attributes `names` of the entry `dn`. Returns `None` if the entry does not exist on this server, is
    /// hidden from Postern, or does not match `filter`.
    pub async fn find(&self, dn: &str, filter: &str, names: &[&'static str]) -> Result<Option<Attributes>, ReadError> {
        let found = self.request().search(dn, Scope::Base, filter, names).await;
        let SearchResult(entries, result) = found.map_err(|error| interruption(&error))?;
        match result.rc {
            SUCCESS => Ok(entries.into_iter().next().map(Attributes::new)),
            NO_SUCH_OBJECT | INVALID_DN_SYNTAX | REFERRAL => Ok(None),
            _ => Err(refusal(&result)),
        }
    }

    /// Returns a handle for one request, with the timeout set. `ldap3` clears the timeout after each request.
    fn request(&self) -> Ldap {
        let mut ldap = self.ldap.clone();
        ldap.with_timeout(self.limits.silence);
        ldap
    }
}

async fn connect(LdapSettings { url, tls, .. }: &LdapSettings) -> Result<(Driver, Ldap), LdapError> {
    let host = url.host_str().unwrap_or_default();
    let port = url.port().unwrap_or(if url.scheme() == "ldaps" { 636 } else { 389 });
    let stream = happy_eyeballs::connect(format!("{host}:{port}")).await?;

    let (relay_end, client_end) = UnixStream::pair()?;
    let relay = match tls {
        Some(tls) => {
            let name = ServerName::try_from(host.trim_matches(['[', ']']).to_owned()).map_err(io::Error::other)?;
            relay::run(TlsConnector::from(Arc::clone(tls)).connect(name, stream).await?, relay_end).boxed()
        }
        None => relay::run(stream, relay_end).boxed(),
    };

    let options = LdapConnSettings::new().set_std_stream(StdStream::Unix(client_end.into_std()?));
    let (client, ldap) = LdapConnAsync::with_settings(options, "ldapi:///").await?;
    // Ignore the result of `drive`, because a failure also fails the request that is in progress.
    Ok((async move { tokio::join!(relay, client.drive()).0 }.boxed(), ldap))
}

/// Converts the error of a failed connection. A hang-up is reported separately, because a server that requires a client
/// certificate may close the connection without a TLS alert.
fn connection_failure(error: &LdapError) -> ReadError {
    if let Some(reason) = tls_error::describe(error, "ldap") {
        return ReadError::new(ReadErrorKind::Tls, &reason);
    }

    let hang_ups = [ErrorKind::UnexpectedEof, ErrorKind::ConnectionReset, ErrorKind::BrokenPipe];
    let is_hang_up = matches!(error, LdapError::Io { source } if hang_ups.contains(&source.kind()));
    let kind = if is_hang_up { ReadErrorKind::Disconnected } else { ReadErrorKind::Unreachable };
    ReadError::new(kind, &error.to_string())
}

/// Converts the error of a request that got no result, because it timed out or the connection was lost.
fn interruption(error: &LdapError) -> ReadError {
    let is_timeout = matches!(error, LdapError::Timeout { .. });
    ReadError::new(if is_timeout { ReadErrorKind::Timeout } else { ReadErrorKind::Disconnected }, "")
}

/// Converts an LDAP result other than success to an error.
fn refusal(result: &LdapResult) -> ReadError {
    let kind = match result.rc {
        SIZE_LIMIT_EXCEEDED | ADMIN_LIMIT_EXCEEDED => ReadErrorKind::SizeLimit,
        TIME_LIMIT_EXCEEDED => ReadErrorKind::Timeout,
        STRONGER_AUTH_REQUIRED | CONFIDENTIALITY_REQUIRED => ReadErrorKind::TlsRequired,
        _ => ReadErrorKind::Refused,
    };
    ReadError::new(kind, &result.to_string())
}
