//! A directory in memory, for tests that are not about LDAP.

use std::sync::Arc;
use std::time::Duration;

use postern_directory::{
    DirectoryReader, DirectorySettings, DirectorySync, Entry, GroupMapping, ReadError, ReadErrorKind,
};
use tokio::sync::watch;

/// A directory whose entries the test sets. Clones share them.
#[derive(Clone, Default)]
pub struct FakeDirectory {
    state: watch::Sender<State>,
}

#[derive(Default)]
struct State {
    entries: Vec<Entry>,
    error: Option<ReadError>,
    is_held: bool,
    reads: usize,
}

impl FakeDirectory {
    /// The time between scheduled runs.
    pub const EVERY: Duration = Duration::from_mins(15);

    /// Returns settings that map these groups and send an invitation to each new person.
    pub fn settings(groups: &[&str]) -> DirectorySettings {
        let mapping = |name: &&str| GroupMapping {
            name: name.parse().expect("a valid group name"),
            dn: format!("cn={name},ou=groups,dc=example,dc=com"),
        };
        DirectorySettings {
            url: "ldaps://ldap.example.com".to_owned(),
            every: Self::EVERY,
            invites: true,
            groups: groups.iter().map(mapping).collect(),
            search: Vec::new(),
        }
    }

    /// Returns an enabled entry without a display name. `uid` is its stable id and its user name.
    pub fn entry(uid: &str, address: &str, groups: &[&str]) -> Entry {
        Entry {
            id: Some(uid.to_owned()),
            dn: format!("uid={uid},ou=people,dc=example,dc=com"),
            user_name: Some(uid.to_owned()),
            addresses: vec![address.to_owned()],
            groups: groups.iter().map(|name| name.parse().expect("a valid group name")).collect(),
            ..Entry::default()
        }
    }

    /// Connects an empty directory that maps `groups` and sends no invitations.
    pub fn connect(sync: &DirectorySync, groups: &[&str]) -> Self {
        let directory = Self::default();
        directory.serve(sync, DirectorySettings { invites: false, ..Self::settings(groups) });
        directory
    }

    /// Lets a portal read this directory.
    pub fn serve(&self, sync: &DirectorySync, settings: DirectorySettings) {
        sync.connect(Arc::new(self.clone()), settings);
    }

    pub fn add(&self, entry: Entry) {
        self.state.send_modify(|state| state.entries.push(entry));
    }

    /// Changes the entry with this stable id.
    pub fn edit(&self, id: &str, change: impl FnOnce(&mut Entry)) {
        let at = self.position(id);
        self.state.send_modify(|state| change(&mut state.entries[at]));
    }

    /// Deletes the entry with this stable id, and returns it.
    pub fn remove(&self, id: &str) -> Entry {
        let at = self.position(id);
        let entry = self.state.borrow().entries[at].clone();
        self.state.send_modify(|state| drop(state.entries.remove(at)));
        entry
    }

    fn position(&self, id: &str) -> usize {
        self.state.borrow().entries.iter().position(|entry| entry.id.as_deref() == Some(id)).expect("an entry")
    }

    /// Makes every read fail as if the server were down, or succeed again.
    pub fn set_unreachable(&self, is_unreachable: bool) {
        self.set_error(is_unreachable.then(|| ReadError::new(ReadErrorKind::Unreachable, "connection refused")));
    }

    /// Replaces all entries.
    pub fn set_entries(&self, entries: impl IntoIterator<Item = Entry>) {
        self.state.send_modify(|state| state.entries = entries.into_iter().collect());
    }

    /// Makes every read fail with `error`, or succeed again with `None`.
    pub fn set_error(&self, error: Option<ReadError>) {
        self.state.send_modify(|state| state.error = error);
    }

    /// Makes every read hang until [`Self::release`] is called, like a server that does not answer.
    pub fn hold(&self) {
        self.state.send_modify(|state| state.is_held = true);
    }

    /// Lets the open reads end, with the entries as they are now.
    pub fn release(&self) {
        self.state.send_modify(|state| state.is_held = false);
    }

    /// Returns how many reads have begun.
    pub fn reads(&self) -> usize {
        self.state.borrow().reads
    }

    /// Waits until `count` reads have begun.
    pub async fn wait_for_reads(&self, count: usize) {
        self.state.subscribe().wait_for(|state| state.reads >= count).await.expect("the sender is alive");
    }
}

#[async_trait::async_trait]
impl DirectoryReader for FakeDirectory {
    async fn read(&self) -> Result<Vec<Entry>, ReadError> {
        self.state.send_modify(|state| state.reads += 1);
        let mut changes = self.state.subscribe();
        let state = changes.wait_for(|state| !state.is_held).await.expect("the sender is alive");
        match &state.error {
            Some(error) => Err(error.clone()),
            None => Ok(state.entries.clone()),
        }
    }
}

/// Returns an enabled entry in `groups`. For `ada@example.com`, the id is `id-ada` and the name is `ada`.
pub fn entry(address: &str, groups: &[&str]) -> Entry {
    let (uid, _) = address.split_once('@').expect("an email address");
    Entry {
        id: Some(format!("id-{uid}")),
        display_name: Some(uid.to_owned()),
        user_name: None,
        ..FakeDirectory::entry(uid, address, groups)
    }
}
