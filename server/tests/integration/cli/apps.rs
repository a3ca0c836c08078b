//! `postern apps`: registers, lists and removes applications, and rotates the signing keys.

use serde_json::{Value, json};
use testkit::commands::Postern;

const URI: &str = "https://wiki.example.org/callback";

async fn exercise(mut postern: Postern, is_running: bool) {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let forge = format!(
        "[[apps]]\nwho = 'everyone'\nname = 'Forge'\nclient_id = 'forge'\npublic = true\nredirect_uris = '{URI}'"
    );
    std::fs::write(&file, forge).expect("written");
    postern.process.set("POSTERN_CONFIG", &file.path().to_string_lossy());
    let postern = postern.with_account().await;
    let postern = if is_running { postern.running() } else { postern };
    let expect = |line: &str, status: i32, part: &str| {
        let (actual, output) = postern.run(&line.split(' ').collect::<Vec<_>>(), &[], &[]);
        assert!(actual == status && output.contains(part), "{line}: {actual}, {output}");
        output
    };
    let json = |line: &str| {
        let output = postern.process.command(&line.split(' ').collect::<Vec<_>>()).arg("--json").output();
        serde_json::from_slice::<Value>(&output.expect("the binary is built").stdout).expect(line)
    };

    expect("groups create staff", 0, "");
    let wiki =
        json(&format!("apps add Wiki --redirect-uri {URI} --level 3 --group staff --who @example.net --fresh 10m"));
    let [client_id, secret] = ["client_id", "client_secret"].map(|name| wiki[name].as_str().expect(name));
    assert_eq!(wiki["issuer"], postern.process.origin());
    expect(&format!("apps add Chat --who everyone --redirect-uri {URI}"), 0, "client_secret:  ");
    expect("apps add Phone --who everyone --redirect-uri app.example:/callback --public", 0, "must use PKCE");
    expect(&format!("apps add WIKI --who everyone --redirect-uri {URI}"), 1, "name");
    expect("apps add Other --who everyone --redirect-uri http://example.org/ --json", 1, r#"{"error":"#);
    expect(&format!("apps add Other --redirect-uri {URI} --who staff"), 1, "group:name");
    expect("apps add Other", 2, "--redirect-uri");

    let list = json("apps list");
    let column = |list: &Value, name: &str| -> Value {
        list.as_array().expect("a list").iter().map(|application| application[name].clone()).collect()
    };
    assert_eq!(column(&list, "name"), json!(["Chat", "Forge", "Phone", "Wiki"]));
    assert_eq!(column(&list, "source"), json!(["store", "config-file", "store", "store"]));
    assert_eq!(column(&list, "level"), json!([2, 2, 2, 3]));
    let settings = column(&list, "settings");
    assert_eq!(column(&settings, "public"), json!([false, true, true, false]));
    assert_eq!((&settings[3]["who"], &settings[3]["fresh"]), (&json!(["group:staff", "@example.net"]), &json!(600)));
    let table = expect("apps list", 0, &format!("{client_id}  3      group:staff, @example.net  store       {URI}"));
    assert!(!table.contains(secret) && !list.to_string().contains(secret));

    assert_eq!(json(&format!("apps remove {client_id} --yes")), json!({ "done": true }));
    expect("apps remove chat --yes", 0, "Done.");
    expect("apps remove Wiki --yes", 1, "no such application");
    expect("apps remove Forge --yes", 1, "configuration file");
    assert_eq!(column(&json("apps list"), "name"), json!(["Forge", "Phone"]));

    let signs_from = |line: &str| json(line)["signs_from"].as_str().expect("a time").to_owned();
    let first = signs_from("apps rotate-keys --drop-old");
    let next = signs_from("apps rotate-keys");
    assert!(first[..10] < next[..10], "the next keys sign on a later day: {first}, {next}");
    expect("apps rotate-keys", 0, &format!("signs with them from {next}."));
}

#[tokio::test]
async fn commands_work_through_the_socket_of_a_running_portal() {
    Box::pin(exercise(Postern::embedded().await, true)).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn commands_work_directly_on_redis() {
        Box::pin(exercise(Postern::redis(), false)).await;
    }
}
