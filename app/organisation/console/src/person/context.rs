//! The data that all pages about one person share: the person's account, and the admin's permissions for changing it.

use itertools::Itertools;
use postern_admin::{AccountAction, AccountView, Departure, DisabledBy, Ending, FactorView, Person, Reason};
use postern_applications::LinkView;
use postern_core::factor::{passkey, recovery_codes};
use postern_core::model::{DisplayAddress, Permission};
use postern_management::GroupView;
use postern_web::ui::activity::{method_added, method_used};

use crate::prelude::*;
use crate::{describe_account, require_to_change};

pub struct PersonContext {
    pub frame: Frame,
    pub person: Person,
    /// The groups that the person is in.
    pub groups: Vec<GroupView>,
    /// What the person's departure ends. It is empty unless the page has [loaded it](Self::load_departure).
    pub departure: Departure,
}

impl PersonContext {
    /// Loads the person whom the parameter `id` names.
    pub async fn load(admin: &Management, frame: Frame) -> Result<Self> {
        let id = query("id").ok_or(AdminRefusal::NoAccount)?;
        let mail_failure = frame.process.mail_failure();
        let person = admin.diagnosis().person(&id, mail_failure).await?;

        let names = &person.account.groups;
        let mut groups = if names.is_empty() { Vec::new() } else { admin.groups().list().await? };
        groups.retain(|group| names.iter().any(|name| name.as_str() == group.name));
        Ok(Self { frame, person, groups, departure: Departure::default() })
    }

    pub async fn load_departure(&mut self, admin: &Management, ending: Ending) -> Result<()> {
        self.departure = admin.departures().of_account(&self.person.account.id, ending).await?;
        Ok(())
    }

    /// Loads the person like [`Self::load`], and also checks that the admin may use `permission` on them.
    pub async fn load_with_permission(admin: &Management, frame: Frame, permission: Permission) -> Result<Self> {
        let context = Self::load(admin, frame).await?;
        require_to_change(admin, context.account().role.is_some(), permission)?;
        Ok(context)
    }

    pub const fn account(&self) -> &AccountView {
        &self.person.account
    }

    pub fn name(&self) -> &str {
        self.account().name()
    }

    /// Returns whether the admin may use a permission on this person.
    pub fn may(&self, permission: Permission) -> bool {
        self.frame.may_change(self.account().role.is_some(), permission)
    }

    /// Returns whether the admin may take an action on this person.
    pub fn may_take(&self, action: AccountAction) -> bool {
        self.may(action.permission()) && (action.is_allowed_on_own_account() || !self.person.is_own_account)
    }

    /// Returns the directory entry to which the person's account is linked, if any.
    pub const fn link(&self) -> Option<&LinkView> {
        self.account().directory.as_ref()
    }

    pub fn proposed_address(&self) -> Option<&DisplayAddress> {
        self.link()?.proposed_address.as_ref()
    }

    pub fn is_disabled_by(&self, who: DisabledBy) -> bool {
        self.account().disabled_by.contains(&who)
    }

    pub fn has_reason(&self, is_match: impl Fn(&Reason) -> bool) -> bool {
        self.person.sign_in.reasons.iter().any(is_match)
    }

    pub fn factor(&self, id: &str) -> Option<&FactorView> {
        self.account().factors.iter().find(|factor| factor.id == id)
    }

    /// Returns the facts that distinguish a factor from the person's other factors: its provider, and when and where it
    /// was added and last used.
    pub fn factor_facts(&self, factor: &FactorView) -> String {
        let now = self.frame.now;
        let used_at = factor.last_used_at.map(Rfc3339::time);

        let facts = [
            factor.left.map(|count| t!("console-person-recovery-codes", "left", count = count)),
            factor.provider.as_ref().map(|name| t!("console-person-factor", "provider", provider = name)),
            Some(method_added(factor.added_at.time(), factor.added_in.as_ref(), now)),
            Some(method_used(used_at, factor.last_used_in.as_ref(), now)),
        ];
        facts.into_iter().flatten().join(" · ")
    }

    /// Returns the second factors that are not suspended, without recovery codes.
    pub fn second_factors(&self) -> impl Iterator<Item = &FactorView> {
        self.account().factors.iter().filter(|factor| !factor.suspended && !is_recovery_codes(factor))
    }

    /// Returns whether the person has a passkey or a security key, even a suspended one.
    pub fn has_key(&self) -> bool {
        self.account().factors.iter().any(is_key)
    }

    /// Returns the URL of one of the pages about this person.
    pub fn url(&self, page: Page) -> String {
        id_url(page, &self.account().id)
    }

    pub fn tab_url(&self, tab: &str) -> String {
        url(paths::PERSON, &[("id", &self.account().id), ("tab", tab)])
    }

    /// Returns the URL of the person's own page.
    pub fn back(&self) -> String {
        person_url(&self.account().id)
    }

    /// Returns the hidden form field `id`, which tells a form's handler which account to change.
    pub fn id_field(&self) -> Vec<(FormField, String)> {
        vec![("id".into(), self.account().id.clone())]
    }

    /// Renders a form that changes the person. Its "Cancel" link leads back to the person's page.
    pub fn form(&self, action: &'static str, label: String, fields: impl IntoAny) -> AnyView {
        let hidden = self.id_field();
        let cancel = self.back();
        let fields = fields.into_any();
        view! { <Form action hidden label cancel>{fields}</Form> }.into_any()
    }

    /// Renders a subpage of the person's page, such as a form. The line below the title identifies the person by email
    /// address and user name, because people can set their display name to anything.
    pub fn subpage(&self, title: String, content: AnyView) -> Subpage {
        let frame = self.frame.clone();
        let parents = vec![NavLink::new(self.name(), self.back())];
        let lede = isolated(describe_account(self.account()));
        let view = view! { <ConsolePage frame title=title.clone() parents lede>{content}</ConsolePage> }.into_any();
        Subpage { title, view }
    }
}

/// A subpage of a person's page, such as a form or a confirmation.
pub struct Subpage {
    pub title: String,
    pub view: AnyView,
}

impl Subpage {
    pub fn into_reply(self) -> Reply {
        page_reply(self.title, self.view)
    }
}

pub fn is_key(factor: &FactorView) -> bool {
    factor.kind == passkey::KIND.as_str()
}

pub fn is_recovery_codes(factor: &FactorView) -> bool {
    factor.kind == recovery_codes::KIND.as_str()
}

/// Returns the name that the owner gave to a factor. Recovery codes have no name of their own, so they get a translated
/// label.
pub fn factor_name(factor: &FactorView) -> String {
    if is_recovery_codes(factor) { t!("console-person-recovery-codes") } else { factor.name.clone() }
}

/// Formats an address, followed by its Punycode form if it is not ASCII. This exposes a look-alike domain.
pub fn with_punycode(DisplayAddress { address, ascii_address }: &DisplayAddress) -> String {
    if address.is_ascii() { address.clone() } else { format!("{address} ({ascii_address})") }
}

/// Redirects to a person's page, with `text` as the success message.
pub fn changed(account: &AccountView, text: String) -> Reply {
    done(paths::PERSON, text).for_id(&account.id)
}
