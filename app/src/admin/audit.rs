//! Reads, exports and verifies the audit log.

use futures::stream::{self, BoxStream, StreamExt as _};
use postern_core::engine::InternalError;
use postern_core::metrics;
use postern_core::model::Permission::{ReadAccounts, ReadAuditLog};
use postern_core::model::{Timestamp, UserId};
use postern_core::port::Order;
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::error::{AdminRefusal, Result};
use super::service::AdminService;
use crate::applications::{Application, Source};
use crate::audit::{Action, AuditFilter, AuditRecord, DailyCounts, Verification};
use crate::import::non_blank;
use crate::users::Coverage;
use postern_core::engine::Paged;

/// The number of events on a page.
const PAGE_SIZE: usize = 50;

/// The number of events that an export holds in memory.
const EXPORT_BATCH: usize = 1_000;

/// Selects audit events. Blank members are ignored.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct AuditQuery {
    /// The actor or subject: an id, a user name, or a current or former address. Ids and user names also find the
    /// events of deleted accounts.
    pub account: Option<String>,
    /// The host or the name of an application.
    pub application: Option<String>,
    /// An action such as `session.signed_in`, or the part before its dot.
    pub action: Option<String>,
    /// The first day (`2027-01-31`, UTC), or a time (RFC 3339).
    pub since: Option<String>,
    /// The last day, or the first time that is excluded.
    pub until: Option<String>,
}

/// The format of an export.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ExportFormat {
    /// JSON Lines.
    #[default]
    Jsonl,
    /// CSV (RFC 4180), with a header.
    Csv,
}

impl ExportFormat {
    /// Returns the media type and the file name extension.
    pub(super) const fn file_type(self) -> (&'static str, &'static str) {
        match self {
            Self::Jsonl => ("application/jsonl", "jsonl"),
            Self::Csv => ("text/csv; charset=utf-8", "csv"),
        }
    }

    fn encode(self, records: Vec<AuditRecord>, is_first: bool) -> String {
        if self == Self::Jsonl {
            return records
                .iter()
                .filter_map(|record| serde_json::to_string(record).ok())
                .map(|line| line + "\n")
                .collect();
        }
        let mut writer = csv::WriterBuilder::new().has_headers(is_first).from_writer(Vec::new());
        for mut record in records {
            // People choose these texts.
            let AuditRecord { actor, actor_token, application, address, detail, .. } = &mut record;
            for text in [actor, actor_token, application, address, detail].into_iter().flatten() {
                *text = escape_formulas(text);
            }
            // Writing a flat struct to memory cannot fail.
            let _ = writer.serialize(record);
        }
        writer.into_inner().ok().and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default()
    }
}

/// Puts an apostrophe before everything that a spreadsheet would run as a formula (CWE-1236). Depending on its locale,
/// a spreadsheet splits lines at semicolons or tabs and ignores the quotes around a text, so a cell can begin within
/// it.
fn escape_formulas(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut is_cell_start = true;
    for c in text.chars() {
        // Some spreadsheets accept the full-width forms too.
        if is_cell_start && matches!(c, '=' | '+' | '-' | '@' | '\u{ff1d}' | '\u{ff0b}' | '\u{ff0d}' | '\u{ff20}') {
            escaped.push('\'');
        }
        escaped.push(c);
        let is_separator = matches!(c, ';' | '\t' | '\r' | '\n');
        is_cell_start = is_separator || (is_cell_start && (c == '"' || c.is_whitespace()));
    }
    escaped
}

/// The statistics of the console's start page.
pub(super) struct Statistics {
    /// The last 30 days, oldest first.
    pub days: Vec<(Timestamp, DailyCounts)>,
    pub coverage: Coverage,
}

impl AdminService {
    /// Returns a page of audit events, newest first. A page may be short or empty and still have a successor.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read the audit log, or a member of the query is invalid.
    pub async fn audit_events(&self, query: &AuditQuery, cursor: Option<String>) -> Result<Paged<AuditRecord>> {
        let filter = self.prepare_query(query).await?;
        Ok(self.audit.page(&filter, Order::Descending, cursor, PAGE_SIZE).await?.map(AuditRecord::from))
    }

