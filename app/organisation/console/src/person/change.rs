//! Handles the actions on a person that need no further input, such as unlocking or disabling. They all share one form.
//! This module also renders the links and buttons for these actions.

use postern_admin::{AccountAction, AccountOperation};

use super::actions::{is_offered, label, report};
use super::context::{PersonContext, changed};
use crate::prelude::*;
use crate::require_to_change;
use crate::trial::tried_form;

pub fn routes() -> Router<Console> {
    Router::new().merge(tried_form::<ChangePerson>(paths::PERSON))
}

/// Parses the name of an action that this shared form can perform.
///
/// Returns `None` for actions that have a form of their own. An action that takes input needs one, because the shared
/// step-up page would not show the input. So does issuing a recovery link, because the shared response could not
/// display the link.
pub fn parse_action(name: &str) -> Option<AccountAction> {
    let action: AccountAction = name.parse().ok()?;
    (action.input().is_none() && action != AccountAction::RecoveryLink).then_some(action)
}

/// Returns the hidden fields for an action. `item` is what the action applies to: the ID of a factor, the handle of a
/// device, or the address that the directory proposes. It is empty for an action on the whole account.
pub fn fields(action: AccountAction, context: &PersonContext, item: &str) -> Vec<(FormField, String)> {
    let mut fields = context.id_field();
    fields.push((field!(ChangePerson.action), action.name().to_owned()));
    fields.extend((!item.is_empty()).then(|| (field!(ChangePerson.item), item.to_owned())));
    fields
}

/// Returns a link to the page that confirms `action` on `item`, such as removing one factor. Returns `None` if the
/// action is not offered for this person.
pub fn item_link(action: AccountAction, context: &PersonContext, item: &str) -> Option<NavLink> {
    let href = url(paths::PERSON_CONFIRM, &[("id", &context.account().id), ("action", action.name()), ("item", item)]);
    is_offered(action, context).then(|| NavLink::new(label(action), href))
}

/// Like [`item_link`], for an action on the whole account.
pub fn link(action: AccountAction, context: &PersonContext) -> Option<NavLink> {
    item_link(action, context, "")
}

/// Renders [`item_link`] as the button in the row of an item. `name` tells the rows apart for screen readers.
pub fn item_button(action: AccountAction, context: &PersonContext, item: &str, name: &str) -> Option<AnyView> {
    let NavLink { label, href, .. } = item_link(action, context, item)?;
    let described = t!("console-action-on", action = label.as_str(), name = name);
    Some(view! { <ButtonLink label href described kind=Kind::Outlined /> }.into_any())
}

/// Renders a button that performs the action without a confirmation page, if the action is offered.
pub fn button(action: AccountAction, context: &PersonContext, kind: Kind) -> Option<AnyView> {
    is_offered(action, context).then(|| {
        let hidden = fields(action, context, "");
        let label = label(action);
        view! { <ButtonForm action=ChangePerson::PATH label kind hidden /> }.into_any()
    })
}

#[server(prefix = "/forms", endpoint = "admin/person/change", protocol = HtmlForm<Console>)]
pub(crate) async fn change_person(id: Text, action: Text, item: Text) -> UiResult {
    let admin: Management = ChangePerson::extract().await?;
    let action = parse_action(action.text()).ok_or(UiError::BadRequest)?;
    admin.require(action.permission())?;
    let account = admin.inspection().account(&id.text()).await?;
    require_to_change(&admin, account.role.is_some(), action.permission())?;

    admin.apply(&id.text(), &AccountOperation::new(action, item.text())).await?;
    let report = report(action, &account, item.text());
    Ok(if action == AccountAction::Delete { done(paths::PEOPLE, report) } else { changed(&account, report) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn action_with_a_form_of_its_own_is_refused() {
        let names = "approve-key recovery-link assign-token set-name set-address set-end-date add-group remove-group \
                     grant-role";
        for name in names.split(' ') {
            assert!(name.parse::<AccountAction>().is_ok() && parse_action(name).is_none(), "{name}");
        }
    }
}
