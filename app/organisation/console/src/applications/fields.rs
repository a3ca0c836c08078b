//! The fields of the forms that add an application and change its settings.

use std::collections::BTreeSet;

use postern_applications::{Algorithm, ApplicationFields, CustomClaim, MAX_ENTRIES, MAX_URI_LEN, RemoteUser, Scope};
use postern_web::ui::prelude::*;
use strum::IntoEnumIterator as _;

use super::baseline::Baseline;
use crate::components::{Checkbox, CheckboxChip, Fieldset, Select, after_last_use, hint_line, remote_user_label};

/// The lifetimes of refresh tokens that the form offers, in hours. It also offers the saved value.
const REFRESH_LIFETIME_HOURS: [u64; 8] = [1, 8, 24, 7 * 24, 30 * 24, 90 * 24, 180 * 24, 365 * 24];

/// The maximum length of a list field, in characters. It fits the largest allowed number of URIs, each on its own line.
const MAX_LIST_CHARS: usize = MAX_ENTRIES * (MAX_URI_LEN + 1);

/// The maximum length of the custom claims, in characters. Each row has room for its group too.
const MAX_CLAIMS_CHARS: usize = CustomClaim::MAX_ROWS * (CustomClaim::MAX_ROW_BYTES + 100);

/// Renders the fields that the forms for adding and changing an application share.
pub struct Fields<'a> {
    /// The path of the form.
    form: &'static str,
    saved: &'a ApplicationFields,
    /// What a refused form showed when it was opened.
    baseline: Option<Baseline>,
}

impl<'a> Fields<'a> {
    pub const fn new(form: &'static str, saved: &'a ApplicationFields) -> Self {
        Self { form, saved, baseline: None }
    }

    /// Sets the values that the form showed when it was opened. With this baseline, the fields combine the admin's
    /// edits with any changes that somebody else has saved since.
    pub fn with_baseline(self, baseline: Option<Baseline>) -> Self {
        Self { baseline, ..self }
    }

    /// Returns the field `name`. If the admin did not change it, it shows what is saved now.
    fn field(&self, name: &'static str) -> FormField {
        let field = FormField::new(self.form, name);
        let entered = words(field.submitted().iter().flatten().map(String::as_str));
        field.only_if(self.baseline.as_ref().is_none_or(|baseline| !baseline.contains(name, &entered)))
    }

    /// Returns a list field and its entries. If both the admin and somebody else have changed the list, the additions
    /// and removals of both are applied.
    fn entries(&self, name: &'static str, saved: Option<&[String]>) -> (FormField, Vec<String>) {
        let saved = saved.unwrap_or_default();
        let field = self.field(name);
        match (field.submitted(), &self.baseline) {
            (Some(entered), Some(baseline)) if !baseline.contains(name, &saved) => {
                (name.into(), baseline.merge_list(name, &words(entered.iter().map(String::as_str)), saved))
            }
            _ => (field, saved.to_vec()),
        }
    }

    fn line(&self, name: &'static str, saved: Option<&str>, label: String, hint: String) -> AnyView {
        let field = self.field(name);
        let value = saved.unwrap_or_default();
        let presence = if name == "name" { Presence::Required } else { Presence::Optional };
        view! { <TextField field label value hint presence maxlength=MAX_URI_LEN autocomplete="off" /> }.into_any()
    }

    fn list(&self, name: &'static str, saved: Option<&[String]>, label: String, hint: String) -> AnyView {
        let (field, entries) = self.entries(name, saved);
        let value = entries.join("\n");
        view! { <TextArea field label value hint rows=2 maxlength=MAX_LIST_CHARS mono=true /> }.into_any()
    }

