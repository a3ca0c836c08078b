//! Works out what a draft changes and whom it affects, and renders those parts of the review page.

use std::time::Duration;

use postern_admin::AccountSummary;
use postern_applications::Warning;
use postern_management::{AffectedPeople, AffectedPerson, ApplicationChange, ApplicationView, ConnectionKind, Impact};

use super::draft::Draft;
use super::words::{announcement, rules_table, uncounted, who_tags};
use crate::prelude::*;

/// The most people that the review shows in each list of affected people.
const MAX_SHOWN: usize = 50;

/// The data of the review page: an unsaved change, the application before and after that change, and the people
/// affected.
#[derive(Clone)]
pub struct Review {
    pub draft: Draft,
    pub before: ApplicationView,
    pub after: ApplicationView,
    pub impact: Impact,
    /// The [`ApplicationChange::digest`] of the change that the review shows.
    pub digest: String,
    /// The accounts of the first `MAX_SHOWN` people in each list of `impact`.
    pub people: Vec<AccountSummary>,
}

impl Review {
    pub async fn load(admin: &Management, draft: &Draft, before: &ApplicationView) -> Result<Self> {
        let settings = draft.settings(admin, before).await?;
        let ApplicationChange { application, impact, digest, .. } =
            admin.applications().preview_change(&before.id, &settings).await?;
        let lists = [&impact.lose_access, &impact.need_factor, &impact.gain_access, &impact.may_need_email_code];
        let shown = lists.into_iter().flat_map(|people| people.items.iter().take(MAX_SHOWN));
        let ids: Vec<String> = shown.map(|person| person.id.clone()).collect();
        let people = admin.inspection().account_summaries(&ids).await?;
        Ok(Self { draft: draft.clone(), before: before.clone(), after: application, impact, digest, people })
    }

    pub const fn raises_level(&self) -> bool {
        self.after.level > self.before.level
    }

    fn uses_radius(&self) -> bool {
        self.after.connection == ConnectionKind::Radius
    }

    /// Returns whether a reminder would help the people who lack a factor. It asks for any second factor, which is not
    /// enough for RADIUS.
    pub fn can_remind(&self) -> bool {
        !self.uses_radius() && !holds_emails()
    }
}

pub fn level_change(Review { before, after, .. }: &Review) -> Option<AnyView> {
    (before.level != after.level).then(|| {
        let old = view! { <Level level=before.level /> }.into_any();
        let new = view! { <Level level=after.level /> }.into_any();
        view! { <div class="level-change">{transition(old, new)}</div> }.into_any()
    })
}

fn transition(before: AnyView, after: AnyView) -> AnyView {
    view! {
        <div class="transition">
            <div>{before}</div>
            <span role="img" aria-label=t!("console-access-becomes")><Icon name=IconName::ArrowRight /></span>
            <div>{after}</div>
        </div>
    }
    .into_any()
}

/// Renders the summary of a review: its warnings, the settings that change, and how many people can already meet the
/// required level.
pub fn summary(review: &Review) -> AnyView {
    let Review { before, after, .. } = review;

    let rules = (before.settings.paths != after.settings.paths).then(|| {
        let table = rules_table(after, false);
        view! { <Panel title=t!("console-access-rules-after")>{table}</Panel> }
    });
    (warnings(review).into_iter().map(warning_banner).collect_view(), settings(review), rules, readiness(review))
        .into_any()
}

fn warnings(Review { before, after, impact, .. }: &Review) -> Vec<String> {
    let public = impact.public_urls.iter().map(|url| t!("console-access-becomes-public", url = url.as_str()));
    let mut warnings: Vec<String> = public.collect();
    warnings.extend(impact.accepts_weaker_proof.then(|| t!("console-access-weaker-proof")));
    let new = after.warnings.iter().filter(|warning| !before.warnings.contains(warning));
    warnings.extend(new.map(Warning::describe));
    warnings
}

/// Lists the changed settings, such as who may open the application. The level and the path rules are shown elsewhere.
fn settings(review: &Review) -> Option<AnyView> {
    let Review { before, after, .. } = review;
    let fresh = |it: &ApplicationView| match it.settings.fresh.map(Duration::from_secs) {
        Some(max_age) => t!("console-access-after", age = age(max_age)).into_any(),
        None => t!("console-access-fresh", "never").into_any(),
    };

    let mut facts = Vec::new();
    if before.settings.who != after.settings.who {
        facts.push((t!("console-access-who-can-open"), transition(who_tags(before, None), who_tags(after, None))));
    }
    if before.settings.fresh != after.settings.fresh {
        facts.push((t!("console-access-fresh"), transition(fresh(before), fresh(after))));
    }

    let at_once = (review.raises_level() && !facts.is_empty()).then(|| t!("console-access-others-at-once"));
    if let Some(upcoming) = before.upcoming_level().filter(|upcoming| Some(upcoming.level) != after.settings.level) {
        facts.push((t!("console-access-cancelled"), announcement(&before.name, upcoming).into_any()));
    }

    let at_once = at_once.map(hint_line);
    (!facts.is_empty()).then(|| view! { <Panel is_padded=true>{fact_list(facts)}{at_once}</Panel> }.into_any())
}

