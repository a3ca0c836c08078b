//! Authenticator apps: codes that change with time (TOTP, RFC 6238). [`postern_core::factor::totp`] verifies the codes.

mod api;
mod service;

use postern_core::factor::totp::{Setting, Totp};
use postern_core::factor::{Factor, FactorWrapper};
use postern_core::rules::limits;
use postern_identity::factor_method::FactorMethod;
use postern_web::api::ApiRouter;
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorModule};
use postern_web::ui::prelude::*;

use super::oath;

pub use service::{TotpEnrolment, TotpService, TotpStatus};

/// Plugs authenticator apps into sign-in, step-up, the account pages and the API.
pub(super) struct TotpModule(pub Totp);

impl FactorWrapper for TotpModule {
    fn factor(&self) -> &dyn Factor {
        &self.0
    }
}

impl FactorMethod for TotpModule {}

impl FactorModule for TotpModule {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: t!("totp-label-name"),
            requirement: t!("totp-label-requirement"),
            set_up: t!("totp-label-use"),
            after_removal: t!("totp-label-after-removal"),
        }
    }

    fn icon(&self) -> IconName {
        IconName::Smartphone
    }

    fn add_action(&self) -> Option<String> {
        Some(oath::add::add_action::<Setting>())
    }

    fn page(&self) -> Option<Page> {
        Some(Page::TOTP)
    }

    fn can_add(&self, count: usize) -> bool {
        count < limits::MAX_APPS
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        if request.choice.is_token {
            return oath::challenge::challenge_form(request, t!("hotp-code"), message!("totp-wrong-token"));
        }
        oath::challenge::challenge_form(request, t!("totp-challenge"), message!("totp-wrong"))
    }

    fn pages(&self, identity: &IdentityServices) -> Router {
        oath::add::routes::<Setting>(identity)
    }

    fn api(&self, identity: &IdentityServices) -> ApiRouter<Site> {
        api::routes().with_state(TotpService::new(identity))
    }
}
