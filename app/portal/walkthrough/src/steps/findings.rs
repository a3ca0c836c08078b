//! The collapsible section that shows a visitor the technical details of their last verification.

use postern_web::ui::prelude::*;

/// A note that explains one value of a verification to the visitor, such as a passkey's signature counter.
pub enum Finding {
    /// Describes a check that succeeded, such as user verification.
    Passed(String),
    Remark(String),
}

/// A collapsible list of technical details. Build the `rows` with [`finding_row`].
#[component]
pub fn FindingsCard(title: String, rows: Vec<AnyView>) -> impl IntoView {
    view! {
        <Disclosure summary=title>
            <Card class="findings">
                <dl>{rows}</dl>
            </Card>
        </Disclosure>
    }
}

pub fn finding_row(name: String, value: AnyView, finding: Finding) -> AnyView {
    let (icon, text) = match finding {
        Finding::Passed(text) => (Some(view! { <Icon name=IconName::Check /> }), text),
        Finding::Remark(text) => (None, text),
    };
    view! {
        <div>
            <dt>{name}</dt>
            <dd class="found-value">{value}</dd>
            <dd class="finding">{icon}<span>{text}</span></dd>
        </div>
    }
    .into_any()
}
