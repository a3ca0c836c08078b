//! The footer, and the choice of language.

use std::sync::OnceLock;

use leptos::prelude::*;
use leptos::tachys::html::InertElement;
use postern_core::model::Language;
use postern_identity::i18n;

use super::{Document, Frame};
use crate::ui::components::Link;
use crate::ui::html::to_html;
use crate::ui::path::{self, Page};
use crate::ui::return_address::with_return_address;

const VERSION: &str = concat!("Postern ", env!("CARGO_PKG_VERSION"));

#[component]
pub(super) fn Footer<'a>(document: &'a Document<'a>) -> AnyView {
    let details = match document.frame {
        Frame::Site => view! { {anchors(document.footer_links())}<span>{VERSION}</span> }.into_any(),
        _ if document.is_front_card() => anchors(document.tools.clone()),
        Frame::Employee => {
            let support = document.support.map(|contact| t!("layout-support", contact = contact));
            support.map(|text| view! { <span>{text}</span> }).into_any()
        }
        Frame::Card | Frame::Bare | Frame::Console => ().into_any(),
    };
    let sign_out = document.needs_sign_out_link().then(|| {
        view! { <a href=with_return_address(Page::SIGN_OUT.path())>{t!("layout-sign-out")}</a> }
    });

    view! { <footer class="footer" aria-label=t!("layout-footer")><LanguageForm document />{details}{sign_out}</footer> }
        .into_any()
}

fn anchors(links: Vec<Link>) -> AnyView {
    links.into_iter().map(|Link { label, path }| view! { <a href=path>{label}</a> }).collect_view().into_any()
}

/// A form with a button for each language. It is rendered only if the current page can be opened again after the
/// switch.
#[component]
pub(super) fn LanguageForm<'a>(document: &'a Document<'a>) -> AnyView {
    static BUTTONS: [OnceLock<String>; Language::ALL.len()] = [const { OnceLock::new() }; _];

    let Some(page) = document.page.map(str::to_owned) else { return ().into_any() };
    // The buttons depend only on the current language, so they are rendered once for each language.
    let buttons = BUTTONS[i18n::current() as usize].get_or_init(|| to_html(language_buttons()));

    view! {
        <form method="post" action=path::CHOOSE_LANGUAGE novalidate class="languages">
            <input type="hidden" name="page" value=page />
            {InertElement::new(buttons.as_str())}
        </form>
    }
    .into_any()
}

fn language_buttons() -> impl IntoView {
    let buttons = Language::ALL.into_iter().map(|language| {
        let current = (language == i18n::current()).then_some("true");
        view! {
            <button type="submit" name="language" value=language.tag() lang=language.tag() aria-current=current>
                {language.name()}
            </button>
        }
    });
    view! { <div role="group" aria-label=t!("layout-language")>{buttons.collect_view()}</div> }
}
