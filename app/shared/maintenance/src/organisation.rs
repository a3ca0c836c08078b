//! Prevents the small build, which lacks the feature `organisation`, from opening a store that the full build has used.
//!
//! The small build would ignore what the organisation has set up. People who leave the directory would stay active, no
//! application would be told of a logout, and a passkey that needs an administrator's approval because of an
//! application's rule would be approved at once. So the full build marks every store that it opens. The opposite check
//! is not needed, because the full build can safely open any store of the small build.

use postern_core::engine::InternalError;
use postern_identity::Backend;

use super::tables::organisation_marker;

/// Marks the store as one that the full build has used. Writes nothing if it has the marker already.
pub(super) async fn write_marker(backend: &Backend) -> Result<(), InternalError> {
    if backend.store.load(&organisation_marker(), backend.now()).await?.is_none() {
        backend.put(&organisation_marker(), &(), None).await?;
    }
    Ok(())
}
