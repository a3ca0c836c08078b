//! Flash messages carry the outcome of a form to the next page, optionally with the submitted values. They never
//! include a field of the type [`SecretText`](super::SecretText).
//!
//! Variants are stored by name, and a message that cannot be read is dropped. These types can therefore change without
//! a store migration, as long as no existing name is given a new meaning.

use std::borrow::Cow;
use std::sync::Arc;

use leptos::prelude::with_context;
use parking_lot::Mutex;
use postern_core::model::{Refusal, RequestField, Timestamp};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::RefusedForm;
use super::components::NoteView;
use super::path::Page;
use super::refusals::{Wording, describe};

/// The result of a successful form submission, shown as a flash message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Another code was sent.
    CodeResent,
    /// The network is over its rate limit, so the code was sent only if the address has an account or an invitation.
    CodeSentIfKnown,
    /// The user wants to enter a different address, so the page shows that field again.
    AnotherAddress,
    /// An email code was accepted.
    AddressVerified,
    /// A pending enrolment was completed.
    FactorConfirmed,
    /// The code of an enrolled factor was accepted.
    FactorVerified,
    /// The code matched an existing authenticator app rather than the one being enrolled.
    OtherAppVerified,
    /// An HOTP token was resynchronised.
    FactorResynced,
    /// A passkey was registered.
    KeyAdded,
    /// A passkey's assertion was accepted.
    KeyVerified,
    /// A factor has a new name.
    Renamed,
    /// A factor was removed.
    Removed,
    /// The step-up succeeded, and there was no interrupted form to resume.
    SteppedUp,
    /// The step-up succeeded, but the user must submit the interrupted form again. It could not be saved in full, for
    /// example because it had a file or a secret.
    SubmitAgain,
    /// The form that waited for a step-up has expired, or was cancelled in another tab.
    FormExpired,
    /// The user signed out.
    SignedOut,
    /// The user tried to sign in while already signed in.
    AlreadySignedIn,
    /// The user has a new account.
    AccountCreated,
    /// The owner deleted the account.
    AccountDeleted,
    /// A recovery code was used to sign in.
    RecoveryUsed,
    /// A factor was added. The flash message carries its name.
    FactorAdded,
    /// A change of address was undone.
    AddressRestored,
    /// New recovery codes were saved and have replaced the previous ones.
    CodesRenewed,
}

impl Outcome {
    /// Returns whether this outcome only tells the page what to show next, such as the address field. The other
    /// outcomes report a success.
    const fn is_page_state(self) -> bool {
        matches!(self, Self::AnotherAddress | Self::CodeSentIfKnown | Self::OtherAppVerified)
    }
}

/// A response extension that says where a redirect leads, and which message to store for that page.
#[derive(Clone)]
pub(super) struct NextPage {
    pub page: Page,
    pub flash: Option<FlashMessage>,
}

/// A response extension that asks the form's route to add the submitted values to the flash message.
#[derive(Clone)]
pub(super) struct FormAgain;

/// The message that a form leaves for the page to which it redirects.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FlashMessage {
    /// The success or refusal to show.
    pub content: FlashContent,
    echoed: EchoedFields,
    /// The path of the form that was rejected.
    pub form: Option<String>,
    /// If set, only the browser with this nonce sees the message.
    pub(super) nonce: Option<String>,
}

/// The Leptos context that holds the flash message of the page that is being rendered, for its fields and its frame.
#[derive(Clone, Default)]
pub(super) struct ShownMessage(Arc<Mutex<Option<Arc<FlashMessage>>>>);

impl ShownMessage {
    /// Returns the page's message, or `None` if it has not been read yet.
    pub fn get() -> Option<Arc<FlashMessage>> {
        with_context(|Self(message)| message.lock().clone())?
    }
}

