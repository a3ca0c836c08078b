//! The tab with the people whom an application admits.

use postern_identity::people::AccountStatus;
use postern_management::{AdmittedPeople, AdmittedPerson, ApplicationView};

use super::access_review::review_link;
use super::page::Tab;
use crate::prelude::*;

pub fn people_tab(frame: &Frame, application: &ApplicationView, search: &str, people: AdmittedPeople) -> AnyView {
    let id = &application.id;
    let review = review_link(frame, Some(id));

    if people.total == 0 && search.is_empty() {
        let text = path_rules_hint(application).unwrap_or_default();
        return view! { <EmptyState icon=IconName::Users title=t!("console-app-nobody") text>{review}</EmptyState> }
            .into_any();
    }

    let hidden = vec![("id", id.clone()), ("tab", Tab::People.name().to_owned())];
    let value = search.to_owned();
    let hint = path_rules_hint(application).map(hint_line);
    let filters = view! {
        <Filters>
            <Search page=paths::APPLICATION label=t!("console-search-people") value hidden />{review}{hint}
        </Filters>
    };
    (filters, table(id, search, people)).into_any()
}

fn path_rules_hint(application: &ApplicationView) -> Option<String> {
    application.settings.paths.iter().flatten().next().map(|_| t!("console-app-path-rules-differ"))
}

fn table(id: &str, search: &str, AdmittedPeople { items, next, total, offset }: AdmittedPeople) -> AnyView {
    if items.is_empty() {
        return no_results(t!("console-app-no-match"));
    }

    let summary = range_summary(offset, items.len(), total);
    let page = |cursor: &str| Tab::People.url_with(id, &[("search", search), ("cursor", cursor)]);

    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-email"), Place::WideOnly),
        Column::new(t!("console-strongest-method"), Place::WideOnly),
        Column::new(t!("console-access"), Place::SecondLine),
        Column::actions(),
    ];
    let rows: Vec<_> = items.into_iter().map(|person| row(id, person)).collect();
    view! { <Table columns rows />{cursor_pager(summary, offset == 0, next, page)} }.into_any()
}

fn row(id: &str, admitted: AdmittedPerson) -> Vec<AnyView> {
    let AdmittedPerson { person, address, status, has_waiting_passkey, level, verdict } = admitted;
    let is_invited = status != AccountStatus::Active;
    let AccessStatus { tone, icon, text } = if is_invited {
        AccessStatus { tone: Tone::Neutral, icon: IconName::Mail, text: account_status_name(status) }
    } else {
        describe_verdict(&verdict, None, has_waiting_passkey)
    };

    let person_id = person.id.to_string();
    let name = person.name();
    let href = url(paths::CHECK_ACCESS, &[("id", id), ("person", &person_id)]);
    let described = t!("console-app-check-person", name = name);

    vec![
        named_link(&person_id, name, is_invited),
        isolated(address),
        (!is_invited).then(|| view! { <Level level /> }).into_any(),
        view! { <Status tone icon text /> }.into_any(),
        view! { <ButtonLink label=t!("console-check") href described kind=Kind::Quiet /> }.into_any(),
    ]
}
