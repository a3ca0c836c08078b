//! The pages of groups with fixture data.

use postern_admin::{AccountPage, AccountSummary};
use postern_core::model::Role::{Administrator, Auditor};
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_management::{GroupApplication, GroupDetails, GroupView};
use postern_web::ui::samples::Samples;

use super::details::Members;
use super::{delete, details, edit, list, members};
use crate::prelude::*;
use crate::sample_data::{Pages, group, link, summary};

pub fn samples(samples: &mut Samples) {
    let mut pages = Pages { samples, prefix: "console-" };

    pages.add("groups", paths::GROUPS, &|frame| list::view(frame, vec![staff().group, team(1)], "", 0));
    pages.add("groups-empty", paths::GROUPS, &|frame| list::view(frame, Vec::new(), "", 0));
    for (name, role) in [("group", Administrator), ("group-read-only", Auditor)] {
        let members = || Members { search: String::new(), is_first_page: true, people: people() };
        pages.add_as(role, name, paths::GROUP, &|frame| details::view(frame, staff(), members()));
    }
    pages.add("group-mapped", paths::GROUP, &|frame| {
        let mut details = staff();
        details.group.directory_dn = Some("cn=staff,ou=groups,dc=example,dc=org".into());
        let mut people = people();
        people.items[0].directory = Some(link());
        details::view(frame, details, Members { search: String::new(), is_first_page: true, people })
    });

    pages.add("group-new", paths::NEW_GROUP, &edit::new_view);
    for (name, is_in_file) in [("group-edit", false), ("group-edit-in-file", true)] {
        let details = || GroupDetails { is_in_file, ..staff() };
        pages.add(name, paths::EDIT_GROUP, &|frame| edit::edit_view(frame, details()));
    }
    pages.add("group-add-people", paths::ADD_MEMBERS, &|frame| {
        let earlier = AccountSummary { id: "BAQEBAQEBAQEBAQEBAQEBA".into(), ..summary() };
        members::view(frame, staff(), String::new(), people(), &TickedPeople(vec![earlier]))
    });
    for (name, applications) in [("group-delete", Vec::new()), ("group-delete-in-use", staff().applications)] {
        let details = || GroupDetails { applications: applications.clone(), ..staff() };
        pages.add(name, paths::DELETE_GROUP, &|frame| delete::view(frame, details(), people().items));
    }
    pages.add("group-picker-many", paths::INVITE, &|frame| {
        let groups = (1..=13).map(team).collect();
        let chosen = vec![team(7).name];
        let picker = view! { <GroupPicker field="group" legend=t!("console-groups") groups chosen /> };
        view! { <ConsolePage frame title=t!("console-groups")>{picker}</ConsolePage> }.into_any()
    });
}

fn staff() -> GroupDetails {
    let application =
        |name: &str, level| GroupApplication { id: name.to_lowercase(), name: name.to_owned(), admits: true, level };
    GroupDetails {
        name: "staff".parse().expect("a name"),
        group: GroupView {
            id: "AgICAgICAgICAgICAgICAg".into(),
            name: "staff".into(),
            description: Some("All employees".into()),
            members: 52,
            applications: vec!["Payroll".into(), "Wiki".into()],
            directory_dn: None,
        },
        applications: vec![application("Payroll", None), application("Wiki", Some(2))],
        is_in_file: false,
    }
}

fn team(number: usize) -> GroupView {
    group(&format!("team-{number}"), number)
}

fn people() -> AccountPage {
    let invited = AccountSummary {
        id: "AwMDAwMDAwMDAwMDAwMDAw".into(),
        display_name: Some("Grace Hopper".into()),
        state: LifecycleState::Invited,
        status: AccountStatus::Invited,
        role: None,
        groups: Vec::new(),
        ..summary()
    };
    AccountPage { items: vec![summary(), invited], next: Some("cursor".into()), total: 52 }
}
