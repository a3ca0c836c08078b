//! Invites one person, or a pasted list of people.
//!
//! If somebody would get a random user name, the form comes back with a proposal, which the administrator confirms by
//! submitting it again. It also comes back to name the columns of a pasted table that would be ignored.

use postern_admin::{AdminError, InvitationReport, InviteeFields, InviteeList, first_entries};
use postern_core::model::{EmailAddress, Language, UserName};
use postern_identity::admission::Invitee;
use postern_management::GroupView;

use super::import::{describe_report, summarize_preview};
use crate::email::invitation_result;
use crate::end_date::{end_date_field, last_moment};
use crate::prelude::*;
use crate::{IMPORT_SUMMARY_LIMIT, interruption};

const PAGE: Page = paths::INVITE;

/// The `maxlength` of the address field. Browsers silently cut off longer text. The value is above the server's limit
/// for lists, so a list that was cut off is refused instead of being partly invited.
const LIST_MAXLENGTH: usize = 10_000;

/// The query parameter that marks the page with proposed user names. It stays in the URL after the flash message with
/// the proposals has expired, so that the page can say that they are gone.
const CONFIRM: &str = "confirm";

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(form::<Invite>(PAGE).summary(summarize))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(SupportAccounts)?;
    let invited = match query("id") {
        Some(id) => Some(admin.inspection().account(&id).await?.address.address),
        None => None,
    };

    let groups = admin.groups().list().await?;
    Ok(page_reply(t!("console-invite"), view(frame, groups, invited)))
}

/// Sends the invitations. `named_addresses` (separated by spaces) and `user_names` are the proposals that the admin has
/// confirmed, with one name for each address. `ignored_columns` are those that the form has shown.
#[server(prefix = "/forms", endpoint = "admin/invitations/invite", protocol = HtmlForm<Console>)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn invite(
    address: Text,
    name: Text,
    username: Text,
    language: Text,
    end_date: Text,
    note: Text,
    named_addresses: Text,
    ignored_columns: Text,
    #[server(default)] groups: Vec<String>,
    #[server(default)] user_names: Vec<String>,
) -> UiResult {
    let console = Invite::state();
    let admin: Management = Invite::extract().await?;
    admin.require(SupportAccounts)?;
    let form = Invite {
        address,
        name,
        username,
        language,
        end_date,
        note,
        named_addresses,
        ignored_columns,
        groups,
        user_names,
    };
    let list = read_form(&admin, &form)?;
    let invitees = list.invitees();

    let proposals = admin.invitations().propose_user_names(&invitees).await.map_err(|error| locate(error, &form))?;
    let ignored = first_entries(list.ignored_columns.iter().cloned(), IMPORT_SUMMARY_LIMIT).join(", ");
    if !proposals.is_empty() || !["", form.ignored_columns.text().trim()].contains(&ignored.trim()) {
        let reply = if proposals.is_empty() { Reply::form_again(PAGE) } else { ask_to_confirm(invitees, proposals) };
        return Ok(reply.with(field!(Invite.ignored_columns).name, ignored));
    }

    let frame = Frame::load(&console, &admin, PAGE).await?;
    match admin.invitations().invite_all(invitees.clone()).await {
        Ok(mut report) => {
            list.add_omissions(&mut report);
            Ok(done(paths::PEOPLE, describe(&invitees, &report)).with_query("status=invited&sort=newest"))
        }
        Err(error) => Ok(interruption::reply(frame, t!("console-invite"), error)?),
    }
}

/// Returns the people whom the form invites.
fn read_form(admin: &Management, form: &Invite) -> UiResult<InviteeList> {
    let fields = InviteeFields {
        address: form.address.text().to_owned(),
        name: Some(form.name.text().to_owned()),
        username: Some(form.username.text().to_owned()),
        end_date: Some(form.end_date.text().to_owned()),
        groups: Some(form.groups.join(",")),
        language: Some(form.language.text().to_owned()),
        note: Some(form.note.text().to_owned()),
    };
    let mut list = fields.parse_list(i18n::current(), admin.time_zone(), site().now())?;
    for (position, (address, user_name)) in confirmed_names(&form.named_addresses, &form.user_names).enumerate() {
        if let Some((_, invitee)) = list.rows.iter_mut().find(|(_, invitee)| invitee.address.to_punycode() == address) {
            let invalid = |refusal| UiError::from(refusal).about(format!("user_names[{position}]"));
            invitee.user_name = Some(parse(user_name, Field::Username).map_err(invalid)?);
        }
    }
    Ok(list)
}

