//! Converts the OpenID Connect applications, and makes a group of each name that an account or an application has.

use anyhow::{Context as _, Result};
use postern_core::port::Key;
use rmpv::Value;

use super::{EMPTY_LIST, convert_each, derive_id, position};
use crate::data::{Data, expiry};
use crate::value::{Fields as _, object};
use crate::versions::v8::{application_key, group_key};

const REFRESH_LIFETIME_SECS: u64 = 30 * 86_400;

/// Creates the group with this name unless it exists, and returns its id.
pub fn create_group(data: &Data<'_>, name: &Value) -> Result<Value> {
    let id = derive_id(data, "group", name.as_str().context("a group has no name")?);
    let key = group_key(&id);
    if data.stored(&key)?.is_none() {
        let group = object([("id", id.as_str().into()), ("name", name.clone()), ("description", Value::Nil)]);
        data.put(&key, &group, None)?;
    }
    Ok(id.into())
}

pub fn convert(data: &Data<'_>) -> Result<()> {
    let new_key = |key: &Key| application_key(position(key));
    convert_each(data, "oidc-application", new_key, |stored, mut old, key| {
        // Removing an application wrote it again, as a record that had already expired.
        if expiry(&stored.content).is_some() {
            return Ok(());
        }

        let mut settings = old.take("settings");
        let mut requirement = settings.take("requirement");
        // An empty list admitted every account.
        if requirement.items("members").is_empty() {
            requirement.set("members", vec![Value::from("Everyone")]);
        }
        for group in requirement.items("members").iter_mut().filter_map(|member| member.field("Group")) {
            *group = create_group(data, group)?;
        }

        let connection = object([
            ("secret", old.take("secret_hash")),
            ("previous_secret", Value::Nil),
            ("redirect_uris", settings.take("redirect_uris")),
            ("post_logout_redirect_uris", settings.take("post_logout_redirect_uris")),
            ("backchannel_logout_uri", settings.take("backchannel_logout_uri")),
            ("algorithm", settings.take("algorithm")),
            ("scopes", EMPTY_LIST),
            ("refresh_lifetime", object([("secs", REFRESH_LIFETIME_SECS.into()), ("nanos", 0.into())])),
            ("allows_http", false.into()),
        ]);
        let application = object([
            ("id", old.take("client_id")),
            ("source", "store".into()),
            ("name", settings.take("name")),
            ("description", Value::Nil),
            ("url", settings.take("url")),
            ("requirement", requirement),
            ("upcoming_level", Value::Nil),
            ("connection", object([("OpenId", connection)])),
        ]);
        data.put(key, &application, None)
    })
}
