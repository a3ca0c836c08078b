//! Recovery codes: how many are left, and new ones.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::i18n::SLOT;
use crate::pages::parts::{Card, Day, Disclosure, Kind, OneButton, embed};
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
                <p>{t!("account-no-codes")}</p>
                <OneButton once=true action=actions.new_codes label=t!("account-get-codes") kind=Kind::Outlined />
            </Card>
        }
        .into_any(),
        None => view! {
            <Card>
                <p>{t!("account-no-codes")}" "{t!("account-codes-later")}</p>
            </Card>
        }
        .into_any(),
    };
    view! { <Section id="codes" title=t!("account-codes") text=t!("account-codes-text")>{inside}</Section> }.into_any()
}

fn some(codes: CodesView, actions: Actions) -> AnyView {
    let CodesView { left, of, made } = codes;
    let few = left <= FEW;
    let dots = (0..of).map(|n| if n < left { "dot" } else { "dot spent" });
    let dots = dots.map(|class| view! { <span class=class></span> }).collect_view();
    let warning = few.then(|| view! { <p class="few"><strong>{t!("account-few-codes")}</strong></p> });
    let renew = view! {
        <Disclosure summary=t!("account-renew") open=few>
            <p class="quiet">{t!("account-renew-text")}</p>
            <OneButton once=true action=actions.new_codes label=t!("account-renew-now") kind=Kind::Outlined />
        </Disclosure>
    };
    view! {
        <Card>
            <div class="left-of">
                <p><strong>{t!("account-codes-left", count = left, total = of)}</strong>" "<span class="quiet">{embed(&t!("account-codes-created", time = SLOT), view! { <Day at=made /> })}</span></p>
                <p class="dots" aria-hidden="true">{dots}</p>
                {warning}
            </div>
            {renew}
        </Card>
    }
    .into_any()
}
