//! `/admin/account`: everything about one person, and what an operator can do for them.

use postern_core::factor::security_key;
use postern_core::model::Permission::{ManageAccounts, ManageRoles, ReadAuditLog, SupportAccounts};
use postern_core::model::{Permission, Refusal, Role};
use serde::Deserialize as _;
use serde::de::IntoDeserializer as _;
use serde::de::value::{Error as ValueError, StrDeserializer};

use super::components::{
    self, SCRIPTS, account_url, card, day, disclosure, filter_form, link, list, names, optional_time, page,
    secret_page, section, select, table, text_field, time, two_lines, url,
};
use super::{Frame, action_summary, authorize, describe_account, done, load};
use crate::admin::operation::parse;
use crate::admin::{
    AccountOperation, AccountState, AccountView, AdminRefusal, AdminService, AdminTokenView, Diagnosis, FactorView,
    IssuedRecoveryLink, OperationKind, Reason, Result, UseCaseError,
};
use crate::applications::AccessVerdict;
use crate::audit::AuditRecord;
use crate::i18n;
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminAccount;

/// The number of audit events on the page.
const EVENTS: usize = 20;

pub fn routes() -> Routes {
    let echoed = [field!(Change.account), field!(Change.operation), field!(Change.value), field!(Change.fingerprint)];
    Routes::new().page(PAGE, || load(PAGE, load_page)).form::<Change>(PAGE, &echoed).with_summary(summarize)
}

/// The view model of the page.
pub struct Person {
    pub account: AccountView,
    pub diagnosis: Diagnosis,
    /// A URL that the operator has asked about, and the verdict for it.
    pub checked: Option<(String, AccessVerdict)>,
    pub events: Vec<AuditRecord>,
}

async fn load_page(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let Some(id) = query("id").or_else(|| frame.flash.echoed(field!(Change.account)).map(str::to_owned)) else {
        return Ok(Reply::redirect(Page::AdminAccounts));
    };
    let account = admin.account(&id).await?;
    if frame.flash.echoed(field!(Change.account)) != Some(&account.id) {
        frame.flash = FlashMessage::default();
    }
    let checked = match query("url").filter(|url| !url.trim().is_empty()) {
        Some(url) => frame.or_show(admin.check_access(&account.id, &url).await)?.map(|verdict| (url, verdict)),
        None => None,
    };
    let diagnosis = admin.diagnose(&account.id, None).await?;
    let events = admin.recent_events(admin.find_id(&account.id).await?, EVENTS).await?.items;
    Ok(Reply::page(account.user_name.clone(), SCRIPTS, view(&frame, Person { account, diagnosis, checked, events })))
}

#[server(prefix = "/forms", endpoint = "admin/account", protocol = HtmlForm)]
async fn change(account: Input, operation: Input, value: Input, fingerprint: Input) -> UiResult {
    let admin = authorize().await?;
    let id = account.text();
    let action = parse_operation(&operation)?;
    let value = value.text();
    let fingerprint = Some(fingerprint.text().to_owned());
    let reply = match apply(&admin, id, &AccountOperation { action, value: Some(value.to_owned()), fingerprint }).await
    {
        Ok(Applied::RecoveryLink(link)) => {
            let message = message!("admin-recovery-link-issued");
            let url = link.url.expose().clone();
            let page = secret_page(message, t!("admin-recovery-link-label"), url, account_url(id));
            return Ok(Reply::page(t!("admin-recovery-link-label"), &["copy.js"], page));
        }
        Ok(Applied::NewGroup) => done(PAGE, t!("admin-group-created", name = value.trim())),
        Ok(Applied::Other) if action == OperationKind::Delete => {
            return Ok(done(Page::AdminAccounts, t!("admin-deleted")));
        }
        Ok(Applied::Other) => done(PAGE, t!("admin-changed")),
        Err(UseCaseError::Refused(refusal)) if !matches!(refusal, AdminRefusal::Shared(Refusal::StepUp { .. })) => {
            let reply = Reply::flash(refusal, PAGE).with(field!(Change.operation), operation.text());
            reply.with(field!(Change.value), value)
        }
        Err(error) => return Err(error.into()),
    };
    Ok(reply.with(field!(Change.account), id).for_id(id))
}

