//! Registers, changes and shows applications.

mod administrators;
mod cohorts;
mod hidden_claims;
mod impact;
mod named_accounts;
mod profile;
mod reviewed_change;
mod service;
mod shared_accounts;
mod views;

pub use administrators::ApplicationAdmins;
pub use impact::LevelCoverage;
pub use profile::{
    AdmittedPeople, AdmittedPerson, ApplicationProfile, ConnectionSettings, PortalAddress, RadiusServer,
};
pub use reviewed_change::{ChangeReport, LevelStart, ReviewedChange};
pub use service::ApplicationService;
pub use views::{
    AffectedPeople, AffectedPerson, ApplicationChange, ApplicationCredentials, ApplicationDetails, ApplicationView,
    ConnectionKind, Impact, RefusalView,
};
