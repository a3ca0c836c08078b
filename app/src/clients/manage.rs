//! Management of clients by the owner of their address, by their API secret, and by operators.

use serde::{Deserialize, Serialize};

use super::Clients;
use super::caller::Caller;
use super::errors::{Answer, ClientRefusal};
use super::keys::{Credential, UserKind};
use crate::admin::ShownAddress;
use crate::holders::VisitState;
use postern_core::engine::InternalError;
use postern_core::model::{Client, ClientId, ClientOptions, MailAddress, Network, Refusal, Timestamp, Usage, Visit};
use postern_core::port::{Expect, Key};
use postern_core::rules::step_up;

/// A client as its owner sees it.
#[derive(Clone, Debug)]
pub struct OwnClient {
    pub client: Client,
    pub usage: Usage,
    /// How many users wait after 50 wrong codes or more.
    pub waiting: usize,
}

/// A client as an operator sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientLine {
    pub key: String,
    #[serde(flatten)]
    pub address: ShownAddress,
    pub state: String,
    pub asked_at: String,
    pub activated_at: Option<String>,
    pub last_used_at: Option<String>,
    pub totp: u64,
    pub webauthn: u64,
    pub failures: u64,
}

impl Clients {
    /// Returns the address whose API keys a session manages: the one that it proved. If the address has an account,
    /// only sessions of the account may manage them. Otherwise an email code would bypass the account's second factor.
    pub async fn owner(&self, state: &VisitState) -> Answer<MailAddress> {
        if state.must_enrol {
            return Err(Refusal::SecondFactorNeeded.into());
        }
        let address = state.address()?.ok_or(ClientRefusal::AddressNotProved)?;
        if state.account().is_none() && self.holders.index.has_account(&address, state.now).await? {
            return Err(ClientRefusal::AddressHasAccount.into());
        }
        Ok(address)
    }

    /// Returns the owner's clients, oldest first.
    pub async fn own(&self, owner: &MailAddress) -> Result<Vec<OwnClient>, InternalError> {
        let now = self.now();
        let mut own = Vec::new();
        for (place, client) in self.of_address(owner, now).await? {
            let (usage, waiting) = (self.usage(&place, now).await?, self.waits(&place, now).await?.len());
            own.push(OwnClient { client, usage, waiting });
        }
        Ok(own)
    }

    /// Disables a client of the session's address. Requires a factor that was passed within the last 10 minutes.
    pub async fn disable_own(&self, visit: &Visit, id: ClientId) -> Answer<()> {
        let state = self.holders.load_visit_state(visit).await?;
        let (owner, now) = (self.owner(&state).await?, state.now);
        self.may_disable(visit, &state)?;
        let all = self.of_address(&owner, now).await?;
        let (place, client) = all.into_iter().find(|(_, client)| client.id == id).ok_or(ClientRefusal::NoApiKey)?;
        self.disable(&place, &client, visit.network.to_string(), now).await
    }

    /// Refuses unless this session may disable clients now. A session of an account follows the rules of the account; a
    /// visitor must have proved the address within the last 10 minutes.
    pub fn may_disable(&self, visit: &Visit, state: &VisitState) -> Answer<()> {
        if visit.is_signed_in() {
            return Ok(self.holders.check_may_manage(visit, state)?);
        }
        let proved = state.only(&postern_core::factor::email_code::KIND).and_then(|record| state.proved_at(record.id));
        match proved {
            Some(at) if state.now <= at + step_up::FRESH => Ok(()),
            _ => Err(ClientRefusal::AddressNotProved.into()),
        }
    }

    /// Changes the options of a client of the session's address.
    pub async fn change_own_options(
        &self,
        owner: &MailAddress,
        id: ClientId,
        change: impl Fn(&mut ClientOptions) + Sync,
    ) -> Answer<()> {
        let all = self.of_address(owner, self.now()).await?;
        let (place, _) = all.into_iter().find(|(_, client)| client.id == id).ok_or(ClientRefusal::NoApiKey)?;
        self.change_options(&place, change).await.map(drop)
    }

    /// Changes the options of the caller, and returns them.
    pub async fn change_caller_options(
        &self,
        caller: &Caller,
        change: impl Fn(&mut ClientOptions) + Sync,
    ) -> Answer<ClientOptions> {
        self.change_options(&caller.place, change).await
    }

