//! The page that creates an app password, and the only page that shows it.

use leptos::prelude::*;

use crate::i18n::Message;
use crate::pages::parts::{
    ButtonLink, Card, CopyBox, Fact, Facts, Heading, Kind, Note, NoteView, Plain, PostForm, Submit, TextField,
};
use crate::web::refusals::Wording;
use postern_core::model::Secret;

/// The scripts of `public/` that the form loads.
pub const SCRIPTS: &[&str] = &[];

/// The scripts of `public/` that the page with the app password loads.
pub const CREATED_SCRIPTS: &[&str] = &["copy.js"];

#[derive(Clone, Debug)]
pub struct NewAppPasswordView {
    pub note: Option<NoteView>,
    /// The target of the form. Fields: `name`, `host` for each chosen host, `protected`, `lasts`.
    pub action: &'static str,
    /// The text that was typed.
    pub name: String,
    /// Whether the name was refused.
    pub is_bad_name: bool,
    /// The hosts on offer, and whether they are chosen.
    pub hosts: Vec<(String, bool)>,
    /// Whether areas are included that need more than the rest; `None` if there are none.
    pub protected: Option<bool>,
    /// The values on offer for `lasts`, in the order of their words, and the chosen one.
    pub durations: [&'static str; 4],
    pub lasts: String,
    pub back: &'static str,
}

pub fn new_app_password(page: NewAppPasswordView) -> impl IntoView {
    let NewAppPasswordView { note, action, name, is_bad_name, hosts, protected, durations, lasts, back } = page;
    let note = note.or_else(|| hosts.is_empty().then(|| NoteView::info(message!("app-password-no-application"))));
    let form = (!hosts.is_empty()).then(|| {
        view! {
            <Card>
                <PostForm once=true action=action class="stack">
                    <TextField
                        label=t!("app-password-name")
                        name="name"
                        value=name
                        autocomplete="off"
                        maxlength=40
                        hint=t!("app-password-name-hint")
                        refused=is_bad_name
                        autofocus=is_bad_name
                    />
                    {applications(hosts, protected)}
                    {duration(durations, &lasts)}
                    <div class="actions">
                        <Submit label=t!("app-password-create") />
                        <ButtonLink label=t!("app-password-back") href=back kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        }
    });
    let way_back = form.is_none().then(|| view! { <p><a href=back>{t!("app-password-back")}</a></p> });
    view! {
        <Plain class="act">
            <Heading title=t!("app-password-heading") lede=t!("app-password-intro") />
            {note.map(|note| view! { <Note note=note /> })}
            {form}
            {way_back}
        </Plain>
    }
}

fn applications(hosts: Vec<(String, bool)>, protected: Option<bool>) -> AnyView {
    let host = |(host, is_chosen): (String, bool)| {
        view! {
            <label class="tick">
                <input type="checkbox" name="host" value=host.clone() checked=is_chosen />
                <span class="tick-words">{host}</span>
            </label>
        }
    };
    let protected = protected.map(|is_chosen| {
        view! {
            <label class="tick">
                <input type="checkbox" name="protected" value="1" checked=is_chosen />
                <span class="tick-words">
                    <span class="tick-name">{t!("app-password-protected")}</span>
                    <span class="quiet small">{t!("app-password-protected-hint")}</span>
                </span>
            </label>
        }
    });
    view! {
        <fieldset class="ticks">
            <legend>{t!("app-password-applications")}</legend>
            {hosts.into_iter().map(host).collect_view()}
            {protected}
        </fieldset>
    }
    .into_any()
}

fn duration(values: [&'static str; 4], chosen: &str) -> AnyView {
    let choice = |(value, label): (&'static str, String)| {
        view! {
            <label class="choice">
                <input type="radio" name="lasts" value=value checked=value == chosen />
                <span>{label}</span>
            </label>
        }
    };
    view! {
        <fieldset>
            <legend>{t!("app-password-duration")}</legend>
            <div class="choices">{values.into_iter().zip([t!("app-password-duration-30-days"), t!("app-password-duration-90-days"), t!("app-password-duration-1-year"), t!("app-password-duration-unlimited")]).map(choice).collect_view()}</div>
        </fieldset>
    }
    .into_any()
}

#[derive(Clone, Debug)]
pub struct CreatedView {
    pub name: String,
    pub hosts: Vec<String>,
    pub password: Secret<String>,
    pub account: &'static str,
}

pub fn created(page: CreatedView) -> impl IntoView {
    let CreatedView { name, hosts, password, account } = page;
    view! {
        <Plain class="act">
            <Heading title=t!("app-password-created-heading", name = &name) lede=t!("app-password-created-intro") />
            <Note note=NoteView::wait(message!("app-password-shown-once")) />
            <Card class="secret-sheet">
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
            <p class="next-step"><ButtonLink label=t!("app-password-saved") href=account /></p>
        </Plain>
    }
}

/// The messages for a refused app password.
pub struct AppPasswordWording;

impl Wording for AppPasswordWording {
    fn bad_setting(&self, member: &str) -> Message {
        match member {
            "host" => message!("app-password-choose-applications"),
            "lasts" => message!("app-password-choose-duration"),
            _ => message!("refusal-bad-name"),
        }
    }
}
