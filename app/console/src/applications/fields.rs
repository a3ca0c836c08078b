//! The fields of the forms that add an application and change its settings.

use postern_admin::{AdminRefusal, ApplicationRefusal};
use postern_identity::applications::{ApplicationFields, InvalidField};
use postern_web::ui::prelude::*;

use crate::components::Checkbox;

/// Renders fields with the `saved` values or, after a refusal, as they were entered.
pub struct Fields<'a> {
    saved: &'a ApplicationFields,
    /// The refused form.
    entered: Option<&'a FlashMessage>,
    invalid: Option<InvalidField>,
}

impl<'a> Fields<'a> {
    pub fn new(saved: &'a ApplicationFields, flash: &'a FlashMessage) -> Self {
        let refusal = flash.refusal_as::<AdminRefusal>();
        let is_outdated = refusal == Some(AdminRefusal::Application(ApplicationRefusal::ChangedMeanwhile));
        let invalid = match refusal {
            Some(AdminRefusal::Application(ApplicationRefusal::Invalid(field))) => Some(field),
            Some(AdminRefusal::Application(ApplicationRefusal::NameTaken)) => Some(InvalidField::Name),
            Some(AdminRefusal::Application(ApplicationRefusal::InvalidHost { .. })) => Some(InvalidField::Hosts),
            Some(AdminRefusal::Application(ApplicationRefusal::RadiusClientTaken { .. })) => {
                Some(InvalidField::RadiusClients)
            }
            _ => None,
        };
        Self { saved, entered: (flash.echoed("name").is_some() && !is_outdated).then_some(flash), invalid }
    }

    pub fn value(&self, name: &str, saved: Option<&str>) -> String {
        self.entered.and_then(|flash| flash.echoed(name)).or(saved).unwrap_or_default().to_owned()
    }

    fn is_refused(&self, name: &str) -> bool {
        self.invalid.as_ref().is_some_and(|field| field.name() == name)
    }

    fn line(&self, name: &'static str, saved: Option<&str>, label: String, hint: String) -> AnyView {
        let value = self.value(name, saved);
        let refused = self.is_refused(name);
        let presence = if name == "name" { Presence::Required } else { Presence::Optional };
        view! { <TextField name label value hint refused presence maxlength=512 autocomplete="off" /> }.into_any()
    }

    fn list(&self, name: &'static str, saved: Option<&[String]>, label: String, hint: String) -> AnyView {
        let value = self.value(name, saved.map(|saved| saved.join("\n")).as_deref());
        let refused = self.is_refused(name);
        view! { <TextArea name label value hint refused rows=2 mono=true /> }.into_any()
    }

    pub fn name(&self) -> AnyView {
        self.line("name", self.saved.name.as_deref(), t!("console-name"), t!("console-app-name-hint"))
    }

    pub fn description(&self) -> AnyView {
        let saved = self.saved.description.as_deref();
        self.line("description", saved, optional(&t!("console-description")), t!("console-app-description", "hint"))
    }

    pub fn start_page(&self) -> AnyView {
        let saved = self.saved.url.as_deref();
        self.line("url", saved, optional(&t!("console-app-start-page")), t!("console-app-start-page", "hint"))
    }

    /// Takes the place of the start page for an application that uses RADIUS.
    pub fn instructions_link(&self) -> AnyView {
        let label = optional(&t!("console-radius-instructions"));
        self.line("url", self.saved.url.as_deref(), label, t!("console-radius-instructions", "hint"))
    }

    pub fn hosts(&self, hint: String) -> AnyView {
        self.list("hosts", self.saved.hosts.as_deref(), t!("console-app-hosts"), hint)
    }

    pub fn app_passwords(&self) -> AnyView {
        let name = "allow_app_passwords";
        let checked = !self.value(name, (self.saved.allow_app_passwords == Some(true)).then_some("yes")).is_empty();
        let label = t!("console-app-allow-app-passwords");
        let hint = t!("console-app-allow-app-passwords", "hint");
        view! { <Checkbox name label hint checked /> }.into_any()
    }

    pub fn redirect_uris(&self) -> AnyView {
        let saved = self.saved.redirect_uris.as_deref();
        let uris =
            self.list("redirect_uris", saved, t!("console-app-redirect-uris"), t!("console-app-redirect-uris", "hint"));
        let checked = !self.value("allow_http", self.saved.allow_http.filter(|it| *it).map(|_| "yes")).is_empty();
        let label = t!("console-app-allow-http");
        let hint = t!("console-app-allow-http", "hint");
        view! { {uris}<Checkbox name="allow_http" label hint checked /> }.into_any()
    }

    pub fn radius_clients(&self) -> AnyView {
        let saved = self.saved.radius_clients.as_deref();
        let clients =
            self.list("radius_clients", saved, t!("console-radius-clients"), t!("console-radius-clients", "hint"));
        let name = "allow_missing_message_authenticator";
        let is_excepted = self.saved.require_message_authenticator == Some(false);
        let checked = !self.value(name, is_excepted.then_some("yes")).is_empty();
        let label = t!("console-radius-exception");
        let hint = t!("console-radius-exception", "hint");
        view! { {clients}<Checkbox name label hint checked /> }.into_any()
    }

    pub fn post_logout_uris(&self) -> AnyView {
        let saved = self.saved.post_logout_redirect_uris.as_deref();
        let label = optional(&t!("console-app-post-logout-uris"));
        self.list("post_logout_redirect_uris", saved, label, t!("console-app-post-logout-uris", "hint"))
    }

    pub fn backchannel_uri(&self) -> AnyView {
        let saved = self.saved.backchannel_logout_uri.as_deref();
        let label = optional(&t!("console-app-backchannel-uri"));
        self.line("backchannel_logout_uri", saved, label, t!("console-app-backchannel-uri", "hint"))
    }
}

fn optional(label: &str) -> String {
    t!("console-app-optional", label = label)
}

/// Returns the value of a checkbox for the summary of a step-up, which leaves out an empty one.
pub fn yes_if_checked(checkbox: &Input) -> String {
    if checkbox.is_checked() { t!("console-settings-yes") } else { String::new() }
}

/// Returns the entries of a field that has one on each line.
pub fn entries(input: &Input) -> Vec<String> {
    input.text().split_whitespace().map(str::to_owned).collect()
}

/// Returns the entries of a field of hosts, with `https://host/` reduced to `host`. A port, a path or anything else in
/// a URL is kept, so that the entry is refused.
pub fn host_entries(input: &Input) -> Vec<String> {
    let host = |entry: &str| match entry.strip_prefix("https://") {
        Some(rest) => rest.strip_suffix('/').unwrap_or(rest).to_owned(),
        None => entry.to_owned(),
    };
    input.text().split_whitespace().map(host).collect()
}
