//! The button that ends a visitor's session. If that deletes factors, the button is in a disclosure with a warning.

use leptos::prelude::*;

use super::{Disclosure, Kind, OneButton};

#[component]
pub fn LeaveSession(
    action: &'static str,
    #[prop(into)] label: String,
    /// The label of the button if it deletes something.
    #[prop(into)]
    label_deleting: String,
    /// Whether the session has factors, which would be deleted.
    deletes: bool,
) -> impl IntoView {
    if !deletes {
        return view! { <OneButton action=action label=label kind=Kind::Quiet /> }.into_any();
    }
    view! {
        <Disclosure summary=label>
            <p>{t!("walkthrough-deletes")}</p>
            <OneButton action=action label=label_deleting kind=Kind::Danger />
        </Disclosure>
    }
    .into_any()
}
