//! Which account's code is accepted for a login name that comes from the directory.

use std::sync::Arc;

use postern_directory::{Entry, EntryProblemKind};
use postern_management::DirectoryRequest;
use postern_testing::MemoryStore;

use super::setup::{Client, Outcome, STEP};
use crate::harness::restore::{back_up, restore_over};
use crate::harness::{FakeDirectory, Phone, ResultExt, TestApp};

const ANNA: &str = "anna@example.org";
const ADAM: &str = "adam@example.org";

/// Returns a client, a directory with Anna as `asmith`, and her authenticator app.
async fn company() -> (Client, FakeDirectory, Phone) {
    let app = TestApp::open().await;
    let directory = FakeDirectory::default();
    directory.serve(&app.portal.organisation.directory, FakeDirectory::settings(&[]));
    directory.add(FakeDirectory::entry("asmith", ANNA, &[]));
    app.confirm_directory().await;

    let ssh = Client::ssh(&app).await;
    let anna = enrol(&ssh, ANNA).await;
    (ssh, directory, anna)
}

async fn enrol(ssh: &Client, address: &str) -> Phone {
    Box::pin(async { ssh.app.visitor().await.sign_in(address).await.enrol_totp().await }).await
}

fn adam_as(name: &str) -> Entry {
    Entry { user_name: Some(name.to_owned()), ..FakeDirectory::entry("adam", ADAM, &[]) }
}

async fn passes(ssh: &Client, name: &str, phone: &Phone) -> bool {
    ssh.app.advance(STEP);
    ssh.log_in(name, phone.code(ssh.app.now())).await == Outcome::Accept
}

#[tokio::test]
async fn rename_drops_the_old_name_at_once_and_new_names_need_a_confirmation() {
    let (ssh, directory, anna) = company().await;
    assert!(passes(&ssh, "asmith", &anna).await);

    directory.edit("asmith", |entry| entry.user_name = Some("ajones".to_owned()));
    directory.add(adam_as("asmith"));
    let digest = ssh.app.sync_directory().await.digest.expect("waiting names");
    let adam = enrol(&ssh, ADAM).await;
    for (name, phone) in [("asmith", &anna), ("ajones", &anna), ("asmith", &adam), ("asmith2", &adam)] {
        assert!(!passes(&ssh, name, phone).await, "{name}");
    }
    assert!(passes(&ssh, ANNA, &anna).await);

    ssh.app.run_directory(DirectoryRequest::Confirm(digest)).await;
    assert!(passes(&ssh, "ajones", &anna).await);
    assert!(passes(&ssh, "asmith", &adam).await);
    assert!(!passes(&ssh, "asmith", &anna).await);
}

#[tokio::test]
async fn name_may_have_the_domain_of_its_entry_and_no_other() {
    let (ssh, directory, anna) = company().await;
    directory.edit("asmith", |entry| "CN=Anna,CN=Users,DC=corp,DC=example,DC=org".clone_into(&mut entry.dn));
    ssh.app.sync_directory().await;

    assert!(!passes(&ssh, r"OTHER\asmith", &anna).await);
    let refusals = ssh.app.portal.organisation.management.applications().get(&ssh.id).await.done().refusals;
    assert_eq!(refusals[0].value.as_deref(), Some(r"OTHER\asmith"));

    for name in ["asmith@corp.example.org", "asmith@corp", r"\asmith", r"CORP\anna@example.org"] {
        assert!(!passes(&ssh, name, &anna).await, "{name}");
    }
    for name in [r"CORP\ASmith", r"corp.example.org\asmith"] {
        assert!(passes(&ssh, name, &anna).await, "{name}");
    }

    let guest = enrol(&ssh, "guest@example.org").await;
    assert!(!passes(&ssh, r"CORP\guest", &guest).await);
}

#[tokio::test]
async fn entry_with_a_domain_in_its_user_name_takes_nobodys_login() {
    const NAME: &str = r"EXAMPLE\asmith";
    let (ssh, directory, anna) = company().await;
    directory.add(adam_as(NAME));
    ssh.app.sync_directory().await;
    let adam = enrol(&ssh, ADAM).await;

    assert!(!passes(&ssh, NAME, &adam).await);
    assert!(passes(&ssh, NAME, &anna).await);
}

fn adam_with_principal_name(name: &str) -> Entry {
    Entry { principal_name: Some(name.to_owned()), ..adam_as("u1017") }
}

