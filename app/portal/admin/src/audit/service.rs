//! Reads, exports and verifies the audit log.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use futures::stream::{self, BoxStream, StreamExt as _};
use postern_applications::{Application, ApplicationFields, Catalog, Source};
use postern_core::engine::{InternalError, Paged};
use postern_core::metrics;
use postern_core::model::Permission::ReadAuditLog;
use postern_core::model::UserId;
use postern_core::port::Order;
use postern_identity::audit::{
    Action, ApplicationFilter, AuditEvent, AuditFilter, AuditRecord, AuditedApplication, TextSearch, Usage,
    Verification,
};
use postern_identity::import::non_blank;
use postern_identity::people::PersonRow;
use postern_identity::search::fold;
use serde::{Deserialize, Serialize};
use url::Url;
use utoipa::IntoParams;

use super::export::ExportFormat;
use crate::admin::Admin;
use crate::error::{AdminRefusal, Result, read_optional};
use crate::field::Field;
use crate::views::{NamedPerson, PAGE_SIZE};

/// The number of events that an export holds in memory.
const EXPORT_BATCH: usize = 1_000;

/// If the portal has at most this many people, the audit log's filter lists all of them.
const MAX_OFFERED_PEOPLE: usize = 200;

/// The maximum length of a search, in characters.
const MAX_SEARCH_LENGTH: usize = 254;

/// A filter for audit events. Blank parameters are ignored.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct AuditQuery {
    /// The account that acted or was acted on, given as an id, a user name, or a current or former email address. An id
    /// or a user name also finds the events of a deleted account.
    pub account: Option<String>,
    /// The id, the name or a host of an application. Also finds its events from before it was renamed.
    pub application: Option<String>,
    /// The action to look for, such as `session.signed_in`. A prefix such as `session` matches all actions in that
    /// category. Separate several actions with commas.
    pub action: Option<String>,
    /// Text to look for in people's names and addresses, in applications' names and hosts, and in the details of
    /// events.
    pub search: Option<String>,
    /// The first day to include (such as `2027-01-31`, in `portal.time_zone`), or a time (RFC 3339).
    pub since: Option<String>,
    /// The end of the period: either the last day to include, or a time (RFC 3339). Events at exactly that time are
    /// excluded.
    pub until: Option<String>,
}

/// An audit event, together with the current names of its actor, subject and application. A name is `None` if that
/// account or application no longer exists.
#[derive(Clone, Debug)]
pub struct AuditEntry {
    pub event: AuditEvent,
    pub actor: Option<NamedPerson>,
    pub subject: Option<NamedPerson>,
    pub application: Option<NamedApplication>,
}

/// The application that an audit event is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedApplication {
    pub id: String,
    pub name: String,
}

impl NamedApplication {
    fn of(event: &AuditEvent, catalog: &Catalog) -> Option<Self> {
        let recorded = event.application.as_ref()?;
        let application = match &event.application_id {
            Some(id) => catalog.find(id).filter(|application| application.id == *id),
            None => catalog.find(recorded),
        }?;
        // For an application from the rules file, show the host that was recorded. The application's own name may be a
        // wildcard that covers many hosts.
        let name = if application.source == Source::RulesFile { recorded } else { &application.name };
        Some(Self { id: application.id.clone(), name: name.clone() })
    }
}

/// The people and applications that an admin can choose from when filtering the audit log, ordered by name.
#[derive(Clone, Debug, Default)]
pub struct AuditChoices {
    pub people: Vec<NamedPerson>,
    pub applications: Vec<NamedApplication>,
}

/// Reads, exports and verifies the audit log.
#[derive(Clone)]
pub struct AuditService {
    admin: Admin,
}

impl Admin {
    /// Returns the use cases for the audit log.
    pub fn audit(&self) -> AuditService {
        AuditService { admin: self.clone() }
    }
}

impl AuditService {
    /// Returns a page of audit events, newest first. More pages may follow even if this page is short or empty.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read the audit log, or a member of the query is invalid.
    pub async fn events(&self, query: &AuditQuery, cursor: Option<String>) -> Result<Paged<AuditRecord>> {
        let filter = self.prepare_query(query).await?;
        Ok(self.admin.audit_log.page(&filter, Order::Descending, cursor, PAGE_SIZE).await?.map(AuditRecord::from))
    }

