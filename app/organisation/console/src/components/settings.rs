//! Puts the values of an application's settings into words.

use std::time::Duration;

use postern_applications::RemoteUser;
use postern_applications::rules::Member;
use postern_core::model::UserId;
use postern_core::rules::AllowListEntry;
use postern_identity::i18n::time;

/// Names an entry of a `who` list. `address` finds the address of an account.
pub fn member_label(entry: &str, address: impl Fn(UserId) -> Option<String>) -> String {
    match entry.parse::<Member>() {
        Ok(Member::Everyone) => t!("console-access-everyone"),
        Ok(Member::Group(name)) => name.to_string(),
        Ok(Member::Listed(AllowListEntry::Domain(domain))) => domain_label(&domain),
        Ok(Member::Account(id)) => address(id).unwrap_or_else(|| t!("console-access-deleted-account")),
        Ok(Member::Listed(AllowListEntry::Address(_))) | Err(_) => entry.to_owned(),
    }
}

pub fn domain_label(domain: &str) -> String {
    t!("console-access-domain", domain = domain)
}

/// Formats the maximum age of a verification, without rounding it.
pub fn age(max_age: Duration) -> String {
    match max_age.as_secs() {
        secs if secs.is_multiple_of(60) => time::timeout(max_age),
        secs => t!("duration-seconds", count = secs),
    }
}

pub fn remote_user_label(choice: RemoteUser) -> String {
    match choice {
        RemoteUser::Id => t!("console-app-remote-user", "id"),
        RemoteUser::Email => t!("console-email-address"),
        RemoteUser::UserName => t!("account-user-name"),
    }
}

/// Formats the lifetime of refresh tokens.
pub fn after_last_use(secs: u64) -> String {
    t!("console-app-refresh-lifetime", "value", period = time::period(Duration::from_secs(secs)))
}
