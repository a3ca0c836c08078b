//! Keeps a form while the user verifies a factor again, and then resumes it or returns to it.
//!
//! A form that is waiting for a step-up belongs to the browser that submitted it, and not to the whole session. A thief
//! with a copy of the session cookie can therefore not leave a form for the owner to authorise.

use axum::body::Bytes;
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use leptos::prelude::{provide_context, use_context};
use postern_core::engine::{InternalError, RecordKey};
use postern_core::model::{FactorId, FactorKind, Language, Timestamp};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::session::{NOTE_LIFETIME, TOKEN_TTL, waiting_form};
use crate::ui::browser_nonce::{NonceCookie, is_nonce};
use crate::ui::components::{STEP_UP_FIELD, ShownStepUp};
use crate::ui::flash::{FlashContent, Outcome};
use crate::ui::path::{Page, parameter};
use crate::ui::{ActionSummary, ErrorPage, FormBody, RefusedForm, Reply, Visitor, with_return_address};

const NOTE: &str = "pending-step-up";

/// The number of forms waiting for a step-up that each get their own note in one session. Any further forms share a
/// single note, and so overwrite each other.
const MAX_FORMS: u32 = 32;

/// The Leptos context of a form that is resumed after a step-up.
#[derive(Clone)]
pub struct Confirmation {
    /// The factor that the user verified on the step-up page.
    pub factor: FactorId,
    /// The [changes](RefusedForm::changes) that the page described.
    pub changes: Vec<String>,
    /// What the page said.
    pub(in crate::ui) summaries: Vec<(Language, ActionSummary)>,
    pub(in crate::ui) accepted_kinds: Vec<FactorKind>,
}

/// A form submission interrupted by a step-up.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PendingStepUp {
    /// The form to resume after the step-up.
    pub form: RefusedForm,
    /// Factor kinds that satisfy the step-up.
    pub accepted_kinds: Vec<FactorKind>,
    /// Whether the user has confirmed this form before, when it would have made another change.
    pub has_changed: bool,
    /// Until when the form can be resumed. It is kept for longer, so that it can still be shown as it was filled in.
    pub expires_at: Timestamp,
    /// The factor that the user verified on the step-up page for this form, or `None` if they have not done so yet.
    verified_with: Option<FactorId>,
    /// The nonce that binds the form to its browser. Only its hash is stored, because the nonce is also the encryption
    /// key of a sealed form body.
    #[serde(skip)]
    nonce: String,
    nonce_hash: String,
    /// The name of the note that holds this value.
    note: String,
}

impl PendingStepUp {
    /// Saves a form so that it can be resumed after a step-up, and redirects to the step-up page. The browser's step-up
    /// cookie then refers to this form instead of any earlier form.
    ///
    /// # Errors
    /// Fails if the form is too large to store.
    pub async fn begin(
        visitor: &Visitor,
        form: RefusedForm,
        accepted_kinds: Vec<FactorKind>,
    ) -> Result<Reply, InternalError> {
        let notes = &visitor.site.notes;
        let nonce = visitor.issue_nonce(NonceCookie::STEP_UP);
        if form.is_sealed() && form.can_be_resumed() {
            notes.put_form(&visitor.context, &nonce, &form.body).await?;
        }

        let nonce_hash = hash_nonce(&nonce);
        let has_room = notes.reserve(&visitor.context, NOTE, MAX_FORMS).await?;
        let note = if has_room { own_note(&nonce_hash) } else { NOTE.to_owned() };
        let has_changed =
            use_context().is_some_and(|it: Confirmation| it.changes != form.changes || it.summaries != form.summaries);
        let expires_at = visitor.site.now() + NOTE_LIFETIME;
        let pending =
            Self { form, accepted_kinds, has_changed, expires_at, verified_with: None, nonce, nonce_hash, note };
        pending.save(visitor).await?;
        Ok(Reply::redirect(Page::STEP_UP))
    }

    /// Loads the form that is waiting for a step-up. If the request was submitted from a step-up page, this is the form
    /// that was [shown](Self::mark_as_shown) on that page. Otherwise it is the form that this browser submitted last.
    /// Returns `None` if that form is no longer waiting.
    ///
    /// # Errors
    /// Fails if the stored form is unreadable.
    pub async fn load(visitor: &Visitor) -> Result<Option<Self>, InternalError> {
        let nonce = shown_nonce().or_else(|| NonceCookie::STEP_UP.read(visitor.site.is_https()));
        let Some(nonce) = nonce else { return Ok(None) };

        let nonce_hash = hash_nonce(&nonce);
        for note in [own_note(&nonce_hash), NOTE.to_owned()] {
            let found = visitor.site.backend.get(&key(visitor, &note)).await?;
            if let Some(pending) = found.filter(|pending| pending.nonce_hash == nonce_hash) {
                return Ok(Some(Self { nonce, ..pending }));
            }
        }
        Ok(None)
    }

    /// Makes the step-up page that is being rendered include this form's nonce in a hidden field. The step-up then
    /// authorises exactly the form that the page describes. The nonce in the cookie is not enough for that, because
    /// another tab may replace the cookie.
    pub fn mark_as_shown(&self) {
        provide_context(ShownStepUp(self.nonce.clone()));
    }

