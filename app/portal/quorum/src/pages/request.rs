//! Forms that start a quorum session: `/quorum/ask` requests TOTP codes, and `/quorum/redeal` requests new shares.

use http::StatusCode;
use postern_web::ui::QuorumCreator;
use postern_web::ui::prelude::*;
use serde::{Deserialize, Serialize};

use super::components::{CardWithRemarks, SCAN_SCRIPT};
use super::form::{FormError, client_network, current_participant, parse_lines, parse_names, parse_number};
use super::holder::{Holder, SEND_SCRIPT, SendLabels, ShareControls, ShareSwitches, VaultAccess, share_to_redisplay};
use super::people::shown_address;
use super::session::redirect_to_new_session;
use crate::participant::Participant;
use crate::paths;
use crate::service::{Quorum, QuorumSessionRequest, RedealRequest};

const SCRIPTS: &[&str] = &["countdown.js", SCAN_SCRIPT, SEND_SCRIPT];

pub fn routes() -> Router<Quorum> {
    Page::QUORUM_REQUEST
        .router(load_code_request)
        .merge(sessionless_form::<RequestCodes>())
        .merge(paths::REDEAL.router(load_redeal))
        .merge(sessionless_form::<RequestRedeal>())
}

async fn load_code_request(_: QuorumCreator) -> UiResult {
    code_request_reply(RequestForm::initial("3600"), None).await
}