    async fn change_options(&self, place: &Key, change: impl Fn(&mut ClientOptions) + Sync) -> Answer<ClientOptions> {
        let change = |client: &mut Client| {
            change(&mut client.options);
            Ok(client.options)
        };
        self.change(place, change, self.now()).await?.ok_or_else(|| ClientRefusal::NoApiKey.into())
    }

    /// Disables a client by its API key and API secret.
    pub async fn disable_by_secret(&self, network: Network, key: &str, secret: &str) -> Answer<()> {
        let now = self.now();
        match self.verify(network, key, secret, now).await? {
            Some((caller, _)) => self.disable(&caller.place, &caller.client, network.to_string(), now).await,
            None => self.refuse(network, key, ClientRefusal::NoClient).await,
        }
    }

    async fn disable(&self, place: &Key, client: &Client, by: String, now: Timestamp) -> Answer<()> {
        let disable = |client: &mut Client| {
            client.disabled_at.get_or_insert(now);
            Ok(())
        };
        self.change(place, disable, now).await?.ok_or(ClientRefusal::NoApiKey)?;
        tracing::info!(target: "postern::auth", client = %client.id, result = "disabled", by, "client");
        Ok(())
    }

    /// Returns all clients, oldest first.
    pub async fn list(&self) -> Result<Vec<ClientLine>, InternalError> {
        let now = self.now();
        let mut clients = self.all(now).await?;
        clients.sort_by_key(|(_, client)| client.asked_at);
        let mut lines = Vec::new();
        for (place, client) in clients {
            let Usage { totp, keys, failures } = self.usage(&place, now).await?;
            lines.push(ClientLine {
                key: client.key.to_string(),
                address: (&client.address).into(),
                state: client.state().name().to_owned(),
                asked_at: client.asked_at.rfc3339(),
                activated_at: client.activated.as_ref().map(|activated| activated.at.rfc3339()),
                last_used_at: client.last_used_at.map(Timestamp::rfc3339),
                totp,
                webauthn: keys,
                failures,
            });
        }
        Ok(lines)
    }

    /// Disables a client on behalf of an operator.
    pub async fn disable_for_operator(&self, key: &str) -> Answer<()> {
        let (place, client, now) = self.named(key).await?;
        self.disable(&place, &client, "operator".to_owned(), now).await
    }

    /// Deletes a client and all its records on behalf of an operator. Refuses the target of an unfinished rotation.
    pub async fn delete_for_operator(&self, key: &str) -> Answer<()> {
        let (place, client, now) = self.named(key).await?;
        // The source of the rotation would lose the users who were moved to this client.
        self.may_delete(&place, now).await?;
        // The client is disabled first, and its own record is deleted last, so that an interrupted deletion can be
        // repeated.
        self.disable(&place, &client, "operator".to_owned(), now).await?;
        // A disabled client cannot become the target of a rotation, but it may have become one just before.
        self.may_delete(&place, now).await?;
        for name in UserKind::ALL.map(|kind| kind.name(&client)).into_iter().chain([Credential::name(&client)]) {
            self.delete_named(&name, now).await?;
        }
        self.remove_key_of_address(&client.address, &client.key, now).await?;
        self.forget_usage(&place, now).await?;
        self.backend.store.delete(&place, Expect::Anything, now).await?;
        tracing::info!(target: "postern::auth", client = %client.id, result = "deleted", by = "operator", "client");
        Ok(())
    }

    /// Refuses the target of an unfinished rotation.
    async fn may_delete(&self, place: &Key, now: Timestamp) -> Answer<()> {
        let mut update = self.backend.records.update(place, now);
        loop {
            let client: Client = update.load().await?.ok_or(ClientRefusal::NoApiKey)?;
            if self.check_not_rotation_target(&client, now).await? {
                return Ok(());
            }
        }
    }

    /// Deletes all records with this name.
    pub(super) async fn delete_named(&self, name: &str, now: Timestamp) -> Result<(), InternalError> {
        let store = &self.backend.store;
        for slot in store.slots(name, now).await? {
            store.delete(&Key::new(slot, name), Expect::Anything, now).await?;
        }
        Ok(())
    }

    async fn named(&self, key: &str) -> Answer<(Key, Client, Timestamp)> {
        let (place, now) = (self.place(&key.trim().to_ascii_lowercase()), self.now());
        let (client, _) = self.load(&place, now).await?.ok_or(ClientRefusal::NoApiKey)?;
        Ok((place, client, now))
    }
}
