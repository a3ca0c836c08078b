//! Keeps the stores of demos and of real portals apart. Anybody who can reach a demo is its administrator, reads its
//! email codes, and may know the second factors of the sample company.
//!
//! A store gets at most one of two markers, and keeps it: the demo's when the sample company is created or the demo is
//! shared, and the portal's when a real portal or one of its commands first opens it.

use postern_core::engine::{InternalError, Transaction};
use postern_core::model::Timestamp;
use postern_core::port::Store;
use postern_identity::Backend;

use super::tables;
use super::version::OpenError;

/// Marks the store as a demo's. Returns `false`, and stages nothing, if it is that of a real portal.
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

/// Marks the store as a demo's or a real portal's, whichever this is. Does nothing if it has either marker.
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

/// Checks that a portal other than the demo may open the store.
///
/// # Errors
///
/// [`OpenError::UsedByDemo`] if the store is marked as a demo's.
pub async fn check_not_demo(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    match store.load(&tables::demo_marker(), now).await? {
        Some(_) => Err(OpenError::UsedByDemo),
        None => Ok(()),
    }
}

/// Checks that a demo may serve the store. Commands need no mail server, so they open it without this check.
///
/// # Errors
///
/// [`OpenError::UsedByPortal`] if the store is marked as a real portal's.
pub async fn check_not_portal(store: &dyn Store, now: Timestamp) -> Result<(), OpenError> {
    match store.load(&tables::portal_marker(), now).await? {
        Some(_) => Err(OpenError::UsedByPortal),
        None => Ok(()),
    }
}
