//! Authenticator apps: codes that change with time (TOTP, RFC 6238). [`postern_core::factor::totp`] verifies the codes.

pub mod api;
mod page;
mod service;
pub mod words;

use leptos::prelude::*;

use super::FactorModule;
use super::oath::challenge::code;
use crate::holders::FactorMethod;
use crate::web::factor::{ChallengeForm, ChallengeRequest, FactorDisplay};
use crate::web::form::FormRoute;
use crate::web::path::Page;
use crate::words::labels::FactorLabel;
use postern_core::factor::totp::Totp;
use postern_core::rules::limits;

pub use service::TotpService;
pub use service::{EnrolledApp, TotpEnrolment, TotpStatus};

#[cfg(test)]
pub use page::content;

impl FactorMethod for Totp {}

impl FactorDisplay for Totp {
    fn label(&self) -> &'static FactorLabel {
        &words::words().label
    }

    fn page(&self) -> Option<Page> {
        Some(page::HERE)
    }

    fn has_room(&self, count: usize) -> bool {
        count < limits::MAX_APPS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        code(request, words::words().challenge, &words::words().wrong)
    }
}

impl FactorModule for Totp {
    fn view(&self) -> Option<fn() -> AnyView> {
        Some(|| page::view().into_any())
    }

    fn forms(&self) -> Vec<FormRoute> {
        page::forms()
    }
}
