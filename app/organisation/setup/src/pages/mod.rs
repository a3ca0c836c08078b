//! `/setup`: the pages that create the first administrator. There is one page for each step, and one for a browser
//! without a valid set-up link.

mod codes;
mod details;
mod draft;
mod layout;
mod link;
mod passkey;

use std::sync::Arc;

use postern_admin::status_api::Process;
use postern_core::model::RequestField;
use postern_web::ui::prelude::*;

use super::service::Setup;

/// The services that the pages use.
#[derive(Clone)]
struct SetupPages {
    setup: Setup,
    process: Arc<dyn Process>,
}

/// Returns the set-up pages and forms. The forms start a new session if the browser's session has ended, because the
/// link alone authorises them.
pub fn pages(setup: Setup, process: Arc<dyn Process>) -> Router {
    details::routes().merge(passkey::routes()).with_state(SetupPages { setup, process })
}

struct SetupWording;

impl Wording for SetupWording {
    fn missing(&self) -> Message {
        message!("email-code-no-address")
    }

    fn bad_setting(&self, field: RequestField) -> Message {
        if field == RequestField::Username {
            message!("setup-invalid-user-name")
        } else {
            message!("setup-invalid-name")
        }
    }

    fn address_taken(&self) -> Message {
        message!("setup-address-taken")
    }

    fn address_reserved(&self) -> Message {
        message!("setup-address-reserved")
    }

    fn exists(&self) -> Message {
        message!("webauthn-already-registered")
    }
}
