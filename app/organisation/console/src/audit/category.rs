//! The categories by which the audit log can be filtered, and the icon and colour of each event.

use itertools::Itertools;
use postern_identity::audit::Action;
use postern_web::ui::prelude::*;
use strum::{EnumIter, EnumString, IntoStaticStr};

/// A group of audit actions that the filter offers. Every action belongs to exactly one category.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Category {
    Opened,
    SignIns,
    Failures,
    Warnings,
    Sessions,
    Methods,
    Accounts,
    Groups,
    Settings,
    Api,
    System,
}

impl Category {
    /// Returns the category's name in URLs. The `action` parameter accepts both categories and actions, so no category
    /// may have the same name as an action or an action's prefix.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub fn label(self) -> String {
        match self {
            Self::Opened => t!("console-audit-kind-opened"),
            Self::SignIns => t!("console-audit-kind-sign-ins"),
            Self::Failures => t!("console-audit-kind-failures"),
            Self::Warnings => t!("console-audit-kind-warnings"),
            Self::Sessions => t!("console-audit-kind-sessions"),
            Self::Methods => t!("console-person-methods"),
            Self::Accounts => t!("console-audit-kind-accounts"),
            Self::Groups => t!("console-audit-kind-groups"),
            Self::Settings => t!("console-audit-kind-settings"),
            Self::Api => t!("console-audit-kind-api"),
            Self::System => t!("console-audit-kind-system"),
        }
    }

    /// Returns the names of the audit actions in this category, separated by commas.
    pub fn actions(self) -> String {
        let actions = Action::ALL.iter().filter(|action| Self::of(**action) == self);
        actions.map(|action| action.name()).join(",")
    }

    const fn of(action: Action) -> Self {
        match action {
            Action::ApplicationCodeShown | Action::ApplicationOpened => Self::Opened,
            Action::AccountCreated | Action::RecoveryLinkRedeemed | Action::SignedIn => Self::SignIns,
            Action::SignInFailed => Self::Failures,
            Action::FactorVerified | Action::SessionsEnded | Action::SignedOut | Action::TrustRevoked => Self::Sessions,
            Action::AccountReported
            | Action::ApplicationLocked
            | Action::FactorAnomaly
            | Action::FactorCloned
            | Action::FactorLocked
            | Action::FactorThrottled
            | Action::AdminRefused
            | Action::RefreshTokenReused => Self::Warnings,
            Action::AppPasswordCreated
            | Action::AppPasswordRemoved
            | Action::FactorAdded
            | Action::FactorApproved
            | Action::FactorRemoved
            | Action::FactorRenamed
            | Action::VaultLinked
            | Action::VaultUnlinked
            | Action::FactorsReset
            | Action::HardwareTokenAssigned
            | Action::HardwareTokenDeleted
            | Action::HardwareTokenImported
            | Action::HardwareTokenWithdrawn
            | Action::RecoveryCodesRenewed
            | Action::RecoveryLinkIssued
            | Action::EnrolmentWindowOpened
            | Action::ReminderSent => Self::Methods,
            Action::AccountDeleted
            | Action::AccountDisabled
            | Action::AccountEnabled
            | Action::EndDateChanged
            | Action::AccountExported
            | Action::AccountRenamed
            | Action::AccountUnlocked
            | Action::AddressChanged
            | Action::AddressProposed
            | Action::AddressReleased
            | Action::AddressRestored
            | Action::ApplicationUnlocked
            | Action::DirectoryAccountAdded
            | Action::DirectoryConfirmed
            | Action::DirectoryLinked
            | Action::DirectoryNameDropped
            | Action::DirectoryNameGiven
            | Action::DirectoryUnlinked
            | Action::InvitationRevoked
            | Action::InvitationSent => Self::Accounts,
            Action::GroupChanged
            | Action::GroupCreated
            | Action::GroupDeleted
            | Action::GroupJoined
            | Action::GroupLeft
            | Action::RoleGranted
            | Action::ConsolePasskeyConfirmed
            | Action::RoleRevoked
            | Action::SetupLinkIssued
            | Action::SetupLinkRedeemed => Self::Groups,
            Action::ApplicationChanged
            | Action::ApplicationRegistered
            | Action::ApplicationRemoved
            | Action::ApplicationSecretRemoved
            | Action::ApplicationSecretReplaced
            | Action::ApplicationSecretShown => Self::Settings,
            Action::AdminTokenCreated
            | Action::AdminTokenRevoked
            | Action::ApiKeyActivated
            | Action::ApiKeyDeleted
            | Action::ApiKeyDisabled
            | Action::ApiKeyEmailCodesChanged
            | Action::ApiKeyHandedOver
            | Action::ApiKeyResumed
            | Action::ApiKeyRotated
            | Action::ApiKeySuspended => Self::Api,
            Action::AccessReviewExported
            | Action::AuditExported
            | Action::CommandRun
            | Action::EventsDropped
            | Action::HeldEmailsRead
            | Action::LogLevelChanged
            | Action::QuorumApproved
            | Action::QuorumCodeShown
            | Action::QuorumDealt
            | Action::QuorumDeclined
            | Action::QuorumRedealt
            | Action::QuorumRequested
            | Action::SigningKeysRotated
            | Action::StoreRestored
            | Action::StoreUpgraded
            | Action::TestEmailFailed
            | Action::TestEmailSent => Self::System,
        }
    }

    const fn icon(self) -> IconName {
        match self {
            Self::Opened => IconName::Grid,
            Self::SignIns => IconName::LogIn,
            Self::Failures | Self::Warnings => IconName::Warning,
            Self::Sessions => IconName::Laptop,
            Self::Methods => IconName::Key,
            Self::Accounts => IconName::User,
            Self::Groups => IconName::Users,
            Self::Settings => IconName::Sliders,
            Self::Api => IconName::Code,
            Self::System => IconName::Terminal,
        }
    }
}

/// Returns the icon and the colour of an action. Only actions that deserve attention are coloured.
pub fn mark(action: Action) -> (IconName, Tone) {
    let category = Category::of(action);
    match action {
        Action::FactorAdded => (IconName::Key, Tone::Positive),
        Action::EnrolmentWindowOpened => (IconName::Clock, Tone::Warning),
        Action::InvitationSent | Action::ReminderSent | Action::TestEmailSent => (IconName::Mail, Tone::Neutral),
        Action::TestEmailFailed => (IconName::Mail, Tone::Warning),
        Action::FactorsReset | Action::RecoveryLinkIssued => (IconName::LifeBuoy, Tone::Warning),
        Action::AccountReported
        | Action::ApplicationLocked
        | Action::FactorCloned
        | Action::FactorLocked
        | Action::AdminRefused
        | Action::RefreshTokenReused => (IconName::Ban, Tone::Negative),
        _ if matches!(category, Category::Failures | Category::Warnings) => (category.icon(), Tone::Warning),
        _ => (category.icon(), Tone::Neutral),
    }
}

#[cfg(test)]
mod tests {
    use strum::IntoEnumIterator as _;

    use super::*;
    use postern_identity::audit::DailyCounts;

    #[test]
    fn sign_ins_are_the_events_that_the_overview_counts() {
        for action in Action::ALL {
            assert_eq!(Category::of(*action) == Category::SignIns, DailyCounts::SIGN_IN_ACTIONS.contains(action));
        }
    }

    #[test]
    fn no_category_hides_an_action_or_a_prefix_of_the_same_name() {
        for category in Category::iter() {
            assert!(!Action::ALL.iter().any(|action| action.is_selected_by(category.name())), "{category:?}");
        }
    }
}
