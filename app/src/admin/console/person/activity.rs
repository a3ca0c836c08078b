//! A person's own activity log, which takes one round trip however large the audit log is.

use postern_core::model::Event;
use postern_core::model::Permission::ReadAuditLog;

use super::subject::{Subject, in_one_line, quiet_link, section_link};
use crate::account::{describe_activity, is_suspicious};
use crate::admin::console::components::{Panel, Section, url};
use crate::i18n::event_source;
use crate::ui::factor::FactorCatalog;
use crate::ui::prelude::*;

/// How many events the overview lists.
const MAX_IN_OVERVIEW: usize = 3;

pub fn section(subject: &Subject, catalog: &FactorCatalog) -> AnyView {
    let title = t!("console-person-activity", "recent");
    let events = &subject.person.activity;
    let all = (!events.is_empty()).then(|| section_link(t!("console-show-all"), &title, subject.tab_url("activity")));
    let rows = events.iter().take(MAX_IN_OVERVIEW).map(|event| row(subject, event, catalog, None));
    let content = timeline(rows.collect());
    view! { <Section title actions=all.into_any()>{content}</Section> }.into_any()
}

pub fn tab(subject: &Subject, catalog: &FactorCatalog) -> AnyView {
    let audit_log = subject.frame.has(ReadAuditLog).then(|| {
        quiet_link(
            t!("console-person-activity", "audit-log"),
            url(Page::AdminAudit, &[("account", &subject.account().id)]),
        )
    });
    let events = subject.person.activity.iter();
    let rows = events.map(|event| row(subject, event, catalog, Some(event_source(&event.source))));
    let content = timeline(rows.collect());
    view! {
        <Panel title=t!("console-person-activity") actions=audit_log.into_any() is_padded=true>
            <p class="hint">{t!("console-person-activity", "hint")}</p>
            {content}
        </Panel>
    }
    .into_any()
}

fn timeline(rows: Vec<AnyView>) -> AnyView {
    if rows.is_empty() {
        view! { <p class="quiet">{t!("console-person-activity", "none")}</p> }.into_any()
    } else {
        view! { <ol class="activity">{rows}</ol> }.into_any()
    }
}

fn row(subject: &Subject, event: &Event, catalog: &FactorCatalog, source: Option<String>) -> AnyView {
    let time = view! { <RelativeTime at=event.at now=subject.frame.now /> }.into_any();
    let facts = in_one_line([time].into_iter().chain(source.map(IntoAny::into_any)));
    let text = describe_activity(event, catalog);
    view! { <li class:suspicious=is_suspicious(event.kind)><p>{text}</p><p class="hint">{facts}</p></li> }.into_any()
}
