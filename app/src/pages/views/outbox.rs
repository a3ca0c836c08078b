//! `/outbox`, in a demo only: the emails that this session requested.

use leptos::prelude::*;

use crate::i18n::SLOT;
use crate::pages::parts::{ButtonLink, Card, Heading, Kind, Moment, Plain, embed};
use postern_core::model::Timestamp;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js"];

#[derive(Clone, Debug)]
pub struct LetterView {
    pub subject: String,
    pub to: String,
    pub at: Timestamp,
    pub text: String,
}

#[derive(Clone, Debug)]
pub struct OutboxView {
    /// The newest first.
    pub letters: Vec<LetterView>,
    /// The origin of the portal with a slash, as in `http://localhost:3000/`. Only URLs that begin with it become
    /// links.
    pub origin: String,
    pub email_code: &'static str,
}

pub fn outbox(page: OutboxView) -> impl IntoView {
    let OutboxView { letters, origin, email_code } = page;
    let (label, kind) = if letters.is_empty() {
        (t!("demo-outbox-go"), Kind::Filled)
    } else {
        (t!("demo-outbox-back"), Kind::Outlined)
    };
    let content = if letters.is_empty() {
        view! {
            <Card class="empty">
                <h2>{t!("demo-outbox-empty-heading")}</h2>
                <p class="quiet">{t!("demo-outbox-empty")}</p>
            </Card>
        }
        .into_any()
    } else {
        letters
            .into_iter()
            .map(|letter| view! { <Letter letter=letter origin=origin.clone() /> })
            .collect_view()
            .into_any()
    };
    view! {
        <Plain class="outbox">
            <Heading title=t!("demo-outbox-title") lede=t!("demo-outbox-intro") />
            {content}
            <p><ButtonLink label=label href=email_code kind=kind /></p>
        </Plain>
    }
}

#[component]
fn Letter(letter: LetterView, origin: String) -> impl IntoView {
    let LetterView { subject, to, at, text } = letter;
    view! {
        <article class="card letter">
            <h2>{subject}</h2>
            <p class="quiet">{embed(&t!("demo-outbox-sent", to = &to, time = SLOT), view! { <Moment at=at /> })}</p>
            <div class="letter-text">{with_links(&text, &origin)}</div>
        </article>
    }
}

/// Renders a text, with links for the URLs of this portal.
fn with_links(text: &str, origin: &str) -> Vec<AnyView> {
    text.split_inclusive(char::is_whitespace)
        .map(|word| {
            let url = word.trim_end();
            if url.starts_with(origin) && url.len() > origin.len() {
                let space = word[url.len()..].to_owned();
                view! { <a href=url.to_owned()>{url.to_owned()}</a>{space} }.into_any()
            } else {
                word.to_owned().into_any()
            }
        })
        .collect()
}
