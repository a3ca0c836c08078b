//! Connects single sign-on, the directory, the console and the demo's sample company to the server.

use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::Result;
use axum::Router;
use postern_admin::status_api::Process;
use postern_app::Services;
use postern_cli::{OrganisationServices, launch};
use postern_config::Config;
use postern_edge::network::Proxies;
use postern_listener::bind_error;
use postern_organisation::ldap::{LdapReader, ReadLimits};
use postern_organisation::radius;
use postern_organisation::tasks::{applications, directory, logout};
use postern_sample_company::CompanyPages;
use postern_sso::forward_auth::api::ForwardAuthState;
use postern_sso::radius::REQUESTS_METRIC;
use postern_sso::{forward_auth, icons, oidc};
use postern_store::OpenStore;
use postern_tasks::Tasks;
use postern_web::api::ApiRouter;
use postern_web::ui::{Site, SiteOrganisation};

/// The addresses of the additional listeners that an organisation can have. At present that is only RADIUS.
#[derive(Clone, Copy, Debug, Default)]
pub struct Listeners {
    pub radius: Option<SocketAddr>,
}

/// Passes the applications and the directory settings from the configuration to the services.
pub(crate) fn configure(config: &Config, services: &Services) {
    services.applications.declare(config.organisation.declarations());
    if let Some(ldap) = &config.organisation.ldap {
        let reader = LdapReader::new(ldap.clone(), ReadLimits::default());
        services.organisation.directory.connect(Arc::new(reader), ldap.directory());
    }
}

/// Applies the forward auth rules and the `[[apps]]` of a reloaded configuration.
pub(crate) async fn reload(config: &Config, services: &Services) -> Result<()> {
    services.applications.reload(config.organisation.declarations()).await?;
    applications::log_mistakes(&services.applications, &services.backend.settings);
    Ok(())
}

/// Adds the background tasks, and binds the RADIUS socket if one is configured.
pub(crate) async fn start_tasks(
    config: &Config,
    services: &Services,
    store: &OpenStore,
    tasks: &mut Tasks,
) -> Result<Listeners> {
    let organisation = &services.organisation;
    applications::report_start(&services.applications, &services.backend.settings).await;
    applications::schedule(tasks, services.monitor.clone());
    // A copy must not sign people out of the real applications.
    if !config.is_copy {
        logout::schedule(tasks, organisation.oidc.clone());
    }

    if organisation.directory.settings().is_some() {
        directory::schedule(tasks, organisation.management.directory());
    }
    if config.metrics_address.is_some() {
        metrics::describe_counter!(REQUESTS_METRIC, "RADIUS datagrams, by result");
        tasks.add(directory::update_metrics(organisation.directory.clone()));
    }

    let Some(address) = config.organisation.radius_address else { return Ok(Listeners::default()) };
    let socket = radius::Socket::bind(address).await.map_err(|error| bind_error("radius.address", address, &error))?;
    let listeners = Listeners { radius: Some(socket.local_addr()?) };
    let (service, store) = (organisation.radius.clone(), store.clone());
    let respond = move |source, datagram: Vec<u8>| {
        let (service, store) = (service.clone(), store.clone());
        // A closed portal leaves requests unanswered, as it does while its store is unavailable.
        async move { store.unless_closed(service.respond(source, &datagram)).await.flatten() }
    };
    tasks.add_graceful(|shutdown| radius::serve(socket, radius::REJECT_DELAY, respond, shutdown));
    Ok(listeners)
}

/// Returns the function that wakes the delivery of back-channel logouts.
pub(crate) fn on_logout_due(services: &Services) -> Box<dyn Fn() + Send + Sync> {
    let logouts = services.organisation.oidc.logouts.clone();
    Box::new(move || logouts.wake())
}

/// Logs what the operator should know once the portal has started.
pub(crate) async fn announce(config: &Config, services: &Services, listeners: Listeners) {
    // Log the command rather than the set-up link itself, because people who can read the log are not necessarily
    // allowed to administer the portal.
    if !config.is_demo() && matches!(services.organisation.setup.has_administrator().await, Ok(false)) {
        tracing::info!("there is no administrator yet: run `{}` to create one", launch::command("setup-link"));
    }
    if let Some(address) = listeners.radius {
        tracing::info!(%address, "radius listening");
    }
}

/// Returns what the organisation's commands use.
pub(crate) fn command_services(services: &Services) -> OrganisationServices {
    let organisation = &services.organisation;
    OrganisationServices { management: organisation.management.clone(), setup: organisation.setup.clone() }
}

/// Returns the information about applications that is available to every page.
#[expect(clippy::unnecessary_wraps, reason = "the stand-in returns `None`")]
pub(crate) fn site(services: &Services) -> Option<SiteOrganisation> {
    Some(postern_sso::site_organisation(&services.applications))
}

/// Returns the pages and forms of single sign-on, the console and the set-up.
pub(crate) fn pages(services: &Services, process: &Arc<dyn Process>) -> Router {
    let organisation = &services.organisation;
    Router::new()
        .merge(forward_auth::pages(organisation.forward_auth.clone()))
        .merge(oidc::pages(organisation.oidc.clone()))
        .merge(postern_sso::radius::pages(organisation.radius.clone(), services.accounts.clone()))
        .merge(postern_sso::shared_account::pages(
            services.identity.clone(),
            services.applications.clone(),
            services.monitor.clone(),
        ))
        .merge(postern_console::pages(&organisation.management, services.passkeys.clone(), Arc::clone(process)))
        .merge(postern_setup::pages(organisation.setup.clone(), Arc::clone(process)))
}

/// Returns the routes of forward auth, OpenID Connect, the applications' icons and the admin API.
pub(crate) fn api(services: &Services, process: &Arc<dyn Process>, site: &Site, proxies: &Proxies) -> ApiRouter<Site> {
    let organisation = &services.organisation;
    let forward_auth = ForwardAuthState {
        forward_auth: organisation.forward_auth.clone(),
        site: site.clone(),
        proxies: Box::new(proxies.clone()),
    };

    forward_auth::api::routes()
        .with_state(Arc::new(forward_auth))
        .merge(oidc::api_routes(organisation.oidc.clone()))
        .merge(icons::routes(services.applications.clone(), site.clone()))
        .merge(postern_management::routes(&organisation.management, Arc::clone(process)))
}

/// Builds a demo's router from the portal's `pages`, the walkthrough's `steps` and the pages of the sample company.
pub(crate) fn with_sample_company(pages: Router, steps: Router, services: &Services) -> Router {
    let company = CompanyPages {
        company: services.organisation.sample_company.clone(),
        sessions: services.identity.sessions.clone(),
        provider: services.organisation.oidc.clone(),
        authenticator: services.demo.authenticator.clone(),
    };
    postern_sample_company::attach(company, pages, steps)
}
