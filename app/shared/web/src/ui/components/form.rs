//! Forms and buttons. The browser's own validation is off by default, because the server shows its own error
//! messages. A page should have at most one primary button.

use leptos::prelude::*;

use super::icon::{IconName, with_icon};
use crate::ui::FormField;
use crate::ui::return_address::with_return_address;

/// Name of the hidden field that holds a form's idempotency token.
pub const TOKEN_FIELD: &str = "submission";

/// Context with the submission token of the page that is being rendered.
#[derive(Clone)]
pub(in crate::ui) struct PageToken(pub String);

/// The name of the hidden field on a step-up page that identifies the interrupted form. It holds the nonce from
/// [`ShownStepUp`].
pub(in crate::ui) const STEP_UP_FIELD: &str = "step-up";

/// The Leptos context of a step-up page, on which the user verifies a factor again to authorise a form that they have
/// submitted. It holds the nonce that identifies that form.
#[derive(Clone)]
pub(in crate::ui) struct ShownStepUp(pub String);

/// The visual weight of a button.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// The primary action.
    #[default]
    Filled,
    /// A secondary action.
    Outlined,
    /// Looks like a link.
    Quiet,
    /// For destructive actions.
    Danger,
}

impl Kind {
    /// Returns the CSS classes, which also make a link look like such a button.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Filled => "button filled",
            Self::Outlined => "button outlined",
            Self::Quiet => "button quiet",
            Self::Danger => "button danger",
        }
    }
}

/// A button that submits its form.
#[component]
pub fn Submit(
    /// The visual weight of the button.
    #[prop(optional)]
    kind: Kind,
    /// Says what the button does.
    #[prop(into)]
    label: String,
    /// The accessible name, if several buttons have the same `label`.
    #[prop(optional, into)]
    described: Option<String>,
    /// For a form with several buttons, the name of a field that is submitted only if this button is pressed.
    #[prop(optional, into)]
    field: Option<FormField>,
    /// A decorative icon before the label.
    #[prop(optional)]
    icon: Option<IconName>,
) -> impl IntoView {
    let name = field.map(|field| field.name);
    let value = name.map(|_| "1");
    let content = with_icon(icon, label);
    view! { <button type="submit" class=kind.class() aria-label=described name=name value=value>{content}</button> }
}

/// A link that looks like a button.
#[component]
pub fn ButtonLink(
    /// The visual weight of the button.
    #[prop(optional)]
    kind: Kind,
    /// Says what the button does.
    #[prop(into)]
    label: String,
    /// The target URL. The current return address, if there is one, is appended to it.
    #[prop(into)]
    href: String,
    /// The accessible name, if several links have the same `label`.
    #[prop(optional, into)]
    described: Option<String>,
    /// A decorative icon before the label.
    #[prop(optional)]
    icon: Option<IconName>,
) -> impl IntoView {
    view! { <a class=kind.class() href=with_return_address(&href) aria-label=described>{with_icon(icon, label)}</a> }
}

/// Whether the browser validates a form before the server does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ValidatedBy {
    /// The browser submits whatever was entered.
    #[default]
    Server,
    /// The browser moves to an empty required field instead of submitting. A form with two code fields needs this,
    /// because a USB token presses Enter after typing its code, which would submit the form too early.
    Browser,
}

/// A form that posts to `action`, which is usually the path of a `#[server]` function. A double click runs it only once.
#[component]
pub fn PostForm(
    /// The target URL. The current return address, if there is one, is appended to it.
    #[prop(into)]
    action: String,
    /// Further CSS classes, separated by spaces.
    #[prop(optional, into)]
    class: Option<String>,
    /// Whether a second click runs the form again. Such a form also works however long its page has been open.
    #[prop(optional)]
    repeatable: bool,
    /// Whether the response opens in a new tab. Use this if the current page cannot be shown again, for example because
    /// it shows a secret.
    #[prop(optional)]
    new_tab: bool,
    /// Whether the form posts a file. Its route needs `FormRoute::upload`.
    #[prop(optional)]
    multipart: bool,
    /// Whether the browser checks the fields before it submits them.
    #[prop(optional)]
    validated_by: ValidatedBy,
    /// The id by which a field outside the form refers to it.
    #[prop(optional)]
    id: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let novalidate = validated_by == ValidatedBy::Server;
    let enctype = multipart.then_some("multipart/form-data");
    let action = with_return_address(&action);
    view! {
        <form method="post" id=id action=action class=class enctype=enctype novalidate=novalidate target=new_tab.then_some("_blank")>
            {(!repeatable).then(submission_token)}
            {children()}
        </form>
    }
}

/// Renders the hidden fields that tell the server which page a form was submitted from. The first is the page's
/// submission token. A step-up page also adds the nonce of the interrupted form that the user is authorising.
pub fn submission_token() -> Option<AnyView> {
    let PageToken(token) = use_context()?;
    let step_up =
        use_context().map(|ShownStepUp(nonce)| view! { <input type="hidden" name=STEP_UP_FIELD value=nonce /> });
    Some(view! { <input type="hidden" name=TOKEN_FIELD value=token />{step_up} }.into_any())
}

/// Fields that a form submits without showing them.
#[component]
pub fn Hidden<F: Into<FormField>>(
    /// Each field with its value.
    fields: Vec<(F, String)>,
) -> impl IntoView {
    let input = |(field, value): (F, String)| view! { <input type="hidden" name=field.into().name value=value /> };
    fields.into_iter().map(input).collect_view().into_any()
}

/// A form that consists of one button and hidden fields.
#[component]
pub fn ButtonForm(
    /// The target URL. The current return address, if there is one, is appended to it.
    #[prop(into)]
    action: String,
    /// Says what the button does.
    #[prop(into)]
    label: String,
    /// The visual weight of the button.
    #[prop(optional)]
    kind: Kind,
    /// The name and the value of each hidden field.
    #[prop(optional)]
    hidden: Vec<(FormField, String)>,
    /// The accessible name, if several buttons have the same `label`.
    #[prop(optional, into)]
    described: Option<String>,
    /// Whether a second click runs the form again. Such a form also works however long its page has been open.
    #[prop(optional)]
    repeatable: bool,
    /// Whether a hidden field holds a file.
    #[prop(optional)]
    multipart: bool,
    /// A decorative icon before the label.
    #[prop(optional)]
    icon: Option<IconName>,
) -> impl IntoView {
    view! {
        <PostForm action=action class="one-button" repeatable multipart=multipart>
            <Hidden fields=hidden />
            <button type="submit" class=kind.class() aria-label=described>{with_icon(icon, label)}</button>
        </PostForm>
    }
}
