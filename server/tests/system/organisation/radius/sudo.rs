//! The PAM stack for `sudo`. `pamtester` runs it, because a setuid program does not load pam_wrapper.

use super::host::Host;
use super::program::run;
use super::server::RadiusServer;
use super::{SSH_GUIDE, block};

#[tokio::test]
async fn only_an_unused_right_code_authenticates() {
    let portal = RadiusServer::for_pam_radius().await;
    let (_, section) = SSH_GUIDE.split_once("## Configure sudo").expect("the guide has the section");
    let host = Host::new(&portal, "sudo", &block(section, "auth "));
    let answers = [
        ("a Unix password".to_owned(), false),
        (portal.wrong_code(), false),
        (portal.code(), true),
        (portal.code(), false),
    ];

    for (answer, is_accepted) in answers {
        let outcome = run(host.command("pamtester").args(["sudo", "ada", "authenticate"]), &format!("{answer}\n"));
        assert!(outcome.text.contains("Code: "), "{outcome:?}");
        assert_eq!(outcome.is_success, is_accepted, "{answer}: {outcome:?}");
    }
    assert_eq!(portal.results(), ["wrong_code", "accepted", "replayed_code"]);
}
