//! The pages of applications with fixture data.

use std::collections::BTreeMap;

use postern_admin::AccountPage;
use postern_applications::{AccessVerdict, ApplicationFields, RecipeChoice, RemoteUser, Source, Warning};
use postern_core::model::Role;
use postern_identity::people::AccountStatus;
use postern_management::recipes::Recipe;
use postern_management::{
    AdmittedPeople, AdmittedPerson, ApplicationCredentials, ApplicationProfile, ApplicationView, ConnectionKind,
    ConnectionSettings, LevelCoverage, PortalAddress, RadiusServer, RefusalView,
};
use postern_web::ui::samples::{Samples, at};

use super::access::{self, access_column};
use super::check::{self, Answer, Check};
use super::connection::{connection_tab, proxy_tab, recipe_tab};
use super::list::{self, ListQuery};
use super::page::{self, Tab};
use super::proxies::{Proxy, ProxyFile};
use super::recipe::AppliedRecipe;
use super::refusals::RefusedRequest;
use super::{choice, delete, icon, new, new_from_recipe, people, secrets, sent_groups, settings, tabs};
use crate::audit::sample_entries;
use crate::prelude::*;
use crate::sample_data::{Pages, ada, frame};

pub fn samples(samples: &mut Samples) {
    tab_samples(samples);
    access::samples(samples);

    let mut pages = Pages { samples, prefix: "admin-" };
    let all = ListQuery::default();
    pages.add("applications", paths::APPLICATIONS, &|frame| list::view(frame, &all, vec![forge(), wiki()]));
    pages.add("applications-none", paths::APPLICATIONS, &|frame| list::view(frame, &all, Vec::new()));

    let recipe = Recipe::find("nextcloud").expect("a recipe");
    pages.add("application-new", paths::NEW_APPLICATION, &|frame| choice::view(frame, std::slice::from_ref(recipe)));
    pages.add("application-new-recipe", paths::NEW_RECIPE_APPLICATION, &|frame| {
        new_from_recipe::view(frame, recipe, Vec::new())
    });
    pages.add("application-new-proxy", paths::NEW_PROXY_APPLICATION, &|frame| {
        new::proxy_view(frame, Vec::new(), &portal())
    });
    pages.add("application-new-openid", paths::NEW_OPENID_APPLICATION, &|frame| new::openid_view(frame, Vec::new()));
    pages.add("application-new-radius", paths::NEW_RADIUS_APPLICATION, &|frame| new::radius_view(frame, Vec::new()));

    pages.add("application-check", paths::CHECK_ACCESS, &|frame| check::view(frame, check()));
    pages.add("application-icon", paths::APPLICATION_ICON, &|frame| icon::view(frame, &forge(), true));
    pages.add("application-delete", paths::DELETE_APPLICATION, &|frame| delete::view(frame, &forge(), admitted()));

    pages.add("application-credentials", paths::NEW_OPENID_APPLICATION, &|frame| {
        let credentials = ApplicationCredentials {
            id: forge().id,
            issuer: Some(portal().issuer),
            client_id: forge().client_id,
            client_secret: Some("9f".repeat(32).into()),
            secret: None,
            warnings: Vec::new(),
            need_passkey: None,
            admin_group: None,
            setup: None,
        };
        secrets::credentials_view(frame, forge().name, credentials, None, &portal())
    });
    pages.add("application-radius-credentials", paths::NEW_RADIUS_APPLICATION, &|frame| {
        let credentials = ApplicationCredentials {
            id: bastion().id,
            issuer: None,
            client_id: None,
            client_secret: None,
            secret: Some("K7".repeat(16).into()),
            warnings: vec![Warning::RadiusOff],
            need_passkey: None,
            admin_group: None,
            setup: None,
        };
        secrets::credentials_view(frame, bastion().name, credentials, None, &portal())
    });
}

