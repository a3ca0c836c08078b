//! Describes an audit event in one translated sentence.
//!
//! The message is first formatted with placeholders, called *slots*: each argument is replaced by its own name between
//! two [`SLOT`] characters. The slots are then replaced by links and bold text. In this way, text that people have
//! typed never passes through the message, where it could imitate a slot.

use postern_admin::AuditEntry;
use postern_core::factor::{email_code, hotp, passkey, recovery_codes, totp};
use postern_core::model::{AccessCode, EmailAddress};
use postern_identity::audit::detail::{SAMPLE_RESET, is_expiry, parse_new_level, parse_renaming};
use postern_identity::audit::{Action, ActorKind, AuditEvent};
use postern_web::ui::prelude::*;

use super::quorum;
use crate::components::{application_url, isolated, linked, person_mention};

/// Formats the message `$id` with a placeholder (a slot) in place of each named argument. `sentence` fills in the
/// placeholders later.
macro_rules! with_slots {
    ($id:literal, $($name:ident),+) => {
        t!($id, $($name = concat!("\0", stringify!($name), "\0")),+)
    };
}

pub fn sentence(entry: &AuditEntry) -> AnyView {
    let template = template(&entry.event);
    let parts = template.split(SLOT).enumerate();
    let parts = parts.map(|(index, part)| if index % 2 == 0 { part.to_owned().into_any() } else { fill(part, entry) });
    parts.collect_view().into_any()
}

