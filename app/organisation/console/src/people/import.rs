//! Invites the people listed in a CSV file, after showing a preview. The preview stores nothing on the server: its form
//! carries the file in a hidden field.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use postern_admin::{AdminError, ImportPreview, InvitationReport, PlannedInvitation, first_entries, parse_groups};
use postern_core::model::GroupName;
use postern_management::GroupView;

use crate::IMPORT_SUMMARY_LIMIT;
use crate::end_date::last_moment;
use crate::prelude::*;

const PAGE: Page = paths::IMPORT;

/// How many people a preview lists.
const MAX_ROWS: usize = 1_000;

const EXAMPLE: &str = "email,name,groups\nada@example.org,Ada King,staff;it\nben@example.org,Ben Cole,staff";

pub fn routes() -> Router<Console> {
    Router::new()
        .route(PAGE.path(), get(load_page))
        .merge(form::<Preview>(PAGE).upload(FileKind::Text))
        .merge(form::<Import>(PAGE).upload(FileKind::Text).summary(summarize))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(SupportAccounts)?;
    Ok(page_reply(t!("console-import"), view(frame, admin.groups().list().await?)))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/preview", protocol = HtmlForm<Console>)]
async fn preview(file: SecretText, #[server(default)] groups: Vec<String>) -> UiResult {
    let console = Preview::state();
    let admin: Management = extract_with_state(&console).await?;
    let groups = parse_groups(&groups.join(","), &[])?;
    show_preview(&console, &admin, file.text(), &groups, FlashMessage::default()).await
}

#[server(prefix = "/forms", endpoint = "admin/invitations/import", protocol = HtmlForm<Console>)]
async fn import(file: SecretText, digest: Text, #[server(default)] groups: Vec<String>) -> UiResult {
    let console = Import::state();
    let admin: Management = extract_with_state(&console).await?;

    let groups = parse_groups(&groups.join(","), &[])?;
    let refusal =
        match admin.invitations().import_as_previewed(file.text(), &groups, i18n::current(), digest.text()).await {
            Ok(report) => {
                return Ok(done(paths::PEOPLE, report.describe(IMPORT_SUMMARY_LIMIT)).with_query("status=invited"));
            }
            Err(AdminError::Refused(refusal @ AdminRefusal::ChangedSincePreview)) => refusal,
            Err(error) => return Err(error.into()),
        };
    show_preview(&console, &admin, file.text(), &groups, refusal.into()).await
}

async fn summarize(admin: Management, form: Import) -> UiResult<ActionSummary> {
    let groups = parse_groups(&form.groups.join(","), &[])?;
    let ImportPreview { people, report, .. } =
        admin.invitations().preview_import(form.file.text(), &groups, i18n::current()).await?;
    let addresses = people.iter().map(|person| &person.invitation.address.ascii_address).join(", ");
    let groups = people.iter().flat_map(|person| &person.invitation.groups).sorted().dedup().join(", ");

    let summary = ActionSummary::new(t_count!("console-import", "send", count = people.len()))
        .detail(t!("console-email-address"), addresses)
        .detail(t!("console-groups"), groups);

    // Add a separate warning that names the addresses outside the organisation's domains. The summary shortens long
    // lists, so the admin might otherwise not see those addresses.
    Ok(report.external_warning(IMPORT_SUMMARY_LIMIT).into_iter().fold(summary, ActionSummary::consequence))
}

async fn show_preview(
    console: &Console,
    admin: &Management,
    file: &str,
    groups: &[GroupName],
    flash: FlashMessage,
) -> UiResult {
    let preview = admin.invitations().preview_import(file, groups, i18n::current()).await?;
    let mut hidden = vec![(field!(Import.file), file.to_owned()), (field!(Import.digest), preview.digest.clone())];
    hidden.extend(groups.iter().map(|name| (field!(Import.groups), name.to_string())));
    let frame = Frame { flash, ..Frame::load(console, admin, PAGE).await? };
    Ok(page_reply(preview_title(&preview), preview_view(frame, preview, hidden)))
}

pub fn view(frame: Frame, groups: Vec<GroupView>) -> AnyView {
    let field = field!(Preview.groups);
    // The form on the preview page returns here too.
    let chosen = field!(Import.groups).submitted().unwrap_or_default();
    let picker = (frame.has(ManageAccounts) && !groups.is_empty())
        .then(|| view! { <GroupPicker field legend=t!("console-import-groups") groups chosen /> });
    let side = format_help(frame.has(ManageAccounts));

    let hint = t!("console-import-file", "hint", count = i18n::number(postern_identity::import::MAX_ROWS));
    let file = view! {
        <FileField field=field!(Preview.file) label=t!("console-import-file") hint />
    };
    let actions = view! {
        <Submit label=t!("console-import", "preview") />
        {cancel_link(paths::PEOPLE.to_string())}
    };
    let form = view! {
        <PostForm repeatable=true action=Preview::PATH multipart=true class="form">
            {file}{picker}<div class="actions">{actions}</div>
        </PostForm>
    }
    .into_any();

    view! {
        <ConsolePage frame title=t!("console-import")>
            <Columns side><Panel is_narrow=true>{form}</Panel></Columns>
        </ConsolePage>
    }
    .into_any()
}

fn format_help(may_give_groups: bool) -> AnyView {
    let columns = if may_give_groups {
        t!("console-import-format", "all-columns")
    } else {
        t!("console-import-format", "columns")
    };
    let example = may_give_groups.then(|| view! { <pre class="file-example" dir="ltr">{EXAMPLE}</pre> });
    view! {
        <Section title=t!("console-import-format")>
            <p class="quiet">{columns}</p>
            {example}
            <p class="quiet">{t!("console-import-format", "exports")}</p>
        </Section>
    }
    .into_any()
}

fn preview_title(preview: &ImportPreview) -> String {
    match preview.people.len() {
        0 => t!("console-import-nobody"),
        count => t_count!("console-import", "question", count = count),
    }
}

/// Renders the preview. `hidden` has the hidden fields that the import form submits, including the file itself.
pub fn preview_view(frame: Frame, preview: ImportPreview, hidden: Vec<(FormField, String)>) -> AnyView {
    let title = preview_title(&preview);
    let ImportPreview { people, report, .. } = preview;
    let lede = t!("console-import", "lede").into_any();
    let parents = vec![NavLink::new(t!("console-import"), PAGE.path())];
    let facts = report_sections(&report);

    if people.is_empty() {
        let actions =
            view! { <ButtonLink label=t!("console-import-nobody", "button") href=PAGE.path() kind=Kind::Outlined /> };
        return view! { <ConsolePage frame title parents actions=actions.into_any()>{facts}</ConsolePage> }.into_any();
    }

    let label = t_count!("console-import", "send", count = people.len());
    let actions = view! {
        {cancel_link(PAGE.to_string())}
        <ButtonForm multipart=true action=Import::PATH hidden label />
    }
    .into_any();

    let notes = [report.external_warning(IMPORT_SUMMARY_LIMIT), report.user_name_warning()];
    let notes = notes.map(|text| text.map(warning_banner));
    let table = planned_people(people);
    view! { <ConsolePage frame title parents lede actions>{notes}<Columns side=facts>{table}</Columns></ConsolePage> }
        .into_any()
}

fn planned_people(people: Vec<PlannedInvitation>) -> AnyView {
    let new = people.iter().filter(|person| person.is_new).count();
    let note =
        t!("console-import-counts", new = i18n::number(new), again = i18n::number(people.len() - new)).into_any();
    let omitted = people.len().saturating_sub(MAX_ROWS);
    let omitted = (omitted > 0).then(|| hint_line(t!("import-more-entries", count = omitted)));

    let has_end_dates = people.iter().any(|person| person.invitation.ends_at.is_some());
    let rows = people.into_iter().take(MAX_ROWS).map(|person| planned_person(person, has_end_dates)).collect();
    let mut columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-email"), Place::SecondLine),
        Column::new(t!("console-groups"), Place::SecondLine),
    ];
    columns.extend(has_end_dates.then(|| Column::new(t!("console-end-date"), Place::SecondLine)));
    columns.push(Column::new(t!("console-status"), Place::End));

    // A long table scrolls in its own box, so that on a phone the list of skipped people below it stays within reach.
    let table = view! {
        <div class="planned-people" tabindex="0" role="group" aria-label=t!("console-people")><Table columns rows /></div>
    }
    .into_any();
    view! { <Panel title=t!("console-people") note>{table}</Panel>{omitted} }.into_any()
}

