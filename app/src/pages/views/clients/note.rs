//! The messages for refusals on pages about API keys.
#![warn(clippy::wildcard_enum_match_arm)]

use crate::clients::ClientRefusal;
use crate::pages::parts::NoteView;
use crate::words::clients::words;
use crate::words::refusals::{Wording, describe};
use crate::words::{Message, Pause};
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
        if *self == Self::Key { words().no_key_typed.clone() } else { words().fields_missing.clone() }
    }
}

/// Returns the message for a refusal.
pub fn refused(refusal: &ClientRefusal, typed: Typed, now: Timestamp) -> NoteView {
    match refusal {
        ClientRefusal::NoClient if typed == Typed::Pairs => NoteView::refused(words().wrong_pairs.clone()),
        ClientRefusal::NoClient => NoteView::refused(words().wrong_pair.clone()),
        ClientRefusal::NoApiKey => NoteView::refused(words().no_such_key.clone()),
        ClientRefusal::AlreadyActivated => NoteView::refused(words().already_activated.clone()),
        ClientRefusal::SecretReplaced => NoteView::refused(words().secret_replaced.clone()),
        ClientRefusal::NotTheGateway => NoteView::refused(words().not_issued_here.clone()),
        ClientRefusal::TooManyApiKeys => NoteView::refused(words().too_many_keys.clone()),
        ClientRefusal::RotatedElsewhere => NoteView::refused(words().rotated_elsewhere.clone()),
        ClientRefusal::RotationUnfinished => NoteView::refused(words().rotation_unfinished.clone()),
        ClientRefusal::AddressHasAccount => NoteView::wait(words().owned_by_account.clone()),
        ClientRefusal::AddressNotProved => NoteView::wait(words().not_verified.clone()),
        ClientRefusal::TooManyRefusals { until } => NoteView::wait(Pause {
            title: words().too_many_refusals_title,
            text: words().too_many_refusals,
            secs: now.secs_until(*until),
        }),
        ClientRefusal::Shared(Refusal::SendTooSoon { until }) => {
            let secs = now.secs_until(*until);
            NoteView::wait(Pause { title: words().sent_too_soon_title, text: words().sent_too_soon, secs })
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
