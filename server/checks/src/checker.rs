//! Gathers the facts for the monitored checks, which `doctor`, the console's overview and the metrics report.
//!
//! Most facts are cheap, and are read anew for each report. Finding damaged data is not: it takes a *scrub*, which
//! reads every record and the newest backup. A scrub therefore runs only every few hours, and each report includes the
//! result of the last scrub.

use std::io::ErrorKind;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail};
use futures::FutureExt as _;
use futures::future::{BoxFuture, join, join_all};
use parking_lot::Mutex;
use postern_admin::Admin;
use postern_admin::AdminError;
use postern_admin::checks::Severity::{Advice, Good, Problem};
use postern_admin::checks::{Check, CheckReport, Finding};
use postern_admin::status_api::BackupStatus;
use postern_backup_files::{Backup, BackupCatalog, BackupDirectory, BackupHealth};
use postern_config::BackupSettings;
use postern_core::engine::History;
use postern_core::metrics::best_effort;
use postern_core::port::Revision;
use postern_core::rules::SignUp;
use postern_edge::health::Health;
use postern_identity::Backend;
use postern_identity::schedule::{self, Fingerprint, Schedule};
use postern_listener::CertificateResolver;
use postern_maintenance::Maintenance;
use postern_platform::telemetry::format_error_chain;
use postern_platform::telemetry::metrics::CHECK_STATUS;
use postern_store::OpenStore;
use strum::VariantArray as _;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use crate::{backups, certificate, data, held_emails, passkeys};

/// The time that one check may take. It is half of the time that Prometheus allows for a scrape by default.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The first scrub waits this long, so that it does not compete for the disk with a backup that is due at startup.
const FIRST_SCRUB_DELAY: Duration = Duration::from_mins(1);
const POLL_INTERVAL: Duration = Duration::from_mins(1);
const SCRUB_INTERVAL: Duration = Duration::from_hours(6);
/// The time between scrubs while the last one has found a problem. It is short, so that a repair is noticed soon.
const DAMAGED_SCRUB_INTERVAL: Duration = Duration::from_mins(10);

/// The services and settings from which the checks get their facts.
pub struct Sources {
    pub backend: Arc<Backend>,
    pub admin: Admin,
    pub maintenance: Maintenance,
    pub store: OpenStore,
    /// `None` if no backups are scheduled.
    pub directory: Option<BackupDirectory>,
    /// `None` if the checks run in a command such as `doctor`, and not in a serving portal.
    pub serving: Option<Serving>,
    pub further_checks: Vec<FurtherCheck>,
}

