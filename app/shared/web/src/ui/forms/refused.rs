//! What is kept of a refused form, and how the browser gets back to it.

use axum::body::Bytes;
use postern_core::engine::InternalError;
use postern_core::model::{Language, Refusal};
use postern_identity::i18n;
use serde::{Deserialize, Serialize};
use url::form_urlencoded;

use crate::ui::components::TOKEN_FIELD;
use crate::ui::flash::{EchoedFields, FlashContent, FlashMessage, FormRefusal, is_full, truncate_fields};
use crate::ui::path::Page;
use crate::ui::{ActionSummary, Reply, Visitor};

/// A form submission that was rejected. It keeps the values that are safe to show again, so that the form can be filled
/// in again or resumed after a step-up.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RefusedForm {
    /// The path to which the form was posted.
    pub path: String,
    /// Whether `echoed` holds every submitted field in full, so that the form can be resumed.
    pub has_all_fields: bool,
    /// The page that shows the form.
    pub page: Page,
    /// The query string that makes `page` show the object that the form was about, such as `id=…`. Empty if the page
    /// needs none.
    pub query: String,
    /// The submitted values with which the form is filled in again.
    pub echoed: EchoedFields,
    /// What the form does, in each language that the step-up page can be switched to. Without a summary, the user is
    /// sent back to `page` after the step-up, and the form is not resumed.
    pub summaries: Vec<(Language, ActionSummary)>,
    /// The [digests](postern_identity::audit::Trial::digests) of the changes that the summary describes, if the form
    /// was run as a trial.
    pub changes: Vec<String>,
    /// The body as it was submitted, including its secrets.
    #[serde(skip)]
    pub body: Bytes,
}

impl RefusedForm {
    /// Records a refused form. `saved` is the URL-encoded `body` without its secrets.
    ///
    /// The fields `id` and `tab`, if the form has them, become the query string for `page`. They say which object the
    /// page shows, and on which tab the form is.
    pub(in crate::ui) fn new(path: &str, page: Page, body: &Bytes, saved: &str) -> Self {
        let saved = form_urlencoded::parse(saved.as_bytes()).into_owned();
        let submitted: EchoedFields = saved.map(|(name, value)| (name.into(), value)).collect();

        let truncated = truncate_fields(submitted.clone());
        let place = truncated.iter().filter(|(name, value)| (name == "id" || name == "tab") && !value.is_empty());
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(place).finish();

        let is_saved = |name: &str| name == TOKEN_FIELD || truncated.iter().any(|(saved, _)| saved == name);
        let has_only_echoed_fields = form_urlencoded::parse(body).all(|(name, _)| is_saved(&name));
        Self {
            path: path.to_owned(),
            has_all_fields: has_only_echoed_fields && truncated == submitted,
            page,
            query,
            echoed: truncated,
            summaries: Vec::new(),
            changes: Vec::new(),
            body: body.clone(),
        }
    }

    /// Creates a placeholder form for a step-up that is needed to view a page, and not to submit a form. `query` is the
    /// page's query string.
    pub fn for_page(page: Page, query: &str) -> Self {
        Self { has_all_fields: false, query: query.to_owned(), ..Self::new(page.path(), page, &Bytes::new(), "") }
    }

    /// Sets what the step-up page says. `summarize` is called once for each language.
    #[must_use]
    pub fn with_summary(self, summarize: impl Fn() -> ActionSummary) -> Self {
        let summaries = Language::ALL.map(|language| (language, i18n::with_language(language, &summarize)));
        Self { summaries: summaries.into(), ..self }
    }

    /// Returns the summary in the current language, if it exists in that language.
    pub fn summary(&self) -> Option<&ActionSummary> {
        let own = self.summaries.iter().find(|(language, _)| *language == i18n::current());
        own.or(self.summaries.first()).map(|(_, summary)| summary)
    }

    /// Redirects to the form's page, which shows `content` and the form as it was filled in.
    pub fn show_again(self, content: FlashContent) -> Reply {
        let mut flash = FlashMessage::new(content, self.echoed);
        flash.form = Some(self.path);
        Reply::flash(flash, self.page).with_query(&self.query)
    }

    /// Redirects to the page that explains `refusal`, which is usually the form's own page.
    pub(super) async fn explain(self, visitor: &Visitor, refusal: FormRefusal) -> Result<Reply, InternalError> {
        let reply = match refusal {
            // The signed-in session has ended; the next request shows the signed-out page.
            FormRefusal::Shared(Refusal::NoSession) if visitor.context.is_signed_in() => {
                Reply::redirect(self.page).with_query(&self.query)
            }
            // The user signed out in another tab, so this session is now anonymous.
            FormRefusal::Shared(Refusal::NoSession) => Reply::flash(Refusal::NoSession, Page::SIGN_IN),
            refusal => self.show_again(FlashContent::Refused(refusal)),
        };
        reply.store_flash(visitor).await
    }

    /// Returns whether this is a [placeholder for a page](Self::for_page) rather than a real form.
    pub fn is_page(&self) -> bool {
        self.path == self.page.path()
    }

    /// Returns a field's submitted value, for repopulating the form.
    pub fn echoed(&self, field: &str) -> Option<&str> {
        self.echoed.iter().find(|(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    /// Returns whether the form is *sealed*: `echoed` lacks some of its fields, so a step-up stores the whole body
    /// separately, encrypted with a key that only the browser has.
    ///
    /// Only the console's forms are sealed. Most of them need a passkey confirmation every time, so a form with a file
    /// or a long list could never succeed if it had to be filled in again after each step-up.
    pub(in crate::ui) fn is_sealed(&self) -> bool {
        !self.has_all_fields && self.page.is_admin() && !self.is_page()
    }

    /// Returns whether the form can run automatically after a step-up. For that, all its values must have been saved,
    /// and it must have a summary that the step-up page can show.
    pub fn can_be_resumed(&self) -> bool {
        (self.has_all_fields || self.is_sealed()) && !self.summaries.is_empty()
    }

    /// Returns the body with which the form would be resumed. Returns `None` if some of its values may have been
    /// dropped, because `echoed` has reached its size limit.
    pub(in crate::ui) fn saved_body(&self) -> Option<Bytes> {
        if self.is_sealed() {
            return Some(self.body.clone());
        }
        let encode = || form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.echoed).finish().into();
        (self.has_all_fields || !is_full(&self.echoed)).then(encode)
    }
}