    /// Returns the same page as [`Self::events`], with the names that people and applications have now.
    ///
    /// # Errors
    ///
    /// As [`Self::events`].
    pub async fn entries(&self, query: &AuditQuery, cursor: Option<String>) -> Result<Paged<AuditEntry>> {
        self.search(query, cursor, Duration::ZERO).await
    }

    /// Like [`Self::entries`], but goes on reading until the page is full, the log ends, or `time_limit` has passed.
    ///
    /// # Errors
    ///
    /// As [`Self::events`].
    pub async fn search(
        &self,
        query: &AuditQuery,
        cursor: Option<String>,
        time_limit: Duration,
    ) -> Result<Paged<AuditEntry>> {
        let started_at = self.admin.backend.now();
        let filter = self.prepare_query(query).await?;
        let read = |cursor, limit| self.admin.audit_log.page(&filter, Order::Descending, cursor, limit);

        let mut page = read(cursor, PAGE_SIZE).await?;
        while page.next.is_some()
            && page.items.len() < PAGE_SIZE
            && started_at.until(self.admin.backend.now()) < time_limit
        {
            let older = read(page.next, PAGE_SIZE - page.items.len()).await?;
            page.items.extend(older.items);
            page.next = older.next;
        }

        let ids = page.items.iter().flat_map(|event| [event.actor.id, event.subject_id()]).flatten();
        let people = self.name_people(ids.collect()).await?;
        let people: HashMap<UserId, NamedPerson> = people.into_iter().map(|person| (person.id, person)).collect();
        let catalog = self.admin.registry.current().await?;
        Ok(page.map(|event| AuditEntry {
            actor: event.actor.id.and_then(|id| people.get(&id).cloned()),
            subject: event.subject_id().and_then(|id| people.get(&id).cloned()),
            application: NamedApplication::of(&event, &catalog),
            event,
        }))
    }

    /// Returns the applications and people to offer in the audit log's filters. If the portal has too many people to
    /// list, only the people in `relevant` are offered.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read the audit log.
    pub async fn choices(&self, mut relevant: BTreeSet<UserId>) -> Result<AuditChoices> {
        self.admin.require(ReadAuditLog)?;
        if self.admin.people.total().await? <= MAX_OFFERED_PEOPLE {
            self.admin.people.for_each(|id, _| relevant.extend([id])).await?;
        }
        let mut people = self.name_people(relevant).await?;
        people.sort_by_cached_key(|person| (fold(person.name()).into_owned(), person.user_name.clone()));
        let catalog = self.admin.registry.current().await?;
        let applications =
            catalog.applications().map(|it| NamedApplication { id: it.id.clone(), name: it.name.clone() });
        Ok(AuditChoices { people, applications: applications.collect() })
    }

    /// Returns the names of the people with these ids, leaving out deleted accounts.
    async fn name_people(&self, ids: BTreeSet<UserId>) -> Result<Vec<NamedPerson>, InternalError> {
        let accounts = self.admin.repository.load_accounts(&Vec::from_iter(ids)).await?;
        Ok(accounts.iter().filter_map(NamedPerson::of).collect())
    }

