//! From store version 8 (0.3.0) to 9.
//!
//! An application with a list of sent groups also received the groups that it admits. Version 9 sends only what the
//! list names, so those groups join the list.

use std::collections::BTreeMap;

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use crate::data::Data;
use crate::value::{Fields as _, object};

const SLOT: &str = "identity:applications";

const MAX_SENT_GROUPS: usize = 50;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.edit(is_application, |_, application| complete_sent_groups(data, application))
}

pub(super) fn is_application(key: &Key) -> bool {
    key.slot() == SLOT && key.name().starts_with("application/#")
}

pub(super) fn application_key(id: &str) -> Key {
    Key::new(SLOT, format_args!("application/#{id}"))
}

pub(super) fn group_key(id: &str) -> Key {
    Key::new(SLOT, format_args!("group/#{id}"))
}

/// Visits the list of whom an application admits, and the lists of the path rules that have their own.
pub(super) fn for_each_member_list(application: &mut Value, mut visit: impl FnMut(&mut Vec<Value>)) {
    let mut visit = |rule: Option<&mut Value>| {
        if let Some(Value::Array(members)) = rule.and_then(|rule| rule.field("members")) {
            visit(members);
        }
    };

    visit(application.field("requirement"));
    if let Some(proxy) = application.field("connection").and_then(|connection| connection.field("ReverseProxy")) {
        for rule in proxy.items("paths") {
            visit(rule.field("access").and_then(|access| access.field("Restricted")));
        }
    }
}

fn complete_sent_groups(data: &Data<'_>, application: &mut Value) -> Result<()> {
    let Some(mut entries) = application["sent_groups"]["Listed"].as_array().cloned() else { return Ok(()) };
    let mut unlisted = admitted_groups(data, application)?;

    // A group was not sent under a name that the list gives to another group, or that makes somebody an administrator.
    if let Some(role) = application["connection"]["OpenId"]["recipe"]["admin_role"].as_str() {
        unlisted.remove(&role.to_ascii_lowercase());
    }
    for entry in &entries {
        unlisted.retain(|_, group| group["id"] != entry["group"]);
        if let Some(name) = entry["name"].as_str()
            && (entry["group"].is_nil() || find_group(data, &entry["group"])?.is_some())
        {
            unlisted.remove(&name.to_ascii_lowercase());
        }
    }

    for mut group in unlisted.into_values() {
        let (application, name) = (application["name"].as_str(), group.take("name"));
        if entries.len() < MAX_SENT_GROUPS {
            tracing::info!(application, group = name.as_str(), "listed a group that the application receives");
            entries.push(object([("group", group.take("id")), ("name", name)]));
        } else {
            tracing::warn!(application, group = name.as_str(), "the list is full, so a group is no longer sent");
        }
    }
    application.set("sent_groups", object([("Listed", entries.into())]));
    Ok(())
}

/// Returns the groups that an application or one of its path rules admits, by their names in lower case.
fn admitted_groups(data: &Data<'_>, application: &mut Value) -> Result<BTreeMap<String, Value>> {
    let mut ids = Vec::new();
    for_each_member_list(application, |members| ids.extend(members.iter().map(|member| member["Group"].clone())));

    let mut groups = BTreeMap::new();
    for id in ids {
        if let Some(group) = find_group(data, &id)?
            && let Some(name) = group["name"].as_str()
        {
            groups.insert(name.to_ascii_lowercase(), group);
        }
    }
    Ok(groups)
}

/// Returns a group, unless it was deleted. Its record is then nil.
fn find_group(data: &Data<'_>, id: &Value) -> Result<Option<Value>> {
    let Some(id) = id.as_str() else { return Ok(None) };
    Ok(data.get(&group_key(id))?.filter(Value::is_map))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::data::with_empty_data;
    use crate::versions::testing::{get, put};

    #[test]
    fn admitted_groups_join_the_list_unless_their_name_has_another_meaning() {
        with_empty_data(|data| {
            let names = ["Staff", "listed", "taken", "Admin"];
            for name in names {
                put(data, &group_key(name), &json!({"id": name, "name": name}));
            }
            put(data, &group_key("deleted"), &json!(null));

            let members: Vec<_> = names.iter().chain(&["deleted"]).map(|id| json!({"Group": id})).collect();
            let application = json!({
                "requirement": {"members": members},
                "sent_groups": {"Listed": [{"group": "listed", "name": "editors"}, {"group": null, "name": "TAKEN"}]},
                "connection": {"OpenId": {"recipe": {"admin_role": "admin"}}},
            });
            put(data, &application_key("wiki"), &application);
            migrate(data).expect("a migration");

            let sent = &get(data, &application_key("wiki"))["sent_groups"]["Listed"];
            assert_eq!(sent.as_array().expect("a list")[2..], [json!({"group": "Staff", "name": "Staff"})]);
        });
    }
}
