//! The page that shows newly generated recovery codes, only once. An account gets codes when it first enrols a second
//! factor, and can replace them on the security page.

use postern_core::{assurance, metrics};
use postern_web::ui::path::{console_passkey_url, is_local};
use postern_web::ui::prelude::*;

use super::service::{NewRecoveryCodes, RecoveryCodeService};

/// The scripts that a page must load for the copy, download and print buttons of a [`RecoverySheet`].
pub const SHEET_SCRIPTS: &[&str] = &["copy.js", "save.js"];

pub fn routes() -> Router<RecoveryCodeService> {
    Router::new()
        .merge(
            form::<GenerateCodes>(Page::SECURITY)
                .summary(async |_: SignedIn, _| Ok(ActionSummary::new(t!("step-up-action-recovery-codes")))),
        )
        .merge(
            form::<ActivateCodes>(Page::SECURITY)
                .summary(async |_: SignedIn, _| Ok(ActionSummary::new(t!("step-up-action-activate-codes")))),
        )
}

#[server(prefix = "/forms", endpoint = "account/recovery-codes", protocol = HtmlForm<RecoveryCodeService>)]
async fn generate_codes() -> UiResult {
    let me: SignedIn = extract().await?;
    let service = GenerateCodes::state();
    show_new_codes(&me, &service, None, Page::SECURITY.path()).await
}

/// Handles "I've saved them". New codes replace the old ones, and are named by `set`. An account's first codes have no
/// `set`, and lead on to the page `next`.
#[server(prefix = "/forms", endpoint = "account/keep-codes", protocol = HtmlForm<RecoveryCodeService>)]
async fn activate_codes(set: Text, next: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let service = ActivateCodes::state();
    if set.optional().is_none() {
        service.mark_saved(&me.account).await?;
        let next = next.optional().filter(|next| is_local(next)).unwrap_or(Page::SECURITY.path());
        return Ok(Reply::redirect_to(&with_return_address(next)));
    }

    service.activate(&me.account, set.text().parse().map_err(|_| Refusal::NotConfirmed)?).await?;
    Ok(Reply::done(Outcome::CodesRenewed, Page::SECURITY))
}

/// Builds the response after the user has enrolled `factor`. Shows new recovery codes if the account has none, and
/// otherwise redirects to the next page.
///
/// If an admin has added a passkey that could be enabled for the admin console, the next page is the one that offers to
/// enable it.
///
/// # Errors
/// Fails if the session's state cannot be loaded or its recovery codes are unreadable. A failure to create new codes is
/// not an error.
pub async fn after_setup(visitor: &Visitor, service: &RecoveryCodeService, factor: FactorId) -> UiResult {
    // Reload, because the state cached for this request predates the new factor.
    let state = service.identity.sessions.load_state(&visitor.context).await?;
    let name = state.enrolled().find(|record| record.id == factor).map_or("", |record| &record.name);
    let flash = FlashMessage::from(Outcome::FactorAdded).with("name", name);
    metrics::best_effort("message", visitor.set_flash(next_page(), &flash).await);

    let next = if assurance::can_become_console_passkey(state.user(), state.session.handle, factor) {
        console_passkey_url(factor)
    } else {
        next_page().to_string()
    };
    if state.recovery_codes_left()?.is_none() {
        // If generating recovery codes fails, continue without them. The user can generate them later on
        // the security page.
        match show_new_codes(visitor, service, Some(name.to_owned()), &next).await {
            Ok(page) => return Ok(page),
            Err(UiError::Internal(error)) => _ = metrics::best_effort("recovery codes", Err::<(), _>(error)),
            Err(_) => {}
        }
    }
    Ok(Reply::redirect_to(&with_return_address(&next)))
}

async fn show_new_codes(
    visitor: &Visitor,
    service: &RecoveryCodeService,
    added: Option<String>,
    next: &str,
) -> UiResult {
    let account = visitor.context.require_account()?;
    let set = if added.is_some() {
        service.generate_after_enrolment(&account).await?
    } else {
        service.generate(&account).await?
    };
    let address = visitor.state().await?.address()?.map_or_default(|address| address.to_string());
    let href = next.to_owned();
    let page = view! { <RecoveryCodesPage set portal=site().name() origin=site().origin() address added href /> };
    Ok(Reply::page(t!("recovery-codes-title"), SHEET_SCRIPTS, page))
}

#[component]
fn RecoveryCodesPage(
    set: NewRecoveryCodes,
    #[prop(into)] portal: String,
    #[prop(into)] origin: String,
    address: String,
    /// The name of the second factor that was just added.
    added: Option<String>,
    /// Where the user continues after saving the codes. Used only for an account's first set of recovery codes.
    href: String,
) -> impl IntoView {
    let pending_set = set.pending_set;
    let lede = added
        .map_or_else(|| t!("recovery-codes-intro"), |factor| t!("recovery-codes-intro-after-setup", factor = &factor));
    let next = match pending_set {
        Some(set) => activation_form(set, Kind::default()),
        None => saved_form(href, Kind::default()),
    };

    view! {
        <CardPage class="codes-page">
            <Emblem icon=IconName::FileText />
            <Heading title=t!("recovery-codes-heading") lede=lede />
            {pending_set.map(|_| view! { <p><strong>{t!("recovery-codes-old-ones-work")}</strong></p> })}
            <RecoverySheet set portal origin address />
            {next}
        </CardPage>
    }
}

/// Renders the button that the user presses after saving their new recovery codes. The new `set` then
/// replaces the old codes.
pub fn activation_form(set: FactorId, kind: Kind) -> AnyView {
    let hidden = vec![(field!(ActivateCodes.set), set.to_string())];
    view! { <ButtonForm action=ActivateCodes::PATH label=t!("recovery-codes-saved") kind hidden /> }.into_any()
}

/// Renders the button that the user presses after saving their first recovery codes. It leads to the path `next`.
pub fn saved_form(next: String, kind: Kind) -> AnyView {
    let hidden = vec![(field!(ActivateCodes.next), next)];
    view! { <ButtonForm action=ActivateCodes::PATH label=t!("recovery-codes-saved") kind hidden /> }.into_any()
}

/// Lists recovery codes, with copy, download and print buttons. The downloaded file contains the text of the elements
/// marked `data-line`.
#[component]
pub fn RecoverySheet(set: NewRecoveryCodes, portal: String, origin: String, address: String) -> impl IntoView {
    let NewRecoveryCodes { codes, created_at, .. } = set;
    let items =
        codes.iter().map(|code| view! { <li><code data-line="">{code.expose().clone()}</code></li> }).collect_view();
    let not_copied = t!("recovery-codes-not-copied");
    let copied = t!("recovery-codes-copied");

    view! {
        <Card class="sheet">
            <div class="sheet-head">
                <Mark />
                <div>
                    <p class="sheet-title" data-line="">{t!("recovery-codes-sheet-title", portal = &portal)}</p>
                    <p class="quiet" data-line="">{t!("recovery-codes-of-account", address = &address)}</p>
                    <Created origin=origin on=created_at />
                </div>
            </div>
            <ol class="codes" id="codes" translate="no" aria-label=t!("recovery-codes-list")>{items}</ol>
            <p class="sheet-for" data-line="">{t!("recovery-codes-purpose")}</p>
            <div class="keeping">
                <CopyButton of="codes" copy=t!("recovery-codes-copy") copied not_copied />
                <DownloadButton of="page" file_name=t!("recovery-codes-file") label=t!("recovery-codes-download") />
                <PrintButton label=t!("recovery-codes-print") />
            </div>
        </Card>
    }
}
