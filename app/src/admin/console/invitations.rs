//! `/admin/invitations`: invites people, and lists, resends and revokes invitations.

use postern_core::model::Permission::{ManageAccounts, SupportAccounts};

use super::components::{
    SCRIPTS, card, day, file_field, form, names, next_page, page, section, table, text_field, two_lines,
};
use super::{Frame, MAX_LISTED, action_summary, authorize, done, load};
use crate::admin::invitees::{InviteeFields, parse_groups};
use crate::admin::operation::parse;
use crate::admin::{AdminService, Invitation, Result};
use crate::i18n;
use crate::ui::prelude::*;
use postern_core::engine::Paged;

const PAGE: Page = Page::AdminInvitations;

pub fn routes() -> Routes {
    let echoed = [field!(Invite.address), field!(Invite.name), field!(Invite.username), field!(Invite.groups)];
    Routes::new()
        .page(PAGE, || load(PAGE, load_page))
        .form::<Invite>(PAGE, &echoed)
        .with_summary(summarize_invite)
        .upload_form::<Import>(PAGE, &[field!(Import.groups)])
        .form::<Resend>(PAGE, &[field!(Resend.address)])
        .with_summary(async |form: Resend| Ok(summary(t!("admin-send-invitation"), &form.address)))
        .form::<Revoke>(PAGE, &[field!(Revoke.address)])
        .with_summary(async |form: Revoke| Ok(summary(t!("admin-revoke-invitation"), &form.address)))
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    Ok(Reply::page(t!("admin-invitations"), SCRIPTS, view(&frame, admin.invitations(query("cursor")).await?)))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/invite", protocol = HtmlForm)]
async fn invite(address: Input, name: Input, username: Input, groups: Input) -> UiResult {
    let admin = authorize().await?;
    let [name, username, groups] = [name, username, groups].map(|field| Some(field.text().to_owned()));
    let fields = InviteeFields { address: address.text().to_owned(), name, username, groups, language: None };
    let invitation = admin.invite(fields.parse(&[], i18n::current())?).await?;
    let mut lines = vec![t!("admin-invited", address = invitation.address.address)];
    lines.extend(invitation.created_groups.iter().map(|group| t!("admin-group-created", name = group.as_str())));
    Ok(done(PAGE, lines.join("\n")))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/import", protocol = HtmlForm)]
async fn import(file: Input, groups: Input) -> UiResult {
    let admin = authorize().await?;
    let groups = parse_groups(groups.text(), &[])?;
    Ok(done(PAGE, admin.import_invitations(file.text(), &groups, i18n::current()).await?.describe(MAX_LISTED)))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/resend", protocol = HtmlForm)]
async fn resend(address: Input) -> UiResult {
    let invitation = authorize().await?.resend_invitation(&parse(address.text(), "address")?).await?;
    Ok(done(PAGE, t!("admin-invited", address = invitation.address.address)))
}

#[server(prefix = "/forms", endpoint = "admin/invitations/revoke", protocol = HtmlForm)]
async fn revoke(address: Input) -> UiResult {
    authorize().await?.revoke_invitation(&parse(address.text(), "address")?).await?;
    Ok(done(PAGE, t!("admin-invitation-revoked")))
}

async fn summarize_invite(form: Invite) -> UiResult<ActionSummary> {
    Ok(summary(t!("admin-send-invitation"), &form.address)
        .detail(t!("admin-name"), form.name.text())
        .detail(t!("account-user-name"), form.username.text())
        .detail(t!("admin-groups"), form.groups.text()))
}

fn summary(action: String, address: &Input) -> ActionSummary {
    action_summary(action).detail(t!("admin-address"), address.text())
}

pub fn view(frame: &Frame, invitations: Paged<Invitation>) -> AnyView {
    let may_invite = frame.has(SupportAccounts);
    let rows = invitations.items.into_iter().map(|invitation| {
        let address = invitation.address.address;
        let button = |action: &'static str, label: String| {
            let hidden = vec![(field!(Resend.address), address.clone())];
            let described = format!("{label}: {address}");
            view! { <ButtonForm once=true action label kind=Kind::Quiet hidden described /> }
        };
        let buttons =
            may_invite.then(|| [button(Resend::PATH, t!("admin-resend")), button(Revoke::PATH, t!("admin-revoke"))]);
        [
            two_lines(with_addresses(&address), invitation.display_name),
            names(invitation.groups),
            two_lines(day(&invitation.until), invitation.expired.then(|| t!("admin-expired"))),
            view! { <div class="actions">{buttons}</div> }.into_any(),
        ]
    });
    let headings = [t!("admin-person"), t!("admin-groups"), t!("admin-valid-until"), t!("admin-actions")];
    let list = (table(headings, rows, t!("admin-no-invitations")), next_page(PAGE, &[], invitations.next.as_deref()));
    page(
        frame,
        t!("admin-invitations"),
        (may_invite.then(|| forms(frame)), section(t!("admin-open-invitations"), list)),
    )
}

fn forms(frame: &Frame) -> AnyView {
    let field = |name, label, hint| text_field(name, name, label, frame.echoed(Invite::PATH, name), hint);
    let groups = |id, path, label| {
        let name = field!(Invite.groups);
        let hint = Some(t!("admin-groups-hint"));
        frame.has(ManageAccounts).then(|| text_field(id, name, label, frame.echoed(path, name), hint))
    };
    let person = (
        field(field!(Invite.address), t!("admin-address"), None),
        field(field!(Invite.name), t!("admin-name-optional"), None),
        frame
            .has(ManageAccounts)
            .then(|| field(field!(Invite.username), t!("admin-user-name-optional"), Some(t!("admin-user-name-hint")))),
        groups("groups", Invite::PATH, t!("admin-groups-optional")),
    );
    let file = (
        file_field(field!(Import.file), t!("admin-invitation-file"), t!("admin-invitation-file", "hint")),
        groups("file-groups", Import::PATH, t!("admin-groups-for-all")),
    );
    view! {
        <div class="pair">
            {section(t!("admin-invite-person"), card(form(Invite::PATH, person, t!("admin-send-invitation"), Kind::Filled)))}
            {section(t!("admin-invite-file"), card(form(Import::PATH, file, t!("admin-send-invitations"), Kind::Outlined)))}
        </div>
    }
    .into_any()
}
