//! The outermost component of every page.

use leptos::prelude::*;
use leptos::tachys::html::InertElement;
use postern_identity::i18n;

use super::footer::Footer;
use super::head::Head;
use super::header::{Brand, ConsoleSidebar, SiteHeader, TopBar};
use super::{Document, Frame};
use crate::ui::path::Page;

/// A whole HTML document.
#[component]
pub(super) fn Shell<'a>(document: &'a Document<'a>, content: AnyView) -> AnyView {
    let frame = document.frame;
    let skip_link = (frame != Frame::Card).then(|| view! { <a class="skip" href="#page">{t!("layout-skip")}</a> });
    let demo_banner =
        document.is_demo.then(|| view! { <DemoBanner frame has_sample_company=document.has_organisation /> });

    let framed_content = match frame {
        Frame::Card => view! {
            <div class="card-frame">
                <header><Brand document /></header>
                {content}
                <Footer document />
            </div>
        }
        .into_any(),
        Frame::Site => {
            view! { <SiteHeader document /><div class="column">{content}</div><Footer document /> }.into_any()
        }
        Frame::Employee => {
            view! { <TopBar document /><div class="column">{content}</div><Footer document /> }.into_any()
        }
        Frame::Bare => view! { <div class="column">{content}</div><Footer document /> }.into_any(),
        Frame::Console => view! { <div class="console"><ConsoleSidebar document />{content}</div> }.into_any(),
    };

    view! {
        <!DOCTYPE html>
        <html lang=i18n::current().tag()>
            <Head document />
            <body>{skip_link}{demo_banner}{framed_content}</body>
        </html>
    }
    .into_any()
}

#[component]
fn DemoBanner(frame: Frame, has_sample_company: bool) -> impl IntoView {
    // The links are inside a translated sentence, so they are built as raw HTML. That is safe here, because the HTML
    // contains only translations and constant paths.
    let outbox = format!(r#"<a href="{}">{}</a>"#, Page::OUTBOX, t!("layout-demo-text", "outbox"));
    let authenticator = format!(r#"<a href="{}">{}</a>"#, Page::PHONE, t!("layout-demo-text", "authenticator"));
    let sentence = InertElement::new(t!("layout-demo-text", outbox = outbox, authenticator = authenticator));

    let company = (has_sample_company && !matches!(frame, Frame::Site | Frame::Card))
        .then(|| view! { " "<a class="whole" href=Page::SAMPLE_COMPANY.path()>{t!("layout-demo-company")}</a> });

    view! { <aside class="demo" aria-label=t!("layout-demo")><p>{sentence}{company}</p></aside> }
}