/// Field names and values used to repopulate a form.
pub type EchoedFields = Vec<(Cow<'static, str>, String)>;

impl FlashMessage {
    /// Creates a message. Values in `echoed` that are too long are truncated.
    pub fn new(content: FlashContent, echoed: EchoedFields) -> Self {
        Self { content, echoed: truncate_fields(echoed), form: None, nonce: None }
    }

    /// Creates a success message with a feature-specific payload. Read it with [`get`](Self::get).
    pub fn custom(outcome: &impl Serialize) -> Self {
        Self::new(FlashContent::Custom(to_json(outcome)), Vec::new())
    }

    /// Creates a message that only marks the named fields as invalid, for a page that explains the error itself.
    pub fn blaming(fields: &[&str]) -> Self {
        let fields = fields.iter().map(|name| (*name).to_owned()).collect();
        Self::new(FlashContent::Refused(FormRefusal::Feature { json: String::new(), fields }), Vec::new())
    }

    /// Makes this the message of the page that is being rendered. That happens by itself for a message that a form has
    /// left for the page.
    pub fn show(self) {
        with_context(|ShownMessage(message)| *message.lock() = Some(Arc::new(self)));
    }

    /// Returns the message of the page that is being rendered, which may be empty.
    pub fn shown() -> Arc<Self> {
        ShownMessage::get().unwrap_or_default()
    }

    /// Returns whether no form has left anything for the page.
    pub const fn is_empty(&self) -> bool {
        matches!(self.content, FlashContent::Empty) && self.echoed.is_empty() && self.form.is_none()
    }

    /// Returns whether the error is about the field `name`. Among several fields of that name, an error can single one
    /// out as `name[position]`.
    pub(super) fn blames(&self, name: &str, position: usize) -> bool {
        let FlashContent::Refused(refusal) = &self.content else { return false };
        match refusal {
            FormRefusal::Shared(refusal) => fields_of(refusal).contains(&name),
            FormRefusal::Feature { fields, .. } => {
                fields.iter().any(|field| field == name || *field == format!("{name}[{position}]"))
            }
        }
    }

    pub(super) const fn reports_missing_value(&self) -> bool {
        matches!(self.refusal(), Some(Refusal::Missing))
    }

    /// Returns whether the message is about another person or thing than the page with this `query` string. That can
    /// happen because a message is stored for a page's path alone.
    pub(super) fn is_about_another_object(&self, query: &str) -> bool {
        let mut parameters = url::form_urlencoded::parse(query.as_bytes());
        parameters.any(|(name, value)| self.echoed(&name).is_some_and(|own| !own.is_empty() && own != value))
    }

    /// Adds a named value to the message. The next page reads it with [`echoed`](Self::echoed).
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.echoed.push((name.into(), value.into()));
        Self { echoed: truncate_fields(self.echoed), ..self }
    }

    /// Adds the values of `form`, except those for which the message has its own.
    pub(super) fn add_form(&mut self, form: RefusedForm) {
        let submitted: Vec<_> = form.echoed.into_iter().filter(|(name, _)| self.echoed(name).is_none()).collect();
        self.echoed = truncate_fields([submitted, std::mem::take(&mut self.echoed)].concat());
        self.form = Some(form.path);
    }

    /// Returns whether the message reports a success, which is shown only once.
    pub(super) const fn is_success(&self) -> bool {
        match self.content {
            FlashContent::Done(outcome) => !outcome.is_page_state(),
            FlashContent::Custom(_) => true,
            FlashContent::Empty | FlashContent::Refused(_) => false,
        }
    }

    /// If this message carries the values of a form that a step-up interrupted, returns a copy with only those values.
    /// The copy shows no success or error.
    pub(super) fn form_values(&self) -> Option<Self> {
        (self.form.is_some() && self.has_values()).then(|| Self { content: FlashContent::Empty, ..self.clone() })
    }

    /// Returns whether the message carries values for the page.
    pub(super) fn has_values(&self) -> bool {
        !self.echoed.is_empty()
    }

    /// Returns whether this error came from the form at `path`.
    pub fn is_from(&self, path: &str) -> bool {
        self.form.as_deref() == Some(path)
    }

    /// Deserialises the feature-specific payload, if it is a `T`.
    pub fn get<T: DeserializeOwned>(&self) -> Option<T> {
        let FlashContent::Custom(json) = &self.content else { return None };
        serde_json::from_str(json).ok()
    }

    /// Returns a field's submitted value, for repopulating the form.
    pub fn echoed(&self, field: &str) -> Option<&str> {
        self.echoed_values(field).next()
    }

    /// Returns all submitted values of a multi-valued field.
    pub fn echoed_values(&self, field: &str) -> impl Iterator<Item = &str> {
        self.echoed.iter().filter(move |(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    /// Returns the successful outcome that the message reports. Returns `None` for an error, and for a feature's own
    /// type of success, which `get` reads.
    pub fn outcome(&self) -> Option<Outcome> {
        if let FlashContent::Done(outcome) = self.content { Some(outcome) } else { None }
    }

    /// Returns the error that the message reports, if it is one of the shared `Refusal`s. Use `refusal_as` for a
    /// feature's own type of error.
    pub const fn refusal(&self) -> Option<&Refusal> {
        if let FlashContent::Refused(FormRefusal::Shared(refusal)) = &self.content { Some(refusal) } else { None }
    }

    /// Returns the banner that says why a form has not taken effect: one of the shared `Refusal`s, or a step-up that
    /// could not finish it.
    pub fn note(&self, now: Timestamp, wording: &dyn Wording) -> Option<NoteView> {
        match self.outcome() {
            Some(Outcome::SubmitAgain) => Some(NoteView::wait(message!("step-up-submit-again"))),
            Some(Outcome::FormExpired) => Some(NoteView::refused(message!("step-up-expired"))),
            _ => self.refusal().map(|refusal| describe(refusal, now, wording)),
        }
    }

    /// Returns the error, converted to the feature's error type `R`.
    pub fn refusal_as<R: From<Refusal> + DeserializeOwned>(&self) -> Option<R> {
        if let FlashContent::Refused(refusal) = &self.content { refusal.decode() } else { None }
    }
}

impl From<Outcome> for FlashMessage {
    fn from(outcome: Outcome) -> Self {
        Self::new(FlashContent::Done(outcome), Vec::new())
    }
}

impl<R: FlashRefusal> From<R> for FlashMessage {
    fn from(refusal: R) -> Self {
        Self::new(FlashContent::Refused(refusal.into()), Vec::new())
    }
}

/// A submitted value of up to this many characters is always kept in full when a refused form is filled in again. This
/// matches the usual `maxlength` of inputs.
const MAX_ECHO_LEN: usize = 254;

/// The byte budget for values that are longer than `MAX_ECHO_LEN`, such as lists and URLs. A long value is kept in full
/// only if it and all values before it fit into this budget. The largest form has 22 URIs of 512 bytes.
const MAX_LONG_BYTES: usize = 13 * 1024;

/// The maximum number of submitted values that are kept for filling in a refused form again. The largest form has two
/// values for each of 50 groups.
const MAX_ECHOED_VALUES: usize = 128;

/// Once the values that are kept from a refused form take this many bytes, further values are dropped. They must
/// fit into one session note.
const MAX_ECHOED_BYTES: usize = 15 * 1024;

/// Limits the number and length of the values that are kept for filling in a refused form again. The `maxlength` in the
/// HTML is not enough, because clients can ignore it.
pub fn truncate_fields(fields: EchoedFields) -> EchoedFields {
    let mut echoed = EchoedFields::new();
    for (name, mut text) in fields {
        if is_full(&echoed) {
            break;
        }

        if let Some((end, _)) = text.char_indices().nth(MAX_ECHO_LEN)
            && total_bytes(&echoed) + text.len() > MAX_LONG_BYTES
        {
            text.truncate(end);
        }
        text.shrink_to_fit();
        echoed.push((name, text));
    }
    echoed
}

/// Returns whether [`truncate_fields`] would drop a further value.
pub(super) fn is_full(echoed: &EchoedFields) -> bool {
    echoed.len() >= MAX_ECHOED_VALUES || total_bytes(echoed) >= MAX_ECHOED_BYTES
}

fn total_bytes(echoed: &EchoedFields) -> usize {
    echoed.iter().map(|(_, text)| text.len()).sum()
}

/// The result of a form. It is stored as data, and the page that shows it turns it into translated text.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub enum FlashContent {
    /// There is nothing to report.
    #[default]
    Empty,
    /// A success of a kind that is common to several features.
    Done(Outcome),
    /// A feature-specific success, as JSON.
    Custom(String),
    /// The form was rejected.
    Refused(FormRefusal),
}

/// The reason a form submission was rejected.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum FormRefusal {
    /// A refusal that several features share.
    Shared(Refusal),
    /// A feature-specific error.
    Feature {
        /// The error, as JSON.
        json: String,
        /// The names of the fields that it is about.
        fields: Vec<String>,
    },
}

impl FormRefusal {
    /// Returns the refusal as the feature's type `R`, or `None` if it belongs to another feature.
    pub fn decode<R: From<Refusal> + DeserializeOwned>(&self) -> Option<R> {
        match self {
            Self::Shared(refusal) => Some(refusal.clone().into()),
            Self::Feature { json, .. } => serde_json::from_str(json).ok(),
        }
    }
}

/// An error that can be stored in a flash message.
pub trait FlashRefusal: Serialize {
    /// Returns the wrapped common [`Refusal`], if any.
    fn shared(&self) -> Option<&Refusal>;

    /// Returns the names of the form fields that the error is about. A form may have only some of them.
    fn fields(&self) -> Vec<String> {
        Vec::new()
    }
}

impl FlashRefusal for Refusal {
    fn shared(&self) -> Option<&Refusal> {
        Some(self)
    }
}

impl<R: FlashRefusal> From<R> for FormRefusal {
    fn from(refusal: R) -> Self {
        let feature = || Self::Feature { json: to_json(&refusal), fields: refusal.fields() };
        refusal.shared().cloned().map_or_else(feature, Self::Shared)
    }
}

/// Returns the names that forms have for the fields that `refusal` is about.
fn fields_of(refusal: &Refusal) -> Vec<&'static str> {
    match refusal {
        Refusal::NotACode | Refusal::Wrong { .. } | Refusal::Replayed { .. } => {
            vec!["code", "next_code", "access_code"]
        }
        Refusal::NotAnAddress(_)
        | Refusal::NotConfirmed
        | Refusal::AddressOfAccount
        | Refusal::AddressTaken
        | Refusal::AddressReplaced { .. }
        | Refusal::AddressReserved
        | Refusal::AddressNotReserved
        | Refusal::SignUpClosed => vec!["address"],
        Refusal::BadSetting(RequestField::Name | RequestField::DisplayName) => vec!["name", "display_name"],
        Refusal::BadSetting(RequestField::Interval) => vec!["period"],
        Refusal::BadSetting(RequestField::InitialCount) => vec!["counter"],
        Refusal::BadSetting(RequestField::ResyncThreshold) => vec!["look_ahead"],
        Refusal::BadSetting(field) => vec![field.name()],
        _ => Vec::new(),
    }
}

