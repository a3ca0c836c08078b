//! The changes to a person that take no input, and their form.

use postern_admin::{AccountView, Administration, DisabledBy, Reason, Reminder, Result, SignInMethod, parse};
use postern_core::model::Permission::{self, ManageAccounts, ManageRoles, SupportAccounts};
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_web::ui::prelude::*;
use strum::{EnumIter, IntoEnumIterator as _};

use super::context::{PersonContext, changed, factor_name, summarize};
use crate::components::{NavLink, url};
use crate::{authorize, done, paths, require_to_change};

pub fn routes() -> Routes {
    let echoed = [field!(ChangePerson.id), field!(ChangePerson.action), field!(ChangePerson.item)];
    Routes::new().form::<ChangePerson>(paths::PERSON, &echoed).with_summary(summarize_change)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter)]
pub enum PersonAction {
    Unblock,
    RemindOfFactor,
    RemindOfPasskey,
    OpenEnrolment,
    SendInvitation,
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
    /// Its item is the address that the directory proposes.
    ConfirmAddress,
    Unlink,
    Delete,
}

impl PersonAction {
    const fn name(self) -> &'static str {
        match self {
            Self::Unblock => "unblock",
            Self::RemindOfFactor => "remind",
            Self::RemindOfPasskey => "remind-passkey",
            Self::OpenEnrolment => "open-enrolment",
            Self::SendInvitation => "send-invitation",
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
            Self::ConfirmAddress => "confirm-address",
            Self::Unlink => "unlink",
            Self::Delete => "delete",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::iter().find(|action| action.name() == name)
    }

    pub const fn permission(self) -> Permission {
        match self {
            Self::RevokeRole => ManageRoles,
            Self::OpenEnrolment | Self::ConfirmAddress | Self::Unlink | Self::Delete => ManageAccounts,
            _ => SupportAccounts,
        }
    }

    pub const fn is_destructive(self) -> bool {
        use PersonAction::{
            Enable, InviteAgain, OpenEnrolment, RemindOfFactor, RemindOfPasskey, ResendInvitation, SendInvitation,
            Unblock,
        };
        !matches!(
            self,
            Unblock
                | OpenEnrolment
                | RemindOfFactor
                | RemindOfPasskey
                | SendInvitation
                | ResendInvitation
                | InviteAgain
                | Enable
        )
    }

    pub fn label(self) -> String {
        match self {
            Self::Unblock => t!("console-person-unlock"),
            Self::RemindOfFactor | Self::RemindOfPasskey => t!("console-person-remind"),
            Self::OpenEnrolment => t!("console-open-enrolment"),
            Self::SendInvitation => t!("console-person-send"),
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
            Self::ConfirmAddress => t!("console-person-set-address"),
            Self::Unlink => t!("console-person-unlink"),
            Self::Delete => t!("console-person-delete"),
        }
    }

