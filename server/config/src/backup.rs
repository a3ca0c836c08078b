//! Scheduled backups.

use std::path::PathBuf;
use std::time::Duration;

use postern_identity::settings;
use postern_identity::settings::{Field, ParseResult, expected, optional, setting};
use url::Url;

use super::demo;
use super::parse::{self, NEVER};

settings! {
    struct BackupSection {
        /// Directory in which Postern keeps its backups and its journal, preferably on another disk. The default is the folder
        /// `backups` in `data_dir`. A demo makes backups only if this is set.
        dir: Option<PathBuf> = optional("backup.dir", parse::directory),
        /// Time between scheduled backups: 1h to 720h. `never` turns off both the backups and the journal.
        interval: Option<Duration> = setting("backup.every", "24h", parse_interval),
        /// How many scheduled backups to keep, counting one for each `backup.every`. Add two more numbers to keep
        /// weekly and monthly backups too: `14,8,12` keeps the latest 14, plus 8 weekly and 12 monthly backups.
        retention: Retention = setting("backup.keep", "14", parse_retention).allow_array(),
        /// S3 bucket to which Postern uploads its backups, as `s3://bucket/folder`. The credentials come from the
        /// `AWS_*` environment variables, or from the role of the cloud instance.
        bucket: Option<Url> = optional("backup.bucket", bucket),
    }
}

#[derive(Clone, Debug)]
pub struct BackupSettings {
    pub dir: PathBuf,
    /// The directory of the embedded store, for which backups must leave room.
    pub data_dir: PathBuf,
    pub interval: Duration,
    pub retention: Retention,
    pub bucket: Option<Url>,
}

/// How many backups are kept: one for each of the last `newest` backup intervals, the last `weeks` weeks and the last
/// `months` months.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retention {
    pub newest: usize,
    pub weeks: usize,
    pub months: usize,
}

pub(super) fn section() -> Field<Option<BackupSettings>> {
    BackupSection::section().validate(|BackupSection { dir, interval, retention, bucket }, reader| {
        let Some(interval) = interval else {
            if bucket.is_some() {
                reader.error("backup.bucket", "has no effect while backup.every is never; remove one of the two");
            }
            return Some(None);
        };

        let data_dir = PathBuf::from(reader.text("data_dir")?);
        let is_on = demo::is_real_portal(reader) || dir.is_some() || bucket.is_some();
        let dir = dir.unwrap_or_else(|| data_dir.join("backups"));
        Some(is_on.then_some(BackupSettings { dir, data_dir, interval, retention, bucket }))
    })
}

fn parse_interval(text: &str) -> ParseResult<Option<Duration>> {
    if text == NEVER {
        return Ok(None);
    }
    let interval = parse::duration(1..=720, "h")(text);
    interval.map(Some).map_err(|_| expected(format!("a duration from 1h to 720h, or {NEVER}"), text))
}

fn parse_retention(text: &str) -> ParseResult<Retention> {
    let mut parts = text.split(',');
    let newest = parse::integer(1..=1_000)(parts.next().unwrap_or_default())?;
    let weeks = parts.next().map_or(Ok(0), parse::integer(0..=520))?;
    let months = parts.next().map_or(Ok(0), parse::integer(0..=120))?;
    if parts.next().is_some() {
        return Err(expected("at most three numbers (newest, weekly, monthly), such as 14,8,12", text));
    }
    Ok(Retention { newest, weeks, months })
}

/// Parses an `s3://` URL. Errors omit the URL, which may contain a password.
fn bucket(text: &str) -> ParseResult<Url> {
    let url = Url::parse(text).ok().filter(|url| {
        let is_host_only = url.username().is_empty() && url.password().is_none() && url.port().is_none();
        url.scheme() == "s3" && url.host_str().is_some() && is_host_only && url.query().is_none()
    });
    url.ok_or_else(|| "expected s3://bucket/folder; set credentials and endpoint in AWS_* variables".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retention_accepts_one_to_three_numbers() {
        assert_eq!(parse_retention("14"), Ok(Retention { newest: 14, weeks: 0, months: 0 }));
        assert_eq!(parse_retention("14, 8,12"), Ok(Retention { newest: 14, weeks: 8, months: 12 }));
        for text in ["", "0", "14,", "14,x", "1,2,3,4", "-1"] {
            parse_retention(text).expect_err(text);
        }
    }

    #[test]
    fn bucket_url_with_credentials_or_endpoint_is_rejected() {
        assert!(bucket("s3://company/mfa").is_ok() && bucket("s3://company").is_ok());
        for text in
            ["", "company", "https://company/mfa", "s3://key:secret@company", "s3://minio:9000/company", "s3:///x"]
        {
            let error = bucket(text).expect_err(text);
            assert!(!error.contains("secret"), "{error:?}");
        }
    }
}
