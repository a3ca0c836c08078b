//! The current one-time code of an account at another site.

use leptos::prelude::*;

use super::{Countdown, Digits, OnExpiry, TimeRing};

/// A code with the time that it has left, after which the page reloads. The code's element has the id `code`.
#[component]
pub fn CodePanel(
    /// The digits, without spaces.
    code: String,
    /// The seconds until the code expires.
    left: u64,
    /// The seconds between two codes.
    period: u64,
) -> impl IntoView {
    view! {
        <div class="panel code-panel">
            <p id="code" role="status" translate="no"><Digits code /></p>
            <p class="footnote" aria-live="off">
                <TimeRing left period />
                <Countdown text=countdown!("code-panel-left") secs=left at_end=OnExpiry::Reload short=true />
            </p>
        </div>
    }
}
