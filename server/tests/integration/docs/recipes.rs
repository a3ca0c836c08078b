//! Generates `docs/recipes` from the recipe files, and checks that it is current.

use std::fs;
use std::path::{Path, PathBuf};

use postern_applications::{ApplicationFields, RecipeChoice};
use postern_management::recipes::{Recipe, RecipeStep, RegisteredClient, SECRET_PLACEHOLDER};

const CLIENT: RegisteredClient<'_> =
    RegisteredClient { issuer: "https://mfa.example.org", id: "CLIENT_ID", secret: None };

const INDEX_ENTRY: &str = "- [Recipes](recipes/README.md)\n";

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(relative)
}

fn read_recipes() -> Vec<Recipe> {
    let mut recipes = Vec::new();
    for entry in fs::read_dir(path("app/organisation/management/recipes")).expect("a folder") {
        let file = entry.expect("an entry").path();
        let id = file.file_stem().expect("a name").to_string_lossy();
        let recipe = Recipe::parse(&id, &fs::read(&file).expect("a file"));
        recipes.push(recipe.unwrap_or_else(|error| panic!("{id}: {error}")));
    }

    recipes.sort_by_key(|recipe| recipe.name.to_lowercase());
    recipes
}

fn guide(recipe: &Recipe) -> String {
    let Recipe { id, name, example_url, .. } = recipe;
    let choice = RecipeChoice::new(id.clone(), example_url.clone());
    let settings = ApplicationFields { recipe: Some(choice), ..ApplicationFields::default() };
    let setup = recipe.setup(&settings, "Postern", CLIENT).unwrap_or_else(|| panic!("{id}: unknown placeholder"));
    let steps = std::iter::once(registration(recipe)).chain(setup.steps.iter().map(step));
    let steps: Vec<String> = (1..).zip(steps).map(|(number, text)| list_item(number, &text)).collect();
    let sources: Vec<String> = recipe.sources.iter().map(|source| format!("<{source}>")).collect();

    format!(
        "# Connect {name}

<!-- Generated from app/organisation/management/recipes/{id}.toml. -->

**Warning:** {warning}

{steps}

Sources: {sources}
",
        warning = setup.warning,
        steps = steps.join("\n\n"),
        sources = sources.join(",\n"),
    )
}

fn registration(Recipe { id, name, example_url, url_hint, roles, .. }: &Recipe) -> String {
    let quoted = if name.contains(' ') { format!("'{name}'") } else { name.clone() };
    let url = example_url.as_ref().map_or_default(|url| format!(" --url {url}"));
    let role = roles.admin.as_ref().map_or_default(|_| " --admin ada");
    let hint = url_hint.as_ref().map_or_default(|hint| format!(" What to give as `--url`: {}", hint.get()));

    format!(
        "**[Add the application](README.md#follow-a-recipe).**{hint}

```sh
sudo postern-admin apps add {quoted} --recipe {id}{url} --group staff{role}
```"
    )
}

fn step(step: &RecipeStep) -> String {
    let syntax = step.syntax.as_deref().unwrap_or("text");
    let mut paragraphs = vec![step.text.clone()];
    paragraphs.extend(step.code.as_ref().map(|code| format!("```{syntax}\n{code}\n```")));

    if !step.fields.is_empty() {
        let rows: Vec<String> = step.fields.iter().map(|(label, value)| format!("| {label} | `{value}` |")).collect();
        paragraphs.push(format!("| Field | Value |\n|---|---|\n{}", rows.join("\n")));
    }
    paragraphs.join("\n\n")
}

fn list_item(number: usize, text: &str) -> String {
    let lines: Vec<String> = text.lines().map(|line| format!("   {line}").trim_end().to_owned()).collect();
    format!("{number}. {}", lines.join("\n").trim_start())
}

