//! Resolves a conflict by linking a directory entry to the account with the same email address. If no account has that
//! address, a new account is created for the entry.

use postern_admin::AccountSummary;
use postern_directory::Conflict;
use postern_management::DirectoryRequest;

use super::actions::start;
use crate::prelude::*;

const PAGE: Page = paths::LINK_ENTRY;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(form::<LinkEntry>(super::PAGE).summary(summarize))
}

pub fn link_url(entry: &str, address: &str) -> String {
    url(PAGE, &[("entry", entry), ("address", address)])
}

/// A conflict that an administrator can resolve.
pub struct Candidate {
    pub conflict: Conflict,
    /// The account that has the entry's email address, or `None` if there is no such account.
    pub account: Option<AccountSummary>,
}

impl Candidate {
    /// Looks up the conflict for this entry and address in the latest report. Returns `None` if there is none that an
    /// administrator can resolve.
    async fn find(admin: &Management, entry: &str, address: &str) -> Result<Option<Self>> {
        let is_wanted = |Conflict { kind, person }: &Conflict| {
            kind.is_resolvable() && person.entry == entry && person.address.as_deref() == Some(address)
        };
        let conflicts = admin.directory().report().await?.unwrap_or_default().conflicts;
        let Some(conflict) = conflicts.into_iter().find(is_wanted) else { return Ok(None) };
        let account = admin.inspection().account_summaries(conflict.person.account.as_slice()).await?.pop();
        Ok(Some(Self { conflict, account }))
    }

    fn address(&self) -> String {
        self.conflict.person.address.clone().unwrap_or_default()
    }

    /// Describes the account by its email address and user name. The display name is not used, because the owner can
    /// set it to anything.
    fn describe_account(&self) -> String {
        match &self.account {
            Some(account) => format!("{} ({})", account.address.ascii_address, account.user_name),
            None => t!("console-directory-link", "new-account", address = self.address()),
        }
    }
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageAccounts)?;
    let entry = query("entry").unwrap_or_default();
    let address = query("address").unwrap_or_default();
    Ok(match Candidate::find(&admin, &entry, &address).await? {
        Some(candidate) => page_reply(t!("console-directory-link"), view(frame, &candidate)),
        // The conflict has been resolved meanwhile.
        None => Reply::redirect(super::PAGE),
    })
}

#[server(prefix = "/forms", endpoint = "admin/directory/link", protocol = HtmlForm<Console>)]
async fn link_entry(entry: Text, address: Text) -> UiResult {
    let admin: Management = LinkEntry::extract().await?;
    admin.require(ManageAccounts)?;
    let address = parse(address.text(), Field::Address)?;
    start(&admin, DirectoryRequest::Link { entry: entry.text().to_owned(), address }).await
}

async fn summarize(admin: Management, form: LinkEntry) -> UiResult<ActionSummary> {
    let candidate = Candidate::find(&admin, form.entry.text(), form.address.text()).await?;
    let candidate = candidate.ok_or(AdminRefusal::ChangedSincePreview)?;
    Ok(ActionSummary::new(t!("console-directory-link"))
        .detail(t!("console-directory-link", "entry"), &candidate.conflict.person.dn)
        .detail(t!("console-directory-link", "account"), candidate.describe_account()))
}

pub fn view(frame: Frame, candidate: &Candidate) -> AnyView {
    let Conflict { kind, person } = &candidate.conflict;
    let title = t!("console-directory-link", "question", address = candidate.address());
    let reason = kind.message();
    let facts = facts(candidate);

    let hidden =
        vec![(field!(LinkEntry.entry), person.entry.clone()), (field!(LinkEntry.address), candidate.address())];
    let label = t!("console-directory-link");

    view! {
        <ConsolePage frame title>
            <Form action=LinkEntry::PATH hidden label cancel=super::PAGE.path()>
                {warning_banner(reason)}
                {facts}
                <p>{t!("console-directory-link", "effect")}</p>
            </Form>
        </ConsolePage>
    }
    .into_any()
}

fn facts(candidate: &Candidate) -> AnyView {
    let person = &candidate.conflict.person;
    let summary = candidate.account.as_ref();
    let account = linked(summary.map(|it| person_url(&it.id)), candidate.describe_account());
    let facts = [
        (t!("console-directory-link", "entry"), Some(distinguished_name(&person.dn))),
        (t!("console-directory-link", "entry-name"), person.name.clone().map(isolated)),
        (t!("console-directory-link", "account"), Some(account)),
        (t!("console-directory-link", "account-name"), summary.and_then(|it| it.display_name.clone()).map(isolated)),
        (t!("console-person-role"), summary.and_then(|it| it.role).map(|role| i18n::role(role).into_any())),
    ];
    fact_list(facts)
}
