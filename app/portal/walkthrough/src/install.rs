//! `/install` (demo only): lists the commands to build and install Postern and to create the first administrator.

use postern_web::ui::prelude::*;

pub fn routes() -> Router<IdentityServices> {
    Page::INSTALL.router(load_page)
}

async fn load_page(_: Visitor) -> UiResult {
    let guide = with_code(&t!("install-guide", file = SLOT), "docs/operate/install.md");
    let page = view! {
        <SingleColumn class="install">
            <Heading title=t!("install-title") lede=t!("install-intro") />
            {package_section()}
            {compose_section()}
            <p>{guide}</p>
        </SingleColumn>
    };
    Ok(Reply::page(t!("install-title"), &[], page))
}

fn package_section() -> AnyView {
    let build = with_code(&t!("install-package", "build", command = SLOT), "make release");
    let run = with_code(&t!("install-package", "run", folder = SLOT), "target/package");
    view! {
        <section class="card" id="package">
            <h2>{t!("install-package")}</h2>
            <p>{build}" "{run}</p>
            <ol class="steps">
                {step("sudo apt install ./postern_*.deb", t!("install-step-install"))}
                {step("sudo postern init", t!("install-step-init"))}
                {step("sudo systemctl start postern", t!("install-step-start"))}
                {step("sudo postern-admin setup-link", t!("install-step-link"))}
            </ol>
        </section>
    }
    .into_any()
}

fn compose_section() -> AnyView {
    let run = with_code(&t!("install-compose", "run", file = SLOT), "deploy/compose/single/compose.yaml");
    let create_volumes = "docker volume create postern_config && docker volume create postern_backups";
    view! {
        <section class="card" id="compose">
            <h2>{t!("install-compose")}</h2>
            <p>{t!("install-compose", "build")}</p>
            <div>{command_line("docker build --tag postern .")}</div>
            <p>{run}</p>
            <ol class="steps">
                {step(create_volumes, t!("install-step-volumes"))}
                {step("docker compose run --rm postern init", t!("install-step-init"))}
                {step("docker compose up --detach --wait", t!("install-step-start"))}
                {step("docker compose exec postern postern setup-link", t!("install-step-link"))}
            </ol>
        </section>
    }
    .into_any()
}

fn step(command: &'static str, explanation: String) -> AnyView {
    view! {
        <li>
            {command_line(command)}
            <p class="quiet small">{explanation}</p>
        </li>
    }
    .into_any()
}

fn command_line(command: &'static str) -> AnyView {
    view! { <code class="command" dir="ltr">{command}</code> }.into_any()
}

/// Renders a translated `sentence`, replacing its placeholder with `code` in a `<code>` element.
fn with_code(sentence: &str, code: &'static str) -> AnyView {
    embed(sentence, view! { <code>{code}</code> })
}
