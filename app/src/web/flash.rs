//! Flash messages: what a form tells the page that follows it. A message says what was done or why it was refused, and
//! can contain what was typed. A form has to name the fields that may be shown again, so that secrets are not.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::clients::ClientRefusal;
use postern_core::model::Refusal;

pub use super::outcome::Outcome;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FlashMessage {
    pub said: FlashContent,
    typed: EchoedFields,
}

/// Names and values of fields that are shown again.
pub type EchoedFields = Vec<(Cow<'static, str>, String)>;

impl FlashMessage {
    pub fn new(said: FlashContent, typed: EchoedFields) -> Self {
        Self { said, typed: shown_again(typed) }
    }

    /// Returns what was typed in a field, if it may be shown again.
    pub fn typed(&self, field: &str) -> Option<&str> {
        self.typed.iter().find(|(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    /// Returns what was chosen in a field that may occur more than once.
    pub fn all_typed(&self, field: &str) -> impl Iterator<Item = &str> {
        self.typed.iter().filter(move |(name, _)| name == field).map(|(_, text)| text.as_str())
    }

    pub fn done(&self) -> Option<Outcome> {
        if let FlashContent::Done(done) = self.said { Some(done) } else { None }
    }

    /// Returns the refusal, if it is one that all products share.
    pub const fn refusal(&self) -> Option<&Refusal> {
        if let FlashContent::Refused(FormRefusal::Shared(refusal)) = &self.said { Some(refusal) } else { None }
    }

    /// Returns the refusal in the form in which pages about clients show it.
    pub fn client_refusal(&self) -> Option<ClientRefusal> {
        match &self.said {
            FlashContent::Done(_) => None,
            FlashContent::Refused(FormRefusal::Shared(refusal)) => Some(refusal.clone().into()),
            FlashContent::Refused(FormRefusal::Client(refusal)) => Some(refusal.clone()),
        }
    }
}

/// The maximum length of a field that is shown again, in characters. The fields of our pages accept no more.
const LONGEST_SHOWN: usize = 254;

/// The maximum number of values that are shown again. Our forms accept no more.
const MOST_SHOWN: usize = 16;

/// Shortens fields to what is shown again, because a form can be sent with more and longer values than its fields
/// accept.
pub(super) fn shown_again(mut typed: EchoedFields) -> EchoedFields {
    typed.truncate(MOST_SHOWN);
    for (_, text) in &mut typed {
        if let Some((end, _)) = text.char_indices().nth(LONGEST_SHOWN) {
            text.truncate(end);
        }
        text.shrink_to_fit();
    }
    typed
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum FlashContent {
    Done(Outcome),
    Refused(FormRefusal),
}

/// A refusal of any product whose forms belong to a session.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum FormRefusal {
    Shared(Refusal),
    Client(ClientRefusal),
}

impl From<Refusal> for FormRefusal {
    fn from(refusal: Refusal) -> Self {
        Self::Shared(refusal)
    }
}

impl From<ClientRefusal> for FormRefusal {
    fn from(refusal: ClientRefusal) -> Self {
        if let ClientRefusal::Shared(refusal) = refusal { Self::Shared(refusal) } else { Self::Client(refusal) }
    }
}

#[cfg(test)]
mod tests {
    use postern_core::model::Timestamp;
    use serde_json::json;

    use super::*;

    #[test]
    fn flash_message_keeps_no_more_than_a_field_shows() {
        let mut typed = vec![("address".into(), "\u{e9}".repeat(60_000)), ("name".into(), "Phone".to_owned())];
        typed.extend(std::iter::repeat_n(("host".into(), "a.example".to_owned()), 500));
        let note = FlashMessage::new(FlashContent::Refused(Refusal::Missing.into()), typed);
        assert_eq!(note.typed("address"), Some("\u{e9}".repeat(254).as_str()));
        assert_eq!((note.typed("name"), note.all_typed("host").count()), (Some("Phone"), 14));
    }

    #[test]
    fn refusal_is_stored_by_its_name_alone_whichever_product_it_is_of() {
        let until = Timestamp::from_secs(20);
        for (refusal, stored) in [
            (ClientRefusal::NoApiKey, json!({ "Refused": "NoApiKey" })),
            (
                ClientRefusal::TooManyRefusals { until },
                json!({ "Refused": { "TooManyRefusals": { "until": 20_000 } } }),
            ),
            (Refusal::Missing.into(), json!({ "Refused": "Missing" })),
            (Refusal::Throttled { until }.into(), json!({ "Refused": { "Throttled": { "until": 20_000 } } })),
        ] {
            let note = FlashMessage::new(FlashContent::Refused(refusal.clone().into()), EchoedFields::new());
            assert_eq!(serde_json::to_value(&note.said).expect("JSON"), stored);
            let bytes = rmp_serde::to_vec_named(&note).expect("a record");
            let read: FlashMessage = rmp_serde::from_slice(&bytes).expect("a message");
            assert_eq!(read.client_refusal(), Some(refusal));
        }
    }
}
