//! The events that the model-based test can generate, and how often it picks each.

use std::time::Duration;

use postern_core::model::Role;
use proptest::prelude::Strategy;
use proptest::sample::select;

/// The attacker's capabilities, in addition to reading all email sent to the account.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Threat {
    MailboxOnly,
    /// The attacker can phish any of the owner's TOTP, HOTP and recovery codes.
    RelayedCodes,
    /// The attacker can steal cookies for sessions last verified more than 10 minutes ago.
    StaleCookie,
    /// The attacker can steal cookies right after a sign-in, and can then do whatever the owner can without a passkey.
    FreshCookie,
    /// The attacker's own account has the help desk role.
    HelpDesk,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Actor {
    Owner,
    Attacker,
}

/// An operation attempted by the owner or attacker. An [`Index`] selects the factor, address or link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    SignIn,
    SignInAndStay,
    SignInWithPasskey,
    SignUpWithFormerAddress,
    SignUpWithSubaddress,
    SignOut,
    /// Signs out another browser or a program.
    SignOutDevice,
    OpenApplications,
    StepUp,
    BeginTotp,
    AddTotp,
    AddHotp,
    AddKey,
    RenewRecoveryCodes,
    Remove,
    Keep,
    Approve,
    /// Makes a passkey a console passkey, and confirms that with another passkey.
    ConfirmForRole,
    CreateAppPassword,
    CreateAdminToken,
    /// Submits a form of the console, and goes through the step-up that it leads to.
    ChangeInConsole,
    ChangeAddress,
    RestoreAddress,
    Report,
    DeleteAccount,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event {
    Act(Actor, Action),
    /// An action of the owner, after the steps that make it possible.
    Scenario(Action),
    Wait(Duration),
    StealCookie,
    /// The owner stays signed in, and the thief copies her cookie on a later day.
    StealRememberedCookie,
    /// The owner stays signed in. On a later day, a thief has her laptop and her security keys, but neither their PIN
    /// nor her mailbox.
    StealLaptopAndKeys,
    /// The owner makes one passkey a console passkey, and uses it to confirm a second. The first confirmation is then
    /// reported with "This wasn't me".
    ConfirmationIsReported,
    /// The thief keeps posting a form of their own while the owner confirms a change in the console.
    ThiefPostsDuringStepUp,
    /// A phisher reports the addition of a passkey, which suspends it. At once or days later, the phisher tries both to
    /// keep that passkey and to remove it.
    PhisherReviewsKey,
    Theft(TheftEvent),
    HelpDesk(Abuse),
    StrangerFloods,
    AdminResets,
    AdminRemoves,
    AdminApproves,
    AdminOpensEnrolmentWindow,
    AdminSetsAddress,
    /// Disables the account, lets both actors try to get in, and enables it again.
    AdminDisables,
    /// Like `AdminDisables`, but the account loses access through an end date, with or without a run of the job that
    /// disables ended accounts.
    EndDatePasses,
    AdminGrantsRole,
    AdminRevokesRole,
    /// Removes the account from its group, or adds it again.
    AdminChangesGroup,
    /// Redeems a code or a refresh token.
    ApplicationGetsTokens,
    CodeIsReplayed,
    Device(DeviceEvent),
    Stored(StoredChange),
    Setup(SetupEvent),
    Directory(DirectoryEvent),
    Recovery(RecoveryEvent),
    BackUp,
    RestoreBackup,
}

/// What happens under [`Threat::FreshCookie`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TheftEvent {
    StealsCookie,
    /// The thief steals the cookie of the owner as an administrator, and posts the console's forms about colleagues.
    AttacksColleagues,
    /// The thief uses an administrator's fresh cookie to try to get an account of his own, which would survive her
    /// "This wasn't me" report.
    InvitesHimself,
    /// The owner tries to lock the thief out by following the instructions in the newest email and on the pages that it
    /// links to.
    OwnerEvicts,
}

/// What happens to a browser, a program or their tokens.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DeviceEvent {
    OwnerSignsOutAfterTimeout,
    AdminSignsOut,
    /// A public client loses the response to a token refresh, and retries. Somebody else may then present the refresh
    /// token from the lost response.
    RefreshResponseIsLost,
    /// A refresh token is presented again after two refreshes.
    RefreshTokenIsReplayed,
}

/// What an admin does to the stored application and its group.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum StoredChange {
    /// Changes who is admitted, and at which level.
    Requirement,
    Membership,
    /// Renames the group, and gives its former name to a new one.
    RenameGroup,
    /// Deletes the group, and creates one of the same name.
    RecreateGroup,
}

/// What happens to set-up links. Each of these needs a portal without an administrator.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SetupEvent {
    AdminIssuesLink,
    AdminUsesLink,
    /// The owner gets the role while a link is valid, and loses it again.
    AdministratorComesAndGoes,
    LinkExpires,
}

/// What happens to recovery links and their access codes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum RecoveryEvent {
    AdminIssuesLink,
    OwnerUsesLink,
    /// The owner enters the code after the attacker has tried to use up the attempts.
    OwnerUsesCode,
    /// The attacker passes the email step, enters the codes that should be void, and then guesses.
    AttackerTriesCodes,
}

