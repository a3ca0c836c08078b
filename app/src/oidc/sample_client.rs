//! The registration of the demo's sample application.

use postern_core::rules::gate::Requirement;

use super::algorithm::Algorithm;
use super::application::{Application, ApplicationSettings, Source};
use crate::ui::path::Page;

pub(super) const PAGE: Page = Page::SampleApplication;
pub(super) const CLIENT_ID: &str = "postern-demo";

pub(super) fn application(origin: &str) -> Application {
    let url = format!("{origin}{PAGE}");
    let settings = ApplicationSettings {
        name: "Sample application".to_owned(),
        redirect_uris: vec![url.clone()],
        post_logout_redirect_uris: vec![url.clone()],
        backchannel_logout_uri: None,
        url: Some(url),
        requirement: Requirement::level(1),
        algorithm: Algorithm::Rs256,
    };
    Application::new(CLIENT_ID.to_owned(), None, Source::Demo, settings)
}
