//! Sends alert emails about an API key to its owner and to the administrators. The owner may have no account.

use std::collections::BTreeMap;

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::{ApiKey, EmailAddress, Language, UserId};
use postern_identity::accounts::address_of;
use postern_identity::email::ApiKeyAlert;
use postern_identity::i18n;

use super::service::MfaApi;

impl MfaApi {
    /// Queues an alert email about the API key, as part of the transaction.
    ///
    /// The email goes to `owners` and `administrators`, once per address. If an owner's account has changed its email
    /// address, the new address gets the email too.
    pub(super) async fn stage_alert(
        &self,
        tx: &mut Transaction<'_>,
        key: &ApiKey,
        alert: ApiKeyAlert<'_>,
        owners: &[&EmailAddress],
        administrators: &[UserId],
    ) -> Result<(), InternalError> {
        let mut recipients = BTreeMap::new();
        for &owner in owners {
            recipients.insert(owner.normalized(), (owner.clone(), Language::default()));
        }

        let mut accounts = administrators.to_vec();
        for (owner, _) in recipients.values() {
            accounts.extend(self.identity.repository.address_owner(tx, owner).await?);
        }
        for id in accounts {
            let found = InternalError::skip_unreadable(self.identity.repository.load(id, tx.now).await)?;
            if let Some((user, _)) = found
                && !user.is_disabled_or_ended(tx.now)
                && let (Some(account), Some(address)) = (&user.account, address_of(&user)?)
            {
                recipients.insert(address.normalized(), (address, account.language));
            }
        }

        for (to, language) in recipients.into_values() {
            let email = i18n::with_language(language, || alert.render(self.identity.emails.sender(), to, key, tx.now));
            self.identity.emails.stage_alert(tx, email)?;
        }
        Ok(())
    }
}
