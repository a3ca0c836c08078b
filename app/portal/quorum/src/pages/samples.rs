//! Test fixtures that render the quorum pages in each state.

use postern_core::model::{EmailAddress, Secret};
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::components::{Missing, MissingPage, SiteInfo};
use super::deal::{DealForm, DealPage};
use super::drill::{DrillPage, DrillRefusedPage};
use super::form::FormError;
use super::holder::{Holder, VaultAccess};
use super::home::HomePage;
use super::link::LinkPage;
use super::request::{CodeRequestPage, RedealPage, RequestForm};
use super::session::{SessionPage, Viewer};
use super::shares::{SharesPage, SharesView};
use crate::deal::ShareSet;
use crate::drill::{Drill, DrillCustodian};
use crate::error::QuorumRefusal;
use crate::paths;
use crate::records::{NewCustodian, Redeal};
use crate::response::{Responder, Response, ResponseKind};
use crate::service::{Code, Progress};
use crate::share::ShareError;
use crate::shared_secret::SecretError;

const PLAIN_SHARE: &str = "K7QV3MZP$2$AVfqmk3Yc0rT1mXcJ9mUuVZ1gAwUC8mHq0o4yTqHk1q9sV2xX0d7bNf1Ae5gPiK6tYxEwq3Zl0VvT9yHkXo2cWm8sJ4bRd7uNf1Ae5gPiK6tYxEw";
const AGE_RECIPIENT: &str = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
const ENCRYPTED_SHARE: &str = "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqUmZ2\nS0tqdHZwV2dUZ2pZ\n-----END AGE ENCRYPTED FILE-----\n";
const ID: &str = "p9Qmdm3yT0mXcJ9mUuVZ1g";
const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const PUBLIC_KEY: &str = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo";
const VAULT: Option<VaultAccess> = Some(VaultAccess { has_passkey: false });
const RATE_LIMITED: QuorumRefusal = QuorumRefusal::TooManyRequests { until: Timestamp::from_secs(1_790_000_500) };

/// Adds each state of the quorum pages to `samples`, with fixture data for snapshot tests.
pub fn samples(samples: &mut Samples) {
    for add in [home, deals, requests, drills, sessions, missing_pages] {
        add(samples);
    }
}

fn site() -> SiteInfo {
    SiteInfo { origin: "http://localhost:3000".into(), now: at() }
}

fn address() -> Option<EmailAddress> {
    "ada@example.org".parse().ok()
}

fn visitor() -> Holder {
    Holder { address: None, sign_in_url: Some(Page::SIGN_IN.to_string()), vault: VAULT }
}

fn signed_in() -> Holder {
    Holder {
        address: "dev@example.org".parse().ok(),
        sign_in_url: None,
        vault: Some(VaultAccess { has_passkey: true }),
    }
}

fn error(refusal: impl Into<QuorumRefusal>) -> FormError {
    FormError::new(&refusal.into(), at())
}

fn home(samples: &mut Samples) {
    samples.add("quorum-home", Page::QUORUM, || view! { <HomePage requests=Vec::new() error=None /> });
    for (name, error) in [("quorum-link", None), ("quorum-link-bad", Some(FormError::invalid_link()))] {
        samples.add(name, paths::APPROVE, || view! { <LinkPage error /> });
    }
    let requests = Vec::from_iter(ID.parse().ok().map(|id| (id, progress(&[]))));
    samples.add("quorum-home-own-request", Page::QUORUM, || view! { <HomePage requests error=None /> });
}

fn deals(samples: &mut Samples) {
    let form = |key: &str| DealForm { key: key.into(), names: "Ada\nByron\nCharles".into(), ..DealForm::initial() };
    for (name, form, error, preview) in [
        ("deal", DealForm::initial(), None, None),
        ("deal-checked", form(KEY), None, Some((Secret::new("482913".to_owned()), 17))),
        ("deal-bad-key", form("not a key"), Some(error(SecretError::Malformed)), None),
        ("deal-bad-numbers", form(KEY), Some(error(QuorumRefusal::InvalidNumbers)), None),
        ("deal-too-many-shares", form(KEY), Some(error(QuorumRefusal::TooManyShares { limit: 32 })), None),
        ("deal-bad-names", form(KEY), Some(FormError::invalid_names()), None),
        (
            "deal-bad-ages",
            DealForm { ages: AGE_RECIPIENT.into(), ..form(KEY) },
            Some(error(QuorumRefusal::RecipientCount)),
            None,
        ),
        ("deal-too-many", form(KEY), Some(error(RATE_LIMITED)), None),
    ] {
        let page = || view! { <DealPage form error preview max_size=32 vault=VAULT site=site() /> };
        samples.add(format!("quorum-{name}"), paths::SPLIT, page);
    }

    for (name, text, stored_in) in
        [("quorum-shares", PLAIN_SHARE, None), ("quorum-shares-age", ENCRYPTED_SHARE, ID.parse().ok())]
    {
        let mut shares = vec![text.to_owned().into(); 3];
        if stored_in.is_some() {
            shares[1] = Secret::default();
        }
        let share_set = ShareSet { prefix: "K7QV3MZP".into(), shares, public_keys: vec![PUBLIC_KEY.into()] };
        let view = SharesView::new(share_set, 2, vec!["Ada Lovelace".into(), "Byron".into()], stored_in);
        let view = if stored_in.is_none() { view.with_purpose("Domain registrar".into()) } else { view };
        samples.add(name, paths::SPLIT, || view! { <SharesPage view vault=VAULT note=None site=site() /> });
    }
}

