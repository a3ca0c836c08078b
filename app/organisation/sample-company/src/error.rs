//! The reasons why a visitor cannot use the sample company.

use derive_more::From;
use postern_core::engine::{self, ProductRefusal};
use postern_core::model::Refusal;
use postern_web::ui::FlashRefusal;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, From)]
pub enum CompanyRefusal {
    #[from]
    Shared(Refusal),
    /// Another instance is creating the company, or is signing somebody in as the employee.
    Busy,
    /// A step of the creation was refused, or the store belongs to a real portal. The log has the details.
    NotCreated,
    /// The employee is disabled, deleted or locked out, or has lost her hardware token.
    EmployeeChanged,
    /// The portal's public origin has changed since the sample applications were registered.
    OriginChanged,
    /// The sample application was deleted.
    NoApplication,
    /// The sample application needs a reverse proxy.
    NoProxy,
}

pub type UseCaseError = engine::UseCaseError<CompanyRefusal>;

pub type Result<T, E = UseCaseError> = std::result::Result<T, E>;

impl ProductRefusal for CompanyRefusal {}

impl From<CompanyRefusal> for UseCaseError {
    fn from(refusal: CompanyRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl FlashRefusal for CompanyRefusal {
    fn shared(&self) -> Option<&Refusal> {
        if let Self::Shared(refusal) = self { Some(refusal) } else { None }
    }
}
