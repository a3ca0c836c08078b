//! The changes to a person that take no input, and their form.

use postern_core::model::Permission::{self, ManageAccounts, ManageRoles, SupportAccounts};

use super::subject::{Subject, changed, factor_name, name_of, summarize};
use crate::admin::console::components::{Choice, url};
use crate::admin::console::{authorize, done};
use crate::admin::operation::parse;
use crate::admin::reminders::Reminder;
use crate::admin::{AccountState, AccountView, AdminService, Reason, Result, SignInMethod};
use crate::ui::prelude::*;

pub fn routes() -> Routes {
    let echoed = [field!(ChangePerson.id), field!(ChangePerson.operation), field!(ChangePerson.item)];
    Routes::new().form::<ChangePerson>(Page::AdminPerson, &echoed).with_summary(summarize_change)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PersonAction {
    Unlock,
    RemindOfFactor,
    RemindOfPasskey,
    ResendInvitation,
    InviteAgain,
    RevokeInvitation,
    /// Its item is the id of a factor.
    RemoveFactor,
    ResetFactors,
    /// Its item is the handle of a device.
    SignOutDevice,
    EndSessions,
    RevokeRole,
    Disable,
    Enable,
    Delete,
}

impl PersonAction {
    const ALL: [Self; 14] = [
        Self::Unlock,
        Self::RemindOfFactor,
        Self::RemindOfPasskey,
        Self::ResendInvitation,
        Self::InviteAgain,
        Self::RevokeInvitation,
        Self::RemoveFactor,
        Self::ResetFactors,
        Self::SignOutDevice,
        Self::EndSessions,
        Self::RevokeRole,
        Self::Disable,
        Self::Enable,
        Self::Delete,
    ];

    const fn name(self) -> &'static str {
        match self {
            Self::Unlock => "unblock",
            Self::RemindOfFactor => "remind",
            Self::RemindOfPasskey => "remind-passkey",
            Self::ResendInvitation => "resend-invitation",
            Self::InviteAgain => "invite-again",
            Self::RevokeInvitation => "revoke-invitation",
            Self::RemoveFactor => "remove-factor",
            Self::ResetFactors => "reset-factors",
            Self::SignOutDevice => "sign-out-device",
            Self::EndSessions => "end-sessions",
            Self::RevokeRole => "revoke-role",
            Self::Disable => "disable",
            Self::Enable => "enable",
            Self::Delete => "delete",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|action| action.name() == name)
    }

    pub const fn permission(self) -> Permission {
        match self {
            Self::RevokeRole => ManageRoles,
            Self::Delete => ManageAccounts,
            _ => SupportAccounts,
        }
    }

    pub const fn is_destructive(self) -> bool {
        use PersonAction::{Enable, InviteAgain, RemindOfFactor, RemindOfPasskey, ResendInvitation, Unlock};
        !matches!(self, Unlock | RemindOfFactor | RemindOfPasskey | ResendInvitation | InviteAgain | Enable)
    }

    pub fn label(self) -> String {
        match self {
            Self::Unlock => t!("console-person-unlock"),
            Self::RemindOfFactor | Self::RemindOfPasskey => t!("console-person-remind"),
            Self::ResendInvitation => t!("console-person-resend"),
            Self::InviteAgain => t!("console-person-invite-again"),
            Self::RevokeInvitation => t!("console-person-revoke-invitation"),
            Self::RemoveFactor => t!("console-person-remove-factor"),
            Self::ResetFactors => t!("console-person-reset-factors"),
            Self::SignOutDevice => t!("console-person-sign-out"),
            Self::EndSessions => t!("console-person-end-sessions"),
            Self::RevokeRole => t!("console-person-revoke-role"),
            Self::Disable => t!("console-person-disable"),
            Self::Enable => t!("console-person-enable"),
            Self::Delete => t!("console-person-delete"),
        }
    }

    /// Returns whether the operator may take the action, and it would do something.
    pub fn is_offered(self, subject: &Subject) -> bool {
        let person = &subject.person;
        let account = &person.account;
        let best_method = person.sign_in.methods.first();
        let is_revoked = subject.has_reason(|reason| *reason == Reason::InvitationRevoked);
        let is_invited = account.state == AccountState::Invited;
        let may_replace_invitation = !person.has_administrators_grants || subject.may(ManageAccounts);
        let applies = match self {
            Self::Unlock => subject.has_reason(|reason| {
                matches!(reason, Reason::FactorWaits { .. } | Reason::FactorBlocked { .. } | Reason::LongerCodes)
            }),
            Self::RemindOfFactor => best_method == Some(&SignInMethod::EmailCode),
            Self::RemindOfPasskey => best_method == Some(&SignInMethod::SecondFactor) && !subject.has_key(),
            Self::ResendInvitation => is_invited && !is_revoked,
            Self::InviteAgain => is_revoked && may_replace_invitation,
            Self::RevokeInvitation => is_invited && !is_revoked && may_replace_invitation,
            Self::RemoveFactor | Self::ResetFactors => !person.is_operator && !account.factors.is_empty(),
            Self::SignOutDevice => !person.devices.is_empty(),
            // Trusted browsers and pending sign-ins are not listed.
            Self::EndSessions => account.state == AccountState::Active,
            Self::RevokeRole => account.role.is_some(),
            Self::Disable => account.state != AccountState::Disabled,
            Self::Enable => account.state == AccountState::Disabled,
            Self::Delete => true,
        };
        applies && subject.may(self.permission())
    }

    pub fn fields(self, subject: &Subject, item: &str) -> Vec<(&'static str, String)> {
        let mut fields = subject.id_field();
        fields.push((field!(ChangePerson.operation), self.name().to_owned()));
        fields.extend((!item.is_empty()).then(|| (field!(ChangePerson.item), item.to_owned())));
        fields
    }

    pub fn confirmation_url(self, subject: &Subject, item: &str) -> String {
        url(Page::AdminPersonConfirm, &[("id", &subject.account().id), ("action", self.name()), ("item", item)])
    }

    /// Returns the link to the confirmation page, if the action is offered.
    pub fn link(self, subject: &Subject) -> Option<Choice> {
        self.is_offered(subject).then(|| Choice::new(self.label(), self.confirmation_url(subject, "")))
    }

    /// Renders a button that acts without asking, if the action is offered.
    pub fn button(self, subject: &Subject, kind: Kind) -> Option<AnyView> {
        self.is_offered(subject).then(|| {
            let hidden = self.fields(subject, "");
            view! { <ButtonForm once=true action=ChangePerson::PATH label=self.label() kind hidden /> }.into_any()
        })
    }

    /// Takes the action for the person whom `id` names.
    async fn run(self, admin: &AdminService, id: &str, account: &AccountView, item: &str) -> Result<()> {
        let address = || parse(&account.address.address, "address");
        match self {
            Self::Unlock => admin.unblock(&id).await,
            Self::RemindOfFactor => admin.remind(&id, &Reminder::SECOND_FACTOR).await,
            Self::RemindOfPasskey => admin.remind(&id, &Reminder { level: 3, ..Reminder::SECOND_FACTOR }).await,
            Self::ResendInvitation => admin.resend_invitation(&address()?).await.map(drop),
            Self::InviteAgain => admin.invite_again(&id).await.map(drop),
            Self::RevokeInvitation => admin.revoke_invitation(&address()?).await,
            Self::RemoveFactor => admin.remove_factor(&id, parse(item, "factor")?).await,
            Self::ResetFactors => admin.reset_factors(&id).await,
            Self::SignOutDevice => admin.sign_out_device(&id, parse(item, "device")?).await,
            Self::EndSessions => admin.end_all_sessions(&id).await,
            Self::RevokeRole => admin.revoke_role(&id).await,
            Self::Disable => admin.disable(&id).await,
            Self::Enable => admin.enable(&id).await,
            Self::Delete => admin.delete_account(&id).await,
        }
    }

    /// Says what the action has done. `account` is from before it.
    fn report(self, account: &AccountView, item: &str) -> String {
        let name = name_of(account);
        let address = account.address.address.as_str();
        let method = describe_item(account, item).unwrap_or_default();
        match self {
            Self::Unlock => t!("console-person-unlock", "done", name = name),
            Self::RemindOfFactor | Self::RemindOfPasskey => t!("console-person-remind", "done", address = address),
            Self::ResendInvitation | Self::InviteAgain => t!("console-person-resend", "done", address = address),
            Self::RevokeInvitation => t!("console-person-revoke-invitation", "done", name = name),
            Self::RemoveFactor => t!("console-person-remove-factor", "done", name = name, method = method),
            Self::ResetFactors => t!("console-person-reset-factors", "done", name = name),
            Self::SignOutDevice => t!("console-person-sign-out", "done", name = name),
            Self::EndSessions => t!("console-person-end-sessions", "done", name = name),
            Self::RevokeRole => t!("console-person-revoke-role", "done", name = name),
            Self::Disable => t!("console-person-disable", "done", name = name),
            Self::Enable => t!("console-person-enable", "done", name = name),
            Self::Delete => t!("console-person-delete", "done", name = name),
        }
    }
}