fn readiness(review: &Review) -> Option<AnyView> {
    let impact = &review.impact;
    let ready = impact.ready;
    let lacking = impact.need_factor.total;
    if lacking == 0 {
        return None;
    }

    let level = impact.needed_level;
    let share = |series, count, label| Share { series, count, label, hint: None, href: None };
    let shares = vec![
        share("strong", ready, t!("console-access-ready")),
        share("weak", lacking, t!("console-access-not-ready")),
    ];
    let total = ready + lacking;
    let heading = t_count!("console-access-readiness", count = ready, total = i18n::number(total));
    let text = if review.uses_radius() {
        t!("console-access-would-be-asked", "radius", count = i18n::number(lacking))
    } else {
        t!("console-access-would-be-asked", count = i18n::number(lacking), level = level)
    };
    let invited = uncounted(impact.invited).map(hint_line);

    let panel = view! {
        <Panel is_padded=true>
            <div class="readiness"><h2>{heading}</h2><p class="quiet">{text}</p><ShareBar shares /></div>
            {invited}
        </Panel>
    };
    Some(panel.into_any())
}

/// Renders the lists of affected people: those who lose access, gain access, lack a strong enough factor, or may need
/// an email code.
pub fn people(review: &Review, now: Timestamp) -> AnyView {
    let impact = &review.impact;
    let lacking = if review.uses_radius() {
        t!("console-access-lacking", "radius")
    } else {
        t!("console-access-lacking", level = impact.needed_level)
    };
    let lists = [
        (t!("console-access-lose"), &impact.lose_access),
        (t!("console-access-gain"), &impact.gain_access),
        (lacking, &impact.need_factor),
        (t!("console-access-email-code"), &impact.may_need_email_code),
    ];
    let lists = lists.into_iter().filter(|(_, people)| people.total > 0);
    let mut panels: Vec<AnyView> = lists.map(|(title, people)| list(review, title, people, now)).collect();

    if panels.is_empty() && impact.public_urls.is_empty() && !impact.accepts_weaker_proof {
        let title = t!("console-access-nobody-affected");
        panels.push(view! { <Panel><EmptyState icon=IconName::Users title /></Panel> }.into_any());
    }

    let notes = notes(review).into_iter().map(hint_line);
    (panels, notes.collect_view()).into_any()
}

fn notes(Review { impact, .. }: &Review) -> Vec<String> {
    let mut notes = Vec::new();
    // Add a note that invited people were not counted. Skip it if anybody lacks a factor, because the readiness panel
    // then has the same note.
    if impact.needs_stronger_proof && impact.need_factor.total == 0 {
        notes.extend(uncounted(impact.invited));
    }
    if !impact.weaker_paths.is_empty() {
        notes.push(t!("console-access-weaker-paths", paths = impact.weaker_paths.join(", ")));
    }
    notes.extend(impact.needs_stronger_proof.then(|| t!("console-access-stronger-proof")));
    notes
}

fn list(review: &Review, title: String, people: &AffectedPeople, now: Timestamp) -> AnyView {
    let row = |person: &AffectedPerson| {
        let account = review.people.iter().find(|account| account.id == person.id)?.clone();
        Some(vec![
            account_link(&account),
            view! { <bdi class="quiet">{account.address.address}</bdi> }.into_any(),
            view! { <Level level=person.level /> }.into_any(),
            view! { <span class="quiet">{time_or_never(account.last_used_at, now)}</span> }.into_any(),
        ])
    };
    let rows: Vec<_> = people.items.iter().map_while(row).collect();

    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-email"), Place::WideOnly),
        Column::new(t!("console-strongest-method"), Place::SecondLine),
        Column::new(t!("console-access-last-active"), Place::WideOnly),
    ];
    let note = if rows.len() < people.total {
        t!("console-access-first-of", shown = rows.len(), total = i18n::number(people.total))
    } else {
        i18n::number(people.total)
    };
    view! { <Panel title note=note.into_any()><Table columns rows /></Panel> }.into_any()
}