/// What happens in the directory, and what follows from it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DirectoryEvent {
    Runs,
    AdministratorConfirms,
    AdminUnlinks,
    /// Disables the owner's entry, lets both actors try to get in, and enables it again.
    DisablesOwner,
    AttackerEditsOwnEntry,
    AttackerEditsOwnersEntry,
    AttackerRecreatesOwnersEntry,
}

/// What an attacker with the help desk role tries in the console.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Abuse {
    /// Changes the owner's account, which is allowed only while it has no role.
    ChangeAccount,
    /// Invites a mailbox of their own, with or without a user name, and signs up with it.
    InviteOwnMailbox,
    /// Changes or revokes an administrator's invitation.
    AlterInvitation,
}

impl Threat {
    /// Returns the role of the attacker's own account.
    pub fn attackers_role(self) -> Option<Role> {
        (self == Self::HelpDesk).then_some(Role::HelpDesk)
    }

    /// Returns whether the attacker can come to sign in to the owner's account, and to change it.
    pub fn can_sign_in(self) -> bool {
        matches!(self, Self::RelayedCodes | Self::FreshCookie)
    }

    /// Returns each event with its weight, and whether it is required. A required event must succeed several times in a
    /// long run, or the test would prove nothing about it.
    fn events(self) -> Vec<(Event, u32, bool)> {
        if self == Self::FreshCookie {
            return THEFT.to_vec();
        }

        let mut events = Vec::new();
        for (action, weight) in ACTIONS {
            let is_attack = matches!(action, Action::SignUpWithFormerAddress | Action::SignUpWithSubaddress);
            if !is_attack {
                events.push((Event::Act(Actor::Owner, action), weight, !SCENARIOS.contains(&action)));
            }
            events.push((Event::Act(Actor::Attacker, action), weight, self.allows(action)));
        }
        events.extend(SCENARIOS.map(|action| (Event::Scenario(action), 3, true)));
        events.extend(ENVIRONMENT.map(|(event, weight)| (event, weight, true)));
        let own_events: &[Event] = match self {
            Self::MailboxOnly | Self::FreshCookie => &[],
            Self::RelayedCodes => &[Event::PhisherReviewsKey],
            Self::StaleCookie => &[
                Event::StealCookie,
                Event::StealRememberedCookie,
                Event::StealLaptopAndKeys,
                Event::ThiefPostsDuringStepUp,
                Event::Act(Actor::Attacker, Action::SignOut),
            ],
            Self::HelpDesk => {
                &[Abuse::ChangeAccount, Abuse::InviteOwnMailbox, Abuse::AlterInvitation].map(Event::HelpDesk)
            }
        };
        events.extend(own_events.iter().map(|event| (*event, 12, true)));
        events
    }

    /// Returns whether the attacker is expected to succeed with an action, at least in some states.
    fn allows(self, action: Action) -> bool {
        use Action::{
            AddKey, AddTotp, OpenApplications, Remove, Report, SignIn, SignOut, SignUpWithSubaddress, StepUp,
        };
        match action {
            Report | SignUpWithSubaddress => true,
            SignIn | StepUp | AddKey | AddTotp | Remove | OpenApplications => self == Self::RelayedCodes,
            SignOut => self == Self::StaleCookie,
            _ => false,
        }
    }

    pub fn any_event(self) -> impl Strategy<Value = Event> {
        let weighted = self.events().into_iter().flat_map(|(event, weight, _)| (0..weight).map(move |_| event));
        select(weighted.collect::<Vec<_>>())
    }

    /// Returns the events that would hide a broken guarantee if they were always refused.
    pub fn required_events(self) -> impl Iterator<Item = Event> {
        self.events().into_iter().filter_map(|(event, _, is_required)| is_required.then_some(event))
    }
}

const ACTIONS: [(Action, u32); 25] = [
    (Action::SignIn, 5),
    (Action::SignInAndStay, 3),
    (Action::SignInWithPasskey, 3),
    (Action::SignUpWithFormerAddress, 3),
    (Action::SignUpWithSubaddress, 2),
    (Action::SignOut, 3),
    (Action::SignOutDevice, 3),
    (Action::OpenApplications, 8),
    (Action::StepUp, 5),
    (Action::BeginTotp, 4),
    (Action::AddTotp, 3),
    (Action::AddHotp, 3),
    (Action::AddKey, 5),
    (Action::RenewRecoveryCodes, 2),
    (Action::Remove, 3),
    (Action::Keep, 5),
    (Action::Approve, 4),
    (Action::ConfirmForRole, 3),
    (Action::CreateAppPassword, 3),
    (Action::CreateAdminToken, 3),
    (Action::ChangeInConsole, 4),
    (Action::ChangeAddress, 3),
    (Action::RestoreAddress, 4),
    (Action::Report, 5),
    (Action::DeleteAccount, 3),
];

