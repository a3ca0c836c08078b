//! `/admin/applications/delete`: shows who would lose access, and deletes the application.

use postern_applications::Source;
use postern_management::{AdmittedPeople, ApplicationView, ConnectionKind};

use super::page::{Tab, parents};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::DELETE_APPLICATION;

/// How many people the page names.
const MAX_NAMED: usize = 20;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<Remove>(paths::APPLICATION))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let application = admin.applications().get(&requested_id()).await?.application;
    if application.source != Source::Store {
        return Ok(Reply::redirect_to(&Tab::Settings.url(&application.id)));
    }
    let people = admin.applications().admitted_people(&application.id, None, None).await?;
    Ok(page_reply(t!("console-app-delete"), view(frame, &application, people)))
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove", protocol = HtmlForm<Console>)]
async fn remove(id: Text) -> UiResult {
    let admin: Management = Remove::extract().await?;
    let name = admin.applications().get(id.text()).await?.application.name;
    admin.applications().remove(id.text()).await?;
    Ok(done(paths::APPLICATIONS, t!("console-app-deleted", name = name)))
}

pub fn view(frame: Frame, application: &ApplicationView, people: AdmittedPeople) -> AnyView {
    let title = t!("console-app-delete-question", name = application.name.as_str());
    let parents = parents(application);
    let hidden = vec![(field!(Remove.id), application.id.clone())];
    let cancel = application_url(&application.id);

    let consequence = match &application.settings.hosts {
        Some(hosts) => t!("console-app-delete-hosts", hosts = hosts.join(", ")),
        None if application.connection == ConnectionKind::Radius => t!("console-radius-delete"),
        None if application.connection == ConnectionKind::SharedAccount => t!("console-shared-account", "delete"),
        None => t!("console-app-delete", "tokens"),
    };
    let mut items = vec![consequence];
    if application.settings.hosts.is_some() {
        items.push(t!("console-app-delete-app-passwords"));
    }
    items.push(t!("console-app-delete", "final"));
    let affected = affected(&application.id, people);

    view! {
        <ConsolePage frame title parents>
            <Form action=Remove::PATH hidden label=t!("console-app-delete") kind=Kind::Danger cancel>
                {affected}
                <Bullets items />
            </Form>
        </ConsolePage>
    }
    .into_any()
}

fn affected(id: &str, AdmittedPeople { items, total, .. }: AdmittedPeople) -> Option<AnyView> {
    let names: Vec<_> = items.into_iter().take(MAX_NAMED).map(|admitted| admitted.address).collect();
    let all = (total > names.len()).then(|| quiet_link(t!("console-show-all"), Tab::People.url(id)));
    let title = t_count!("console-app-delete-people", count = total);
    (total > 0).then(|| {
        let actions = all.into_any();
        view! { <Section title actions><Tags names /></Section> }.into_any()
    })
}