/// What the page has to say about a change.
enum Applied {
    RecoveryLink(IssuedRecoveryLink),
    NewGroup,
    Other,
}

async fn apply(admin: &AdminService, id: &str, operation: &AccountOperation) -> Result<Applied> {
    if operation.action == OperationKind::AddGroup {
        let group = parse(operation.value.as_deref().unwrap_or_default(), "group")?;
        return Ok(if admin.add_to_group(&id, &group).await? { Applied::NewGroup } else { Applied::Other });
    }
    Ok(admin.apply(&id, operation).await?.map_or(Applied::Other, Applied::RecoveryLink))
}

fn parse_operation(name: &Input) -> UiResult<OperationKind> {
    let name: StrDeserializer<'_, ValueError> = name.text().into_deserializer();
    OperationKind::deserialize(name).map_err(|_| UiError::BadRequest)
}

async fn summarize(form: Change) -> UiResult<ActionSummary> {
    let account = authorize().await?.account(&form.account.text()).await?;
    let value = form.value.text().trim();
    let summary = |action| action_summary(action).detail(t!("admin-account"), describe_account(&account));
    Ok(match parse_operation(&form.operation)? {
        OperationKind::Unblock => summary(t!("admin-unblock")),
        OperationKind::EndSessions if account.admin_tokens.is_empty() => summary(t!("admin-end-sessions")),
        OperationKind::EndSessions => summary(t!("admin-end-sessions", "and-tokens")),
        OperationKind::SignOutDevice => {
            let device = account.devices.iter().find(|device| device.id == value).ok_or(UiError::BadRequest)?;
            let device = format!("{}, {}", device.browser, device.network);
            summary(t!("step-up-submit-sign-out-device")).detail(t!("step-up-device"), device)
        }
        OperationKind::ResetFactors => summary(t!("admin-reset-factors")).destructive(),
        OperationKind::RemoveFactor => {
            let factor = account.factors.iter().find(|factor| factor.id == value).ok_or(UiError::BadRequest)?;
            summary(t!("step-up-submit-remove-factor", name = &factor.name)).destructive()
        }
        OperationKind::ApproveKey => summary(t!("admin-approve-key")).detail(t!("admin-fingerprint"), value),
        OperationKind::RecoveryLink => summary(t!("admin-recovery-link")),
        OperationKind::AssignToken => summary(t!("admin-assign-token")).detail(t!("admin-serial"), value),
        OperationKind::SetName => summary(t!("admin-set-name")).detail(t!("admin-name"), value),
        OperationKind::SetAddress => summary(t!("admin-set-address")).detail(t!("admin-address"), value),
        OperationKind::AddGroup => summary(t!("admin-add-group")).detail(t!("admin-group"), value),
        OperationKind::RemoveGroup => summary(t!("admin-remove-group")).detail(t!("admin-group"), value),
        OperationKind::GrantRole => summary(t!("admin-grant-role"))
            .detail(t!("admin-role"), i18n::role(parse(value, "role")?))
            .detail(t!("admin-fingerprint"), form.fingerprint.text()),
        OperationKind::RevokeRole => summary(t!("admin-revoke-role")).destructive(),
        OperationKind::Disable => summary(t!("admin-disable")).destructive(),
        OperationKind::Enable => summary(t!("admin-enable")),
        OperationKind::Delete => summary(t!("admin-delete")).destructive(),
    })
}

/// Renders the forms that change one account.
struct Forms<'a> {
    frame: &'a Frame,
    account: &'a AccountView,
}