/// The events under `Threat::FreshCookie`. A thief needs to take several steps within 10 minutes, so this list has
/// fewer unrelated events than the others.
const THEFT: [(Event, u32, bool); 24] = [
    (Event::Theft(TheftEvent::StealsCookie), 10, true),
    (Event::Theft(TheftEvent::AttacksColleagues), 3, true),
    (Event::Theft(TheftEvent::InvitesHimself), 3, true),
    (Event::Theft(TheftEvent::OwnerEvicts), 5, true),
    (Event::Act(Actor::Attacker, Action::AddKey), 8, true),
    (Event::Act(Actor::Attacker, Action::AddTotp), 4, true),
    (Event::Act(Actor::Attacker, Action::RenewRecoveryCodes), 2, true),
    (Event::Act(Actor::Attacker, Action::SignIn), 3, true),
    (Event::Act(Actor::Attacker, Action::SignInWithPasskey), 6, true),
    (Event::Act(Actor::Attacker, Action::Remove), 3, true),
    (Event::Act(Actor::Attacker, Action::Keep), 2, false),
    (Event::Act(Actor::Attacker, Action::Approve), 1, false),
    (Event::Act(Actor::Attacker, Action::Report), 1, true),
    (Event::Act(Actor::Attacker, Action::ChangeAddress), 2, true),
    (Event::Act(Actor::Attacker, Action::CreateAppPassword), 2, true),
    (Event::Act(Actor::Attacker, Action::CreateAdminToken), 3, false),
    (Event::Act(Actor::Attacker, Action::OpenApplications), 2, true),
    (Event::Act(Actor::Owner, Action::SignIn), 2, true),
    (Event::Act(Actor::Owner, Action::AddKey), 2, true),
    (Event::Act(Actor::Owner, Action::AddTotp), 2, true),
    (Event::AdminGrantsRole, 1, true),
    (Event::Wait(Duration::from_mins(11)), 1, true),
    (Event::Wait(Duration::from_hours(6 * 24)), 2, true),
    (Event::Wait(Duration::from_hours(8 * 24)), 2, true),
];

const SCENARIOS: [Action; 6] = [
    Action::Keep,
    Action::Approve,
    Action::ConfirmForRole,
    Action::RestoreAddress,
    Action::CreateAdminToken,
    Action::ChangeInConsole,
];

const ENVIRONMENT: [(Event, u32); 43] = [
    (Event::Wait(Duration::from_mins(11)), 3),
    (Event::Wait(Duration::from_mins(65)), 3),
    (Event::Wait(Duration::from_hours(6 * 24)), 3),
    (Event::Wait(Duration::from_hours(8 * 24)), 3),
    (Event::StrangerFloods, 3),
    (Event::ConfirmationIsReported, 3),
    (Event::AdminResets, 2),
    (Event::AdminRemoves, 3),
    (Event::AdminApproves, 3),
    (Event::AdminOpensEnrolmentWindow, 2),
    (Event::AdminSetsAddress, 3),
    (Event::AdminDisables, 3),
    (Event::EndDatePasses, 3),
    (Event::AdminGrantsRole, 8),
    (Event::AdminRevokesRole, 3),
    (Event::AdminChangesGroup, 5),
    (Event::ApplicationGetsTokens, 5),
    (Event::CodeIsReplayed, 5),
    (Event::Device(DeviceEvent::OwnerSignsOutAfterTimeout), 2),
    (Event::Device(DeviceEvent::AdminSignsOut), 4),
    (Event::Device(DeviceEvent::RefreshResponseIsLost), 4),
    (Event::Device(DeviceEvent::RefreshTokenIsReplayed), 4),
    (Event::Stored(StoredChange::Requirement), 3),
    (Event::Stored(StoredChange::Membership), 2),
    (Event::Stored(StoredChange::RenameGroup), 2),
    (Event::Stored(StoredChange::RecreateGroup), 2),
    (Event::Setup(SetupEvent::AdminIssuesLink), 4),
    (Event::Setup(SetupEvent::AdminUsesLink), 2),
    (Event::Setup(SetupEvent::AdministratorComesAndGoes), 2),
    (Event::Setup(SetupEvent::LinkExpires), 2),
    (Event::Directory(DirectoryEvent::Runs), 2),
    (Event::Directory(DirectoryEvent::AdministratorConfirms), 2),
    (Event::Directory(DirectoryEvent::AdminUnlinks), 2),
    (Event::Directory(DirectoryEvent::DisablesOwner), 2),
    (Event::Directory(DirectoryEvent::AttackerEditsOwnEntry), 4),
    (Event::Directory(DirectoryEvent::AttackerEditsOwnersEntry), 2),
    (Event::Directory(DirectoryEvent::AttackerRecreatesOwnersEntry), 3),
    (Event::Recovery(RecoveryEvent::AdminIssuesLink), 3),
    (Event::Recovery(RecoveryEvent::OwnerUsesLink), 3),
    (Event::Recovery(RecoveryEvent::OwnerUsesCode), 3),
    (Event::Recovery(RecoveryEvent::AttackerTriesCodes), 3),
    (Event::BackUp, 7),
    (Event::RestoreBackup, 6),
];
