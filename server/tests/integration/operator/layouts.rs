//! Stores that earlier versions filled are opened for ever. Each file in `layouts` has one account with an authenticator
//! app; its name is the version of the stored data.

use std::io::Read as _;
use std::path::Path;

use flate2::read::GzDecoder;
use serde_json::json;
use testkit::operator::{ADA, Postern};
use testkit::redis::RedisServer;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/integration/operator/layouts");

fn unpack(name: &str, to: &Path) {
    let packed = std::fs::File::open(format!("{FOLDER}/{name}.gz")).expect("a file");
    let mut bytes = Vec::new();
    GzDecoder::new(packed).read_to_end(&mut bytes).expect("gzip");
    std::fs::write(to, bytes).expect("a file");
}

fn has_account(postern: Postern) {
    let accounts = postern.running().json(&["list"]);
    assert_eq!((&accounts[0]["address"], &accounts[0]["factors"]), (&json!(ADA), &json!(["totp"])));
}

#[test]
fn embedded_store_of_every_version_is_opened() {
    let postern = Postern::nowhere();
    unpack("3.redb", &postern.process.folder().join("postern.redb"));
    has_account(postern);
}

#[test]
fn redis_of_every_version_is_opened() {
    let mut postern = Postern::nowhere();
    let folder = postern.process.folder().to_owned();
    unpack("3.rdb", &folder.join("3.rdb"));
    let redis = RedisServer::start_with(&["--dir", folder.to_str().expect("a path"), "--dbfilename", "3.rdb"]);
    postern.process.set("POSTERN_REDIS_URL", &redis.url());
    has_account(Postern { redis: Some(redis), ..postern });
}
