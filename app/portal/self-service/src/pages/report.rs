//! `/not-me`: the target of "This wasn't me" links. Opening it changes nothing, because mail scanners follow links.

use postern_core::engine::{Result, UseCaseError};
use postern_core::metrics;
use postern_core::model::typed_text::defang;
use postern_core::model::{ChangeNumber, SessionContext};
use postern_identity::email::{EarlierFactor, FactorSummary, ReportEffects, notification_title};
use postern_identity::i18n::time;
use postern_web::ui::link::{self, PasteWithoutScript};
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, ReturnAddress};

use crate::AccountPages;
use crate::paths;
use crate::reports::{ReportLinkDetails, Reports, RestoreRequirement};

const PAGE: Page = paths::REPORT_CHANGE;

/// The name under which the session stores the link's token and the effects of the report. Storing them in the session
/// keeps the token out of the result page's URL.
const RESULT_SESSION_KEY: &str = "/not-me/report";

/// The query parameter of the result page. Without it, a link that is opened later would show this result.
const RESULT_PARAMETER: &str = "form";

/// The value of the parameter `start` that means "I added all of these methods myself".
const ALL_MINE: &str = "none";

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page)
        .route_layer(Extension(StartSession::OrTransient))
        .merge(sessionless_form::<ChooseStart>())
        .merge(form::<RestoreAddress>(PAGE).session(StartSession::Always))
        .merge(form::<Report>(PAGE).session(StartSession::OrTransient))
}

pub enum Stage {
    /// Asks whether the intruder also added a sign-in method earlier, before the change that the email is about.
    ChooseStart(Vec<EarlierFactor>),
    Confirm(ReportLinkDetails, Option<ChangeNumber>),
    Done(ReportEffects),
    AlreadyReported,
    Expired,
}

async fn load_page(visitor: Visitor, State(reports): State<Reports>) -> UiResult {
    let stage_for_error =
        |refusal: &Refusal| if *refusal == Refusal::LinkUsed { Stage::AlreadyReported } else { Stage::Expired };
    let (ticket, stage) = if let Some(ticket) = link::ticket() {
        match load_stage(&reports, &visitor.context, &ticket).await {
            Err(UseCaseError::Refused(refusal)) => (ticket, stage_for_error(&refusal)),
            stage => (ticket, stage?),
        }
    } else if query(RESULT_PARAMETER).is_some()
        && let Some((ticket, effects)) = visitor.site.notes.get(&visitor.context, RESULT_SESSION_KEY).await?
    {
        (ticket, Stage::Done(effects))
    } else if let Some(refusal) = visitor.flash(PAGE).await?.refusal() {
        (String::new(), stage_for_error(refusal))
    } else {
        return Ok(link::ask(PAGE));
    };

    render(&visitor, &reports, ticket, stage).await
}

async fn load_stage(reports: &Reports, context: &SessionContext, ticket: &str) -> Result<Stage> {
    let answer = query(field!(Report.start).name).unwrap_or_default();
    let start = answer.parse().ok();

    if start.is_none() && answer != ALL_MINE {
        let earlier = reports.earlier_factors(context, ticket).await?;
        if !earlier.is_empty() {
            return Ok(Stage::ChooseStart(earlier));
        }
    }
    Ok(Stage::Confirm(reports.preview(context, ticket, start).await?, start))
}

async fn render(visitor: &Visitor, reports: &Reports, ticket: String, stage: Stage) -> UiResult {
    let restore = if ticket.is_empty() || matches!(stage, Stage::Expired) {
        None
    } else {
        match reports.address_restore_requirement(&visitor.context, &ticket).await {
            Err(UseCaseError::Refused(_)) => None,
            requirement => requirement?,
        }
    };

    let restore = restore.map(|requirement| restore_card(requirement, ticket.clone()));
    let support = visitor.site.support.as_deref();
    let content = match stage {
        Stage::ChooseStart(earlier) => start_choices(&earlier, ticket),
        // Do not offer to restore the address before the report. Restoring it first would leave in place any methods
        // that the intruder added before changing the address.
        Stage::Confirm(details, start) => confirmation(details, ticket, start),
        Stage::Done(effects) => result(&effects, restore, support),
        Stage::AlreadyReported => invalid_link(message!("report-used"), restore, support),
        Stage::Expired => invalid_link(message!("report-expired"), None, support),
    };
    let page = view! { <CardPage>{content}</CardPage> };
    Ok(Reply::page(t!("report-heading"), &[link::SCRIPT], page))
}

