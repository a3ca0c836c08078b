//! The token of forms that must not run twice. Each rendered page has one, in a hidden field of these forms.

use leptos::prelude::{provide_context, use_context};

use crate::Services;

/// The name of the hidden field.
pub const FIELD: &str = "submission";

/// The token of the page that is being rendered.
#[derive(Clone)]
struct PageToken(String);

/// Creates a token for the page that is about to be rendered.
pub fn provide_token(portal: &Services) {
    provide_context(PageToken(portal.submissions.new_token().as_str().to_owned()));
}

/// Returns the token of the page that is being rendered; `None` if it was given none.
pub fn page_token() -> Option<String> {
    use_context::<PageToken>().map(|PageToken(token)| token)
}

/// Sets a fixed token for a sample page.
#[cfg(test)]
pub fn provide_sample_token() {
    provide_context(PageToken("1790000000-AAAAAAAAAAAAAAAAAAAAAA".to_owned()));
}