impl Forms<'_> {
    fn may(&self, permission: Permission) -> bool {
        self.frame.has(permission) && (self.account.role.is_none() || self.frame.has(ManageRoles))
    }

    fn hidden(&self, operation: &str) -> Vec<(&'static str, String)> {
        vec![(field!(Change.account), self.account.id.clone()), (field!(Change.operation), operation.to_owned())]
    }

    /// Renders a button. `value` and `name` identify the item that it acts on, if the page has several.
    fn button(&self, operation: &str, item: Option<(&str, &str)>, label: String, kind: Kind) -> AnyView {
        let mut hidden = self.hidden(operation);
        hidden.extend(item.map(|(value, _)| (field!(Change.value), value.to_owned())));
        let described = item.map_or_else(|| label.clone(), |(_, name)| format!("{label}: {name}"));
        view! { <ButtonForm once=true action=Change::PATH label kind hidden described /> }.into_any()
    }

    /// Renders a collapsed form, which is open after it was refused. `content` gets the value that was entered.
    fn collapsed(&self, operation: &str, label: String, kind: Kind, content: impl FnOnce(&str) -> AnyView) -> AnyView {
        let is_refused = self.frame.flash.echoed(field!(Change.operation)) == Some(operation);
        let value = self.frame.flash.echoed(field!(Change.value)).filter(|_| is_refused).unwrap_or_default();
        let hidden = self.hidden(operation).into_iter();
        let hidden = hidden.map(|(name, value)| view! { <input type="hidden" name=name value=value /> }).collect_view();
        disclosure(label.clone(), is_refused, components::form(Change::PATH, (hidden, content(value)), label, kind))
    }

    fn with_field(&self, operation: &str, label: String, field: String, hint: Option<String>) -> AnyView {
        self.collapsed(operation, label, Kind::Outlined, |value| {
            text_field(operation, field!(Change.value), field, value, hint)
        })
    }

    fn with_text(&self, operation: &str, label: String, text: String, kind: Kind) -> AnyView {
        self.collapsed(operation, label, kind, |_| view! { <p>{text}</p> }.into_any())
    }
}

pub fn view(frame: &Frame, Person { account, diagnosis, checked, events }: Person) -> AnyView {
    let forms = Forms { frame, account: &account };
    let all_events = frame.has(ReadAuditLog).then(
        || view! { <p>{link(url(Page::AdminAudit, &[("account", Some(&account.id))]), t!("admin-all-events"))}</p> },
    );
    let content = vec![
        summary(&account, frame),
        section(t!("admin-access"), access(&forms, diagnosis, checked)),
        section(t!("admin-factors"), factors(&forms)),
        section(t!("account-sessions"), sessions(&forms)),
        section(t!("admin-groups"), groups(&forms)),
        forms.may(SupportAccounts).then(|| section(t!("admin-manage"), card(management(&forms)))).into_any(),
        section(t!("account-activity"), (components::events(events), all_events)),
    ];
    page(frame, account.display_name.clone().unwrap_or_else(|| account.user_name.clone()), content)
}

fn summary(account: &AccountView, frame: &Frame) -> AnyView {
    let is_invited = account.state == AccountState::Invited;
    let status = match &account.disabled_at {
        Some(at) => (view! { <span class="status bad">{t!("admin-status-disabled")}</span> }, " ", day(at)).into_any(),
        None if is_invited => view! { <span class="status">{t!("admin-status-invited")}</span> }.into_any(),
        None => view! { <span class="status good">{t!("admin-status-active")}</span> }.into_any(),
    };
    let facts = [
        (t!("admin-address"), with_addresses(&account.address.address)),
        (t!("admin-former-addresses"), names(&account.former_addresses)),
        (t!("account-user-name"), account.user_name.clone().into_any()),
        (t!("admin-id"), view! { <code>{account.id.clone()}</code> }.into_any()),
        (t!("admin-status"), status),
        (t!("admin-role"), names(account.role.map(i18n::role))),
        (t!("account-created"), day(&account.created_at)),
        (t!("admin-last-used"), optional_time(account.last_used_at.as_deref(), frame.now)),
    ];
    let facts = facts.map(|(name, value)| view! { <Fact name>{value}</Fact> });
    card(view! { <Facts>{facts}</Facts> })
}