    /// Streams the matching events, oldest first, using a constant amount of memory. The export is itself recorded in
    /// the audit log.
    ///
    /// # Errors
    ///
    /// As [`Self::events`].
    pub async fn export(
        &self,
        query: &AuditQuery,
        format: ExportFormat,
    ) -> Result<BoxStream<'static, Result<String, InternalError>>> {
        let filter = Arc::new(self.prepare_query(query).await?);
        let audit = self.admin.audit_log.clone();
        metrics::best_effort("audit event", audit.record(self.admin.event(Action::AuditExported)).await);
        // The stream's state is `Some(cursor)` while there is another page to read, and `None` after the last page.
        let batches = stream::try_unfold(Some(None), move |state| {
            let filter = Arc::clone(&filter);
            let audit = audit.clone();
            async move {
                let Some(cursor) = state else { return Ok(None) };
                let page = audit.page(&filter, Order::Ascending, cursor, EXPORT_BATCH).await?.map(AuditRecord::from);
                Ok(Some((format.encode(page.items), page.next.map(Some))))
            }
        });
        Ok(stream::iter([Ok(format.header())]).chain(batches).boxed())
    }

    /// Returns the size of the audit log, compared with its size limit. Fails if the admin may not read the audit log.
    pub async fn usage(&self) -> Result<Usage> {
        self.admin.require(ReadAuditLog)?;
        Ok(self.admin.audit_log.usage().await?)
    }

    /// Checks the hash chains of the whole audit log.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read the audit log.
    pub async fn verify(&self) -> Result<Verification> {
        self.admin.require(ReadAuditLog)?;
        self.admin.upkeep().flush_failures().await;
        Ok(self.admin.audit_log.verify().await?)
    }

    async fn prepare_query(&self, query: &AuditQuery) -> Result<AuditFilter> {
        self.admin.require(ReadAuditLog)?;
        self.admin.upkeep().flush_failures().await;
        let catalog = self.admin.registry.current().await?;
        let account = match non_blank(query.account.as_ref()) {
            Some(account) => Some(self.admin.targets().find_id(&account).await?),
            None => None,
        };
        let search = match non_blank(query.search.as_ref()) {
            Some(text) => Some(self.prepare_search(text, &catalog).await?),
            None => None,
        };

        let zone = &self.admin.backend.settings.time_zone;
        Ok(AuditFilter {
            account,
            application: non_blank(query.application.as_ref()).map(|text| application_filter(text, &catalog)),
            actions: read_optional(query.action.as_ref(), Field::Action, parse_actions)?,
            search,
            since: read_optional(query.since.as_ref(), Field::Since, |text| zone.parse_start(text).ok())?,
            until: read_optional(query.until.as_ref(), Field::Until, |text| zone.parse_end(text).ok())?,
        })
    }

    async fn prepare_search(&self, text: &str, catalog: &Catalog) -> Result<TextSearch> {
        if text.chars().count() > MAX_SEARCH_LENGTH {
            return Err(AdminRefusal::Invalid(Field::Search).into());
        }
        let text = fold(text.trim()).into_owned();
        let mut accounts = HashSet::new();
        let collect_account = |id, row: &PersonRow| {
            if row.display_name.iter().chain([&row.address]).any(|name| fold(name).contains(&text)) {
                accounts.insert(id);
            }
        };
        self.admin.people.for_each(collect_account).await?;
        let applications = catalog.applications().filter(|it| names_of(it).any(|name| fold(&name).contains(&text)));
        let applications = applications.flat_map(|it| [it.id.clone(), it.audit_name()]).collect();
        Ok(TextSearch { text, accounts, applications })
    }
}

/// Returns the name and the hosts of an application, in lower case. With OpenID Connect, these are the hosts of its
/// redirect URIs.
fn names_of(application: &Application) -> impl Iterator<Item = String> {
    let fields = ApplicationFields::from(application);
    let urls = fields.redirect_uris.into_iter().flatten().chain(application.url.clone());
    let of_urls = urls.filter_map(|url| Some(Url::parse(&url).ok()?.host_str()?.to_owned()));
    fields.hosts.into_iter().flatten().chain(of_urls).chain([application.audit_name()])
}

fn application_filter(text: &str, catalog: &Catalog) -> ApplicationFilter {
    let name = text.to_lowercase();
    // If the text is a host name, search for the whole application at that host, but only if the application is in the
    // store. An application in the rules file can have a wildcard that covers many hosts, and a search for one of those
    // hosts must not return the events of the others.
    let at_host = || catalog.application_at(&name).filter(|application| application.source == Source::Store);
    let current = catalog.find(text).or_else(at_host).map(Application::audited);
    ApplicationFilter { given: AuditedApplication { id: Some(text.to_owned()), name }, current }
}

/// Parses a comma-separated list of action names. Returns `None` if any of the names matches no action.
fn parse_actions(text: &str) -> Option<Vec<Action>> {
    let names = || text.split(',').map(str::trim);
    if !names().all(|name| Action::ALL.iter().any(|action| action.is_selected_by(name))) {
        return None;
    }
    Some(Action::ALL.iter().copied().filter(|action| names().any(|name| action.is_selected_by(name))).collect())
}
