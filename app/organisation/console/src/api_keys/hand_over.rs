//! The page on which an admin makes another account the owner of an MFA API key.

use postern_admin::{AccountPage, ApiKeyView};

use super::description::key_summary;
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::HAND_OVER_API_KEY;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<HandOverKey>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;

    let key = admin.api_keys().get(&requested_id()).await?;
    let chosen = field!(HandOverKey.account).value_or("");
    let search = query("search");
    let people = find_people(&admin, search.as_deref().unwrap_or(&chosen)).await?;
    let search = search.unwrap_or_default();
    Ok(page_reply(t!("console-hand-over-key", "title"), view(frame, key, search, people)))
}

#[server(prefix = "/forms", endpoint = "admin/api-keys/hand-over", protocol = HtmlForm<Console>)]
async fn hand_over_key(id: Text, account: Text) -> UiResult {
    let admin: Management = HandOverKey::extract().await?;
    admin.require(ManageApplications)?;

    let account = account.optional().ok_or(AdminRefusal::InactiveRecipient)?;
    let keys = admin.api_keys();
    keys.hand_over(id.text(), &account).await?;

    let key = keys.get(id.text()).await?;
    Ok(done(paths::API_KEYS, t!("console-hand-over-key", "done", name = key.label(), address = key.owner.as_str())))
}

pub fn view(frame: Frame, key: ApiKeyView, search: String, people: AccountPage) -> AnyView {
    let fields = fields(&key, people);
    let summary = key_summary(&key, frame.now);
    let hidden = vec![(field!(HandOverKey.id), key.handle.clone())];
    let label = t!("console-search-people");
    let search = view! { <Search page=PAGE label value=search hidden=vec![("id", key.handle.clone())] /> }.into_any();
    let cancel = paths::API_KEYS.path();

    view! {
        <ConsolePage frame title=t!("console-hand-over-key", "title")>
            <Panel is_narrow=true>
                {summary}
                <Filters>{search}</Filters>
                <Form action=HandOverKey::PATH hidden label=t!("console-hand-over-key") cancel is_embedded=true>
                    {fields}
                </Form>
            </Panel>
        </ConsolePage>
    }
    .into_any()
}

fn fields(key: &ApiKeyView, people: AccountPage) -> AnyView {
    let legend = t!("console-hand-over-key", "new-owner");
    let chosen = if let [only] = people.items.as_slice() { vec![only.id.clone()] } else { Vec::new() };
    let unavailable = key.account.iter().map(|id| (id.to_string(), t!("console-api-key", "owner"))).collect();

    let warning = t!("console-hand-over-key", "warning", address = key.owner.as_str());
    let effect = if key.status.is_suspended() {
        t!("console-hand-over-key", "suspended")
    } else {
        t!("console-hand-over-key", "active")
    };
    let items = vec![effect, t!("console-hand-over-key", "rotation")];

    view! {
        <PersonPicker field=field!(HandOverKey.account) legend people chosen unavailable />
        {warning_banner(warning)}
        <Bullets items />
    }
    .into_any()
}
