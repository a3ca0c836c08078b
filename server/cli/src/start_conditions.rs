//! What a store requires of the configuration at the next start, such as the right master keys. While a portal is
//! running, `check-config --connect` cannot open the embedded store, so it asks the portal for these conditions.

use anyhow::bail;
use postern_backup::{OpenError, check_build, check_key_ids, check_not_demo, check_not_portal, required_key_ids};
use postern_config::HAS_ORGANISATION;
use postern_core::model::Timestamp;
use postern_core::port::{Store, StoreError};
use postern_core::seal::{MasterBytes, Sealer};
use postern_store::has_instances;
use serde::{Deserialize, Serialize};

/// Checks that a command on Redis would not be the first to encrypt with a new master key, which a running portal may
/// lack.
///
/// # Errors
///
/// Fails if it would, or if Redis is unavailable.
pub async fn check_newest_key_is_loaded(store: &dyn Store, keys: &[MasterBytes], now: Timestamp) -> anyhow::Result<()> {
    let in_use = required_key_ids(store, now).await?;
    let is_new = Sealer::new(keys).is_some_and(|sealer| !in_use.contains(&sealer.ids()[0]));
    if is_new && has_instances(store).await? {
        bail!("the running portal does not use the first master key yet; restart the portal, and try again");
    }
    Ok(())
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct StartConditions {
    master_key_ids: Vec<String>,
    admits_demo: bool,
    admits_portal: bool,
    needs_organisation: bool,
}

impl StartConditions {
    pub async fn load(store: &dyn Store, now: Timestamp) -> Result<Self, StoreError> {
        Ok(Self {
            master_key_ids: required_key_ids(store, now).await?,
            admits_demo: has_passed(check_not_portal(store, now).await)?,
            admits_portal: has_passed(check_not_demo(store, now).await)?,
            needs_organisation: !has_passed(check_build(store, false, now).await)?,
        })
    }

    /// Checks these settings against the store's conditions. Returns the error that the portal would report at startup.
    pub fn check(self, master_keys: &[MasterBytes], is_demo: bool) -> Result<(), OpenError> {
        if self.needs_organisation && !HAS_ORGANISATION {
            return Err(OpenError::UsedByOrganisation);
        }
        if is_demo && !self.admits_demo {
            return Err(OpenError::UsedByPortal);
        }
        if !is_demo && !self.admits_portal {
            return Err(OpenError::UsedByDemo);
        }

        let sealer = Sealer::new(master_keys).ok_or(OpenError::NoMasterKey)?;
        check_key_ids(self.master_key_ids, &sealer)
    }
}

/// Converts the result of a check to `true` (passed) or `false` (failed). If the store is unreachable, the result is
/// unknown, so that error is passed on.
fn has_passed(check: Result<(), OpenError>) -> Result<bool, StoreError> {
    match check {
        Err(OpenError::Store(error)) => Err(error),
        check => Ok(check.is_ok()),
    }
}
