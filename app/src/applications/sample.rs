//! The registration of the demo's sample application.

use super::application::{Application, Source};
use super::fields::ApplicationFields;
use crate::ui::path::Page;

pub(crate) const PAGE: Page = Page::SampleApplication;
pub(crate) const CLIENT_ID: &str = "postern-demo";

/// Returns `None` only for an origin that the demo cannot have, such as http on another machine.
pub(super) fn application(origin: &str) -> Option<Application> {
    let url = format!("{origin}{PAGE}");
    let fields = ApplicationFields {
        name: Some("Sample application".to_owned()),
        who: Some(vec!["everyone".to_owned()]),
        level: Some(1),
        public: Some(true),
        redirect_uris: Some(vec![url.clone()]),
        post_logout_redirect_uris: Some(vec![url.clone()]),
        url: Some(url),
        ..ApplicationFields::default()
    };
    fields.create(CLIENT_ID.to_owned(), Source::Demo, None).ok()
}
