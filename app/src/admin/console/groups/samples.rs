//! The pages of groups with fixture data.

use postern_core::model::Role::{self, Administrator, Auditor};

use super::details::Members;
use super::{delete, details, edit, list, members};
use crate::admin::console::Frame;
use crate::admin::console::components::{ConsolePage, GroupPicker};
use crate::admin::console::samples::{link, summary};
use crate::admin::{AccountPage, AccountSummary, GroupApplication, GroupDetails, GroupView};
use crate::ui::prelude::*;
use crate::ui::samples::Samples;
use crate::users::AccountState;

pub fn samples(samples: &mut Samples, frame: &dyn Fn(Page, Role) -> Frame) {
    let mut add = |name: &str, page, role, view: &dyn Fn(Frame) -> AnyView| {
        samples.add(format!("console-{name}"), page, || view(frame(page, role)));
    };
    add("groups", Page::AdminGroups, Administrator, &|frame| list::view(frame, vec![staff().group, team(1)], "", 0));
    add("groups-empty", Page::AdminGroups, Administrator, &|frame| list::view(frame, Vec::new(), "", 0));
    for (name, role) in [("group", Administrator), ("group-read-only", Auditor)] {
        let members = || Members { search: String::new(), is_first_page: true, people: people() };
        add(name, Page::AdminGroup, role, &|frame| details::view(frame, staff(), members()));
    }
    add("group-mapped", Page::AdminGroup, Administrator, &|frame| {
        let mut details = staff();
        details.group.directory_dn = Some("cn=staff,ou=groups,dc=example,dc=org".into());
        let mut people = people();
        people.items[0].directory = Some(link());
        details::view(frame, details, Members { search: String::new(), is_first_page: true, people })
    });
    add("group-new", Page::AdminNewGroup, Administrator, &edit::new_view);
    for (name, is_in_file) in [("group-edit", false), ("group-edit-in-file", true)] {
        let details = || GroupDetails { is_in_file, ..staff() };
        add(name, Page::AdminEditGroup, Administrator, &|frame| edit::edit_view(frame, details()));
    }
    add("group-add-people", Page::AdminAddMembers, Administrator, &|frame| {
        members::view(frame, staff(), String::new(), people())
    });
    for (name, applications) in [("group-delete", Vec::new()), ("group-delete-in-use", staff().applications)] {
        let details = || GroupDetails { applications: applications.clone(), ..staff() };
        add(name, Page::AdminDeleteGroup, Administrator, &|frame| delete::view(frame, details(), people().items));
    }
    add("group-picker-many", Page::AdminInvite, Administrator, &|frame| {
        let groups = (1..=13).map(team).collect();
        let chosen = vec![team(7).name];
        let picker = view! { <GroupPicker name="group" legend=t!("console-groups") groups chosen /> };
        view! { <ConsolePage frame title=t!("console-groups")>{picker}</ConsolePage> }.into_any()
    });
}

fn staff() -> GroupDetails {
    let application = |name: &str, level| GroupApplication { id: name.to_lowercase(), name: name.to_owned(), level };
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
    let name = format!("team-{number}");
    GroupView {
        id: name.clone(),
        name,
        description: None,
        members: number,
        applications: Vec::new(),
        directory_dn: None,
    }
}

fn people() -> AccountPage {
    let invited = AccountSummary {
        id: "AwMDAwMDAwMDAwMDAwMDAw".into(),
        display_name: Some("Grace Hopper".into()),
        state: AccountState::Invited,
        role: None,
        groups: Vec::new(),
        ..summary()
    };
    AccountPage { items: vec![summary(), invited], next: Some("cursor".into()), total: 52 }
}
