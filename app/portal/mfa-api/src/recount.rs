//! Counts the users of the API keys again after a restore, because the journal has the users but not their counters.

#![expect(clippy::disallowed_fields, reason = "a repository")]

use std::collections::HashMap;

use postern_core::engine::InternalError;
use postern_core::model::ApiKeyState;
use postern_core::port::{Content, Scope};
use strum::IntoEnumIterator as _;

use super::service::MfaApi;
use super::tables::UserKind;

impl MfaApi {
    /// Sets the user counters of the active API keys to the numbers of their enrolled users. This scans the store, and
    /// no instance may be serving it.
    pub async fn recount_users(&self) -> Result<(), InternalError> {
        let mut api_keys = self.load_all().await?;
        // A key that is being rotated still has the records of users that it no longer counts.
        api_keys.retain(|api_key| api_key.state() == ApiKeyState::Active);
        if api_keys.is_empty() {
            return Ok(());
        }
        let counters = || api_keys.iter().flat_map(|api_key| UserKind::iter().map(move |kind| (api_key, kind)));

        let mut counts: HashMap<String, i64> = counters().map(|(key, kind)| (kind.record_name(key), 0)).collect();
        let mut scan = self.identity.backend.store.scan(Scope::Everything, self.identity.now()).await?;
        while let Some(values) = scan.next().await? {
            // The records cannot be read without the API secret, but only those of enrolled users never expire.
            for value in values.iter().filter(|value| matches!(value.content, Content::Record(_, None))) {
                if let Some(count) = counts.get_mut(value.key.name()) {
                    *count += 1;
                }
            }
        }

        for (api_key, kind) in counters() {
            let slot = self.slot(api_key.key.as_str());
            let counted = slot.add_usage(kind.counter(), 0).await?.cast_signed();
            slot.add_usage(kind.counter(), counts[&kind.record_name(api_key)] - counted).await?;
        }
        Ok(())
    }
}
