//! What the store remembers of earlier settings, so that changing them neither locks people out nor lets them back in.

use postern_core::engine::{InternalError, Transaction};
use postern_core::rules::SignUp;
use postern_identity::{Backend, Settings};

use super::tables;

/// Completes `settings` with what the store has recorded. An unreadable record counts as missing.
pub(super) async fn apply(tx: &mut Transaction<'_>, settings: &mut Settings) -> Result<(), InternalError> {
    if settings.is_second_factor_unset {
        let recorded = InternalError::skip_unreadable(tx.get(&tables::second_factor_default()).await)?;
        settings.require_second_factor = recorded.unwrap_or(settings.require_second_factor && !settings.is_demo);
    }
    if let Some(previous) = InternalError::skip_unreadable(tx.get(&tables::session_timeouts()).await)? {
        settings.session_timeouts = settings.session_timeouts.replacing(previous, tx.now);
    }
    Ok(())
}

/// Records the settings with which a server starts. Writes nothing if the store already knows them.
pub(super) async fn record(backend: &Backend) -> Result<(), InternalError> {
    let settings = &backend.settings;
    if !settings.is_demo && !backend.exists(&tables::second_factor_default()).await? {
        backend.put(&tables::second_factor_default(), &(settings.sign_up != SignUp::Open), None).await?;
    }
    let key = tables::session_timeouts();
    if InternalError::skip_unreadable(backend.get(&key).await)? != Some(settings.session_timeouts) {
        backend.put(&key, &settings.session_timeouts, None).await?;
    }
    Ok(())
}
