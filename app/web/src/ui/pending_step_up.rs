//! Where a rejected form leads: back to its page, or to a step-up. A form that waits for a step-up belongs to the
//! browser that submitted it, not to the session.

use postern_core::engine::InternalError;
use postern_core::model::{FactorId, FactorKind, Refusal};
use serde::{Deserialize, Serialize};

use super::browser_nonce::NonceCookie;
use super::context::RequestContext;
use super::flash::{FlashContent, FlashMessage, FormRefusal};
use super::path::Page;
use super::refused_form::RefusedForm;
use super::reply::Reply;

const NOTE: &str = "pending-step-up";

/// How many forms of one session are kept side by side. Further ones share a note, and replace each other.
const MAX_FORMS: u32 = 32;

/// Returns the redirect for a rejected form. Saves the form if step-up is required; otherwise sets an error flash
/// message.
///
/// # Errors
/// Fails if the form or the message is too large to store.
pub async fn handle_refusal(
    request: &RequestContext,
    form: RefusedForm,
    refusal: FormRefusal,
) -> Result<Reply, InternalError> {
    let page = form.page;
    let back = Reply::redirect(page).with_query(&form.query);

    match refusal {
        FormRefusal::Shared(Refusal::StepUp { with }) => {
            PendingStepUp::begin(request, form, with).await?;
            Ok(Reply::redirect(Page::STEP_UP))
        }
        // The signed-in session has ended; the next request shows the signed-out page.
        FormRefusal::Shared(Refusal::NoSession) if request.context.is_signed_in() => Ok(back),
        // The user signed out in another tab, so this session is now anonymous.
        FormRefusal::Shared(Refusal::NoSession) => {
            let flash = FlashMessage::from(Refusal::NoSession);
            request.set_flash(Page::SIGN_IN, &flash).await?;
            Ok(Reply::sign_in())
        }
        refusal => {
            let mut flash = FlashMessage::new(FlashContent::Refused(refusal), form.echoed);
            flash.form = Some(form.path);
            request.set_flash(page, &flash).await?;
            Ok(back)
        }
    }
}

/// A form submission interrupted by a step-up.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PendingStepUp {
    pub form: RefusedForm,
    /// Factor kinds that satisfy the step-up.
    pub accepted_kinds: Vec<FactorKind>,
    /// The factor that has completed the step-up, on the page that describes the form.
    #[serde(default)]
    pub verified_with: Option<FactorId>,
    nonce: String,
    /// The name of the note that holds this value.
    note: String,
}

impl PendingStepUp {
    /// Saves a form for this browser, in place of its earlier one.
    async fn begin(
        request: &RequestContext,
        form: RefusedForm,
        accepted_kinds: Vec<FactorKind>,
    ) -> Result<(), InternalError> {
        let nonce = request.issue_nonce(NonceCookie::StepUp);
        let has_room = request.app.notes.reserve(&request.context, NOTE, MAX_FORMS).await?;
        let note = if has_room { own_note(&nonce) } else { NOTE.to_owned() };
        Self { form, accepted_kinds, verified_with: None, nonce, note }.save(request).await
    }

    /// Returns the form that this browser submitted last, if it still waits.
    ///
    /// # Errors
    /// Fails if the stored form is unreadable.
    pub async fn load(request: &RequestContext) -> Result<Option<Self>, InternalError> {
        let Some(nonce) = NonceCookie::StepUp.read(request.app.is_https()) else { return Ok(None) };
        for note in [own_note(&nonce), NOTE.to_owned()] {
            let found: Option<Self> = request.app.notes.get(&request.context, note).await?;
            if let Some(pending) = found.filter(|pending| pending.nonce == nonce) {
                return Ok(Some(pending));
            }
        }
        Ok(None)
    }

    /// Returns the factor that was verified for exactly this submission of the form at `path`, in this browser. Only one
    /// call gets it, also among concurrent requests.
    ///
    /// # Errors
    /// Fails as [`load`](Self::load) does.
    pub async fn take_verification(
        request: &RequestContext,
        path: &str,
        body: &[u8],
    ) -> Result<Option<FactorId>, InternalError> {
        let pending = Self::load(request).await?.filter(|pending| pending.form.is_resubmitted_by(path, body));
        let Some(Self { verified_with: Some(factor), nonce, .. }) = pending else { return Ok(None) };

        let is_first = request.app.notes.reserve(&request.context, &own_note(&nonce), 1).await?;
        Ok(is_first.then_some(factor))
    }

    /// Deletes the form that waits for this browser if its path is `path`, so that it is not offered a second time.
    pub(super) async fn finish(request: &RequestContext, path: &str) -> Result<(), InternalError> {
        match Self::load(request).await? {
            Some(pending) if pending.form.path == path => pending.delete(request).await,
            _ => Ok(()),
        }
    }

    /// Stores the form in the session, where it waits for the step-up.
    ///
    /// # Errors
    /// Fails if the form exceeds its size limit.
    pub async fn save(&self, request: &RequestContext) -> Result<(), InternalError> {
        request.app.notes.put(&request.context, &self.note, self).await
    }

    /// Removes the waiting form from the session.
    pub async fn delete(&self, request: &RequestContext) -> Result<(), InternalError> {
        request.app.notes.delete(&request.context, &self.note).await
    }
}

fn own_note(nonce: &str) -> String {
    format!("{NOTE}/{nonce}")
}
