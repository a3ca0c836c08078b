//! Counter tokens: codes that change with each press (HOTP, RFC 4226). [`postern_core::factor::hotp`] verifies the
//! codes.

pub mod api;
mod page;
mod service;
mod view;

use leptos::prelude::*;

use super::FactorModule;
use super::oath::challenge::code;
use crate::holders::FactorMethod;
use crate::web::factor::{ChallengeForm, ChallengeRequest, FactorLabel};
use crate::web::form::FormRoute;
use crate::web::path::Page;
use postern_core::factor::hotp::Hotp;

pub use service::HotpService;
pub use service::{HotpEnrolment, HotpStatus};

#[cfg(test)]
pub use page::{PAIR, content};

impl FactorMethod for Hotp {}

impl FactorModule for Hotp {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("hotp-label-name"),
            technical: t!("hotp-label-technical"),
            summary: t!("hotp-label-summary"),
            requirement: t!("hotp-label-requirement"),
            set_up: t!("hotp-label-set-up"),
            continue_to: t!("hotp-label-continue"),
            after_removal: t!("hotp-label-after-removal"),
        }
    }

    fn page(&self) -> Option<Page> {
        Some(page::HERE)
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        code(request, t!("hotp-challenge"), message!("hotp-wrong-challenge"))
    }

    fn view(&self) -> Option<fn() -> AnyView> {
        Some(|| page::view().into_any())
    }

    fn forms(&self) -> Vec<FormRoute> {
        page::forms()
    }
}