/// Continues to the confirmation. The form carries the ticket, so it works even if another tab has opened another link.
#[server(prefix = "/forms", endpoint = "not-me/start", protocol = HtmlForm<AccountPages>)]
#[allow(clippy::unused_async, reason = "a server function must be async")]
async fn choose_start(ticket: SecretText, start: Text) -> UiResult {
    let start = match start.text().parse::<ChangeNumber>() {
        Ok(start) => start.to_string(),
        Err(_) if start.text() == ALL_MINE => ALL_MINE.to_owned(),
        Err(_) => String::new(),
    };
    Ok(link::open(PAGE, ticket.text(), &format!("&{}={start}", field!(Report.start).name)))
}

#[server(prefix = "/forms", endpoint = "not-me", protocol = HtmlForm<Reports>)]
async fn report(ticket: SecretText, start: Text) -> UiResult {
    let mut visitor: Visitor = extract().await?;
    let reports = Report::state();

    let start = start.optional().map(str::parse).transpose().map_err(|_| UiError::BadRequest)?;
    let effects = reports.report(&visitor.context, ticket.text(), start).await?;

    // The result needs a stored session. Start a new one if the current session was never stored, or if the report has
    // just revoked it.
    if visitor.control.context().is_none() || reports.identity.sessions.load_state(&visitor.context).await.is_err() {
        visitor = match visitor.replace_with_visitor_session().await {
            // No session could be started, so the result would not survive a redirect. Show it directly.
            Err(UseCaseError::Refused(_)) => {
                return render(&visitor, &reports, ticket.text().to_owned(), Stage::Done(effects)).await;
            }
            replaced => replaced?,
        };
    }

    let result = (ticket.text(), effects);
    metrics::best_effort("report", visitor.site.notes.put(&visitor.context, RESULT_SESSION_KEY, &result).await);
    Ok(Reply::redirect(PAGE).with_query(&format!("{RESULT_PARAMETER}=done")))
}

/// Restores the previous email address, or redirects to sign-in if a factor must be verified first.
#[server(prefix = "/forms", endpoint = "not-me/restore", protocol = HtmlForm<Reports>)]
async fn restore_address(ticket: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let reports = RestoreAddress::state();

    reports.address_restore_requirement(&visitor.context, ticket.text()).await?.ok_or(Refusal::LinkExpired)?;
    let visitor = visitor.start_over().await?;
    match reports.begin_address_restore(&visitor.context, ticket.text()).await? {
        Some(session) => visitor.control.update(&session).await?,
        None => return Ok(Reply::done(Outcome::AddressRestored, Page::SIGN_IN)),
    }
    Ok(Reply::redirect(Page::SIGN_IN))
}

fn restore_card(requirement: RestoreRequirement, ticket: String) -> AnyView {
    let content = if requirement == RestoreRequirement::Admin {
        view! { <p>{t!("recovery-restore-needs-admin", contact = contact())}</p> }.into_any()
    } else {
        let hidden = vec![(field!(RestoreAddress.ticket), ticket)];
        view! {
            <p>{t!("recovery-restore-text")}</p>
            {(requirement == RestoreRequirement::OlderFactor).then(|| view! { <p>{t!("recovery-restore-needs-factor")}</p> })}
            <ButtonForm action=RestoreAddress::PATH label=t!("recovery-restore") hidden />
        }
        .into_any()
    };
    view! { <Card><h2>{t!("recovery-restore-title")}</h2>{content}</Card> }.into_any()
}

/// Lists the methods that were added shortly before the reported change, and asks the owner which one they did not add.
/// Nothing is preselected, because any default could do harm: "I added all of these" could leave an intruder in, and
/// any other choice could lock the owner out.
fn start_choices(earlier: &[EarlierFactor], ticket: String) -> AnyView {
    let choice = |value: String, label: AnyView| {
        view! { <label class="tick"><input type="radio" name=field!(ChooseStart.start) value=value required />{label}</label> }
    };
    let methods: Vec<_> = earlier.iter().map(|it| choice(it.start.to_string(), kind_and_date(&it.factor))).collect();
    let none =
        choice(ALL_MINE.to_owned(), view! { <span class="tick-name">{t!("report-earlier", "none")}</span> }.into_any());

    view! {
        <Heading title=t!("report-earlier") lede=t!("report-earlier", "intro") />
        <Card>
            <PostForm repeatable=true action=ChooseStart::PATH class="stack" validated_by=ValidatedBy::Browser>
                <input type="hidden" name=field!(ChooseStart.ticket) value=ticket />
                <fieldset class="ticks">
                    <legend>{t!("report-earlier", "question")}</legend>
                    {methods}
                    {none}
                </fieldset>
                <Submit label=t!("report-earlier", "continue") />
            </PostForm>
        </Card>
    }
    .into_any()
}

