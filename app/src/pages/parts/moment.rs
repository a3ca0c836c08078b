//! Points in time. They are rendered in UTC; `public/local-time.js` converts them to the time zone of the viewer.

use leptos::prelude::*;

use crate::i18n::time;
use postern_core::model::Timestamp;

/// A time of day, for recent events.
#[component]
pub fn Moment(at: Timestamp) -> impl IntoView {
    view! { <time datetime=at.rfc3339() data-local="">{format!("{}\u{a0}UTC", at.time_of_day())}</time> }
}

/// The time since an event, or the date and time if that is a day or more.
#[component]
pub fn When(at: Timestamp, now: Timestamp) -> impl IntoView {
    match time::ago(at, now) {
        Some(ago) => view! { <time datetime=at.rfc3339()>{ago}</time> }.into_any(),
        None => view! { <time datetime=at.rfc3339() data-local="">{time::day_and_time(at)}</time> }.into_any(),
    }
}

/// A date alone.
#[component]
pub fn Day(at: Timestamp) -> impl IntoView {
    view! { <time datetime=at.rfc3339()>{time::day(at)}</time> }
}