/// A check that is implemented in another crate, together with the function that runs it.
pub type FurtherCheck = (Check, Box<dyn Fn() -> BoxFuture<'static, Result<Vec<Finding>>> + Send + Sync>);

/// The state that only a serving portal has, such as whether its last emails and backups have failed.
pub struct Serving {
    pub health: Health,
    pub backups: Arc<BackupHealth>,
    /// `None` unless the process terminates TLS.
    pub certificate: Option<Arc<CertificateResolver>>,
}

/// Runs the monitored checks.
pub struct Checker {
    sources: Sources,
    store_scrub: Mutex<StoreScrub>,
    backup_scrub: Mutex<Vec<Finding>>,
}

#[derive(Default)]
struct StoreScrub {
    findings: Vec<Finding>,
    /// The revision of the shared findings that this instance last read from the store. (Instances share their scrub
    /// results through the store.) `findings` can be newer, if this instance failed to store the result of its own
    /// scrub.
    revision: Option<Revision>,
}

impl Checker {
    pub fn new(sources: Sources) -> Self {
        Self { sources, store_scrub: Mutex::default(), backup_scrub: Mutex::default() }
    }

    /// Runs the checks, and returns their findings. A check that fails or times out is reported as a problem.
    pub fn run(&self) -> BoxFuture<'_, CheckReport> {
        Box::pin(async move {
            let sources = &self.sources;
            let own = [
                (Check::Store, sources.check_store().boxed()),
                (Check::DataLoss, sources.check_loss().boxed()),
                (Check::Backup, sources.check_backups().boxed()),
                (Check::AuditLog, sources.check_audit_log().boxed()),
            ];
            let further = sources.further_checks.iter().map(|(check, run)| (*check, run()));
            let checks =
                join_all(own.into_iter().chain(further).map(|(check, findings)| with_timeout(check, findings)));
            let (results, mut findings) = join(checks, self.store_findings()).await;

            findings.extend_from_slice(&self.backup_scrub.lock());
            findings.push(data::judge_clock(sources.backend.time_bounds()));
            findings.extend(sources.check_mail());
            findings.extend(sources.check_certificate());
            findings.extend(sources.check_second_factor());

            // While the store is down, every check that reads it fails too. Report that outage only once.
            let is_store_down = results.iter().any(|result| result.as_ref().is_err_and(|it| it.check == Check::Store));
            for result in results {
                match result {
                    Ok(found) => findings.extend(found),
                    Err(failure) if failure.check == Check::Store || !is_store_down => findings.push(failure),
                    Err(_) => {}
                }
            }
            CheckReport::from_iter(findings)
        })
    }

    /// Runs the checks, and publishes the severity of each as a Prometheus gauge.
    pub async fn update_gauges(&self) {
        let report = self.run().await;
        for &check in Check::VARIANTS.iter().filter(|check| check.is_monitored()) {
            metrics::gauge!(CHECK_STATUS, "check" => check.to_string()).set(report.severity(check) as u8);
        }
    }

    /// Reads every record and the newest backup, and keeps the findings for later reports.
    pub fn scrub(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.scrub_store().await;
            self.scrub_backups().await;
        })
    }

    /// Scrubs periodically, until the future is cancelled. The store is shared, so only one instance scrubs it. Each
    /// instance scrubs its own backup directory.
    pub async fn run_scrubs(self: Arc<Self>) {
        let store = async {
            let mut schedule = Schedule::new(Arc::clone(&self.sources.backend), "scrub");
            loop {
                let interval = scrub_interval(&self.store_findings().await);
                schedule.run_if_due(interval, "", self.scrub_store().boxed()).await;
                sleep(POLL_INTERVAL).await;
            }
        };
        let backups = async {
            loop {
                self.scrub_backups().await;
                let interval = scrub_interval(&self.backup_scrub.lock());
                sleep(interval).await;
            }
        };

        sleep(FIRST_SCRUB_DELAY).await;
        join(store, backups).await;
    }

    /// Scrubs the store, and keeps the findings. Returns `false` if the store is unreachable. The previous findings
    /// then stay, because an outage says nothing about the state of the records.
    async fn scrub_store(&self) -> bool {
        let Sources { backend, maintenance, serving, .. } = &self.sources;
        let mut findings = match maintenance.damaged_records().await {
            Ok(damaged) => data::judge_records(&damaged),
            Err(_) if backend.ping().await.is_err() => return false,
            Err(error) => vec![failure(Check::Records, &error.into())],
        };
        match maintenance.passkey_hosts().await {
            Ok(hosts) => findings.extend(passkeys::judge(&hosts)),
            Err(error) => findings.push(failure(Check::Passkeys, &error.into())),
        }
        if backend.settings.holds_emails {
            let judged = held_emails::check_accounts(&self.sources.admin).await;
            findings.extend(judged.unwrap_or_else(|error| Some(failure(Check::Mail, &error.into()))));
        }

        // Load the shared findings from the store first, so that their revision counts as seen. Otherwise the next
        // report would mistake them for new findings, and overwrite the result of this scrub.
        self.store_findings().await;
        self.store_scrub.lock().findings.clone_from(&findings);

        if serving.is_some() {
            for finding in findings.iter().filter(|finding| finding.check == Check::Passkeys) {
                tracing::warn!("{}", finding.text);
            }
            let shared = (Fingerprint::new(backend, ""), findings);
            best_effort(
                "scrub",
                backend.put(&schedule::tables::last_scrub(), &shared, Some(schedule::RETENTION)).await,
            );
        }
        true
    }

    /// Returns the findings of the last scrub of the store. A scrub by another instance counts too, if that instance
    /// has the same public origin and master keys.
    async fn store_findings(&self) -> Vec<Finding> {
        let backend = &self.sources.backend;
        let key = schedule::tables::last_scrub::<Vec<Finding>>();
        let loaded = timeout(TIMEOUT, backend.records.load(&key, backend.now())).await;

        let mut known = self.store_scrub.lock();
        if let Ok(Ok(Some(((fingerprint, findings), revision)))) = loaded
            && fingerprint == Fingerprint::new(backend, "")
            && known.revision != Some(revision)
        {
            *known = StoreScrub { findings, revision: Some(revision) };
        }
        known.findings.clone()
    }

    async fn scrub_backups(&self) {
        let findings = self.sources.scrub_backups().await;
        *self.backup_scrub.lock() = findings.unwrap_or_else(|error| vec![failure(Check::Backup, &error)]);
    }

    /// Returns `None` if no backups are scheduled.
    pub async fn backup_status(&self) -> Option<BackupStatus> {
        let settings = self.sources.backup_settings()?;
        let (_, newest) = self.sources.read_backups(settings).await.unwrap_or_default();
        let now = self.sources.backend.now();
        Some(BackupStatus { age: newest.map(|backup| backup.age(now).unwrap_or_default()) })
    }
}

