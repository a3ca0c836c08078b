//! Invites the people listed in a CSV file, after showing a preview. The preview stores nothing on the server: its form
//! carries the file in a hidden field.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use postern_admin::{ImportPreview, Invitation, InvitationReport, PlannedInvitation, first_entries, parse_groups};
use postern_core::model::GroupName;
use postern_management::GroupView;

use crate::IMPORT_SUMMARY_LIMIT;
use crate::end_date::last_moment;
use crate::import_progress::{self, Imported};
use crate::prelude::*;

const PAGE: Page = paths::IMPORT;

/// How many people a preview lists.
const MAX_ROWS: usize = 1_000;

/// How many people of a file the page that asks for the passkey lists. The preview has just shown the others.
const MAX_SUMMARIZED: usize = 5;

/// How many bytes the people of a summary may take up in the session's note.
const MAX_SUMMARIZED_BYTES: usize = 12 * 1024;

const EXAMPLE: &str = "email,name,groups\nada@example.org,Ada King,staff;it\nben@example.org,Ben Cole,staff";

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
        .merge(form::<Preview>(PAGE).upload(FileKind::Text))
        .merge(form::<Import>(PAGE).upload(FileKind::Text).summary(summarize))
}

async fn load_page(admin: Management, visitor: Visitor, frame: Frame) -> UiResult {
    admin.require(SupportAccounts)?;
    let latest = import_progress::link_to_latest(Imported::People, &visitor).await?;
    Ok(page_reply(t!("console-import"), view(frame, admin.groups().list().await?, latest)))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/preview", protocol = HtmlForm<Console>)]
async fn preview(file: SecretText, #[server(default)] groups: Vec<String>) -> UiResult {
    let console = Preview::state();
    let admin: Management = Preview::extract().await?;
    let groups = parse_groups(&groups.join(","), &[])?;
    show_preview(&console, &admin, file.text(), &groups, FlashMessage::default()).await
}

#[server(prefix = "/forms", endpoint = "admin/invitations/import", protocol = HtmlForm<Console>)]
async fn import(file: SecretText, digest: Text, #[server(default)] groups: Vec<String>) -> UiResult {
    let console = Import::state();
    let admin: Management = Import::extract().await?;

    let groups = parse_groups(&groups.join(","), &[])?;
    let frame = Frame::load(&console, &admin, PAGE).await?;
    let import = {
        let (service, file, groups, holds_emails) = (admin.invitations(), file.clone(), groups.clone(), holds_emails());
        async move {
            let report = service.import_as_previewed(file.text(), &groups, i18n::current(), digest.text()).await?;
            Ok(describe_report(&report, holds_emails))
        }
    };
    match import_progress::run(Imported::People, extract().await?, frame, import).await {
        Err(ManagementError::Refused(ManagementRefusal::Admin(refusal @ AdminRefusal::ChangedSincePreview))) => {
            show_preview(&console, &admin, file.text(), &groups, refusal.into()).await
        }
        reply => Ok(reply?),
    }
}

/// Says what inviting a list or a file has done.
pub fn describe_report(report: &InvitationReport, holds_emails: bool) -> String {
    let held = (holds_emails && report.invited > 0).then(|| t!("console-invitations-held"));
    std::iter::once(report.describe(IMPORT_SUMMARY_LIMIT)).chain(held).join("\n")
}

async fn summarize(admin: Management, form: Import) -> UiResult<ActionSummary> {
    let groups = parse_groups(&form.groups.join(","), &[])?;
    let preview = admin.invitations().preview_import(form.file.text(), &groups, i18n::current()).await?;
    Ok(summarize_preview(&preview, MAX_SUMMARIZED))
}

/// Puts what the preview page shows into a summary for the page that asks for the passkey: first the totals, and then up
/// to `max_people` people.
pub fn summarize_preview(ImportPreview { people, report, .. }: &ImportPreview, max_people: usize) -> ActionSummary {
    let mut summary = ActionSummary::new(t_count!("console-import", "send", count = people.len()));
    for (title, names) in name_lists(report) {
        summary = summary.detail(title, names.join(", "));
    }
    let (title, skipped) = skipped_people(report, IMPORT_SUMMARY_LIMIT);
    summary = summary.detail(title, skipped.join(" "));

    let mut bytes = 0;
    for (index, person) in people.iter().enumerate() {
        let line = person_in_one_line(person);
        bytes += line.len();
        if index == max_people || bytes > MAX_SUMMARIZED_BYTES {
            summary = summary.detail(t!("console-bulk-others"), i18n::number(people.len() - index));
            break;
        }
        summary = summary.detail(status(person).0, line);
    }
    warnings(report).fold(summary, ActionSummary::consequence)
}

/// Describes a planned invitation. The display name comes last, because it could imitate the other parts.
fn person_in_one_line(person: &PlannedInvitation) -> String {
    let Invitation { address, groups, ends_at, display_name, .. } = &person.invitation;
    let user_name = person.final_user_name().map_or_default(|name| format!(" ({name})"));
    let parts = [
        Some(format!("{}{user_name}", address.ascii_address)),
        (!groups.is_empty()).then(|| groups.iter().join(", ")),
        last_moment(*ends_at).map(|at| t!("console-end-date", "until", day = i18n::time::day(at))),
        display_name.clone(),
    ];
    parts.into_iter().flatten().join(" · ")
}

fn status(person: &PlannedInvitation) -> (String, Tone) {
    if person.is_new { (t!("console-import-new"), Tone::Positive) } else { (t!("console-import-again"), Tone::Warning) }
}

fn warnings(report: &InvitationReport) -> impl Iterator<Item = String> + use<> {
    report.external_warning(IMPORT_SUMMARY_LIMIT).into_iter().chain(report.user_name_warning())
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

pub fn view(frame: Frame, groups: Vec<GroupView>, latest: Option<AnyView>) -> AnyView {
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
            {latest}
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

    let notes = warnings(&report).map(warning_banner).collect_view();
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
    let user_name = person.final_user_name().map(|name| hint_suffix(name.to_owned()));
    let (text, tone) = status(&person);
    let invitation = person.invitation;
    let groups: Vec<String> = invitation.groups.into_iter().map(String::from).collect();
    let last_day = last_moment(invitation.ends_at).map_or_default(i18n::time::day);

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
    let tags = name_lists(report).map(|(title, names)| {
        (!names.is_empty()).then(|| view! { <Section title><Tags names /></Section> }.into_any())
    });
    let (title, items) = skipped_people(report, MAX_ROWS);
    let skipped = (!items.is_empty()).then(|| view! { <Section title><Bullets items /></Section> }.into_any());
    (tags, skipped).into_any()
}

/// Returns the groups that are given, created and lost, and the ignored columns, each list with its title.
fn name_lists(report: &InvitationReport) -> [(String, Vec<String>); 4] {
    let counted = |groups: &BTreeMap<String, usize>| -> Vec<String> {
        groups.iter().map(|(name, count)| format!("{name} ({})", i18n::number(*count))).collect()
    };
    [
        (t!("console-groups"), counted(&report.groups)),
        (t!("console-import-new-groups"), report.created_groups.clone()),
        (t!("console-import-removed-groups"), counted(&report.removed_groups)),
        (t!("console-import-ignored-columns"), report.ignored_columns.clone()),
    ]
    .map(|(title, names)| (title, first_entries(names.into_iter(), IMPORT_SUMMARY_LIMIT)))
}

/// Returns a title that counts the skipped people, and the reasons for up to `max` of them.
fn skipped_people(report: &InvitationReport, max: usize) -> (String, Vec<String>) {
    let mut items = first_entries(report.skipped.iter().map(ToString::to_string), max);
    if report.already_invited > 0 {
        items.insert(0, t_count!("console-import-already-invited", count = report.already_invited));
    }
    (t_count!("console-bulk-skipped", count = report.skipped.len() + report.already_invited), items)
}
