//! The tab with the people whom an application admits.

use super::page::Tab;
use crate::admin::ApplicationView;
use crate::admin::application_profile::{AdmittedPeople, AdmittedPerson};
use crate::admin::console::components::{
    Choice, Column, Empty, Filters, Level, Pager, PersonLink, Place, Search, Status, Table, url,
};
use crate::admin::console::person::describe_verdict;
use crate::ui::prelude::*;

pub fn people_tab(application: &ApplicationView, search: &str, people: AdmittedPeople) -> AnyView {
    let id = &application.id;
    if people.total == 0 && search.is_empty() {
        let text = path_rules_hint(application).unwrap_or_default();
        return view! { <Empty icon=IconName::Users title=t!("console-app-nobody") text /> }.into_any();
    }
    let hidden = vec![("id", id.clone()), ("tab", Tab::People.name().to_owned())];
    let value = search.to_owned();
    let hint = path_rules_hint(application).map(|hint| view! { <p class="hint">{hint}</p> });
    let filters = view! {
        <Filters>
            <Search page=Page::AdminApplication label=t!("console-app-search-people") value hidden />{hint}
        </Filters>
    };
    (filters, table(id, search, people)).into_any()
}

fn path_rules_hint(application: &ApplicationView) -> Option<String> {
    application.settings.paths.iter().flatten().next().map(|_| t!("console-app-path-rules-differ"))
}

fn table(id: &str, search: &str, AdmittedPeople { items, next, total, offset }: AdmittedPeople) -> AnyView {
    if items.is_empty() {
        return view! { <Empty icon=IconName::Search title=t!("console-app-no-match") /> }.into_any();
    }
    let summary = t!("console-app-range", first = offset + 1, last = offset + items.len(), total = total);
    let page = |cursor: &str| Tab::People.url_with(id, &[("search", search), ("cursor", cursor)]);
    let first = (offset > 0).then(|| page(""));
    let next = next.map(|cursor| Choice::new(t!("console-next"), page(&cursor)));
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-app-column", "email"), Place::WideOnly),
        Column::new(t!("console-app-column", "reaches"), Place::WideOnly),
        Column::new(t!("console-app-column", "access"), Place::SecondLine),
        Column::new(t!("console-actions"), Place::Actions),
    ];
    let rows: Vec<_> = items.into_iter().map(|person| row(id, person)).collect();
    view! { <Table columns rows /><Pager summary first next /> }.into_any()
}

fn row(id: &str, AdmittedPerson { person, address, is_invited, level, verdict }: AdmittedPerson) -> Vec<AnyView> {
    let (tone, icon, text) = if is_invited {
        (Tone::Neutral, IconName::Mail, t!("console-app-invited"))
    } else {
        describe_verdict(&verdict, None)
    };
    let href = url(Page::AdminCheckAccess, &[("id", id), ("person", &person.id)]);
    let described = t!("console-app-check-person", name = person.name.as_str());
    vec![
        view! { <PersonLink id=person.id name=person.name is_invited /> }.into_any(),
        view! { <bdi>{address}</bdi> }.into_any(),
        (!is_invited).then(|| view! { <Level level /> }).into_any(),
        view! { <Status tone icon text /> }.into_any(),
        view! { <ButtonLink label=t!("console-app-check", "button") href described kind=Kind::Quiet /> }.into_any(),
    ]
}