#[expect(clippy::too_many_lines, reason = "one line for each sentence")]
fn template(event: &AuditEvent) -> String {
    let is_own = event.actor.id.is_some() && event.actor.id == event.subject_id();
    let is_from_file = event.actor.kind == ActorKind::System;
    let is_by_password = event.actor.kind == ActorKind::AppPassword;

    match event.action {
        Action::AccountCreated => with_slots!("console-event-account-created", subject),
        Action::AccountDeleted if is_own => with_slots!("console-event-own-account-deleted", actor),
        Action::AccountDeleted => with_slots!("console-event-account-deleted", actor, subject),
        Action::AccountDisabled => with_slots!("console-event-account-disabled", actor, subject),
        Action::AccountEnabled => with_slots!("console-event-account-enabled", actor, subject),
        Action::EndDateChanged => with_slots!("console-event-end-date-changed", actor, subject),
        Action::AccountExported => with_slots!("console-event-account-exported", actor),
        Action::AccountRenamed if is_own => with_slots!("console-event-own-account-renamed", actor),
        Action::AccountRenamed => with_slots!("console-event-account-renamed", actor, subject),
        Action::AccountReported => with_slots!("console-event-account-reported", subject),
        Action::AccountUnlocked => with_slots!("console-event-account-unlocked", actor, subject),
        Action::AddressChanged if is_own => with_slots!("console-event-own-address-changed", actor, address),
        Action::AddressChanged => with_slots!("console-event-address-changed", actor, subject, address),
        Action::AddressProposed => with_slots!("console-event-address-proposed", actor, subject, address),
        Action::AddressReleased => with_slots!("console-event-address-released", actor, address),
        Action::AddressRestored => with_slots!("console-event-address-restored", subject, address),
        Action::AdminTokenCreated => with_slots!("console-event-admin-token-created", actor, name),
        Action::AdminTokenRevoked => with_slots!("console-event-admin-token-revoked", actor, name),
        Action::ApiKeyActivated => with_slots!("console-event-api-key-activated", name, address),
        Action::ApiKeyDeleted => with_slots!("console-event-api-key-deleted", actor, name, address),
        Action::ApiKeyDisabled => with_slots!("console-event-api-key-disabled", actor, name, address),
        Action::ApiKeyEmailCodesChanged => {
            with_slots!("console-event-api-key-email-codes-changed", actor, name, address)
        }
        Action::ApiKeyHandedOver => with_slots!("console-event-api-key-handed-over", actor, name, address, subject),
        Action::ApiKeyResumed => with_slots!("console-event-api-key-resumed", actor, name, address),
        Action::ApiKeyRotated => with_slots!("console-event-api-key-rotated", name, address),
        Action::ApiKeySuspended => with_slots!("console-event-api-key-suspended", actor, name, address),
        Action::AppPasswordCreated => with_slots!("console-event-app-password-created", actor, name),
        Action::AppPasswordRemoved => with_slots!("console-event-app-password-removed", actor, name),
        Action::ApplicationChanged if is_from_file => {
            with_slots!("console-event-file-application-changed", application)
        }
        Action::ApplicationChanged if parse_new_level(detail(event)).is_some() => {
            with_slots!("console-event-application-level-changed", actor, application, level)
        }
        Action::ApplicationChanged => with_slots!("console-event-application-changed", actor, application),
        Action::ApplicationLocked => with_slots!("console-event-application-locked", application, subject),
        Action::ApplicationOpened if event.actor.kind == ActorKind::Radius => {
            with_slots!("console-event-application-opened-by-radius", actor, application, method)
        }
        Action::ApplicationOpened if is_by_password => {
            with_slots!("console-event-application-opened-with-password", actor, application)
        }
        Action::ApplicationOpened => with_slots!("console-event-application-opened", actor, application),
        Action::ApplicationRegistered if is_from_file => {
            with_slots!("console-event-file-application-registered", application)
        }
        Action::ApplicationRegistered => with_slots!("console-event-application-registered", actor, application),
        Action::ApplicationRemoved if is_from_file => {
            with_slots!("console-event-file-application-removed", application)
        }
        Action::ApplicationRemoved => with_slots!("console-event-application-removed", actor, application),
        Action::ApplicationSecretRemoved => with_slots!("console-event-secret-removed", actor, application),
        Action::ApplicationSecretReplaced => with_slots!("console-event-secret-replaced", actor, application),
        Action::ApplicationSecretShown => with_slots!("console-event-totp-secret-shown", actor, application),
        Action::ApplicationCodeShown => with_slots!("console-event-shared-code-shown", actor, application),
        Action::ApplicationUnlocked => with_slots!("console-event-application-unlocked", actor, application),
        Action::AccessReviewExported => with_slots!("console-event-access-review-exported", actor),
        Action::AuditExported => with_slots!("console-event-audit-exported", actor),
        Action::CommandRun => with_slots!("console-event-command-run", actor, name),
        Action::DirectoryAccountAdded => with_slots!("console-event-directory-account-added", actor, subject),
        Action::DirectoryConfirmed => with_slots!("console-event-directory-confirmed", actor),
        Action::DirectoryLinked => with_slots!("console-event-directory-linked", actor, subject, name),
        Action::DirectoryNameDropped => with_slots!("console-event-directory-name-dropped", actor, subject, name),
        Action::DirectoryNameGiven => with_slots!("console-event-directory-name-given", actor, subject, name),
        Action::DirectoryUnlinked => with_slots!("console-event-directory-unlinked", actor, subject),
        Action::EventsDropped if is_expiry(detail(event)) => t!("console-event-events-expired"),
        Action::EventsDropped if detail(event) == SAMPLE_RESET => t!("console-event-sample-reset"),
        Action::EventsDropped => t!("console-event-events-dropped"),
        Action::FactorAdded => with_slots!("console-event-factor-added", actor, name),
        Action::FactorAnomaly => with_slots!("console-event-factor-anomaly", subject),
        Action::FactorApproved if is_own => with_slots!("console-event-own-factor-approved", actor, name),
        Action::FactorApproved => with_slots!("console-event-factor-approved", actor, name, subject),
        Action::FactorCloned => with_slots!("console-event-factor-cloned", name, subject),
        Action::FactorLocked => with_slots!("console-event-factor-locked", subject, method),
        Action::FactorRemoved if is_own => with_slots!("console-event-own-factor-removed", actor, name),
        Action::FactorRemoved => with_slots!("console-event-factor-removed", actor, name, subject),
        Action::FactorRenamed => with_slots!("console-event-factor-renamed", actor, name),
        Action::VaultLinked => with_slots!("console-event-vault-linked", actor, name),
        Action::VaultUnlinked => with_slots!("console-event-vault-unlinked", actor, name),
        Action::FactorThrottled => with_slots!("console-event-factor-throttled", subject, method),
        Action::FactorVerified => with_slots!("console-event-factor-verified", actor, method),
        Action::FactorsReset => with_slots!("console-event-factors-reset", actor, subject),
        Action::GroupChanged if parse_renaming(detail(event)).is_some() => {
            with_slots!("console-event-group-renamed", actor, old, new)
        }
        Action::GroupChanged => with_slots!("console-event-group-changed", actor, name),
        Action::GroupCreated => with_slots!("console-event-group-created", actor, name),
        Action::GroupDeleted => with_slots!("console-event-group-deleted", actor, name),
        Action::GroupJoined => with_slots!("console-event-group-joined", actor, subject, name),
        Action::GroupLeft => with_slots!("console-event-group-left", actor, subject, name),
        Action::HardwareTokenAssigned => with_slots!("console-event-token-assigned", actor, name, subject),
        Action::HardwareTokenDeleted => with_slots!("console-event-token-deleted", actor, name),
        Action::HardwareTokenImported => with_slots!("console-event-token-imported", actor, name),
        Action::HardwareTokenWithdrawn => with_slots!("console-event-token-withdrawn", actor, name, subject),
        Action::InvitationRevoked => with_slots!("console-event-invitation-revoked", actor, subject),
        Action::InvitationSent => with_slots!("console-event-invitation-sent", actor, subject),
        Action::HeldEmailsRead => with_slots!("console-event-held-emails-read", actor, address),
        Action::LogLevelChanged => with_slots!("console-event-log-level-changed", actor, name),
        Action::AdminRefused if event.subject.is_some() => {
            with_slots!("console-event-admin-refused-for", actor, subject)
        }
        Action::AdminRefused => with_slots!("console-event-admin-refused", actor),
        Action::QuorumApproved => with_slots!("console-event-quorum-approved", actor, quorum),
        Action::QuorumCodeShown => with_slots!("console-event-quorum-code-shown", actor, quorum),
        Action::QuorumDealt => with_slots!("console-event-quorum-dealt", actor, quorum),
        Action::QuorumDeclined => with_slots!("console-event-quorum-declined", actor, quorum),
        Action::QuorumRedealt => with_slots!("console-event-quorum-redealt", actor, quorum),
        Action::QuorumRequested => with_slots!("console-event-quorum-requested", actor, quorum),
        Action::RecoveryCodesRenewed => with_slots!("console-event-codes-renewed", actor),
        Action::RecoveryLinkIssued => with_slots!("console-event-recovery-link-issued", actor, subject),
        Action::RecoveryLinkRedeemed => with_slots!("console-event-recovery-link-redeemed", subject),
        Action::RefreshTokenReused => with_slots!("console-event-refresh-token-reused", subject, application),
        Action::EnrolmentWindowOpened => with_slots!("console-event-factor-enrolment-opened", actor, subject),
        Action::ReminderSent => with_slots!("console-event-reminder-sent", actor, subject),
        Action::RoleGranted => with_slots!("console-event-role-granted", actor, subject, role),
        Action::ConsolePasskeyConfirmed => with_slots!("console-event-console-passkey-confirmed", actor, subject),
        Action::RoleRevoked => with_slots!("console-event-role-revoked", actor, subject, role),
        Action::SessionsEnded if is_own => with_slots!("console-event-own-sessions-ended", actor),
        Action::SessionsEnded => with_slots!("console-event-sessions-ended", actor, subject),
        Action::SetupLinkIssued => with_slots!("console-event-setup-link-issued", actor),
        Action::SetupLinkRedeemed => with_slots!("console-event-setup-link-redeemed", subject),
        Action::SignInFailed if event.subject.is_none() => t!("console-event-sign-in-failed-unknown"),
        Action::SignInFailed if event.subject.as_ref().is_some_and(|subject| subject.user_name.is_empty()) => {
            t!("console-event-sign-in-failed-deleted")
        }
        Action::SignInFailed if event.factor.is_none() && event.application.is_some() => {
            with_slots!("console-event-sign-in-failed-at", subject, application)
        }
        Action::SignInFailed if event.factor.is_none() => with_slots!("console-event-sign-in-failed-somehow", subject),
        Action::SignInFailed => with_slots!("console-event-sign-in-failed", subject, method),
        Action::SignedIn => with_slots!("console-event-signed-in", subject, method),
        Action::SignedOut if event.application.is_none() => with_slots!("console-event-signed-out", subject),
        Action::SignedOut => with_slots!("console-event-signed-out-by-application", subject, application),
        Action::SigningKeysRotated => with_slots!("console-event-signing-keys-rotated", actor),
        Action::StoreRestored => with_slots!("console-event-store-restored", actor),
        Action::StoreUpgraded => t!("console-event-store-upgraded"),
        Action::TestEmailFailed => with_slots!("console-event-test-email-failed", actor, address),
        Action::TestEmailSent => with_slots!("console-event-test-email-sent", actor, address),
        Action::TrustRevoked => with_slots!("console-event-trust-revoked", actor),
    }
}

