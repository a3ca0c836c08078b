//! Adds the demo's inbox and authenticator app to the portal, both as pages and beside every code form.

use std::sync::Arc;

use postern_admin::{Administration, Authorizer};
use postern_identity::accounts::UserRepository;
use postern_identity::backend::Backend;
use postern_identity::email::DemoOutbox;
use postern_sign_in::factors::email::demo::DemoEmails;
use postern_sign_in::factors::oath::demo::{DemoAuthenticator, DemoCodes, browser_id};
use postern_web::ui::prelude::*;

use super::{authenticator, install, outbox};

/// The simulated mailbox and authenticator app.
#[derive(Clone)]
pub struct Demo {
    pub outbox: DemoOutbox,
    pub authenticator: DemoAuthenticator,
}

impl Demo {
    pub fn new(backend: Arc<Backend>, repository: UserRepository) -> Self {
        Self {
            outbox: DemoOutbox::new(Arc::clone(&backend)),
            authenticator: DemoAuthenticator::new(backend, repository),
        }
    }

    /// Adds the demo pages to `features`, and makes their code forms show the matching email or code.
    pub fn attach(&self, features: Routes, admin: &Administration) -> Routes {
        let outbox = outbox::routes().provide(Authorizer::new(admin));
        Routes::from_iter([features.before_pages(load_panels), outbox, authenticator::routes(), install::routes()])
            .provide(self.outbox.clone())
            .provide(self.authenticator.clone())
    }
}

/// Provides the contents of the demo panels as context, if the page has a session.
async fn load_panels() -> UiResult<()> {
    let Ok(RequestContext { context, .. }) = request() else { return Ok(()) };
    let outbox = expect_context::<DemoOutbox>();
    let authenticator = expect_context::<DemoAuthenticator>();
    provide_context(DemoEmails(outbox.emails(context.session.handle).await?.into()));
    provide_context(DemoCodes(authenticator.codes_for_form(&context, browser_id()).await?.into()));
    Ok(())
}
