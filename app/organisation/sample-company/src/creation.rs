//! Creates the sample company, after removing whatever is left of an earlier one.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use postern_admin::AdminRefusal;
use postern_applications::{ApplicationFields, Registry};
use postern_core::model::{GroupId, GroupName, Timestamp, UserId};
use postern_core::port::Revision;
use postern_core::rules::level;
use postern_identity::Backend;
use postern_identity::audit::{Action, AuditEvent};
use postern_management::GroupFields;
use postern_management::{ManagementError, ManagementRefusal, Result};
use tokio::task::JoinSet;
use tracing::instrument::WithSubscriber as _;
use tracing::subscriber::NoSubscriber;

use super::company::{
    APPLICATIONS, Application, DOMAIN, EMPLOYEE, EMPLOYEE_PROFILE, GROUPS, Group, HISTORY_DAYS, MONITORING, PEOPLE,
    REPORTS, SHARED_ACCOUNTS, VPN,
};
use super::history::History;
use super::inventory::import_tokens;
use super::names::{Registrations, numbered};
use super::recording_store::RecordingStore;
use super::removal::remove_all;
use super::simulation::{Factory, SimulatedClock, Simulation};
use super::tables::Company;
use super::{connections, schedule};

/// The simulated time between one step of setting up groups and applications and the next.
const SETUP_STEP: Duration = Duration::from_mins(3);

/// How long people have until [`REPORTS`] needs a passkey.
const PASSKEY_NOTICE: Duration = Duration::from_hours(14 * 24);

/// One attempt to create the company, or to add an employee to it.
pub(super) struct Creation<'a> {
    portal: &'a Backend,
    registry: &'a Registry,
    factory: &'a Factory,
    store: Arc<RecordingStore>,
    now: Timestamp,
}

impl<'a> Creation<'a> {
    /// Begins an attempt to create the company or to add an employee. `lease` is the current revision of the company's
    /// state record. If that record changes, for example because another instance takes over, all further commits of
    /// this attempt fail.
    pub fn new(portal: &'a Arc<Backend>, registry: &'a Registry, factory: &'a Factory, lease: Revision) -> Self {
        let store = Arc::new(RecordingStore::new(Arc::clone(portal), lease));
        Self { portal, registry, factory, store, now: portal.now() }
    }

    /// Creates the company. Returns it with the audit events of its history, which the caller has to store.
    pub async fn run(self) -> Result<(Company, Vec<AuditEvent>)> {
        let origin = self.portal.settings.origin.clone();
        // Simulate an HTTPS origin, because only a portal with HTTPS accepts an application behind a proxy.
        let (simulation, clock) = self.simulation(&format!("https://{DOMAIN}"));
        let kept_groups = remove_all(&simulation).await?;
        // Discards the events of the removal, because the audit log gets a single event for the reset.
        self.store.take_events();

        clock.set(schedule::time(self.now, HISTORY_DAYS, 13));
        let mut registrations = Registrations::default();

        for group in &GROUPS {
            clock.advance(SETUP_STEP);
            registrations.groups.insert(group.name, self.create_group(&simulation, group, &kept_groups).await?);
        }

        for application in &APPLICATIONS {
            clock.advance(SETUP_STEP);
            let connection = connections::openid(&origin, application.slug);
            let id = register(&simulation, application, connection, &registrations).await?;
            registrations.applications.insert(application.slug.to_owned(), id);
        }

        clock.advance(SETUP_STEP);
        self.register_examples(&simulation, &registrations).await?;
        registrations.tokens = import_tokens(&simulation).await?;

        let applications = registrations.applications.clone();
        let employee_groups = registrations.group_names(&EMPLOYEE_PROFILE.groups());
        let employee = self.play_histories(Arc::new(registrations)).await?;
        clock.set(schedule::time(self.now, 3, 10));
        self.announce_passkeys(&simulation, &applications).await?;

        let events = self.store.take_events();
        note_last_requests(&simulation, &clock, &events).await?;

        let company = Company {
            created_at: self.now,
            origin,
            employee,
            added_employees: Vec::new(),
            next_employee: 0,
            employee_groups,
            applications,
        };
        Ok((company, events))
    }

    /// Creates another account like the employee's, with a number after her name. The audit log gets no history for it.
    pub async fn add_employee(self, company: &Company) -> Result<UserId> {
        let name = format!("{EMPLOYEE} {}", company.employees().count() + 1);
        let (simulation, clock) = self.simulation(&self.portal.settings.origin);
        let history = History::new(simulation, clock, Arc::default(), &EMPLOYEE_PROFILE, 1);

        let first_day = Box::pin(history.play_first_day(&name, company.employee_groups.clone(), self.now));
        first_day.with_subscriber(NoSubscriber::default()).await
    }

    fn simulation(&self, origin: &str) -> (Simulation, Arc<SimulatedClock>) {
        let clock = Arc::new(SimulatedClock::new(self.now));
        (Simulation::new(self.portal, self.factory, origin, self.store.clone(), clock.clone()), clock)
    }

