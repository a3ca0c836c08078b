//! The pages for path rules and reviews, with fixture data.

use std::collections::BTreeMap;

use postern_admin::{AccountPage, AccountSummary};
use postern_applications::{ApplicationFields, PathRuleFields, Source};
use postern_management::{
    AffectedPeople, AffectedPerson, ApplicationProfile, ApplicationView, ConnectionKind, Impact, LevelCoverage,
};
use postern_web::ui::samples::Samples;

use super::column::access_column;
use super::draft::{ChangeKind, Draft};
use super::effects::Review;
use super::fields::Candidates;
use super::{editor, review};
use crate::prelude::*;
use crate::sample_data::{Pages, address, group, summary};

pub fn samples(samples: &mut Samples) {
    let mut pages = Pages { samples, prefix: "console-access-" };
    let wiki = wiki();

    pages.add("announced", paths::APPLICATION, &|frame| {
        let level_from = Some("2027-03-22T00:00:00Z".to_owned());
        let settings = ApplicationFields { level: Some(3), level_from, ..wiki.settings.clone() };
        let coverage = LevelCoverage { active: 38, by_level: [38, 35, 31], invited: 0, lapsed: 0 };
        let application = ApplicationView { settings, ..wiki.clone() };
        let profile = ApplicationProfile { application, refusals: Vec::new(), start_url: None, coverage };
        let column = access_column(&frame, &profile, candidates().groups);
        view! { <ConsolePage frame title="Wiki">{column}</ConsolePage> }.into_any()
    });
    pages.add("rule", paths::PATH_RULE, &|frame| {
        let frame = Frame { flash: AdminRefusal::Invalid(Field::Path).into(), ..frame };
        editor::view(frame, &wiki, Draft::of_rule(&wiki, Some(1)), candidates())
    });
    pages.add("search", paths::REVIEW_ACCESS, &|frame| {
        let draft = Draft { search: "example.org".into(), ..Draft::of_application(&wiki) };
        let found = Some(AccountPage { items: vec![bruno()], next: None, total: 1 });
        editor::view(frame, &wiki, draft, Candidates { found, ..candidates() })
    });
    pages.add("stricter", paths::REVIEW_ACCESS, &|frame| {
        let settings = ApplicationFields { level: Some(3), ..wiki.settings.clone() };
        let weaker_paths = vec!["/public".to_owned()];
        let impact = Impact { need_factor: affected(), needed_level: 3, ready: 31, weaker_paths, ..Impact::default() };
        let after = ApplicationView { level: 3, settings, ..wiki.clone() };
        let draft = Draft { level: Some(3), ..Draft::of_application(&wiki) };
        let digest = String::new();
        review::view(frame, &Review { draft, before: wiki.clone(), after, impact, digest, people: vec![bruno()] })
    });
    pages.add("remove-rule", paths::REVIEW_ACCESS, &|frame| {
        let settings = ApplicationFields { paths: Some(vec![public_rule()]), ..wiki.settings.clone() };
        let impact = Impact { gain_access: affected(), accepts_weaker_proof: true, ..Impact::default() };
        let after = ApplicationView { settings, ..wiki.clone() };
        let draft = Draft { rule: Some(1), ..Draft::new(&wiki, ChangeKind::RemoveRule) };
        let digest = String::new();
        review::view(frame, &Review { draft, before: wiki.clone(), after, impact, digest, people: vec![bruno()] })
    });
}

fn public_rule() -> PathRuleFields {
    PathRuleFields { path: "/public".into(), methods: vec!["GET".into()], public: true, ..PathRuleFields::default() }
}

fn wiki() -> ApplicationView {
    let admin_rule = PathRuleFields {
        path: "/admin".into(),
        who: Some(vec!["group:it".into()]),
        level: Some(3),
        fresh: Some(600),
        ..PathRuleFields::default()
    };
    ApplicationView {
        id: "3f".repeat(16),
        name: "Wiki".into(),
        client_id: None,
        connection: ConnectionKind::ReverseProxy,
        source: Source::Store,
        level: 2,
        last_request_at: None,
        warnings: Vec::new(),
        settings: ApplicationFields {
            who: Some(vec!["group:staff".into(), "ada@example.org".into(), "@example.net".into()]),
            level: Some(2),
            paths: Some(vec![public_rule(), admin_rule]),
            ..ApplicationFields::default()
        },
        addresses: BTreeMap::new(),
    }
}

fn candidates() -> Candidates {
    Candidates { groups: vec![group("it", 3), group("staff", 34)], ..Candidates::default() }
}

fn affected() -> AffectedPeople {
    let AccountSummary { id, user_name, address, .. } = bruno();
    let person = AffectedPerson { address: address.address, user_name, id, level: 2, urls: Vec::new() };
    AffectedPeople { total: 1, items: vec![person] }
}

fn bruno() -> AccountSummary {
    AccountSummary {
        user_name: "bruno".into(),
        display_name: Some("Bruno Keller".into()),
        address: address("bruno"),
        role: None,
        groups: Vec::new(),
        ..summary()
    }
}
