//! Asks for a factor again before an important change, then offers to complete the change.

use leptos::prelude::*;

use super::challenge::{self, ChallengeView};
use crate::pages::parts::{Card, Heading, Kind, Plain, PostForm, Submit};
use crate::web::reply::RefusedForm;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = challenge::SCRIPTS;

pub struct StepUpView {
    pub action: PendingAction,
    pub stage: Stage,
    /// Whether to say that the account's unapproved keys may not be enough.
    pub needs_approved_key: bool,
    /// The page to return to without changing anything.
    pub back: &'static str,
}

pub enum Stage {
    Ask(Box<ChallengeView>),
    /// The factor was passed. The interrupted form can be sent again unchanged.
    Confirmed(RefusedForm),
}

pub fn step_up(page: StepUpView) -> impl IntoView {
    let StepUpView { action, stage, needs_approved_key, back } = page;
    let content = match stage {
        Stage::Ask(challenge) => view! {
            <Heading title=t!("step-up-heading") lede=action.intro() />
            {needs_approved_key.then(|| view! { <p>{t!("recovery-use-approved-key")}</p> })}
            {challenge::challenge(*challenge)}
        }
        .into_any(),
        Stage::Confirmed(form) => view! {
            <Heading title=t!("step-up-confirmed-heading") lede=t!("step-up-confirmed-intro") />
            <Card>{proceed(form, &action)}</Card>
        }
        .into_any(),
    };
    view! {
        <Plain class="step-up">
            {content}
            <p class="way-out"><a href=back>{t!("step-up-back")}</a></p>
        </Plain>
    }
}

fn proceed(form: RefusedForm, action: &PendingAction) -> AnyView {
    let kind = if action.is_dangerous() { Kind::Danger } else { Kind::Filled };
    let RefusedForm { path, runs_once, typed, .. } = form;
    let label = action.submit_label();
    let fields = typed.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
    view! {
        <PostForm once=runs_once action=path class="one-button">
            {fields.collect_view()}
            <Submit label=label kind=kind />
        </PostForm>
    }
    .into_any()
}

/// The action that a step-up interrupted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PendingAction {
    /// The action is not known.
    Change,
    AddFactor,
    RenameFactor {
        name: Option<String>,
    },
    RemoveFactor {
        name: Option<String>,
    },
    RecoveryCodes,
    ChangeAddress {
        to: Option<String>,
    },
    EndSession,
    EndOtherSessions,
    KeepFactor,
    ApproveKey,
    ReleaseAddress,
    Export,
    DeleteAccount,
    DisableKey,
    CreateAppPassword {
        name: Option<String>,
    },
    RemoveAppPassword,
    /// Opening an application behind the gate.
    OpenApplication {
        host: String,
    },
}

impl PendingAction {
    /// Explains why a factor is needed.
    pub fn intro(&self) -> String {
        match self {
            Self::OpenApplication { host } => t!("step-up-intro-application", host = host),
            Self::Change => t!("step-up-intro-change"),
            Self::AddFactor => t!("step-up-intro-add-factor"),
            Self::RenameFactor { .. } => t!("step-up-intro-rename-factor"),
            Self::RemoveFactor { .. } => t!("step-up-intro-remove-factor"),
            Self::RecoveryCodes => t!("step-up-intro-recovery-codes"),
            Self::ChangeAddress { .. } => t!("step-up-intro-change-address"),
            Self::EndSession => t!("step-up-intro-end-session"),
            Self::EndOtherSessions => t!("step-up-intro-end-other-sessions"),
            Self::KeepFactor => t!("step-up-intro-keep-factor"),
            Self::ApproveKey => t!("step-up-intro-approve-key"),
            Self::ReleaseAddress => t!("step-up-intro-release-address"),
            Self::Export => t!("step-up-intro-export"),
            Self::DeleteAccount => t!("step-up-intro-delete-account"),
            Self::DisableKey => t!("step-up-intro-disable-key"),
            Self::CreateAppPassword { .. } => t!("step-up-intro-create-app-password"),
            Self::RemoveAppPassword => t!("step-up-intro-remove-app-password"),
        }
    }

    /// Returns the label of the button that resumes the action.
    pub fn submit_label(&self) -> String {
        match self {
            Self::Change | Self::AddFactor | Self::OpenApplication { .. } => t!("step-up-submit-continue"),
            Self::RenameFactor { name: Some(name) } => t!("step-up-submit-rename-factor-named", name = name),
            Self::RenameFactor { name: None } => t!("step-up-submit-rename-factor"),
            Self::RemoveFactor { name: Some(name) } => t!("step-up-submit-remove-factor-named", name = name),
            Self::RemoveFactor { name: None } => t!("step-up-submit-remove-factor"),
            Self::RecoveryCodes => t!("step-up-submit-recovery-codes"),
            Self::ChangeAddress { to: Some(address) } => t!("step-up-submit-send-code", address = address),
            Self::ChangeAddress { to: None } => t!("step-up-submit-resend-code"),
            Self::EndSession => t!("step-up-submit-end-session"),
            Self::EndOtherSessions => t!("step-up-submit-end-other-sessions"),
            Self::KeepFactor => t!("step-up-submit-keep-factor"),
            Self::ApproveKey => t!("step-up-submit-approve-key"),
            Self::ReleaseAddress => t!("step-up-submit-release-address"),
            Self::Export => t!("step-up-submit-export"),
            Self::DeleteAccount => t!("step-up-submit-delete-account"),
            Self::DisableKey => t!("step-up-submit-disable-key"),
            Self::CreateAppPassword { name: Some(name) } => t!("step-up-submit-create-app-password-named", name = name),
            Self::CreateAppPassword { name: None } => t!("step-up-submit-create-app-password"),
            Self::RemoveAppPassword => t!("step-up-submit-remove-app-password"),
        }
    }

    /// Returns whether the action destroys something.
    pub const fn is_dangerous(&self) -> bool {
        matches!(self, Self::RemoveFactor { .. } | Self::DeleteAccount | Self::DisableKey)
    }
}
