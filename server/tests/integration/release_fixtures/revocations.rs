//! Checks that whatever was revoked in a fixture stays revoked.

use std::fs;

use super::installation::Installation;
use super::manifest::{DeletedAccount, Factor, Manifest, RecoveryCode};

pub async fn verify(portal: &Installation, manifest: &Manifest) {
    verify_accounts(portal, manifest).await;
    verify_credentials(portal, manifest).await;
}

async fn verify_accounts(portal: &Installation, manifest: &Manifest) {
    let organisation = &manifest.organisation;
    if let Some(address) = &organisation.disabled_account {
        assert!(portal.account(address)["disabled_at"].is_string(), "the disabled account");
        assert!(portal.sign_in(address, &Factor::EmailCode).await.is_none(), "the disabled account");
    }
    if let Some(address) = &organisation.invitations.expired {
        assert!(portal.sign_in(address, &Factor::EmailCode).await.is_none(), "the expired invitation");
    }

    if let Some(address) = &organisation.invitations.revoked {
        // Version 5 kept nothing of a revoked invitation.
        let output = portal.try_run(&["accounts", "show", address, "--json"]);
        let answer = String::from_utf8_lossy(&output.stdout);
        assert!(answer.contains("invitation-revoked") || answer.contains("no such account"), "{answer}");
    }

    let deleted = organisation.deleted_account.as_ref();
    if let Some(account) = deleted {
        portal.assert_refuses(&["accounts", "show", &account.address], "no such account");
    }
    if let Some(DeletedAccount { address, user_name: Some(user_name) }) = deleted {
        portal.assert_refuses(&["accounts", "set-address", &manifest.accounts[0].address, address], "reserved");
        let people = format!("address,username\nsuccessor@example.org,{user_name}\n");
        fs::write(portal.path("people.csv"), people).expect("a writable directory");
        portal.assert_refuses(&["accounts", "invite", "--file", "people.csv"], "user name is taken");
    }
}

async fn verify_credentials(portal: &Installation, manifest: &Manifest) {
    let organisation = &manifest.organisation;
    if let Some(key) = &organisation.removed_passkey {
        assert!(portal.sign_in_with_passkey(key).await.is_none(), "the removed passkey");
    }
    if let Some(key) = &organisation.suspended_passkey {
        assert!(portal.sign_in_with_passkey(key).await.is_none(), "the suspended passkey");
    }
    if let Some(RecoveryCode { address, code }) = &organisation.used_recovery_code {
        let factor = Factor::RecoveryCode { code: code.clone() };
        assert!(portal.sign_in(address, &factor).await.is_none(), "the used recovery code");
    }
    if let Some(password) = &organisation.revoked_app_password {
        assert!(!portal.accepts_app_password(organisation.proxy_url(), password).await, "the revoked app password");
    }
    if let Some(token) = &organisation.revoked_admin_token {
        assert!(!portal.accepts_admin_token(token).await, "the revoked admin token");
    }
    if let Some(application) = &organisation.removed_application {
        assert_eq!(portal.refresh(application, "token").await.json()["error"], "invalid_client");
    }
    for account in &manifest.accounts {
        if let (Some(application), Some(token)) = (&manifest.application, &account.revoked_refresh_token) {
            assert_eq!(portal.refresh(application, token).await.status, 400, "{}", account.address);
        }
    }
}
