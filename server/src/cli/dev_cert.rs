//! `postern dev-cert`: a certificate for development, from an authority that exists only to be trusted for it.

use std::fs::{self, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use clap::Args;
use postern_core::port::Clock as _;
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, KeyUsagePurpose,
};
use time::{Duration, OffsetDateTime};

use crate::config::CertificateFiles;
use crate::connections::Certificate;
use crate::platform::SystemClock;

/// How long the certificate is valid. Browsers refuse more than 825 days, also from an authority of one's own.
const VALID: Duration = Duration::days(365);

/// The remaining validity with which a certificate is kept.
const ENOUGH: std::time::Duration = std::time::Duration::from_hours(30 * 24);

#[derive(Debug, Args)]
pub struct DevCertArgs {
    /// The folder for ca.pem, certificate.pem and key.pem
    #[arg(value_name = "FOLDER", default_value = "data/dev-cert")]
    pub folder: PathBuf,
    /// The host that the certificate is for, besides localhost
    #[arg(long, value_name = "HOST", default_value = "postern.localhost")]
    pub host: String,
}

/// Error returned when no certificate was made.
#[derive(Debug, thiserror::Error)]
pub enum DevCertError {
    #[error("the certificate cannot be made: {0}")]
    Certificate(#[from] rcgen::Error),
    #[error("{0} cannot be written: {1}")]
    File(PathBuf, io::Error),
    #[error("{0} is not from this command, which would replace it. Name another folder")]
    Foreign(PathBuf),
}

/// Makes a certificate, unless the folder has one for this host that is valid for long enough.
pub fn prepare(args: &DevCertArgs) -> Result<(), DevCertError> {
    let [certificate, key] = ["certificate.pem", "key.pem"].map(|name| args.folder.join(name));
    let files = CertificateFiles { certificate, key };
    if Certificate::read(&files, &args.host).is_ok_and(|known| SystemClock.now() + ENOUGH < known.expires) {
        println!("{} is still valid.", files.certificate.display());
        return Ok(());
    }
    let CertificateFiles { certificate, key } = files;
    // This command writes it first.
    if !args.folder.join("ca.pem").exists()
        && let Some(foreign) = [certificate, key].into_iter().find(|path| path.exists())
    {
        return Err(DevCertError::Foreign(foreign));
    }
    write(args)
}

/// Writes the certificate of a new authority, and one that it issued. Its key is thrown away, so that nobody can issue
/// another certificate that is trusted.
fn write(args: &DevCertArgs) -> Result<(), DevCertError> {
    let now = OffsetDateTime::UNIX_EPOCH + Duration::seconds(SystemClock.now().as_millis() / 1000);
    let mut authority = CertificateParams::default();
    authority.distinguished_name.push(DnType::CommonName, "Postern development");
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    (authority.not_before, authority.not_after) = (now - Duration::days(1), now + VALID);
    let authority_key = KeyPair::generate()?;
    let authority_certificate = authority.self_signed(&authority_key)?;

    let mut certificate = CertificateParams::new([&args.host, "localhost", "127.0.0.1", "::1"].map(str::to_owned))?;
    certificate.distinguished_name.push(DnType::CommonName, args.host.as_str());
    certificate.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    (certificate.not_before, certificate.not_after) = (authority.not_before, authority.not_after);
    certificate.use_authority_key_identifier_extension = true;
    let key = KeyPair::generate()?;
    let certificate = certificate.signed_by(&key, &Issuer::new(authority, authority_key))?;

    fs::create_dir_all(&args.folder).map_err(|error| DevCertError::File(args.folder.clone(), error))?;
    let [authority_file, certificate_file, key_file] =
        ["ca.pem", "certificate.pem", "key.pem"].map(|name| args.folder.join(name));
    save(&authority_file, &authority_certificate.pem(), 0o644)?;
    save(&certificate_file, &certificate.pem(), 0o644)?;
    save(&key_file, &key.serialize_pem(), 0o600)?;
    println!("{}, {} and {} are written.", authority_file.display(), certificate_file.display(), key_file.display());
    println!("Trust {} in your browser; for Chromium on Linux:", authority_file.display());
    println!("  certutil -d sql:$HOME/.pki/nssdb -A -t C,, -n postern-dev -i {}", authority_file.display());
    Ok(())
}

fn save(path: &Path, text: &str, mode: u32) -> Result<(), DevCertError> {
    let written = || {
        // An older file may have other rights.
        let _ = fs::remove_file(path);
        OpenOptions::new().write(true).create_new(true).mode(mode).open(path)?.write_all(text.as_bytes())
    };
    written().map_err(|error| DevCertError::File(path.to_owned(), error))
}
