//! `/quorum/split`: splits a TOTP secret into shares, or previews its current code. With JavaScript enabled,
//! `public/quorum/deal.js` does both client-side.

use http::StatusCode;
use postern_core::factor::shared_secret::{SecretError, SharedSecret};
use postern_core::model::Secret;
use postern_web::ui::QuorumCreator;
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use super::components::{SCAN_SCRIPT, ScanButton, ScriptFailures, SiteInfo};
use super::form::{FormError, client_network, current_participant, parse_lines, parse_names, parse_number};
use super::holder::VaultAccess;
use super::shares::{Handout, SharesView};
use crate::deal::{Deal, display_purpose, without_tabs};
use crate::error::QuorumRefusal;
use crate::paths;
use crate::service::Quorum;

pub fn routes() -> Router<Quorum> {
    paths::SPLIT.router(load_page).merge(sessionless_form::<SplitSecret>())
}

async fn load_page(_: QuorumCreator, State(quorum): State<Quorum>) -> UiResult {
    reply(&quorum, DealForm::initial(), None, None).await
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct DealForm {
    pub key: SecretText,
    /// A label for the secret, such as "Domain registrar". The label appears in each share and in the audit log.
    pub purpose: Text,
    pub size: Text,
    pub threshold: Text,
    pub names: Text,
    /// The custodians' public keys for the `age` encryption tool, or their SSH public keys, one per line.
    pub ages: Text,
    /// Set if the user asked to preview a TOTP code instead of splitting the secret.
    pub check: Option<String>,
}

impl DealForm {
    const PATH: &str = SplitSecret::PATH;

    pub fn initial() -> Self {
        Self { size: "5".into(), threshold: "3".into(), ..Self::default() }
    }
}

/// The current TOTP code and the seconds until it expires.
type Preview = (Secret<String>, u64);

#[server(prefix = "/quorum", endpoint = "split", protocol = HtmlForm<Quorum>)]
async fn split_secret(#[server(flatten)] form: DealForm) -> UiResult {
    let QuorumCreator = extract().await?;
    let quorum = SplitSecret::state();

    let network = client_network().await?;

    if form.check.is_some() {
        return match form.key.text().parse::<SharedSecret>() {
            Ok(secret) => reply(&quorum, form, None, Some(secret.code(site().now()))).await,
            Err(error) => reply(&quorum, form, Some(FormError::new(&error.into(), site().now())), None).await,
        };
    }

    let size = parse_number(&form.size);
    let threshold = parse_number(&form.threshold);
    let Some(names) = parse_names(&form.names).filter(|names| size < 2 || names.len() as u64 <= size) else {
        return reply(&quorum, form, Some(FormError::invalid_names()), None).await;
    };

    let recipients = parse_lines(&form.ages);
    if let Some(error) = FormError::missing_name(&names, &recipients).filter(|_| recipients.len() as u64 == size) {
        return reply(&quorum, form, Some(error), None).await;
    }

    let secret = form.key.text().to_owned().into();
    let purpose = without_tabs(form.purpose.text());
    let deal = Deal { secret, size, threshold, recipients, purpose: purpose.clone() };
    let requester = current_participant().await?;
    Ok(match quorum.deal(network, requester.as_ref(), deal).await {
        Ok(share_set) => {
            let vault = VaultAccess::load().await?;
            SharesView::new(share_set, threshold, names, None)
                .with_purpose(display_purpose(&purpose))
                .reply(vault, None)
        }
        Err(error) => reply(&quorum, form, Some(FormError::from_use_case(error)?), None).await?,
    })
}

async fn reply(quorum: &Quorum, form: DealForm, error: Option<FormError>, preview: Option<Preview>) -> UiResult {
    let status = error.as_ref().map_or(StatusCode::OK, |error| error.status);
    let max_size = quorum.max_shares();
    let vault = VaultAccess::load().await?;
    let page = view! { <DealPage form error preview max_size vault site=SiteInfo::current() /> };
    let scripts = ["countdown.js", "copy.js", "save.js", SCAN_SCRIPT, "quorum/deal.js"];
    Ok(Reply::page(t!("quorum-task-split"), &scripts, page).status(status))
}

#[component]
pub fn DealPage(
    form: DealForm,
    error: Option<FormError>,
    preview: Option<Preview>,
    max_size: u8,
    vault: Option<VaultAccess>,
    site: SiteInfo,
) -> impl IntoView {
    let note = error.map(FormError::show);
    let open = field!(DealForm.ages).is_invalid() || !form.ages.text().is_empty();
    let DealForm { key, purpose, size, threshold, names, ages, .. } = form;
    let now = site.now.unix_secs();
    let preview = preview.map(|(code, secs)| {
        view! {
            <CodePreview code>
                <p class="quiet" aria-live="off"><Countdown text=countdown!("quorum-checked-left") secs /></p>
            </CodePreview>
        }
    });

    view! {
        <SingleColumn class="wide quorum">
            <Heading title=t!("quorum-task-split") />
            <Note note />
            <section data-stage="deal" data-now=now data-most=max_size>
                <div class="says" data-says=""></div>
                <PostForm action=SplitSecret::PATH class="split-form">
                    <Card>
                        <h2>{t!("quorum-deal-secret")}</h2>
                        <TextArea
                            label=t!("quorum-key")
                            field=field!(DealForm.key)
                            value=key.text()
                            maxlength=2048
                            hint=t!("quorum-key-hint")
                            errors="secret scheme length counter type migration issuer account algorithm digits period"
                            mono=true
                        >
                            <ScanButton />
                        </TextArea>
                        <div data-checked="">{preview}</div>
                        <Submit label=t!("quorum-check") field=field!(DealForm.check) kind=Kind::Outlined />
                        <TextField
                            label=t!("quorum-purpose")
                            field=field!(DealForm.purpose)
                            value=purpose.text()
                            autocomplete="off"
                            maxlength=60
                            presence=Presence::Optional
                            hint=t!("quorum-purpose-hint")
                            errors="purpose"
                        />
                    </Card>
                    <Card>
                        <h2>{t!("quorum-deal-custodians")}</h2>
                        <NumberFields size threshold max_size />
                        <TextArea
                            label=t!("quorum-names")
                            field=field!(DealForm.names)
                            value=names.text()
                            rows=5
                            maxlength=16_000
                            hint=t!("quorum-names-hint")
                            errors="names"
                        />
                        <Disclosure summary=t!("quorum-age") open=open>
                            <TextArea
                                label=t!("quorum-age-keys")
                                field=field!(DealForm.ages)
                                value=ages.text()
                                rows=5
                                maxlength=30_000
                                hint=t!("quorum-age-hint")
                                mono=true
                            />
                        </Disclosure>
                        <p class="hint">{t!("quorum-replacing-later")}</p>
                    </Card>
                    <div class="actions">
                        <Submit label=t!("quorum-deal") />
                        <p class="quiet small" role="status" data-by-portal=t!("quorum-by-portal") data-by-browser=t!("quorum-by-browser")>
                            {t!("quorum-by-portal")}
                        </p>
                    </div>
                </PostForm>
            </section>
            <ScriptTemplates site max_size vault />
        </SingleColumn>
    }
}

#[component]
fn NumberFields(size: Text, threshold: Text, max_size: u8) -> impl IntoView {
    view! {
        <div class="numbers">
            <TextField
                label=t!("quorum-size")
                field=field!(DealForm.size)
                value=size.text()
                inputmode="numeric"
                autocomplete="off"
                maxlength=3
                hint=t!("quorum-size-hint", max = max_size)
                errors="numbers too-many"
            />
            <TextField
                label=t!("quorum-threshold")
                field=field!(DealForm.threshold)
                value=threshold.text()
                inputmode="numeric"
                autocomplete="off"
                maxlength=3
                hint=t!("quorum-threshold-hint")
                errors="numbers"
            />
        </div>
    }
}

#[component]
fn CodePreview(code: Secret<String>, children: Children) -> impl IntoView {
    view! {
        <div class="compare" role="status">
            <p class="label">{t!("quorum-checked")}</p>
            <p><Digits code=code.expose().clone() /></p>
            <p>{t!("quorum-checked-text")}</p>
            {children()}
        </div>
    }
}

/// Renders the `<template>` elements for `deal.js`: code preview, list of shares and error messages.
#[component]
fn ScriptTemplates(site: SiteInfo, max_size: u8, vault: Option<VaultAccess>) -> impl IntoView {
    let refusals = [
        ("secret", SecretError::Malformed.into()),
        ("scheme", SecretError::Malformed.into()),
        ("length", SecretError::Length.into()),
        ("counter", SecretError::Counter.into()),
        ("type", SecretError::Type.into()),
        ("migration", SecretError::Export.into()),
        ("issuer", SecretError::Name.into()),
        ("account", SecretError::Name.into()),
        ("algorithm", SecretError::Algorithm.into()),
        ("digits", SecretError::Digits.into()),
        ("period", SecretError::Period.into()),
        ("numbers", QuorumRefusal::InvalidNumbers),
        ("too-many", QuorumRefusal::TooManyShares { limit: max_size }),
    ];
    let notes = refusals.map(|(when, refusal)| (when, FormError::new(&refusal, site.now).note));

    view! {
        <template data-code="">
            <CodePreview code=Secret::default()>
                <p class="quiet" hidden=true data-expired="">{t!("quorum-checked-left", "elapsed")}</p>
            </CodePreview>
        </template>
        <template data-shares="" data-unnamed=t!("quorum-unnamed", index = "{index}")>
            <Handout view=SharesView::template() vault site />
        </template>
        {notes.map(|(when, note)| view! { <NoteTemplate when note /> }).collect_view()}
        <NoteTemplate when="purpose" note=FormError::invalid_purpose().note />
        <NoteTemplate when="names" note=FormError::invalid_names().note />
        <ScriptFailures />
    }
}