    /// Creates a sample group and returns its name. If a visitor has taken the usual name, a number is appended. If the
    /// name belongs to a group that was `kept` from before the last reset, that group is reused.
    async fn create_group(&self, simulation: &Simulation, group: &Group, kept: &[GroupId]) -> Result<GroupName> {
        let catalog = self.registry.refresh().await?;
        let mut names = numbered(group.name, "-").filter_map(|name| name.parse::<GroupName>().ok());
        let name = names.find(|name| catalog.groups().find(name).is_none_or(|other| kept.contains(&other.id)));
        let name = name.ok_or(AdminRefusal::TooManyGroups)?;
        if catalog.groups().find(&name).is_none() {
            let fields = GroupFields { name: Some(name.to_string()), description: Some(group.description.to_owned()) };
            simulation.use_cases.admin.groups().create(&fields).await?;
        }
        Ok(name)
    }

    /// Registers the sample reverse proxy and RADIUS applications, which exist only to be seen in the console. Each is
    /// skipped if a visitor has already used its host or address. Then registers the shared accounts.
    async fn register_examples(&self, simulation: &Simulation, registrations: &Registrations) -> Result<()> {
        let proxy = connections::reverse_proxy(&self.portal.settings.origin, MONITORING.slug);
        for (application, connection) in [(&MONITORING, proxy), (&VPN, connections::radius())] {
            match register(simulation, application, connection, registrations).await {
                Ok(_)
                | Err(ManagementError::Refused(
                    ManagementRefusal::InvalidHost { .. } | ManagementRefusal::RadiusClientTaken { .. },
                )) => {}
                Err(error) => return Err(error),
            }
        }
        for account in &SHARED_ACCOUNTS {
            register(simulation, account, connections::shared_account(&*self.portal.entropy), registrations).await?;
        }
        Ok(())
    }

    /// Simulates the histories of all people concurrently, so that the store can batch their writes. Returns the id of
    /// the employee account that visitors use.
    async fn play_histories(&self, registrations: Arc<Registrations>) -> Result<UserId> {
        let mut histories = JoinSet::new();
        for (number, person) in (1..).zip(&PEOPLE) {
            let (simulation, clock) = self.simulation(&self.portal.settings.origin);
            let history =
                Box::pin(History::new(simulation, clock, Arc::clone(&registrations), person, number).play(self.now));
            // Switch logging off, or every simulated verification would add a line to the process log.
            let history = history.with_subscriber(NoSubscriber::default());
            histories.spawn(async move { history.await.map(|id| (person.name, id)) });
        }
        let accounts: Result<BTreeMap<_, _>> = histories.join_all().await.into_iter().collect();
        Ok(accounts?.remove(EMPLOYEE).ok_or(AdminRefusal::NoAccount)?)
    }

    /// Schedules the change after which [`REPORTS`] needs a passkey.
    async fn announce_passkeys(&self, simulation: &Simulation, applications: &BTreeMap<String, String>) -> Result<()> {
        let id = applications.get(REPORTS).ok_or(ManagementRefusal::NoApplication)?;
        let level_from = Some(self.portal.settings.time_zone.iso_day(self.now + PASSKEY_NOTICE));
        let fields = ApplicationFields { level: Some(level::PASSKEY), level_from, ..ApplicationFields::default() };
        simulation.use_cases.admin.applications().change(id, &fields).await?;
        Ok(())
    }
}

/// Registers an application with the fields of its `connection`, and returns its id.
async fn register(
    simulation: &Simulation,
    application: &Application,
    connection: ApplicationFields,
    registrations: &Registrations,
) -> Result<String> {
    let who = match application.groups {
        [] => vec!["everyone".to_owned()],
        groups => registrations.group_names(groups).iter().map(|name| format!("group:{name}")).collect(),
    };
    let mut fields = ApplicationFields {
        description: Some(application.description.to_owned()),
        who: Some(who),
        level: Some(application.level),
        fresh: application.fresh,
        ..connection
    };

    for name in numbered(application.name, " ") {
        fields.name = Some(name);
        match simulation.use_cases.admin.applications().register(&fields).await {
            Err(ManagementError::Refused(ManagementRefusal::ApplicationNameTaken)) => {}
            registered => return Ok(registered?.id),
        }
    }
    Err(ManagementRefusal::ApplicationNameTaken.into())
}

/// Stores when each application was opened last. `events` are ordered by time.
async fn note_last_requests(simulation: &Simulation, clock: &SimulatedClock, events: &[AuditEvent]) -> Result<()> {
    let monitor = &simulation.use_cases.monitor;
    for event in events.iter().filter(|event| event.action == Action::ApplicationOpened) {
        clock.set(event.at);
        if let Some(id) = &event.application_id {
            monitor.note_request(id);
        }
    }
    Ok(monitor.store_requests().await?)
}
