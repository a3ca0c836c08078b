//! `/admin/applications/icon`: uploading and removing the icon of an application.

use postern_applications::{IconImage, Source};
use postern_management::ApplicationView;

use super::page::{Tab, parents};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::APPLICATION_ICON;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
        .merge(tried_form::<UploadIcon>(PAGE).upload(FileKind::Binary))
        .merge(tried_form::<RemoveIcon>(paths::APPLICATION))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let application = admin.applications().get(&requested_id()).await?.application;
    if application.source != Source::Store {
        return Ok(Reply::redirect_to(&Tab::Settings.url(&application.id)));
    }

    let has_icon = site().application_icon(&application.name).is_some();
    Ok(page_reply(t!("console-app-icon"), view(frame, &application, has_icon)))
}

#[server(prefix = "/forms", endpoint = "admin/applications/upload-icon", protocol = HtmlForm<Console>)]
async fn upload_icon(id: Text, file: SecretText) -> UiResult {
    let admin: Management = UploadIcon::extract().await?;
    let file = file.bytes().unwrap_or_default();
    admin.applications().set_icon(id.text(), Some(file)).await?;
    Ok(done(paths::APPLICATION, t!("console-app-icon", "saved")).for_id(id.text()))
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove-icon", protocol = HtmlForm<Console>)]
async fn remove_icon(id: Text) -> UiResult {
    let admin: Management = RemoveIcon::extract().await?;
    admin.applications().set_icon(id.text(), None).await?;
    Ok(done(paths::APPLICATION, t!("console-app-icon", "removed")).for_id(id.text()))
}

pub fn view(frame: Frame, application: &ApplicationView, has_icon: bool) -> AnyView {
    let parents = parents(application);
    let emblem = view! { <ApplicationIcon name=application.name.clone() /> }.into_any();
    let remove = has_icon.then(|| remove_button(application));

    let hidden = vec![(field!(UploadIcon.id), application.id.clone())];
    let hint = t!("console-app-icon-file", "hint", size = IconImage::MAX_KIB, pixels = IconImage::MAX_PIXELS);
    let label = t!("console-app-icon", "upload");
    let cancel = application_url(&application.id);

    view! {
        <ConsolePage frame title=t!("console-app-icon") parents emblem>
            <Form action=UploadIcon::PATH multipart=true hidden label cancel>
                <FileField
                    field=field!(UploadIcon.file)
                    label=t!("console-app-icon-file")
                    hint
                    accept="image/png,image/webp"
                />
            </Form>
            {remove}
        </ConsolePage>
    }
    .into_any()
}

fn remove_button(application: &ApplicationView) -> AnyView {
    let hidden = vec![(field!(RemoveIcon.id), application.id.clone())];
    let label = t!("console-app-icon", "remove");
    view! {
        <div class="actions"><ButtonForm action=RemoveIcon::PATH label hidden kind=Kind::Outlined /></div>
    }
    .into_any()
}