    fn checkbox(&self, name: &'static str, checked: bool, label: String, hint: String) -> AnyView {
        view! { <Checkbox field=self.field(name) label hint checked /> }.into_any()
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

    /// Renders the field for a link to instructions, which a RADIUS application has instead of a start page.
    pub fn instructions_link(&self) -> AnyView {
        let label = optional(&t!("console-radius-instructions"));
        self.line("url", self.saved.url.as_deref(), label, t!("console-radius-instructions", "hint"))
    }

    /// Renders the field for the address of the site at which a shared account is.
    pub fn site(&self) -> AnyView {
        let (field, value) = (self.field("url"), self.saved.url.as_deref().unwrap_or_default());
        let (label, hint) = (optional(&t!("console-app-start-page")), t!("console-shared-account", "site"));
        let presence = Presence::Optional;
        view! { <TextField field label value hint presence kind="url" maxlength=MAX_URI_LEN autocomplete="off" /> }
            .into_any()
    }

    /// Renders the field for the secret of a shared account. It is always empty, and optional once a secret is saved.
    pub fn totp_secret(&self) -> AnyView {
        let (label, hint, presence) = match self.saved.name {
            None => (t!("console-totp-secret"), t!("console-totp-secret", "hint"), Presence::Required),
            Some(_) => (
                optional(&t!("console-totp-secret", "new")),
                t!("console-totp-secret", "change-hint"),
                Presence::Optional,
            ),
        };
        let field = self.field("totp_secret");
        view! { <TextField field label hint presence maxlength=2048 kind="password" autocomplete="off" /> }.into_any()
    }

    pub fn hosts(&self, hint: String) -> AnyView {
        self.list("hosts", self.saved.hosts.as_deref(), t!("console-app-hosts"), hint)
    }

    pub fn app_passwords(&self) -> AnyView {
        let saved = self.saved.allow_app_passwords == Some(true);
        let label = t!("console-app-allow-app-passwords");
        self.checkbox("allow_app_passwords", saved, label, t!("console-app-allow-app-passwords", "hint"))
    }

    pub fn remote_user(&self) -> AnyView {
        let field = self.field("remote_user");
        let mut options = vec![(String::new(), t!("console-app-remote-user", "default"))];
        options.extend(RemoteUser::iter().map(|it| (it.name().to_owned(), remote_user_label(it))));
        let chosen = self.saved.remote_user.clone().unwrap_or_default();
        view! {
            <div class="field">
                <Select field label=t!("console-app-remote-user") options chosen />
                {hint_line(t!("console-app-remote-user", "hint"))}
            </div>
        }
        .into_any()
    }

    pub fn redirect_uris(&self) -> AnyView {
        let saved = self.saved.redirect_uris.as_deref();
        let hint = if self.saved.recipe.as_ref().is_some_and(|recipe| recipe.url.is_some()) {
            t!("console-app-redirect-uris", "recipe-hint")
        } else if saved.is_some() {
            t!("console-app-redirect-uris", "change-hint")
        } else {
            t!("console-app-redirect-uris", "hint")
        };
        let uris = self.list("redirect_uris", saved, t!("console-app-redirect-uris"), hint);
        (uris, self.allow_http()).into_any()
    }

    pub fn allow_http(&self) -> AnyView {
        let saved = self.saved.allow_http == Some(true);
        self.checkbox("allow_http", saved, t!("console-app-allow-http"), t!("console-app-allow-http", "hint"))
    }

    pub fn radius_clients(&self) -> AnyView {
        let saved = self.saved.radius_clients.as_deref();
        let clients =
            self.list("radius_clients", saved, t!("console-radius-clients"), t!("console-radius-clients", "hint"));
        let name = "allow_missing_message_authenticator";
        let is_excepted = self.saved.require_message_authenticator == Some(false);
        let hint = t!("console-radius-exception", "hint");
        (clients, self.checkbox(name, is_excepted, t!("console-radius-exception"), hint)).into_any()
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

    /// Renders the two logout fields, collapsed if both are empty.
    pub fn collapsed_logout_uris(&self) -> AnyView {
        let names = ["post_logout_redirect_uris", "backchannel_logout_uri"];
        let open = names.into_iter().any(|name| !self.field(name).value_or("").is_empty());
        let fields = vec![self.post_logout_uris(), self.backchannel_uri()];
        view! { <Disclosure summary=optional(&t!("console-app-logout")) open>{fields}</Disclosure> }.into_any()
    }

    pub fn allowed_scopes(&self) -> AnyView {
        let legend = t!("console-app-scopes", "allowed");
        self.scopes(
            "allowed_scope",
            self.saved.allowed_scopes.as_deref(),
            legend,
            t!("console-app-scopes", "allowed-hint"),
        )
    }

    pub fn granted_scopes(&self) -> AnyView {
        let legend = t!("console-app-scopes", "granted");
        self.scopes("scope", self.saved.scopes.as_deref(), legend, t!("console-app-scopes", "hint"))
    }

    fn scopes(&self, name: &'static str, saved: Option<&[String]>, legend: String, hint: String) -> AnyView {
        let (field, chosen) = self.entries(name, saved);
        let chip = |scope: Scope| {
            let checked = chosen.iter().any(|it| it == scope.name());
            view! { <CheckboxChip field value=scope.name() label=scope.name() checked /> }.into_any()
        };
        let chips: Vec<_> = Scope::optional().into_iter().map(chip).collect();

        view! { <Fieldset legend hint>{chips}</Fieldset> }.into_any()
    }

    pub fn claims(&self) -> AnyView {
        let field = self.field("claims");
        let value = self.saved.claims.as_deref().unwrap_or_default().join("\n");
        let rows = u8::try_from(value.lines().count() + 2).unwrap_or(u8::MAX);
        let (label, hint) = (optional(&t!("console-app-custom-claims")), t!("console-app-custom-claims", "hint"));
        view! { <TextArea field label value hint rows maxlength=MAX_CLAIMS_CHARS mono=true /> }.into_any()
    }

    pub fn refresh_lifetime(&self) -> AnyView {
        let field = self.field("refresh_lifetime");
        let saved = self.saved.refresh_lifetime;
        let lifetimes: BTreeSet<u64> = REFRESH_LIFETIME_HOURS.iter().map(|hours| hours * 3600).chain(saved).collect();
        let options: Vec<_> = lifetimes.into_iter().map(|secs| (secs.to_string(), after_last_use(secs))).collect();
        let chosen = saved.map_or_default(|secs| secs.to_string());
        view! { <Select field label=t!("console-app-refresh-lifetime") options chosen /> }.into_any()
    }

    pub fn algorithm(&self) -> AnyView {
        let field = self.field("algorithm");
        let options: Vec<_> = Algorithm::iter().map(|it| (it.name().to_owned(), it.name().to_owned())).collect();
        let chosen = self.saved.algorithm.clone().unwrap_or_default();
        view! { <Select field label=t!("console-app-algorithm") options chosen /> }.into_any()
    }
}

fn optional(label: &str) -> String {
    t!("console-app-optional", label = label)
}

/// Splits the values of a field at white space.
pub fn words<'a>(texts: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    texts.into_iter().flat_map(str::split_whitespace).map(str::to_owned).collect()
}

/// Returns the entries of a text area that has one entry per line.
pub fn entries(input: &Text) -> Vec<String> {
    words([input.text()])
}

/// Returns the entries of a hosts field, shortening `https://host/` to `host`. Any other part of a URL, such as a port
/// or a path, is kept, so that validation refuses the entry.
pub fn host_entries(input: &Text) -> Vec<String> {
    let host = |entry: String| match entry.strip_prefix("https://") {
        Some(rest) => rest.strip_suffix('/').unwrap_or(rest).to_owned(),
        None => entry,
    };
    entries(input).into_iter().map(host).collect()
}
