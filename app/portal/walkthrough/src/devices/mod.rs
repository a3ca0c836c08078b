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

use axum::extract::Request;
use axum::middleware::map_request_with_state;
use postern_core::model::SessionContext;
use postern_identity::Backend;
use postern_identity::accounts::UserRepository;
use postern_identity::email::DemoOutbox;
use postern_sign_in::SignIn;
use postern_web::ui::PresentedSession;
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

    /// Adds the simulated devices to the portal's `pages`. This adds pages such as the demo mailbox, and panels that
    /// show codes beside the existing forms. Use it only in a demo, because it reveals the codes.
    pub fn attach(&self, pages: Router, identity: &IdentityServices, sign_in: SignIn) -> Router {
        pages
            .route_layer(map_request_with_state(self.clone(), provide_devices))
            .merge(mailbox::routes().with_state(self.outbox.clone()))
            .merge(authenticator::routes().with_state(self.authenticator.clone()))
            .merge(demo_key::routes(sign_in, DemoKey::new(identity)))
    }
}

/// Middleware that adds the simulated devices to the Leptos context. Outside a demo, the same pages and forms run
/// without this middleware, find no devices in the context, and so show no panels.
async fn provide_devices(State(devices): State<DemoDevices>, request: Request) -> UiResult<Request> {
    provide_context(devices.authenticator.clone());

    if request.method().is_safe() {
        if let PresentedSession(Some((context, _))) = extract().await? {
            Box::pin(provide_panels(&devices, &context)).await?;
        } else {
            // The page is about to start a session, which has no emails or codes yet.
            provide_context(DemoEmails(Arc::default()));
            provide_context(DemoCodes(Arc::default()));
        }
    }
    Ok(request)
}

/// Loads the emails, codes and passkey that the panels show.
async fn provide_panels(DemoDevices { outbox, authenticator }: &DemoDevices, context: &SessionContext) -> UiResult<()> {
    let emails = outbox.emails(context.session.handle).await?;
    provide_context(DemoEmails(emails.into()));

    // If a sign-in is in progress, the session is still anonymous. Show the codes of the account that is signing in.
    let id = context.session.pending.as_ref().map_or(context.session.user, |pending| pending.user);
    let user = authenticator.load_user(id).await?;
    let codes = authenticator.codes_for_user(&user, context, browser_id()).await?;
    provide_context(DemoCodes(codes.into()));
    demo_key::provide_panel(&user);
    Ok(())
}
