//! A sentence with a countdown. It is correct when it is rendered; `public/countdown.js` updates it.

use crate::i18n::{CountdownText, time};
use leptos::prelude::*;

/// What happens at the end of the countdown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AtEnd {
    /// The closing sentence replaces the countdown.
    #[default]
    Say,
    /// The countdown restarts with this number of seconds.
    Again(u64),
    /// The script reloads the page.
    Reload,
}

#[component]
pub fn Countdown(
    text: CountdownText,
    secs: u64,
    #[prop(optional)] at_end: AtEnd,
    /// Shows `41 min` in bold instead of `41 minutes`.
    #[prop(optional)]
    short: bool,
) -> impl IntoView {
    if secs == 0 && at_end == AtEnd::Say {
        return view! { <span>{text.elapsed}</span> }.into_any();
    }
    let units = if short { time::Units::Short } else { time::Units::Long };
    let again = match at_end {
        AtEnd::Again(period) => Some(period.to_string()),
        AtEnd::Say | AtEnd::Reload => None,
    };
    let left = units.format(secs);
    view! {
        <span
            class="countdown"
            data-left=secs.to_string()
            data-forms=units.script_patterns()
            data-over=text.elapsed
            data-again=again
            data-reload=at_end == AtEnd::Reload
        >
            {text.before}
            <span class="left" class:strong=short data-n="">
                {left}
            </span>
            {text.after}
        </span>
    }
    .into_any()
}
