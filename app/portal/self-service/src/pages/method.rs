//! The view model of one second factor, for the lists on its owner's account pages.

use postern_core::assurance;
use postern_core::factor::{described_kind, hotp, is_second_factor, passkey, totp};
use postern_core::model::{FactorLevel, FactorRecord};
use postern_web::ui::activity::{method_added, method_used};
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::prelude::*;

use super::items::{badge, positive_badge};

/// The type of device or software that stores a factor's secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Authenticator {
    /// A password manager that has backed up the credential (WebAuthn Level 3 §6.1.3).
    Synced,
    /// A phone or computer that does not sync the credential to other devices.
    Platform,
    SecurityKey,
    App,
    Token,
    Other,
}

impl Authenticator {
    fn of_key(key: &passkey::State) -> Self {
        if key.backed_up {
            Self::Synced
        } else if key.is_hardware_key() {
            Self::SecurityKey
        } else {
            Self::Platform
        }
    }

    const fn icon(self) -> IconName {
        match self {
            Self::Synced | Self::Platform => IconName::Key,
            Self::SecurityKey => IconName::Usb,
            Self::App => IconName::Smartphone,
            Self::Token => IconName::Token,
            Self::Other => IconName::Lock,
        }
    }
}

#[derive(Clone)]
pub struct Method {
    pub record: FactorRecord,
    pub kind_name: String,
    pub authenticator: Authenticator,
    /// Whether this method can sign in on its own, without an email code.
    pub is_passkey: bool,
    /// The passkey's approval code. It is present only if this session has registered or verified the passkey.
    pub approval_code: Option<String>,
    /// Whether this is a console passkey. `None` unless the method is a passkey and the account has a role.
    pub is_console_passkey: Option<bool>,
}

impl Method {
    /// Returns the usable second factors, without recovery codes.
    pub fn usable(state: &SessionState, catalog: &FactorCatalog) -> Vec<Self> {
        let records = state.enrolled().filter(|record| is_second_factor(record));
        records.map(|record| Self::new(record, state, catalog)).collect()
    }

    pub fn new(record: &FactorRecord, state: &SessionState, catalog: &FactorCatalog) -> Self {
        // A passkey whose state is corrupt is still listed, so that its owner can remove it.
        let key = passkey::State::of(record);
        let kind = described_kind(state.user(), record);
        let authenticator = match &key {
            Some(key) => Authenticator::of_key(key),
            None if kind == hotp::KIND => Authenticator::Token,
            None if record.kind == totp::KIND => Authenticator::App,
            None => Authenticator::Other,
        };

        let role = state.user().role().filter(|_| key.is_some());

        Self {
            record: record.clone(),
            kind_name: catalog.label(&kind).name,
            authenticator,
            is_passkey: assurance::is_passkey(record),
            approval_code: state.approval_code(record),
            is_console_passkey: role.map(|grant| grant.is_confirmed(record.id)),
        }
    }

    pub fn is_key(&self) -> bool {
        self.record.kind == passkey::KIND
    }

    pub fn is_approved_passkey(&self) -> bool {
        assurance::factor_level(&self.record) == FactorLevel::Passkey
    }

    pub const fn needs_approval(&self) -> bool {
        self.record.provenance.needs_approval
    }

    /// Renders the method's name, badges such as "Passkey" or "Second factor", and when it was added and last used.
    pub fn label(&self, now: Timestamp) -> AnyView {
        let role = if self.is_passkey {
            self.unless_in_name(t!("security-passkey")).map(positive_badge)
        } else {
            Some(badge(t!("security-second-factor")))
        };

        let approval = self.needs_approval().then(|| badge(t!("security-needs-approval")));
        let confirmation = self.is_console_passkey.map(|is_confirmed| {
            if is_confirmed {
                positive_badge(t!("security-console-passkey"))
            } else {
                badge(t!("security-console-passkey", "not-confirmed"))
            }
        });

        let badges = role.into_iter().chain(approval.or(confirmation)).collect();
        self.label_with(badges, now)
    }

    pub fn label_with(&self, badges: Vec<AnyView>, now: Timestamp) -> AnyView {
        let description = match self.authenticator {
            Authenticator::Synced => t!("security-synced"),
            Authenticator::Platform => t!("security-on-one-device"),
            Authenticator::SecurityKey => t!("security-on-security-key"),
            _ => self.kind_name.clone(),
        };
        let description = self.unless_in_name(description).map(IntoAny::into_any);

        let facts = description.into_iter().chain([history(&self.record, now)]).collect();
        view! { <ItemLabel icon=self.authenticator.icon() name=self.record.name.clone() badges facts /> }.into_any()
    }

    /// Returns `text` for use as a badge, or `None` if the method's name already starts with it. For example, a method
    /// called "Passkey 2" needs no "Passkey" badge.
    fn unless_in_name(&self, text: String) -> Option<String> {
        (!self.record.name.starts_with(&text)).then_some(text)
    }

    pub fn remove_link(&self) -> AnyView {
        let href = format!("{}?factor={}", Page::REMOVE_FACTOR, self.record.id);
        let described = t!("account-remove-label", name = &self.record.name);
        view! { <ButtonLink label=t!("account-remove") href kind=Kind::Danger described /> }.into_any()
    }
}

/// Says when and where a method was added and last used, which distinguishes it from other methods of its kind.
pub(super) fn history(record: &FactorRecord, now: Timestamp) -> AnyView {
    let added_at = record.confirmed_at.unwrap_or(record.added_at);
    let added = method_added(added_at, record.added_in.as_ref(), now);
    let used = method_used(record.last_used_at, record.last_used_in.as_ref(), now);

    view! { {added}" "<br />{used} }.into_any()
}

/// Returns the warning to show before a passkey that opens a vault is removed.
pub(super) fn vault_warning(record: &FactorRecord) -> Option<Message> {
    passkey::opens_vault(record).then(|| {
        Message::new(t!("remove-factor-opens-vault", name = &record.name), t!("remove-factor-opens-vault", "text"))
    })
}

/// Renders any number of warnings. This does not use `Note`, because a warning `Note` has a fixed HTML ID and can
/// appear only once on a page.
pub(super) fn warning_notes(warnings: Vec<Message>) -> AnyView {
    let note = |Message { title, text }| view! { <div class="note wait" role="alert"><p class="note-title">{title}</p><p>{text}</p></div> };
    warnings.into_iter().map(note).collect_view().into_any()
}
