//! Converts the queued jobs. The key under which a job is encrypted tells its kind.

use anyhow::Result;
use postern_core::port::{Key, Lane};
use rmpv::Value;

use super::in_identity_slot;
use crate::data::Data;
use crate::value::{Fields as _, object};
use crate::versions::v7::user_key;

/// Call this after the digests have moved. A job that cannot be read is dropped, as a worker would drop it.
pub fn convert(data: &Data<'_>) -> Result<()> {
    let logout_key = Key::new("oidc", "oidc-logout");
    data.edit_jobs(|job| {
        if let Some(logout) = data.decrypt(&logout_key, &job.value) {
            job.lane = Lane::Logout;
            job.value = data.encrypt(&in_identity_slot(&logout_key), &logout);
        } else if let Some(email_job) = email_job(data, &job.value)? {
            job.value = data.seal(&Key::new("emails", "email"), &object([email_job]))?;
        } else {
            return Ok(false);
        }
        Ok(true)
    })
}

/// Returns the name of the new variant, and its contents.
fn email_job(data: &Data<'_>, sealed: &[u8]) -> Result<Option<(&'static str, Value)>> {
    let open = |name| data.open(&Key::new("letters", name), sealed);
    if let Some(email) = open("letter") {
        return Ok(Some(("Email", email)));
    }

    if let Some(mut notice) = open("restore-notice") {
        let key = user_key(notice["account"]["slot"].as_str().unwrap_or_default());
        notice.set("account", object([("slot", key.slot().into()), ("name", key.name().into())]));
        return Ok(Some(("RestoreNotice", notice)));
    }

    let Some(mut job) = open("digest") else { return Ok(None) };
    let key = Key::new(job["slot"].as_str().unwrap_or_default(), format_args!("digest/{}", job["period_end"]));
    let Some(mut digest) = data.get(&in_identity_slot(&key))? else { return Ok(None) };
    Ok(Some(("Digest", object([("to", digest.take("to")), ("period_end", job.take("period_end"))]))))
}
