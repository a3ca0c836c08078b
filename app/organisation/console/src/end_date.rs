//! How the console asks for and shows the end date of an account.

use crate::prelude::*;

/// Returns the moment just before `ends_at`. A date that an admin enters is stored as the following
/// midnight, so this moment falls on the day that they entered.
pub fn last_moment(ends_at: Option<Rfc3339>) -> Option<Timestamp> {
    Some(ends_at?.time().just_before())
}

/// Returns the field for the last day of access. Browsers submit an incomplete date as an empty value. So if the field
/// is optional, the form has to be [validated by the browser](ValidatedBy::Browser), or a typing mistake would mean "no
/// end date".
pub fn end_date_field(field: FormField, value: String, presence: Presence) -> AnyView {
    let label = match presence {
        Presence::Required => t!("console-end-date"),
        Presence::Optional => t!("console-end-date", "optional"),
    };
    let zone = i18n::time_zone();
    let hint = t!("console-end-date", "hint", zone = zone.name());
    view! { <TextField field label value hint presence kind="date" /> }.into_any()
}