/// Returns the sentence of an event as plain text. `subject` names its account, unless that is still to be created.
pub fn plain_sentence(event: &AuditEvent, subject: Option<&str>, application: &str) -> String {
    let fill = |slot: &str| match (slot, subject) {
        ("subject", Some(subject)) => subject.to_owned(),
        ("application", _) => application.to_owned(),
        _ => recorded(slot, event).unwrap_or_else(|| t!("console-event-unknown")),
    };
    let template = template(event);
    template
        .split(SLOT)
        .enumerate()
        .map(|(index, part)| if index % 2 == 0 { part.to_owned() } else { fill(part) })
        .collect()
}

fn fill(slot: &str, entry: &AuditEntry) -> AnyView {
    let event = &entry.event;
    let current = match slot {
        "actor" => Some(actor(entry)),
        "subject" => entry.subject.as_ref().map(person_mention),
        "application" => {
            entry.application.as_ref().map(|it| linked(Some(application_url(&it.id)), isolated(it.name.clone())))
        }
        "quorum" => quorum::name(event),
        "method" => Some(method(event.factor.as_ref()).into_any()),
        _ => None,
    };
    current.unwrap_or_else(|| bold(recorded(slot, event)))
}

/// Returns the text that the event itself has for a slot.
fn recorded(slot: &str, event: &AuditEvent) -> Option<String> {
    let address = event.address.as_ref().map(EmailAddress::to_punycode);

    match slot {
        "actor" => event.actor.name.clone(),
        "subject" => event.subject.as_ref().map(|subject| subject.user_name.clone()).or(address),
        "application" => event.application.clone(),
        // When owners release an address themselves, only a masked form of it is recorded, in `detail`.
        "address" => address.or_else(|| event.detail.clone()),
        "name" => event.detail.clone().or_else(|| event.factor.as_ref().map(ToString::to_string)),
        "quorum" => event.detail.clone(),
        "level" => parse_new_level(detail(event)).map(level_name),
        "role" => detail(event).parse().ok().map(i18n::role),
        "old" => parse_renaming(detail(event)).map(|(old, _)| old.to_owned()),
        "new" => parse_renaming(detail(event)).map(|(_, new)| new.to_owned()),
        _ => None,
    }
}

