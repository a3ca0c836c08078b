//! Emails the owners of app passwords and admin tokens that expire soon.

use postern_core::engine::InternalError;
use postern_core::model::{Account, UserId};

use super::addresses::address_of;
use super::tables;
use crate::backend::Backend;
use crate::email::{self, EmailQueue, ExpiringCredential, Person};
use crate::i18n;
use crate::people::{self, PersonRow};

/// Queues an email for each of the account's app passwords and admin tokens that is about to expire. The same commit
/// marks each password or token as announced, so its email is sent only once. This write does not count as using the
/// account.
pub async fn announce_expiries(backend: &Backend, emails: &EmailQueue, id: UserId) -> Result<(), InternalError> {
    let tx = backend.begin();
    let now = tx.now;

    tx.run(async |tx| {
        let Some(mut user) = tx.get(&tables::user(id)).await? else { return tx.rollback_with(()) };
        let due: Vec<_> = ExpiringCredential::all_of(&user).filter(|it| it.needs_notice(now)).collect();
        if due.is_empty() || user.is_disabled_or_ended(now) {
            return tx.rollback_with(());
        }
        let row_before = PersonRow::of(&user);
        let owner = address_of(&user)?.map(|address| Person::new(&user, address));
        let (Some(owner), Some(account)) = (owner, &mut user.account) else { return tx.rollback_with(()) };

        for credential in due {
            let expires_at = credential.notice_period.end;
            let notice = i18n::with_language(account.language, || {
                email::expiry_notice(emails.sender(), owner.clone(), credential.kind, &credential.name, expires_at, now)
            });

            emails.stage(tx, notice)?;
            mark_announced(account, credential.id);
        }

        tx.put(&tables::user(id), &user, None)?;
        people::stage_row(backend, tx, id, row_before.as_ref(), PersonRow::of(&user).as_ref())?;
        Ok(())
    })
    .await
}

fn mark_announced(account: &mut Account, id: [u8; 16]) {
    for password in &mut account.organisation.app_passwords {
        password.is_expiry_announced |= *password.id.as_bytes() == id;
    }
    for token in account.organisation.role.iter_mut().flat_map(|grant| &mut grant.tokens) {
        token.is_expiry_announced |= *token.id.as_bytes() == id;
    }
}
