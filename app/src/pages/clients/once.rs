//! Pages that are shown once, as the response to a form: a new API secret, and the result of a rotation.

use leptos::prelude::*;

use super::super::document::render_form_page;
use super::super::views::clients::{self as views, RotatedView, SCRIPTS, SECRET_SCRIPTS, SecretView};
use super::{ACTIVATE, ROTATE, SAVED};
use crate::clients::{Answer, Pair, ShownSecret};
use crate::web::context::RequestContext;
use crate::web::form::{FormFields, FormResponse};
use crate::web::path::Page;
use postern_core::model::{ApiKey, Secret};

/// Activates an API key of the session's address, if necessary, and shows a secret for it.
pub async fn activate(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let owner = context.app.clients.owner(&*context.state().await?).await?;
    let key = fields.required("key")?;
    let ShownSecret { secret, fingerprint } =
        context.app.clients.show_secret(context.visit.network, &owner, key).await?;
    let view = SecretView {
        // The normalized form of the key that was entered.
        key: key.parse::<ApiKey>().map_or_else(|_| key.to_owned(), |key| key.to_string()),
        secret: secret.to_text(),
        origin: context.app.origin.clone(),
        now: context.app.portal.backend.now(),
        save: SAVED,
        fingerprint,
    };
    let inside = move || views::secret(view).into_any();
    let html = render_form_page(&context, ACTIVATE, t!("clients-secret-title"), SECRET_SCRIPTS, inside);
    Ok(FormResponse::Html(Secret::new(html)))
}

/// Moves the records of one client to another and shows how many. It needs no address: both secrets authorize it.
pub async fn rotate(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let old = Pair { key: fields.required("old_key")?, secret: fields.required("old_secret")? };
    let new = Pair { key: fields.required("new_key")?, secret: fields.required("new_secret")? };
    let moved = context.app.clients.rotate(context.visit.network, old, new).await?;
    let view = RotatedView {
        apps: (moved.totp_complete, moved.totp_incomplete),
        keys: (moved.keys_complete, moved.keys_incomplete),
        again: Page::RotateClient.path(),
        back: Page::Clients.path(),
    };
    let inside = move || views::rotated(view).into_any();
    let html = render_form_page(&context, ROTATE, t!("clients-rotated-title"), SCRIPTS, inside);
    Ok(FormResponse::Html(Secret::new(html)))
}
