//! Test fixtures that render the pages of app passwords in each state.

use postern_core::model::Secret;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::Samples;

use super::app_password_page::{Create, CreatedPage, NewAppPasswordPage};

pub fn samples(samples: &mut Samples) {
    let hosts = ["calendar.example.org", "*.apps.example.org"].map(str::to_owned);
    for (name, hosts) in [("new", &hosts[..]), ("nothing-to-open", &[])] {
        let page = || view! { <NewAppPasswordPage hosts=hosts.to_vec() has_protected=true /> };
        samples.add(format!("app-password-{name}"), Page::NEW_APP_PASSWORD, page);
    }
    let password = Secret::new(format!("postern_{}", "q3Zl0VvT".repeat(8)));
    let page = || view! { <CreatedPage name="Calendar".to_owned() hosts=hosts[..1].to_vec() password /> };
    samples.add("app-password-created", Create::PATH, page);
}
