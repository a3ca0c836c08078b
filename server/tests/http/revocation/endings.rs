//! The ways of ending access. These are the columns of the tables in `docs/security/ending-access.md`.

use std::time::Duration;

use postern_core::model::Role;
use postern_directory::{Entry, Outcome};
use postern_management::DirectoryRequest;
use postern_testing::Authenticator;
use postern_testing::directory::{FakeDirectory, entry};
use strum::VariantArray;
use testkit::account::{ADA, SECURITY, codes_sent_to, emailed_link, factor_id, forms, signed_in, wait_for_code};
use testkit::app::TestApp;
use testkit::browser::Browser;

use super::credentials::{Credentials, RECOVER};
use crate::sign_in::step_up::add_key;

const NEW_ADDRESS: &str = "ada.lovelace@example.org";

#[derive(Clone, Copy, Debug, VariantArray)]
pub enum Ending {
    SignOut,
    SignOutDevice,
    SignOutOthers,
    SignOutCopies,
    ChangeAddress,
    RemovePasskey,
    Report,
    Recover,
    EndSessions,
    RemoveFactor,
    ResetFactors,
    SetAddress,
    RevokeRole,
    Disable,
    DisableInDirectory,
    DisableAndEnable,
    Delete,
    EndDate,
    EndDateAndEnable,
}

impl Ending {
    pub const fn column_heading(self) -> &'static str {
        match self {
            Self::SignOut => "Sign out",
            Self::SignOutDevice => "Sign out the device",
            Self::SignOutOthers => "Sign out all other devices",
            Self::SignOutCopies => "The same, on the device",
            Self::ChangeAddress => "Change the address",
            Self::RemovePasskey => "Remove the passkey",
            Self::Report => "This wasn't me",
            Self::Recover => "Use a recovery link",
            Self::EndSessions => "`end-sessions`",
            Self::RemoveFactor => "`remove-factor`",
            Self::ResetFactors => "`reset-factors`",
            Self::SetAddress => "`set-address`",
            Self::RevokeRole => "`role revoke`",
            Self::Disable => "Disable",
            Self::DisableInDirectory => "Disable in the directory",
            Self::DisableAndEnable => "Disable, then enable",
            Self::Delete => "Delete",
            Self::EndDate => "End date",
            Self::EndDateAndEnable => "End date, then remove it and enable",
        }
    }

    /// Ends access in this way. Leaves the cookies of `credentials.device` unchanged, like a thief's copy of them.
    pub async fn apply(self, credentials: &mut Credentials) {
        let Credentials { app, address, device, other_device, recovery_link, .. } = credentials;
        let accounts = app.services().admin.accounts();
        match self {
            Self::SignOut => post(&mut device.clone(), forms::SIGN_OUT, &[]).await,
            Self::SignOutDevice => sign_out_other_browser(app, other_device).await,
            Self::SignOutOthers => post(other_device, forms::END_OTHERS, &[]).await,
            Self::SignOutCopies => post(&mut device.clone(), forms::END_OTHERS, &[]).await,
            Self::ChangeAddress => {
                *address = NEW_ADDRESS;
                post(other_device, forms::ADDRESS_SEND, &[("address", NEW_ADDRESS)]).await;
                post(other_device, forms::ADDRESS_CHECK, &[("code", &wait_for_code(app, NEW_ADDRESS, 0).await)]).await;
            }
            Self::RemovePasskey => {
                let id = factor_id(other_device, "security-key").await;
                post(other_device, forms::REMOVE, &[("factor", &id)]).await;
            }
            Self::Report => report_first_factor(app).await,
            Self::Recover => recover(app, recovery_link).await,
            Self::EndSessions => accounts.end_all_sessions(&ADA).await.expect("an account"),
            Self::RemoveFactor => {
                let id = factor_id(other_device, "totp").await.parse().expect("an id");
                accounts.remove_factor(&ADA, id).await.expect("a factor");
            }
            Self::ResetFactors => accounts.reset_factors(&ADA).await.expect("an account"),
            Self::SetAddress => {
                *address = NEW_ADDRESS;
                accounts.set_address(&ADA, &NEW_ADDRESS.parse().expect("an address")).await.expect("an account");
            }
            Self::RevokeRole => app.services().organisation.management.roles().revoke_role(&ADA).await.expect("a role"),
            Self::Disable => accounts.disable(&ADA).await.expect("an account"),
            Self::DisableInDirectory => disable_in_directory(app).await,
            Self::DisableAndEnable => {
                accounts.disable(&ADA).await.expect("an account");
                accounts.enable(&ADA).await.expect("an account");
            }
            Self::Delete => accounts.delete(&ADA).await.expect("an account"),
            Self::EndDate => pass_end_date(app).await,
            Self::EndDateAndEnable => {
                pass_end_date(app).await;
                accounts.set_end_date(&ADA, None).await.expect("an account");
                accounts.enable(&ADA).await.expect("an account");
            }
        }
    }
}

