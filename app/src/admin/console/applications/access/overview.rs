//! The main column of an application's first tab.

use postern_core::model::Permission::ManageAccounts;

use super::draft::{Draft, Subject};
use super::fields::{Candidates, DraftForm, fresh_field, level_field, who_fields};
use super::words::{announcement, level_and_age, rules_table, upcoming_level, who_tags};
use crate::admin::console::Frame;
use crate::admin::console::components::{Banner, Panel, Section, url};
use crate::admin::{AdminService, ApplicationView, ConnectionKind, LevelCoverage, Result};
use crate::applications::Source;
use crate::ui::prelude::*;

/// What [`access_column`] shows besides the application.
#[derive(Clone, Default)]
pub struct Access {
    pub(super) candidates: Candidates,
    pub(super) coverage: LevelCoverage,
}

impl Access {
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn load(admin: &AdminService, application: &ApplicationView) -> Result<Self> {
        Ok(Self {
            candidates: Candidates { groups: admin.groups().await?, ..Candidates::default() },
            coverage: admin.level_coverage(&application.id).await?,
        })
    }
}

/// Shows who may open an application, and how. It is a form for those who may change that.
pub fn access_column(frame: &Frame, application: &ApplicationView, access: Access) -> AnyView {
    let is_editable = frame.has(ManageAccounts) && application.source == Source::Store;
    let Access { candidates, coverage } = access;
    let settings = if is_editable {
        application_form(application, Draft::of_application(application), candidates, Some(coverage))
    } else {
        facts(application, coverage)
    };
    (upcoming_banner(application, is_editable), settings).into_any()
}

fn upcoming_banner(application: &ApplicationView, is_editable: bool) -> Option<AnyView> {
    let upcoming = upcoming_level(application)?;
    let links = is_editable.then(|| {
        let change = Draft { level: Some(upcoming.level), ..Draft::of_application(application) }.review_url();
        let cancel = Draft::new(application, Subject::CancelLevel).review_url();
        view! {
            <ButtonLink label=t!("console-access-change-date") href=change kind=Kind::Quiet />
            <ButtonLink label=t!("console-access-cancel-level") href=cancel kind=Kind::Quiet />
        }
    });
    let text = announcement(&application.name, upcoming);
    Some(view! { <Banner tone=Tone::Neutral action=links.into_any()>{text}</Banner> }.into_any())
}

/// `coverage` is `None` once the draft may differ from the saved settings. The path rules, which show these too, are
/// then left out.
pub fn application_form(
    application: &ApplicationView,
    draft: Draft,
    candidates: Candidates,
    coverage: Option<LevelCoverage>,
) -> AnyView {
    let hint = coverage.map_or_else(|| t!("console-access-not-saved"), admitted);
    let who = who_fields(application, &draft, candidates, t!("console-access-who-can-open"), hint);
    let level = level_field(draft.level, None, |level| can_meet(coverage?, level));
    let fresh = fresh_field(&draft, t!("console-access-fresh", "never"));
    let rules = coverage.and_then(|_| rules(application, true));
    let secondary = view! { <p class="hint">{t!("console-access-review", "hint")}</p> }.into_any();
    view! { <DraftForm draft secondary>{who}<div class="level-fields">{level}{fresh}</div>{rules}</DraftForm> }
        .into_any()
}

fn admitted(coverage: LevelCoverage) -> String {
    t!("console-access-admitted", count = coverage.admitted)
}

fn can_meet(coverage: LevelCoverage, level: u8) -> Option<String> {
    let total = coverage.admitted;
    (total > 0).then(|| t!("console-access-can-meet", count = coverage.meeting(level), total = total))
}

fn facts(application: &ApplicationView, coverage: LevelCoverage) -> AnyView {
    let who = who_tags(application.settings.who.as_deref().unwrap_or_default());
    let level = level_and_age(application.level, application.settings.fresh);
    let can_meet = can_meet(coverage, application.level).map(|text| view! { <p class="hint">{text}</p> });
    view! {
        <Section title=t!("console-access-who-can-open") hint=admitted(coverage)>{who}</Section>
        <Section title=t!("console-access-required-level")>{can_meet}<p>{level}</p></Section>
        {rules(application, false)}
    }
    .into_any()
}

fn rules(application: &ApplicationView, is_editable: bool) -> Option<AnyView> {
    if application.connection != ConnectionKind::ReverseProxy {
        return None;
    }
    let add = is_editable.then(|| {
        let href = url(Page::AdminPathRule, &[("id", &application.id)]);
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