fn to_json(value: &impl Serialize) -> String {
    // Serialising these plain enums cannot fail.
    serde_json::to_string(value).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn echoed_fields_are_limited_in_length_and_count() {
        let mut echoed = vec![("address".into(), "\u{e9}".repeat(60_000)), ("name".into(), "Phone".to_owned())];
        echoed.extend(std::iter::repeat_n(("host".into(), "a.example".to_owned()), 500));
        let note = FlashMessage::new(FlashContent::Refused(Refusal::Missing.into()), echoed);
        assert_eq!(note.echoed("address"), Some("\u{e9}".repeat(254).as_str()));
        assert_eq!((note.echoed("name"), note.echoed_values("host").count()), (Some("Phone"), 126));
    }

    #[test]
    fn echoed_fields_are_limited_in_total_size() {
        let echoed = truncate_fields(vec![("group".into(), "🔑".repeat(254)); 128]);
        assert_eq!(echoed.len(), 16);
        assert!(is_full(&echoed));
    }

    #[test]
    fn success_after_step_up_leaves_values_of_interrupted_form() {
        let added = FlashMessage::from(Outcome::FactorAdded).with("name", "Phone");
        assert!(added.is_success() && added.form_values().is_none());
        let stepped_up = FlashMessage::from(Outcome::SubmitAgain).with("name", "Phone");
        let stepped_up = FlashMessage { form: Some("/forms/rename".to_owned()), ..stepped_up };
        let values = stepped_up.form_values().expect("the form's values");
        assert_eq!((values.outcome(), values.echoed("name"), values.is_success()), (None, Some("Phone"), false));
    }

    #[test]
    fn long_fields_are_echoed_in_full_within_a_shared_budget() {
        let echoed_lengths = |lengths: [usize; 3]| {
            let fields = lengths.map(|len| ("list".into(), "a".repeat(len)));
            truncate_fields(fields.into()).iter().map(|(_, text)| text.len()).collect::<Vec<_>>()
        };
        assert_eq!(echoed_lengths([10_000, 3312, 300]), [10_000, 3312, 254]);
        assert_eq!(echoed_lengths([13_313, 13_058, 100]), [254, 13_058, 100]);
    }
}
