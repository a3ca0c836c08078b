//! The frame of a page that consists of one form.

use leptos::prelude::*;

use crate::ui::components::{CardPage, Emblem, Heading, IconName, Note};
use crate::ui::flash::FlashMessage;
use crate::ui::refusals::{DefaultWording, Wording};
use crate::ui::site;

/// A [`CardPage`] for a form. Below its heading, it says why the form was refused.
#[component]
pub fn FormPage(
    /// The text of the `<h1>`.
    title: String,
    /// The introduction below the title.
    #[prop(optional)]
    lede: Option<String>,
    /// The symbol above the title.
    #[prop(optional)]
    icon: Option<IconName>,
    /// The page's own words for some errors.
    #[prop(default = &DefaultWording)]
    wording: &'static dyn Wording,
    children: Children,
) -> impl IntoView {
    let message = FlashMessage::shown();
    let note = message.form.as_ref().and_then(|_| message.note(site().now(), wording));
    view! {
        <CardPage>
            {icon.map(|icon| view! { <Emblem icon /> })}
            <Heading title nostrip:lede=lede />
            <Note note />
            {children()}
        </CardPage>
    }
}
