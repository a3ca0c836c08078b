//! `/admin/applications/new/recipe`: adds an application with a recipe.

use postern_applications::{ApplicationFields, InvalidField, RecipeChoice};
use postern_management::recipes::Recipe;
use postern_management::{ApplicationAdmins, GroupView};

use super::access::{initial_fields, parse_initial_fields};
use super::fields::Fields;
use super::new::{add_form, form_view, register_and_show_secret};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::NEW_RECIPE_APPLICATION;

/// The value of the field `administrators` that stands for the admin's own account. It is not a valid group name, so it
/// cannot clash with one.
const ME: &str = "@me";

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<AddFromRecipe>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let Some(recipe) = Recipe::find(&requested_id()) else {
        return Ok(Reply::redirect_to(paths::NEW_APPLICATION.path()));
    };

    Ok(page_reply(t!("console-app-add"), view(frame, recipe, admin.groups().list().await?)))
}

/// Adds an application from the recipe `id`. `administrators` says who administers the application: [`ME`], the name of
/// a group, or empty for nobody.
#[server(prefix = "/forms", endpoint = "admin/applications/add-from-recipe", protocol = HtmlForm<Console>)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn add_from_recipe(
    id: Text,
    name: Text,
    url: Text,
    allow_http: Text,
    administrators: Text,
    level: Text,
    enrol: Text,
    everyone: Text,
    #[server(default)] group: Vec<String>,
) -> UiResult {
    let console = AddFromRecipe::state();
    let admin: Management = AddFromRecipe::extract().await?;

    let recipe = Recipe::find(id.text()).ok_or(ManagementRefusal::InvalidApplication(InvalidField::Recipe))?;

    let name = name.text().trim().to_owned();
    let administrators = match administrators.optional() {
        Some(ME) => Some(ApplicationAdmins::Account(admin.actor().id.ok_or(UiError::BadRequest)?.to_string())),
        Some(group) => Some(ApplicationAdmins::Group(parse(group, Field::Administrators)?)),
        None => None,
    };
    let fields = ApplicationFields {
        name: Some(name.clone()),
        recipe: Some(RecipeChoice::new(recipe.id.clone(), url.optional().map(str::to_owned))),
        allow_http: Some(allow_http.is_checked()),
        public: recipe.client.public,
        ..parse_initial_fields(&everyone, &group, &level)?
    };
    register_and_show_secret(&console, &admin, PAGE, name, &fields, administrators.as_ref(), enrol.is_checked()).await
}

pub fn view(frame: Frame, recipe: &Recipe, groups: Vec<GroupView>) -> AnyView {
    let proposed = ApplicationFields { name: Some(recipe.name.clone()), ..ApplicationFields::default() };
    let fields = Fields::new(AddFromRecipe::PATH, &proposed);
    let hidden = vec![(field!(AddFromRecipe.id), recipe.id.clone())];

    let address = recipe.example_url.as_deref().map(|example| address_fields(&fields, recipe, example));
    let administrators = recipe.roles.admin.is_some().then(|| administrators_field(&groups));
    let content = vec![
        view! { <Hidden fields=hidden /> }.into_any(),
        address.into_any(),
        fields.name(),
        administrators.into_any(),
        initial_fields(AddFromRecipe::PATH, groups),
    ];

    form_view(frame, recipe.name.clone(), add_form(AddFromRecipe::PATH, content.into_any()))
}

fn address_fields(fields: &Fields<'_>, recipe: &Recipe, example: &str) -> AnyView {
    let field = field!(AddFromRecipe.url);
    let label = t!("console-recipe-address");

    let meaning = match &recipe.url_hint {
        Some(hint) => hint.get().replace('`', ""),
        None => t!("console-recipe-address", "hint"),
    };
    let hint = format!("{meaning} {}", t!("console-recipe-address", "example", url = example));

    let field = view! { <TextField field label hint inputmode="url" autocomplete="off" /> };
    (field, fields.allow_http()).into_any()
}

fn administrators_field(groups: &[GroupView]) -> AnyView {
    let field = field!(AddFromRecipe.administrators);

    let values = std::iter::once(ME).chain(groups.iter().map(|group| group.name.as_str()));
    let mut options: Vec<_> = values.map(|value| (value.to_owned(), administrators_label(value))).collect();
    options.push((String::new(), t!("console-access-nobody")));

    view! {
        <div class="field">
            <Select field label=t!("console-recipe-administrators") options chosen=ME />
            {hint_line(t!("console-recipe-administrators", "hint"))}
        </div>
    }
    .into_any()
}

fn administrators_label(value: &str) -> String {
    if value == ME { t!("console-recipe-administrators", "me") } else { value.to_owned() }
}
