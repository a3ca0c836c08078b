//! Test fixtures that render the page on which a person confirms an authorization request.

use std::time::Duration;

use postern_applications::Scope;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::Samples;

use super::grant::MAX_LIFETIME;
use super::page::{ConfirmationPage, ProgramAccess};

pub fn samples(samples: &mut Samples) {
    for (sample, is_native) in [("oidc-select-account", false), ("oidc-confirm-program", true)] {
        samples.add(sample, Page::AUTHORIZATION, || {
            let [name, account, address] = ["Wiki", "p9Qmdm3yT0mXcJ9mUuVZ1g", "ada@example.org"].map(str::to_owned);
            let program = is_native.then(|| ProgramAccess {
                scopes: Scope::parse_list("profile email groups offline_access"),
                refresh_lifetime: Duration::from_hours(30 * 24),
                max_lifetime: MAX_LIFETIME,
            });
            view! { <ConfirmationPage name account address program can_switch=true /> }
        });
    }
}
