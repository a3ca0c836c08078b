//! Renders the pages of the sample company with fixture data.

use postern_sso::oidc::path::{AUTHORIZE, LOGOUT};
use postern_sso::oidc::{Claims, acr};
use postern_web::ui::path::Page;
use postern_web::ui::samples::{Samples, at};

use super::application::{self, ApplicationView, SignedInView};
use super::entry::{Loss, confirmation_view};
use super::{company, exit, reset};
use crate::CompanyRefusal;
use crate::company::{EMPLOYEE, PAYROLL, WIKI};
use crate::paths;

pub fn samples(samples: &mut Samples) {
    samples.add("sample-company", Page::SAMPLE_COMPANY, || company::view(None, None));
    samples.add("sample-company-changed", Page::SAMPLE_COMPANY, || {
        company::view(Some(company::refusal_note(&CompanyRefusal::EmployeeChanged, at())), Some(at()))
    });
    samples.add("sample-company-reset", Page::SAMPLE_RESET, reset::view);
    samples.add("sample-company-leave", Page::SAMPLE_COMPANY, exit::view);
    for (name, loss) in [("walkthrough", Loss::Walkthrough), ("session", Loss::Session("ada@example.org".to_owned()))] {
        samples.add(format!("sample-company-ends-{name}"), paths::SAMPLE_EMPLOYEE, || confirmation_view(loss));
    }
    samples.add("sample-application", paths::SAMPLE_APPLICATION, || application::view(page(WIKI, "Wiki", None)));
    for (slug, name) in [(WIKI, "Wiki"), (PAYROLL, "Payroll"), ("chat", "Chat")] {
        let page = page(slug, name, Some(session()));
        samples.add(format!("sample-application-{slug}"), paths::SAMPLE_APPLICATION, || application::view(page));
    }
}

fn page(slug: &str, name: &str, session: Option<SignedInView>) -> ApplicationView {
    ApplicationView { slug: slug.to_owned(), name: name.to_owned(), authorization_url: AUTHORIZE.to_owned(), session }
}

fn session() -> SignedInView {
    let claims = Claims::from_iter([
        ("acr".to_owned(), acr(2).into()),
        ("amr".to_owned(), ["mfa", "otp"].into()),
        ("name".to_owned(), EMPLOYEE.into()),
    ]);
    SignedInView { claims, logout_url: LOGOUT.to_owned() }
}
