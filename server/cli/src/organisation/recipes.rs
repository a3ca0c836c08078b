//! Formats recipes (the set-up instructions for well-known applications) for a terminal.

use postern_core::model::GroupName;
use postern_management::recipes::{Recipe, RecipeSetup, RecipeStep};
use serde_json::{Value, json};

use crate::reply::Output;
use crate::text::table;

pub(super) fn list() -> Output {
    let entry = |recipe: &Recipe| {
        let Recipe { id, name, version, tested, roles, .. } = recipe;
        json!({ "id": id, "name": name, "version": version, "tested": tested, "admin_role": roles.admin })
    };
    let row = |recipe: &Recipe| {
        let tested = if recipe.tested { "yes" } else { "no" };
        let role = recipe.roles.admin.as_deref().unwrap_or("-");
        [recipe.id.as_str(), tested, role, recipe.version.as_deref().unwrap_or(&recipe.name)].map(str::to_owned)
    };

    let entries: Vec<Value> = Recipe::all().iter().map(entry).collect();
    Output::new(&entries, |_| table(["RECIPE", "TESTED", "ADMIN ROLE", "WRITTEN FOR"], Recipe::all().iter().map(row)))
}

/// Formats a recipe's set-up steps as numbered paragraphs. Code is not indented, so that it can be pasted.
pub(super) fn steps(
    RecipeSetup { steps, warning, admin_role, user_role }: &RecipeSetup,
    admin_group: Option<&GroupName>,
) -> String {
    let mut paragraphs = Vec::new();
    for (number, RecipeStep { text, code, fields, .. }) in (1..).zip(steps) {
        paragraphs.push(format!("{number}. {}", without_bold(text)));
        paragraphs.extend(code.as_ref().map(ToString::to_string));
        if !fields.is_empty() {
            let rows = fields.iter().map(|(label, value)| [label.clone(), value.to_string()]);
            paragraphs.push(table(["FIELD", "VALUE"], rows).trim_end().to_owned());
        }
    }

    if let Some(group) = admin_group {
        paragraphs.push(format!(
            "Created the group {group} for the application's administrators. Anyone whom you add to this \
                 group becomes an administrator too."
        ));
    } else if let Some(role) = admin_role {
        // If the recipe has a role for ordinary users, include it in the suggested command. `apps update` takes the
        // whole `--send-group` list.
        let others = user_role.as_ref().map_or_default(|name| format!(" --send-group '*={name}'"));
        paragraphs.push(format!(
            "To choose the application's administrators, use `apps update` with --send-group GROUP={role}{others}"
        ));
    }
    paragraphs.push(format!("Warning: {}", without_bold(warning)));

    format!("\n{}\n", paragraphs.join("\n\n"))
}

fn without_bold(text: &str) -> String {
    text.replace("**", "")
}
