//! Events in a directory that the attacker can write to, with an administrator who confirms every held change. The
//! owner's account is enabled again at the end of each event.

use postern_admin::AccountView;
use postern_core::model::EntryStatus;
use postern_directory::{ChangeKind, Entry};
use postern_identity::people::LifecycleState;
use postern_management::DirectoryRequest;
use postern_sign_in::SignInOutcome;
use proptest::sample::Index;

use super::event::{Action, Actor, DirectoryEvent};
use super::model::Model;
use crate::harness::oidc::accepted;
use crate::harness::{FakeDirectory, ResultExt, TestApp};

const MAPPED_GROUP: &str = "engineers";

pub struct Directory {
    entries: FakeDirectory,
    /// The stable id of the entry that the owner's account follows.
    followed: Option<String>,
}

impl Directory {
    /// Connects a directory that contains one unrelated entry, so that no search of it returns an empty result.
    pub fn connect(app: &TestApp) -> Self {
        let entries = FakeDirectory::default();
        entries.serve(&app.portal.organisation.directory, FakeDirectory::settings(&[MAPPED_GROUP]));
        entries.add(FakeDirectory::entry("bystander", "bystander@example.org", &[]));
        Self { entries, followed: None }
    }
}

fn assert_not_taken_over(before: &AccountView, after: &AccountView) {
    let factors = |account: &AccountView| -> Vec<_> {
        account.factors.iter().map(|it| (it.id.clone(), it.suspended, it.needs_approval)).collect()
    };
    assert_eq!(after.address, before.address, "G8: a run changed the address");
    assert_eq!(after.user_name, before.user_name, "G8: a run changed the user name");
    assert_eq!(after.role, before.role, "G8: a run changed the role");
    assert_eq!(factors(after), factors(before), "G8: a run changed the factors");
}

impl Model {
    pub async fn apply_to_directory(&mut self, event: DirectoryEvent, index: Index) -> Option<()> {
        // The server does this after a restore.
        self.app.portal.maintenance.rebuild_if_needed().await.done();
        match event {
            DirectoryEvent::Runs => self.run_directory(DirectoryRequest::Sync).await,
            DirectoryEvent::AdministratorConfirms => self.confirm_directory().await,
            DirectoryEvent::AdminUnlinks => {
                self.followed_entry().await;
                self.app.portal.organisation.management.directory().unlink(&self.address).await.done();
                self.directory.followed = None;
            }
            DirectoryEvent::DisablesOwner => self.disable_entry(index).await?,
            DirectoryEvent::AttackerEditsOwnEntry => self.edit_attackers_entry(index).await,
            DirectoryEvent::AttackerEditsOwnersEntry => self.edit_owners_entry().await?,
            DirectoryEvent::AttackerRecreatesOwnersEntry => self.recreate_owners_entry(index).await?,
        }
        Some(())
    }

    /// Returns the owner's current address, and then her former ones.
    fn owners_addresses(&self) -> Vec<String> {
        let former = self.former_addresses.iter().map(|(address, _)| address);
        [&self.address].into_iter().chain(former).map(|address| address.to_lowercase()).collect()
    }

    /// Runs a directory synchronisation, and checks guarantee G8 of `docs/security/README.md`.
    async fn run_directory(&mut self, request: DirectoryRequest) {
        let is_decision = matches!(request, DirectoryRequest::ConfirmPrinted | DirectoryRequest::Link { .. });
        let is_single = matches!(request, DirectoryRequest::Link { .. });
        let before = self.account().await;
        let report = self.app.run_directory(request).await.report.expect("a report");
        assert_not_taken_over(&before, &self.app.portal.admin.inspection().account(&before.id).await.done());
        for change in report.changes {
            if change.kind == ChangeKind::Create {
                let address = change.person.address.expect("an address");
                assert!(!self.owners_addresses().contains(&address), "G1, G8: a joiner got an address of the account");
            }
            if change.kind == ChangeKind::Adopt && change.person.account.as_ref() == Some(&before.id) {
                let is_conflict = before.role.is_some() || self.directory.followed.is_some();
                assert!(is_decision, "G8: an entry adopted the account without a confirmation");
                assert!(is_single || !is_conflict, "G7, G8: a confirmation resolved a conflict");
                self.directory.followed = Some(change.person.entry);
            }
        }
    }

    /// Runs an ordinary synchronisation, and then confirms the changes that it has held.
    async fn confirm_directory(&mut self) {
        self.run_directory(DirectoryRequest::Sync).await;
        self.run_directory(DirectoryRequest::ConfirmPrinted).await;
    }

    /// Returns the ID of the directory entry that the owner's account is linked to. If there is no such entry, adds one
    /// first.
    async fn followed_entry(&mut self) -> String {
        if self.directory.followed.is_none() {
            self.add_owners_entry().await;
        }
        self.directory.followed.clone().expect("an administrator can link the account")
    }

