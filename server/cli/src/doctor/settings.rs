//! Reviews the configuration.

use postern_admin::checks::Severity::{Advice, Good};
use postern_admin::checks::{Check, Finding};
use postern_config::{Config, HAS_ORGANISATION, MasterKeys, PublicOrigin};
use postern_core::rules::{Availability, SignUp};
use postern_maintenance::OLD_KEY_GRACE_DAYS;

use crate::commands::is_world_writable;

pub(super) fn check(config: &Config) -> Vec<Finding> {
    let mut findings =
        vec![check_origin(&config.public_origin), check_master_keys(&config.master_keys), check_public_access(config)];

    for path in config.exposed_secret_files() {
        let text = format!("secret file {} is accessible to other users; chmod 600 it", path.display());
        findings.push(Check::Files.finding(Advice, text));
    }

    if is_world_writable(&config.data_dir).unwrap_or(false) {
        let text = format!(
            "every user can put files into {}; make the portal's user the owner of this directory, and chmod 700 it",
            config.data_dir.display()
        );
        findings.push(Check::Files.finding(Advice, text));
    }
    findings
}

fn check_origin(origin: &PublicOrigin) -> Finding {
    if origin.is_loopback() {
        return Check::PublicOrigin.finding(Advice, format!("{origin} is only reachable from this machine"));
    }
    Check::PublicOrigin
        .finding(Good, format!("passkeys are bound to {} and stop working if the host changes", origin.host()))
}

/// Reports what a stranger can do on this portal without an account or an invitation.
fn check_public_access(config: &Config) -> Finding {
    let features = config.settings.features;
    let is_public = |availability| availability == Availability::Everyone;
    let in_demo = if HAS_ORGANISATION {
        "read the demo's emails and enter its admin console (smtp.url is not set)"
    } else {
        "read the demo's emails (smtp.url is not set)"
    };
    let abilities = [
        (config.settings.sign_up == SignUp::Open, "create an account (sign_up)"),
        (is_public(features.walkthrough), "use the walkthrough (features.walkthrough)"),
        (is_public(features.vault), "create a vault (features.vault)"),
        (is_public(features.quorum), "create a quorum (features.quorum)"),
        (is_public(features.mfa_api) && config.gateway_key.is_none(), "request an API key (features.mfa_api)"),
        (config.is_demo(), in_demo),
    ];
    let abilities: Vec<_> =
        abilities.into_iter().filter_map(|(is_possible, text)| is_possible.then_some(text)).collect();

    if abilities.is_empty() {
        return Check::Strangers.finding(Good, "can create nothing without an account");
    }
    Check::Strangers.finding(Advice, format!("can {}", abilities.join(", ")))
}

fn check_master_keys(keys: &MasterKeys) -> Finding {
    match keys {
        MasterKeys::Generated => Check::MasterKey.finding(
            Advice,
            "the key is stored next to the data that it protects; in production, set master_key or \
                 master_key_file",
        ),
        MasterKeys::Configured(keys) if keys.len() > 1 => Check::MasterKey.finding(
            Advice,
            format!(
                "{} keys are set; run `postern rotate-keys` once, and remove the older ones {OLD_KEY_GRACE_DAYS} days \
                 after that",
                keys.len()
            ),
        ),
        MasterKeys::Configured(_) => {
            Check::MasterKey.finding(Good, "one key is set; keep a copy of it, separately from your backups")
        }
    }
}