fn tab_samples(samples: &mut Samples) {
    let mut add = |name: &str, application, tab, content: &dyn Fn(&Frame, &ApplicationProfile) -> AnyView| {
        let frame = frame(paths::APPLICATION, Role::Administrator);
        let start_url = Some("https://app.example.org/".to_owned());
        let coverage = LevelCoverage { active: 1, by_level: [1, 1, 0], ..LevelCoverage::default() };
        let profile = ApplicationProfile { application, refusals: Vec::new(), start_url, coverage };
        samples
            .add(format!("admin-{name}"), frame.page, || page::view(&frame, &profile, tab, content(&frame, &profile)));
    };
    let overview = |frame: &Frame, profile: &ApplicationProfile| {
        let main = access_column(frame, profile, Vec::new());
        tabs::overview_tab(frame, profile, main, &portal(), refusals())
    };
    let connection = |frame: &Frame, profile: &ApplicationProfile| {
        connection_tab(frame, profile, &portal(), Proxy::Nginx, groups(frame, profile))
    };
    let settings = |frame: &Frame, profile: &ApplicationProfile| settings::settings_tab(frame, &profile.application);

    add("application", forge(), Tab::Overview, &overview);
    add("application-behind-proxy", wiki(), Tab::Overview, &overview);
    add("application-radius", bastion(), Tab::Overview, &|frame, it| {
        let main = access_column(frame, it, Vec::new());
        tabs::overview_tab(frame, it, main, &portal(), radius_refusals())
    });
    add("application-radius-connection", bastion(), Tab::Connection, &connection);
    add("application-radius-settings", bastion(), Tab::Settings, &settings);

    add("application-people", forge(), Tab::People, &|frame, it| {
        people::people_tab(frame, &it.application, "", admitted())
    });
    add("application-connection", forge(), Tab::Connection, &connection);
    add("application-recipe", nextcloud(), Tab::Connection, &|frame, it| {
        let secret = "9f".repeat(32).into();
        let recipe = AppliedRecipe::find(it, &portal(), Some(&secret)).expect("a recipe");
        recipe_tab(frame, &recipe, &portal().issuer, &[])
    });
    add("application-proxy-files", wiki(), Tab::Connection, &|frame, it| {
        let files = vec![ProxyFile::new("/etc/caddy/Caddyfile", "# The block")];
        proxy_tab(frame, it, &portal(), Proxy::Caddy, files, groups(frame, it))
    });
    add("application-proxy-not-ready", wiki(), Tab::Connection, &|frame, it| {
        let address = PortalAddress::Https { host: "mfa.example.org".into(), port: 443 };
        let settings = ConnectionSettings { address, ..portal() };
        connection_tab(frame, it, &settings, Proxy::Traefik, groups(frame, it))
    });

    add("application-activity", forge(), Tab::Activity, &|frame, it| {
        tabs::activity_tab(frame, &it.application.id, Some(sample_entries()), refusals())
    });
    add("application-settings", forge(), Tab::Settings, &settings);
    add("application-read-only", wiki(), Tab::Settings, &settings);
}

fn groups(frame: &Frame, profile: &ApplicationProfile) -> AnyView {
    let options = sent_groups::PanelOptions { administrator_name: Some("admin"), shows_secret: false };
    sent_groups::groups_panel(frame, &profile.application, &["it".into(), "staff".into()], options)
}

fn portal() -> ConnectionSettings {
    ConnectionSettings {
        name: "Alder & Finch".into(),
        issuer: "https://mfa.example.org".into(),
        address: PortalAddress::Http(([127, 0, 0, 1], 3000).into()),
        remote_user: RemoteUser::Id,
        radius: RadiusServer { host: "mfa.example.org".into(), port: 1812 },
    }
}

fn forge() -> ApplicationView {
    ApplicationView {
        id: "3f".repeat(16),
        name: "Forge".into(),
        client_id: Some("3f".repeat(16)),
        connection: ConnectionKind::OpenId,
        source: Source::Store,
        level: 2,
        last_request_at: Some(at().rfc3339()),
        warnings: vec![Warning::AdmitsStrangers, Warning::PreviousSecret],
        settings: ApplicationFields {
            name: Some("Forge".into()),
            who: Some(vec!["everyone".into()]),
            level: Some(2),
            send_groups: Some(vec!["it=admin".into()]),
            public: Some(false),
            redirect_uris: Some(vec!["https://forge.example.org/callback".into()]),
            allowed_scopes: Some(["profile", "email", "groups"].map(Into::into).into()),
            ..ApplicationFields::default()
        },
        addresses: BTreeMap::new(),
    }
}

