//! Reads people and their groups from OpenLDAP and Active Directory.
//!
//! | file | contents |
//! |---|---|
//! | `connection` | connecting, binding, and searches that are complete or fail |
//! | `attributes` | the values of one entry |
//! | `people` | the people that were read, by DN |
//! | `openldap`, `active_directory` | what the attributes mean, and who is in a group |
//!
//! `ldap3` trusts the server. A malformed answer makes it panic, which fails only the read. Deeply nested sequences
//! overflow its stack and abort the process, so StartTLS is not offered: it parses answers before any certificate.
//!
//! This module implements the port of `postern-directory`. It never sees an account or a store.
//!
//! Tests are beside the code, and in `server/tests/integration/ldap.rs` and
//! `server/tests/system/organisation/directory`.

mod active_directory;
mod attributes;
mod connection;
mod openldap;
mod people;

use std::sync::Arc;
use std::time::Duration;

use connection::Connection;
use postern_config::organisation::{LdapKind, LdapSettings};
use postern_directory::{DirectoryReader, Entry, ReadError, ReadErrorKind};
use tokio::task::coop::unconstrained;
use tokio::time::timeout;
use tokio_util::task::AbortOnDropHandle;

/// The bounds of one read.
#[derive(Clone, Copy, Debug)]
pub struct ReadLimits {
    /// How long the server may be silent.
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

/// Returns the attributes by which an entry counts as disabled or expired.
pub const fn status_attributes(kind: LdapKind) -> &'static [&'static str] {
    match kind {
        LdapKind::OpenLdap => openldap::STATUS_ATTRIBUTES,
        LdapKind::ActiveDirectory => active_directory::STATUS_ATTRIBUTES,
    }
}

/// Opens a new connection for each read.
pub struct LdapReader {
    settings: Arc<LdapSettings>,
    limits: ReadLimits,
}

impl LdapReader {
    /// Does not connect yet.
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
    // The driver moves messages from the socket to an unbounded queue, and ends when the connection is dropped. Only
    // the driver has to yield to other tasks, so the queue is emptied each time before it reads more.
    let (_, entries) = tokio::join!(driver.drive(), unconstrained(read_entries(connection, &settings)));
    entries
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
