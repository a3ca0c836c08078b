//! The account page's sections on factors and recovery codes, and their forms.

use postern_core::engine::UseCaseError;
use postern_core::factor::security_key;
use postern_core::model::{FactorRecord, Refusal, Timestamp};

use super::{CodesLeft, FactorItem, PAGE, Section, embed_date, embed_time, enrolled_at, last_used, list_card};
use crate::account::pages::flash::AccountOutcome;
use crate::account::service::Accounts;
use crate::i18n::SLOT;
use crate::ui::factor::{FactorCatalog, FactorModule};
use crate::ui::path::NEW_RECOVERY_CODES;
use crate::ui::prelude::*;

/// With this many recovery codes or fewer, the page recommends new ones.
const LOW_RECOVERY_CODES_THRESHOLD: usize = 3;

pub fn routes() -> Routes {
    Routes::new()
        .form::<Rename>(PAGE, &[field!(Rename.factor), field!(Rename.name)])
        .with_summary(summarize_rename)
        .form::<KeepFactor>(PAGE, &[field!(KeepFactor.factor)])
        .with_summary(summarize_keep_factor)
        .form::<ApproveKey>(PAGE, &[field!(ApproveKey.fingerprint)])
        .with_summary(summarize_approve_key)
}

#[server(prefix = "/forms", endpoint = "account/rename", protocol = HtmlForm)]
async fn rename(factor: Input, name: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    let id = factor.text().parse().map_err(|_| Refusal::NotEnrolled)?;
    accounts.users.rename_factor(&request.context, id, name.text()).await?;
    Ok(AccountOutcome::FactorRenamed.redirect())
}

async fn summarize_rename(form: Rename) -> UiResult<ActionSummary> {
    let old_name = request()?.state().await?.factor_name(form.factor.text())?;
    Ok(ActionSummary::rename_factor(&old_name, form.name.text()))
}

#[server(prefix = "/forms", endpoint = "account/keep-factor", protocol = HtmlForm)]
async fn keep_factor(factor: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    let id = factor.text().parse().map_err(|_| Refusal::NotEnrolled)?;
    let name = accounts.keep_factor(&request.context, id).await?;
    Ok(Reply::done(Outcome::FactorAdded, PAGE).with("name", name))
}

async fn summarize_keep_factor(form: KeepFactor) -> UiResult<ActionSummary> {
    let name = request()?.state().await?.factor_name(form.factor.text())?;
    let summary = ActionSummary::new(t!("step-up-intro-keep-factor"), t!("step-up-submit-keep-factor"));
    Ok(summary.detail(t!("step-up-factor"), name))
}

#[server(prefix = "/forms", endpoint = "account/approve-key", protocol = HtmlForm)]
async fn approve_key(fingerprint: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    match accounts.approve_key(&request.context, fingerprint.text()).await {
        Ok(_) => Ok(AccountOutcome::KeyApproved.redirect()),
        Err(UseCaseError::Refused(Refusal::NotEnrolled)) => {
            Ok(AccountOutcome::UnknownFingerprint.redirect().with(field!(ApproveKey.fingerprint), fingerprint.text()))
        }
        Err(error) => Err(error.into()),
    }
}

async fn summarize_approve_key(form: ApproveKey) -> UiResult<ActionSummary> {
    let state = request()?.state().await?;
    let fingerprint = form.fingerprint.text();
    let key = security_key::find_by_fingerprint(state.enrolled(), fingerprint);
    let name = key.map(|key| key.name.as_str()).unwrap_or_default();
    let summary = ActionSummary::new(t!("step-up-intro-approve-key"), t!("step-up-submit-approve-key"));
    Ok(summary.detail(t!("step-up-factor"), name).detail(t!("admin-fingerprint"), fingerprint))
}

/// Recommends a second factor or, if the account has one, recovery codes.
pub fn advice(has_factor: bool, catalog: &FactorCatalog) -> AnyView {
    let (message, button) = if has_factor {
        let button = view! { <ButtonForm once=true action=NEW_RECOVERY_CODES label=t!("account-get-codes") /> };
        (message!("account-offer-codes"), button.into_any())
    } else {
        let link = addable_kinds(catalog, &[]).first().map(|(kind, page)| {
            view! { <ButtonLink label=kind.enrolment_label().set_up href=page.path() /> }
        });
        let others = view! { <a class=Kind::Quiet.class() href="#factors">{t!("account-offer-others")}</a> };
        (message!("account-offer-factor"), view! { <p class="actions">{link}{others}</p> }.into_any())
    };
    view! { <Card class="offer"><h2>{message.title}</h2><p>{message.text}</p>{button}</Card> }.into_any()
}

