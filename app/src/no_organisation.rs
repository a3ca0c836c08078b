//! Replaces the module `organisation` when the Cargo feature `organisation` is off. See that module for the
//! documentation of these items.

use std::sync::Arc;

use postern_admin::Admin;
use postern_applications::{Monitor, Registry};
use postern_identity::factor_method::FactorMethod;
use postern_identity::{IdentityServices, SessionsOnly};
use postern_maintenance::StoreIdentity;

/// This build has no services for an organisation.
pub struct Organisation;

pub(crate) fn grants(identity: &IdentityServices, _: &Registry, _: &Monitor) -> Arc<SessionsOnly> {
    Arc::new(SessionsOnly(identity.backend.clone()))
}

impl Organisation {
    pub(crate) fn new(
        _: &IdentityServices,
        _: &Admin,
        _: &SessionsOnly,
        _: &Arc<StoreIdentity>,
        _: &[Arc<dyn FactorMethod>],
    ) -> Self {
        Self
    }
}