impl Sources {
    fn backup_settings(&self) -> Option<&BackupSettings> {
        Some(&self.directory.as_ref()?.comparison.settings)
    }

    /// Checks that the store keeps its writes. Only a serving portal also checks that it accepts them, as `/readyz`
    /// does, because `doctor` must change nothing.
    async fn check_store(&self) -> Result<Vec<Finding>> {
        if self.store.has_failed_file().await? {
            let text = "Redis has failed to write its append-only file, so do not restart it. Check its log and its \
                        free disk space, and then run `redis-cli bgrewriteaof`";
            return Ok(vec![Check::Store.finding(Problem, text)]);
        }
        let Some(serving) = &self.serving else { return Ok(Vec::new()) };
        serving.health.store.check().await?;
        Ok(vec![Check::Store.finding(Good, "accepts writes")])
    }

    async fn check_loss(&self) -> Result<Vec<Finding>> {
        Ok(vec![data::judge_loss(self.store.check_loss().await?.as_ref())])
    }

    fn check_mail(&self) -> Option<Finding> {
        let mail = &self.serving.as_ref()?.health.mail;
        if let Some(reason) = mail.problem() {
            return Some(Check::Mail.finding(Problem, format!("the portal cannot deliver emails: {reason}")));
        }
        (mail.has_just_delivered(self.backend.now()) && !self.backend.settings.holds_emails)
            .then(|| Check::Mail.finding(Good, "the mail server has accepted an email within the last minute"))
    }

    fn check_certificate(&self) -> Option<Finding> {
        Some(match self.serving.as_ref()?.certificate.as_ref()?.current() {
            Some(leaf) => certificate::judge(leaf.not_before..leaf.not_after, self.backend.now()),
            None => Check::Certificate
                .finding(Problem, "the certificate is not issued yet; see the portal's log for the reason"),
        })
    }

    /// Advises a closed portal to require a second factor, unless its operator has decided against that.
    fn check_second_factor(&self) -> Option<Finding> {
        let settings = &self.backend.settings;
        let is_lax = settings.is_second_factor_unset && !settings.require_second_factor;
        (is_lax && settings.sign_up != SignUp::Open && !settings.is_demo).then(|| {
            let text = "an email code alone opens an account that has no second factor; set require_second_factor = \
                        true, which gives people 7 days to add one, or set it to false to keep this";
            Check::SecondFactor.finding(Advice, text)
        })
    }

    async fn check_audit_log(&self) -> Result<Vec<Finding>> {
        let usage = self.admin.audit().usage().await.map_err(admin_error)?;
        let (severity, text) = match usage.warning(self.store.identity_memory().await?) {
            Some(warning) => (Advice, warning),
            None => {
                (Good, format!("takes {} of the {} bytes that audit.max_bytes allows", usage.bytes, usage.max_bytes))
            }
        };
        Ok(vec![Check::AuditLog.finding(severity, text)])
    }