/// Names the factor or the device that has this id.
fn describe_item(account: &AccountView, id: &str) -> Option<String> {
    let factor = account.factors.iter().find(|factor| factor.id == id);
    let device = account.devices.iter().find(|device| device.id == id);
    factor.map(factor_name).or_else(|| device.map(|device| format!("{}, {}", device.browser, device.network)))
}

#[server(prefix = "/forms", endpoint = "admin/person/change", protocol = HtmlForm)]
pub async fn change_person(id: Input, operation: Input, item: Input) -> UiResult {
    let admin = authorize().await?;
    let action = PersonAction::parse(operation.text()).ok_or(UiError::BadRequest)?;
    admin.require(action.permission())?;
    let account = admin.account(&id.text()).await?;
    if account.role.is_some() {
        admin.require(ManageRoles)?;
    }
    action.run(&admin, id.text(), &account, item.text()).await?;
    let report = action.report(&account, item.text());
    Ok(if action == PersonAction::Delete { done(Page::AdminPeople, report) } else { changed(&account, report) })
}

async fn summarize_change(form: ChangePerson) -> UiResult<ActionSummary> {
    let action = PersonAction::parse(form.operation.text()).ok_or(UiError::BadRequest)?;
    let (summary, account) = summarize(&form.id, action.label()).await?;
    let item = || describe_item(&account, form.item.text()).ok_or(UiError::BadRequest);
    let summary = match action {
        PersonAction::RemoveFactor => summary.detail(t!("step-up-factor"), item()?),
        PersonAction::SignOutDevice => summary.detail(t!("step-up-device"), item()?),
        PersonAction::EndSessions => {
            let tokens: Vec<_> = account.admin_tokens.iter().map(|token| token.name.as_str()).collect();
            summary.detail(t!("console-person-end-sessions", "tokens"), tokens.join(", "))
        }
        _ => summary,
    };
    Ok(if action.is_destructive() { summary.destructive() } else { summary })
}
