//! What follows a refused form: a flash message for its page, or a step-up after which it can be sent again.

use serde::{Deserialize, Serialize};

use super::context::RequestContext;
use super::flash::{EchoedFields, FlashContent, FlashMessage, FormRefusal, truncate_fields};
use super::form::TOKEN_FIELD;
use super::path::Page;
use postern_core::engine::InternalError;
use postern_core::model::{FactorKind, Refusal};

/// A form that was refused, with the fields that may be shown again.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RefusedForm {
    pub path: String,
    /// Whether it had a submission token.
    pub runs_once: bool,
    /// Whether `echoed_fields` contains all of its fields, so that it can be sent again unchanged.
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
        Self { path: path.to_owned(), runs_once, has_all_fields, page, echoed: echoed_fields }
    }

    /// Returns what was typed in a field, if it may be shown again.
    pub fn echoed(&self, field: &str) -> Option<&str> {
        self.echoed.iter().find(|(name, _)| name == field).map(|(_, text)| text.as_str())
    }
}

/// Handles a refusal and returns the page to go to. If a factor has to be verified first, stores the form until that is
/// done; otherwise tells the form's page why it was refused.
pub(crate) async fn handle_refusal(
    context: &RequestContext,
    form: RefusedForm,
    refusal: FormRefusal,
) -> Result<Page, InternalError> {
    let page = form.page;
    match refusal {
        FormRefusal::Shared(Refusal::StepUp { with }) => {
            let form = RefusedForm { echoed: truncate_fields(form.echoed), ..form };
            context
                .app
                .notes
                .put(&context.visit, STEP_UP_NOTE, &PendingStepUp { form, accepted_kinds: with, is_confirmed: false })
                .await?;
            Ok(Page::StepUp)
        }
        // The session of an account has ended: the next request reports it.
        FormRefusal::Shared(Refusal::NoSession) if context.visit.is_signed_in() => Ok(page),
        // The person signed out in another tab, which began a visitor's session.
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
    /// The kinds of factor that are strong enough.
    pub accepted_kinds: Vec<FactorKind>,
    /// Whether the factor was verified.
    pub is_confirmed: bool,
}
