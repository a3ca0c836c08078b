//! `postern doctor`: examines an installation and says what to change. Changes nothing, and can run beside a running
//! portal.

mod proxy;

use std::fmt;
use std::time::Duration;

use clap::Args;
use postern_core::model::Timestamp;
use postern_core::port::Clock as _;
use rsntp::AsyncSntpClient;
use serde::Serialize;

use crate::app::ServeError;
use crate::backup;
use crate::cli::check;
use crate::cli::health_check::waits_for_certificate;
use crate::config::{CertificateFiles, CertificateSource, Config, MasterKeys, VERSION};
use crate::connections::Certificate;
use crate::platform::SystemClock;
use crate::store;

/// The difference between this machine's clock and an NTP server's from which on it is reported, in seconds.
const CLOCK_DIFFERENCE: f64 = 2.0;

/// The remaining validity from which on an expiring certificate is a problem. By then it should have been replaced.
const EXPIRES_SOON: Duration = Duration::from_hours(7 * 24);

/// The age of a version from which on it is reported.
const OLD: Duration = Duration::from_hours(180 * 24);

/// The arguments of `postern doctor`.
#[derive(Debug, Args)]
pub struct DoctorArgs {
    /// Also sends a request to the public origin, and shows how it arrives through the proxies
    #[arg(long)]
    from_proxy: bool,
    /// Also compares the clock with this NTP server
    #[arg(long, value_name = "HOST")]
    ntp: Option<String>,
    /// Prints JSON
    #[arg(long)]
    json: bool,
}

/// A backup is late if the last one is older than this many intervals.
const LATE: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Severity {
    Ok,
    /// It works, but should be changed.
    Advice,
    /// It does not work.
    Problem,
}

#[derive(Debug, Serialize)]
struct Finding {
    subject: &'static str,
    severity: Severity,
    text: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let severity = match self.severity {
            Severity::Ok => "ok",
            Severity::Advice => "ADVICE",
            Severity::Problem => "PROBLEM",
        };
        write!(f, "{severity:<8} {}: {}", self.subject, self.text)
    }
}

/// Examines everything and prints the findings. Returns an error if something does not work.
pub async fn examine(config: &Config, args: DoctorArgs) -> Result<(), ServeError> {
    let mut findings = vec![of("store", check::store(config).await), of("mail", check::mail(config).await)];
    if store::is_shared(config) {
        findings.extend(redis(config).await);
    }
    findings.extend([origin(config), master_key(config), backups(config)]);
    findings.extend(version());
    match config.tls.as_ref().map(|tls| &tls.certificate) {
        Some(CertificateSource::Files(files)) => findings.push(certificate(files, config.public_origin.host())),
        Some(CertificateSource::Acme(_)) if waits_for_certificate(config).await => {
            findings.push(problem("certificate", "the authority has issued none yet; the log of the portal says why"));
        }
        _ => {}
    }
    if args.from_proxy {
        findings.push(proxy::examine(config).await);
    }
    if let Some(server) = &args.ntp {
        findings.push(clock(server).await);
    }
    findings.extend(config.exposed_secret_files().into_iter().map(|path| {
        advice("files", format!("other users of this machine may read {path}, which holds secrets; chmod 600 it"))
    }));
    if args.json {
        println!("{}", serde_json::json!(findings));
    } else {
        for finding in &findings {
            println!("{finding}");
        }
    }
    let has_problem = findings.iter().any(|finding| finding.severity == Severity::Problem);
    if has_problem { Err(ServeError::CheckFailed) } else { Ok(()) }
}

fn of(subject: &'static str, checked: Result<String, ServeError>) -> Finding {
    match checked {
        Ok(text) => ok(subject, text),
        Err(why) => problem(subject, why.to_string()),
    }
}

fn ok(subject: &'static str, text: impl Into<String>) -> Finding {
    Finding { subject, severity: Severity::Ok, text: text.into() }
}

fn problem(subject: &'static str, text: impl Into<String>) -> Finding {
    Finding { subject, severity: Severity::Problem, text: text.into() }
}