fn planned_person(person: PlannedInvitation, has_end_dates: bool) -> Vec<AnyView> {
    let PlannedInvitation { invitation, is_new, has_chosen_user_name, .. } = person;
    let user_name = has_chosen_user_name.then(|| hint_suffix(invitation.user_name));
    let groups: Vec<String> = invitation.groups.into_iter().map(String::from).collect();
    let (text, tone) =
        if is_new { (t!("console-import-new"), Tone::Positive) } else { (t!("console-import-again"), Tone::Warning) };
    let last_day = last_moment(invitation.ends_at.as_deref()).map(i18n::time::day).unwrap_or_default();

    let mut cells = vec![
        view! { <bdi>{invitation.display_name}</bdi>{user_name} }.into_any(),
        isolated(invitation.address.ascii_address),
        groups.join(", ").into_any(),
    ];
    cells.extend(has_end_dates.then(|| last_day.into_any()));
    cells.push(view! { <Badge text tone /> }.into_any());
    cells
}

/// Lists the groups, the ignored columns and who is skipped.
fn report_sections(report: &InvitationReport) -> AnyView {
    let counted = |groups: &BTreeMap<String, usize>| -> Vec<String> {
        groups.iter().map(|(name, count)| format!("{name} ({})", i18n::number(*count))).collect()
    };
    let tags = |title: String, names: Vec<String>| {
        let names = first_entries(names.into_iter(), IMPORT_SUMMARY_LIMIT);
        (!names.is_empty()).then(|| view! { <Section title><Tags names /></Section> }.into_any())
    };

    let mut items = first_entries(report.skipped.iter().map(ToString::to_string), MAX_ROWS);
    if report.already_invited > 0 {
        items.insert(0, t_count!("console-import-already-invited", count = report.already_invited));
    }
    let title = t_count!("console-bulk-skipped", count = report.skipped.len() + report.already_invited);

    [
        tags(t!("console-groups"), counted(&report.groups)),
        tags(t!("console-import-new-groups"), report.created_groups.clone()),
        tags(t!("console-import-removed-groups"), counted(&report.removed_groups)),
        tags(t!("console-import-ignored-columns"), report.ignored_columns.clone()),
        (!items.is_empty()).then(|| view! { <Section title><Bullets items /></Section> }.into_any()),
    ]
    .into_any()
}
