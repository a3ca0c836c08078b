//! `/account/app-password`: creates an app password and shows it once.

use std::time::Duration;

use postern_core::model::{RequestField, Secret};
use postern_identity::accounts::checked_name;
use postern_web::ui::prelude::*;

use super::app_passwords::AppPasswordRequest;
use super::service::ForwardAuth;

const PAGE: Page = Page::NEW_APP_PASSWORD;

/// The selectable lifetimes, in days.
const LIFETIMES: [&str; 4] = ["30", "90", DEFAULT_LIFETIME, "forever"];
const DEFAULT_LIFETIME: &str = "365";

pub fn routes() -> Router<ForwardAuth> {
    PAGE.router(load_page).merge(form::<Create>(PAGE).summary(summarize).followed_by(Page::SECURITY))
}

async fn load_page(me: SignedIn, State(forward_auth): State<ForwardAuth>) -> UiResult {
    let state = &me.state;
    let offered = forward_auth.offered_hosts(state);
    let has_protected = offered.iter().any(|host| host.lowest_level < host.highest_level);
    let hosts = offered.into_iter().map(|offered| offered.host).collect();
    let page = view! { <NewAppPasswordPage hosts has_protected /> };
    Ok(Reply::page(t!("app-password-create"), &[], page))
}

#[server(prefix = "/forms", endpoint = "account/app-password", protocol = HtmlForm<ForwardAuth>)]
pub async fn create(name: Text, #[server(default)] host: Vec<String>, protected: Text, lifetime: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let forward_auth = Create::state();

    let state = &me.state;
    let name = checked_name(name.text())?;
    if !LIFETIMES.contains(&lifetime.text()) {
        return Err(Refusal::BadSetting(RequestField::Lifetime).into());
    }
    let ttl = lifetime.text().parse().ok().map(|days: u64| Duration::from_hours(24 * days));
    let access = AppPasswordRequest { name: &name, hosts: &host, has_highest_level: protected.is_checked(), ttl };
    let password = forward_auth.create_app_password(&me.account, state, access).await?;
    Ok(Reply::page(t!("app-password-password"), &["copy.js"], view! { <CreatedPage name hosts=host password /> }))
}

async fn summarize(_: SignedIn, form: Create) -> UiResult<ActionSummary> {
    let label = t!("step-up-action-create-app-password", name = form.name.text());
    let protected = if form.protected.is_checked() { t!("step-up-yes") } else { String::new() };
    let lifetime = lifetime_choices().find(|(value, _)| *value == form.lifetime.text()).map(|(_, label)| label);
    Ok(ActionSummary::new(label)
        .detail(t!("admin-applications"), form.host.join("\n"))
        .detail(t!("app-password-protected"), protected)
        .detail(t!("app-password-duration"), lifetime.unwrap_or_default()))
}

/// Returns the value and the label of each lifetime.
fn lifetime_choices() -> impl Iterator<Item = (&'static str, String)> {
    LIFETIMES.into_iter().zip([
        t!("app-password-duration-30-days"),
        t!("app-password-duration-90-days"),
        t!("app-password-duration-1-year"),
        t!("app-password-duration-unlimited"),
    ])
}

#[component]
pub fn NewAppPasswordPage(
    hosts: Vec<String>,
    /// Whether any application has paths that require a higher assurance level.
    has_protected: bool,
) -> impl IntoView {
    let content = if hosts.is_empty() {
        view! {
            <Note note=NoteView::info(message!("app-password-no-application")) />
            <p class="footnote"><a href=Page::SECURITY.path()>{t!("app-password-back")}</a></p>
        }
        .into_any()
    } else {
        let options = lifetime_choices().map(|(value, label)| (value.to_owned(), label)).collect();
        view! {
            <Card>
                <PostForm action=Create::PATH class="stack">
                    <TextField
                        label=t!("app-password-name")
                        field=field!(Create.name)
                        autocomplete="off"
                        maxlength=40
                        hint=t!("app-password-name-hint")
                    />
                    {applications(&hosts, has_protected)}
                    <RadioButtons field=field!(Create.lifetime) legend=t!("app-password-duration") options chosen=DEFAULT_LIFETIME />
                    <div class="actions">
                        <Submit label=t!("app-password-create") />
                        <ButtonLink label=t!("app-password-back") href=Page::SECURITY.path() kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        }
        .into_any()
    };

    view! {
        <FormPage title=t!("app-password-heading") lede=t!("app-password-intro") wording=&AppPasswordWording>
            {content}
        </FormPage>
    }
}

fn applications(hosts: &[String], has_protected: bool) -> AnyView {
    let checkbox = |host: &String| {
        let label = host.clone();
        view! {
            <Tick field=field!(Create.host) value=host.clone() checked=hosts.len() == 1>
                <span class="tick-words">{label}</span>
            </Tick>
        }
    };

    let protected = has_protected.then(|| {
        view! {
            <Tick field=field!(Create.protected) value="1">
                <span class="tick-words">
                    <span class="tick-name">{t!("app-password-protected")}</span>
                    <span class="quiet small">{t!("app-password-protected-hint")}</span>
                </span>
            </Tick>
        }
    });

    view! {
        <fieldset class="ticks">
            <legend>{t!("app-password-applications")}</legend>
            {hosts.iter().map(checkbox).collect_view()}
            {protected}
        </fieldset>
    }
    .into_any()
}

#[component]
pub fn CreatedPage(name: String, hosts: Vec<String>, password: Secret<String>) -> impl IntoView {
    view! {
        <CardPage>
            <Heading title=t!("app-password-created-heading", name = &name) lede=t!("app-password-created-intro") />
            <Note note=NoteView::wait(message!("app-password-shown-once")) />
            <Card>
                <CopyBox
                    id="app-password"
                    text=password.expose().clone()
                    label=t!("app-password-password")
                    copy=t!("app-password-copy")
                    copied=t!("app-password-copied")
                    not_copied=t!("app-password-not-copied")
                />
                <Facts>
                    <Fact name=t!("app-password-user")>{t!("app-password-any-user")}</Fact>
                    <Fact name=t!("app-password-opens")>{hosts.join(", ")}</Fact>
                </Facts>
            </Card>
            <p class="next-step"><ButtonLink label=t!("app-password-saved") href=Page::SECURITY.path() /></p>
        </CardPage>
    }
}

/// Error messages for the app password form.
struct AppPasswordWording;

impl Wording for AppPasswordWording {
    fn bad_setting(&self, field: RequestField) -> Message {
        match field {
            RequestField::Host => message!("app-password-choose-applications"),
            RequestField::Lifetime => Message::title_only(t!("app-password-choose-duration")),
            _ => message!("refusal-bad-name"),
        }
    }

    fn too_many_credentials(&self) -> Message {
        message!("app-password-too-many")
    }
}
