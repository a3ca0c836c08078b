//! The overview with fixture data.

use std::time::Duration;

use postern_admin::checks::{Check, Severity};
use postern_admin::status_api::BackupStatus;
use postern_core::model::Role;
use postern_identity::audit::{DailyCounts, Usage};
use postern_identity::people::{Coverage, StatusMatches};
use postern_management::{Administrators, Overview};
use postern_web::ui::samples::{Samples, at};

use super::{PAGE, Report, view};
use crate::health::Health;
use crate::sample_data::{failing, frame, healthy};
use crate::{Frame, Totals, directory};

const DAY: Duration = Duration::from_hours(24);

pub fn samples(samples: &mut Samples) {
    let administrator = || frame(PAGE, Role::Administrator);
    samples.add("admin-overview", PAGE, || view(administrator(), &troubled(), false));
    samples.add("admin-overview-auditor", PAGE, || view(frame(PAGE, Role::Auditor), &troubled(), true));
    samples.add("admin-overview-directory", PAGE, || {
        let health = Health { checks: failing(&[Check::DirectoryRuns]), ..healthy() };
        let report = Report { health, directory: Some(directory::samples::held()), ..empty() };
        view(Frame { has_directory: true, ..administrator() }, &report, false)
    });
    samples.add("admin-overview-checks", PAGE, || {
        let checks = failing(&[
            Check::DataLoss,
            Check::Records,
            Check::Clock,
            Check::Certificate,
            Check::Applications,
            Check::BackupUpload,
        ]);
        let backups = Some(BackupStatus { age: Some(DAY) });
        view(administrator(), &Report { health: Health { checks, ..healthy() }, backups, ..empty() }, false)
    });
    samples.add("admin-overview-empty", PAGE, || {
        view(Frame { totals: Totals::default(), ..administrator() }, &empty(), false)
    });
}

const fn nobody<T>() -> StatusMatches<T> {
    StatusMatches { total: 0, first: Vec::new() }
}

fn empty() -> Report {
    let overview = Overview {
        days: (0..3).rev().map(|ago| (at() - DAY * ago, DailyCounts::default())).collect(),
        coverage: Coverage::default(),
        not_enrolled: Vec::new(),
        can_remind: true,
        waiting_keys: nobody(),
        ending_soon: nobody(),
        administrators: Administrators { with_key: 0, without_key: None },
        expired_invitations: nobody(),
        rejected_invitations: nobody(),
        previous_secrets: Vec::new(),
        old_signing_keys_since: None,
        passkey_applications: 0,
        audit_usage: Usage { max_bytes: 1_000, ..Usage::default() },
        is_checklist_hidden: false,
        last_sample_day: None,
    };
    Report { overview, health: healthy(), store_memory: None, backups: None, directory: None }
}

fn troubled() -> Report {
    let day = |ago: u32| (at() - DAY * ago, DailyCounts { sign_ins: (600 * ago).into(), failures: (ago % 2).into() });
    let overview = Overview {
        days: (0..3).rev().map(day).collect(),
        coverage: Coverage { with_key: 31, with_code: 13, not_enrolled: 4, invited: 3, disabled: 1 },
        not_enrolled: vec!["Chloé Martin".into(), "Felix Brandt".into(), "hugo".into()],
        ending_soon: StatusMatches { total: 1, first: vec!["Bruno Keller".into()] },
        waiting_keys: StatusMatches { total: 1, first: vec!["Carmen Ruiz".into()] },
        administrators: Administrators { with_key: 1, without_key: None },
        expired_invitations: StatusMatches { total: 2, first: vec!["Pavel Dvořák".into(), "Uma Patel".into()] },
        previous_secrets: vec![("forge".into(), "Forge".into())],
        old_signing_keys_since: Some(at() - DAY * 400),
        passkey_applications: 1,
        audit_usage: Usage { bytes: 790, change_bytes: 100, max_bytes: 1_000, ..Usage::default() },
        ..empty().overview
    };
    let backups = Some(BackupStatus { age: Some(DAY * 9) });
    let problems = [Check::Store, Check::Mail, Check::Backup].map(|check| check.finding(Severity::Problem, ""));
    let checks = problems.into_iter().chain([Check::AuditLog.finding(Severity::Advice, "")]).collect();
    let health = Health { checks, ..healthy() };
    Report { overview, health, backups, ..empty() }
}
