//! The form fields for who may open an application, at which level, and how recently they must have verified.

use std::time::Duration;

use postern_admin::{AccountPage, AccountSummary};
use postern_applications::rules::Member;
use postern_applications::{ApplicationFields, DEFAULT_LEVEL, InvalidField, RADIUS_LEVEL};
use postern_core::model::EnrolmentWindow;
use postern_core::rules::{AllowListEntry, level};
use postern_management::{ApplicationView, GroupView};

use super::draft::{ChangeKind, Draft, NO_FRESHNESS_LIMIT};
use super::words::entry_label;
use crate::prelude::*;

/// The choices for how recently a person must have verified. The form also offers the saved value.
const MAX_AGES: [Duration; 5] = [
    Duration::from_mins(10),
    Duration::from_hours(1),
    Duration::from_hours(8),
    Duration::from_hours(24),
    Duration::from_hours(7 * 24),
];

/// Returns the fields `everyone`, `group` (repeated), `level` and `enrol` of the `form` for a new application.
pub fn initial_fields(form: &'static str, groups: Vec<GroupView>) -> AnyView {
    initial_fields_from(form, groups, level::EMAIL_CODE, DEFAULT_LEVEL)
}

/// Like [`initial_fields`], with the levels of a shared account.
pub fn initial_shared_account_fields(form: &'static str, groups: Vec<GroupView>) -> AnyView {
    initial_fields_from(form, groups, level::SECOND_FACTOR, level::PASSKEY)
}

fn initial_fields_from(form: &'static str, groups: Vec<GroupView>, lowest: u8, default: u8) -> AnyView {
    view! {
        {initial_who(form, groups)}
        {level_field(FormField::new(form, "level"), lowest, Some(default), None, |_| None)}
        <div class="for-level-3">{enrolment_field(FormField::new(form, "enrol"))}</div>
    }
    .into_any()
}

/// Returns the checkbox that opens enrolment windows. It is never checked by default, because during a window somebody
/// who has phished a code can add a passkey and reach level 3.
pub fn enrolment_field(field: FormField) -> AnyView {
    let label = t!("console-access-enrol", days = EnrolmentWindow::DAYS);
    view! { <Checkbox field label hint=t!("console-access-enrol", "hint") /> }.into_any()
}

/// Like [`initial_fields`], but without a choice of level, because RADIUS supports only one.
pub fn initial_radius_fields(form: &'static str, groups: Vec<GroupView>) -> AnyView {
    let fields = vec![("level", RADIUS_LEVEL.to_string())];
    view! { {initial_who(form, groups)}<Hidden fields />{radius_level()} }.into_any()
}

fn initial_who(form: &'static str, groups: Vec<GroupView>) -> AnyView {
    let everyone = everyone_chip(FormField::new(form, "everyone"), false);
    let field = FormField::new(form, "group");
    let legend = t!("console-access-who-can-open");
    view! { <GroupPicker field legend hint=t!("console-access-initial-hint") groups>{everyone}</GroupPicker> }
        .into_any()
}

/// Parses the submitted values of [`initial_fields`] into `who` and `level`. If nobody was chosen, nobody is admitted.
///
/// # Errors
/// Fails if the level is missing or no number.
pub fn parse_initial_fields(
    everyone: &Text,
    groups: &[String],
    level: &Text,
) -> Result<ApplicationFields, ManagementRefusal> {
    let level = level.text().parse().map_err(|_| ManagementRefusal::InvalidApplication(InvalidField::Level))?;
    let everyone = everyone.is_checked().then_some(Member::Everyone);
    let who = everyone.into_iter().chain(groups.iter().map(Member::Group));
    let who = who.map(|entry| entry.to_string()).collect();
    Ok(ApplicationFields { who: Some(who), level: Some(level), ..ApplicationFields::default() })
}

/// The groups and people that an admin can choose from when editing who has access.
#[derive(Clone, Default)]
pub struct Candidates {
    pub groups: Vec<GroupView>,
    /// The people whom the draft adds.
    pub added: Vec<AccountSummary>,
    /// The people who match the draft's search.
    pub found: Option<AccountPage>,
}

impl Candidates {
    pub async fn load(admin: &Management, draft: &Draft) -> Result<Self> {
        let found = match draft.search.trim() {
            "" => None,
            search => Some(find_people(admin, search).await?),
        };
        Ok(Self {
            groups: admin.groups().list().await?,
            added: admin.inspection().account_summaries(&draft.person).await?,
            found,
        })
    }
}

/// A form that submits an unsaved change (a draft) to the review page. `secondary` is shown after the submit button.
#[component]
pub fn DraftForm(draft: Draft, #[prop(optional)] secondary: Option<AnyView>, children: Children) -> impl IntoView {
    let mut fields = vec![("id", draft.id), ("version", draft.version), ("baseline", draft.baseline.0)];
    if draft.change == ChangeKind::Rule {
        fields.push(("change", "rule".to_owned()));
        fields.extend(draft.rule.map(|position| ("rule", position.to_string())));
    }
    view! {
        <form method="get" action=paths::REVIEW_ACCESS.path() class="form access" novalidate=true>
            <Hidden fields />
            {children()}
            <div class="actions"><Submit label=t!("console-access-review") />{secondary}</div>
        </form>
    }
    .into_any()
}