fn actor(entry: &AuditEntry) -> AnyView {
    let actor = &entry.event.actor;
    match actor.kind {
        ActorKind::Session | ActorKind::AppPassword | ActorKind::AdminToken | ActorKind::Radius => {
            entry.actor.as_ref().map_or_else(|| bold(actor.name.clone()), person_mention)
        }
        ActorKind::CommandLine => {
            let [before, after] = i18n::split_at_slot(&t!("console-event-by-command", name = SLOT));
            (before, bold(actor.name.clone()), after).into_any()
        }
        ActorKind::AdminPassword => t!("console-event-by-password").into_any(),
        ActorKind::Anonymous => t!("console-event-by-someone").into_any(),
        ActorKind::Directory => t!("console-event-by-directory").into_any(),
        ActorKind::Demo => t!("console-event-by-demo").into_any(),
        ActorKind::System => "Postern".into_any(),
    }
}

/// Names a kind of factor in the grammatical form that follows "with", as in "signed in with a passkey".
fn method(kind: Option<&FactorKind>) -> String {
    match kind {
        Some(kind) if *kind == email_code::KIND => t!("console-event-with-email"),
        Some(kind) if *kind == totp::KIND => t!("console-event-with-app"),
        Some(kind) if *kind == hotp::KIND => t!("console-event-with-token"),
        Some(kind) if *kind == passkey::KIND => t!("console-event-with-passkey"),
        Some(kind) if *kind == recovery_codes::KIND => t!("console-event-with-recovery-code"),
        Some(kind) if *kind == AccessCode::KIND => t!("console-event-with-access-code"),
        _ => t!("console-event-with-other"),
    }
}