    /// Returns whether it is too late to resume the form.
    pub fn has_expired(&self, now: Timestamp) -> bool {
        self.form.can_be_resumed() && now >= self.expires_at
    }

    /// Makes the step-up page include the nonce of a form that is no longer waiting. The nonce is submitted with the
    /// user's code, so Postern can still tell the user that their form has expired, even after a wrong code.
    pub fn mark_as_expired(visitor: &Visitor) {
        if let Some(nonce) = NonceCookie::STEP_UP.read(visitor.site.is_https()) {
            provide_context(ShownStepUp(nonce));
        }
    }

    /// Returns whether this request was submitted from a step-up page that had a waiting form. The form may have
    /// expired since.
    pub fn is_expected() -> bool {
        shown_nonce().is_some()
    }

    /// Returns whether this request comes from a step-up page that described this form in full.
    pub fn was_shown(&self) -> bool {
        self.form.can_be_resumed() && shown_nonce().is_some_and(|nonce| nonce == self.nonce)
    }

    /// Resumes the form after a successful step-up. This records the factor that was verified, and redirects with 307,
    /// so that the browser repeats its request at the form's own path (RFC 9110 §15.4.8).
    ///
    /// The form thus runs in a separate request, after the browser has received its new session id. If the form then
    /// fails, that id is not lost.
    ///
    /// # Errors
    /// Fails if the form exceeds its size limit.
    pub async fn resume(mut self, visitor: &Visitor, verified: FactorId) -> Result<Reply, InternalError> {
        self.verified_with = Some(verified);
        self.expires_at = visitor.site.now() + NOTE_LIFETIME;
        self.save(visitor).await?;
        Ok(Reply::redirect_to(&with_return_address(&self.form.path)).status(StatusCode::TEMPORARY_REDIRECT))
    }

    /// Removes and returns the saved body of the form at `path`, for the request that [resumes](Self::resume) the form.
    /// Also puts the [`Confirmation`] into the Leptos context.
    ///
    /// If several requests try to resume the form at once, only one gets the body. The others get a reply that explains
    /// why the form was not run.
    pub(in crate::ui) async fn take(visitor: &Visitor, path: &str) -> Result<Result<Bytes, Reply>, InternalError> {
        let notes = &visitor.site.notes;
        let conflict = || ErrorPage::AlreadySubmitted.reply(StatusCode::CONFLICT, &visitor.site, path);

        let pending = Self::load(visitor).await?.filter(|pending| pending.form.path == path);
        let Some(pending @ Self { verified_with: Some(factor), .. }) = pending else { return Ok(Err(conflict())) };
        let is_first = notes.reserve(&visitor.context, &own_note(&pending.nonce_hash), 1).await?;
        if !is_first || pending.has_expired(visitor.site.now()) {
            return Ok(Err(conflict()));
        }

        let body = if pending.form.is_sealed() {
            notes.take_form(&visitor.context, &pending.nonce).await?.map(Bytes::from)
        } else {
            pending.form.saved_body()
        };
        pending.delete_note(visitor).await?;

        let RefusedForm { changes, summaries, .. } = pending.form.clone();
        provide_context(Confirmation { factor, changes, summaries, accepted_kinds: pending.accepted_kinds });
        // A session can store only one sealed body. This form's body is missing if a form in another tab has replaced
        // it.
        Ok(body.ok_or_else(|| pending.form.show_again(FlashContent::Done(Outcome::FormExpired))))
    }

    async fn save(&self, visitor: &Visitor) -> Result<(), InternalError> {
        visitor.site.backend.put(&key(visitor, &self.note), self, Some(TOKEN_TTL)).await
    }

    /// Removes the waiting form from the session. Also removes the cookie that refers to the form, so that a later
    /// step-up does not report the form as expired.
    pub async fn delete(&self, visitor: &Visitor) -> Result<(), InternalError> {
        if self.form.is_sealed() {
            // Delete the sealed body by taking it with this form's nonce. That leaves the body alone if it now belongs
            // to another tab's form.
            visitor.site.notes.take_form(&visitor.context, &self.nonce).await?;
        }
        self.delete_note(visitor).await
    }

    async fn delete_note(&self, visitor: &Visitor) -> Result<(), InternalError> {
        let https = visitor.site.is_https();
        if NonceCookie::STEP_UP.read(https).is_some_and(|nonce| nonce == self.nonce) {
            NonceCookie::STEP_UP.remove(&visitor.control, https);
        }
        visitor.site.backend.remove(&key(visitor, &self.note)).await
    }
}

/// Returns the nonce in the body of the current request. It is there only if the request comes from a step-up page that
/// has shown a waiting form.
pub(in crate::ui) fn shown_nonce() -> Option<String> {
    let FormBody(body) = use_context()?;
    parameter(&body, STEP_UP_FIELD).filter(|nonce| is_nonce(nonce))
}

fn key(visitor: &Visitor, note: &str) -> RecordKey<PendingStepUp> {
    waiting_form(visitor.context.session.handle, note)
}

fn own_note(nonce_hash: &str) -> String {
    format!("{NOTE}/{nonce_hash}")
}

fn hash_nonce(nonce: &str) -> String {
    BASE64URL_NOPAD.encode(&Sha256::digest(nonce))
}