#[tokio::test]
async fn principal_name_is_a_login_name_until_the_entry_has_another() {
    let (ssh, directory, _) = company().await;
    directory.add(adam_with_principal_name("Adam.Okoro@corp.example.org"));
    ssh.app.sync_directory().await;
    let adam = enrol(&ssh, ADAM).await;
    assert!(passes(&ssh, "adam.okoro@CORP.example.org", &adam).await);
    assert!(!passes(&ssh, "adam.okoro", &adam).await);

    directory.edit("adam", |entry| entry.principal_name = Some("okoro@corp".to_owned()));
    let digest = ssh.app.sync_directory().await.digest.expect("a waiting name");
    assert!(!passes(&ssh, "adam.okoro@corp.example.org", &adam).await);
    assert!(!passes(&ssh, "okoro@corp", &adam).await);

    ssh.app.run_directory(DirectoryRequest::Confirm(digest)).await;
    assert!(passes(&ssh, "okoro@corp", &adam).await);
    assert!(passes(&ssh, "u1017", &adam).await);
}

#[tokio::test]
async fn present_or_former_address_of_another_account_is_no_free_principal_name() {
    const NAME: &str = "okoro@example.org";
    for is_former in [false, true] {
        let (ssh, directory, _) = company().await;
        let other = ssh.app.visitor().await.sign_in(NAME).await;
        if is_former {
            other.change_address("guest@example.org").await;
        }

        directory.add(adam_with_principal_name(NAME));
        ssh.app.sync_directory().await;

        assert!(!passes(&ssh, NAME, &enrol(&ssh, ADAM).await).await, "{is_former}");
    }
}

#[tokio::test]
async fn principal_name_reaches_nobody_while_it_is_the_address_of_a_later_account() {
    const NAME: &str = "okoro@corp.example.org";
    let (ssh, directory, _) = company().await;
    directory.add(adam_with_principal_name(NAME));
    ssh.app.sync_directory().await;
    let adam = enrol(&ssh, ADAM).await;

    let other = enrol(&ssh, NAME).await;

    assert!(!passes(&ssh, NAME, &other).await);
    assert!(!passes(&ssh, NAME, &adam).await);
    assert!(passes(&ssh, "u1017", &adam).await);

    let admin = &ssh.app.portal.organisation.management;
    assert_eq!(admin.directory().contested_names().await.done(), [(NAME.to_owned(), ADAM.to_owned())]);
    assert_eq!(ssh.app.sync_directory().await.problems[0].kind, EntryProblemKind::LoginNameUnavailable);

    admin.accounts().set_address(&NAME, &"guest@example.org".parse().expect("an address")).await.done();
    assert!(admin.directory().contested_names().await.done().is_empty());
    assert!(passes(&ssh, NAME, &adam).await);
}

#[tokio::test]
async fn name_that_is_too_long_for_a_user_name_works_in_full() {
    let (ssh, directory, _) = company().await;
    directory.add(adam_as("Adam.Vandenberghe-Smith"));
    ssh.app.sync_directory().await;
    let adam = enrol(&ssh, ADAM).await;

    assert!(passes(&ssh, "adam.vandenberghe-SMITH", &adam).await);
    assert!(!passes(&ssh, "adam.vandenberghe-sm", &adam).await);
}

#[tokio::test]
async fn unlinked_account_loses_its_name_only_by_a_confirmation() {
    let (ssh, directory, _) = company().await;
    let guest = enrol(&ssh, "smith@example.org").await;
    directory.add(adam_as("smith"));

    let report = ssh.app.sync_directory().await;
    assert_eq!(report.waiting[0].login_name_holder.as_deref(), Some("smith@example.org"));
    assert!(passes(&ssh, "smith", &guest).await);

    ssh.app.confirm_directory().await;
    assert!(!passes(&ssh, "smith", &guest).await);
    assert!(passes(&ssh, "smith", &enrol(&ssh, ADAM).await).await);
}

#[tokio::test]
async fn name_of_a_leaver_goes_to_a_joiner_in_one_confirmed_run() {
    let (ssh, directory, _) = company().await;
    directory.remove("asmith");
    directory.add(adam_as("asmith"));

    ssh.app.confirm_directory().await;

    assert!(passes(&ssh, "asmith", &enrol(&ssh, ADAM).await).await);
    let anna = ssh.app.portal.admin.inspection().account(&ANNA).await.done();
    assert_eq!(anna.directory.expect("a link").login_name, None);
}

#[tokio::test]
async fn restore_keeps_login_names() {
    let (ssh, directory, anna) = company().await;
    let app = &ssh.app;
    directory.edit("asmith", |entry| entry.user_name = Some("ajones".to_owned()));
    directory.edit("asmith", |entry| entry.principal_name = Some("jones@corp.example.org".to_owned()));
    app.confirm_directory().await;

    let store = Arc::new(MemoryStore::default());
    restore_over(&*store, &back_up(&app.portal, app.now()).await, app.now()).await.expect("a restore");
    let restored = app.over(store).await;
    restored.portal.maintenance.rebuild_if_needed().await.expect("a store");
    restored.advance(STEP * 10);

    for name in ["ajones", "jones@corp.example.org"] {
        assert!(passes(&ssh.via(&restored), name, &anna).await, "{name}");
    }
}
