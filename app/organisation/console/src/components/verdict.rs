//! Whether a person can open an application, and why.

use postern_applications::AccessVerdict;
use postern_applications::rules::Member;
use postern_core::rules::{AllowListEntry, level};
use postern_web::ui::prelude::*;

/// The content of a [`Status`](super::Status) that says whether somebody has access.
pub struct AccessStatus {
    pub tone: Tone,
    pub icon: IconName,
    pub text: String,
}

/// Says why a person is allowed or refused.
pub fn describe_verdict(
    verdict: &AccessVerdict,
    admitted_as: Option<&Member>,
    has_waiting_passkey: bool,
) -> AccessStatus {
    let allowed = |text| AccessStatus { tone: Tone::Positive, icon: IconName::Check, text };
    let refused = |text| AccessStatus { tone: Tone::Neutral, icon: IconName::Ban, text };
    let needs = |icon, text| AccessStatus { tone: Tone::Warning, icon, text };

    match verdict {
        AccessVerdict::Public => allowed(t!("console-person-allowed", "public")),
        AccessVerdict::Allowed { .. } => allowed(match admitted_as {
            None => t!("console-person-allowed"),
            Some(Member::Everyone) => t!("console-person-allowed", "everyone"),
            Some(Member::Account(_)) => t!("console-person-allowed", "account"),
            Some(Member::Group(group)) => t!("console-person-allowed", "through", group = group.as_str()),
            Some(Member::Listed(AllowListEntry::Address(_))) => t!("console-person-allowed", "address"),
            Some(Member::Listed(AllowListEntry::Domain(domain))) => {
                t!("console-person-allowed", "domain", domain = domain)
            }
        }),
        AccessVerdict::NoRule => refused(t!("console-person-refused", "no-rule")),
        AccessVerdict::Disabled => refused(t!("console-person-refused", "disabled")),
        AccessVerdict::NotListed { groups } => refused(match groups.as_slice() {
            [] => t!("console-person-refused"),
            [group] => t!("console-person-refused", "group", group = group),
            [first @ .., last] => t!("console-person-refused", "groups", groups = first.join(", "), last = last),
        }),
        AccessVerdict::LevelTooLow { level: level::PASSKEY, .. } => {
            let text =
                if has_waiting_passkey { t!("console-person-needs", "approval") } else { t!("console-needs-passkey") };
            needs(IconName::Key, text)
        }
        AccessVerdict::LevelTooLow { .. } => needs(IconName::Smartphone, t!("console-needs-second-factor")),
        AccessVerdict::NoAuthenticator => needs(IconName::Smartphone, t!("console-needs-authenticator")),
        AccessVerdict::Locked => {
            AccessStatus { tone: Tone::Negative, icon: IconName::Lock, text: t!("console-radius-reason", "locked") }
        }
        AccessVerdict::MailboxNotVerified => needs(IconName::Mail, t!("console-needs-email-code")),
    }
}
