//! From store version 7 (0.2.0) to 8.
//!
//! Rules name accounts by their ids, and no longer by their addresses. Accounts get the fields for which no fixed
//! default would be right.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Result;
use postern_core::model::Timestamp;
use postern_core::port::Key;
use rmpv::Value;

use super::v8::{for_each_member_list, is_application};
use crate::data::Data;
use crate::value::{Fields as _, object};

/// A clock that is further than this ahead of the data is not believed.
const MAX_DOWNTIME: Duration = Duration::from_hours(30 * 24);

const MILLIS_PER_DAY: i64 = 86_400_000;

/// How the name of an audit event that is not in a chain yet begins. Its id follows.
pub(super) const PENDING_EVENT: &str = "audit-pending/#";

/// How the id of the event `store.upgraded` ends. That event may be from this very run, and then only repeats the
/// clock.
pub(super) const UPGRADE_ID_SUFFIX: &str = "00000000000000000000";

/// An account that has an address. A restore can leave two, of which the greater is the one in use.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    is_enabled: bool,
    last_written: Option<i64>,
    id: String,
}

/// The addresses that rules list, each with its account.
type Claims = BTreeMap<String, Option<Claim>>;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    let now = plausible_time(data)?;
    let mut application_ids = BTreeMap::new();
    let mut claims = Claims::new();
    for stored in data.select(is_application) {
        let Some(mut application) = data.read(&stored?) else { continue };
        application_ids.extend(hosts(&application).map(|host| (host, application["id"].clone())));
        for_each_member_list(&mut application, |members| {
            claims.extend(members.iter().filter_map(listed_address).map(|address| (address.to_owned(), None)));
        });
    }

    data.edit(
        |key| user_id(key).is_some(),
        |key, user| {
            if let Some(best) = address_of(user).and_then(|address| claims.get_mut(&address)) {
                *best = best.take().max(Claim::of(key, &user["account"]));
            }
            if let Some(account) = user.field("account") {
                complete_account(account, &application_ids, now);
            }
            Ok(())
        },
    )?;

    data.edit(is_application, |_, application| {
        name_accounts_by_id(application, &claims);
        Ok(())
    })
}

pub(super) fn user_key(id: &str) -> Key {
    Key::new(format_args!("identity:{id}"), "user")
}

fn user_id(key: &Key) -> Option<&str> {
    key.slot().strip_prefix("identity:").filter(|_| key.name() == "user")
}

pub(super) fn audit_head_key() -> Key {
    Key::new("identity:audit", "audit-chains")
}

/// Returns the normalised address of a user.
pub(super) fn address_of(user: &Value) -> Option<String> {
    address_in(user["factors"].as_array()?.iter().find(|factor| factor["kind"].as_str() == Some("email"))?)
}

/// Returns the normalised address of an email factor.
pub(super) fn address_in(factor: &Value) -> Option<String> {
    normalize(rmpv::decode::read_value(&mut factor["state"].as_slice()?).ok()?["address"].as_str()?)
}

/// Returns an address in lower case, and with its domain in Punycode.
pub(super) fn normalize(address: &str) -> Option<String> {
    let (local, domain) = address.rsplit_once('@')?;
    Some(format!("{}@{}", local.to_ascii_lowercase(), idna::domain_to_ascii_strict(domain).ok()?))
}

/// Returns the time on the clock, or that of the last audit event if the clock is behind it or implausibly far ahead.
/// Neither a wrong clock nor the restore of an old backup may then open an enrolment window later.
fn plausible_time(data: &Data<'_>) -> Result<Timestamp> {
    let head = data.get(&audit_head_key())?.unwrap_or(Value::Nil);
    let days = || head["days"].as_map().into_iter().flatten().filter_map(|(day, _)| day.as_i64());
    let ends = head["chains"].as_array().into_iter().flatten().filter_map(|chain| chain["end"]["last_id"].as_str());
    // The head forgets the day of an event that a wrong clock has dated.
    let mut reached = ends.filter_map(time_of_id).filter(|at| days().any(|day| day == at / MILLIS_PER_DAY)).max();

    for stored in data.select(|key| key.name().starts_with(PENDING_EVENT)) {
        let id = stored?.key.name().replace(PENDING_EVENT, "");
        reached = reached.max(time_of_id(&id).filter(|_| !id.ends_with(UPGRADE_ID_SUFFIX)));
    }

    let reached = reached.map(Timestamp::from_millis);
    Ok(reached.filter(|reached| !data.now().is_within(*reached, MAX_DOWNTIME)).unwrap_or(data.now()))
}

/// Returns the time in milliseconds with which the id of an audit event begins.
pub(super) fn time_of_id(id: &str) -> Option<i64> {
    i64::from_str_radix(id.get(..12)?, 16).ok()
}

