//! Keeps the stores of demos and of real portals apart. A demo's store is unsafe for real use, because anybody who can
//! reach a demo is its administrator, can read its email codes, and may know the second factors of the sample company.
//!
//! A store gets at most one of two marker records, and keeps it for ever. The demo marker is written when the sample
//! company is created or the demo is shared. The portal marker is written when a real portal or one of its commands
//! first opens the store.

use postern_core::engine::{InternalError, Transaction};
use postern_identity::Backend;

use super::tables;

/// Adds the demo marker to a transaction. Returns `false`, and adds nothing, if the store belongs to a real portal.
///
/// # Errors
/// Fails if the marker of a real portal is unreadable.
pub async fn stage_demo_marker(tx: &mut Transaction<'_>) -> Result<bool, InternalError> {
    if tx.get(&tables::portal_marker()).await?.is_some() {
        return Ok(false);
    }
    tx.put(&tables::demo_marker(), &(), None)?;
    Ok(true)
}

/// Writes the demo marker if this process is a demo, and otherwise the portal marker. Does nothing if the store already
/// has either marker.
pub(super) async fn write_marker(backend: &Backend) -> Result<(), InternalError> {
    let marker = if backend.settings.is_demo { tables::demo_marker() } else { tables::portal_marker() };
    backend
        .transact(async |tx| {
            if tx.get(&tables::portal_marker()).await?.is_some() || tx.get(&tables::demo_marker()).await?.is_some() {
                return tx.rollback_with(());
            }
            tx.put(&marker, &(), None)?;
            Ok(())
        })
        .await
}
