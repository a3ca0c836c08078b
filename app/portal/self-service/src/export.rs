//! The export of an account's data.

use std::collections::BTreeMap;

use postern_applications::LinkView;
use postern_core::assurance::OwnerAction;
use postern_core::engine::Result;
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::{
    Account, AccountContext, AppPassword, Event, EventKind, GroupName, RadiusRefusal, Rfc3339, Timestamp,
};
use postern_identity::DeviceView;
use postern_identity::email::AccountChange;
use serde::Serialize;

use super::service::Accounts;

/// A human-readable export of an account's data, excluding secrets.
#[derive(Clone, Debug, Serialize)]
pub struct Export {
    pub exported_at: Rfc3339,
    pub address: String,
    pub user_name: String,
    pub display_name: Option<String>,
    pub created_at: Rfc3339,
    pub ends_at: Option<Rfc3339>,
    pub groups: Vec<GroupName>,
    /// The account's entry in the LDAP directory, if it is linked to one.
    pub directory: Option<LinkView>,
    pub factors: Vec<ExportedFactor>,
    pub devices: Vec<DeviceView>,
    pub app_passwords: Vec<ExportedAppPassword>,
    /// The names of the RADIUS applications that have locked this account out after too many wrong codes.
    pub locked_applications: Vec<String>,
    /// Maps the name of each application to the time when the account last used it.
    pub applications_last_used: BTreeMap<String, Rfc3339>,
    pub activity: Vec<ExportedEvent>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedFactor {
    pub kind: String,
    pub name: String,
    pub added_at: Rfc3339,
    pub added_in: Option<String>,
    pub last_used_at: Option<Rfc3339>,
    pub last_used_in: Option<String>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedAppPassword {
    pub name: String,
    /// The assurance level granted for each host.
    pub hosts: BTreeMap<String, u8>,
    pub created_at: Rfc3339,
    pub expires_at: Option<Rfc3339>,
    pub last_used_at: Option<Rfc3339>,
    /// The client network from which the app password was last used.
    pub network: Option<String>,
}

impl From<&AppPassword> for ExportedAppPassword {
    fn from(password: &AppPassword) -> Self {
        let last_use = password.last_use.as_ref();
        Self {
            name: password.name.clone(),
            hosts: password.levels.clone(),
            created_at: password.created_at.rfc3339(),
            expires_at: password.expires_at.map(Timestamp::rfc3339),
            last_used_at: last_use.map(|last_use| last_use.at.rfc3339()),
            network: last_use.map(|last_use| last_use.network.clone()),
        }
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct ExportedEvent {
    pub at: Rfc3339,
    pub what: EventKind,
    pub factor: String,
    pub network: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub application: Option<String>,
    /// Why an attempt over RADIUS was refused, such as `wrong_code`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<&'static str>,
}

impl From<Event> for ExportedEvent {
    fn from(event: Event) -> Self {
        Self {
            at: event.at.rfc3339(),
            what: event.kind,
            factor: event.factor.to_string(),
            network: event.source.to_string(),
            application: event.application,
            reason: event.refusal.map(RadiusRefusal::name),
        }
    }
}

impl Accounts {
    /// Returns the stored data of the account except its secrets, and notifies the owner.
    ///
    /// # Errors
    /// Fails if the session has ended or needs a step-up.
    pub async fn export(&self, context: &AccountContext) -> Result<Export> {
        let state = self.identity.sessions.load_state(context).await?;
        let Account { user_name, display_name, created_at, organisation, .. } = state.require_account()?;
        self.identity
            .editor
            .update(context, |user, effects| {
                self.identity.policy.authorize(OwnerAction::Manage, context, user, effects.now)?;
                effects.record(user, context, &EMAIL, &AccountChange::Exported)
            })
            .await?;

        let factors = state.enrolled().chain(state.suspended()).map(|factor| ExportedFactor {
            kind: factor.kind.to_string(),
            name: factor.name.clone(),
            added_at: factor.added_at.rfc3339(),
            added_in: factor.added_in.as_ref().map(ToString::to_string),
            last_used_at: factor.last_used_at.map(Timestamp::rfc3339),
            last_used_in: factor.last_used_in.as_ref().map(ToString::to_string),
        });
        let devices = self.devices(&state).await?;
        let activity = self.activity(context).await?.into_iter().map(ExportedEvent::from);
        let catalog = self.registry.current().await?;
        let last_used = catalog
            .applications()
            .filter_map(|it| Some((it.name.clone(), organisation.last_accesses.get(&it.id)?.rfc3339())));

        Ok(Export {
            exported_at: state.now.rfc3339(),
            ends_at: state.user().ends_at().map(Timestamp::rfc3339),
            address: state.address()?.map_or_default(|address| address.to_string()),
            user_name: user_name.to_string(),
            display_name: display_name.clone(),
            created_at: created_at.rfc3339(),
            groups: catalog.groups().names(&organisation.groups),
            directory: LinkView::of(state.user(), catalog.groups()),
            factors: factors.collect(),
            devices: devices.into_iter().map(DeviceView::from).collect(),
            app_passwords: organisation.app_passwords.iter().map(ExportedAppPassword::from).collect(),
            locked_applications: catalog.locked_names(&organisation.radius_failures),
            applications_last_used: last_used.collect(),
            activity: activity.collect(),
        })
    }
}
