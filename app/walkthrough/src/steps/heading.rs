//! The heading of a step.

use postern_web::ui::prelude::*;

use crate::progress::{NextStep, NextStepButton};

/// A heading with the button to the next step beside it, so that the explanations below it are optional reading.
#[component]
pub fn StepHeading(title: String, lede: String, next: Option<NextStep>) -> impl IntoView {
    view! {
        <div class="step-heading">
            <Heading title lede />
            {next.map(|next| view! { <div class="next-step"><NextStepButton next /></div> })}
        </div>
    }
}