    /// Returns whether the operator may take the action, and it would do something.
    pub fn is_offered(self, context: &PersonContext) -> bool {
        let person = &context.person;
        let account = &person.account;
        let best_method = person.sign_in.methods.first();
        let is_revoked = context.has_reason(|reason| *reason == Reason::InvitationRevoked);
        // After an end date, the state lags behind the status until the upkeep has run.
        let is_invited = account.state == LifecycleState::Invited && account.status != AccountStatus::Disabled;
        let was_invited = is_invited && !account.has_unsent_invitation;
        let may_replace_invitation = !person.has_administrators_grants || context.may(ManageAccounts);
        let may_enable = person.permissions_to_enable.iter().all(|permission| context.may(*permission));

        let applies = match self {
            Self::Unblock => {
                !account.locked_applications.is_empty()
                    || context.has_reason(|reason| {
                        matches!(
                            reason,
                            Reason::FactorWaits { .. }
                                | Reason::FactorBlocked { .. }
                                | Reason::ApplicationWaits { .. }
                                | Reason::LongerCodes
                        )
                    })
            }
            Self::RemindOfFactor => best_method == Some(&SignInMethod::EmailCode),
            Self::RemindOfPasskey => best_method == Some(&SignInMethod::SecondFactor) && !context.has_key(),
            Self::OpenEnrolment => {
                context.has_reason(|reason| matches!(reason, Reason::EnrolmentMissed | Reason::FirstKeyNeedsApproval))
            }
            Self::SendInvitation => is_invited && account.has_unsent_invitation,
            Self::ResendInvitation => was_invited && !is_revoked,
            Self::InviteAgain => is_revoked && may_replace_invitation,
            Self::RevokeInvitation => was_invited && !is_revoked && may_replace_invitation,
            Self::RemoveFactor | Self::ResetFactors => !person.is_operator && !account.factors.is_empty(),
            Self::SignOutDevice => !person.devices.is_empty(),
            // Trusted browsers and pending sign-ins are not listed.
            Self::EndSessions => account.state == LifecycleState::Active,
            Self::RevokeRole => account.role.is_some(),
            // The background task may not have marked an account whose date has just passed.
            Self::Disable if context.is_disabled_by(DisabledBy::EndDate) => account.state != LifecycleState::Disabled,
            Self::Disable => !context.is_disabled_by(DisabledBy::Operator),
            Self::Enable => {
                may_enable && context.has_reason(|it| matches!(it, Reason::Disabled | Reason::AwaitsEnabling))
            }
            Self::ConfirmAddress => context.proposed_address().is_some(),
            Self::Unlink => context.link().is_some(),
            Self::Delete => true,
        };
        applies && context.may(self.permission())
    }

    pub fn fields(self, context: &PersonContext, item: &str) -> Vec<(&'static str, String)> {
        let mut fields = context.id_field();
        fields.push((field!(ChangePerson.action), self.name().to_owned()));
        fields.extend((!item.is_empty()).then(|| (field!(ChangePerson.item), item.to_owned())));
        fields
    }

    pub fn confirmation_url(self, context: &PersonContext, item: &str) -> String {
        url(paths::PERSON_CONFIRM, &[("id", &context.account().id), ("action", self.name()), ("item", item)])
    }

    /// Returns the link to the confirmation page, if the action is offered.
    pub fn link(self, context: &PersonContext) -> Option<NavLink> {
        self.is_offered(context).then(|| NavLink::new(self.label(), self.confirmation_url(context, "")))
    }

    /// Renders a button that acts without asking, if the action is offered.
    pub fn button(self, context: &PersonContext, kind: Kind) -> Option<AnyView> {
        self.is_offered(context).then(|| {
            let hidden = self.fields(context, "");
            view! { <ButtonForm once=true action=ChangePerson::PATH label=self.label() kind hidden /> }.into_any()
        })
    }

    /// Takes the action for the person whom `id` names.
    async fn run(self, admin: &Administration, id: &str, account: &AccountView, item: &str) -> Result<()> {
        let address = || parse(&account.address.address, "address");
        match self {
            Self::Unblock => admin.accounts().unblock(&id).await?,
            Self::RemindOfFactor => admin.email().remind(&id, &Reminder::SECOND_FACTOR).await?,
            Self::RemindOfPasskey => admin.email().remind(&id, &Reminder::PASSKEY).await?,
            Self::SendInvitation | Self::ResendInvitation => admin.invitations().resend(&address()?).await.map(drop)?,
            Self::OpenEnrolment => admin.accounts().open_enrolment_window(&id).await?,
            Self::InviteAgain => admin.invitations().invite_again(&id).await.map(drop)?,
            Self::RevokeInvitation => admin.invitations().revoke(&address()?).await?,
            Self::RemoveFactor => admin.accounts().remove_factor(&id, parse(item, "factor")?).await?,
            Self::ResetFactors => admin.accounts().reset_factors(&id).await?,
            Self::SignOutDevice => admin.accounts().sign_out_device(&id, parse(item, "device")?).await?,
            Self::EndSessions => admin.accounts().end_all_sessions(&id).await?,
            Self::RevokeRole => admin.accounts().revoke_role(&id).await?,
            Self::Disable => admin.accounts().disable(&id).await?,
            Self::Enable => admin.accounts().enable(&id).await.map(drop)?,
            Self::ConfirmAddress => admin.accounts().set_address(&id, &parse(item, "address")?).await?,
            Self::Unlink => admin.directory().unlink(&id).await?,
            Self::Delete => admin.accounts().delete(&id).await?,
        }
        Ok(())
    }

