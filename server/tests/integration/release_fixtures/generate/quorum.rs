//! Adds a quorum with an open request and a drill, and one whose shares were replaced.

use data_encoding::BASE64URL_NOPAD;
use ring::signature::{Ed25519KeyPair, KeyPair as _};
use serde_json::json;
use testkit::browser::Browser;

use super::History;
use crate::release_fixtures::installation::text;

const SECRET: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

/// The public keys of the custodians who get the new shares.
const NEW_CUSTODIANS: &str = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h\n\
    age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";

impl History {
    pub async fn add_quorums(&mut self) {
        let mut client = self.portal.browser();
        let [first, second, third] = deal(&mut client, 3).await;
        let request = json!({ "first_share": first, "ttl": 24 * 60 * 60 });
        let session = client.api_post("/quorum/sessions", request).await.expect(200);
        let path = format!("/quorum/sessions/{}", text(&session["id"]));
        assert_eq!(client.api_post(&format!("{path}/shares"), json!({ "share": second })).await.status, 200);

        let prefix = client.api_get(&path).await.expect(200)["prefix"].take();
        let custodians = [custodian(1, "Ada"), custodian(2, "Bruno"), custodian(3, "Chloe")];
        let request = json!({ "prefix": prefix, "threshold": 3, "custodians": custodians });
        let drill = client.api_post("/quorum/drills", request).await.expect(200);

        self.organisation["quorum"] = json!({
            "uri": format!("otpauth://totp/quorum?secret={SECRET}"),
            "session": session["id"],
            "private": session["private"],
            "share": third,
            "drill": drill["id"],
            "retired_share": self.retire_shares().await,
        });
    }

    /// Deals shares and replaces them. Returns one of the old ones.
    async fn retire_shares(&self) -> String {
        let mut requester = self.portal.browser();
        let [first, second, third] = deal(&mut requester, 2).await;
        let inputs = [("share", &*first), ("ages", NEW_CUSTODIANS), ("threshold", "2"), ("lifetime", "600")];
        let path = requester.post_form("/quorum/redeal", &inputs).await.location().expect("a request");
        self.portal.browser().post_form(&format!("{path}/shares"), &[("share", &second)]).await;
        requester.post_form(&format!("{path}/redeal"), &[]).await;
        requester.get(&path).await.page(200, "The shares were replaced");
        third
    }
}

async fn deal(client: &mut Browser, threshold: u8) -> [String; 3] {
    let request = json!({ "secret_key": SECRET, "shares": 3, "threshold": threshold });
    let shares = client.api_post("/quorum/shares", request).await.expect(200)["shares"].take();
    serde_json::from_value(shares).expect("three shares")
}

/// Returns a custodian's line in a drill, with a public key whose share nobody has.
fn custodian(seed: u8, name: &str) -> String {
    let key = Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).expect("a seed");
    format!("{} {name}", BASE64URL_NOPAD.encode(key.public_key().as_ref()))
}