/// Returns the factor kinds that the user can still add, with their enrolment pages, the recommended one first.
fn addable_kinds<'c>(catalog: &'c FactorCatalog, factors: &[FactorItem]) -> Vec<(&'c dyn FactorModule, Page)> {
    let count = |kind| factors.iter().filter(|factor| factor.record.kind == kind).count();
    let addable = catalog.by_recommendation().filter(|module| module.can_add(count(module.kind())));
    addable.filter_map(|module| Some((module, module.page()?))).collect()
}

#[component]
pub fn Factors(factors: Vec<FactorItem>, flash: FlashMessage, catalog: FactorCatalog, now: Timestamp) -> impl IntoView {
    let (text, add_heading) = if factors.is_empty() {
        (t!("account-no-factors"), t!("account-add-first"))
    } else {
        (t!("account-factors-text"), t!("account-add"))
    };
    let addable = addable_kinds(&catalog, &factors);
    let links = addable.iter().map(|(module, page)| {
        let label = module.enrolment_label();
        view! {
            <li>
                <a class="method" href=with_return_address(page.path())>
                    <Door state=FactorCardState::Closed />
                    <span class="method-words">
                        <span class="method-name">{label.name}</span>
                        <span class="method-small">{label.summary}</span>
                    </span>
                </a>
            </li>
        }
    });
    let add = (!addable.is_empty())
        .then(|| view! { <div class="methods"><h3>{add_heading}</h3><ul>{links.collect_view()}</ul></div> });
    // Every approval form accepts the fingerprint of any key, so a rejected one returns to the first.
    let first_unapproved = factors.iter().find(|it| it.record.provenance.needs_approval).map(|it| it.record.id);
    let row = |factor: FactorItem| {
        let refused_fingerprint = flash.echoed(field!(ApproveKey.fingerprint));
        let refused_fingerprint =
            refused_fingerprint.filter(|_| first_unapproved == Some(factor.record.id)).map(str::to_owned);
        let is_refused =
            flash.refusal().and(flash.echoed(field!(Rename.factor))) == Some(&factor.record.id.to_string());
        let refused_name = flash.echoed(field!(Rename.name)).filter(|_| is_refused).map(str::to_owned);
        view! { <FactorRow factor refused_name refused_fingerprint now /> }
    };
    let list = list_card(factors.into_iter().map(row));
    view! { <Section id="factors" title=t!("account-factors") text>{list}{add}</Section> }
}

#[component]
fn FactorRow(
    factor: FactorItem,
    refused_name: Option<String>,
    refused_fingerprint: Option<String>,
    now: Timestamp,
) -> impl IntoView {
    let FactorItem { record, kind_name, fingerprint } = factor;
    let fingerprint = (record.kind == security_key::KIND).then(|| fingerprint_line(fingerprint));
    let approval = record.provenance.needs_approval.then(|| approval_form(&record, refused_fingerprint));
    let kind = (record.name != kind_name).then(|| view! { {kind_name}", " });
    let added = embed_date(&t!("account-added", time = SLOT), enrolled_at(&record));
    let id = record.id;
    let refused = refused_name.is_some();
    let remove = remove_link(&record);
    let value = refused_name.unwrap_or_else(|| record.name.clone());
    let described = t!("account-save-name-label", name = &record.name);
    view! {
        <li class="row">
            <Door state=record.last_used_at.map_or(FactorCardState::Closed, FactorCardState::Passed) />
            <div class="row-words">
                <h3>{record.name}</h3>
                <p class="quiet small">{kind}{added}", "{last_used(record.last_used_at, now)}</p>
                {fingerprint}
                {approval}
                <Disclosure summary=t!("account-change") open=refused>
                    <PostForm once=true action=Rename::PATH>
                        <input type="hidden" name=field!(Rename.factor) value=id.to_string() />
                        <TextField
                            label=t!("account-new-name")
                            name=field!(Rename.name)
                            id=format!("name-{id}")
                            value
                            autocomplete="off"
                            maxlength=40
                            refused
                            autofocus=refused
                        >
                            <Submit label=t!("account-save-name") kind=Kind::Outlined described />
                        </TextField>
                    </PostForm>
                    <p>{remove}</p>
                </Disclosure>
            </div>
        </li>
    }
}

