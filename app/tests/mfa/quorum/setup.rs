//! Helpers that split a secret into shares, and submit those shares to quorum sessions.

use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Secret;
use postern_quorum::{
    Deal, NewQuorumSession, QuorumRefusal, QuorumSessionRequest, ResponseKind, SessionId, ShareSet, ShareStatus,
    SubmittedShare,
};

use crate::harness::{ResultExt, TestApp, network};

pub const SECRET: &str =
    "otpauth://totp/Cloud:root?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&algorithm=SHA256&digits=8&period=60";
pub const HOUR: u64 = 3600;

impl TestApp {
    pub(super) async fn deal(
        &self,
        (threshold, size): (u64, u64),
        recipients: &[String],
    ) -> Result<ShareSet, QuorumRefusal> {
        let deal = Deal {
            secret: Secret::new(SECRET.to_owned()),
            size,
            threshold,
            recipients: recipients.to_vec(),
            ..Deal::default()
        };
        self.quorum.deal(network(1), None, deal).await.or_refusal()
    }

    pub(super) async fn deal_shares(&self, threshold: u64, size: u64) -> Vec<String> {
        let share_set = self.deal((threshold, size), &[]).await.expect("a deal");
        share_set.shares.iter().map(|share| share.expose().clone()).collect()
    }

    pub(super) async fn begin(&self, first: &str) -> NewQuorumSession {
        self.try_begin(first, HOUR, (None, None)).await.expect("a session")
    }

    pub(super) async fn try_begin(
        &self,
        first: &str,
        ttl_secs: u64,
        numbers: (Option<u64>, Option<u64>),
    ) -> Result<NewQuorumSession, QuorumRefusal> {
        let request = QuorumSessionRequest {
            requester: None,
            share: first,
            ttl_secs,
            reason: "the domain expires",
            threshold_and_size: numbers,
        };
        self.quorum.begin_session(network(1), request).await.or_refusal()
    }

    pub(super) async fn begin_from(&self, host: u8, first: &str) -> NewQuorumSession {
        let request = QuorumSessionRequest {
            requester: None,
            share: first,
            ttl_secs: HOUR,
            reason: "",
            threshold_and_size: (None, None),
        };
        self.quorum.begin_session(network(host), request).await.or_refusal().expect("a session")
    }

    pub(super) async fn submit(&self, id: &SessionId, share: &str) -> Result<ShareStatus, QuorumRefusal> {
        self.quorum.submit_share(id, network(1), None, SubmittedShare::Plain(share)).await.or_refusal()
    }

    /// Encrypts a share to the session's `age` public key and submits it.
    pub(super) async fn submit_encrypted(
        &self,
        session: &NewQuorumSession,
        host: u8,
        text: &str,
    ) -> Result<ShareStatus, QuorumRefusal> {
        let recipient: age::x25519::Recipient = session.public_key.parse().expect("a recipient");
        let file = age::encrypt_and_armor(&recipient, text.as_bytes()).expect("an age file");
        self.quorum.submit_share(&session.id, network(host), None, SubmittedShare::Encrypted(&file)).await.or_refusal()
    }

    pub(super) async fn code(&self, session: &NewQuorumSession) -> Result<String, QuorumRefusal> {
        self.quorum
            .code(&session.id, network(1), session.private_key.expose())
            .await
            .or_refusal()
            .map(|code| code.digits.expose().clone())
    }

    /// Returns why the session has discarded shares, oldest first.
    pub(super) async fn rejections(&self, session: &NewQuorumSession) -> Vec<QuorumRefusal> {
        let responses = self.quorum.progress(&session.id).await.done().responses.into_iter();
        let reason = |kind| if let ResponseKind::Rejected(reason) = kind { Some(reason) } else { None };
        responses.filter_map(|response| reason(response.kind)).collect()
    }

    pub(super) fn expected_code(&self) -> String {
        let secret: SharedSecret = SECRET.parse().expect("a secret");
        secret.code(self.now()).0.expose().clone()
    }
}
