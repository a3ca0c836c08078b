//! Formats the reply of `accounts why`: what keeps a person from signing in, and the command that helps.

use postern_admin::{Diagnosis, Reason};
use postern_applications::{AccessVerdict, ApplicationVerdict};
use postern_core::model::SendLimit;
use postern_platform::shell;

use crate::launch;
use crate::text::{address, lines};

pub fn diagnosis(diagnosis: &Diagnosis) -> String {
    let address = address(&diagnosis.address);
    let account = shell::positional([&diagnosis.address.ascii_address]);

    let mut findings: Vec<_> = diagnosis.reasons.iter().map(|reason| reason_text(reason, &account)).collect();
    if findings.is_empty() {
        findings.push("nothing prevents sign-in. If no code arrives, check /readyz and the mail server.".to_owned());
    }
    let refused = diagnosis.applications.iter().filter(|application| !application.access.is_allowed());
    findings.extend(refused.map(|application| refused_application(application, &account)));

    lines(findings.iter().map(|finding| format!("{address}: {finding}")))
}

fn refused_application(ApplicationVerdict { name, access, .. }: &ApplicationVerdict, account: &str) -> String {
    let finding = format!("{name}: {}", access.describe());
    if *access == AccessVerdict::Locked {
        format!("{finding} Run `{} {account}`.", launch::command("accounts unlock"))
    } else {
        finding
    }
}

/// Describes one reason why somebody cannot sign in, and the command that helps. `account` must already be quoted for a
/// shell.
#[expect(clippy::too_many_lines, reason = "one message for each reason")]
fn reason_text(reason: &Reason, account: &str) -> String {
    let accounts = launch::command("accounts");

    match reason {
        Reason::Disabled => format!("the account is disabled. Run `{accounts} enable {account}`."),
        Reason::Ended { at } => {
            format!(
                "access ended at {at}. Run `{accounts} set-end-date {account} DATE`, then `{accounts} enable \
                 {account}`."
            )
        }
        Reason::AwaitsEnabling => {
            format!(
                "the account is still disabled, although its entry is back in the directory. If the person has \
                 returned, run `{accounts} enable {account}`."
            )
        }
        Reason::DisabledByDirectory => {
            "the directory has disabled the account. Enable the person in the directory, or unlink the account from \
             it first."
                .to_owned()
        }
        Reason::NoAccount => "no account has this address. Signing in with it creates one.".to_owned(),
        Reason::SignUpClosed => {
            "no account has this address, and sign-up is closed for it. To let this person sign up, invite them."
                .to_owned()
        }
        Reason::Invited { until } => {
            format!("the account has not signed in yet. Its invitation is valid until {until}.")
        }
        Reason::InvitationNotSent => format!("no invitation has been sent yet. Run `{accounts} invite {account}`."),
        Reason::InvitationExpired => format!("the invitation has expired. Run `{accounts} invite {account}`."),
        Reason::InvitationRevoked => format!("the invitation was revoked. Run `{accounts} invite {account}`."),
        Reason::MailboxDisabled => {
            "this is a subaddress (name+tag@…) of a disabled account's address, so it cannot sign up.".to_owned()
        }
        Reason::FactorWaits { factor, until } => {
            format!(
                "{factor}: too many failed attempts; the next attempt is allowed at {until}. Unlocking the account \
                 ends the wait."
            )
        }
        Reason::FactorBlocked { factor } => format!(
            "{factor}: locked after 50 failed attempts. It stays locked until the owner verifies another method or a \
             recovery code, or you unlock the account."
        ),
        Reason::ApplicationWaits { application, until } => format!(
            "{application}: too many wrong codes; the next attempt is allowed at {until}. Unlocking the account ends \
             the wait."
        ),
        Reason::RecoveryLinkNeeded => {
            format!("the account has no usable second factor. Run `{accounts} recovery-link {account}`.")
        }
        Reason::FactorsSuspended => {
            "some methods are suspended, because somebody selected \"This wasn't me\" in an email. The owner can \
             review them on the Security page."
                .to_owned()
        }
        Reason::EnrolmentMissed => {
            format!(
                "no second factor was added in time. Run `{accounts} recovery-link {account}`, or give the owner \
                 7 more days with `open-enrolment`."
            )
        }
        Reason::FirstKeyNeedsApproval => {
            format!(
                "the owner's first passkey would need approval before it gives level 3. To let them add it without \
                 approval, run `{accounts} open-enrolment {account}`."
            )
        }
        Reason::ApprovedKeyNeeded => {
            format!(
                "level 3 needs an approved passkey. Once the owner has added a passkey, run `{accounts} approve-key \
                 {account} APPROVAL_CODE`."
            )
        }
        Reason::AddressReserved => {
            format!(
                "the address that you gave is a reserved former address of this account. To free it for somebody \
                 else, run `{accounts} release-address ADDRESS`."
            )
        }
        Reason::SendsUsedUp { limit, until } => {
            let limit = send_limit_text(*limit);
            format!("{limit} within the hour; the next code can be sent at {until}.")
        }
        Reason::LongerCodes => {
            "because of many failed attempts, the account's email codes now have 8 digits. Sign-in still works, and \
             unlocking the account resets this."
                .to_owned()
        }
        Reason::SecondFactorNeeded => {
            "a second factor is required and the account has none. The user must add one after signing in.".to_owned()
        }
        Reason::NoRecoveryCodeLeft => {
            "all of the account's recovery codes are used, or a restore revoked them.".to_owned()
        }
        Reason::RecoveryLinkIssued { until } => format!("a recovery link is valid until {until}."),
        Reason::FactorUnsupported { name } => format!("this build does not support the method {name:?}."),
        Reason::FactorDamaged { name } => {
            format!("the stored state of the method {name:?} is corrupt. Run `{accounts} remove-factor {account} ID`.")
        }
        Reason::KeyForOtherHost { name, host } => format!("the passkey {name:?} works only at the former host {host}."),
        Reason::KeyCloned => {
            "a passkey was refused because there may be a copy of it. The owner should replace that passkey.".to_owned()
        }
        Reason::AddressNotVerified => {
            "an administrator has set this address. The owner cannot open any application until they have entered an \
             email code that was sent to it."
                .to_owned()
        }
        Reason::ConsolePasskeyNeeded => {
            format!("the account's role needs a console passkey. Run `{accounts} approve-key {account} APPROVAL_CODE`.")
        }
        Reason::MailServerDown { reply } => format!("no email can be sent: {reply}"),
        Reason::EmailRejected { reply } => format!("the mail server rejected the last email: {reply}"),
        Reason::EmailDelayed { reply } => format!("the last email could not be sent yet: {reply}"),
        Reason::EmailExpired => "the last email expired before it could be sent.".to_owned(),
        Reason::TooManySessions { until } => {
            format!("that network has started too many sessions; it can start the next one at {until}.")
        }
        Reason::StoreUnhealthy { problem } => format!("sign-ins can fail because of the store: {problem}"),
    }
}

