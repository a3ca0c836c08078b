//! A handle to a client of fred, the Redis library, that hides the client's type in order to speed up compilation.
//!
//! To prove that a future is `Send`, rustc visits every type that the future holds, and repeats this for each async
//! function. fred's client is a large, recursive type. Behind a trait object, rustc does not look into it.

use std::borrow::Borrow;
use std::ops::Deref;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use fred::prelude::{ClientLike as _, FredResult, FromValue, Value};
use fred::types::{ClusterHash, CustomCommand};

/// Redis command timeout, chosen so that requests fail with 503 within two seconds.
pub(super) const COMMAND_TIMEOUT: Duration = Duration::from_millis(1_500);

/// One multiplexed connection.
#[derive(Clone)]
pub(super) struct Client(Arc<dyn Borrow<fred::clients::Client> + Send + Sync>, Arc<OnceLock<String>>);

impl Client {
    pub fn new(client: &fred::clients::Client) -> Self {
        Self(Arc::new(client.clone()), Arc::default())
    }

    /// Returns an id that changes whenever the server restarts or becomes the primary. It is empty until it is
    /// [set](Self::set_server_id).
    pub fn server_id(&self) -> &str {
        self.1.get().map_or("", String::as_str)
    }

    pub fn set_server_id(&self, id: &str) {
        self.1.get_or_init(|| id.to_owned());
    }

    /// Sends a command that has no keys.
    pub async fn command<R: FromValue>(&self, name: &'static str, args: Vec<Value>) -> FredResult<R> {
        self.custom(CustomCommand::new_static(name, ClusterHash::Random, false), args).await
    }
}

impl Deref for Client {
    type Target = fred::clients::Client;

    fn deref(&self) -> &Self::Target {
        (*self.0).borrow()
    }
}
