//! Handles rejected form submissions by setting a flash message or redirecting to step-up.

use serde::{Deserialize, Serialize};

use super::context::RequestContext;
use super::flash::{EchoedFields, FlashContent, FlashMessage, FormRefusal, truncate_fields};
use super::form::TOKEN_FIELD;
use super::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::{FactorKind, Refusal};

/// A rejected form submission, with the fields that are safe to echo.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RefusedForm {
    pub path: String,
    /// Whether the form carried an idempotency token.
    pub has_submission_token: bool,
    /// Whether `echoed` holds every submitted field, so that the form can be resubmitted unchanged.
    pub has_all_fields: bool,
    pub page: Page,
    pub echoed: EchoedFields,
}

impl RefusedForm {
    /// Takes the `echoed` fields from the body of a form. A missing field is echoed as empty.
    pub(super) fn new(path: &str, page: Page, body: &[u8], echoed: &[&'static str]) -> Self {
        let fields = || url::form_urlencoded::parse(body);
        let mut echoed_fields = EchoedFields::new();
        for &name in echoed {
            let mut values = fields().filter(|(field, _)| field == name).map(|(_, value)| value.into_owned());
            echoed_fields.push((name.into(), values.next().unwrap_or_default()));
            echoed_fields.extend(values.map(|value| (name.into(), value)));
        }
        let runs_once = fields().any(|(name, _)| name == TOKEN_FIELD);
        let has_all_fields = fields().all(|(name, _)| name == TOKEN_FIELD || echoed.contains(&&*name));
        Self { path: path.to_owned(), has_submission_token: runs_once, has_all_fields, page, echoed: echoed_fields }
    }

    /// Returns a field's submitted value, for repopulating the form.
    pub fn echoed(&self, field: &str) -> Option<&str> {
        self.echoed.iter().find(|(name, _)| name == field).map(|(_, text)| text.as_str())
    }
}

/// Returns the redirect target for a rejected form. Saves the form if step-up is required; otherwise sets an error
/// flash message.
pub(crate) async fn handle_refusal(
    context: &RequestContext,
    form: RefusedForm,
    refusal: FormRefusal,
) -> Result<Page, InternalError> {
    let page = form.page;
    match refusal {
        FormRefusal::Shared(Refusal::StepUp { with }) => {
            let echoed = truncate_fields(form.echoed.clone());
            // A form that was cut short is shown again instead of being resubmitted.
            let form = RefusedForm { has_all_fields: form.has_all_fields && echoed == form.echoed, echoed, ..form };
            context
                .app
                .notes
                .put(&context.visit, STEP_UP_NOTE, &PendingStepUp { form, accepted_kinds: with, is_confirmed: false })
                .await?;
            Ok(Page::StepUp)
        }
        // The signed-in session has ended; the next request shows the signed-out page.
        FormRefusal::Shared(Refusal::NoSession) if context.visit.is_signed_in() => Ok(page),
        // The user signed out in another tab, so this session is now anonymous.
        FormRefusal::Shared(Refusal::NoSession) => {
            let flash = FlashMessage::from(Refusal::NoSession);
            context.set_flash(Page::SignIn, &flash).await?;
            Ok(Page::SignIn)
        }
        refusal => {
            let mut flash = FlashMessage::new(FlashContent::Refused(refusal), form.echoed);
            flash.form = Some(form.path);
            context.set_flash(page, &flash).await?;
            Ok(page)
        }
    }
}

/// The key of the session note that stores the form interrupted by a step-up.
pub const STEP_UP_NOTE: &str = "/step-up";

/// A form submission interrupted by a step-up.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PendingStepUp {
    pub form: RefusedForm,
    /// Factor kinds that satisfy the step-up.
    pub accepted_kinds: Vec<FactorKind>,
    /// Whether the step-up has been completed.
    pub is_confirmed: bool,
}
