//! The template for the row of an entry.

use leptos::prelude::*;

/// The badge of entries in the format of the open2fa program.
const OLD_BADGE: &str = "open2fa";

#[component]
pub fn RowTemplate() -> impl IntoView {
    let flaws = [
        ("changed", t!("vault-entry-error-changed")),
        ("shape", t!("vault-entry-error-shape")),
        ("content", t!("vault-entry-error-content")),
        ("superseded", t!("vault-entry-error-superseded")),
    ]
    .map(|(when, text)| view! { <template data-flaw=when>{text}</template> })
    .collect_view();
    view! {
        <template
            data-row=""
            data-copy-code=t!("vault-copy-code", code = "{code}", name = "{name}")
            data-next=t!("vault-next", code = "{code}")
            data-press=t!("vault-press-label", name = "{name}")
            data-edit=t!("vault-edit-label", name = "{name}")
            data-no-name=t!("vault-no-name")
            data-broken=t!("vault-broken")
        >
            <li class="vault-row">
                <div class="row-words">
                    <p class="vault-name" data-name=""></p>
                    <p class="quiet" data-account=""></p>
                    <span class="badge off" data-badge="" hidden=true>{OLD_BADGE}</span>
                </div>
                <div class="vault-code">
                    <button type="button" class="code-button" data-code="">
                        <span data-digits=""></span>
                        <CopyIcon />
                    </button>
                    <span class="quiet next-code" data-next-code=""></span>
                </div>
                <svg class="ring" viewBox="0 0 36 36" width="30" height="30" aria-hidden="true" focusable="false" data-ring="">
                    <circle class="ring-ground" cx="18" cy="18" r="15" />
                    <circle
                        class="ring-left"
                        cx="18"
                        cy="18"
                        r="15"
                        pathLength="100"
                        stroke-dasharray="100"
                        stroke-dashoffset="0"
                        transform="rotate(-90 18 18)"
                        data-left=""
                    />
                </svg>
                <button type="button" class="button outlined small" data-next-press="" hidden=true>{t!("vault-press")}</button>
                <button type="button" class="button quiet small" data-edit="">{t!("vault-edit")}</button>
            </li>
        </template>
        {flaws}
    }
}

/// The icon for copying: two overlapping sheets.
#[component]
fn CopyIcon() -> impl IntoView {
    view! {
        <svg class="copy-sign" viewBox="0 0 20 20" width="18" height="18" aria-hidden="true" focusable="false">
            <path d="M6 14H4.5A1.5 1.5 0 0 1 3 12.5v-8A1.5 1.5 0 0 1 4.5 3h6A1.5 1.5 0 0 1 12 4.5V6" />
            <rect x="7.5" y="7" width="9.5" height="10" rx="1.5" />
        </svg>
    }
}
