//! The header and the tabs of an application's page.

use postern_applications::{Source, Warning};
use postern_management::{ApplicationProfile, ApplicationView, ConnectionKind};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr};

use super::previous_secret;
use crate::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Tab {
    #[strum(serialize = "")]
    Overview,
    People,
    Connection,
    Activity,
    /// This tab has a URL path of its own, because opening it can require the admin to verify again (a step-up).
    Settings,
}

impl Tab {
    /// Returns the value of the parameter `tab`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub fn from_name(name: &str) -> Self {
        Self::iter().find(|tab| tab.name() == name).unwrap_or(Self::Overview)
    }

    pub fn url(self, id: &str) -> String {
        self.url_with(id, &[])
    }

    pub fn url_with(self, id: &str, parameters: &[(&str, &str)]) -> String {
        match self {
            Self::Settings => url(paths::APPLICATION_SETTINGS, &[&[("id", id)], parameters].concat()),
            _ => url(paths::APPLICATION, &[&[("id", id), ("tab", self.name())], parameters].concat()),
        }
    }

    fn label(self) -> String {
        match self {
            Self::Overview => t!("console-overview"),
            Self::People => t!("console-people"),
            Self::Connection => t!("console-app-connection"),
            Self::Activity => t!("console-activity"),
            Self::Settings => t!("console-settings"),
        }
    }
}

pub fn can_change(frame: &Frame, application: &ApplicationView) -> bool {
    frame.has(ManageApplications) && application.source == Source::Store
}

/// Returns the button that replaces the secret, if the admin can do that now.
pub fn replace_secret_button(frame: &Frame, application: &ApplicationView) -> Option<AnyView> {
    let can_replace = application.settings.public != Some(true)
        && can_change(frame, application)
        && !application.warnings.iter().any(Warning::is_previous_secret);
    let hidden = vec![("id".into(), application.id.clone())];
    let label = t!("console-app-replace-secret");
    can_replace.then(|| view! { <ButtonForm action=paths::REPLACE_SECRET hidden label kind=Kind::Quiet /> }.into_any())
}

/// Returns the breadcrumb for a subpage of an application's page.
pub fn parents(application: &ApplicationView) -> Vec<NavLink> {
    vec![NavLink::new(&application.name, application_url(&application.id))]
}

pub fn kind_name(kind: ConnectionKind) -> String {
    match kind {
        ConnectionKind::OpenId => t!("console-app-openid"),
        ConnectionKind::ReverseProxy => t!("console-app-proxy"),
        ConnectionKind::Radius => t!("console-radius"),
        ConnectionKind::SharedAccount => t!("console-shared-account"),
    }
}

/// Names the file in which an application is defined. Returns `None` for an application in the store.
pub fn source_name(source: Source) -> Option<String> {
    match source {
        Source::Store => None,
        Source::ConfigFile => Some(t!("console-app-source", "config-file")),
        Source::RulesFile => Some(t!("console-app-source", "rules-file")),
    }
}

/// Returns a short address by which to recognise an application: its first RADIUS source address, its first host, or
/// the host of its first redirect URI or of its site. A redirect URI without a host is returned whole.
pub fn address(application: &ApplicationView) -> String {
    let settings = &application.settings;
    if let Some(client) = settings.radius_clients.iter().flatten().next() {
        return client.clone();
    }
    let first = settings
        .hosts
        .iter()
        .chain(&settings.redirect_uris)
        .flatten()
        .chain(&settings.url)
        .next()
        .cloned()
        .unwrap_or_default();
    ::url::Url::parse(&first).ok().and_then(|uri| uri.host_str().map(str::to_owned)).unwrap_or(first)
}

