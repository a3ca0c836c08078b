//! The door icon that shows whether a walkthrough step is completed.

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

use super::steps::StepState;

/// A decorative door icon for a step's state. The adjacent text carries the same information.
#[component]
pub fn Door(state: StepState, #[prop(optional)] just_passed: bool) -> impl IntoView {
    let class = state.class();
    let opening = if just_passed { " opening" } else { "" };
    // Every step shows a door, and a drawing costs far less as one piece of text than as a tree of views.
    InertElement::new(format!(include_str!("door.svg"), class = class, opening = opening))
}
