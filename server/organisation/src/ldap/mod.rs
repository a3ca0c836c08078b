//! Reads people and their groups from OpenLDAP and Active Directory.
//!
//! | file | contents |
//! |---|---|
//! | `connection` | connecting, binding, and searches that are complete or fail |
//! | `relay` | the limits on the size and nesting of the server's messages |
//! | `attributes` | the values of one entry |
//! | `people` | the people that were read, by DN |
//! | `openldap`, `active_directory` | what the attributes mean, and who is in a group |
//!
//! The `ldap3` crate trusts the server. A malformed response makes it panic, which fails only the current read.
//!
//! This module implements the `DirectoryReader` trait of `postern-directory`. It has no access to accounts or to the
//! store.
//!
//! Tests are beside the code, and in `server/tests/integration/ldap.rs` and
//! `server/tests/system/organisation/directory`.

mod active_directory;
mod attributes;
mod connection;
mod openldap;
mod people;
mod relay;

use std::sync::Arc;
use std::time::Duration;

use connection::Connection;
use postern_config::organisation::{LdapKind, LdapSettings};
use postern_directory::{DirectoryReader, Entry, ReadError, ReadErrorKind};
use tokio::task::coop::unconstrained;
use tokio::time::timeout;
use tokio_util::task::AbortOnDropHandle;

/// The limits on time and size for reading the directory once.
#[derive(Clone, Copy, Debug)]
pub struct ReadLimits {
    /// How long to wait for a connection, or for the server's next response.
    pub silence: Duration,
    /// How long the whole read may take.
    pub total: Duration,
    /// How many entries one search may return.
    pub entries: usize,
}

impl Default for ReadLimits {
    fn default() -> Self {
        Self { silence: Duration::from_secs(30), total: Duration::from_mins(10), entries: 200_000 }
    }
}

/// Returns the names of the attributes that Postern reads to tell whether a person's entry is disabled or expired.
pub const fn status_attributes(kind: LdapKind) -> &'static [&'static str] {
    match kind {
        LdapKind::OpenLdap => openldap::STATUS_ATTRIBUTES,
        LdapKind::ActiveDirectory => active_directory::STATUS_ATTRIBUTES,
    }
}

/// Reads the directory over LDAP. It opens a new connection for each read.
pub struct LdapReader {
    settings: Arc<LdapSettings>,
    limits: ReadLimits,
}

impl LdapReader {
    /// Creates a reader without connecting.
    pub fn new(settings: LdapSettings, limits: ReadLimits) -> Self {
        Self { settings: Arc::new(settings), limits }
    }
}

#[async_trait::async_trait]
impl DirectoryReader for LdapReader {
    async fn read(&self) -> Result<Vec<Entry>, ReadError> {
        let task = AbortOnDropHandle::new(tokio::spawn(read(Arc::clone(&self.settings), self.limits)));
        match timeout(self.limits.total, task).await {
            Ok(Ok(result)) => result,
            Ok(Err(_panic)) => Err(ReadError::new(ReadErrorKind::MalformedAnswer, "")),
            Err(_elapsed) => Err(ReadError::new(ReadErrorKind::Timeout, "")),
        }
    }
}

async fn read(settings: Arc<LdapSettings>, limits: ReadLimits) -> Result<Vec<Entry>, ReadError> {
    let (driver, connection) = Connection::open(&settings, limits).await?;
    // The driver moves messages from the socket to an unbounded queue, and ends when the connection is dropped.
    // `unconstrained` exempts the reader from tokio's cooperative scheduling, so the reader empties the queue before
    // the driver reads more, and the queue stays small.
    let (driven, entries) = tokio::join!(driver, unconstrained(read_entries(connection, &settings)));
    driven.and(entries)
}

async fn read_entries(connection: Connection, settings: &LdapSettings) -> Result<Vec<Entry>, ReadError> {
    connection.bind(settings).await?;
    let people = match settings.kind {
        LdapKind::OpenLdap => openldap::read(&connection, settings).await?,
        LdapKind::ActiveDirectory => active_directory::read(&connection, settings).await?,
    };
    connection.unbind().await;
    Ok(people.into_entries())
}