    /// Says what the action has done. `account` is from before it.
    fn report(self, account: &AccountView, item: &str) -> String {
        let name = account.name();
        let address = account.address.address.as_str();
        let method = describe_item(account, item).unwrap_or_default();

        match self {
            Self::Unblock => t!("console-person-unlock", "done", name = name),
            Self::RemindOfFactor | Self::RemindOfPasskey => t!("console-person-remind", "done", address = address),
            Self::OpenEnrolment => t!("console-person-open-enrolment", "done", name = name),
            Self::SendInvitation => t!("console-person-send", "done", address = address),
            Self::ResendInvitation | Self::InviteAgain => t!("console-person-resend", "done", address = address),
            Self::RevokeInvitation => t!("console-person-revoke-invitation", "done", name = name),
            Self::RemoveFactor => t!("console-person-remove-factor", "done", name = name, method = method),
            Self::ResetFactors => t!("console-person-reset-factors", "done", name = name),
            Self::SignOutDevice => t!("console-person-sign-out", "done", name = name),
            Self::EndSessions => t!("console-person-end-sessions", "done", name = name),
            Self::RevokeRole => t!("console-person-revoke-role", "done", name = name),
            Self::Disable => t!("console-person-disable", "done", name = name),
            Self::Enable if account.has_left_directory() => {
                t!("console-person-enable", "done-still-disabled", name = name)
            }
            Self::Enable => t!("console-person-enable", "done", name = name),
            Self::ConfirmAddress => t!("console-person-set-address", "done", name = name, address = item),
            Self::Unlink => t!("console-person-unlink", "done", name = name),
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
pub async fn change_person(id: Input, action: Input, item: Input) -> UiResult {
    let admin = authorize().await?;
    let action = PersonAction::parse(action.text()).ok_or(UiError::BadRequest)?;
    admin.operator().require(action.permission())?;
    let account = admin.inspection().account(&id.text()).await?;
    require_to_change(&admin, account.role.is_some(), action.permission())?;
    action.run(&admin, id.text(), &account, item.text()).await?;
    let report = action.report(&account, item.text());
    Ok(if action == PersonAction::Delete { done(paths::PEOPLE, report) } else { changed(&account, report) })
}

async fn summarize_change(form: ChangePerson) -> UiResult<ActionSummary> {
    let action = PersonAction::parse(form.action.text()).ok_or(UiError::BadRequest)?;
    let (summary, account) = summarize(&form.id, action.label()).await?;
    let item = || describe_item(&account, form.item.text()).ok_or(UiError::BadRequest);
    let summary = match action {
        PersonAction::RemoveFactor => summary.detail(t!("step-up-factor"), item()?),
        PersonAction::SignOutDevice => summary.detail(t!("step-up-device"), item()?),
        PersonAction::ConfirmAddress => summary.detail(t!("console-person-set-address", "label"), form.item.text()),
        PersonAction::EndSessions => {
            let tokens: Vec<_> = account.admin_tokens.iter().map(|token| token.name.as_str()).collect();
            summary.detail(t!("console-person-end-sessions", "tokens"), tokens.join(", "))
        }
        _ => summary,
    };
    Ok(if action.is_destructive() { summary.destructive() } else { summary })
}
