//! The third step, which shows the new administrator their recovery codes. The codes appear only once, in the response
//! to the form that created the account.

use std::sync::Arc;

use postern_admin::status_api::Process;
use postern_core::engine::InternalError;
use postern_core::metrics;
use postern_sign_in::factors::recovery::{NewRecoveryCodes, RecoverySheet, SHEET_SCRIPTS, saved_form};
use postern_web::ui::prelude::*;

use super::layout::{ServerState, SetupPage, Step};
use crate::paths;
use crate::service::Setup;

/// Creates and shows the recovery codes of the account that `visitor` has just signed in to. If that fails, the account
/// is kept, and the next page says where to get codes.
pub async fn show(process: &Arc<dyn Process>, visitor: &Visitor, setup: &Setup) -> Reply {
    match codes_page(process, visitor, setup).await {
        Ok(page) => return page,
        Err(UiError::Internal(error)) => _ = metrics::best_effort("recovery codes", Err::<(), _>(error)),
        Err(_) => {}
    }
    Reply::redirect(paths::SETUP)
}

async fn codes_page(process: &Arc<dyn Process>, visitor: &Visitor, setup: &Setup) -> UiResult {
    let context = visitor.control.context().ok_or(InternalError::MissingSession)?;
    let address = setup.identity.sessions.load_state(&context).await?.account_address()?.to_string();
    let server = ServerState::load(process, setup).await?;
    // Generate the codes last, so that no later failure can keep the administrator from seeing codes that are already
    // valid.
    let set = setup.recovery_codes.generate_after_enrolment(&context.require_account()?).await?;
    let page = view! { <CodesPage server set portal=site().name() origin=site().origin() address /> };
    Ok(Reply::page(t!("recovery-codes-title"), SHEET_SCRIPTS, page))
}

#[component]
pub(super) fn CodesPage(
    server: ServerState,
    set: NewRecoveryCodes,
    #[prop(into)] portal: String,
    #[prop(into)] origin: String,
    address: String,
) -> impl IntoView {
    view! {
        <SetupPage step=Step::RecoveryCodes server>
            <Heading title=t!("recovery-codes-heading") lede=t!("setup-codes-intro") />
            <RecoverySheet set portal origin address />
            <div class="next-step">{saved_form(Page::ADMIN.to_string(), Kind::default())}</div>
        </SetupPage>
    }
}
