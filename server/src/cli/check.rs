//! `postern check-config --connect`: checks that store, master key, mail server and certificate match the configuration.
//! Changes nothing, and can run beside a running portal.

use std::fmt::Display;
use std::io;
use std::path::Path;

use postern_app::maintenance::Checked;

use super::operator::{Connection, Request};
use crate::app::{Platform, ServeError};
use crate::config::{CertificateFiles, CertificateSource, Config, Mail, TlsSettings};
use crate::connections::Certificate;
use crate::{mail, store};

/// Runs all checks and prints their results. Returns an error if one of them failed.
pub async fn connect(config: &Config) -> Result<(), ServeError> {
    let mut failed = false;
    let mut checks = vec![("store", store(config).await), ("mail", mail(config).await)];
    if let Some(TlsSettings { certificate: CertificateSource::Files(files), .. }) = &config.tls {
        checks.push(("certificate", certificate(files, config.public_origin.host())));
    }
    for (what, outcome) in checks {
        match outcome {
            Ok(found) => println!("{what}: {found}"),
            Err(why) => {
                failed = true;
                println!("{what}: FAILED: {why}");
            }
        }
    }
    if failed { Err(ServeError::CheckFailed) } else { Ok(()) }
}

/// Checks the store. Returns what was found.
pub async fn store(config: &Config) -> Result<String, ServeError> {
    if !store::is_shared(config) {
        let folder = &config.data_dir;
        if let Some(found) = check_running_portal(config).await? {
            return Ok(found);
        }
        if !store::is_there(config) {
            check_writable(folder).map_err(|error| named(folder, &error))?;
            return Ok(format!("there is none in {} (data_dir) yet; the first start makes it", folder.display()));
        }
    }
    let opened = store::open(config).await?;
    opened.store().ping().await?;
    let masters = config.known_master_keys()?.unwrap_or_default();
    let now = Platform::default().clock.now();
    let expected = store::read_marker(&config.data_dir)?;
    let checked = postern_app::maintenance::check(&*opened.store(), &masters, expected.as_deref(), now).await?;
    let about = opened.about().await;
    let kind = if about.is_shared { "Redis" } else { "the embedded store" };
    let version = about.version.map(|version| format!(" {version}")).unwrap_or_default();
    Ok(match checked {
        Checked::Opens { identity, .. } if expected.is_some() => {
            format!("{kind}{version} answers, the master key opens it, and it is the one in use before ({identity})")
        }
        Checked::Opens { .. } => format!("{kind}{version} answers, and the master key opens it"),
        Checked::Empty => format!("{kind}{version} answers; it is empty, so any master key will do"),
    })
}

/// Lets the running portal check its store, since only one process can open the embedded store. Returns `None` if no
/// portal is running.
async fn check_running_portal(config: &Config) -> Result<Option<String>, ServeError> {
    let masters = config.known_master_keys()?.unwrap_or_default();
    let sealed = postern_app::maintenance::seal_canary(&masters, &*Platform::default().entropy);
    let Some(connection) = Connection::open(&config.data_dir).await? else { return Ok(None) };
    let reply = connection.send(&Request::CheckConfig { canary: sealed }, |_| Ok(())).await;
    reply.map_err(|error| anyhow::anyhow!("the running portal: {error}"))?;
    let folder = config.data_dir.display();
    Ok(Some(format!("the portal that runs over {folder} has it open, answers, and has the same master key")))
}

/// Checks the mail server. Returns what was found.
pub async fn mail(config: &Config) -> Result<String, ServeError> {
    let Mail::Smtp(settings) = &config.mail else {
        return Ok("none: this is the demo, which shows its letters at /outbox".to_owned());
    };
    mail::reach(config).await?;
    let (server, from) = (&settings.server, &settings.from.address);
    Ok(format!("{}:{} answers and takes letters from {from}", server.host, server.port))
}

/// Checks the files of the certificate. Returns what was found.
fn certificate(files: &CertificateFiles, host: &str) -> Result<String, ServeError> {
    let found = Certificate::read(files, host)?;
    Ok(format!("it is for {host}, and expires at {}", found.expires))
}

/// Checks that this user could create a store, by creating a file and deleting it at once.
fn check_writable(folder: &Path) -> io::Result<()> {
    let there = folder.ancestors().find(|path| path.exists()).unwrap_or_else(|| Path::new("."));
    let draft = there.join(format!(".postern-check-{}", std::process::id()));
    std::fs::OpenOptions::new().write(true).create_new(true).open(&draft)?;
    std::fs::remove_file(draft)
}

fn named(folder: &Path, error: &dyn Display) -> anyhow::Error {
    anyhow::anyhow!("data_dir {} cannot be made or written: {error}", folder.display())
}