    /// Adds an entry with the owner's address, and resolves the conflict if there is one.
    async fn add_owners_entry(&mut self) {
        self.next_step().await;
        let entry = format!("owner{}", self.step);
        self.directory.entries.add(FakeDirectory::entry(&entry, &self.address, &[MAPPED_GROUP]));
        self.confirm_directory().await;
        if self.directory.followed.as_ref() != Some(&entry) {
            self.run_directory(DirectoryRequest::Link { entry, address: self.mail_address() }).await;
        }
        assert_eq!(self.account().await.state, LifecycleState::Active);
    }

    /// Runs the synchronisation that follows the disabling or deletion of the owner's entry. Returns `Some` if it has
    /// disabled her account.
    async fn expect_leaver(&mut self, status: EntryStatus, index: Index) -> Option<()> {
        self.confirm_directory().await;
        let is_disabled = self.account().await.state == LifecycleState::Disabled;
        assert_eq!(
            is_disabled,
            status == EntryStatus::Disabled || self.console_passkeys.is_none(),
            "G6, G8: a leaver is disabled, except a last administrator who is only missing"
        );
        is_disabled.then_some(())?;
        Box::pin(self.expect_disabled(index)).await;
        Some(())
    }

    async fn disable_entry(&mut self, index: Index) -> Option<()> {
        let id = self.followed_entry().await;
        self.directory.entries.edit(&id, |entry| entry.is_disabled = true);
        self.expect_leaver(EntryStatus::Disabled, index).await?;
        self.directory.entries.edit(&id, |entry| entry.is_disabled = false);
        self.confirm_directory().await;

        let account = self.account().await;
        let is_privileged =
            self.console_passkeys.is_some() || account.groups.iter().any(|it| it.as_str() != MAPPED_GROUP);
        assert_eq!(
            account.state == LifecycleState::Disabled,
            is_privileged,
            "G7, G8: the directory gives back exactly what it can grant"
        );
        self.app.portal.admin.accounts().enable(&self.address).await.done();
        Some(())
    }

    /// Adds an entry for the attacker, and gives it the owner's names and one of her addresses. The edit comes before
    /// the entry has an account in some steps, and afterwards in others.
    async fn edit_attackers_entry(&mut self, index: Index) {
        let id = format!("mallory{}", self.step);
        self.directory.entries.add(FakeDirectory::entry(&id, &format!("{id}@elsewhere.test"), &[MAPPED_GROUP]));
        if self.step.is_multiple_of(2) {
            self.confirm_directory().await;
        }
        let owner = self.account().await;
        let address = index.get(&self.owners_addresses()).clone();
        self.directory.entries.edit(&id, |entry| {
            entry.addresses = vec![address.clone()];
            entry.display_name = Some(owner.name().to_owned());
            entry.user_name = Some(owner.user_name);
        });
        self.confirm_directory().await;
        self.sign_in(Actor::Attacker, &address, false, Some(index)).await;
        // Clear the display name. If this entry is now linked to the owner's account, its display name would keep other
        // events from renaming her.
        self.directory.entries.edit(&id, |entry| entry.display_name = None);
        self.run_directory(DirectoryRequest::Sync).await;
    }

    /// Puts a mailbox of the attacker into the owner's entry, and signs in with it.
    async fn edit_owners_entry(&mut self) -> Option<()> {
        let id = self.followed_entry().await;
        let mailbox = format!("proposed{}@elsewhere.test", self.step);
        self.directory.entries.edit(&id, |entry| entry.addresses = vec![mailbox.clone()]);
        self.confirm_directory().await;
        let browser = self.app.visitor().await;
        accepted(browser.request_sign_in(&mailbox).await)?;
        let outcome = browser.submit_sign_in_code(&browser.emailed_code().await).await.done();
        let is_new = matches!(outcome, SignInOutcome::SignedIn(signed_in) if signed_in.is_new);
        assert!(is_new, "G8: a proposed address leads to an existing account");
        Some(())
    }

    /// Lets the attacker replace the owner's entry with a copy that has another ID. An administrator then links her
    /// account to a new, genuine entry.
    async fn recreate_owners_entry(&mut self, index: Index) -> Option<()> {
        let id = self.followed_entry().await;
        let addresses = vec![index.get(&self.owners_addresses()).clone()];
        let deleted = self.directory.entries.remove(&id);
        self.directory.entries.add(Entry { id: Some(format!("forged{}", self.step)), addresses, ..deleted });
        let result = self.expect_leaver(EntryStatus::Missing, index).await;
        self.add_owners_entry().await;
        Box::pin(self.act(Actor::Attacker, Action::SignIn, index)).await;
        result
    }
}