fn nextcloud() -> ApplicationView {
    ApplicationView {
        name: "Nextcloud".into(),
        warnings: Vec::new(),
        settings: ApplicationFields {
            recipe: Some(RecipeChoice::new("nextcloud".into(), Some("https://cloud.example.org".into()))),
            redirect_uris: Some(vec!["https://cloud.example.org/apps/user_oidc/code".into()]),
            ..forge().settings
        },
        ..forge()
    }
}

fn wiki() -> ApplicationView {
    ApplicationView {
        id: "wiki.example.org".into(),
        name: "wiki.example.org".into(),
        client_id: None,
        connection: ConnectionKind::ReverseProxy,
        source: Source::RulesFile,
        last_request_at: None,
        warnings: Vec::new(),
        settings: ApplicationFields {
            who: Some(vec!["group:staff".into()]),
            level: Some(2),
            send_groups: Some(vec!["*=reader".into()]),
            hosts: Some(vec!["wiki.example.org".into()]),
            ..ApplicationFields::default()
        },
        ..forge()
    }
}

fn bastion() -> ApplicationView {
    ApplicationView {
        name: "Bastion".into(),
        client_id: None,
        connection: ConnectionKind::Radius,
        warnings: vec![Warning::MessageAuthenticatorNotRequired],
        settings: ApplicationFields {
            name: Some("Bastion".into()),
            who: Some(vec!["everyone".into()]),
            level: Some(2),
            radius_clients: Some(vec!["192.0.2.7/32".into(), "2001:db8::/64".into()]),
            require_message_authenticator: Some(false),
            ..ApplicationFields::default()
        },
        ..forge()
    }
}

fn admitted() -> AdmittedPeople {
    let verdict = AccessVerdict::LevelTooLow { level: 2, reachable: 1 };
    let ada = AdmittedPerson {
        person: ada(),
        address: "ada@example.org".into(),
        status: AccountStatus::Active,
        has_waiting_passkey: false,
        level: 1,
        verdict,
    };
    AdmittedPeople { items: vec![ada], next: Some("cursor".into()), total: 51, offset: 0 }
}

fn refusals() -> Vec<RefusedRequest> {
    let request = RefusalView {
        at: at().rfc3339(),
        account: None,
        error: "invalid_request".into(),
        description: "redirect_uri is not registered for this application".into(),
        level: None,
        value: Some("https://forge.example.org/".into()),
    };
    let of_ada = RefusalView { error: "level_too_low".into(), level: Some(3), value: None, ..request.clone() };
    vec![RefusedRequest { request: of_ada, person: Some(ada()) }, RefusedRequest { request, person: None }]
}

fn radius_refusals() -> Vec<RefusedRequest> {
    let request = RefusalView {
        at: at().rfc3339(),
        account: None,
        error: "wrong_secret".into(),
        description: String::new(),
        level: None,
        value: Some("192.0.2.7".into()),
    };
    let of_ada = RefusalView { error: "replayed_code".into(), value: None, ..request.clone() };
    vec![RefusedRequest { request: of_ada, person: Some(ada()) }, RefusedRequest { request, person: None }]
}

fn check() -> Check {
    let id = ada().id.to_string();
    let name = ada().name().to_owned();
    let claims = [("name".into(), name.as_str().into())].into_iter().collect();
    let answer = Answer {
        id,
        name,
        is_invited: false,
        has_waiting_passkey: false,
        verdict: AccessVerdict::Allowed { level: 2 },
        claims,
    };
    Check {
        application: forge(),
        search: "Ada".into(),
        people: AccountPage::default(),
        url: None,
        answer: Some(answer),
    }
}
