//! The messages for refusals on pages about quorums.
#![warn(clippy::wildcard_enum_match_arm)]

use crate::i18n::{Message, Pause};
use crate::pages::parts::NoteView;
use crate::quorum::{QuorumRefusal, SecretFlaw, ShareFlaw};
use crate::web::note::NoteText;
use postern_core::model::Timestamp;

/// A field, or several, that a refusal is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Secret,
    Numbers,
    Names,
    Recipients,
    Reason,
    Share,
}

/// A refusal of a form, with the fields that are to be corrected.
#[derive(Clone, Debug)]
pub struct QuorumNote {
    pub view: NoteView,
    field: Option<Field>,
}

impl QuorumNote {
    pub fn refused(refusal: &QuorumRefusal, now: Timestamp) -> Self {
        let (view, field) = match refusal {
            QuorumRefusal::TooManyRequests { until } | QuorumRefusal::TooManyWrongKeys { until } => {
                let (title, text) = (t!("quorum-too-many-title"), countdown!("quorum-too-many"));
                (NoteView::wait(Pause { title, text, secs: now.secs_until(*until) }), None)
            }
            QuorumRefusal::InvalidSecret(flaw) => {
                (refused(Message::new(t!("quorum-secret-refused"), secret_flaw(*flaw))), Some(Field::Secret))
            }
            QuorumRefusal::InvalidNumbers => (refused(message!("quorum-invalid-numbers")), Some(Field::Numbers)),
            QuorumRefusal::TooManyShares { most } => (
                refused(Message::new(t!("quorum-too-many-shares", max = *most), t!("quorum-too-many-shares", "text"))),
                Some(Field::Numbers),
            ),
            QuorumRefusal::InvalidRecipient(line) => (
                refused(Message::new(
                    t!("quorum-invalid-recipient", line = *line),
                    t!("quorum-invalid-recipient", "text"),
                )),
                Some(Field::Recipients),
            ),
            QuorumRefusal::UnsupportedAgeKey(line) => (
                refused(Message::new(
                    t!("quorum-unsupported-age-key", line = *line),
                    t!("quorum-unsupported-age-key", "text"),
                )),
                Some(Field::Recipients),
            ),
            QuorumRefusal::DuplicateRecipient(line) => (
                refused(Message::new(
                    t!("quorum-duplicate-recipient", line = *line),
                    t!("quorum-duplicate-recipient", "text"),
                )),
                Some(Field::Recipients),
            ),
            QuorumRefusal::PgpKey => (refused(message!("quorum-pgp-key")), Some(Field::Recipients)),
            QuorumRefusal::RecipientCount => (refused(message!("quorum-recipient-count")), Some(Field::Recipients)),
            QuorumRefusal::InvalidReason => (refused(message!("quorum-invalid-reason")), Some(Field::Reason)),
            QuorumRefusal::InvalidShare(flaw) => (refused(share_flaw(*flaw)), Some(Field::Share)),
            QuorumRefusal::ForgedShare(index) => (
                refused(Message::new(t!("quorum-forged-share", index = *index), t!("quorum-forged-share", "text"))),
                Some(Field::Share),
            ),
            QuorumRefusal::OtherGroup => (refused(message!("quorum-other-group")), Some(Field::Share)),
            QuorumRefusal::DuplicateShare(index) => (
                refused(Message::new(
                    t!("quorum-duplicate-share", index = *index),
                    t!("quorum-duplicate-share", "text"),
                )),
                Some(Field::Share),
            ),
            QuorumRefusal::NotEncrypted => (refused(message!("quorum-not-encrypted")), Some(Field::Share)),
            QuorumRefusal::OtherNumbers { .. } => (refused(message!("quorum-invalid-numbers")), None),
            QuorumRefusal::InvalidDuration => (refused(message!("quorum-invalid-duration")), None),
            QuorumRefusal::InvalidNote => (refused(message!("quorum-invalid-reason")), None),
            QuorumRefusal::TooManyWaiting | QuorumRefusal::TooManyWaitingOfNetwork => {
                (refused(message!("quorum-too-many-waiting")), None)
            }
            QuorumRefusal::WrongSignature => (refused(message!("quorum-wrong-signature")), Some(Field::Share)),
            QuorumRefusal::Retired => (refused(message!("quorum-retired")), Some(Field::Share)),
            QuorumRefusal::ReplacesShares => (refused(message!("quorum-replaces-shares")), None),
            QuorumRefusal::Forged => (refused(message!("quorum-forged")), None),
            QuorumRefusal::NoSession
            | QuorumRefusal::NoDrill
            | QuorumRefusal::InvalidPrefix
            | QuorumRefusal::InvalidCustodian(_)
            | QuorumRefusal::SessionEnded
            | QuorumRefusal::WrongPrivateKey
            | QuorumRefusal::Incomplete { .. } => (refused(message!("quorum-not-possible")), None),
        };
        Self { view, field }
    }

