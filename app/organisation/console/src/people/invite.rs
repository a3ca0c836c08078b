//! Invites one person, or a pasted list of people.
//!
//! If somebody would get a random user name, the form comes back with a proposal, which the administrator confirms by
//! submitting it again.

use postern_admin::{Invitation, InviteeFields};
use postern_core::model::{EmailAddress, Language, UserName};
use postern_identity::admission::Invitee;
use postern_management::GroupView;

use crate::IMPORT_SUMMARY_LIMIT;
use crate::end_date::{end_date_field, last_moment};
use crate::prelude::*;

const PAGE: Page = paths::INVITE;

/// The `maxlength` of the address field. Browsers silently cut off longer text. The value is above the server's limit
/// for lists, so a list that was cut off is refused instead of being partly invited.
const LIST_MAXLENGTH: usize = 10_000;

/// The query parameter that marks the page with proposed user names. It stays in the URL after the flash message with
/// the proposals has expired, so that the page can say that they are gone.
const CONFIRM: &str = "confirm";

pub fn routes() -> Router<Console> {
    Router::new().route(PAGE.path(), get(load_page)).merge(form::<Invite>(PAGE).summary(summarize))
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
/// confirmed, with one name for each address.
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
    #[server(default)] groups: Vec<String>,
    #[server(default)] user_names: Vec<String>,
) -> UiResult {
    let admin: Management = extract_with_state(&Invite::state()).await?;
    admin.require(SupportAccounts)?;
    let fields = InviteeFields {
        address: address.text().to_owned(),
        name: Some(name.text().to_owned()),
        username: Some(username.text().to_owned()),
        end_date: Some(end_date.text().to_owned()),
        groups: Some(groups.join(",")),
        language: Some(language.text().to_owned()),
        note: Some(note.text().to_owned()),
    };
    let mut invitees = fields.parse_list(i18n::current(), admin.time_zone())?;
    for (position, (address, user_name)) in confirmed_names(&named_addresses, &user_names).into_iter().enumerate() {
        if let Some(invitee) = invitees.iter_mut().find(|invitee| invitee.address.to_punycode() == address) {
            let invalid = |refusal| UiError::from(refusal).about(format!("user_names[{position}]"));
            invitee.user_name = Some(parse(user_name, Field::Username).map_err(invalid)?);
        }
    }

    let proposals = admin.invitations().propose_user_names(&invitees).await?;
    if !proposals.is_empty() {
        return Ok(ask_to_confirm(invitees, proposals));
    }

    let message = match invitees.as_slice() {
        [invitee] => describe(admin.invitations().invite(invitee.clone()).await?),
        _ => admin.invitations().invite_all(invitees).await?.describe(IMPORT_SUMMARY_LIMIT),
    };
    Ok(done(paths::PEOPLE, message).with_query("status=invited&sort=newest"))
}

/// Pairs each address with its user name. Returns nothing if the two lists differ in length.
fn confirmed_names<'a>(addresses: &'a Text, names: &'a [String]) -> Vec<(&'a str, &'a String)> {
    let addresses = addresses.text().split_whitespace();
    if addresses.clone().count() == names.len() { addresses.zip(names).collect() } else { Vec::new() }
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

fn describe(invitation: Invitation) -> String {
    let address = invitation.address.address;
    let sent = if site().demo {
        t!("admin-invited", "demo", address = address)
    } else if holds_emails() {
        t!("admin-invited", "held", address = address)
    } else {
        t!("admin-invited", address = address)
    };
    let mut lines = vec![sent];
    if let Some(at) = last_moment(invitation.ends_at.as_deref()) {
        lines.push(t!("console-end-date", "invited", day = i18n::time::day(at)));
    }
    lines.extend(invitation.created_groups.iter().map(|group| t!("admin-group-created", name = group.as_str())));
    lines.join("\n")
}

async fn summarize(_: SignedIn, form: Invite) -> UiResult<ActionSummary> {
    // The label states the number of people, because the summary shortens a long list of addresses.
    let count = InviteeFields::count_people(form.address.text());
    let confirmed = confirmed_names(&form.named_addresses, &form.user_names);
    let names: Vec<String> = confirmed.iter().map(|(address, name)| format!("{name} ({address})")).collect();

    Ok(ActionSummary::new(t_count!("console-import", "send", count = count))
        .detail(t!("console-email-address"), form.address.text())
        .detail(t!("console-name"), form.name.text())
        .detail(t!("account-user-name"), form.username.text())
        .detail(t!("account-user-name"), names.join(", "))
        .detail(t!("console-end-date"), form.end_date.text())
        .detail(t!("console-groups"), form.groups.join(", "))
        .detail(t!("console-invite-note"), form.note.text()))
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
                    {[proposals, Some(people), grants, Some(end_date), Some(note), Some(language)]}
                </Form>
            </Columns>
        </ConsolePage>
    }
    .into_any()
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