fn access(forms: &Forms<'_>, diagnosis: Diagnosis, checked: Option<(String, AccessVerdict)>) -> AnyView {
    let is_locked = |reason: &Reason| {
        matches!(reason, Reason::FactorWaits { .. } | Reason::FactorBlocked { .. } | Reason::LongerCodes)
    };
    let unblock = (forms.may(SupportAccounts) && diagnosis.reasons.iter().any(is_locked))
        .then(|| forms.button("unblock", None, t!("admin-unblock"), Kind::Outlined));
    let reasons = list(diagnosis.reasons.iter().map(describe_reason).collect());
    let reasons = reasons.unwrap_or_else(|| view! { <p>{t!("admin-reason-none")}</p> }.into_any());
    let url = checked.as_ref().map(|(url, _)| url.clone()).unwrap_or_default();
    let verdicts = checked.into_iter().chain(diagnosis.applications.into_iter().map(|it| (it.name, it.access)));
    let rows = verdicts.map(|(name, verdict)| {
        let class = if verdict.is_allowed() { "status good" } else { "status bad" };
        [name.into_any(), view! { <span class=class>{verdict.describe()}</span> }.into_any()]
    });
    let fields = view! {
        <input type="hidden" name="id" value=forms.account.id.clone() />
        {text_field("url", "url", t!("admin-check-url"), url, None)}
    };
    let applications = table([t!("admin-application"), t!("admin-access")], rows, t!("admin-no-applications"));
    (card((reasons, unblock)), applications, filter_form(PAGE, fields, t!("admin-check"))).into_any()
}

fn factors(forms: &Forms<'_>) -> AnyView {
    let account = forms.account;
    let may_support = forms.may(SupportAccounts);
    let row = |factor: &FactorView| {
        let is_unconfirmed =
            account.role.is_some() && factor.kind == security_key::KIND.as_str() && !factor.confirmed_for_role;
        let states = [
            factor.suspended.then(|| t!("admin-factor-suspended")),
            factor.needs_approval.then(|| t!("admin-factor-not-approved")),
            is_unconfirmed.then(|| t!("admin-factor-not-confirmed")),
            factor.confirmed_for_role.then(|| t!("admin-factor-confirmed")),
            factor.left.map(|left| t!("admin-factor-codes-left", count = left)),
            factor.provider.as_ref().map(|provider| t!("admin-factor-provider", provider = provider)),
        ];
        let remove = may_support
            .then(|| forms.button("remove-factor", Some((&factor.id, &factor.name)), t!("admin-remove"), Kind::Quiet));
        [
            factor.name.clone().into_any(),
            names(states.into_iter().flatten()),
            optional_time(factor.last_used_at.as_deref(), forms.frame.now),
            remove.into_any(),
        ]
    };
    let headings = [t!("admin-name"), t!("admin-status"), t!("admin-last-used"), t!("admin-actions")];
    let waiting =
        list(account.unconfirmed_tokens.iter().map(|serial| t!("admin-token-waiting", serial = serial)).collect());
    let actions = may_support.then(|| {
        let fingerprint_hint = Some(t!("admin-fingerprint-hint"));
        card(view! { <div>{[
            forms.with_text("recovery-link", t!("admin-recovery-link"), t!("admin-recovery-link", "text"), Kind::Outlined),
            forms.with_field("approve-key", t!("admin-approve-key"), t!("admin-fingerprint"), fingerprint_hint),
            forms.with_field("assign-token", t!("admin-assign-token"), t!("admin-serial"), Some(t!("admin-assign-hint"))),
            forms.with_text("reset-factors", t!("admin-reset-factors"), t!("admin-reset-factors", "text"), Kind::Danger),
        ]}</div> })
    });
    (table(headings, account.factors.iter().map(row), t!("admin-no-factors")), waiting, actions).into_any()
}

fn sessions(forms: &Forms<'_>) -> AnyView {
    let sessions = &forms.account.sessions;
    let now = forms.frame.now;
    let rows = sessions.iter().map(|session| {
        let browser = if session.browser.is_empty() { t!("session-browser-unknown") } else { session.browser.clone() };
        [
            two_lines(browser, Some(session.network.clone())),
            time(&session.begun_at, now),
            time(&session.last_seen_at, now),
        ]
    });
    let tokens = &forms.account.admin_tokens;
    let end = (forms.may(SupportAccounts) && !(sessions.is_empty() && tokens.is_empty())).then(|| {
        let label = if tokens.is_empty() { t!("admin-end-sessions") } else { t!("admin-end-sessions", "and-tokens") };
        forms.button("end-sessions", None, label, Kind::Outlined)
    });
    let headings = [t!("admin-browser"), t!("admin-started"), t!("admin-last-used")];
    (table(headings, rows, t!("admin-no-sessions")), admin_tokens(tokens), end).into_any()
}

