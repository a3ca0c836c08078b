//! `/admin/applications/new`: lets the admin choose a recipe (ready-made settings for a known application), or else a
//! way of connecting.

use postern_management::recipes::Recipe;

use crate::prelude::*;

const PAGE: Page = paths::NEW_APPLICATION;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    Ok(page_reply(t!("console-app-add"), view(frame, Recipe::all())))
}

pub fn view(frame: Frame, recipes: &[Recipe]) -> AnyView {
    let recipes: Vec<AnyView> = recipes.iter().map(recipe_card).collect();
    let actions = hint_line(t!("console-recipes", "hint"));
    let kinds = kind_cards();
    let lede =
        view! { {t!("console-app-add", "lede")}" "<a href="#other">{t!("console-recipes", "missing")}</a> }.into_any();

    view! {
        <ConsolePage frame title=t!("console-app-add") lede>
            <Section title=t!("console-recipes") actions><ul class="link-cards">{recipes}</ul></Section>
            <Section title=t!("console-recipes", "other")>
                <ul id="other" class="link-cards connection-kinds">{kinds}</ul>
            </Section>
        </ConsolePage>
    }
    .into_any()
}

fn recipe_card(recipe: &Recipe) -> AnyView {
    let href = id_url(paths::NEW_RECIPE_APPLICATION, &recipe.id);
    let name = recipe.name.clone();
    let summary = recipe.summary.get().to_owned();
    let badge = recipe.tested.then(|| view! { <Badge tone=Tone::Positive text=t!("console-recipes", "tested") /> });

    view! {
        <li class="item">
            <Monogram name=recipe.name.clone() />
            <div class="item-words">
                <div class="item-title"><a href=href>{name}</a>{badge}</div>
                <div class="item-facts">{summary}</div>
            </div>
        </li>
    }
    .into_any()
}

fn kind_cards() -> Vec<AnyView> {
    let card = |page: Page, icon: IconName, name: String, text: String| {
        let title = view! { <a href=page.path()>{name}</a> }.into_any();
        view! { <Item icon title facts=text.into_any()><Icon name=IconName::ChevronRight /></Item> }.into_any()
    };

    vec![
        card(
            paths::NEW_OPENID_APPLICATION,
            IconName::LogIn,
            t!("console-app-openid"),
            t!("console-app-openid", "hint"),
        ),
        card(
            paths::NEW_PROXY_APPLICATION,
            IconName::ShieldCheck,
            t!("console-app-proxy"),
            t!("console-app-proxy", "hint"),
        ),
        card(paths::NEW_RADIUS_APPLICATION, IconName::Terminal, t!("console-radius"), t!("console-radius", "hint")),
        card(
            paths::NEW_SHARED_ACCOUNT,
            IconName::Users,
            t!("console-shared-account"),
            t!("console-shared-account", "hint"),
        ),
    ]
}
