//! Test fixtures that render the pages of app passwords in each state.

use postern_core::model::{RequestField, Secret};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::app_password_page::{Create, CreatedPage, NewAppPasswordPage};

pub fn samples(samples: &mut Samples) {
    let now = at();
    let hosts = ["calendar.example.org", "*.apps.example.org"].map(str::to_owned);
    let refused = |refusal: Refusal| {
        let flash = FlashMessage::from(refusal).with("name", "Calendar").with("protected", "1");
        Some(flash.with("host", &hosts[0]).with("host", &hosts[1]))
    };
    let bad = |field| refused(Refusal::BadSetting(field));
    for (name, hosts, flash) in [
        ("new", &hosts[..], None),
        ("bad-name", &hosts, bad(RequestField::Name)),
        ("no-hosts", &hosts, bad(RequestField::Host)),
        ("no-duration", &hosts, bad(RequestField::Lifetime)),
        ("too-many", &hosts, refused(Refusal::TooManyCredentials)),
        ("nothing-to-open", &[], None),
    ] {
        let has_protected = flash.is_some();
        let flash = flash.unwrap_or_default();
        let page = || view! { <NewAppPasswordPage hosts=hosts.to_vec() has_protected flash now /> };
        samples.add(format!("app-password-{name}"), Page::NEW_APP_PASSWORD, page);
    }
    let password = Secret::new(format!("postern_{}", "q3Zl0VvT".repeat(8)));
    let page = || view! { <CreatedPage name="Calendar".to_owned() hosts=hosts[..1].to_vec() password /> };
    samples.add("app-password-created", Create::PATH, page);
}
