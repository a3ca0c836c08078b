//! Writes a backup with many accounts directly, which is much faster than filling a store and backing it up.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;
use std::time::Duration;

use postern_backup_files::{Decoder, Encoder, Header};
use postern_core::engine::{RecordKey, records};
use postern_core::model::{Secret, User};
use postern_core::port::{Content, StoredValue};
use postern_core::seal::Sealer;
use postern_identity::accounts::tables;
use postern_platform::SystemEntropy;
use testkit::commands::{MASTER, Postern};

use crate::scale::account_copies;

/// Writes a backup of `source` to `path`, with copies of its only account that make `accounts` in all.
pub async fn write_backup(mut source: Postern, path: &Path, accounts: usize, is_move: bool) {
    let (services, store) = source.services().await;
    services.upkeep.catch_up().await.expect("a store");
    let sealer = services.backups.backup_sealer();
    drop((services, store));

    source.process.trust_test_as_proxy();
    let (header, mut values) = back_up(&source);
    let user = values.iter_mut().find(|value| value.key.name() == tables::USER).expect("an account");
    age_account(user);
    let slot = user.key.slot().to_owned();
    let template: Vec<_> = values.iter().filter(|value| value.key.slot() == slot).cloned().collect();

    let mut file = File::create(path).expect("a writable directory");
    let (mut encoder, header) = Encoder::begin(&Header { is_move, ..header });
    file.write_all(&header).expect("disk space");
    for batch in std::iter::once(values).chain(account_copies(&template, 1..accounts)) {
        file.write_all(&encoder.values(&batch)).expect("disk space");
    }
    file.write_all(&encoder.end(|hash| sealer.seal(hash))).expect("disk space");
}

fn back_up(source: &Postern) -> (Header, Vec<StoredValue>) {
    let path = source.process.data_dir().join("template.backup");
    let (status, output) = source.run(&["backup", path.to_str().expect("a path")], &[], &[]);
    assert_eq!(status, 0, "{output}");

    let bytes = fs::read(path).expect("a file");
    let (mut decoder, header) = Decoder::begin(bytes.as_slice()).expect("a backup");
    let values = std::iter::from_fn(|| decoder.next_values().expect("values")).flatten().collect();
    (header, values)
}

/// Makes the account's next sign-in its first of the day.
fn age_account(StoredValue { key, content }: &mut StoredValue) {
    let Content::Record(record, _) = content else { panic!("an account is a record") };
    let sealer = Sealer::new(&[Secret::new(MASTER)]).expect("a key");
    let mut user: User = records::open(&sealer, key, &record.value).expect("an account");

    let account = user.account.as_mut().expect("an account");
    account.last_sign_in = account.last_sign_in - Duration::from_hours(24);

    let key = RecordKey::of(key.clone(), User::MAX_BYTES);
    record.value = records::seal(&sealer, &key, &user, &SystemEntropy).expect("a record");
}