    async fn check_backups(&self) -> Result<Vec<Finding>> {
        let Some(settings) = self.backup_settings() else { return Ok(vec![backups::unscheduled()]) };
        let (catalog, newest) = self.read_backups(settings).await?;

        let mut findings = vec![backups::judge_age(settings, newest.as_ref(), self.backend.now())];
        findings.extend(backups::judge_headers(&catalog));
        match &self.serving {
            Some(Serving { backups: health, .. }) => {
                findings.extend(backups::judge_attempts(settings, health.failures()));
                findings.extend(newest.filter(|it| health.has_gap_after(&it.header)).map(|_| backups::journal_gap()));
            }
            None => findings.extend(backups::judge_directory(settings)),
        }
        Ok(findings)
    }

    /// Compares the backup files with the store, and verifies the newest backup and its
    /// journal by reading them completely.
    async fn scrub_backups(&self) -> Result<Vec<Finding>> {
        let Some(directory) = &self.directory else { return Ok(Vec::new()) };
        let (sealer, settings) = (directory.service.backup_sealer(), &directory.comparison.settings);

        // Errors are ignored here, because other checks report an outage of the store, and an unreadable directory or
        // bucket.
        _ = Box::pin(directory.comparison.compare_bucket()).await;
        let others = Box::pin(directory.comparison.compare_folder()).await.unwrap_or_default();
        let mut findings = Vec::new();
        if matches!(self.backend.loss().await, Ok(None)) {
            findings.extend(backups::judge_other_portal(&others.of_other_portal));
            findings.extend(backups::judge_undone(&others.undone));
        }
        if let Ok((_, Some(newest))) = self.read_backups(settings).await {
            findings.extend(spawn_blocking(move || backups::verify(&newest, &sealer)).await?);
        }

        let health = self.serving.as_ref().map(|serving| &*serving.backups);
        if let Some(error) = directory.scrub_journal(health).await {
            let cure = if health.is_some() { "The portal is making" } else { "Start the portal, which makes" };
            let text = format!("a restore would lose changes: {error}. {cure} a new backup. Also check the disk");
            findings.push(Check::Backup.finding(Problem, text));
        }
        Ok(findings)
    }

    /// Returns all backups in the backup directory, and the newest backup that was made of this store.
    async fn read_backups(&self, settings: &BackupSettings) -> Result<(BackupCatalog, Option<Backup>)> {
        let dir = settings.dir.clone();
        let catalog = match spawn_blocking(move || BackupCatalog::of_backups(&dir)).await? {
            Ok(catalog) => catalog,
            // Carry on with an empty list. If the directory is missing, the first scheduled backup will create it. If
            // it is unreadable, a serving portal already reports that its backups fail.
            Err(error) if error.kind() == ErrorKind::NotFound || self.serving.is_some() => BackupCatalog::default(),
            Err(error) => bail!("{} cannot be read: {error}", settings.dir.display()),
        };

        let history = History::load(self.maintenance.store(), self.backend.now()).await?;
        let newest = catalog.newest_of(self.maintenance.store_identity(), &history).cloned();
        Ok((catalog, newest))
    }
}

fn scrub_interval(findings: &[Finding]) -> Duration {
    if findings.iter().any(|finding| finding.severity == Problem) { DAMAGED_SCRUB_INTERVAL } else { SCRUB_INTERVAL }
}

/// Converts the error with which a check has failed into a finding that reports a problem.
pub fn failure(check: Check, error: &anyhow::Error) -> Finding {
    check.finding(Problem, format_error_chain(&**error))
}

/// Runs one check with a time limit. If the check fails or times out, returns a finding that reports this as a problem.
async fn with_timeout(check: Check, findings: BoxFuture<'_, Result<Vec<Finding>>>) -> Result<Vec<Finding>, Finding> {
    let result = timeout(TIMEOUT, findings).await.context("the check timed out").flatten();
    result.map_err(|error| failure(check, &error))
}

/// Converts an `AdminError` to an `anyhow::Error`, for checks that call the administration service.
fn admin_error(error: AdminError) -> anyhow::Error {
    match error {
        AdminError::InternalError(error) => error.into(),
        AdminError::Refused(refusal) => anyhow!("refused: {refusal:?}"),
    }
}
