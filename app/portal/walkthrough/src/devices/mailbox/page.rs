//! `/outbox` (demo only): lists the emails that this session requested. The demo's administrator also sees emails that
//! belong to no session, such as invitations.

use std::cmp::Reverse;

use postern_core::model::Email;
use postern_identity::email::DemoOutbox;
use postern_web::ui::prelude::*;

pub fn routes() -> Router<DemoOutbox> {
    Page::OUTBOX.router(load_page)
}

async fn load_page(visitor: Visitor, State(outbox): State<DemoOutbox>) -> UiResult {
    let is_administrator = visitor.site.notes.is_demo_administrator(&visitor.context).await?;

    let mut emails = outbox.emails(visitor.context.session.handle).await?;
    if is_administrator {
        emails.extend(outbox.shared_emails().await?);
        emails.sort_by_key(|email| Reverse(email.created_at));
    }
    for email in &mut emails {
        email.text = visitor.site.relocate(email.text.expose().clone()).into();
    }

    let page = view! { <OutboxPage emails is_administrator base_url=format!("{}/", visitor.site.origin()) /> };
    Ok(Reply::page(t!("demo-outbox-title"), &[], page))
}

/// Lists the demo emails. Only URLs that start with `base_url` are turned into links.
#[component]
fn OutboxPage(emails: Vec<Email>, #[prop(optional)] is_administrator: bool, base_url: String) -> impl IntoView {
    let (lede, advice) = if is_administrator {
        (t!("demo-outbox-console"), t!("demo-outbox-console", "empty"))
    } else {
        (t!("demo-outbox-intro"), t!("demo-outbox-empty"))
    };
    let (back, label) = if is_administrator {
        (Page::ADMIN, t!("demo-outbox-console", "back"))
    } else {
        (Page::EMAIL_CODE, t!("demo-outbox-go"))
    };

    let empty = emails.is_empty().then(|| {
        view! {
            <Card class="empty">
                <h2>{t!("demo-outbox-empty-heading")}</h2>
                <p class="quiet">{advice}</p>
            </Card>
        }
    });

    let emails = emails.into_iter().map(move |email| {
        let sent = t!("demo-outbox-sent", to = email.to.to_string(), time = SLOT);
        view! {
            <article class="card email">
                <h2>{email.subject.expose().clone()}</h2>
                <p class="quiet">{embed(&sent, view! { <TimeOfDay at=email.created_at /> })}</p>
                <div class="email-text">{linkify(email.text.expose(), &base_url)}</div>
            </article>
        }
    });

    view! {
        <SingleColumn class="outbox">
            <Heading title=t!("demo-outbox-title") lede />
            {empty}
            {emails.collect_view()}
            <p><ButtonLink label href=back.path() kind=Kind::Outlined /></p>
        </SingleColumn>
    }
}

fn linkify(text: &str, base_url: &str) -> Vec<AnyView> {
    text.split_inclusive(char::is_whitespace)
        .map(|word| {
            let url = word.trim_end();
            if url.starts_with(base_url) && url.len() > base_url.len() {
                let space = word[url.len()..].to_owned();
                view! { <a href=url.to_owned()>{url.to_owned()}</a>{space} }.into_any()
            } else {
                word.to_owned().into_any()
            }
        })
        .collect()
}