/// Attributes a problem with one person to their user name, if the form has a field for that.
fn locate(error: AdminError, form: &Invite) -> UiError {
    let position = form.named_addresses.text().split_whitespace().position(|address| match &error {
        AdminError::Refused(AdminRefusal::InvalidFile(problems)) => problems.lines()[0].starts_with(address),
        error => matches!(error, AdminError::Refused(AdminRefusal::UserNameTaken)),
    });
    match position {
        Some(position) => UiError::from(error).about(format!("user_names[{position}]")),
        None => error.into(),
    }
}

/// Pairs each address with its user name. Returns nothing if the two lists differ in length.
fn confirmed_names<'a>(addresses: &'a Text, names: &'a [String]) -> impl Iterator<Item = (&'a str, &'a String)> {
    let addresses = addresses.text().split_whitespace();
    let names = if addresses.clone().count() == names.len() { names } else { &[] };
    addresses.zip(names)
}

/// Shows the invitation form again, so that the admin can confirm the user names in `proposals`. User names that the
/// admin confirmed earlier stay filled in.
fn ask_to_confirm(invitees: Vec<Invitee>, proposals: Vec<(EmailAddress, UserName)>) -> Reply {
    let confirmed = invitees.into_iter().filter_map(|invitee| Some((invitee.address, invitee.user_name?)));
    let (addresses, names): (Vec<String>, Vec<UserName>) =
        confirmed.chain(proposals).map(|(address, name)| (address.to_punycode(), name)).unzip();

    let reply = Reply::form_again(PAGE).with(field!(Invite.named_addresses).name, addresses.join(" "));
    let reply = names.into_iter().fold(reply, |reply, name| reply.with(field!(Invite.user_names).name, name));
    reply.with_query(&format!("{CONFIRM}=1"))
}

/// Says what the invitations have done. One person is named, and several are counted.
fn describe(invitees: &[Invitee], report: &InvitationReport) -> String {
    let mut lines = match invitees {
        [only] => [vec![invitation_result(&only.address.to_string())], report.details(IMPORT_SUMMARY_LIMIT)].concat(),
        _ => vec![describe_report(report, holds_emails())],
    };
    let is_for_all = report.invited > 0 && invitees.iter().all(|it| it.ends_at == invitees[0].ends_at);
    let ends_at = invitees.first().and_then(|it| it.ends_at).filter(|_| is_for_all).map(Timestamp::rfc3339);
    lines.extend(last_moment(ends_at).map(|at| t!("console-end-date", "invited", day = i18n::time::day(at))));
    lines.join("\n")
}

async fn summarize(admin: Management, form: Invite) -> UiResult<ActionSummary> {
    let list = read_form(&admin, &form)?;
    let mut preview = admin.invitations().preview_list(list.invitees()).await.map_err(|it| locate(it, &form))?;
    list.add_omissions(&mut preview.report);
    // A pasted list has no preview page, so the summary names everybody.
    Ok(summarize_preview(&preview, usize::MAX).detail(t!("console-invite-note"), form.note.text()))
}

/// Renders the form. `invited` is the address of somebody whose invitation is being changed.
pub fn view(frame: Frame, groups: Vec<GroupView>, invited: Option<String>) -> AnyView {
    let expired = || query(CONFIRM).map(|_| warning_banner(t!("console-invite-user-name", "expired")));
    let proposals = proposal_fields().or_else(expired);
    let language = language_field(invited.is_some());
    let people = address_and_name_fields(invited.unwrap_or_default());
    let grants = frame.has(ManageAccounts).then(|| group_and_user_name_fields(groups));

    let hint = t!("console-invite-note", "hint");
    let note = optional_field(field!(Invite.note), t!("console-invite-note", "label"), Some(hint));
    let end_date = end_date_field(field!(Invite.end_date), String::new(), Presence::Optional);
    let label = t!("console-invite", "button");
    let side = alternatives(&frame);

    view! {
        <ConsolePage frame title=t!("console-invite")>
            <Columns side>
                <Form action=Invite::PATH label cancel=paths::PEOPLE.path() validated_by=ValidatedBy::Browser>
                    {[ignored_columns_notice(), proposals, Some(people), grants, Some(end_date), Some(note), Some(language)]}
                </Form>
            </Columns>
        </ConsolePage>
    }
    .into_any()
}

