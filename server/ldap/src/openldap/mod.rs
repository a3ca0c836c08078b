//! People and groups in OpenLDAP, where people can often edit their own entry.
//!
//! Only a group's entry says who is in it. A person's `gidNumber` and `memberOf` are not read, because writing one
//! would be enough to join any group.

mod expiry;
mod groups;
mod login_names;

use groups::Groups;
use login_names::LoginNames;
use postern_config::LdapSettings;
use postern_config::distinguished_name::naming_value;
use postern_directory::{Entry, ReadError};

use super::attributes::Attributes;
use super::connection::Connection;
use super::people::People;

const ATTRIBUTES: &[&str] = &[
    "entryUUID",
    "uid",
    "displayName",
    "cn",
    "mail",
    "preferredLanguage",
    "pwdAccountLockedTime",
    "pwdEndTime",
    "shadowExpire",
];

/// The `pwdAccountLockedTime` that an administrator sets. Any other follows wrong passwords, which anyone can send.
const LOCKED_PERMANENTLY: &str = "000001010000Z";

pub(super) async fn read(connection: &Connection, settings: &LdapSettings) -> Result<People, ReadError> {
    let mut people = People::default();
    let mut names = LoginNames::default();
    let add_person = |attributes: Attributes| {
        let name_in_dn = naming_value(attributes.dn(), "uid");
        let is_in_dn = name_in_dn.is_some();
        let name = name_in_dn.or_else(|| attributes.text("uid"));
        let person = people.add(entry(&attributes, name.clone()));
        if let Some(name) = name {
            names.claim(&name, person, is_in_dn);
        }
        Ok(())
    };
    connection.search(&settings.base_dn, &settings.user_filter, ATTRIBUTES, add_person).await?;

    let groups = Groups::read(connection, &settings.groups, &people, &names).await?;
    for mapping in &settings.groups {
        for person in groups.members(mapping)? {
            people.add_to_group(person, &mapping.name);
        }
    }
    Ok(people)
}

fn entry(attributes: &Attributes, user_name: Option<String>) -> Entry {
    let password_expiry = attributes.first("pwdEndTime").and_then(expiry::from_generalized_time);
    let shadow_expiry = attributes.integer("shadowExpire").and_then(expiry::from_shadow_days);
    Entry {
        id: attributes.text("entryUUID"),
        dn: attributes.dn().to_owned(),
        user_name,
        display_name: attributes.display_name(),
        addresses: attributes.addresses(),
        language: attributes.language(),
        is_disabled: attributes.first("pwdAccountLockedTime") == Some(LOCKED_PERMANENTLY),
        expires_at: password_expiry.into_iter().chain(shadow_expiry).min(),
        groups: Vec::new(),
    }
}
