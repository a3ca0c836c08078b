//! Prevents the small build, which lacks the feature `organisation`, from opening a store that the full build has used.
//!
//! The small build would ignore what the organisation has set up. People who leave the directory would stay active, no
//! application would be told of a logout, and a passkey that needs an administrator's approval because of an
//! application's rule would be approved at once. So the full build marks every store that it opens. The opposite check
//! is not needed, because the full build can safely open any store of the small build.

use postern_core::engine::InternalError;
use postern_core::model::Timestamp;
use postern_core::port::Store;
use postern_identity::Backend;

use super::tables::organisation_marker;
use super::version::{OpenError, Stamp};

/// Stores below this version count as marked, because their upgrade marks them.
const FIRST_VERSION_WITH_MARKER: u32 = 12;

/// Marks the store as one that the full build has used. Writes nothing if it has the marker already.
pub(super) async fn write_marker(backend: &Backend) -> Result<(), InternalError> {
    if backend.store.load(&organisation_marker(), backend.now()).await?.is_none() {
        backend.put(&organisation_marker(), &(), None).await?;
    }
    Ok(())
}

/// Checks that this build may use the store. `has_organisation` says whether it is the full build.
///
/// # Errors
///
/// [`OpenError::UsedByOrganisation`] if this is the small build, and the store has the marker or would get it.
pub async fn check_build(store: &dyn Store, has_organisation: bool, now: Timestamp) -> Result<(), OpenError> {
    if has_organisation {
        return Ok(());
    }

    let is_older = Stamp::load(store, now).await?.is_some_and(|stamp| stamp.version < FIRST_VERSION_WITH_MARKER);
    if is_older || store.load(&organisation_marker(), now).await?.is_some() {
        return Err(OpenError::UsedByOrganisation);
    }
    Ok(())
}
