//! A section of the account page, and the table of contents.

use leptos::prelude::*;

/// `id` is one of those in the table of contents.
#[component]
pub fn Section(
    id: &'static str,
    #[prop(into)] title: String,
    #[prop(optional, into)] text: Option<String>,
    children: Children,
) -> impl IntoView {
    let heading = format!("{id}-title");
    let labelled = heading.clone();
    view! {
        <section class="section" id=id aria-labelledby=labelled>
            <div class="section-head">
                <h2 id=heading>{title}</h2>
                {text.map(|text| view! { <p class="quiet">{text}</p> })}
            </div>
            {children()}
        </section>
    }
}

/// Renders the table of contents, which takes the place of the rail. Not every account has the two sections that can be
/// left out.
pub fn contents(has_trusted: bool, has_app_passwords: bool) -> AnyView {
    let items = [
        Some(("factors", t!("account-factors"))),
        Some(("codes", t!("account-codes"))),
        Some(("sessions", t!("account-sessions"))),
        has_trusted.then_some(("trusted", t!("account-trusted"))),
        has_app_passwords.then(|| ("app-passwords", t!("app-password-section"))),
        Some(("activity", t!("account-activity"))),
        Some(("data", t!("account-data"))),
    ]
    .into_iter()
    .flatten()
    .map(|(id, title)| view! { <li><a href=format!("#{id}")>{title}</a></li> })
    .collect_view();
    view! {
        <nav class="contents" aria-label=t!("account-contents")>
            <ul>{items}</ul>
        </nav>
    }
    .into_any()
}
