//! TOTP (RFC 6238) for the users of clients.

use super::Clients;
use super::caller::Caller;
use super::errors::Answer;
use super::keys::UserKind;
use super::usage::Counter;
use postern_core::engine::{self, Verified};
use postern_core::factor::Submission;
use postern_core::factor::otpauth::{Provisioning, checked_label_name};
use postern_core::factor::totp::{KIND, Setting, State};
use postern_core::model::{Code, FactorRecord, Holder, SubjectId};

/// A new secret that is not confirmed yet.
#[derive(Debug)]
pub struct ClientTotp {
    pub id: SubjectId,
    pub provisioning: Provisioning,
}

impl Clients {
    /// Adds a user with a new secret, which expires after 24 hours unless a right code confirms it.
    pub async fn begin_totp(
        &self,
        caller: &Caller,
        setting: Setting,
        issuer: Option<&str>,
        label: Option<&str>,
    ) -> Answer<ClientTotp> {
        let issuer =
            issuer.map_or_else(|| Ok(self.backend.name().to_owned()), |issuer| checked_label_name("issuer", issuer))?;
        let label = label.map_or_else(|| Ok("user".to_owned()), |label| checked_label_name("label", label))?;
        let (now, entropy) = (self.now(), &self.backend.entropy);
        let secret = setting.algorithm.new_secret(|bytes| entropy.fill(bytes));
        let state = State::new(setting, secret, label);
        let id: SubjectId = entropy.id();
        let holder = Holder {
            factors: vec![FactorRecord::unconfirmed(entropy.id(), KIND, String::new(), state.write(), now)],
            ..Holder::of_client(id)
        };
        self.add(&self.new_subject(caller, UserKind::Totp, &id), &holder, now).await?;
        Ok(ClientTotp { id, provisioning: Provisioning::of_totp(&state, &issuer) })
    }

    /// Verifies a code. The first right code confirms the secret.
    pub async fn answer_totp(&self, caller: &Caller, id: &SubjectId, code: &Code) -> Answer<()> {
        self.backend.check_codes_expired(self.now())?;
        let (now, subject) = (self.now(), self.subject(caller, UserKind::Totp, id).await?);
        let outcome = engine::answer(&subject, &KIND, &Submission::Code(code), now).await;
        self.note_wait(caller, &subject.place, &outcome, now).await;
        let Verified { confirmed_now, .. } = self.noted(caller, &KIND, outcome).await?;
        if confirmed_now {
            self.note_usage(&caller.place, Counter::Users(UserKind::Totp), 1).await;
        }
        Ok(())
    }

    /// Removes a user and the TOTP secret.
    pub async fn remove_totp(&self, caller: &Caller, id: &SubjectId) -> Answer<()> {
        let gone = self.remove(&self.subject(caller, UserKind::Totp, id).await?, &KIND).await?;
        if gone.factors.iter().any(|factor| factor.confirmed_at.is_some()) {
            self.note_usage(&caller.place, Counter::Users(UserKind::Totp), -1).await;
        }
        Ok(())
    }

    /// Resets the count of a user's wrong codes, which ends a wait.
    pub async fn unblock_totp(&self, caller: &Caller, id: &SubjectId) -> Answer<()> {
        let (now, subject) = (self.now(), self.subject(caller, UserKind::Totp, id).await?);
        self.find(&subject, now).await?;
        self.backend.store.reset_attempts(&engine::tries(&subject.place, &KIND)).await?;
        tracing::info!(target: "postern::auth", client = %caller.client.id, factor = %KIND, result = "unblocked", network = %caller.network);
        Ok(())
    }
}
