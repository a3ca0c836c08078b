//! The panel of the groups that an application receives, and its form.

use postern_applications::{ApplicationFields, GroupAttribute, InvalidField, SentGroup, SentGroups};
use postern_management::{ApplicationView, ConnectionKind};
use strum::IntoEnumIterator as _;

use super::baseline::Baseline;
use super::page::{Tab, can_change};
use crate::prelude::*;
use crate::trial::tried_form;

pub fn routes() -> Router<Console> {
    Router::new().merge(tried_form::<SendGroups>(paths::APPLICATION))
}

/// Saves which groups an application receives. `sent_as` has the name to send for each row that the form showed, and
/// `remove` has the positions of the rows to remove.
#[server(prefix = "/forms", endpoint = "admin/applications/groups", protocol = HtmlForm<Console>)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn send_groups(
    id: Text,
    tab: Text,
    baseline: Text,
    radius_groups: Text,
    new_group: Text,
    new_name: Text,
    send_all: Text,
    #[server(default)] remove: Vec<String>,
    #[server(default)] sent_as: Vec<String>,
) -> UiResult {
    let admin: Management = SendGroups::extract().await?;

    let form = SendGroups { id, tab, baseline, radius_groups, new_group, new_name, send_all, remove, sent_as };
    admin.require(ManageApplications)?;
    let saved = admin.applications().get(form.id.text()).await?.application;

    let fields = ApplicationFields {
        send_groups: Some(form.apply(&saved.settings)?.to_texts()),
        radius_groups: (saved.connection == ConnectionKind::Radius).then(|| form.radius_groups.text().to_owned()),
        ..ApplicationFields::default()
    };
    admin.applications().change_version(&saved.id, &saved.settings.version(), &fields).await?;

    let query = format!("id={}&tab={}", saved.id, Tab::from_name(form.tab.text()).name());
    Ok(done(paths::APPLICATION, t!("console-sent-groups", "saved")).with_query(&query))
}

impl SendGroups {
    /// Applies the form to the saved list of groups. Only `send_all` switches back to sending all groups. Removing the
    /// last row leaves an empty list, which sends none.
    fn apply(&self, saved: &ApplicationFields) -> UiResult<SentGroups> {
        let invalid = || ManagementRefusal::InvalidApplication(InvalidField::SendGroups);
        if self.baseline.optional().is_some_and(|shown| shown != baseline_of(saved).0) {
            return Err(ManagementRefusal::ApplicationChanged.into());
        }

        let list = saved_list(saved);
        let adds_row = self.new_group.or(&self.new_name).optional().is_some();
        if self.send_all.is_checked() || (list.is_all() && !adds_row) {
            return Ok(SentGroups::All);
        }
        if self.sent_as.len() != list.entries().len() {
            return Err(invalid().into());
        }

        let rows = list.entries().iter().zip(&self.sent_as).enumerate();
        let kept = rows.filter(|(position, _)| !self.remove.contains(&position.to_string()));
        let kept = kept.map(|(position, (row, name))| {
            SentGroup::new(row.source(), Some(name.as_str())).ok_or_else(|| format!("sent_as[{position}]"))
        });
        let new_row = || SentGroup::new(self.new_group.text(), self.new_name.optional()).ok_or("new_name".to_owned());
        let rows: Result<_, _> = kept.chain(adds_row.then(new_row)).collect();
        rows.map(SentGroups::Listed).map_err(|field| UiError::from(invalid()).about(field))
    }
}

/// Returns the groups that are sent to an application with these settings.
fn saved_list(settings: &ApplicationFields) -> SentGroups {
    settings.send_groups.as_deref().and_then(SentGroups::parse).unwrap_or_default()
}

/// Returns the form's baseline (the saved values that it shows). The rows are added first, so that they have the same
/// positions as in the form.
fn baseline_of(settings: &ApplicationFields) -> Baseline {
    let list = saved_list(settings);
    Baseline::default()
        .with("row", list.entries().iter().map(ToString::to_string))
        .with("name", list.entries().iter().map(|row| row.name.as_str()).enumerate())
        .with("all", [list.is_all()])
        .with("attribute", [&settings.radius_groups])
}

/// Options that the page of a recipe passes to the groups panel.
#[derive(Clone, Copy, Default)]
pub struct PanelOptions<'a> {
    /// The group name whose members the application treats as its administrators.
    pub administrator_name: Option<&'a str>,
    /// Whether the page shows a new secret. Such a page must stay open when the groups are saved, because the secret is
    /// shown only once.
    pub shows_secret: bool,
}