/// Returns the hosts of an application behind a reverse proxy, as app passwords name them.
fn hosts(application: &Value) -> impl Iterator<Item = String> {
    application["connection"]["ReverseProxy"]["hosts"].as_array().into_iter().flatten().filter_map(|host| {
        let wildcard = host["Wildcard"].as_str().map(|domain| format!("*.{domain}"));
        host["Exact"].as_str().map(str::to_owned).or(wildcard)
    })
}

fn listed_address(member: &Value) -> Option<&str> {
    member["Listed"]["Address"].as_str()
}

impl Claim {
    fn of(key: &Key, account: &Value) -> Option<Self> {
        Some(Self {
            is_enabled: account["disabled_at"].is_nil() && account["directory"]["disabled_at"].is_nil(),
            last_written: account["last_active_at"].as_i64().or(account["last_sign_in"].as_i64()),
            id: user_id(key).filter(|_| account.is_map())?.to_owned(),
        })
    }
}

fn complete_account(account: &mut Value, application_ids: &BTreeMap<String, Value>, now: Timestamp) {
    // The account gets time to add a required second factor or a first passkey.
    account.set_default("enrolment_window", now.as_millis());
    let last_accesses = object([("times", Value::Array(Vec::new())), ("complete_since", now.as_millis().into())]);
    account.set_default("last_accesses", last_accesses);

    // RADIUS still accepts the user name. The next directory run drops it, unless it is also the name of the entry.
    let user_name = account["user_name"].clone();
    if let Some(link) = account.field("directory") {
        link.set_default("login_name", user_name);
    }

    // An app password is bound to the applications that have its hosts now.
    for password in account.items("app_passwords") {
        let hosts = password["levels"].as_map().into_iter().flatten().map(|(host, _)| host);
        let bound = hosts.filter_map(|host| Some((host.clone(), application_ids.get(host.as_str()?)?.clone())));
        password.set_default("applications", Value::Map(bound.collect()));
    }
}

/// Replaces each address in the rules of an application with its account. An address without an account is removed,
/// because it may be that of somebody who has left.
fn name_accounts_by_id(application: &mut Value, claims: &Claims) {
    let name = application["name"].clone();
    for_each_member_list(application, |members| {
        members.retain_mut(|member| {
            let Some(address) = listed_address(member) else { return true };
            let Some(Some(claim)) = claims.get(address) else {
                let address = address.rsplit_once('@').map(|(local, domain)| format!("{local:.1}…@{domain}"));
                tracing::warn!(application = name.as_str(), address, "removed an address that no account has");
                return false;
            };
            *member = object([("Account", claim.id.as_str().into())]);
            true
        });
    });
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::data::with_empty_data;
    use crate::versions::testing::{get, put, value};
    use crate::versions::v8::application_key;

    fn put_account(data: &Data<'_>, id: &str, address: &str, account: &serde_json::Value) {
        let mut user = value(&json!({"factors": [{"kind": "email"}], "account": account}));
        user.items("factors")[0].set("state", rmp_serde::to_vec(&json!({"address": address})).expect("a state"));
        data.put(&user_key(id), &user, None).expect("a database");
    }

    #[test]
    fn listed_address_becomes_the_account_in_use_or_is_removed() {
        with_empty_data(|data| {
            put_account(data, "enabled", "Ada@Bücher.example", &json!({"last_sign_in": 1}));
            put_account(data, "newer", "ada@bücher.example", &json!({"last_sign_in": 2, "disabled_at": 2}));
            let domain = json!({"Listed": {"Domain": "example.org"}});
            let [ada, leaver] =
                ["ada@xn--bcher-kva.example", "bob@example.org"].map(|it| json!({"Listed": {"Address": it}}));
            let application = |members, path_members| {
                let paths = json!([{"access": "Public"}, {"access": {"Restricted": {"members": path_members}}}]);
                json!({"requirement": {"members": members}, "connection": {"ReverseProxy": {"paths": paths}}})
            };
            put(data, &application_key("wiki"), &application(json!([ada, leaver, domain]), json!([leaver])));
            migrate(data).expect("a migration");

            let expected = application(json!([{"Account": "enabled"}, domain]), json!([]));
            assert_eq!(get(data, &application_key("wiki")), expected);
        });
    }

    #[test]
    fn enrolment_window_opens_at_the_last_event_if_the_clock_is_implausible() {
        for (days_ago, is_believed) in [(29, true), (31, false), (-1, false)] {
            with_empty_data(|data| {
                let now = data.now().as_millis();
                let last_event = now - days_ago * MILLIS_PER_DAY;
                let mut head = value(&json!({"chains": [{"end": {"last_id": format!("{last_event:012x}ff")}}]}));
                head.set("days", vec![(Value::from(last_event / MILLIS_PER_DAY), Value::Nil)]);
                data.put(&audit_head_key(), &head, None).expect("a database");
                put_account(data, "ada", "ada@example.org", &json!({}));
                migrate(data).expect("a migration");

                let opened_at = &get(data, &user_key("ada"))["account"]["enrolment_window"];
                assert_eq!(*opened_at, if is_believed { now } else { last_event });
            });
        }
    }
}
