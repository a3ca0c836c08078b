//! The pages about people with fixture data.

use std::time::Duration;

use postern_admin::{
    AccountAction, AccountSummary, EmailStatus, ImportPreview, Invitation, InvitationReport, LastEmail, NamedPerson,
    PlannedInvitation,
};
use postern_core::model::{EmailKind, Role};
use postern_identity::import::{FileProblem, invalid};
use postern_identity::people::{AccountStatus, LifecycleState, StatusCounts};
use postern_management::{BulkEntry, BulkPreview, GroupView, ListedPerson, PeopleList, Skip};
use postern_web::ui::samples::{Samples, at};

use super::bulk::{self, Proposal};
use super::list_query::ListQuery;
use super::selection::Preselection;
use super::{bulk_result, import, invite, list, release};
use crate::prelude::*;
use crate::sample_data::{Pages, address, group, summary};

pub fn samples(samples: &mut Samples) {
    let mut pages = Pages { samples, prefix: "admin-people" };
    let nobody = Preselection::People(TickedPeople::default());
    let everybody = ListQuery::default();
    let filtered = ListQuery::parse("search=zed&group=staff&level=2&status=disabled");

    pages.add("", paths::PEOPLE, &|frame| list::view(frame, &everybody, &people(), &groups(), &nobody));
    pages.add_as(Role::HelpDesk, "-all-selected", paths::PEOPLE, &|frame| {
        list::view(frame, &everybody, &people(), &[], &Preselection::AllPages)
    });
    pages.add_as(Role::Auditor, "-read-only", paths::PEOPLE, &|frame| {
        list::view(frame, &everybody, &people(), &[], &nobody)
    });
    pages.add("-no-match", paths::PEOPLE, &|frame| {
        list::view(frame, &filtered, &PeopleList::default(), &groups(), &nobody)
    });
    pages.add("-confirm", paths::BULK_ACTION, &confirmation);
    pages.add("-results", paths::BULK_RESULT, &|frame| {
        let links = bulk_result::onward_links(&ListQuery::default(), None);
        bulk_result::view(frame, AccountAction::AddGroup, "staff", entries(), links)
    });

    pages.add("-invite", paths::INVITE, &|frame| invite::view(frame, groups(), None));
    pages.add("-release", paths::RELEASE_ADDRESS, &release::view);
    pages.add("-import-refused", paths::IMPORT, &|frame| {
        let flash = AdminRefusal::invalid_file(vec![FileProblem::new("7", invalid("address"))]).into();
        import::view(Frame { flash, ..frame }, groups())
    });
    pages.add("-import-preview", paths::IMPORT, &|frame| {
        import::preview_view(frame, preview(), vec![("file".into(), "bruno@example.org".to_owned())])
    });
}

fn groups() -> Vec<GroupView> {
    vec![GroupView { id: "AgICAgICAgICAgICAgICAg".into(), ..group("staff", 2) }]
}

fn person(number: u8, name: &str, state: LifecycleState) -> ListedPerson {
    let has_signed_in = state != LifecycleState::Invited;
    let status = match state {
        LifecycleState::Invited => AccountStatus::InvitationExpired,
        LifecycleState::Active => AccountStatus::Active,
        LifecycleState::Disabled => AccountStatus::Disabled,
    };
    let account = AccountSummary {
        id: postern_core::model::UserId::from([number; 16]).to_string(),
        user_name: name.to_lowercase(),
        state,
        status,
        display_name: Some(name.to_owned()),
        address: address(&name.to_lowercase()),
        last_used_at: None,
        role: None,
        factors: Vec::new(),
        sessions: 0,
        ..summary()
    };

    let actions = match state {
        LifecycleState::Invited => vec![AccountAction::Disable, AccountAction::ResendInvitation],
        LifecycleState::Active => vec![AccountAction::Remind, AccountAction::Disable],
        LifecycleState::Disabled => Vec::new(),
    };
    ListedPerson {
        account,
        level: has_signed_in.then_some(1),
        last_sign_in: has_signed_in.then(at),
        invitation_expires_at: (!has_signed_in).then(|| at() - Duration::from_hours(24)),
        actions,
    }
}

fn people() -> PeopleList {
    let mut ada = person(1, "Ada", LifecycleState::Active);
    ada.account.role = Some(Role::Auditor);
    let mut bruno = person(2, "Bruno", LifecycleState::Invited);
    bruno.account.last_email = Some(LastEmail {
        kind: EmailKind::Invitation,
        status: EmailStatus::Rejected,
        at: at().rfc3339(),
        reply: Some("550 5.1.1".to_owned()),
    });
    PeopleList {
        people: vec![
            ada,
            bruno,
            person(3, "Carmen", LifecycleState::Invited),
            person(4, "Hugo", LifecycleState::Disabled),
        ],
        next: Some("cursor".to_owned()),
        total: 52,
        offset: 0,
        counts: StatusCounts { all: 52, by_status: [0, 49, 3, 1, 1, 1, 2, 0, 0, 0] },
    }
}

fn entries() -> Vec<BulkEntry> {
    let entry = |number, name: &str, skip| BulkEntry {
        person: NamedPerson {
            id: [number; 16].into(),
            display_name: Some(name.to_owned()),
            user_name: name.to_lowercase(),
            is_invited: false,
        },
        address: address(&name.to_lowercase()).address,
        has_role: false,
        skip,
    };
    vec![entry(1, "Ada", None), entry(2, "Bruno", Some(Skip::HasRole))]
}

fn confirmation(frame: Frame) -> AnyView {
    let proposal = Proposal {
        action: AccountAction::AddGroup,
        group: None,
        groups: groups(),
        preview: BulkPreview { entries: entries(), remaining: 50, next: Some("cursor".to_owned()) },
        losses: postern_admin::Losses::default(),
        keys: Vec::new(),
        query: "action=add-group&all=yes".to_owned(),
    };
    let title = bulk::title(&proposal);
    let content = bulk::content(&frame, proposal);
    view! { <ConsolePage frame title>{content}</ConsolePage> }.into_any()
}

fn preview() -> ImportPreview {
    let invitation = Invitation {
        address: address("bruno"),
        display_name: Some("Bruno Keller".to_owned()),
        user_name: "bruno".to_owned(),
        groups: vec!["sales".parse().expect("a group")],
        sent: true,
        created_groups: Vec::new(),
        ends_at: Some("2030-04-01T00:00:00Z".to_owned()),
        until: at().rfc3339(),
        expired: false,
    };

    let report = InvitationReport {
        invited: 1,
        already_invited: 2,
        have_account: 1,
        skipped: vec![FileProblem::new("ada@example.org", t!("import-skipped-has-account"))],
        groups: [("sales".to_owned(), 1)].into(),
        removed_groups: [("staff".to_owned(), 1)].into(),
        created_groups: vec!["sales".to_owned()],
        ignored_columns: vec!["Office".to_owned()],
        external_addresses: vec!["bruno@example.org".to_owned()],
        random_user_names: 0,
    };

    let people = vec![PlannedInvitation {
        invitation,
        earlier_groups: Vec::new(),
        is_repetition: false,
        is_new: false,
        has_final_user_name: true,
    }];
    ImportPreview { people, report, digest: String::new() }
}
