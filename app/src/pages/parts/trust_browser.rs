//! The option to trust the browser from now on, in the form for a second factor.

use leptos::prelude::*;

/// The name of the field.
pub const TRUST_FIELD: &str = "trust";

/// Renders nothing if browsers cannot be trusted.
#[component]
pub fn TrustBrowser(
    /// For how many days the browser is trusted.
    days: Option<u64>,
) -> impl IntoView {
    days.map(|days| {
        view! {
            <label class="tick">
                <input type="checkbox" name=TRUST_FIELD value="yes" />
                <span class="tick-words">
                    <span>{t!("challenge-trust-browser", count = days)}</span>
                    <span class="quiet small">{t!("challenge-trust-meaning")}</span>
                </span>
            </label>
        }
    })
}
