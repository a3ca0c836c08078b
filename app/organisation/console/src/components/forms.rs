//! Forms, and the fields that only the console has.

use postern_web::ui::prelude::*;

use super::boxes::Panel;
use super::marks::count_mark;
use super::text::{hint_line, hint_suffix};

/// A form that changes something, in a narrow panel of its own. The change is made only once, even if the form is
/// submitted several times.
///
/// On a confirmation page, the page's title asks the question, and `children` say who is affected and how.
#[component]
pub fn Form(
    #[prop(into)] action: String,
    #[prop(optional)] hidden: Vec<(FormField, String)>,
    /// The label of its button.
    #[prop(into)]
    label: String,
    #[prop(optional)] kind: Kind,
    /// The URL to which "Cancel" leads.
    #[prop(optional, into)]
    cancel: Option<String>,
    /// Whether the form posts a file.
    #[prop(optional)]
    multipart: bool,
    #[prop(optional)] validated_by: ValidatedBy,
    /// Leaves out the panel, for a form that is a part of a section or of a larger panel.
    #[prop(optional)]
    is_embedded: bool,
    children: Children,
) -> impl IntoView {
    let form = view! {
        <PostForm action multipart validated_by class="form">
            <Hidden fields=hidden />
            {children()}
            <div class="actions"><Submit label kind />{cancel.map(cancel_link)}</div>
        </PostForm>
    }
    .into_any();
    if is_embedded { form } else { view! { <Panel is_narrow=true>{form}</Panel> }.into_any() }
}

pub fn cancel_link(href: String) -> AnyView {
    view! { <ButtonLink label=t!("console-cancel") href kind=Kind::Outlined /> }.into_any()
}

/// A drop-down list of values and their labels.
#[component]
pub fn Select(
    #[prop(into)] field: FormField,
    #[prop(into)] label: String,
    options: Vec<(String, String)>,
    #[prop(optional, into)] chosen: String,
) -> impl IntoView {
    let chosen = field.value_or(chosen);
    let name = field.name;
    let options = options.into_iter().map(|(value, label)| {
        let selected = value == chosen;
        view! { <option value=value selected=selected>{label}</option> }
    });
    view! {
        <div class="field">
            <label for=name>{label}</label>
            <div class="field-row"><select class="input" id=name name=name>{options.collect_view()}</select></div>
        </div>
    }
    .into_any()
}

#[component]
pub fn FileField(
    #[prop(into)] field: FormField,
    #[prop(into)] label: String,
    #[prop(into)] hint: String,
    /// The media types that the file picker offers.
    #[prop(optional)]
    accept: Option<&'static str>,
) -> impl IntoView {
    let name = field.name;
    view! {
        <div class="field">
            <label for=name>{label}</label>
            <input class="file" type="file" id=name name=name accept=accept required=true aria-describedby="file-hint" />
            <p class="hint" id="file-hint">{hint}</p>
        </div>
    }
    .into_any()
}

/// Checkboxes or radio buttons that belong together, side by side.
#[component]
pub fn Fieldset(
    #[prop(into)] legend: String,
    #[prop(optional, into)] hint: Option<String>,
    children: Children,
) -> impl IntoView {
    view! {
        <fieldset>
            <legend>{legend}</legend>
            {hint.map(hint_line)}
            <div class="options">{children()}</div>
        </fieldset>
    }
    .into_any()
}

/// A checkbox with its label, and an optional second line.
#[component]
pub fn Checkbox(
    #[prop(into)] field: FormField,
    #[prop(default = "yes".to_owned(), into)] value: String,
    #[prop(into)] label: String,
    #[prop(optional, into)] hint: Option<String>,
    #[prop(optional)] checked: bool,
) -> impl IntoView {
    view! { <Tick field value checked class="checkbox"><span>{label}{hint.map(hint_suffix)}</span></Tick> }.into_any()
}

/// A checkbox that is styled as a chip with a border. Use it inside a [`Fieldset`].
#[component]
pub fn CheckboxChip(
    #[prop(into)] field: FormField,
    #[prop(into)] value: String,
    #[prop(into)] label: String,
    #[prop(optional)] count: Option<usize>,
    #[prop(optional)] checked: bool,
) -> impl IntoView {
    let count = count.map(|count| (" ", count_mark(count)));
    view! { <Tick field value checked class="checkbox-chip">{label}{count}</Tick> }.into_any()
}

/// A radio button with an explanation, in a [`Fieldset`]. `children` are fields that belong to this option.
#[component]
pub fn RadioCard(
    #[prop(into)] field: FormField,
    #[prop(into)] value: String,
    #[prop(into)] label: String,
    /// The lines below the label.
    #[prop(optional)]
    hints: Vec<String>,
    /// A symbol after the label.
    #[prop(optional)]
    mark: Option<AnyView>,
    #[prop(optional)] checked: bool,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let hints = hints.into_iter().map(hint_suffix);
    let checked = field.is_checked(&value, checked);
    view! {
        <div class="radio-card">
            <label>
                <input type="radio" name=field value=value checked=checked />
                <span><strong>{label}</strong>{hints.collect_view()}</span>
                {mark}
            </label>
            {children.map(|children| children())}
        </div>
    }
    .into_any()
}