pub fn who_fields(
    application: &ApplicationView,
    draft: &Draft,
    candidates: Candidates,
    legend: String,
    hint: String,
) -> AnyView {
    let Candidates { groups, added, found } = candidates;

    let mut chips = vec![everyone_chip("everyone".into(), draft.everyone)];
    chips.extend(draft.domain.iter().map(|domain| domain_chip(domain, true)));
    for (position, entry) in draft.saved_who(application).iter().enumerate() {
        if let Ok(Member::Listed(AllowListEntry::Address(_)) | Member::Account(_)) | Err(_) = entry.parse::<Member>() {
            chips.push(chip(
                "keep",
                position.to_string(),
                entry_label(application, entry),
                draft.keep.contains(&position),
            ));
        }
    }
    chips.extend(added.into_iter().map(|person| chip("person", person.id, person.address.address, true)));

    let search = search_field(found.is_some());
    let chosen = draft.group.clone();
    let picker = view! { <GroupPicker field="group" legend hint groups chosen>{chips}{search}</GroupPicker> };
    (picker, found.map(|people| search_results(draft, people))).into_any()
}

fn chip(field: impl Into<FormField>, value: String, label: String, checked: bool) -> AnyView {
    view! { <CheckboxChip field value label checked /> }.into_any()
}

fn everyone_chip(field: FormField, checked: bool) -> AnyView {
    chip(field, true.to_string(), t!("console-access-everyone"), checked)
}

fn domain_chip(domain: &str, checked: bool) -> AnyView {
    chip("domain", domain.to_owned(), domain_label(domain), checked)
}

/// Renders the field that searches for a person. It is part of the draft's form, so that searching keeps the choices
/// made so far. It is always rendered empty, so that the next submission leads to the review and not to another search.
fn search_field(is_open: bool) -> AnyView {
    let label = t!("console-access-search");
    view! {
        <details class="add-person" open=is_open>
            <summary><Icon name=IconName::Plus />{t!("console-access-add-person")}</summary>
            <TextField field="search" label presence=Presence::Optional autocomplete="off">
                <Submit label=t!("console-search") kind=Kind::Outlined />
            </TextField>
        </details>
    }
    .into_any()
}

fn search_results(draft: &Draft, people: AccountPage) -> AnyView {
    let search = draft.search.trim();
    let domain = match AllowListEntry::parse(search) {
        Ok(AllowListEntry::Domain(domain)) if domain.contains('.') && !draft.domain.contains(&domain) => {
            Some(domain_chip(&domain, false))
        }
        _ => None,
    };
    let domain = domain.map(|chip| view! { <Fieldset legend=t!("console-access-whole-domain")>{chip}</Fieldset> });
    let legend = t!("console-access-found", search = search);
    let unavailable: Vec<_> = draft.person.iter().map(|id| (id.clone(), t!("console-access-chosen"))).collect();
    view! { {domain}<PersonPicker field="person" legend people is_multiple=true unavailable /> }.into_any()
}

/// Renders the choice of a level from `lowest` up. `first` is an extra option to show before the levels, and `detail`
/// can return an extra line of text for each level.
pub fn level_field(
    field: FormField,
    lowest: u8,
    chosen: Option<u8>,
    first: Option<AnyView>,
    detail: impl Fn(u8) -> Option<String>,
) -> AnyView {
    let card = |(level, meaning): (u8, String)| {
        let hints: Vec<String> = [Some(meaning), detail(level)].into_iter().flatten().collect();
        let mark = view! { <LevelBars level /> }.into_any();
        let checked = chosen == Some(level);
        view! { <RadioCard field value=level.to_string() label=level_name(level) hints mark checked /> }
    };
    let meanings = [
        (level::EMAIL_CODE, t!("console-access-level", "email")),
        (level::SECOND_FACTOR, t!("console-access-level", "second-factor")),
        (level::PASSKEY, t!("console-access-level", "passkey")),
    ];
    let cards = meanings.into_iter().filter(|(level, _)| *level >= lowest).map(card).collect_view();
    view! { <Fieldset legend=t!("console-required-level")>{first}{cards}</Fieldset> }.into_any()
}

/// Shows the level of an application that uses RADIUS, and why there is no choice.
pub fn radius_level() -> AnyView {
    view! {
        <Section title=t!("console-required-level") hint=t!("console-radius-level")>
            <p><Level level=RADIUS_LEVEL /></p>
        </Section>
    }
    .into_any()
}

/// Renders the choice of how recently a person must have verified. `unset` is the label of the option that sets no
/// limit.
pub fn fresh_field(draft: &Draft, unset: String) -> AnyView {
    let chosen = draft.max_age();
    let mut max_ages = MAX_AGES.to_vec();
    if !chosen.is_zero() && !max_ages.contains(&chosen) {
        max_ages.push(chosen);
        max_ages.sort();
    }
    let option = |max_age: Duration| (max_age.as_secs().to_string(), t!("console-access-after", age = age(max_age)));
    let options: Vec<_> =
        std::iter::once((NO_FRESHNESS_LIMIT.to_string(), unset)).chain(max_ages.into_iter().map(option)).collect();
    let chosen = chosen.as_secs().to_string();
    view! { <div class="inline-field"><Select field="fresh" label=t!("console-access-fresh") options chosen /></div> }
        .into_any()
}