/// Renders the header and the tabs around the `content` of a tab.
pub fn view(frame: &Frame, profile: &ApplicationProfile, current: Tab, content: AnyView) -> AnyView {
    let application = &profile.application;
    let tab = |tab: Tab| {
        let choice = NavLink::new(tab.label(), tab.url(&application.id)).current(tab == current);
        if tab == Tab::People { choice.count(profile.coverage.total()) } else { choice }
    };
    let tabs: Vec<NavLink> = Tab::iter().map(tab).collect();
    let title = application.name.clone();
    let emblem = emblem(frame, application);
    let badges = [kind_name(application.connection)].into_iter().chain(source_name(application.source));
    let badge = badges.map(|text| view! { <Badge text /> }).collect_view().into_any();
    let lede = lede(frame, application);
    let actions = actions(frame, profile);
    let frame = frame.clone();
    view! { <ConsolePage frame title emblem badge lede actions tabs>{content}</ConsolePage> }.into_any()
}

/// Renders the application's icon. For an admin who may change the icon, it links to the page that does so.
fn emblem(frame: &Frame, application: &ApplicationView) -> AnyView {
    let icon = view! { <ApplicationIcon name=application.name.clone() /> }.into_any();
    if !can_change(frame, application) {
        return icon;
    }

    let href = id_url(paths::APPLICATION_ICON, &application.id);
    view! {
        <a class="change-icon" href=href aria-label=t!("console-app-icon") title=t!("console-app-icon")>
            {icon}
            <Icon name=IconName::Upload />
        </a>
    }
    .into_any()
}

fn lede(frame: &Frame, application: &ApplicationView) -> AnyView {
    let last_request = match &application.last_request_at {
        Some(at) => embed(&t!("console-app-last-request", "at", time = SLOT), time_or_never(Some(*at), frame.now)),
        None => t!("console-app-no-request").into_any(),
    };
    let address = Some(address(application)).filter(|it| !it.is_empty()).map(|it| view! { <bdi>{it}</bdi>" · " });
    view! { {address}{last_request} }.into_any()
}

fn actions(frame: &Frame, profile: &ApplicationProfile) -> AnyView {
    let id = [("id", profile.application.id.as_str())];
    let check = url(paths::CHECK_ACCESS, &id);
    let open = profile.start_url.clone().map(|href| {
        view! {
            <a class=Kind::Outlined.class() href=href>{t!("console-app-open")}<Icon name=IconName::ArrowUpRight /></a>
        }
    });

    let more = can_change(frame, &profile.application).then(|| {
        let links = vec![
            NavLink::new(t!("console-app-edit"), url(paths::APPLICATION_SETTINGS, &id)),
            NavLink::new(t!("console-app-icon"), url(paths::APPLICATION_ICON, &id)),
            NavLink::new(t!("console-app-delete"), url(paths::DELETE_APPLICATION, &id)),
        ];
        view! { <Menu id="more" label=t!("console-more") links /> }
    });

    view! { <ButtonLink label=t!("console-app-check") href=check kind=Kind::Outlined />{open}{more} }.into_any()
}

/// Returns a banner for each of the application's warnings. The warning that the previous secret still works has a
/// button that removes that secret.
pub fn warnings(frame: &Frame, application: &ApplicationView) -> AnyView {
    let banner = |warning: &Warning| {
        let text = warning.describe();
        let remove = (warning.is_previous_secret() && can_change(frame, application))
            .then(|| previous_secret::remove_button(&application.id));
        let action = remove.into_any();
        view! { <Banner tone=Tone::Warning action>{text}</Banner> }
    };
    (demo_notice(application), application.warnings.iter().map(banner).collect_view()).into_any()
}

/// In a demo, explains why a reverse proxy or RADIUS application has not received any request.
fn demo_notice(application: &ApplicationView) -> Option<AnyView> {
    use_context::<Site>().filter(|site| site.demo && application.last_request_at.is_none())?;
    let text = match application.connection {
        ConnectionKind::OpenId | ConnectionKind::SharedAccount => return None,
        ConnectionKind::ReverseProxy => t!("console-app-demo-proxy"),
        ConnectionKind::Radius => t!("console-app-demo-radius"),
    };
    Some(text_banner(Tone::Neutral, text))
}
