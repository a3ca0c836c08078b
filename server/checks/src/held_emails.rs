//! On a portal without a mail server (`mail.hold`), finds the people who need the operator to read out an email code
//! whenever they sign in.

use postern_admin::Admin;
use postern_admin::checks::Severity::Advice;
use postern_admin::checks::{Check, Finding};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_identity::accounts::address_of;

/// How many accounts are loaded at once.
const BATCH_SIZE: usize = 200;
const MAX_NAMED_ACCOUNTS: usize = 20;

/// Returns advice that lists the active accounts which have no passkey that can sign them in without an email code.
/// Returns `None` if there are no such accounts.
pub async fn check_accounts(admin: &Admin) -> Result<Option<Finding>, InternalError> {
    let now = admin.backend.now();

    let mut addresses = Vec::new();
    for ids in admin.people.all_ids().await?.chunks(BATCH_SIZE) {
        for found in admin.repository.load_accounts(ids).await? {
            let user = &found.user;
            if !user.is_invited() && !user.is_disabled_or_ended(now) && !user.factors.iter().any(assurance::is_passkey)
            {
                addresses.extend(address_of(user)?.map(|address| address.to_punycode()));
            }
        }
    }
    if addresses.is_empty() {
        return Ok(None);
    }

    addresses.sort();
    let omitted = addresses.len().saturating_sub(MAX_NAMED_ACCOUNTS);
    addresses.truncate(MAX_NAMED_ACCOUNTS);
    addresses.extend((omitted > 0).then(|| format!("and {omitted} more")));
    let text = format!(
        "these people need you to read out an email code at every sign-in, until they add a passkey that asks for a \
         PIN, fingerprint or face: {}",
        addresses.join(", ")
    );
    Ok(Some(Check::Mail.finding(Advice, text)))
}
