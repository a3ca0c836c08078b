//! The error with which the process fails to start or stops.

use std::path::PathBuf;

use postern_app::maintenance::OpenError;
use postern_core::port::StoreFault;

use crate::cli::health_check::NotAlive;
use crate::config::{DataDirError, MasterKeyError};
use crate::connections::{BindError, TlsError};
use crate::mail::{MailError, SmtpError};
use crate::store;
use crate::telemetry::TelemetryError;

/// Error returned when the portal cannot start or has to stop.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    #[error(transparent)]
    MasterKeys(#[from] MasterKeyError),
    #[error(transparent)]
    DataDir(#[from] DataDirError),
    #[error("not everything that was checked is well")]
    CheckFailed,
    #[error(transparent)]
    Store(#[from] store::OpenError),
    #[error(transparent)]
    Portal(#[from] OpenError),
    #[error(transparent)]
    Smtp(#[from] SmtpError),
    #[error(transparent)]
    Tls(#[from] TlsError),
    #[error(transparent)]
    Telemetry(#[from] TelemetryError),
    #[error(transparent)]
    Bind(#[from] BindError),
    #[error(transparent)]
    Mail(#[from] MailError),
    #[error(transparent)]
    StoreAway(#[from] StoreFault),
    #[error("{why}. To begin anew with an empty store, remove {}", marker.display())]
    OtherStore { why: OpenError, marker: PathBuf },
    #[error("the store is lost: {0}")]
    StoreLost(String),
    #[error(transparent)]
    NotAlive(#[from] NotAlive),
    #[error(transparent)]
    Operator(#[from] anyhow::Error),
    #[error("{0}")]
    Io(#[from] std::io::Error),
}
