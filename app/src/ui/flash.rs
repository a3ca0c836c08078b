//! Flash messages carry the outcome of a form to the next page, optionally with submitted values. Only fields that the
//! form lists are echoed, which keeps secrets out.

use std::borrow::Cow;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use postern_core::model::Refusal;

/// The outcome of a form. Stored until the next page is rendered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    CodeResent,
    AnotherAddress,
    AddressVerified,
    /// The first correct answer confirmed an enrolment.
    FactorConfirmed,
    FactorVerified,
    /// A code was right, but it was not that of the authenticator app that is being added.
    OtherAppVerified,
    /// Two codes resynchronized a hardware token.
    FactorResynced,
    KeyAdded,
    KeyVerified,
    Renamed,
    Removed,
    Scanned,
    /// The step-up succeeded, so that the form can be sent again.
    SteppedUp,
    SignedOut,
    /// A sign-in was begun in a browser that is signed in.
    AlreadySignedIn,
    AccountCreated,
    AccountDeleted,
    /// A recovery code was used to sign in.
    RecoveryUsed,
    /// The message also contains the name of the factor.
    FactorAdded,
    AddressRestored,
    /// New recovery codes were saved and have replaced the previous ones.
    CodesRenewed,
}

impl Outcome {
    /// Returns whether the form has marked a factor as passed.
    pub const fn is_verification(self) -> bool {
        matches!(self, Self::AddressVerified | Self::FactorConfirmed | Self::KeyVerified)
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FlashMessage {
    pub content: FlashContent,
    echoed: EchoedFields,
    /// The path of the form that was refused.
    pub(crate) form: Option<String>,
}

/// Names and values of fields that are shown again.
pub type EchoedFields = Vec<(Cow<'static, str>, String)>;

impl FlashMessage {
    pub fn new(content: FlashContent, echoed: EchoedFields) -> Self {
        Self { content, echoed: truncate_fields(echoed), form: None }
    }

    /// Returns a message with a feature's own outcome, which [`get`](Self::get) reads.
    pub fn custom(outcome: &impl Serialize) -> Self {
        Self::new(FlashContent::Custom(to_json(outcome)), Vec::new())
    }

    /// Adds a value, which [`echoed`](Self::echoed) reads.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.echoed.push((name.into(), value.into()));
        Self { echoed: truncate_fields(self.echoed), ..self }
    }

    /// Returns whether this is the refusal of the form with this path.
    pub fn is_from(&self, path: &str) -> bool {
        self.form.as_deref() == Some(path)
    }

    /// Returns a feature's own outcome, if it is a `T`.
    pub fn get<T: DeserializeOwned>(&self) -> Option<T> {
        if let FlashContent::Custom(json) = &self.content { serde_json::from_str(json).ok() } else { None }
    }

    /// Returns what was typed in a field, if it may be shown again.
    pub fn echoed(&self, field: &str) -> Option<&str> {
        self.echoed.iter().find(|(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    /// Returns what was chosen in a field that may occur more than once.
    pub fn echoed_values(&self, field: &str) -> impl Iterator<Item = &str> {
        self.echoed.iter().filter(move |(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    pub fn outcome(&self) -> Option<Outcome> {
        if let FlashContent::Done(outcome) = self.content { Some(outcome) } else { None }
    }

    /// Returns the refusal, if it is one that all products share.
    pub const fn refusal(&self) -> Option<&Refusal> {
        if let FlashContent::Refused(FormRefusal::Shared(refusal)) = &self.content { Some(refusal) } else { None }
    }

    /// Returns a shared refusal or a feature's own, as the feature's type.
    pub fn refusal_as<R: From<Refusal> + DeserializeOwned>(&self) -> Option<R> {
        match &self.content {
            FlashContent::Refused(FormRefusal::Feature(json)) => serde_json::from_str(json).ok(),
            _ => self.refusal().cloned().map(R::from),
        }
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

/// The maximum length of a field that is shown again, in characters. The fields of our pages accept no more.
const MAX_ECHO_LEN: usize = 254;

/// The maximum number of values that are shown again. Our forms accept no more.
const MAX_ECHOED_VALUES: usize = 16;

/// Shortens fields to what is shown again, because a form can be sent with more and longer values than its fields
/// accept.
pub(super) fn truncate_fields(mut echoed: EchoedFields) -> EchoedFields {
    echoed.truncate(MAX_ECHOED_VALUES);
    for (_, text) in &mut echoed {
        if let Some((end, _)) = text.char_indices().nth(MAX_ECHO_LEN) {
            text.truncate(end);
        }
        text.shrink_to_fit();
    }
    echoed
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub enum FlashContent {
    #[default]
    Empty,
    Done(Outcome),
    /// A feature's own outcome, as JSON.
    Custom(String),
    Refused(FormRefusal),
}

/// The refusal of a form.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum FormRefusal {
    Shared(Refusal),
    /// A feature's own refusal, as JSON.
    Feature(String),
}

/// A refusal that a flash message can carry.
pub trait FlashRefusal: Serialize {
    /// Returns the shared refusal that this one wraps, if any.
    fn shared(&self) -> Option<&Refusal>;
}

impl FlashRefusal for Refusal {
    fn shared(&self) -> Option<&Refusal> {
        Some(self)
    }
}

impl<R: FlashRefusal> From<R> for FormRefusal {
    fn from(refusal: R) -> Self {
        refusal.shared().cloned().map_or_else(|| Self::Feature(to_json(&refusal)), Self::Shared)
    }
}

fn to_json(value: &impl Serialize) -> String {
    // Enums of strings and numbers always encode.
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
        assert_eq!((note.echoed("name"), note.echoed_values("host").count()), (Some("Phone"), 14));
    }
}