    /// Returns the refusals that the script on the page for splitting a key shows, by the codes that it uses.
    pub fn of_scripts(max_size: u8, now: Timestamp) -> Vec<(&'static str, NoteView)> {
        let of_secret = [
            ("secret", SecretFlaw::Form),
            ("scheme", SecretFlaw::Form),
            ("length", SecretFlaw::Length),
            ("counter", SecretFlaw::Counter),
            ("type", SecretFlaw::Type),
            ("migration", SecretFlaw::Export),
            ("issuer", SecretFlaw::Name),
            ("account", SecretFlaw::Name),
            ("algorithm", SecretFlaw::Algorithm),
            ("digits", SecretFlaw::Digits),
            ("period", SecretFlaw::Period),
        ];
        let of_secret = of_secret.map(|(code, flaw)| (code, QuorumRefusal::from(flaw)));
        let of_numbers =
            [("numbers", QuorumRefusal::InvalidNumbers), ("too-many", QuorumRefusal::TooManyShares { most: max_size })];
        let refusals = of_secret.into_iter().chain(of_numbers);
        let notes = refusals.map(|(code, refusal)| (code, Self::refused(&refusal, now).view));
        notes
            .chain([("names", Self::too_many_names().view), ("failed", refused(message!("quorum-script-failed")))])
            .collect()
    }

    /// The same for the page of a drill.
    pub fn of_drill_scripts(now: Timestamp) -> [(&'static str, NoteView); 3] {
        let of = |refusal| Self::refused(&refusal, now).view;
        [
            ("share", of(QuorumRefusal::InvalidShare(ShareFlaw::Damaged))),
            ("other-group", of(QuorumRefusal::OtherGroup)),
            ("failed", refused(message!("quorum-script-failed"))),
        ]
    }

    pub fn too_many_names() -> Self {
        Self { view: NoteView::refused(message!("quorum-too-many-names")), field: Some(Field::Names) }
    }

    /// Returns the title of the message, which says what happened.
    pub fn title(self) -> String {
        match self.view.text {
            NoteText::Message(message) => message.title,
            NoteText::Pause(pause) => pause.title,
        }
    }

    pub fn concerns(&self, field: Field) -> bool {
        self.field == Some(field)
    }
}

fn refused(message: Message) -> NoteView {
    NoteView::refused(message)
}

fn secret_flaw(flaw: SecretFlaw) -> String {
    match flaw {
        SecretFlaw::Form => t!("quorum-secret-form"),
        SecretFlaw::Length => t!("quorum-secret-length"),
        SecretFlaw::Counter => t!("quorum-secret-counter"),
        SecretFlaw::Type => t!("quorum-secret-type"),
        SecretFlaw::Export => t!("quorum-secret-export"),
        SecretFlaw::Name => t!("quorum-secret-name"),
        SecretFlaw::Algorithm => t!("quorum-secret-algorithm"),
        SecretFlaw::Digits => t!("quorum-secret-digits"),
        SecretFlaw::Period => t!("quorum-secret-period"),
    }
}

fn share_flaw(flaw: ShareFlaw) -> Message {
    match flaw {
        ShareFlaw::Form => message!("quorum-share-form"),
        ShareFlaw::Index => message!("quorum-share-index"),
        ShareFlaw::Cut => message!("quorum-share-cut"),
        ShareFlaw::Damaged | ShareFlaw::Contradiction => message!("quorum-share-damaged"),
        ShareFlaw::Version => message!("quorum-share-version"),
    }
}
