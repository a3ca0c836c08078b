//! Recovery codes: how many are left, and new ones.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::pages::parts::{Card, Day, Disclosure, Kind, OneButton};
use crate::words::account::words;
use postern_core::model::Timestamp;

/// The highest number of codes left at which the page recommends new ones.
const FEW: usize = 3;

#[derive(Clone, Copy, Debug)]
pub struct CodesView {
    pub left: usize,
    /// The number of codes in the set.
    pub of: usize,
    pub made: Timestamp,
}

pub(super) fn codes(codes: Option<CodesView>, has_factor: bool, actions: Actions) -> AnyView {
    let inside = match codes {
        Some(codes) => some(codes, actions),
        None if has_factor => view! {
            <Card>
                <p>{words().no_codes}</p>
                <OneButton once=true action=actions.new_codes label=words().get_codes kind=Kind::Outlined />
            </Card>
        }
        .into_any(),
        None => view! {
            <Card>
                <p>{words().no_codes}" "{words().codes_later}</p>
            </Card>
        }
        .into_any(),
    };
    view! { <Section id="codes" title=words().codes text=words().codes_text>{inside}</Section> }.into_any()
}

fn some(codes: CodesView, actions: Actions) -> AnyView {
    let CodesView { left, of, made } = codes;
    let few = left <= FEW;
    let dots = (0..of).map(|n| if n < left { "dot" } else { "dot spent" });
    let dots = dots.map(|class| view! { <span class=class></span> }).collect_view();
    let warning = few.then(|| view! { <p class="few"><strong>{words().few_codes}</strong></p> });
    let renew = view! {
        <Disclosure summary=words().renew open=few>
            <p class="quiet">{words().renew_text}</p>
            <OneButton once=true action=actions.new_codes label=words().renew_now kind=Kind::Outlined />
        </Disclosure>
    };
    view! {
        <Card>
            <div class="left-of">
                <p><strong>{(words().codes_left)(left, of)}</strong>" "<span class="quiet">{words().codes_made}<Day at=made />"."</span></p>
                <p class="dots" aria-hidden="true">{dots}</p>
                {warning}
            </div>
            {renew}
        </Card>
    }
    .into_any()
}
