//! Validates the names that people choose for themselves and their factors, and the notes that admins add to
//! invitations.

use postern_core::factor::passkey;
use postern_core::model::typed_text::{contains_link, display_name};
use postern_core::model::{Refusal, RequestField};

/// The maximum length of a factor's name, in characters.
const MAX_NAME_CHARS: usize = 40;

/// The maximum length of a person's display name, in characters.
const MAX_DISPLAY_NAME_CHARS: usize = 64;

/// The maximum length of an inviter's note, in characters.
const MAX_NOTE_CHARS: usize = 200;

/// Validates and normalises a factor's name. It must have 1 to 40 visible characters on one line, and must not contain
/// anything that looks like a passkey's approval code.
///
/// # Errors
/// [`Refusal::BadSetting`] if the name is invalid.
pub fn checked_name(name: &str) -> Result<String, Refusal> {
    let field = if name.trim().is_empty() { RequestField::BlankName } else { RequestField::Name };
    checked_text(name, MAX_NAME_CHARS).ok_or(Refusal::BadSetting(field))
}

/// Validates and normalises a person's name: up to 64 visible characters on one line. A blank name is `None`.
///
/// # Errors
/// [`Refusal::BadSetting`] if the name is invalid.
pub fn checked_display_name(name: &str) -> Result<Option<String>, Refusal> {
    let name = Some(name).filter(|name| !name.trim().is_empty());
    let invalid = || Refusal::BadSetting(RequestField::DisplayName);
    name.map(|name| checked_text(name, MAX_DISPLAY_NAME_CHARS).ok_or_else(invalid)).transpose()
}

/// Validates and normalises an inviter's note: 1 to 200 visible characters on one line, without links.
///
/// # Errors
/// [`Refusal::BadSetting`] if the note is invalid.
pub fn checked_note(note: &str) -> Result<String, Refusal> {
    let note = checked_text(note, MAX_NOTE_CHARS).filter(|note| !contains_link(note));
    note.ok_or(Refusal::BadSetting(RequestField::Note))
}

/// Normalises a name or a note, and rejects it if it looks like a passkey's approval code. Otherwise a phisher could
/// put the approval code of his own passkey into a name. The owner might then mistake that code for her own, and read
/// it to an admin.
fn checked_text(text: &str, max_chars: usize) -> Option<String> {
    display_name(text, max_chars).ok().filter(|text| !passkey::resembles_approval_code(text))
}