fn admin_tokens(tokens: &[AdminTokenView]) -> Option<AnyView> {
    let rows = tokens.iter().map(|token| [token.name.clone().into_any(), names(&token.scopes), day(&token.expires_at)]);
    let headings = [t!("admin-api-token"), t!("admin-scopes"), t!("admin-valid-until")];
    (!tokens.is_empty()).then(|| table(headings, rows, String::new()))
}

fn groups(forms: &Forms<'_>) -> AnyView {
    let may_manage = forms.may(ManageAccounts);
    let rows = forms.account.groups.iter().map(|group| {
        let name = group.as_str();
        let remove =
            may_manage.then(|| forms.button("remove-group", Some((name, name)), t!("admin-remove"), Kind::Quiet));
        [link(url(Page::AdminAccounts, &[("group", Some(name))]), name), remove.into_any()]
    });
    let add = may_manage.then(|| card(forms.with_field("add-group", t!("admin-add-group"), t!("admin-group"), None)));
    (table([t!("admin-group"), t!("admin-actions")], rows, t!("admin-no-groups")), add).into_any()
}

fn management(forms: &Forms<'_>) -> AnyView {
    let account = forms.account;
    let mut items = vec![forms.with_field("set-name", t!("admin-set-name"), t!("admin-name"), None)];
    if forms.may(ManageAccounts) {
        items.push(forms.with_field(
            "set-address",
            t!("admin-set-address"),
            t!("admin-address"),
            Some(t!("admin-set-address", "hint")),
        ));
    }
    if forms.may(ManageRoles) {
        items.push(forms.collapsed("grant-role", t!("admin-grant-role"), Kind::Outlined, |chosen| {
            let roles = Role::ALL.into_iter().rev().map(|role| (role.name(), i18n::role(role))).collect();
            let name = field!(Change.fingerprint);
            let hint = Some(t!("admin-grant-role", "hint"));
            let fingerprint = text_field("role-key", name, t!("admin-role-key"), "", hint);
            (select("role", field!(Change.value), t!("admin-role"), roles, chosen), fingerprint).into_any()
        }));
        let revoke =
            || forms.with_text("revoke-role", t!("admin-revoke-role"), t!("admin-revoke-role", "text"), Kind::Danger);
        items.extend(account.role.map(|_| revoke()));
    }
    items.push(match account.disabled_at {
        Some(_) => forms.with_text("enable", t!("admin-enable"), t!("admin-enable", "text"), Kind::Outlined),
        None => forms.with_text("disable", t!("admin-disable"), t!("admin-disable", "text"), Kind::Danger),
    });
    if forms.may(ManageAccounts) {
        items.push(forms.with_text("delete", t!("admin-delete"), t!("admin-delete", "text"), Kind::Danger));
    }
    view! { <div>{items}</div> }.into_any()
}

fn describe_reason(reason: &Reason) -> String {
    let at = |until: &str| until.parse().map(i18n::time::full).unwrap_or_default();
    match reason {
        Reason::Disabled => t!("admin-reason-disabled"),
        Reason::NoAccount | Reason::SignUpClosed | Reason::AddressReserved => {
            t!("admin-refusal-no-account")
        }
        Reason::Invited { until } => t!("admin-reason-invited", time = at(until)),
        Reason::InvitationExpired => t!("admin-reason-invitation-expired"),
        Reason::FactorWaits { factor, until } => t!("admin-reason-waits", factor = factor, time = at(until)),
        Reason::FactorBlocked { factor } => t!("admin-reason-locked", factor = factor),
        Reason::RecoveryLinkNeeded => t!("admin-reason-recovery-link"),
        Reason::FactorsSuspended => t!("admin-reason-suspended"),
        Reason::ApprovedKeyNeeded => t!("admin-reason-approved-key"),
        Reason::SendsUsedUp { until, .. } => t!("admin-reason-email-limit", time = at(until)),
        Reason::LongerCodes => t!("admin-reason-longer-codes"),
        Reason::SecondFactorNeeded => t!("admin-reason-second-factor"),
        Reason::NoRecoveryCodeLeft => t!("admin-reason-no-recovery-codes"),
    }
}
