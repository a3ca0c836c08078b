//! A field of a form on a page. After its form was refused, the field finds the submitted value and the error in the
//! page's flash message, so that no page has to pass them on.

use leptos::prelude::IntoAttributeValue;

use crate::ui::flash::FlashMessage;

/// The path template that matches every form.
const ANY_FORM: &str = "{form}";

/// Returns a [`FormField`](crate::ui::FormField), as in `field!(Rename.name)`. The field must be an argument of that
/// `#[server]` function, so a misspelt name does not compile.
#[macro_export]
macro_rules! field {
    ($form:ident . $name:ident) => {
        const {
            let _ = ::std::mem::offset_of!($form, $name);
            $crate::ui::FormField::new($form::PATH, stringify!($name))
        }
    };
}

/// The name of a field, and the form to which it belongs. A plain name converts to a field that belongs to no form and
/// is never filled in again, which suits a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub struct FormField {
    /// The name under which the value is submitted.
    pub name: &'static str,
    /// The path of the form, which may have a `{parameter}`.
    form: Option<&'static str>,
    /// Which of the submitted values belongs to this field, if several fields have its name.
    position: usize,
}

impl FormField {
    /// Returns the field `name` of the form that is declared at `path`. Prefer [`field!`](crate::field).
    pub const fn new(path: &'static str, name: &'static str) -> Self {
        Self { name, form: Some(path), position: 0 }
    }

    /// Returns the field `name` of the form at `action`, for a component that several forms share.
    pub fn of(action: &str, name: &'static str) -> Self {
        Self::new(ANY_FORM, name).only_if(FlashMessage::shown().is_from(action))
    }

    /// Returns this field in one of several rows that share a form. Only the row whose hidden field `key` was submitted
    /// with the value `id` is filled in again.
    pub fn in_row(self, key: Self, id: &str) -> Self {
        self.only_if(key.value_or("") == id)
    }

    /// Returns the field at `position` among those that have this name.
    pub const fn at(self, position: usize) -> Self {
        Self { position, ..self }
    }

    /// Returns a field that is filled in again only if `condition` holds.
    pub fn only_if(self, condition: bool) -> Self {
        Self { form: self.form.filter(|_| condition), ..self }
    }

    /// Returns the submitted values, or `None` if the page does not show this field's form again.
    pub fn submitted(self) -> Option<Vec<String>> {
        let message = FlashMessage::shown();
        let is_own = message.form.as_deref().is_some_and(|path| self.belongs_to(path));
        is_own.then(|| message.echoed_values(self.name).map(str::to_owned).collect())
    }

    /// Returns the submitted value, or else `initial`. A secret is never among the submitted values.
    pub fn value_or(self, initial: impl Into<String>) -> String {
        self.submitted().and_then(|values| values.into_iter().nth(self.position)).unwrap_or_else(|| initial.into())
    }

    /// Returns whether the checkbox or radio button with this `value` was checked, or else `initial`.
    pub fn is_checked(self, value: &str, initial: bool) -> bool {
        self.submitted().map_or(initial, |values| values.iter().any(|submitted| submitted == value))
    }

    /// Returns whether the page's error is about this field.
    pub fn is_invalid(self) -> bool {
        let message = FlashMessage::shown();
        message.form.as_deref().is_none_or(|path| self.belongs_to(path)) && message.blames(self.name, self.position)
    }

    /// Returns whether the page's error is about a missing value, and this field came back empty.
    pub fn is_missing(self) -> bool {
        let is_own = self.submitted().is_some();
        is_own && FlashMessage::shown().reports_missing_value() && self.value_or("").trim().is_empty()
    }

    fn belongs_to(self, path: &str) -> bool {
        self.form.is_some_and(|template| match template.split_once('{').zip(template.split_once('}')) {
            Some(((before, _), (_, after))) => path.starts_with(before) && path.ends_with(after),
            None => path == template,
        })
    }
}

impl From<&'static str> for FormField {
    fn from(name: &'static str) -> Self {
        Self { name, form: None, position: 0 }
    }
}

/// Lets a view use a field as the `name` attribute of an element.
impl IntoAttributeValue for FormField {
    type Output = &'static str;

    fn into_attribute_value(self) -> &'static str {
        self.name
    }
}

#[cfg(test)]
mod tests {
    use leptos::prelude::{Owner, provide_context};
    use postern_core::model::{Refusal, RequestField};

    use super::*;
    use crate::ui::flash::ShownMessage;

    const KEY: FormField = FormField::new("/forms/{kind}/rename", "key");
    const NAME: FormField = FormField::new("/forms/{kind}/rename", "name");

    fn after_refusal(check: impl FnOnce()) {
        Owner::default().with(|| {
            provide_context(ShownMessage::default());
            let refusal = FlashMessage::from(Refusal::BadSetting(RequestField::Name));
            let mut message = refusal.with("key", "2").with("name", "typed");
            message.form = Some("/forms/totp/rename".to_owned());
            message.show();
            check();
        });
    }

    #[test]
    fn only_the_submitted_row_of_the_submitted_form_is_filled_in_and_marked() {
        after_refusal(|| {
            let state = |field: FormField| (field.value_or("saved"), field.is_invalid());
            for own in [NAME, NAME.in_row(KEY, "2"), FormField::of("/forms/totp/rename", "name")] {
                assert_eq!(state(own), ("typed".to_owned(), true));
            }
            let other_forms =
                [FormField::new("/forms/totp/begin", "name"), FormField::of("/forms/hotp/rename", "name")];
            for other in other_forms.into_iter().chain([NAME.in_row(KEY, "1"), "name".into()]) {
                assert_eq!(state(other), ("saved".to_owned(), false));
            }
        });
    }

    #[test]
    fn list_without_any_tick_stays_without() {
        after_refusal(|| assert!(!FormField::new("/forms/totp/rename", "group").is_checked("staff", true)));
    }
}
