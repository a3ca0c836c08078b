//! Authenticator apps: codes that change with time (TOTP, RFC 6238). [`postern_core::factor::totp`] verifies the codes.

pub mod api;
mod page;
mod service;

use leptos::prelude::*;

use super::FactorModule;
use super::oath::challenge::code;
use crate::holders::FactorMethod;
use crate::web::factor::{ChallengeForm, ChallengeRequest, FactorLabel};
use crate::web::form::FormRoute;
use crate::web::path::Page;
use postern_core::factor::totp::Totp;
use postern_core::rules::limits;

pub use service::TotpService;
pub use service::{EnrolledApp, TotpEnrolment, TotpStatus};

#[cfg(test)]
pub use page::content;

impl FactorMethod for Totp {}

impl FactorModule for Totp {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("totp-label-name"),
            technical: t!("totp-label-technical"),
            summary: t!("totp-label-summary"),
            requirement: t!("totp-label-requirement"),
            set_up: t!("totp-label-set-up"),
            continue_to: t!("totp-label-continue"),
            after_removal: t!("totp-label-after-removal"),
        }
    }

    fn page(&self) -> Option<Page> {
        Some(page::HERE)
    }

    fn has_room(&self, count: usize) -> bool {
        count < limits::MAX_APPS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        code(request, t!("totp-challenge"), message!("totp-wrong"))
    }

    fn view(&self) -> Option<fn() -> AnyView> {
        Some(|| page::view().into_any())
    }

    fn forms(&self) -> Vec<FormRoute> {
        page::forms()
    }
}
