//! The page of a request as the other custodians see it, before and after they have answered.

use postern_core::model::QuorumId;
use postern_web::ui::prelude::*;

use super::parts::{NewCustodians, Parts, add_share_link, refresh_link};
use super::{Decline, SubmitShare};
use crate::pages::components::{CardWithRemarks, account_name, emphasised};
use crate::pages::holder::{Holder, SendLabels, ShareControls, ShareSwitches, VaultAccess};
use crate::pages::people::shown_address;
use crate::response::ResponseKind;
use crate::service::Progress;

pub fn approval_page(
    Parts { id, note, guide, people }: Parts,
    progress: Progress,
    holder: Holder,
    share: SecretText,
) -> AnyView {
    let warning = (progress.requested_by.is_none() && guide.is_none()).then(|| {
        view! { <p class="unverified"><strong>{t!("quorum-unverified")}</strong>" "{t!("quorum-unverified", "text")}</p> }
    });
    let sign_in = holder.sign_in.map(|(label, href)| {
        let link = view! { <a href=href>{label}</a> };
        view! { <p>{embed(&t!("quorum-sign-in-to-approve", link = SLOT), link)}</p> }
    });
    let switches = holder.vault.map(|_| view! { <ShareSwitches /> });
    let (lede, reason, status) =
        (what_is_asked(&progress), reason(&progress), status(&progress, t!("quorum-unchecked")));

    view! {
        <CardWithRemarks remarks=(sign_in, switches, refresh_link(id)).into_any()>
            <Heading title=t!("quorum-approve-heading")>{lede}</Heading>
            <Note note />
            {warning}{reason}{guide}{people}{status}
            <ApprovalForm id progress share vault=holder.vault />
        </CardWithRemarks>
    }
    .into_any()
}

/// Renders the page for somebody whose share is not needed: the request has it already, or has been approved.
pub fn answered_page(
    Parts { id, note, guide, people }: Parts,
    progress: &Progress,
    answer: Option<&ResponseKind>,
) -> AnyView {
    let is_open = !progress.is_reconstructed;
    let title = if !is_open {
        t!("quorum-complete-heading")
    } else if progress.is_complete() {
        t!("quorum-checking")
    } else {
        t!("quorum-waiting", count = usize::from(progress.threshold).saturating_sub(progress.provided).max(1))
    };
    let note = note.or_else(|| match answer? {
        ResponseKind::Requested => Some(NoteView::info(message!("quorum-asked-elsewhere"))),
        ResponseKind::Approved => Some(NoteView::done(message!("quorum-joined"))),
        ResponseKind::AwaitingDecryption => Some(NoteView::done(message!("quorum-waits"))),
        _ => None,
    });
    let withdraw = (is_open && answer != Some(&ResponseKind::Requested)).then(|| {
        view! { <hr /><div class="decision"><p class="small">{t!("quorum-withdraw")}</p><DeclineButton id /></div> }
    });
    let (lede, reason, status) =
        (what_is_asked(progress), reason(progress), status(progress, t!("quorum-checking", "text")));

    view! {
        <CardWithRemarks remarks=(is_open.then(|| add_share_link(id)), refresh_link(id)).into_any()>
            <div data-live="heading"><Heading title>{lede}</Heading></div>
            <Note note />
            {reason}{guide}{people}{status}{withdraw}
        </CardWithRemarks>
    }
    .into_any()
}

fn reason(progress: &Progress) -> Option<AnyView> {
    let reason = Some(progress.reason.clone()).filter(|reason| !reason.is_empty())?;
    Some(view! { <p class="panel reason"><span class="quiet">{t!("quorum-reason")}</span>" "<q><bdi>{reason}</bdi></q></p> }.into_any())
}

/// Says what has become of a request that has enough shares. `unchecked` is the text until the portal has tried them.
fn status(progress: &Progress, unchecked: String) -> AnyView {
    let text = match progress.redeal {
        _ if progress.has_failed => Some(t!("quorum-forged", "for-others")),
        _ if !progress.is_reconstructed => progress.is_complete().then_some(unchecked),
        Some(_) => Some(t!("quorum-redeal-complete")),
        None => Some(t!("quorum-complete")),
    };
    view! { <div data-live="status">{text.map(|text| view! { <p class="panel">{text}</p> })}</div> }.into_any()
}

/// Renders the sentence that describes the request: who made it, whether they want codes or new shares, and which
/// secret it concerns.
fn what_is_asked(progress: &Progress) -> AnyView {
    // The sentence has two placeholders, but `embed` fills only one, so split the sentence after the first. In every
    // language, the requester's address comes before the purpose.
    let sentence = match progress.redeal {
        Some(_) => t!("quorum-wants-new-shares", who = SLOT, purpose = SLOT),
        None => t!("quorum-wants-codes", who = SLOT, purpose = SLOT),
    };
    let (start, rest) = sentence.split_at(sentence.find(SLOT).map_or(0, |at| at + SLOT.len()));
    let who = match &progress.requested_by {
        Some(address) => view! { <strong>{shown_address(address)}</strong> }.into_any(),
        None => t!("quorum-someone").into_any(),
    };
    (embed(start, who), embed(rest, emphasised(account_name(&progress.purpose, &progress.prefix)))).into_any()
}

#[component]
fn ApprovalForm(id: QuorumId, progress: Progress, share: SecretText, vault: Option<VaultAccess>) -> impl IntoView {
    let Progress { redeal, requested_by, public_key, group_hash, .. } = progress;
    let consequence = match (redeal, requested_by) {
        (Some(redeal), _) => Some(
            view! {
                <NewCustodians redeal />
                <p class="unverified">{t!("quorum-redeal-consequence")}" "{t!("quorum-old-shares")}</p>
            }
            .into_any(),
        ),
        (None, Some(address)) => Some(
            view! { <p class="small">{embed(&t!("quorum-consequence", who = SLOT), shown_address(&address))}</p> }
                .into_any(),
        ),
        (None, None) => None,
    };
    let labels = SendLabels {
        from_field: t!("quorum-approve"),
        with_passkey: t!("quorum-approve", "with-passkey"),
        with_secret: t!("quorum-approve", "with-secret"),
    };

    view! {
        <hr />
        {consequence}
        <div class="decision">
            <PostForm action={action::<SubmitShare>(id)} class="stack">
                <ShareControls labels share vault group_hash>
                    <EncryptionHelp recipient=public_key />
                </ShareControls>
            </PostForm>
            <DeclineButton id />
        </div>
    }
}

#[component]
fn EncryptionHelp(recipient: String) -> impl IntoView {
    let command = format!("age -a -r {recipient} share.txt");
    view! {
        <Disclosure summary=t!("quorum-encrypt")>
            <p class="quiet">{t!("quorum-encrypt-text")}</p>
            <pre class="key one-piece"><code>{command}</code></pre>
            <CopyBox
                id="tek"
                text=recipient
                label=t!("quorum-public-key")
                copy=t!("quorum-copy-public-key")
                copied=t!("quorum-copied")
                not_copied=t!("quorum-not-copied")
            />
            <TextArea label=t!("quorum-encrypt", "field") field=field!(SubmitShare.encrypted_share) mono=true />
        </Disclosure>
    }
}

#[component]
fn DeclineButton(id: QuorumId) -> impl IntoView {
    view! { <ButtonForm action={action::<Decline>(id)} label=t!("quorum-decline") kind=Kind::Outlined /> }
}
