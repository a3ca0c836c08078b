//! The PAM stack for `sudo`. `pamtester` runs it, because a setuid program does not load pam_wrapper.

use std::env::consts::ARCH;

use super::host::Host;
use super::program::run;
use super::server::RadiusServer;
use super::{SSH_GUIDE, block};

#[tokio::test]
async fn only_the_password_and_an_unused_right_code_authenticate() {
    let portal = RadiusServer::for_pam_radius().await;
    let (_, section) = SSH_GUIDE.split_once("## Configure sudo").expect("the guide has the section");
    // This line stands in for `common-auth`, which would read the machine's own passwords.
    let password = format!("auth requisite /usr/lib/{ARCH}-linux-gnu/pam_wrapper/pam_matrix.so passdb=passwords");
    let host = Host::new(&portal, "sudo", &format!("{password}\n{}", block(section, "auth ")));
    host.write("passwords", "ada:right:sudo\n");
    let answers = [
        ("wrong", portal.code(), false),
        ("right", "right".to_owned(), false),
        ("right", portal.wrong_code(), false),
        ("right", portal.code(), true),
        ("right", portal.code(), false),
    ];

    for (password, code, is_accepted) in answers {
        let input = format!("{password}\n{code}\n");
        let outcome = run(host.command("pamtester").args(["sudo", "ada", "authenticate"]), &input);
        assert_eq!(outcome.text.contains("Code: "), password == "right", "{outcome:?}");
        assert_eq!(outcome.is_success, is_accepted, "{input}: {outcome:?}");
    }
    assert_eq!(portal.results(), ["wrong_code", "accepted", "replayed_code"]);
}