const fn send_limit_text(limit: SendLimit) -> &'static str {
    match limit {
        SendLimit::Address => "too many codes were sent to this address",
        SendLimit::Network => "too many codes were requested from that network",
        SendLimit::Site => "too many codes were requested from the IPv6 /48 that contains that network",
        SendLimit::AddressAndNetwork => "too many codes were requested for this address from that network",
        SendLimit::AddressAndDevice => "too many codes were requested for this address from one browser",
        SendLimit::Portal => "the portal's email limit is reached (limits.emails_per_hour)",
    }
}

#[cfg(test)]
mod tests {
    use postern_core::model::EmailAddress;

    use super::*;

    fn explain(address: &str, reasons: Vec<Reason>) -> String {
        diagnosis(&Diagnosis {
            address: (&address.parse::<EmailAddress>().expect("an address")).into(),
            sign_in_methods: Vec::new(),
            reasons,
            applications: Vec::new(),
            applications_without_logout: Vec::new(),
        })
    }

    #[test]
    fn diagnosis_output_explains_each_sign_in_problem() {
        let until = || postern_core::model::Timestamp::from_secs(1_800_000_000).rfc3339();
        let factor = || "totp".to_owned();

        for (reason, part) in [
            (Reason::Disabled, "accounts enable"),
            (Reason::DisabledByDirectory, "Enable the person in the directory"),
            (Reason::InvitationNotSent, "accounts invite"),
            (Reason::NoAccount, "creates one"),
            (Reason::SignUpClosed, "invite them"),
            (Reason::Invited { until: until() }, "2027-01-15"),
            (Reason::FactorWaits { factor: factor(), until: until() }, "totp: too many failed attempts"),
            (Reason::FactorBlocked { factor: factor() }, "or you unlock the account"),
            (Reason::ApplicationWaits { application: "SSH".to_owned(), until: until() }, "SSH: too many wrong codes"),
            (Reason::RecoveryLinkNeeded, "recovery-link"),
            (Reason::SendsUsedUp { limit: SendLimit::Network, until: until() }, "that network"),
            (Reason::LongerCodes, "8 digits"),
            (Reason::EmailRejected { reply: "550 no such user".to_owned() }, "550 no such user"),
            (Reason::SecondFactorNeeded, "add one"),
            (Reason::NoRecoveryCodeLeft, "recovery codes are used"),
        ] {
            let output = explain("ada@example.org", vec![reason]);
            assert!(output.starts_with("ada@example.org: ") && output.contains(part), "{output}");
        }

        assert!(explain("ada@example.org", Vec::new()).contains("nothing prevents sign-in"));
    }

    #[test]
    fn address_in_a_command_is_never_taken_for_an_option() {
        let output = explain("-ada@example.org", vec![Reason::Disabled]);
        assert!(output.contains("`postern accounts enable -- -ada@example.org`"), "{output}");
    }

    #[test]
    fn reply_of_the_mail_server_is_printed_unchanged() {
        let reply = "550 ACCOUNT DISABLED";

        let output = explain("ada@example.org", vec![Reason::EmailRejected { reply: reply.to_owned() }]);

        assert!(output.contains(reply), "{output}");
    }
}
