//! Tells an operator what the store has lost, and what to do about it.

use postern_core::engine::{Evidence, History, Loss, LostFile};
use postern_core::port::{Class, StoreError};
use postern_core::shell;
use strum::IntoEnumIterator as _;

use super::service::Maintenance;

impl Maintenance {
    pub(super) async fn record_emptied(&self) -> Result<(), StoreError> {
        let backend = &self.identity.backend;
        let judge = |_: &History| Evidence { is_emptied: true, ..Evidence::default() };
        Loss::record(&*backend.store, &*backend.entropy, backend.now(), &judge).await.map(drop)
    }
}

/// Describes a verdict, with every command and flag that the way out needs.
pub fn explain_loss(loss: &Loss) -> String {
    let mut text = if loss.is_emptied {
        "the store was emptied, so sign-ups and scheduled backups have stopped.".to_owned()
    } else {
        let kinds: Vec<_> = Class::iter().rev().filter(|class| loss.has(*class)).map(describe).collect();
        let kinds = if kinds.is_empty() { "confirmed changes".to_owned() } else { kinds.join(" and ") };
        format!("the store went back to older data, and lacks {kinds}.")
    };
    if loss.is_closed {
        text += " The portal admits nobody, because revoked access would work again.";
    }

    text += &match &loss.file {
        Some(file) => restore_advice(loss, file),
        None if loss.is_emptied => " To get the data back, stop all instances and restore the last backup.".to_owned(),
        None => " If a backup has the lost changes, `postern doctor` names it.".to_owned(),
    };
    text += " To continue without them, run `postern accept-loss`";
    if loss.has(Class::Access) {
        text += ", but first revoke again any access that they had revoked";
    }
    text
}

const fn describe(class: Class) -> &'static str {
    match class {
        Class::Access => "changes to accounts, credentials or applications",
        Class::Vault => "changes to vaults",
        Class::Quorum => "changes to quorums",
        Class::Code => "the use of one-time codes",
    }
}

fn restore_advice(loss: &Loss, LostFile { name, bucket, ends_at, reaches }: &LostFile) -> String {
    let download = bucket.as_ref().map_or_default(|url| format!("download {url} before it deletes old files, "));
    let lacks_access = loss.lost.iter().any(|it| it.class == Class::Access && it.point.position > *reaches);
    let (flag, gap) = if loss.is_closed && lacks_access {
        (" --partial", " The last changes reached no file, so repeat any revocation after that time.")
    } else {
        ("", "")
    };
    format!(
        " A copy of the portal that shares the backups can also cause this. To get back the changes up to {ends_at}, \
         {download}stop all instances and run `postern restore {} --replace{flag}`.{gap} If the store has newer \
         changes, that command lists them, and asks for --discard-newer. A restore ends every admin token, app \
         password and recovery code.",
        shell::quote(name)
    )
}