fn detail(event: &AuditEvent) -> &str {
    event.detail.as_deref().unwrap_or_default()
}

fn bold(text: Option<String>) -> AnyView {
    match text.filter(|text| !text.is_empty()) {
        Some(text) => view! { <b><bdi>{text}</bdi></b> }.into_any(),
        None => t!("console-event-unknown").into_any(),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use postern_admin::{NamedApplication, NamedPerson};
    use postern_core::model::{Language, Timestamp};
    use postern_identity::audit::{Actor, AuditSubject};
    use postern_identity::i18n::with_language;

    use super::*;

    fn entry(action: Action, detail: &str) -> AuditEntry {
        let [ada, bruno] = [(1, "ada"), (2, "bruno")].map(|(id, name)| NamedPerson {
            id: [id; 16].into(),
            display_name: None,
            user_name: name.to_owned(),
            is_invited: false,
        });
        let wiki = NamedApplication { id: "3f".repeat(16), name: "Wiki".to_owned() };
        let event = AuditEvent {
            id: "0".repeat(32),
            at: Timestamp::from_secs(0),
            action,
            actor: Actor { kind: ActorKind::Session, id: Some(ada.id), name: Some("ada".to_owned()), token: None },
            subject: Some(AuditSubject { id: bruno.id, user_name: "bruno".to_owned() }),
            application: Some("wiki".to_owned()),
            application_id: Some(wiki.id.clone()),
            factor: Some(postern_core::factor::totp::KIND),
            level: Some(3),
            network: None,
            request_id: None,
            address: Some("bruno@example.org".parse().expect("an address")),
            detail: Some(detail.to_owned()),
            count: 1,
            values: Vec::new(),
        };
        AuditEntry { event, actor: Some(ada), subject: Some(bruno), application: Some(wiki) }
    }

    #[test]
    fn every_action_has_a_sentence_of_its_own_with_every_slot_filled() {
        for language in Language::ALL {
            with_language(language, || {
                let sentences = Action::ALL.iter().map(|action| sentence(&entry(*action, "auditor")).to_html());
                let sentences: BTreeSet<String> = sentences.collect();
                assert_eq!(sentences.len(), Action::ALL.len());
                for html in sentences {
                    assert!(!html.contains(&t!("console-event-unknown")) && !html.contains(['\0', '{']), "{html}");
                }
            });
        }
    }

    #[test]
    fn name_that_imitates_a_slot_stays_text() {
        let html = sentence(&entry(Action::FactorAdded, "\0subject\0")).to_html();
        assert_eq!(html.matches("<a ").count(), 1, "{html}");
    }
}
