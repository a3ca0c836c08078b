//! `/admin/hardware-tokens`: the inventory, and forms that add to it.

use postern_core::model::Permission::{ManageAccounts, SupportAccounts};

use super::components::{
    SCRIPTS, account_url, card, file_field, form, link, names, next_page, page, section, select, table, text_field,
    two_lines,
};
use super::{Frame, MAX_LISTED, action_summary, authorize, describe_account, done, load};
use crate::admin::{AdminRefusal, AdminService, HardwareTokenView, Result};
use crate::hardware_tokens::{SeedEncoding, SeedFields, SeedFile};
use crate::import::FileProblem;
use crate::ui::prelude::*;
use postern_core::engine::Paged;

const PAGE: Page = Page::AdminHardwareTokens;

pub fn routes() -> Routes {
    let echoed =
        [field!(Add.serial), field!(Add.encoding), field!(Add.kind), field!(Add.algorithm), field!(Add.digits)];
    Routes::new()
        .page(PAGE, || load(PAGE, load_page))
        .upload_form::<Import>(PAGE, &[])
        .form::<Add>(PAGE, &echoed)
        .form::<Assign>(PAGE, &[field!(Assign.serial), field!(Assign.account)])
        .with_summary(summarize_assign)
        .form::<Unassign>(PAGE, &[field!(Unassign.serial)])
        .with_summary(summarize_unassign)
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    Ok(Reply::page(t!("admin-hardware-tokens"), SCRIPTS, view(&frame, admin.hardware_tokens(query("cursor")).await?)))
}

#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/import", protocol = HtmlForm)]
async fn import(file: Input, password: Input) -> UiResult {
    let file = file.text().to_owned().into();
    let password = password.text().to_owned().into();
    Ok(done(PAGE, authorize().await?.import_tokens(file, password).await?.describe(MAX_LISTED)))
}

/// `kind` is `hotp`, or `totp-` and the period.
#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/add", protocol = HtmlForm)]
async fn add(serial: Input, seed: Input, encoding: Input, kind: Input, algorithm: Input, digits: Input) -> UiResult {
    let admin = authorize().await?;
    let encoding = if encoding.text() == "hex" { SeedEncoding::Hex } else { SeedEncoding::Base32 };
    let mut kind = kind.text().split('-');
    let fields = SeedFields {
        serial: serial.text(),
        seed: encoding.decode(seed.text()),
        kind: kind.next(),
        algorithm: algorithm.optional(),
        digits: digits.optional(),
        period: kind.next(),
        counter: None,
    };
    let token = fields.validate().map_err(|reason| AdminRefusal::from(vec![FileProblem::new("", reason)]))?;
    Ok(done(PAGE, admin.add_tokens(SeedFile { tokens: vec![token], ..SeedFile::default() }).await?.describe(0)))
}

#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/assign", protocol = HtmlForm)]
async fn assign(serial: Input, account: Input) -> UiResult {
    authorize().await?.assign_token(serial.text().trim(), Some(&account.text())).await?;
    Ok(done(PAGE, t!("admin-token-assigned")))
}

async fn summarize_assign(form: Assign) -> UiResult<ActionSummary> {
    let account = authorize().await?.account(&form.account.text()).await?;
    Ok(action_summary(t!("admin-assign"))
        .detail(t!("admin-serial"), form.serial.text())
        .detail(t!("admin-account"), describe_account(&account)))
}

#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/unassign", protocol = HtmlForm)]
async fn unassign(serial: Input) -> UiResult {
    authorize().await?.assign_token(serial.text(), None).await?;
    Ok(done(PAGE, t!("admin-token-unassigned")))
}

async fn summarize_unassign(form: Unassign) -> UiResult<ActionSummary> {
    Ok(action_summary(t!("admin-unassign")).detail(t!("admin-serial"), form.serial.text()))
}

pub fn view(frame: &Frame, tokens: Paged<HardwareTokenView>) -> AnyView {
    let may_assign = frame.has(SupportAccounts);
    let rows = tokens.items.into_iter().map(|token| {
        let unassign = (may_assign && token.user.is_some()).then(|| {
            let label = t!("admin-unassign");
            let hidden = vec![(field!(Unassign.serial), token.serial.clone())];
            let described = format!("{label}: {}", token.serial);
            view! { <ButtonForm once=true action=Unassign::PATH label kind=Kind::Quiet hidden described /> }
        });
        let user = token.user.map_or_else(
            || names(None::<&str>),
            |name| two_lines(link(account_url(&name), name), (!token.confirmed).then(|| t!("admin-token-unconfirmed"))),
        );
        [
            view! { <code>{token.serial}</code> }.into_any(),
            token.kind.to_uppercase().into_any(),
            user,
            unassign.into_any(),
        ]
    });
    let headings = [t!("admin-serial"), t!("admin-token-type"), t!("admin-token-assigned-to"), t!("admin-actions")];
    let inventory =
        (table(headings, rows, t!("admin-no-hardware-tokens")), next_page(PAGE, &[], tokens.next.as_deref()));
    let assign = may_assign.then(|| {
        let field = |name, label, hint| text_field(name, name, label, frame.echoed(Assign::PATH, name), Some(hint));
        let fields = (
            field(field!(Assign.serial), t!("admin-serial"), t!("admin-assign-hint")),
            field(field!(Assign.account), t!("admin-account"), t!("admin-account-hint")),
        );
        section(t!("admin-assign-token"), card(form(Assign::PATH, fields, t!("admin-assign"), Kind::Outlined)))
    });
    let add = frame.has(ManageAccounts).then(|| add_forms(frame));
    page(frame, t!("admin-hardware-tokens"), (inventory, assign, add))
}

fn add_forms(frame: &Frame) -> AnyView {
    let password = view! {
        <TextField
            label=t!("admin-file-password")
            name=field!(Import.password)
            kind="password"
            autocomplete="off"
            hint=t!("admin-file-password", "hint")
            presence=Presence::Optional
        />
    };
    let file = (file_field(field!(Import.file), t!("admin-key-file"), t!("admin-key-file", "hint")), password);
    let choice = |name, label, options| select(name, name, label, options, &frame.echoed(Add::PATH, name));
    let plain = |values: &[&'static str]| values.iter().map(|value| (*value, (*value).to_owned())).collect();
    let time_based = |seconds: u8| t!("admin-token-totp", seconds = seconds);
    let kinds = vec![("totp-30", time_based(30)), ("totp-60", time_based(60)), ("hotp", t!("admin-token-hotp"))];
    let serial = frame.echoed(Add::PATH, field!(Add.serial));
    let token = [
        text_field("new-serial", field!(Add.serial), t!("admin-new-serial"), serial, None),
        text_field("seed", field!(Add.seed), t!("admin-seed"), "", None),
        choice(
            field!(Add.encoding),
            t!("admin-seed-encoding"),
            vec![("base32", "Base32".into()), ("hex", t!("admin-hex"))],
        ),
        choice(field!(Add.kind), t!("admin-token-type"), kinds),
        choice(field!(Add.algorithm), t!("admin-algorithm"), plain(&["SHA1", "SHA256", "SHA512"])),
        choice(field!(Add.digits), t!("admin-digits"), plain(&["6", "8"])),
    ];
    view! {
        <div class="pair">
            {section(t!("admin-import-tokens"), card(form(Import::PATH, file, t!("admin-import"), Kind::Outlined)))}
            {section(t!("admin-enter-token"), card(form(Add::PATH, token, t!("admin-add-token"), Kind::Outlined)))}
        </div>
    }
    .into_any()
}
