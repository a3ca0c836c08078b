//! How a list of choices names a sign-in method that an intruder may have added.

use leptos::prelude::*;
use postern_identity::email::FactorSummary;
use postern_identity::i18n::time;

/// Renders the label of a checkbox or radio button. It omits the method's name, which the intruder could choose.
pub fn kind_and_date(factor: &FactorSummary) -> AnyView {
    let kind = factor.kind_name();
    let added = t!("method-added-on", time = time::day_and_time(factor.added_at));

    view! { <span class="tick-words"><span class="tick-name">{kind}</span>" "<span class="quiet small">{added}</span></span> }
        .into_any()
}
