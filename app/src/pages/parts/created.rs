//! The line of a sheet for printing that says where and when it was created.

use leptos::prelude::*;

use crate::i18n::time;
use postern_core::model::Timestamp;

/// `origin` is the `scheme://host[:port]` of the portal. Downloaded files contain this line, too.
#[component]
pub fn Created(origin: String, on: Timestamp) -> impl IntoView {
    view! { <p class="quiet created" data-line="">{t!("layout-created", origin = &origin, day = time::day(on))}</p> }
}
