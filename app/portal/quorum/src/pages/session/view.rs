//! Chooses the page of a request for its viewer, and renders the requester's.

use postern_core::model::QuorumId;
use postern_web::ui::prelude::*;

use super::approval::{answered_page, approval_page};
use super::parts::{NewCustodians, Parts, add_share_link, refresh_link};
use super::{EndSession, ReplaceShares};
use crate::pages::components::{CardWithRemarks, CopyText, InviteLink, SiteInfo, account_name, emphasised};
use crate::pages::holder::Holder;
use crate::pages::people::{People, Reader};
use crate::pages::trial::trial_guide;
use crate::paths::session as path;
use crate::response::{Responder, ResponseKind};
use crate::service::{Code, Progress};

/// The current user's role in the quorum session, which determines the available actions.
pub enum Viewer {
    /// A custodian who can approve the request. Holds the text that prefills the share field.
    Custodian(SecretText),
    /// Somebody whose share the request already has.
    Answered(ResponseKind),
    RequesterSignedOut,
    RequesterWaiting,
    RequesterWithCode(Code),
    RequesterReadyToRedeal,
}

#[component]
pub fn SessionPage(
    id: QuorumId,
    progress: Progress,
    viewer: Viewer,
    /// Identifies a viewer other than the requester in the list of people.
    reader: Responder,
    holder: Holder,
    note: Option<NoteView>,
    is_trial: bool,
    site: SiteInfo,
) -> impl IntoView {
    let is_requester = !matches!(viewer, Viewer::Custodian(_) | Viewer::Answered(_));
    let guide = is_trial.then(|| trial_guide(id, &progress, is_requester));
    let reader = if is_requester { Reader::Requester } else { Reader::Other(reader) };
    let people =
        view! { <People progress=progress.clone() reader events=format!("{}/events", path(id)) now=site.now /> };
    let parts = Parts { id, note, guide, people: people.into_any() };

    match viewer {
        // Keep the form until the secret has been reconstructed, even if there are already enough shares. One of those
        // shares may be forged, and the remaining custodians must then still be able to submit theirs.
        Viewer::Custodian(share) if !progress.is_reconstructed => approval_page(parts, progress, holder, share),
        Viewer::Custodian(_) => answered_page(parts, &progress, None),
        Viewer::Answered(answer) => answered_page(parts, &progress, Some(&answer)),
        Viewer::RequesterSignedOut => signed_out_page(id, holder),
        _ => requester_page(parts, progress, viewer, &site.origin),
    }
}

fn requester_page(
    Parts { id, note, guide, people }: Parts,
    progress: Progress,
    viewer: Viewer,
    origin: &str,
) -> AnyView {
    let purpose = emphasised(account_name(&progress.purpose, &progress.prefix));
    let missing = usize::from(progress.threshold).saturating_sub(progress.provided);
    let has_code = matches!(viewer, Viewer::RequesterWithCode(_));
    let add_share = (matches!(viewer, Viewer::RequesterWaiting) && guide.is_none()).then(|| add_share_link(id));
    // In "Try it with a sample", the guide panel has the page's main button, so the other buttons are less prominent.
    let kind = if guide.is_some() { Kind::Outlined } else { Kind::Filled };

    let (title, lede, task) = match viewer {
        Viewer::RequesterWithCode(code) => {
            let task = view! { <CurrentCode code kind /> }.into_any();
            (t!("quorum-approved"), t!("quorum-code-intro", purpose = SLOT), task)
        }
        Viewer::RequesterReadyToRedeal => {
            let task = view! { <RedealForm id /> }.into_any();
            (t!("quorum-approved"), t!("quorum-redeal-ready", purpose = SLOT), task)
        }
        _ => {
            // A request can be stuck even though it has enough approvals, for example because a share is forged or a
            // rate limit is reached.
            let title = if missing == 0 { t!("quorum-stuck") } else { t!("quorum-waiting", count = missing) };
            let lede = match progress.redeal {
                Some(_) => t!("quorum-redeal-waiting-intro", purpose = SLOT),
                None => t!("quorum-waiting-intro", purpose = SLOT),
            };
            (title, lede, view! { <InviteLink link=format!("{origin}{}", path(id)) kind /> }.into_any())
        }
    };
    let end = progress.can_end.then(|| {
        view! {
            <PostForm action={action::<EndSession>(id)}>
                {has_code.then(|| (t!("quorum-finished"), " "))}
                <button type="submit" class="button quiet small">{t!("quorum-end")}</button>
            </PostForm>
        }
    });

    view! {
        <CardWithRemarks remarks=(add_share, end, refresh_link(id)).into_any()>
            <Heading title>{embed(&lede, purpose)}</Heading>
            <Note note />
            {if has_code { (task, guide).into_any() } else { (guide, task).into_any() }}
            {progress.redeal.map(|redeal| view! { <NewCustodians redeal /> })}
            <hr />
            {people}
        </CardWithRemarks>
    }
    .into_any()
}

fn signed_out_page(id: QuorumId, holder: Holder) -> AnyView {
    view! {
        <CardWithRemarks remarks=add_share_link(id)>
            <Heading title=t!("quorum-signed-out") lede=t!("quorum-signed-out", "text") />
            {holder.sign_in.map(|(label, href)| view! { <a class=Kind::Filled.class() href=href>{label}</a> })}
        </CardWithRemarks>
    }
    .into_any()
}

#[component]
fn RedealForm(id: QuorumId) -> impl IntoView {
    view! {
        <p>{t!("quorum-redeal-text")}</p>
        <ButtonForm action={action::<ReplaceShares>(id)} label=t!("quorum-redeal") />
    }
}

#[component]
fn CurrentCode(code: Code, kind: Kind) -> impl IntoView {
    view! {
        <div class="decision">
            <CodePanel code=code.digits.expose().clone() left=code.expires_in period=code.period />
            <CopyText of="code" label=t!("quorum-copy-code") class=kind.class() />
        </div>
    }
}
