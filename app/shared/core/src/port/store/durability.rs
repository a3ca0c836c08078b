//! Which writes wait for the disk, or for replicas.

/// When a write reaches the disk of the embedded store, or the replicas that `redis.wait_replicas` asks for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Durability {
    /// Before the call returns, together with all earlier writes.
    #[default]
    Immediate,
    /// With the next immediate write, within a minute, or at shutdown. The write is visible at once, and is left out of
    /// the journal of backups.
    ///
    /// Only for what `docs/operate/storage.md` allows a crash to lose, and for short-lived values that an immediate
    /// write follows before anybody relies on them.
    Deferred,
}