    /// Returns the latest events of one account, which the help desk may see too. Only the end of a large log is
    /// searched, so a short page with a cursor does not mean that there are no more.
    pub(super) async fn recent_events(&self, id: UserId, limit: usize) -> Result<Paged<AuditRecord>> {
        self.require(ReadAccounts)?;
        self.catch_up().await;
        let filter = AuditFilter { account: Some(id), ..AuditFilter::default() };
        Ok(self.audit.page(&filter, Order::Descending, None, limit).await?.map(AuditRecord::from))
    }

    /// Streams the matching events, oldest first and in constant memory. The export is audited itself.
    ///
    /// # Errors
    ///
    /// As [`Self::audit_events`].
    pub async fn export_audit_log(
        &self,
        query: &AuditQuery,
        format: ExportFormat,
    ) -> Result<BoxStream<'static, Result<String, InternalError>>> {
        let filter = self.prepare_query(query).await?;
        let audit = self.audit.clone();
        metrics::best_effort("audit event", audit.record(self.event(Action::AuditExported)).await);
        // The state is the cursor, and whether nothing was written yet. `None` ends the stream.
        let batches = stream::try_unfold(Some((None, true)), move |state| {
            let filter = filter.clone();
            let audit = audit.clone();
            async move {
                let Some((cursor, is_first)) = state else { return Ok(None) };
                let page = audit.page(&filter, Order::Ascending, cursor, EXPORT_BATCH).await?.map(AuditRecord::from);
                let state = page.next.map(|next| (Some(next), is_first && page.items.is_empty()));
                Ok(Some((format.encode(page.items, is_first), state)))
            }
        });
        Ok(batches.boxed())
    }

    /// Checks the hash chains of the whole audit log.
    ///
    /// # Errors
    ///
    /// Fails if the operator may not read the audit log.
    pub async fn verify_audit_log(&self) -> Result<Verification> {
        self.require(ReadAuditLog)?;
        self.catch_up().await;
        Ok(self.audit.verify().await?)
    }

    pub(super) async fn statistics(&self) -> Result<Statistics> {
        self.require(ReadAccounts)?;
        self.catch_up().await;
        Ok(Statistics { days: self.audit.daily_counts().await?, coverage: self.people.coverage().await? })
    }

    async fn prepare_query(&self, query: &AuditQuery) -> Result<AuditFilter> {
        self.require(ReadAuditLog)?;
        self.catch_up().await;
        let given = |text: &Option<String>| non_blank(text.as_ref()).map(str::to_owned);
        let time = |text: &Option<String>, field, time_of_day| {
            let parse = |text: String| text.parse().or_else(|_| format!("{text}T{time_of_day}Z").parse::<Timestamp>());
            given(text).map(parse).transpose().map_err(|_| AdminRefusal::invalid(field))
        };
        let account = match given(&query.account) {
            Some(account) => Some(self.find_id(&account).await?),
            None => None,
        };
        let action = given(&query.action);
        if action.as_deref().is_some_and(|name| !Action::ALL.iter().any(|action| action.is_selected_by(name))) {
            return Err(AdminRefusal::invalid("action").into());
        }
        let catalog = self.registry.current().await?;
        let application = given(&query.application).map(|text| text.to_lowercase()).map(|text| {
            let stored = catalog.application_at(&text).filter(|application| application.source == Source::Store);
            stored.map_or(text, Application::audit_name)
        });
        Ok(AuditFilter {
            account,
            application,
            action,
            since: time(&query.since, "since", "00:00:00")?,
            until: time(&query.until, "until", "23:59:59.999")?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formula_is_escaped_wherever_a_cell_can_begin() {
        for (text, expected) in [
            ("=1+1", "'=1+1"),
            ("a;=1+1;", "a;'=1+1;"),
            ("a; \"@b", "a; \"'@b"),
            ("a\t-1\n+1", "a\t'-1\n'+1"),
            ("ada-b+c@example.org; d", "ada-b+c@example.org; d"),
        ] {
            assert_eq!(escape_formulas(text), expected);
        }
    }
}