#[component]
pub fn SuspendedFactors(factors: Vec<FactorItem>, now: Timestamp) -> impl IntoView {
    let list = list_card(factors.into_iter().map(|FactorItem { record, kind_name, .. }| {
        let added = embed_time(&t!("account-added", time = SLOT), enrolled_at(&record), now);
        view! {
            <li class="row">
                <Door state=FactorCardState::Closed />
                <div class="row-words">
                    <h3>{record.name.clone()}</h3>
                    <p class="quiet small">{kind_name}", "{added}</p>
                    <div class="actions">
                        <ButtonForm
                            once=true
                            action=KeepFactor::PATH
                            label=t!("recovery-keep")
                            described=format!("{}: {}", t!("recovery-keep"), record.name)
                            kind=Kind::Outlined
                            hidden=vec![(field!(KeepFactor.factor), record.id.to_string())]
                        />
                        {remove_link(&record)}
                    </div>
                </div>
            </li>
        }
    }));
    view! { <Section id="suspended" title=t!("recovery-review-title") text=t!("recovery-review-text")>{list}</Section> }
}

#[component]
pub fn RecoveryCodes(codes: Option<CodesLeft>, has_factor: bool) -> impl IntoView {
    let generate = |label| view! { <ButtonForm once=true action=NEW_RECOVERY_CODES label kind=Kind::Outlined /> };
    let content = match codes {
        None if has_factor => view! { <p>{t!("account-no-codes")}</p>{generate(t!("account-get-codes"))} }.into_any(),
        None => view! { <p>{t!("account-no-codes")}" "{t!("account-codes-later")}</p> }.into_any(),
        Some(CodesLeft { left, total, created_at }) => {
            let is_running_low = left <= LOW_RECOVERY_CODES_THRESHOLD;
            let dots = (0..total).map(|n| if n < left { "dot" } else { "dot spent" });
            view! {
                <div class="left-of">
                    <p>
                        <strong>{t!("account-codes-left", count = left, total = total)}</strong>" "
                        <span class="quiet">{embed_date(&t!("account-codes-created", time = SLOT), created_at)}</span>
                    </p>
                    <p class="dots" aria-hidden="true">{dots.map(|dot| view! { <span class=dot /> }).collect_view()}</p>
                    {is_running_low.then(|| view! { <p class="few"><strong>{t!("account-few-codes")}</strong></p> })}
                </div>
                <Disclosure summary=t!("account-renew") open=is_running_low>
                    <p class="quiet">{t!("account-renew-text")}</p>
                    {generate(t!("account-renew-now"))}
                </Disclosure>
            }
            .into_any()
        }
    };
    view! { <Section id="codes" title=t!("account-codes") text=t!("account-codes-text")><Card>{content}</Card></Section> }
}

fn remove_link(record: &FactorRecord) -> AnyView {
    let href = format!("{}?factor={}", Page::RemoveFactor, record.id);
    let described = t!("account-remove-label", name = &record.name);
    view! { <ButtonLink label=t!("account-remove") href kind=Kind::Danger described /> }.into_any()
}

/// Shows a key's fingerprint, or says how to see it.
fn fingerprint_line(fingerprint: Option<String>) -> AnyView {
    let Some(fingerprint) = fingerprint else {
        let href = with_return_address(Page::SecurityKeys.path());
        return view! { <p class="small"><a href=href>{t!("recovery-fingerprint-hidden")}</a></p> }.into_any();
    };
    view! { <p class="small">{t!("recovery-fingerprint")}" "<code class="fingerprint">{fingerprint}</code></p> }
        .into_any()
}

/// The fingerprint is typed, so that nobody approves a key that they have never held.
fn approval_form(key: &FactorRecord, refused_value: Option<String>) -> AnyView {
    let refused = refused_value.is_some();
    let id = format!("fingerprint-{}", key.id);
    let described = format!("{}: {}", t!("recovery-approve"), key.name);
    view! {
        <div class="key-approval">
            <p>{t!("recovery-needs-approval")}</p>
            <PostForm once=true action=ApproveKey::PATH>
                <TextField
                    label=t!("recovery-enter-fingerprint")
                    name=field!(ApproveKey.fingerprint)
                    id
                    value=refused_value.unwrap_or_default()
                    autocomplete="off"
                    mono=true
                    refused
                    autofocus=refused
                >
                    <Submit label=t!("recovery-approve") kind=Kind::Outlined described />
                </TextField>
            </PostForm>
        </div>
    }
    .into_any()
}