/// Renders the panel of the groups that an application receives. `groups` are the names that the admin can add to it.
pub fn groups_panel(
    frame: &Frame,
    application: &ApplicationView,
    groups: &[String],
    options: PanelOptions<'_>,
) -> AnyView {
    let list = saved_list(&application.settings);
    let hints = hints(application, &list, options.administrator_name);
    let content = if can_change(frame, application) {
        groups_form(application, &list, groups, hints, options.shows_secret)
    } else {
        read_only(application, &list, hints)
    };
    view! { <Panel title=t!("console-sent-groups") is_padded=true>{content}</Panel> }.into_any()
}

fn hints(application: &ApplicationView, list: &SentGroups, administrator_name: Option<&str>) -> AnyView {
    let administrators = administrator_name.and_then(|role| administrators_hint(&application.name, list, role));

    let is_radius = application.connection == ConnectionKind::Radius;
    let mut lines = Vec::new();

    if let Some(role) = administrator_name.filter(|_| administrators.is_none()) {
        lines.push(t!("console-sent-groups", "no-administrators", role = role));
    }
    if is_radius && application.settings.radius_groups.is_none() {
        lines.push(t!("console-sent-groups", "no-attribute"));
    } else if list.is_all() {
        lines.push(t!("console-sent-groups", "no-list"));
    } else {
        if !is_radius && list.entries().iter().all(|row| row.group.is_some()) {
            lines.push(t!("console-sent-groups", "placeholder", name = SentGroups::PLACEHOLDER));
        }
        lines.push(t!("console-sent-groups", "unlisted"));
    }

    let lines = lines.into_iter().map(|line| view! { <p>{line}</p> }).collect_view();
    view! { <div class="hint">{administrators}{lines}</div> }.into_any()
}

/// Returns a hint that says which groups administer the application `name`. These are the groups that Postern sends to
/// it under the name `role`. Returns `None` if there are no such groups.
fn administrators_hint(name: &str, list: &SentGroups, role: &str) -> Option<AnyView> {
    let rows: Vec<&SentGroup> = list.entries().iter().filter(|row| row.name.as_str() == role).collect();
    if rows.is_empty() {
        return None;
    }

    let sentence = if rows.iter().any(|row| row.group.is_none()) {
        view! { <strong>{t!("console-sent-groups", "all-administrators", name = name)}</strong> }.into_any()
    } else {
        let groups: Vec<String> = rows.into_iter().map(group_label).collect();
        let sentence = t!("console-sent-groups", "administrators", groups = SLOT, name = name);
        embed(&sentence, view! { <strong>{groups.join(", ")}</strong> })
    };
    Some(view! { <p>{sentence}</p> }.into_any())
}

fn read_only(application: &ApplicationView, list: &SentGroups, hints: AnyView) -> AnyView {
    let attribute = application.settings.radius_groups.as_deref().map(attribute_label);
    let attribute =
        attribute.map(|label| view! { <div>{hint_line(t!("console-sent-groups", "attribute"))}<p>{label}</p></div> });
    let rows = rows(list, &|_, row| view! { <code>{row.name.clone()}</code> }.into_any());
    view! { <div class="sent-groups">{attribute}{rows}{hints}</div> }.into_any()
}

fn groups_form(
    application: &ApplicationView,
    list: &SentGroups,
    groups: &[String],
    hints: AnyView,
    new_tab: bool,
) -> AnyView {
    // The refused form refers to rows by position, but somebody else may have moved or changed the rows since. Find the
    // position that each current row had in that form.
    let shown = Baseline(field!(SendGroups.baseline).value_or(""));
    let shown_at: Vec<_> = list.entries().iter().map(|row| shown.position("row", &row.to_string())).collect();
    let conflicts = conflicts_banner(&shown, &shown_at);

    let fields = vec![
        (field!(SendGroups.id), application.id.clone()),
        (field!(SendGroups.tab), Tab::Connection.name().to_owned()),
        (field!(SendGroups.baseline), baseline_of(&application.settings).0),
    ];
    let attribute = (application.connection == ConnectionKind::Radius).then(|| attribute_field(application, &shown));
    let rows = rows(list, &|position, row| row_fields(position, row, shown_at[position]));
    let addition = addition_fields(list, groups);

    view! {
        <PostForm new_tab action=SendGroups::PATH class="sent-groups">
            <Hidden fields />
            {conflicts}
            {attribute}
            {rows}
            {hints}
            <div class="sent-groups-end">{addition}<Submit label=t!("console-save") kind=Kind::Outlined /></div>
        </PostForm>
    }
    .into_any()
}