fn requests(samples: &mut Samples) {
    for (name, share, error) in [
        ("quorum-ask", "", None),
        ("quorum-ask-bad-share", &PLAIN_SHARE[..40], Some(error(ShareError::Truncated))),
        ("quorum-ask-bad-reason", PLAIN_SHARE, Some(error(QuorumRefusal::InvalidReason))),
    ] {
        let form = RequestForm { share: share.into(), ..RequestForm::initial("3600") };
        samples.add(name, Page::QUORUM_REQUEST, || view! { <CodeRequestPage form holder=signed_in() error /> });
    }
    for (name, error) in [
        ("quorum-redeal", None),
        ("quorum-redeal-retired", Some(error(QuorumRefusal::Retired))),
        ("quorum-redeal-bad-key", Some(error(QuorumRefusal::InvalidRecipient(2)))),
    ] {
        let [names, ages, threshold] = ["Dora", AGE_RECIPIENT, "2"].map(Text::from);
        let form = RequestForm { names, ages, threshold, ..RequestForm::initial("86400") };
        samples.add(name, paths::REDEAL, || view! { <RedealPage form holder=visitor() error /> });
    }
}

fn drills(samples: &mut Samples) {
    let custodian = |name: &str, has_answered, secs: Option<i64>| DrillCustodian {
        name: name.to_owned(),
        public_key: PUBLIC_KEY.to_owned(),
        has_answered,
        answered_at: secs.map(Timestamp::from_secs),
    };
    let custodians = vec![
        custodian("Ada Lovelace", true, Some(1_789_999_000)),
        custodian("Byron", false, Some(1_760_000_000)),
        custodian("", false, None),
    ];

    for (name, note) in [
        ("drill", None),
        ("drill-answered", Some(NoteView::done(Message::title_only(t!("quorum-drill-done"))))),
        ("drill-refused", Some(error(QuorumRefusal::WrongSignature).note)),
    ] {
        let drill = Drill {
            prefix: "K7QV3MZP".to_owned(),
            purpose: "Domain registrar".to_owned(),
            threshold: 2,
            custodians: custodians.clone(),
            challenge: "Zx0bTqj3Q4uYV5n2mJcE1g".to_owned(),
            started_at: Timestamp::from_secs(1_789_990_000),
        };
        let id = ID.parse().expect("valid id");
        samples.add(format!("quorum-{name}"), "", || view! { <DrillPage id drill note vault=VAULT site=site() /> });
    }
    samples.add("quorum-no-new-drill", "", || view! { <DrillRefusedPage note=error(RATE_LIMITED).note /> });
}

/// Returns the progress of a request by an anonymous requester, with one further response for each of `kinds`.
fn progress(kinds: &[ResponseKind]) -> Progress {
    let names = [None, Some("ben"), Some("carmen"), None, Some("elin")].into_iter().cycle();
    let responses = std::iter::once(&ResponseKind::Requested).chain(kinds).zip(names).map(|(kind, name)| {
        let address = name.and_then(|name| format!("{name}@example.org").parse().ok());
        Response {
            responder: Responder { address, at: Some(Timestamp::from_secs(1_789_999_520)), ..Responder::default() },
            kind: kind.clone(),
        }
    });
    let count = |kind| kinds.iter().filter(|it| **it == kind).count();

    Progress {
        prefix: "K7QV3MZP".to_owned(),
        purpose: "Domain registrar".to_owned(),
        requested_by: None,
        group_hash: PUBLIC_KEY.to_owned(),
        reason: "The domain has to be renewed today".to_owned(),
        provided: 1 + count(ResponseKind::Approved),
        is_reconstructed: kinds.contains(&ResponseKind::NotNeeded),
        has_failed: kinds.contains(&ResponseKind::Displaced),
        waiting: count(ResponseKind::AwaitingDecryption),
        threshold: 3,
        size: 5,
        public_key: AGE_RECIPIENT.to_owned(),
        expires_at: Timestamp::from_secs(1_790_002_000),
        responses: responses.collect(),
        redeal: None,
        can_end: true,
    }
}

