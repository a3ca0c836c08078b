//! Test fixtures that render the page on which a person confirms an authorization request.

use postern_web::ui::prelude::*;
use postern_web::ui::samples::Samples;

use super::page::ConfirmationPage;

pub fn samples(samples: &mut Samples) {
    for (sample, is_native) in [("oidc-select-account", false), ("oidc-confirm-program", true)] {
        samples.add(sample, Page::AUTHORIZATION, || {
            let [name, account, address] = ["Wiki", "p9Qmdm3yT0mXcJ9mUuVZ1g", "ada@example.org"].map(str::to_owned);
            view! { <ConfirmationPage name account address is_native can_switch=true /> }
        });
    }
}
