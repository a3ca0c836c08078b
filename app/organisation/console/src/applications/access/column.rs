//! The main column of an application's first tab.

use postern_core::rules::level;
use postern_management::{ApplicationProfile, ApplicationView, ConnectionKind, GroupView, LevelCoverage};

use super::draft::{ChangeKind, Draft, NO_FRESHNESS_LIMIT};
use super::fields::{Candidates, DraftForm, fresh_field, level_field, radius_level, who_fields};
use super::words::{announcement, level_and_age, rules_table, uncounted, who_tags};
use crate::applications::page::can_change;
use crate::prelude::*;

/// Shows who may open an application, and at which level. An admin who may change these settings gets a form instead,
/// in which `groups` are the groups to choose from.
pub fn access_column(frame: &Frame, profile: &ApplicationProfile, groups: Vec<GroupView>) -> AnyView {
    let application = &profile.application;
    let is_editable = can_change(frame, application);
    let settings = if is_editable {
        let candidates = Candidates { groups, ..Candidates::default() };
        application_form(application, Draft::of_application(application), candidates, Some(profile.coverage))
    } else {
        facts(application, profile.coverage)
    };
    (upcoming_banner(application, is_editable), settings, rules(application, is_editable)).into_any()
}

fn upcoming_banner(application: &ApplicationView, is_editable: bool) -> Option<AnyView> {
    let upcoming = application.upcoming_level()?;
    let links = is_editable.then(|| {
        let change = Draft { level: Some(upcoming.level), ..Draft::of_application(application) }.review_url();
        let cancel = Draft::new(application, ChangeKind::CancelLevel).review_url();
        (quiet_link(t!("console-access-change-date"), change), quiet_link(t!("console-access-cancel-level"), cancel))
    });
    let text = announcement(&application.name, upcoming);
    Some(view! { <Banner tone=Tone::Neutral action=links.into_any()>{text}</Banner> }.into_any())
}

/// Renders the form for an application's access settings: who may open it, which level they need, and how recently they
/// must have verified.
///
/// `coverage` counts the people who can meet each level under the saved settings. Pass `None` if the draft may differ
/// from those settings, because the counts would then be wrong.
pub fn application_form(
    application: &ApplicationView,
    draft: Draft,
    candidates: Candidates,
    coverage: Option<LevelCoverage>,
) -> AnyView {
    let hint = coverage.map_or_else(|| t!("console-access-not-saved"), admitted);
    let who = who_fields(application, &draft, candidates, t!("console-access-who-can-open"), hint);
    let level = if application.connection == ConnectionKind::Radius {
        let fields = vec![("level", application.level.to_string()), ("fresh", NO_FRESHNESS_LIMIT.to_string())];
        view! { <Hidden fields />{radius_level()} }.into_any()
    } else {
        let is_shared = application.connection == ConnectionKind::SharedAccount;
        let lowest = if is_shared { level::SECOND_FACTOR } else { level::EMAIL_CODE };
        let level = level_field("level".into(), lowest, draft.level, None, |level| can_meet(coverage?, level));
        let fresh = fresh_field(&draft, t!("console-access-fresh", "never"));
        view! { <div class="level-fields">{level}{fresh}</div> }.into_any()
    };
    view! { <DraftForm draft>{who}{level}</DraftForm> }.into_any()
}

fn admitted(coverage: LevelCoverage) -> String {
    let active = t_count!("console-access-admitted", count = coverage.active);
    match uncounted(coverage.invited) {
        Some(invited) => format!("{active} {invited}"),
        None => active,
    }
}

fn can_meet(coverage: LevelCoverage, level: u8) -> Option<String> {
    let total = coverage.active;
    if total == 0 {
        return None;
    }
    let count = coverage.meeting(level);
    let share = t_count!("console-access-can-meet", count = count, total = postern_identity::i18n::number(total));
    // Explain why some people do not reach even level 1. Everybody can use an email code, so the only possible cause is
    // the setting `require_second_factor`.
    if level == level::EMAIL_CODE && count < total {
        return Some(format!("{share} {}", t!("console-access-portal-minimum")));
    }
    Some(share)
}

fn facts(application: &ApplicationView, coverage: LevelCoverage) -> AnyView {
    let who = who_tags(application, None);
    let level = if application.connection == ConnectionKind::Radius {
        radius_level()
    } else {
        let level = level_and_age(application.level, application.settings.fresh);
        let can_meet = can_meet(coverage, application.level).map(hint_line);
        view! { <Section title=t!("console-required-level")>{can_meet}<p>{level}</p></Section> }.into_any()
    };
    view! { <Section title=t!("console-access-who-can-open") hint=admitted(coverage)>{who}</Section>{level} }.into_any()
}

fn rules(application: &ApplicationView, is_editable: bool) -> Option<AnyView> {
    if application.connection != ConnectionKind::ReverseProxy {
        return None;
    }
    let add = is_editable.then(|| {
        let href = id_url(paths::PATH_RULE, &application.id);
        view! { <ButtonLink label=t!("console-access-add-rule") href kind=Kind::Outlined icon=IconName::Plus /> }
    });
    let table = rules_table(application, is_editable);
    let section = view! {
        <Section title=t!("console-access-rules") hint=t!("console-access-rules", "hint") actions=add.into_any()>
            <Panel>{table}</Panel>
        </Section>
    };
    Some(section.into_any())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn email_level_gives_the_reason_if_somebody_cannot_meet_it() {
        let text = |by_level, level| can_meet(LevelCoverage { active: 3, by_level, invited: 0, lapsed: 0 }, level);
        let explained =
            "2 of 3 people can meet this level. The portal already requires a second factor of everyone who signs in.";
        assert_eq!(text([2, 2, 1], 1).as_deref(), Some(explained));
        assert_eq!(text([2, 2, 1], 2).as_deref(), Some("2 of 3 people can meet this level."));
        assert_eq!(text([3, 2, 1], 1).as_deref(), Some("3 of 3 people can meet this level."));
    }
}