fn ignored_columns_notice() -> Option<AnyView> {
    let field = field!(Invite.ignored_columns);
    let columns = Some(field.value_or("")).filter(|text| !text.is_empty())?;
    let banner = warning_banner(t!("console-invite-addresses", "ignored", columns = columns.as_str()));
    let fields = vec![(field, columns)];
    Some(view! { <Hidden fields />{banner} }.into_any())
}

/// Returns a field for each user name that waits to be confirmed, if there are any.
fn proposal_fields() -> Option<AnyView> {
    let addresses = Some(field!(Invite.named_addresses).value_or("")).filter(|text| !text.is_empty())?;

    let input = |(index, address): (usize, &str)| {
        let id = format!("user-name-{index}");
        let label = t!("console-invite-user-name", "of", address = address);
        view! { <TextField field=field!(Invite.user_names).at(index) id label autocomplete="off" /> }.into_any()
    };
    let inputs: Vec<AnyView> = addresses.split_whitespace().enumerate().map(input).collect();

    let fields = vec![(field!(Invite.named_addresses), addresses)];
    let banner = warning_banner(t!("console-invite-user-name", "confirm"));
    Some(view! { <Hidden fields />{banner}{inputs} }.into_any())
}

fn address_and_name_fields(value: String) -> AnyView {
    view! {
        <TextArea
            field=field!(Invite.address)
            label=t!("console-invite-addresses")
            hint=t!("console-invite-addresses", "hint")
            value
            maxlength=LIST_MAXLENGTH
        />
        {optional_field(field!(Invite.name), t!("console-invite-name"), None)}
    }
    .into_any()
}

/// Renders the fields for groups and the user name. Applications trust these values, so only admins who manage accounts
/// get the fields.
fn group_and_user_name_fields(groups: Vec<GroupView>) -> AnyView {
    let picker = view! { <GroupPicker field=field!(Invite.groups) legend=t!("console-groups") groups /> };
    let hint = t!("console-invite-user-name", "hint");
    let user_name = optional_field(field!(Invite.username), t!("console-invite-user-name"), Some(hint));
    let has_proposals = !field!(Invite.named_addresses).value_or("").is_empty();
    (picker, (!has_proposals).then_some(user_name)).into_any()
}

fn optional_field(field: FormField, label: String, hint: Option<String>) -> AnyView {
    view! { <TextField field label nostrip:hint=hint presence=Presence::Optional autocomplete="off" /> }.into_any()
}

/// Renders the choice of language. Somebody who `is_invited` already keeps theirs by default.
fn language_field(is_invited: bool) -> AnyView {
    let field = field!(Invite.language);
    let mut options: Vec<_> =
        Language::ALL.map(|language| (language.tag().to_owned(), language.name().to_owned())).into();
    let chosen = if is_invited { "" } else { i18n::current().tag() };
    if field.value_or(chosen).is_empty() {
        options.insert(0, (String::new(), t!("console-invite-language", "unchanged")));
    }
    view! { <Select field label=t!("console-invite-language") options chosen /> }.into_any()
}

fn alternatives(frame: &Frame) -> AnyView {
    let section = |title: String, text: String, label: String, page: Page| {
        view! {
            <Section title>
                <p class="quiet">{text}</p>
                <p><ButtonLink label href=page.path() kind=Kind::Outlined /></p>
            </Section>
        }
        .into_any()
    };
    let import =
        section(t!("console-invite-many"), t!("console-invite-many", "text"), t!("console-import"), paths::IMPORT);
    let release = frame.has(ManageAccounts).then(|| {
        section(
            t!("console-release", "question"),
            t!("console-release", "text"),
            t!("console-release"),
            paths::RELEASE_ADDRESS,
        )
    });
    (import, release).into_any()
}
