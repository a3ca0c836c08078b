//! Assigning a token to a person. The URL can name the token (`id`) or the person (`person`).

use postern_admin::{AccountPage, AccountSummary};
use postern_core::engine::Paged;
use postern_identity::people::AccountStatus;
use postern_management::{InventoryToken, TokenFilter};

use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::ASSIGN_TOKEN;

/// The data of the form that assigns a token: the tokens and people to choose from, and the current serial number and
/// search text.
pub struct Choices {
    /// The first page of unassigned tokens.
    pub tokens: Paged<InventoryToken>,
    pub serial: String,
    pub search: String,
    pub people: AccountPage,
}

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<Assign>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(SupportAccounts)?;
    let given = |field: FormField, parameter| field.value_or(query(parameter).unwrap_or_default());
    let serial = given(field!(Assign.serial), "id");
    let person = given(field!(Assign.account), "person");
    let search = query("search");
    let people = find_people(&admin, search.as_deref().unwrap_or(&person)).await?;
    let tokens =
        admin.hardware_tokens().find(&TokenFilter { is_assigned: Some(false), ..TokenFilter::default() }, None).await?;
    let choices = Choices { tokens, serial, search: search.unwrap_or_default(), people };
    Ok(page_reply(t!("console-assign-token"), view(frame, choices)))
}

/// Assigns a token, or searches for people if the button `find` was pressed. The search is part of this form so that it
/// keeps the chosen token.
#[server(prefix = "/forms", endpoint = "admin/hardware-tokens/assign", protocol = HtmlForm<Console>)]
async fn assign(serial: Text, account: Text, search: Text, find: Text) -> UiResult {
    let admin: Management = Assign::extract().await?;
    if find.is_checked() {
        let query = url("", &[("id", serial.text()), ("search", search.text())]);
        return Ok(Reply::redirect(PAGE).with_query(query.trim_start_matches('?')));
    }

    admin.require(SupportAccounts)?;
    let person = admin.inspection().account(&account.optional().ok_or(ManagementRefusal::NobodyChosen)?).await?;
    let serial = serial.optional().ok_or(AdminRefusal::Invalid(Field::Serial))?;
    admin.hardware_tokens().assign_free(serial, &person.id).await?;
    let name = person.name();
    Ok(done(paths::HARDWARE_TOKENS, t!("console-assign-token", "done", serial = serial, name = name)))
}

pub fn view(frame: Frame, choices: Choices) -> AnyView {
    let has_tokens = !choices.tokens.items.is_empty() || choices.tokens.next.is_some();
    let content = if has_tokens { assign_form(&frame, choices) } else { no_tokens(&frame) };
    view! { <ConsolePage frame title=t!("console-assign-token")>{content}</ConsolePage> }.into_any()
}

fn no_tokens(frame: &Frame) -> AnyView {
    let import = frame.has(ManageAccounts).then(|| {
        let href = paths::IMPORT_TOKENS.path();
        view! { <div class="actions"><ButtonLink label=t!("console-import-tokens") href icon=IconName::Upload /></div> }
    });
    view! {
        <EmptyState icon=IconName::Token title=t!("console-no-free-tokens") text=t!("console-no-free-tokens", "text")>
            {import}
        </EmptyState>
    }
    .into_any()
}

fn assign_form(frame: &Frame, Choices { tokens, serial, search, people }: Choices) -> AnyView {
    let obstacle = |person: &AccountSummary| match person.status {
        _ if !frame.may_change(person.role.is_some(), SupportAccounts) => Some(t!("console-people-status", "has-role")),
        AccountStatus::Disabled => Some(t!("console-bulk-skipped", "disabled")),
        _ => None,
    };
    let unavailable = people.items.iter().filter_map(|person| Some((person.id.clone(), obstacle(person)?))).collect();
    let chosen = if let [only] = people.items.as_slice() { vec![only.id.clone()] } else { Vec::new() };

    let fields = view! {
        <Filters><PeopleSearch value=search button=field!(Assign.find) /></Filters>
        <PersonPicker field=field!(Assign.account) legend=t!("console-person") people chosen unavailable />
        {token_field(tokens, serial)}
        <p class="quiet">{t!("console-assign-token", "text")}</p>
    }
    .into_any();
    let cancel = paths::HARDWARE_TOKENS.path();

    view! { <Form action=Assign::PATH label=t!("console-assign-token") cancel>{fields}</Form> }.into_any()
}

/// Returns a drop-down list of the unassigned tokens. If they do not fit on one page, returns a text field for the
/// serial number instead.
fn token_field(tokens: Paged<InventoryToken>, serial: String) -> AnyView {
    let field = field!(Assign.serial);
    let label = t!("console-token-serial");
    if tokens.next.is_some() {
        return view! { <TextField field label value=serial autocomplete="off" /> }.into_any();
    }
    let serials = tokens.items.into_iter().map(|token| (token.serial.clone(), token.serial));
    let options = std::iter::once((String::new(), t!("console-choose-token"))).chain(serials).collect();
    view! { <Select field label options chosen=serial /> }.into_any()
}
