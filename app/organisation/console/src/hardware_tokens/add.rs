//! Adding tokens to the inventory: from a key file, or one at a time.

use postern_identity::import::FileProblem;
use postern_management::{SeedEncoding, SeedFields, SeedFile};

use crate::IMPORT_SUMMARY_LIMIT;
use crate::import_progress::{self, Imported};
use crate::prelude::*;
use crate::refusal::invalid_setting;
use crate::trial::tried_form;

const LIST: Page = paths::HARDWARE_TOKENS;
const IMPORT: Page = paths::IMPORT_TOKENS;
const NEW: Page = paths::NEW_TOKEN;

pub fn routes() -> Router<Console> {
    IMPORT
        .router(load_import)
        .merge(NEW.router(load_new))
        .merge(form::<Import>(IMPORT).upload(FileKind::Text).summary(summarize_import))
        .merge(tried_form::<Add>(NEW))
}

async fn load_import(admin: Management, visitor: Visitor, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    let latest = import_progress::link_to_latest(Imported::Tokens, &visitor).await?;
    Ok(page_reply(t!("console-import-tokens"), import_view(frame, latest)))
}

async fn load_new(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    Ok(page_reply(t!("console-add-token"), new_view(frame)))
}

#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/import", protocol = HtmlForm<Console>)]
async fn import(file: SecretText, password: SecretText) -> UiResult {
    let console = Import::state();
    let admin: Management = Import::extract().await?;
    let frame = Frame::load(&console, &admin, paths::IMPORT_TOKENS).await?;
    let file = file.text().to_owned().into();
    let password = password.text().to_owned().into();
    let service = admin.hardware_tokens();
    let import = async move { Ok(service.import(file, password).await?.describe(IMPORT_SUMMARY_LIMIT)) };
    Ok(import_progress::run(Imported::Tokens, extract().await?, frame, import).await?)
}

async fn summarize_import(admin: Management, form: Import) -> UiResult<ActionSummary> {
    let [file, password] = [&form.file, &form.password].map(|field| field.text().to_owned().into());
    let file = admin.hardware_tokens().read_file(file, password).await?;
    let serials: Vec<_> = file.tokens.iter().map(|token| token.serial.as_str()).collect();

    Ok(ActionSummary::new(t!("console-import-tokens", "submit"))
        .detail(t!("console-hardware-tokens"), i18n::number(serials.len()))
        .detail(t!("console-import-ignored-columns"), file.ignored_columns.join(", "))
        .detail(t!("console-token-serial"), serials.join(", ")))
}

/// Adds one token. `kind` is `hotp`, or `totp-` followed by the period in seconds, as in `totp-30`.
#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/add", protocol = HtmlForm<Console>)]
async fn add(serial: Text, seed: SecretText, encoding: Text, kind: Text, algorithm: Text, digits: Text) -> UiResult {
    let admin: Management = Add::extract().await?;
    admin.require(ManageAccounts)?;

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
    let token = fields
        .validate_with(invalid_setting)
        .map_err(|reason| AdminRefusal::invalid_file(vec![FileProblem::new("", reason)]))?;

    let serial = token.serial.clone();
    let report = admin.hardware_tokens().add_tokens(SeedFile { tokens: vec![token], ..SeedFile::default() }).await?;
    if !report.skipped.is_empty() {
        return Err(AdminRefusal::invalid_file(report.skipped).into());
    }

    let outcome = if report.imported == 0 {
        t!("console-add-token", "known", serial = serial)
    } else {
        let done = t!("console-add-token", "done", serial = serial);
        std::iter::once(done).chain(report.replacement_note(1)).collect::<Vec<_>>().join("\n")
    };
    Ok(done(LIST, outcome))
}

pub fn import_view(frame: Frame, latest: Option<AnyView>) -> AnyView {
    let fields = view! {
        <FileField field=field!(Import.file) label=t!("console-key-file") hint=t!("console-key-file", "hint") />
        <TextField
            label=t!("console-key-file-password")
            field=field!(Import.password)
            kind="password"
            autocomplete="off"
            hint=t!("console-key-file-password", "hint")
            presence=Presence::Optional
        />
    }
    .into_any();

    let label = t!("console-import-tokens", "submit");
    view! {
        <ConsolePage frame title=t!("console-import-tokens")>
            {latest}
            <Form action=Import::PATH multipart=true label cancel=LIST.path()>{fields}</Form>
        </ConsolePage>
    }
    .into_any()
}

pub fn new_view(frame: Frame) -> AnyView {
    let select = |field: FormField, label: String, options: Vec<(&str, String)>| {
        let options = options.into_iter().map(|(value, label)| (value.to_owned(), label)).collect();
        view! { <Select field label options /> }.into_any()
    };
    let plain = |values: &[&'static str]| values.iter().map(|value| (*value, (*value).to_owned())).collect();
    let time_based = |seconds: u8| t!("console-token-totp", seconds = seconds);
    let encodings = vec![("base32", "Base32".to_owned()), ("hex", t!("console-token-hex"))];
    let kinds = vec![("totp-30", time_based(30)), ("totp-60", time_based(60)), ("hotp", t!("console-token-hotp"))];
    let settings = [
        select(field!(Add.encoding), t!("console-token-seed-encoding"), encodings),
        select(field!(Add.kind), t!("console-type"), kinds),
        select(field!(Add.algorithm), t!("console-token-algorithm"), plain(&["SHA1", "SHA256", "SHA512"])),
        select(field!(Add.digits), t!("console-token-digits"), plain(&["6", "8"])),
    ];

    let fields = view! {
        <TextField label=t!("console-token-serial") field=field!(Add.serial) autocomplete="off" />
        <TextField
            label=t!("console-token-seed")
            field=field!(Add.seed)
            autocomplete="off"
            mono=true
        />
        <div class="field-pairs">{settings}</div>
    }
    .into_any();

    let label = t!("console-add-token");
    view! {
        <ConsolePage frame title=t!("console-add-token")>
            <Form action=Add::PATH label cancel=LIST.path()>{fields}</Form>
        </ConsolePage>
    }
    .into_any()
}
