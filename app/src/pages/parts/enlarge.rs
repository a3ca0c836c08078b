//! A picture that can be enlarged and reduced by pressing it. Works without scripts.

use leptos::prelude::*;

#[component]
pub fn Enlarge(children: Children) -> impl IntoView {
    view! {
        <details class="enlarge">
            <summary>
                {children()}
                <span class="enlarge-label">{t!("layout-enlarge")}</span>
                <span class="shrink-label">{t!("layout-shrink")}</span>
            </summary>
        </details>
    }
}
