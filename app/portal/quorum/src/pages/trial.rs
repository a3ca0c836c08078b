//! "Try it with a sample": a quorum session for a public test secret, in which one visitor plays every custodian.
//! The shares are kept in a cookie, so the quorum service needs no special case for samples.

use std::time::Duration;

use postern_core::model::{Network, QuorumId, Secret};
use postern_web::ui::page_cookie::page_cookie;
use postern_web::ui::prelude::*;

use super::holder::add_share_url;
use crate::deal::Deal;
use crate::error::Result;
use crate::participant::Participant;
use crate::paths;
use crate::service::{NewQuorumSession, Progress, Quorum, QuorumSessionRequest};
use crate::share::Share;

/// The test key of RFC 6238 Appendix B.
const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const SIZE: u64 = 5;
const THRESHOLD: u64 = 3;
const LIFETIME: Duration = Duration::from_mins(10);

const SHARES_COOKIE: &str = "postern-quorum-sample";
/// Separates the shares in the cookie. An encoded share never contains a dot.
const SEPARATOR: &str = ".";

/// The shares that the "Try it with a sample" demo creates, ordered by index.
pub struct Trial(Vec<Secret<String>>);

impl Trial {
    /// Starts the sample: splits a public test secret, and requests a TOTP code with the first share.
    pub async fn begin(
        quorum: &Quorum,
        network: Network,
        requester: Option<&Participant>,
    ) -> Result<(Self, NewQuorumSession)> {
        let purpose = t!("quorum-sample-purpose");
        let deal = Deal { secret: KEY.to_owned().into(), size: SIZE, threshold: THRESHOLD, purpose, ..Deal::default() };
        let shares = quorum.deal(network, requester, deal).await?.shares;

        let reason = t!("quorum-sample-reason");
        let request = QuorumSessionRequest {
            requester,
            share: shares[0].expose(),
            ttl_secs: LIFETIME.as_secs(),
            reason: &reason,
            threshold_and_size: (None, None),
        };
        let session = quorum.begin_session(network, request).await?;
        Ok((Self(shares), session))
    }

    /// Stores the shares in a cookie for the session's page, where [`Self::load`] reads them.
    pub fn save(&self, id: QuorumId, reply: Reply) -> Reply {
        let shares: Vec<&str> = self.0.iter().map(|share| share.expose().as_str()).collect();
        reply.page_cookie(SHARES_COOKIE, &shares.join(SEPARATOR), &paths::session(id), LIFETIME)
    }

    /// Reads the sample shares from the cookie. Returns `None` unless this browser started the session as a sample.
    pub fn load(progress: &Progress) -> Option<Self> {
        let parse = |text: &str| {
            let share = text.parse::<Share>().ok()?;
            (share.group.prefix() == progress.prefix).then(|| share.encode())
        };
        page_cookie(SHARES_COOKIE, |value| value.split(SEPARATOR).map(parse).collect::<Option<Vec<_>>>()).map(Self)
    }

    /// Returns the share of the custodian whom the visitor plays next, to prefill the approval form.
    pub fn next_share(&self, progress: &Progress) -> Option<SecretText> {
        Some(self.0.get(progress.provided)?.expose().as_str().into())
    }
}

/// Tells a visitor of the "Try it with a sample" demo what to do next, with a link to that step.
pub fn trial_guide(id: QuorumId, progress: &Progress, is_requester: bool) -> AnyView {
    let index = progress.provided + 1;

    let content = if progress.is_complete() {
        view! {
            <p>{t!("quorum-sample-done")}</p>
            <code>{KEY}</code>
            <ButtonLink label=t!("quorum-sample-own") href=paths::SPLIT.path() />
        }
        .into_any()
    } else if is_requester {
        let href = add_share_url(id);
        view! {
            <p>{t!("quorum-sample-waiting", size = SIZE, threshold = THRESHOLD)}</p>
            <ButtonLink label=t!("quorum-sample-open", index = index) href />
        }
        .into_any()
    } else {
        view! { <p>{t!("quorum-sample-custodian", index = index)}</p> }.into_any()
    };
    view! { <div class="panel trial">{content}</div> }.into_any()
}
