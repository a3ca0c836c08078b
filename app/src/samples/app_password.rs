//! Samples of the pages that create an app password and show it.

use super::{at, document};
use crate::pages::views::app_password::{
    AppPasswordWording, CreatedView, NewAppPasswordView, created, new_app_password,
};
use crate::web::refusals::describe;
use postern_core::model::{Refusal, Secret};

pub fn app_passwords(pages: &mut Vec<(String, String)>) {
    let hosts = |chosen| ["calendar.example.org", "*.apps.example.org"].map(|host| (host.to_owned(), chosen)).to_vec();
    let usual = || NewAppPasswordView {
        note: None,
        action: "/forms/account/app-password",
        name: String::new(),
        is_bad_name: false,
        hosts: hosts(false),
        protected: None,
        durations: ["30", "90", "365", "forever"],
        lasts: "365".to_owned(),
        back: "/account",
    };
    let refused = |refusal| NewAppPasswordView {
        note: Some(describe(&refusal, at(), &AppPasswordWording)),
        name: "Calendar".to_owned(),
        hosts: hosts(true),
        protected: Some(true),
        ..usual()
    };
    let bad = |member: &str| refused(Refusal::BadSetting(member.to_owned()));
    for (name, page) in [
        ("new", usual()),
        ("bad-name", NewAppPasswordView { is_bad_name: true, ..bad("name") }),
        ("no-hosts", bad("host")),
        ("no-duration", bad("lasts")),
        ("too-many", refused(Refusal::TooManyAppPasswords)),
        ("nothing-to-open", NewAppPasswordView { hosts: Vec::new(), ..usual() }),
    ] {
        let html = document("Create app password", "/account/app-password", move || new_app_password(page));
        pages.push((format!("app-password-{name}"), html));
    }
    let page = CreatedView {
        name: "Calendar".to_owned(),
        hosts: vec!["calendar.example.org".to_owned()],
        password: Secret::new(format!("postern_{}", "q3Zl0VvT".repeat(8))),
        account: "/account",
    };
    let html = document("App password", "/forms/account/app-password", move || created(page));
    pages.push(("app-password-created".to_owned(), html));
}
