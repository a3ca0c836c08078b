//! A list of steps with their states.

use leptos::prelude::*;

use super::{Door, FactorCardState};

#[derive(Clone, Debug)]
pub struct StepView {
    pub state: FactorCardState,
    pub name: String,
    /// The description of the state.
    pub small: String,
}

#[component]
pub fn Steps(steps: Vec<StepView>, #[prop(into)] label: String) -> impl IntoView {
    let steps = steps
        .into_iter()
        .map(|StepView { state, name, small }| {
            let current = (state == FactorCardState::Next).then_some("step");
            view! {
                <li class="step" aria-current=current>
                    <Door state=state />
                    <span class="step-words">
                        <span class="step-name">{name}</span>
                        <span class="step-small">{small}</span>
                    </span>
                </li>
            }
        })
        .collect_view();
    view! { <ol class="step-doors" aria-label=label>{steps}</ol> }
}