async fn post(browser: &mut Browser, form: &str, fields: &[(&str, &str)]) {
    let response = browser.post_form(form, fields).await;
    assert_eq!(response.status, 303, "{form}: {}", response.text());
}

/// Signs out the other browser. The security page also lists the native program, so this finds the browser by its
/// session, which the program lacks.
async fn sign_out_other_browser(app: &TestApp, browser: &mut Browser) {
    let services = app.services();
    let found = services.repository.find_by_address(&ADA.parse().expect("an address"), services.backend.now()).await;
    let sessions = found.expect("a store").expect("an account").user.sessions;
    let mut browsers = sessions.into_iter().filter_map(|session| Some(session.origin?.device.to_string()));

    let listed = browser.open(SECURITY).await.attributes("input[name='device']", "value");
    let device = browsers.find(|device| listed.contains(device)).expect("another browser");
    post(browser, forms::SIGN_OUT_DEVICE, &[("device", &device)]).await;
}

async fn report_first_factor(app: &TestApp) {
    let mut browser = app.browser();
    let page = browser.open(&emailed_link(app, ADA, "Welcome").await).await;
    browser.submit(&page, "/forms/not-me", &[]).await.page(200, "Everyone has been signed out");
}

async fn recover(app: &TestApp, link: &str) {
    let mut browser = app.browser();
    let earlier_codes = codes_sent_to(app, ADA).len();
    let page = browser.open(link).await;
    let page = browser.submit(&page, RECOVER, &[]).await;
    let page = browser.submit(&page, forms::CHECK, &[("code", &wait_for_code(app, ADA, earlier_codes).await)]).await;
    browser.submit(&page, "/forms/sign-in/review", &[("all_mine", "yes")]).await;
}

/// Lets Ada's end date pass, without running the job that disables ended accounts. Appoints a successor first, because
/// the last administrator cannot be given an end date.
async fn pass_end_date(app: &TestApp) {
    let admin = &app.services().organisation.management;
    let successor = "successor@example.org";
    add_key(&mut signed_in(app, successor).await, &mut Authenticator::new(9)).await;
    let factors = admin.inspection().account(&successor).await.expect("an account").factors;
    let approval_code = factors.iter().find_map(|factor| factor.approval_code.as_deref());
    admin.roles().grant_role(&successor, Role::Administrator, approval_code).await.expect("a role");

    let ends_at = app.services().backend.now() + Duration::from_secs(1);
    admin.accounts().set_end_date(&ADA, Some(ends_at)).await.expect("an account");
    app.advance(1);
}

async fn disable_in_directory(app: &TestApp) {
    let directory = FakeDirectory::connect(&app.services().organisation.directory, &[]);
    let service = app.services().organisation.management.directory();
    let ada = entry(ADA, &[]);
    directory.set_entries([ada.clone(), entry("joiner@example.org", &[])]);
    let link =
        DirectoryRequest::Link { entry: ada.id.clone().expect("an id"), address: ADA.parse().expect("an address") };
    for request in [DirectoryRequest::Preview, DirectoryRequest::ConfirmPrinted, link] {
        Box::pin(service.run(request)).await.expect("a run");
    }

    directory.set_entries([Entry { is_disabled: true, ..ada }]);
    let result = Box::pin(service.run(DirectoryRequest::Sync)).await.expect("a run");
    assert_eq!(result.run.outcome, Outcome::Completed);
}
