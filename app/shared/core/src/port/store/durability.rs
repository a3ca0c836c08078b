//! Whether a write waits until it has reached the disk or the replicas.

/// When a write reaches the disk of the embedded store, or the replicas that `redis.wait_replicas` asks for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Durability {
    /// The write is saved before the call returns, together with all earlier writes.
    #[default]
    Immediate,
    /// The write is saved later: with the next immediate write, within a minute, or at shutdown. It is visible at once,
    /// but is left out of the backup journal.
    ///
    /// Use this only for data that `docs/operate/stores.md` allows a crash to lose. It also suits a short-lived value,
    /// if an immediate write will follow before anybody relies on that value.
    Deferred,
}