fn index(recipes: &[Recipe]) -> String {
    let row = |Recipe { id, name, summary, version, tested, .. }: &Recipe| {
        let version = version.as_deref().unwrap_or_default();
        format!("| [{name}]({id}.md) | {} | {version} | {} |", summary.get(), if *tested { "Yes" } else { "No" })
    };

    format!(
        "# Recipes

<!-- Generated from app/organisation/management/recipes. -->

A recipe registers a well-known application for OpenID Connect, and gives you the settings to paste into that application.

## Follow a recipe

You need the administrator [role](../administer/roles.md). Replace the example names and addresses with your own.

1. Run the recipe's `apps add` command, or select **Add application** in the admin console. `--group staff` gives that
   [group](../administer/people.md#groups) access. `--admin ada` makes Ada an administrator of the application, by adding her
   to a new group such as `grafana-admins`.
2. Postern shows the remaining steps with your own values filled in. Copy the client secret, if there is one, because it
   is shown only once. Paste it in place of `{SECRET_PLACEHOLDER}`, or when a command asks for it.
3. Sign in to the application. If that fails, its page in the console says
   [which sign-ins Postern refused, and why](../administer/applications.md#troubleshoot-an-application).
4. Once that works, **turn off the application's own password sign-in**, with which people could bypass Postern.

## Applications

A tested recipe runs against the real application, although the tests imitate kubelogin and the web interfaces of Argo CD and
HashiCorp Vault. The others are based on the application's documentation or source code.

| Application | Used for | Written for | Tested |
|---|---|---|---|
{}

If your application is not listed, [add it by hand](../administer/openid-connect.md), or [write a recipe](../../CONTRIBUTING.md#write-a-recipe).
The guide to OpenID Connect also names the few applications that do not work with Postern.
",
        recipes.iter().map(row).collect::<Vec<_>>().join("\n")
    )
}

/// Returns the book's table of contents, with these recipes below their index.
fn contents(recipes: &[Recipe]) -> String {
    let current = fs::read_to_string(path("docs/SUMMARY.md")).expect("a file");
    let (before, after) = current.split_once(INDEX_ENTRY).expect("the entry of the index");
    let after: String = after.split_inclusive('\n').skip_while(|line| line.contains("](recipes/")).collect();
    let entries: Vec<String> = recipes.iter().map(|it| format!("  - [{}](recipes/{}.md)\n", it.name, it.id)).collect();

    [before, INDEX_ENTRY, &entries.concat(), &after].concat()
}

/// `UPDATE_DOCS=1` regenerates the guides.
#[test]
fn guides_match_the_recipe_files() {
    let recipes = read_recipes();
    let guides = recipes.iter().map(|recipe| (format!("docs/recipes/{}.md", recipe.id), guide(recipe)));
    let lists =
        [("docs/recipes/README.md".to_owned(), index(&recipes)), ("docs/SUMMARY.md".to_owned(), contents(&recipes))];

    for (file, expected) in guides.chain(lists) {
        if std::env::var_os("UPDATE_DOCS").is_some() {
            fs::write(path(&file), expected).expect("a writable file");
        } else {
            let is_current = fs::read_to_string(path(&file)).is_ok_and(|text| text == expected);
            assert!(is_current, "run this test with UPDATE_DOCS=1 to write {file}");
        }
    }
}

#[test]
fn recipe_is_called_tested_exactly_if_a_test_runs_its_application() {
    for Recipe { id, tested, .. } in read_recipes() {
        assert_eq!(tested, path(&format!("end2end/interop/{id}.spec.ts")).exists(), "{id}");
    }
}

#[test]
fn readme_names_exactly_the_tested_recipes() {
    let names: Vec<String> = read_recipes().into_iter().filter(|it| it.tested).map(|it| it.name).collect();
    let sentence = format!("We test the following recipes against the real application: {}.", names.join(", "));

    let readme = fs::read_to_string(path("README.md")).expect("a file");
    assert!(readme.contains(&sentence), "README.md must say: {sentence}");
}
