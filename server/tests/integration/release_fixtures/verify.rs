//! Starts a portal, and compares it with the manifest of a fixture.

use postern_admin::checks::{Check, Severity};
use testkit::Phone;
use testkit::radius::{Outcome, RadiusClient};

use super::fixture::Fixture;
use super::installation::Installation;
use super::manifest::{Account, Factor, Manifest};
use super::redis::OLD_STAMP;
use super::{mfa_api, organisation, revocations, short_lived};

/// The number of HOTP codes that a restore skips: the next one and the look-ahead window.
const SKIPPED_HOTP_CODES: u64 = 11;

/// Where the data of a portal comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Store,
    /// What a restore invalidates is in `docs/operate/back-up.md`.
    Backup,
}

pub async fn verify(mut portal: Installation, fixture: &Fixture, source: Source) {
    let manifest = &fixture.manifest;
    if let Some(redis) = &portal.redis {
        let old_keys = redis.old_keys();
        assert!(old_keys.iter().all(|key| key == OLD_STAMP), "{old_keys:#?}");
    }

    organisation::configure_rules_file(&mut portal, &manifest.organisation);
    portal.process.start_again();
    organisation::verify_records(&portal, &manifest.organisation, source);
    if source == Source::Store {
        short_lived::verify(&portal, fixture).await;
    }

    // Codes from around the time of a restore are rejected.
    portal.advance(5 * 60);
    if source == Source::Store {
        short_lived::verify_queue(&portal, fixture).await;
    }
    revocations::verify(&portal, manifest).await;
    // An address gets no second code so soon after the first.
    portal.advance(60);
    for account in &manifest.accounts {
        verify_account(&portal, fixture, account, source).await;
    }
    organisation::verify_access(&portal, manifest, source).await;
    mfa_api::verify(&portal, &manifest.organisation).await;
    portal.advance(60);
    verify_radius(&portal, manifest).await;
    verify_staying_session(&mut portal, manifest, source).await;

    let errors: Vec<_> = portal.process.stop().into_iter().filter(|line| line.contains("\"ERROR\"")).collect();
    assert!(errors.is_empty(), "{errors:#?}");
    verify_integrity(&portal);
}

async fn verify_account(portal: &Installation, fixture: &Fixture, account: &Account, source: Source) {
    let manifest = &fixture.manifest;
    let Account { address, factor, subject, refresh_token, .. } = account;
    if let (Some(application), Some(token)) = (&manifest.application, refresh_token) {
        let refreshed = portal.refresh(application, token).await;
        let is_kept = source == Source::Store && fixture.keeps_sessions;
        assert_eq!(refreshed.status, if is_kept { 200 } else { 400 }, "{address}: {}", refreshed.body);
    }

    let browser = match (source, factor) {
        (Source::Backup, Factor::RecoveryCode { .. }) => {
            return assert!(portal.sign_in(address, factor).await.is_none(), "{address}");
        }
        (Source::Backup, Factor::Hotp { uri, counter }) => {
            portal.sign_in(address, &Factor::Hotp { uri: uri.clone(), counter: counter + SKIPPED_HOTP_CODES }).await
        }
        _ => portal.sign_in(address, factor).await,
    };
    let mut browser = browser.unwrap_or_else(|| panic!("{address} cannot sign in"));

    if let (Some(application), Some(subject)) = (&manifest.application, subject) {
        let (claims, _) = portal.authorize(&mut browser, application).await;
        assert_eq!(claims["sub"], *subject, "{address}");
        for (name, value) in manifest.organisation.custom_claims.get(address).into_iter().flatten() {
            assert_eq!(&claims[name], value, "the claim {name} of {address}");
        }
    }
    if let Some(link) = manifest.organisation.vault_link.as_ref().filter(|link| link.address == *address) {
        let links = browser.api_get("/security-keys/vault-ids").await;
        assert!(links.body.contains(&link.wrapped_vault_id), "{links:?}");
    }
    organisation::verify_applications_of(portal, &manifest.organisation, account, &mut browser).await;
}

async fn verify_radius(portal: &Installation, manifest: &Manifest) {
    let Some(secret) = &manifest.radius_secret else { return };
    let client = RadiusClient::connect(portal.process.radius(), secret).await;
    for Account { address, factor, .. } in &manifest.accounts {
        if let Factor::Totp { uri } = factor {
            let outcome = client.log_in(address, &Phone::scan(uri).code_at(portal.now)).await;
            assert_eq!(outcome, Outcome::Accept, "{address}");
        }
    }
}

async fn verify_staying_session(portal: &mut Installation, manifest: &Manifest, source: Source) {
    let Some(session) = &manifest.organisation.staying_session else { return };
    // An ordinary session ends after an idle hour.
    portal.advance(2 * 60 * 60);
    let mut browser = portal.browser();
    browser.cookies.clone_from(&session.cookies);
    assert_eq!(browser.get("/account").await.status == 200, source == Source::Store, "the session that stays");
}

/// Checks the whole store, including the records that nobody has used.
fn verify_integrity(portal: &Installation) {
    portal.run(&["audit", "verify"]);

    let report = portal.process.doctor();
    for check in [Check::Store, Check::DataLoss, Check::Records] {
        let finding = report.findings().iter().find(|finding| finding.check == check);
        assert!(finding.is_some_and(|finding| finding.severity == Severity::Good), "{check}: {report:#?}");
    }

    portal.run(&["backup", "new.backup"]);
    portal.run(&["restore", "--check", "new.backup"]);
}