fn confirmation(details: ReportLinkDetails, ticket: String, start: Option<ChangeNumber>) -> AnyView {
    let ReportLinkDetails { kind, at, network, effects, suspends_last_key } = details;
    let needs_approval = suspends_last_key && !effects.needs_recovery;
    let event = notification_title(kind);
    let mut hidden = vec![(field!(Report.ticket), ticket)];
    hidden.extend(start.map(|start| (field!(Report.start), start.to_string())));

    let consequences = std::iter::once(t!("report-ends-sessions"))
        .chain((effects.app_passwords > 0).then(|| t!("report-removes-app-passwords")))
        .chain((effects.admin_tokens > 0).then(|| t!("end-sessions-admin-tokens")))
        .chain(effects.suspended.iter().map(|name| t!("report-will-suspend", name = defang(name))))
        .chain(effects.unconfirmed_keys.iter().map(|name| t!("report-will-unconfirm", name = defang(name))))
        .chain(start.map(|_| t!("report-earlier", "issued")))
        .chain(needs_approval.then(|| t!("report-will-need-approval", contact = contact())))
        .chain(effects.needs_recovery.then(|| t!("report-will-need-recovery", contact = contact())));
    let consequences = consequences.map(|consequence| view! { <li>{consequence}</li> }).collect_view();

    let button = view! { <ButtonForm action=Report::PATH label=t!("report-not-me") kind=Kind::Danger hidden /> };

    // If the owner is reporting a method that was added before the event in the email, leave out the question "Was this
    // you?". The event itself may well have been the owner's, so they would answer yes and abandon the report.
    if start.is_some() {
        return view! {
            <Heading title=t!("report-secure") lede=t!("report-secure", "intro") />
            <Card><ul class="points">{consequences}</ul>{button}</Card>
        }
        .into_any();
    }

    view! {
        <Heading title=t!("report-heading") lede=t!("report-intro") />
        <Card>
            <Facts>
                <Fact name=t!("report-what")><strong>{event}</strong></Fact>
                <Fact name=t!("report-at")>
                    <time datetime=at.to_string()>{time::day_and_time(at)}</time>
                </Fact>
                <Fact name=t!("report-from")>{network}</Fact>
            </Facts>
            <div class="aside">
                <p>{t!("report-consequence")}</p>
                <ul class="points">
                    {consequences}
                </ul>
                {button}
            </div>
        </Card>
    }
    .into_any()
}

fn result(effects: &ReportEffects, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let summary = effects.summary();
    let steps = effects.next_steps(support);
    let used_methods = (!effects.signed_in_with.is_empty()).then(|| used_methods_card(&effects.signed_in_with));
    let can_sign_in = !effects.needs_recovery && restore.is_none() && used_methods.is_none();

    let summary = summary.into_iter().map(|line| view! { <li>{line}</li> }).collect_view();
    let steps = steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view();

    view! {
        <Heading title=t!("report-done-heading") />
        {restore}
        {used_methods}
        <Card>
            <h2>{t!("report-done-title")}</h2>
            <ul class="points">{summary}</ul>
            <h2>{t!("report-next-title")}</h2>
            <ol class="steps">{steps}</ol>
            {can_sign_in.then(|| view! { <p><ButtonLink label=t!("report-sign-in") href=Page::SIGN_IN.path() /></p> })}
        </Card>
    }
    .into_any()
}

/// Lists the methods that were used for the reported sign-in and still work, with links to remove or replace them.
fn used_methods_card(methods: &[FactorSummary]) -> AnyView {
    let row = |method: &FactorSummary| {
        let (label, destination) = if method.is_recovery_codes() {
            (t!("report-used-method", "replace"), Destination::Page(Page::SECURITY))
        } else {
            let query = format!("factor={}", method.id);
            (t!("report-used-method", "remove"), Destination::PageWithQuery(Page::REMOVE_FACTOR, query))
        };
        let address = use_context::<Site>().and_then(|site| ReturnAddress::new(&site, destination).ok());
        let href = address.map_or_else(|| Page::SIGN_IN.to_string(), |it| it.append_to(Page::SIGN_IN.path()));
        view! { <p>{kind_and_date(method)}</p><p><ButtonLink label href /></p> }.into_any()
    };
    let rows: Vec<_> = methods.iter().map(row).collect();
    let text = t!("report-used-method", "text", count = methods.len());

    view! {
        <Card>
            <h2>{t!("report-used-method")}</h2>
            <p>{text}</p>
            {rows}
            <p class="quiet">{t!("report-used-method", "help", contact = contact())}</p>
        </Card>
    }
    .into_any()
}

fn invalid_link(reason: Message, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let support = support.map(|contact| view! { <p class="quiet">{t!("error-support", contact = contact)}</p> });
    let next = restore.unwrap_or_else(|| {
        view! {
            <p>{t!("report-expired-next")}</p>
            <p><ButtonLink label=t!("report-sign-in") href=Page::SIGN_IN.path() /></p>
        }
        .into_any()
    });
    view! {
        <Emblem icon=IconName::Alert />
        <Heading title=reason.title lede=reason.text />
        {next}
        {support}
        <PasteWithoutScript page=PAGE />
    }
    .into_any()
}