fn sessions(samples: &mut Samples) {
    use QuorumRefusal::{DuplicateShare, ForgedShare, NotEncrypted, OtherGroup};
    use ResponseKind::{Approved, AwaitingDecryption, Declined, Displaced, NotNeeded, OthersDeclined, Rejected};
    let custodian = |share: &str| Viewer::Custodian(share.into());
    let note = |refusal: QuorumRefusal| Some(error(refusal).note);
    let code = Code { digits: "59040513".to_owned().into(), expires_in: 17, period: 60 };
    let rejected = [NotEncrypted, DuplicateShare(2), OtherGroup, ForgedShare(4)].map(Rejected);
    let redeal = |kinds: &[ResponseKind]| {
        let custodian = |name: &str| NewCustodian { name: name.to_owned(), recipient: AGE_RECIPIENT.to_owned() };
        let custodians = vec![custodian("Dora"), custodian("")];
        Progress { redeal: Some(Redeal { threshold: 2, custodians, new_shares: None }), ..progress(kinds) }
    };
    let unexplained = Progress { purpose: String::new(), reason: String::new(), ..progress(&[AwaitingDecryption]) };

    for (name, progress, note, viewer) in [
        ("redeal-agree", redeal(&[]), None, custodian("")),
        ("redeal-asked", redeal(&[]), None, Viewer::RequesterWaiting),
        ("redeal-ready", redeal(&[Approved, Approved]), None, Viewer::RequesterReadyToRedeal),
        ("agree", progress(&[]), None, custodian("")),
        ("agree-verified", Progress { requested_by: address(), ..progress(&[Approved]) }, None, custodian("")),
        ("agree-others-declined", progress(&[OthersDeclined]), None, custodian("")),
        ("trial-asked", progress(&[]), None, Viewer::RequesterWaiting),
        ("trial-agree", progress(&[]), None, custodian("")),
        ("agree-joined", progress(&[Approved]), None, Viewer::Answered(Approved)),
        ("agree-declined", progress(&[Declined]), Some(NoteView::info(message!("quorum-declined"))), custodian("")),
        ("agree-waits", unexplained, None, Viewer::Answered(AwaitingDecryption)),
        ("agree-bad", progress(&[]), note(ShareError::Damaged.into()), custodian(PLAIN_SHARE)),
        ("agree-twice", progress(&[Approved]), note(DuplicateShare(2)), custodian(PLAIN_SHARE)),
        ("agree-complete", progress(&[Approved, Approved]), None, Viewer::Answered(Approved)),
        ("agree-unchecked", progress(&[Approved, Approved]), None, custodian("")),
        ("agree-forged", progress(&[Approved, Approved, Displaced]), None, Viewer::Answered(Approved)),
        ("agree-too-late", progress(&[Approved, Approved, NotNeeded]), note(QuorumRefusal::TooLate), custodian("")),
        ("asked-signed-out", progress(&[]), None, Viewer::RequesterSignedOut),
        ("asked", progress(&[]), None, Viewer::RequesterWaiting),
        ("asked-rejected", progress(&rejected), None, Viewer::RequesterWaiting),
        (
            "asked-forged",
            progress(&[Approved, Approved, Displaced]),
            note(QuorumRefusal::Forged),
            Viewer::RequesterWaiting,
        ),
        (
            "asked-code",
            progress(&[Approved, Approved, NotNeeded, OthersDeclined]),
            None,
            Viewer::RequesterWithCode(code),
        ),
    ] {
        let id = ID.parse().expect("valid id");
        let is_trial = name.starts_with("trial");
        let holder = if matches!(name, "agree-verified" | "agree-others-declined") { signed_in() } else { visitor() };
        let reader = Responder { address: holder.address.clone(), ..Responder::default() };
        let page = || view! { <SessionPage id progress viewer reader holder note is_trial site=site() /> };
        samples.add(format!("quorum-{name}"), "/quorum/request", page);
    }
}

fn missing_pages(samples: &mut Samples) {
    for (name, missing) in [
        ("quorum-over", Missing::Expired),
        ("quorum-ended", Missing::Ended),
        ("quorum-unknown", Missing::UnknownSession),
        ("quorum-outdated", Missing::ReplacedRequest),
        ("quorum-outdated-drill", Missing::ReplacedDrill(ID.parse().expect("valid id"))),
        ("quorum-outdated-shares", Missing::ReplacedShares(ID.parse().expect("valid id"))),
        ("quorum-deleted", Missing::Deleted),
        ("quorum-no-drill", Missing::UnknownDrill),
    ] {
        samples.add(name, "", || view! { <MissingPage missing /> });
    }
}