async fn load_redeal(_: QuorumCreator) -> UiResult {
    redeal_reply(RequestForm::initial("86400"), None).await
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RequestForm {
    pub share: SecretText,
    /// Set if the page's script has taken the share from a vault.
    pub from_vault: Option<String>,
    /// The reason for the request, shown to the other custodians.
    pub why: Text,
    /// The duration of the session, in seconds.
    pub lifetime: Text,
    // The remaining fields are used only when requesting new shares. `ages` holds the new custodians' public keys.
    pub names: Text,
    pub ages: Text,
    pub threshold: Text,
}

impl RequestForm {
    const PATH: &str = "/quorum/{request}";

    pub fn initial(duration_secs: &str) -> Self {
        Self { lifetime: duration_secs.into(), threshold: "3".into(), ..Self::default() }
    }

    fn session<'a>(&'a self, requester: Option<&'a Participant>) -> QuorumSessionRequest<'a> {
        let ttl_secs = parse_number(&self.lifetime);
        QuorumSessionRequest {
            requester,
            share: self.share.text(),
            ttl_secs,
            reason: self.why.text(),
            threshold_and_size: (None, None),
        }
    }
}

#[server(prefix = "/quorum", endpoint = "ask", protocol = HtmlForm<Quorum>)]
async fn request_codes(#[server(flatten)] form: RequestForm) -> UiResult {
    let QuorumCreator = extract().await?;
    let quorum = RequestCodes::state();

    let network = client_network().await?;
    let requester = current_participant().await?;
    Ok(match quorum.begin_session(network, form.session(requester.as_ref())).await {
        Ok(session) => redirect_to_new_session(&session),
        Err(error) => code_request_reply(form, Some(FormError::from_use_case(error)?)).await?,
    })
}

#[server(prefix = "/quorum", endpoint = "redeal", protocol = HtmlForm<Quorum>)]
async fn request_redeal(#[server(flatten)] form: RequestForm) -> UiResult {
    let QuorumCreator = extract().await?;
    let quorum = RequestRedeal::state();

    let network = client_network().await?;
    let requester = current_participant().await?;
    let threshold = parse_number(&form.threshold);
    let recipients = parse_lines(&form.ages);
    let Some(names) = parse_names(&form.names) else {
        return redeal_reply(form, Some(FormError::invalid_names())).await;
    };
    if let Some(error) = FormError::missing_name(&names, &recipients) {
        return redeal_reply(form, Some(error)).await;
    }
    let request = RedealRequest { session: form.session(requester.as_ref()), threshold, names, recipients };
    Ok(match quorum.begin_redeal(network, request).await {
        Ok(session) => redirect_to_new_session(&session),
        Err(error) => redeal_reply(form, Some(FormError::from_use_case(error)?)).await?,
    })
}

async fn code_request_reply(form: RequestForm, error: Option<FormError>) -> UiResult {
    let holder = Holder::for_page(Page::QUORUM_REQUEST).await?;
    let status = error.as_ref().map_or(StatusCode::OK, |error| error.status);
    let note = error.map(FormError::show);
    let vault = holder.vault;
    let page = view! {
        <CardWithRemarks remarks=remarks(&holder)>
            <Heading title=t!("quorum-task-ask") lede=t!("quorum-ask-intro") />
            <Note note />
            <WhoIsAsking holder />
            <PostForm action=RequestCodes::PATH class="stack">
                <SessionFields form vault />
            </PostForm>
        </CardWithRemarks>
    };
    Ok(Reply::page(t!("quorum-task-ask"), SCRIPTS, page).status(status))
}

async fn redeal_reply(form: RequestForm, error: Option<FormError>) -> UiResult {
    let holder = Holder::for_page(paths::REDEAL).await?;
    let status = error.as_ref().map_or(StatusCode::OK, |error| error.status);
    let note = error.map(FormError::show);
    let vault = holder.vault;
    let page = view! {
        <CardWithRemarks remarks=remarks(&holder)>
            <Heading title=t!("quorum-task-replace") lede=t!("quorum-redeal-intro") />
            <Note note />
            <p class="panel">{t!("quorum-old-shares")}</p>
            <NewKeySteps open=field!(RequestForm.ages).is_invalid() />
            <WhoIsAsking holder />
            <PostForm action=RequestRedeal::PATH class="stack">
                <TextArea
                    label=t!("quorum-new-names")
                    field=field!(RequestForm.names)
                    value=form.names.text()
                    rows=3
                    maxlength=16_000
                />
                <TextArea
                    label=t!("quorum-new-keys")
                    field=field!(RequestForm.ages)
                    value=form.ages.text()
                    rows=3
                    maxlength=30_000
                    hint=t!("quorum-new-keys-hint")
                    mono=true
                />
                <TextField
                    label=t!("quorum-threshold")
                    field=field!(RequestForm.threshold)
                    value=form.threshold.text()
                    inputmode="numeric"
                    autocomplete="off"
                    maxlength=3
                    hint=t!("quorum-threshold-hint")
                />
                <SessionFields form vault />
            </PostForm>
        </CardWithRemarks>
    };
    Ok(Reply::page(t!("quorum-task-replace"), SCRIPTS, page).status(status))
}

fn remarks(holder: &Holder) -> AnyView {
    view! {
        {holder.vault.map(|_| view! { <ShareSwitches /> })}
        <p><a href=Page::QUORUM.path()>{t!("quorum-to-quorum")}</a></p>
    }
    .into_any()
}

/// Tells the requester how they will appear to the other custodians: with their email address, or anonymously.
#[component]
fn WhoIsAsking(holder: Holder) -> impl IntoView {
    if let Some(address) = holder.address {
        let address = view! { <strong>{shown_address(&address)}</strong> };
        return view! { <p class="panel"><span>{embed(&t!("quorum-shown-as", address = SLOT), address)}</span></p> }
            .into_any();
    }
    let sign_in = holder.sign_in.map(|(label, href)| {
        let link = view! { <a href=href>{label}</a> };
        (" ", embed(&t!("quorum-sign-in-to-ask", link = SLOT), link))
    });
    view! { <p class="unverified"><strong>{t!("quorum-anonymous-request")}</strong>{sign_in}</p> }.into_any()
}

/// Shows how to start over with a new TOTP secret. This is the only way to replace the shares if the custodians have no
/// public keys to encrypt them with.
#[component]
fn NewKeySteps(open: bool) -> impl IntoView {
    let ask = view! { <a href=Page::QUORUM_REQUEST.path()>{t!("quorum-paper-sign-in", "link")}</a> };
    let split = view! { <a href=paths::SPLIT.path()>{t!("quorum-paper-split", "link")}</a> };

    view! {
        <Disclosure summary=t!("quorum-paper") open>
            <ol class="points">
                <li>{embed(&t!("quorum-paper-sign-in", link = SLOT), ask)}</li>
                <li>{t!("quorum-paper-new-key")}</li>
                <li>{embed(&t!("quorum-paper-split", link = SLOT), split)}</li>
                <li>{t!("quorum-paper-confirm")}</li>
            </ol>
        </Disclosure>
    }
}

/// Renders the fields that both kinds of request have (reason, duration and share), and the submit button.
#[component]
fn SessionFields(form: RequestForm, vault: Option<VaultAccess>) -> impl IntoView {
    let RequestForm { share, from_vault, why: reason, lifetime: duration, .. } = form;
    let share = share_to_redisplay(share, from_vault.as_deref());
    let labels = SendLabels {
        from_field: t!("quorum-ask"),
        with_passkey: t!("quorum-ask", "with-passkey"),
        with_secret: t!("quorum-ask", "with-secret"),
    };
    let durations = [
        ("600", t!("quorum-duration-10-minutes")),
        ("3600", t!("quorum-duration-1-hour")),
        ("14400", t!("quorum-duration-4-hours")),
        ("86400", t!("quorum-duration-24-hours")),
    ];
    let options = durations.map(|(ttl_secs, label)| (ttl_secs.to_owned(), label)).into();

    view! {
        <TextField
            label=t!("quorum-reason-field")
            field=field!(RequestForm.why)
            value=reason.text()
            autocomplete="off"
            maxlength=200
            presence=Presence::Optional
            hint=t!("quorum-reason-field-hint")
        />
        <RadioButtons field=field!(RequestForm.lifetime) legend=t!("quorum-duration") options chosen=duration.text() />
        <ShareControls labels share vault />
    }
}