fn advice(subject: &'static str, text: impl Into<String>) -> Finding {
    Finding { subject, severity: Severity::Advice, text: text.into() }
}

async fn redis(config: &Config) -> Vec<Finding> {
    let advised = async { store::open(config).await?.advice(SystemClock.now()).await.map_err(ServeError::from) };
    match advised.await {
        Ok(all) => all.into_iter().map(|text| advice("redis", text)).collect(),
        // The check of the store has reported it.
        Err(_) => Vec::new(),
    }
}

fn origin(config: &Config) -> Finding {
    let origin = &config.public_origin;
    if origin.is_loopback() {
        return advice("public_origin", format!("{origin} is for this machine only"));
    }
    if !origin.is_https() {
        return advice("public_origin", format!("{origin} is not encrypted; security keys and cookies need https"));
    }
    ok("public_origin", format!("security keys are bound to {}; another host would need new ones", origin.host()))
}

fn master_key(config: &Config) -> Finding {
    match &config.master_keys {
        MasterKeys::Generated => advice(
            "master_key",
            "it is in the data folder, so a thief of the folder has both; set master_key for real use",
        ),
        MasterKeys::Configured(keys) if keys.len() > 1 => advice(
            "master_key",
            format!("{} keys are given; `postern rotate-keys` makes the older ones unnecessary", keys.len()),
        ),
        MasterKeys::Configured(_) => ok("master_key", "one key is given; keep a copy where the backups are not"),
    }
}

fn backups(config: &Config) -> Finding {
    let Some(settings) = &config.backup else {
        return advice("backup", "there are no regular backups; set backup.dir, or run `postern backup` from cron");
    };
    let folder = settings.folder.display();
    match backup::newest_in(&settings.folder).map(|(_, age)| age) {
        Some(age) if age <= settings.every * LATE => {
            ok("backup", format!("the last one in {folder} is {} old", hours(age)))
        }
        Some(age) => {
            let age = hours(age);
            problem("backup", format!("the last one in {folder} is {age} old; look for \"backup failed\" in the log"))
        }
        None => {
            advice("backup", format!("there is none in {folder} yet; the running portal makes the first at its start"))
        }
    }
}

fn hours(age: Duration) -> String {
    format!("{} h", age.as_secs() / 3_600)
}

/// Compares the clock of this machine, on which the codes of authenticator apps depend, with an NTP server.
async fn clock(server: &str) -> Finding {
    match AsyncSntpClient::new().synchronize(server).await {
        Ok(time) => {
            let difference = time.clock_offset().as_secs_f64().abs();
            let text = format!("{server} and this machine differ by {difference:.1} s");
            if difference < CLOCK_DIFFERENCE { ok("clock", text) } else { problem("clock", text + "; synchronise it") }
        }
        Err(error) => problem("clock", format!("{server} does not tell the time: {error}")),
    }
}

fn certificate(files: &CertificateFiles, host: &str) -> Finding {
    match Certificate::read(files, host) {
        Ok(found) => {
            let (now, expires) = (SystemClock.now(), found.expires);
            if now < found.begins || expires <= now {
                return problem("certificate", format!("it is valid from {} to {expires}, and not now", found.begins));
            }
            let left = now.until(expires);
            let text = format!("it expires in {} days, at {expires}", left.as_secs() / 86_400);
            if left > EXPIRES_SOON { ok("certificate", text) } else { problem("certificate", text) }
        }
        Err(error) => problem("certificate", error.to_string()),
    }
}

/// Reports a release that is old. Other builds do not know their age.
fn version() -> Option<Finding> {
    let built: i64 = env!("BUILD_COMMITTED").parse().ok()?;
    let age = Timestamp::from_secs(built).until(SystemClock.now());
    let text = format!("{VERSION} is {} days old", age.as_secs() / 86_400);
    Some(if age < OLD { ok("version", text) } else { advice("version", text + "; look for a newer one") })
}
