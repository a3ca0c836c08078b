//! Converts applications, and makes a group of each name that an account, an invitation or an application has.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_core::engine::InternalError;
use postern_core::model::{Group, GroupId, GroupName};
use postern_core::port::StoredValue;
use postern_core::rules::gate::{Member, Requirement};
use postern_core::seal::LookupKey;
use serde::Deserialize;

use super::output::Output;
use crate::applications::{
    Algorithm, Application, Connection, DEFAULT_REFRESH_LIFETIME, OpenIdConnection, Scopes, SecretHash, Source, tables,
};

#[derive(Deserialize)]
struct OldApplication {
    client_id: String,
    secret_hash: Option<SecretHash>,
    settings: OldSettings,
}

#[derive(Deserialize)]
struct OldSettings {
    name: String,
    redirect_uris: Vec<String>,
    post_logout_redirect_uris: Vec<String>,
    backchannel_logout_uri: Option<String>,
    url: Option<String>,
    requirement: OldRequirement,
    algorithm: Algorithm,
}

#[derive(Deserialize)]
struct OldRequirement {
    level: u8,
    max_age: Option<Duration>,
    /// Empty admitted every account.
    members: Vec<Member>,
}

/// The groups that were met so far.
#[derive(Default)]
pub(super) struct Groups(BTreeMap<GroupName, GroupId>);

impl Groups {
    /// Returns the sorted ids of the groups with these names.
    pub fn ids(&mut self, lookup: &LookupKey, names: impl IntoIterator<Item = GroupName>) -> Vec<GroupId> {
        let id = |name: GroupName| {
            // A backup and the upgraded store give the same id, so that a restore finds what became of the group.
            let hash = lookup.hash("group", &[name.as_str().as_bytes()]);
            *self.0.entry(name).or_insert(GroupId::from(std::array::from_fn(|index| hash[index])))
        };
        let mut ids: Vec<GroupId> = names.into_iter().map(id).collect();
        ids.sort();
        ids
    }

    pub fn write(self, output: &mut Output<'_>) -> Result<(), InternalError> {
        let mut groups = self.0.into_iter().map(|(name, id)| Group { id, name, description: None });
        groups.try_for_each(|group| output.put(&tables::group(group.id), &Some(group), None))
    }
}

pub(super) fn convert_applications(
    output: &mut Output<'_>,
    values: Vec<StoredValue>,
    groups: &mut Groups,
) -> Result<(), InternalError> {
    for value in values {
        let Some(OldApplication { client_id, secret_hash, settings }) = output.open(&value) else {
            let to = tables::application(value.key.index_position().map_or("", |(_, id)| id)).untyped();
            output.keep_unreadable(value, to);
            continue;
        };
        let OldRequirement { level, max_age, members } = settings.requirement;
        let members = if members.is_empty() { vec![Member::Everyone] } else { members };
        let application: Application = Application {
            id: client_id,
            source: Source::Store,
            name: settings.name,
            description: None,
            url: settings.url,
            requirement: Requirement { level, max_age, members, otherwise: None },
            upcoming_level: None,
            connection: Connection::OpenId(OpenIdConnection {
                secret: secret_hash,
                previous_secret: None,
                redirect_uris: settings.redirect_uris,
                post_logout_redirect_uris: settings.post_logout_redirect_uris,
                backchannel_logout_uri: settings.backchannel_logout_uri,
                algorithm: settings.algorithm,
                scopes: Scopes::new(),
                refresh_lifetime: DEFAULT_REFRESH_LIFETIME,
                allows_http: false,
            }),
        };
        groups.ids(output.lookup, application.groups());
        let stored = application.map_groups(&|name| groups.0.get(name).copied());
        output.put(&tables::application(&stored.id), &stored, None)?;
    }
    Ok(())
}