/// Warns the admin that some of their edits could not be kept. This happens if they typed a name into a row, and
/// somebody else has since changed or removed that row.
fn conflicts_banner(shown: &Baseline, shown_at: &[Option<usize>]) -> Option<AnyView> {
    // Skip empty names, because a form without any rows comes back with one empty name.
    let entered = field!(SendGroups.sent_as).submitted()?;
    let typed = entered.iter().map(String::as_str).enumerate().filter(|(_, name)| !name.is_empty());
    let typed = typed.filter(|it| !shown.contains("name", it));
    let names: Vec<&str> =
        typed.filter(|(position, _)| !shown_at.contains(&Some(*position))).map(|(_, name)| name).collect();
    if names.is_empty() {
        return None;
    }

    let text = t!("console-app-changed-meanwhile", "names", names = names.join(", "));
    Some(warning_banner(text))
}

/// Renders a row for each group. `name` renders the name under which the group is sent.
fn rows(list: &SentGroups, name: &dyn Fn(usize, &SentGroup) -> AnyView) -> Option<AnyView> {
    let row = |(position, row): (usize, &SentGroup)| {
        let names = vec![group_label(row)];
        let name = name(position, row);
        view! { <div class="sent-group"><Tags names /><Icon name=IconName::ArrowRight />{name}</div> }
    };
    let rows: Vec<_> = list.entries().iter().enumerate().map(row).collect();

    (!rows.is_empty()).then(|| {
        view! {
            <p class="sent-group hint">
                <span>{t!("console-group")}</span>" "<span>{t!("console-sent-groups", "name")}</span>
            </p>
            {rows}
        }
        .into_any()
    })
}

/// Renders the inputs of one row. `shown_at` is the position that this row had in the refused form.
fn row_fields(position: usize, row: &SentGroup, shown_at: Option<usize>) -> AnyView {
    let group = group_label(row);
    let field = field!(SendGroups.remove);
    let value = position.to_string();
    let checked = shown_at.is_some_and(|at| field.is_checked(&at.to_string(), false));
    let label = t!("console-sent-groups", "remove", group = group.as_str(), name = row.name.as_str());
    let remove = view! {
        <label class="remove">
            <input type="checkbox" name=field value=value checked=checked aria-label=label />
            <Icon name=IconName::Close />
        </label>
    };

    let field = field!(SendGroups.sent_as);
    let value = shown_at.map_or_else(|| row.name.clone(), |at| field.at(at).value_or(&row.name));
    let is_refused = shown_at.is_some_and(|at| field.at(at).is_invalid());
    let label = t!("console-sent-groups", "name-of", group = group.as_str());

    view! {
        <input
            class="input mono"
            type="text"
            name=field
            value=value
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            aria-label=label
            aria-invalid=is_refused.then_some("true")
        />
        {remove}
    }
    .into_any()
}

fn addition_fields(list: &SentGroups, groups: &[String]) -> AnyView {
    let fields = [field!(SendGroups.new_group), field!(SendGroups.new_name), field!(SendGroups.send_all)];
    let is_open = fields.iter().any(|field| !field.value_or("").is_empty());

    let mut options = vec![
        (String::new(), t!("console-sent-groups", "choose")),
        (SentGroup::EVERYONE.to_owned(), t!("console-sent-groups", "everyone")),
    ];
    options.extend(groups.iter().map(|name| (name.clone(), name.clone())));
    let send_all = (!list.is_all()).then(|| {
        view! { <Checkbox field=field!(SendGroups.send_all) label=t!("console-sent-groups", "send-all") /> }
    });

    view! {
        <details open=is_open>
            <summary><Icon name=IconName::Plus />{t!("console-sent-groups", "add")}</summary>
            <Select field=field!(SendGroups.new_group) label=t!("console-group") options />
            <TextField
                field=field!(SendGroups.new_name)
                label=t!("console-sent-groups", "name")
                hint=t!("console-sent-groups", "name-hint")
                presence=Presence::Optional
                mono=true
                autocomplete="off"
            />
            {send_all}
        </details>
    }
    .into_any()
}

fn attribute_field(application: &ApplicationView, shown: &Baseline) -> AnyView {
    let saved = application.settings.radius_groups.as_deref();
    let field = field!(SendGroups.radius_groups).only_if(shown.contains("attribute", &saved));
    let chosen = saved.unwrap_or_default();
    let values = std::iter::once("").chain(GroupAttribute::iter().map(GroupAttribute::name));
    let options: Vec<_> = values.map(|value| (value.to_owned(), attribute_label(value))).collect();
    view! { <Select field label=t!("console-sent-groups", "attribute") options chosen /> }.into_any()
}

/// Returns the label for a value of `radius_groups`.
fn attribute_label(value: &str) -> String {
    match GroupAttribute::from_name(value) {
        Some(GroupAttribute::Class) => "Class".to_owned(),
        Some(GroupAttribute::FilterId) => "Filter-Id".to_owned(),
        None => t!("console-sent-groups", "none"),
    }
}

fn group_label(entry: &SentGroup) -> String {
    entry.group.as_ref().map_or_else(|| t!("console-sent-groups", "everyone"), ToString::to_string)
}
