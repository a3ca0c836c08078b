//! The devices that a demo simulates. Each shows a `panel` beside the real forms that ask for it.
//!
//! | module | stands in for |
//! |---|---|
//! | [`mailbox`] | the user's mailbox |
//! | [`authenticator`] | an authenticator app |
//! | [`token`] | the hardware tokens of the sample company |
//! | [`demo_key`] | a passkey |

pub mod authenticator;
pub mod demo_key;
pub mod mailbox;
pub mod token;

use std::sync::Arc;

use postern_identity::accounts::UserRepository;
use postern_identity::email::DemoOutbox;
use postern_identity::{Backend, IdentityServices};
use postern_sign_in::SignIn;
use postern_web::session::Notes;
use postern_web::ui::prelude::*;

use authenticator::{DemoAuthenticator, DemoCodes, browser_id};
use demo_key::DemoKey;
use mailbox::DemoEmails;

/// The devices that store something.
#[derive(Clone)]
pub struct DemoDevices {
    pub outbox: DemoOutbox,
    pub authenticator: DemoAuthenticator,
}

impl DemoDevices {
    pub fn new(backend: Arc<Backend>, repository: UserRepository) -> Self {
        Self {
            outbox: DemoOutbox::new(Arc::clone(&backend)),
            authenticator: DemoAuthenticator::new(backend, repository),
        }
    }

    /// Adds the devices' routes to `features`, and makes their forms show the panels. Only a demo may call this.
    pub fn attach(&self, features: Routes, identity: &IdentityServices, sign_in: SignIn, notes: Notes) -> Routes {
        Routes::from_iter([
            features.before_pages(load_panels),
            mailbox::routes().provide(notes),
            authenticator::routes(),
            demo_key::routes().provide(sign_in),
        ])
        .provide(self.outbox.clone())
        .provide(self.authenticator.clone())
        // Enrolments also work without it, and so look for it in the context.
        .provide_context(self.authenticator.clone())
        .provide(DemoKey::new(identity))
    }
}

/// Provides the contents of the panels as context, if the page has a session.
async fn load_panels(outbox: DemoOutbox, authenticator: DemoAuthenticator) -> UiResult<()> {
    let Ok(RequestContext { context, .. }) = request() else { return Ok(()) };

    let emails = outbox.emails(context.session.handle).await?;
    provide_context(DemoEmails(emails.into()));

    // During a sign-in, the forms ask for the factors of the account.
    let id = context.session.pending.as_ref().map_or(context.session.user, |pending| pending.user);
    let user = authenticator.load_user(id).await?;
    let codes = authenticator.codes_for_user(&user, &context, browser_id()).await?;
    provide_context(DemoCodes(codes.into()));
    demo_key::provide_panel(&user);
    Ok(())
}

#[cfg(debug_assertions)]
pub(crate) fn samples(samples: &mut postern_web::ui::samples::Samples) {
    mailbox::samples(samples);
    authenticator::samples(samples);
}
