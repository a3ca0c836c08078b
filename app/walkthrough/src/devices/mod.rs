//! The devices that a demo simulates. A device appears as a panel beside each form that asks for its code or signature.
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

/// The simulated devices that keep state in the store: the mailbox and the authenticator app.
#[derive(Clone)]
pub struct DemoDevices {
    /// Holds the emails that the demo displays instead of sending.
    pub outbox: DemoOutbox,
    /// The simulated authenticator app, which displays TOTP and HOTP codes.
    pub authenticator: DemoAuthenticator,
}

impl DemoDevices {
    /// Creates the devices. They appear on pages only after [`Self::attach`].
    pub fn new(backend: Arc<Backend>, repository: UserRepository) -> Self {
        Self {
            outbox: DemoOutbox::new(Arc::clone(&backend)),
            authenticator: DemoAuthenticator::new(backend, repository),
        }
    }

    /// Adds the simulated devices to the app's routes (`features`). This adds pages such as the demo mailbox, and
    /// panels that show codes beside the existing forms. Use only in a demo, because it reveals the codes.
    pub fn attach(&self, features: Routes, identity: &IdentityServices, sign_in: SignIn, notes: Notes) -> Routes {
        Routes::from_iter([
            features.before_pages(load_panels),
            mailbox::routes().provide(notes),
            authenticator::routes(),
            demo_key::routes().provide(sign_in),
        ])
        .provide(self.outbox.clone())
        .provide(self.authenticator.clone())
        // The enrolment forms also run outside demo mode, where there is no simulated authenticator. They look for it
        // in the Leptos context, which allows a value to be absent.
        .provide_context(self.authenticator.clone())
        .provide(DemoKey::new(identity))
    }
}

/// Loads the emails, codes and passkey for the device panels into the Leptos context. Does nothing without a session.
async fn load_panels(outbox: DemoOutbox, authenticator: DemoAuthenticator) -> UiResult<()> {
    let Ok(Visitor { context, .. }) = request() else { return Ok(()) };

    let emails = outbox.emails(context.session.handle).await?;
    provide_context(DemoEmails(emails.into()));

    // If a sign-in is in progress, the session is still anonymous. Show the codes of the account that is signing in.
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
