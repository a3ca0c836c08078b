//! What stands for an application or a person. The stylesheet draws initials, so they are not read aloud or copied.

use leptos::prelude::*;

use crate::ui::site::Site;

const FILLS: [&str; 4] = ["monogram", "monogram ink", "monogram wash", "monogram sand"];

/// The uploaded icon of the application with this name, or else its [`Monogram`].
#[component]
pub fn ApplicationIcon(#[prop(into)] name: String) -> impl IntoView {
    match use_context::<Site>().and_then(|site| site.application_icon(&name)) {
        Some(path) => view! { <img class="monogram" src=path alt="" loading="lazy" /> }.into_any(),
        None => view! { <Monogram name /> }.into_any(),
    }
}

/// The first letter of an application on a square. The fill follows from the name, so it is the same on every page.
#[component]
pub fn Monogram(#[prop(into)] name: String) -> impl IntoView {
    let fill = FILLS[name.bytes().map(usize::from).sum::<usize>() % FILLS.len()];
    view! { <span class=fill data-initials=first_letter(&name) aria-hidden="true"></span> }
}

/// The initials of a person in a circle. `name` may be an email address.
#[component]
pub fn Avatar(#[prop(into)] name: String) -> impl IntoView {
    view! { <span class="avatar" data-initials=initials(&name) aria-hidden="true"></span> }
}

/// Returns the first letters of the first and the last word.
pub(in crate::ui) fn initials(name: &str) -> String {
    let mut words = name.split_whitespace();
    [words.next(), words.next_back()].into_iter().flatten().map(first_letter).collect()
}

fn first_letter(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_uppercase).take(1).collect()
}

#[cfg(test)]
mod tests {
    use super::initials;

    #[test]
    fn initials_are_first_letters_of_first_and_last_word() {
        for (name, expected) in [("Ada King Lovelace", "AL"), ("émile", "É"), ("ada@example.org", "A"), ("*", "")] {
            assert_eq!(initials(name), expected);
        }
    }
}
