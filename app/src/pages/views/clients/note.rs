//! The messages for refusals on pages about API keys.
#![warn(clippy::wildcard_enum_match_arm)]

use crate::clients::ClientRefusal;
use crate::i18n::{Message, Pause};
use crate::pages::parts::NoteView;
use crate::web::refusals::{Wording, describe};
use postern_core::model::{Refusal, Timestamp};

/// The fields of the form that was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typed {
    /// An API key.
    Key,
    /// An API key and its secret.
    Pair,
    /// Two such pairs. The message does not reveal which of them is wrong.
    Pairs,
}

impl Wording for Typed {
    fn missing(&self) -> Message {
        if *self == Self::Key { message!("clients-no-key-typed") } else { message!("clients-fields-missing") }
    }
}

/// Returns the message for a refusal.
pub fn refused(refusal: &ClientRefusal, typed: Typed, now: Timestamp) -> NoteView {
    match refusal {
        ClientRefusal::NoClient if typed == Typed::Pairs => NoteView::refused(message!("clients-wrong-pairs")),
        ClientRefusal::NoClient => NoteView::refused(message!("clients-wrong-pair")),
        ClientRefusal::NoApiKey => NoteView::refused(message!("clients-no-such-key")),
        ClientRefusal::AlreadyActivated => NoteView::refused(message!("clients-already-activated")),
        ClientRefusal::SecretReplaced => NoteView::refused(message!("clients-secret-replaced")),
        ClientRefusal::NotTheGateway => NoteView::refused(message!("clients-not-issued-here")),
        ClientRefusal::TooManyApiKeys => NoteView::refused(message!("clients-too-many-keys")),
        ClientRefusal::RotatedElsewhere => NoteView::refused(message!("clients-rotated-elsewhere")),
        ClientRefusal::RotationUnfinished => NoteView::refused(message!("clients-rotation-unfinished")),
        ClientRefusal::AddressHasAccount => NoteView::wait(message!("clients-owned-by-account")),
        ClientRefusal::AddressNotProved => NoteView::wait(message!("clients-not-verified")),
        ClientRefusal::TooManyRefusals { until } => NoteView::wait(Pause {
            title: t!("clients-too-many-refusals-title"),
            text: countdown!("clients-too-many-refusals"),
            secs: now.secs_until(*until),
        }),
        ClientRefusal::Shared(Refusal::SendTooSoon { until }) => {
            let secs = now.secs_until(*until);
            NoteView::wait(Pause {
                title: t!("clients-sent-too-soon-title"),
                text: countdown!("clients-sent-too-soon"),
                secs,
            })
        }
        ClientRefusal::Shared(refusal) => describe(refusal, now, &typed),
    }
}

/// Returns whether the user has to correct the fields of the form.
pub const fn concerns_fields(refusal: &ClientRefusal) -> bool {
    matches!(
        refusal,
        ClientRefusal::NoClient
            | ClientRefusal::NoApiKey
            | ClientRefusal::AlreadyActivated
            | ClientRefusal::Shared(Refusal::Missing)
    )
}
