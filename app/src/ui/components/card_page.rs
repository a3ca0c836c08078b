//! The card frame, for signing in and for other single tasks.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;

/// A page that consists of one centred card. Its document has no navigation.
#[component]
pub fn CardPage(#[prop(optional, into)] class: String, children: Children) -> impl IntoView {
    if let Some(ShowsCard(flag)) = use_context() {
        flag.store(true, Ordering::Relaxed);
    }
    view! {
        <main id="page" tabindex="-1" class=format!("card-page {class}").trim_end().to_owned()>
            {children()}
        </main>
    }
}

/// Context flag set when a [`CardPage`] is rendered, so that the document gets the card frame.
#[derive(Clone, Default)]
pub(in crate::ui) struct ShowsCard(pub Arc<AtomicBool>);
