//! Quorum pages without JavaScript: splitting a secret, requesting and approving a code, and cookies.

use postern_admin::AuditQuery;
use postern_core::model::Role;
use testkit::account::{ADA, Owner, forms, pending_sign_in, signed_in, wait_for_code};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::on_each_store;
use testkit::wait::within;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use crate::organisation::admin_api::roles::sign_in_admin;
use crate::quorum::api::{KEY, URI, age_encrypt, expected_totp, phone_with};

/// Splits the test secret on `/quorum/split` and returns the shares.
pub async fn deal(browser: &mut Browser, (threshold, size): (&str, &str)) -> Vec<String> {
    let page = browser.get("/quorum/split").await;
    let split = browser.post(&page, "/quorum/split", &[("key", URI), ("size", size), ("threshold", threshold)]).await;
    split.page(200, "Give each person their share");
    split.texts("article code[role=group]").iter().map(|share| share.trim().to_owned()).collect()
}

/// Starts a quorum session to request a TOTP code. Returns the session page and its path.
async fn request_code(browser: &mut Browser, share: &str, reason: &str) -> (TestResponse, String) {
    let page = browser.get("/quorum/ask").await;
    let created = browser.post(&page, "/quorum/ask", &[("share", share), ("why", reason), ("lifetime", "600")]).await;
    assert_eq!(created.status, 303, "{created:?}");
    let path = created.location().expect("a redirect");
    (browser.get(&path).await, path)
}

async fn approve(browser: &mut Browser, path: &str, share: &str) -> TestResponse {
    let page = browser.get(path).await;
    let response = browser.post(&page, &format!("{path}/shares"), &[("share", share)]).await;
    if response.status == 303 { browser.follow(response).await } else { response }
}

/// Returns the TOTP codes shown on the page, ignoring the empty placeholder element.
fn digits(response: &TestResponse) -> Vec<String> {
    let codes = response.texts(".digits").into_iter().filter(|code| !code.is_empty());
    codes.map(|code| code.chars().filter(char::is_ascii_digit).collect()).collect()
}

fn approval_status(response: &TestResponse) -> String {
    response.texts("#live [role=status]").concat()
}

fn people(response: &TestResponse) -> Vec<String> {
    response.texts("#live li")
}

fn contains_text(response: &TestResponse, secret: &str) -> bool {
    format!("{response:?}").contains(secret)
}

on_each_store! {
    async fn only_requester_sees_code_after_custodians_approve(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let mut byron = app.browser();
        let mut charles = app.browser();
        let shares = deal(&mut ada, ("3", "5")).await;
        assert_eq!(shares.len(), 5);
        let (page, path) = request_code(&mut ada, &shares[0], "The domain <b>expires</b>").await;
        page.page(200, "Waiting for 2 more approvals");
        assert!(digits(&page).is_empty());
        assert_eq!(page.texts("#link"), [format!("{}{path}", app.origin)]);
        assert_eq!(approval_status(&page), "1 of 3 approvals");

        let custodian_page = byron.get(&path).await;
        custodian_page.page(200, "Approve this request?");
        assert!(custodian_page.text().contains("We can’t tell who is asking.") && custodian_page.text().contains("The domain <b>expires</b>"));
        assert!(!custodian_page.has_form(&format!("{path}/end")) && !contains_text(&custodian_page, "AGE-SECRET"));
        let joined = approve(&mut byron, &path, &format!("  {}\n", shares[1])).await;
        joined.page(200, "Waiting for 1 more approval");
        assert_eq!(joined.flash_message().as_deref(), Some("You approved this request. You can close this page."));
        assert_eq!(approval_status(&joined), "2 of 3 approvals");
        assert!(!byron.get(&path).await.has_form(&format!("{path}/shares")), "he is not asked again");
        assert!(digits(&ada.get(&path).await).is_empty(), "two are too few");

        let tek = custodian_page.texts("#tek").concat();
        let inputs = [("encrypted_share", &*age_encrypt(&shares[2], &tek))];
        let queued = charles.submit(&custodian_page, &format!("{path}/shares"), &inputs).await;
        assert!(queued.flash_message().expect("a message").contains("Your encrypted share was received."), "{queued:?}");
        assert_eq!(people(&queued)[2], "Someone who isn’t signed in Sent an encrypted share just now, which hasn’t been checked yet");

        let code = ada.get(&path).await;
        code.page(200, "Your request was approved");
        assert_eq!(digits(&code), [expected_totp(app.unix_time())]);
        assert!(!contains_text(&code, KEY), "the secret is never shown");
        for other in [&mut byron, &mut charles] {
            let custodian_page = other.get(&path).await;
            assert!(digits(&custodian_page).is_empty() && custodian_page.text().contains("Enough people have approved. Only the person who asked can see the code."), "{custodian_page:?}");
            assert!(!custodian_page.has_form(&format!("{path}/shares")));
        }
        app.advance(61);
        assert_eq!(digits(&ada.get(&path).await), [expected_totp(app.unix_time())], "a fresh one");

        let unauthorized = byron.post_form(&format!("{path}/end"), &[]).await;
        byron.follow(unauthorized).await.page(200, "This request was approved");
        let page = ada.get(&path).await;
        ada.submit(&page, &format!("{path}/end"), &[]).await.page(410, "You ended this request");
        for browser in [&mut ada, &mut byron] {
            browser.get(&path).await.page(410, "This request has ended");
        }
        app.advance(2 * 86_400);
        ada.get(&path).await.page(404, "Request not found");
    }

    // Neither the secret nor a share is stored in plaintext.
    async fn form_for_splitting_a_secret_keeps_its_input_after_an_error(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let page = ada.get("/quorum/split").await;
        let names = "Ada\r\nByron";
        let inputs = [("key", KEY), ("size", "3"), ("threshold", "2"), ("names", names)];

        let fields = [&inputs[..], &[("ages", ""), ("check", "1")]].concat();
        let checked = ada.post_form("/quorum/split", &fields).await;
        checked.page(200, "Split a secret");
        assert_eq!(digits(&checked), [phone_with("digits=6").code_at(app.unix_time())]);
        assert_eq!(page.form("/quorum/split").len(), 7, "{page:?}");

        for (field, value) in checked.form("/quorum/split").into_iter().filter(|(field, _)| field != "submission") {
            let before = inputs.iter().find(|(name, _)| *name == field).map_or("", |(_, value)| value);
            assert_eq!(value.trim().replace('\n', "\r\n").replace("\r\r", "\r"), before, "{field}");
        }

        for (field, value, message) in [
            ("key", "not a key", "This secret can’t be split."),
            ("size", "256", "Check the numbers."),
            ("size", "five", "Check the numbers."),
            ("threshold", "1", "Check the numbers."),
            ("names", "1\n2\n3\n4", "Check the names."),
            ("ages", "age1nobody\n2\n3", "The key on line 1 isn’t valid."),
            ("ages", "age1nobody", "The number of public keys doesn’t match the number of people."),
        ] {
            let rejected = ada.post(&checked, "/quorum/split", &[(field, value)]).await;
            rejected.page(422, "Split a secret");
            assert!(rejected.flash_message().expect("a message").starts_with(message), "{field}: {:?}", rejected.flash_message());
            let key = rejected.form("/quorum/split").into_iter().find(|(name, _)| name == "key").expect("a key").1;
            assert_eq!(key.trim(), if field == "key" { value } else { KEY });
        }

        let split = ada.post(&checked, "/quorum/split", &[]).await;
        split.page(200, "Give each person their share");
        assert_eq!(split.texts("article h2"), ["Ada", "Byron", "Person 3"]);
        assert!(!contains_text(&split, KEY) && ada.cookies.is_empty());

        let stored = app.dump_store();
        for share in split.texts("article code[role=group]") {
            let part = share.trim().rsplit('$').next().expect("data").as_bytes()[80..].to_vec();
            assert!(!stored.windows(part.len()).any(|window| window == part));
        }
        assert!(!stored.windows(KEY.len()).any(|window| window == KEY.as_bytes()));
    }

    async fn invalid_share_is_redisplayed_with_error(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let mut byron = app.browser();
        let shares = deal(&mut ada, ("2", "3")).await;
        let others = deal(&mut ada, ("2", "2")).await;

        let page = ada.get("/quorum/ask").await;
        for (share, reason, ttl, message) in [
            (&shares[0][..51], "", "600", "This share seems to be incomplete."),
            ("", "", "600", "That’s not a share."),
            (&shares[0], &*"x".repeat(201), "600", "The reason is too long."),
            (&shares[0], "", "5", "Check when the request expires."),
        ] {
            let rejected = ada.post(&page, "/quorum/ask", &[("share", share), ("why", reason), ("lifetime", ttl)]).await;
            rejected.page(422, "Request a code");
            assert!(rejected.flash_message().expect("a message").starts_with(message), "{:?}", rejected.flash_message());
            assert!(contains_text(&rejected, share) && rejected.cookies().is_empty());
        }

        let (_, path) = request_code(&mut ada, &shares[0], "").await;
        for (share, message) in [
            (shares[0].as_str(), "Share 1 has already been used for this request."),
            (&others[1], "This share belongs to a different secret."),
            (&shares[1].replace("$2$", "$3$"), "This share contains a mistake."),
            ("-----BEGIN AGE ENCRYPTED FILE-----", "This share is still encrypted."),
        ] {
            let rejected = approve(&mut byron, &path, share).await;
            rejected.page(422, "Approve this request?");
            assert!(rejected.flash_message().expect("a message").starts_with(message), "{:?}", rejected.flash_message());
            assert!(contains_text(&rejected, share), "the input is redisplayed");
        }

        let tek = byron.get(&path).await.texts("#tek").concat();
        let form = format!("{path}/shares");
        let cut = byron.post_form(&form, &[("encrypted_share", "-----BEGIN AGE ENCRYPTED FILE-----")]).await;
        assert!(cut.flash_message().expect("a message").starts_with("This encrypted share can’t be read."));
        byron.post_form(&form, &[("encrypted_share", &age_encrypt(&others[0], &tek))]).await;
        let page = ada.get(&path).await;
        assert!(people(&page)[1].ends_with("Sent a share that was rejected. This share belongs to a different secret."));

        assert!(approve(&mut byron, &path, &shares[2]).await.flash_message().expect("a message").contains("You approved this request."));
        assert_eq!(digits(&ada.get(&path).await), [expected_totp(app.unix_time())]);
    }

    async fn event_stream_reports_progress_until_session_ends(backend: Backend) {
        let app = TestApp::open(backend).await;
        let mut ada = app.browser();
        let byron = app.browser();
        let shares = deal(&mut ada, ("2", "2")).await;
        let (page, path) = request_code(&mut ada, &shares[0], "").await;
        let progress = page.attribute("#live", "data-shown").expect("a progress attribute");

        let mut stream = byron.stream(&format!("{path}/events")).await;
        assert_eq!(stream.headers()["content-type"], "text/event-stream");
        assert_eq!(stream.headers()["cache-control"], "no-store");

        let mut next = async || {
            let chunk = within("a chunk", stream.chunk()).await.expect("a chunk");
            chunk.map(|chunk| String::from_utf8(chunk.to_vec()).expect("text"))
        };
        assert_eq!(next().await, Some(format!("event: progress\ndata: {progress}\n\n")));

        approve(&mut app.browser(), &path, &shares[1]).await;
        let expected = "event: progress\ndata: {\"provided\":2,\"waiting\":0,\"approved\":1,\"failed\":false,\"responses\":2,\"complete\":false}\n\n";
        assert_eq!(next().await.as_deref(), Some(expected));

        let page = ada.get(&path).await;
        assert_eq!(next().await, Some(expected.replace("false}", "true}")));
        ada.submit(&page, &format!("{path}/end"), &[]).await;
        assert_eq!(next().await.as_deref(), Some("event: over\ndata: over\n\n"));
        assert_eq!(next().await, None);
        app.browser().get(&format!("{path}/events")).await.page(410, "This request has ended");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn event_streams_are_limited_per_network_and_close_on_shutdown() {
    let mut app = TestApp::open(Backend::redis()).await;
    let mut ada = app.browser();
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, path) = request_code(&mut ada, &shares[0], "").await;

    let mut open = Vec::new();
    let rejected_stream = loop {
        let response = ada.stream(&format!("{path}/events")).await;
        if response.status() != 200 {
            break response;
        }
        open.push(response);
        assert!(open.len() <= 32);
    };
    assert_eq!((rejected_stream.status().as_u16(), open.len()), (429, 32));
    assert!(rejected_stream.headers().contains_key("retry-after"));
    ada.get(&path).await.page(200, "Waiting for 1 more approval");

    app.restart().await;
    for stream in open {
        within("a stream of a stopped process", stream.bytes()).await.expect("a clean close");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn event_stream_ends_when_its_client_closes_the_connection() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, path) = request_code(&mut ada, &shares[0], "").await;

    let mut stream = TcpStream::connect(app.address).await.expect("a connection");
    let request = format!("GET {path}/events HTTP/1.1\r\nHost: {}\r\n\r\n", app.origin.trim_start_matches("http://"));
    stream.write_all(request.as_bytes()).await.expect("a write");
    let mut response = Vec::new();
    while !String::from_utf8_lossy(&response).contains("event: progress") {
        assert!(stream.read_buf(&mut response).await.expect("a read") > 0, "no event");
    }

    // After a half-close, keep-alive comments cause no TCP reset, so the server must notice the end of input itself.
    stream.shutdown().await.expect("a half-close");
    within("the server closes too", stream.read_to_end(&mut response)).await.expect("a clean close");
}

#[tokio::test(flavor = "multi_thread")]
async fn requesters_private_key_is_kept_only_in_a_cookie_scoped_to_the_request_page() {
    let app = TestApp::https(Backend::Embedded).await;
    let mut ada = app.browser();
    let mut eve = app.browser();
    let shares = deal(&mut ada, ("2", "2")).await;

    let page = ada.get("/quorum/ask").await;
    let created = ada.post(&page, "/quorum/ask", &[("share", &shares[0]), ("lifetime", "600")]).await;

    let path = created.location().expect("a redirect");
    let [cookie, requests] = &created.cookies()[..] else { panic!("{created:?}") };
    assert!(requests.starts_with("__Secure-postern-quorum-requests=") && !requests.contains("AGE-"), "{requests}");
    let (pair, attributes) = cookie.split_once("; ").expect("rules");
    assert!(pair.starts_with("__Secure-postern-quorum=AGE-SECRET-KEY-1"), "{pair}");
    assert_eq!(attributes, format!("HttpOnly; SameSite=Lax; Secure; Path={path}; Max-Age=600"));

    let private = pair.split_once('=').expect("a value").1;
    let stored = app.dump_store();
    assert!(!stored.windows(private.len()).any(|window| window == private.as_bytes()));
    assert!(!contains_text(&ada.get(&path).await, private));

    // A wrong private key and an unknown flash cookie value are ignored.
    eve.cookies.insert("__Secure-postern-quorum".to_owned(), "AGE-SECRET-KEY-1".to_owned());
    eve.cookies.insert("__Secure-postern-flash".to_owned(), "<b>".to_owned());
    let custodian_page = eve.get(&path).await;
    custodian_page.page(200, "Approve this request?");
    assert!(custodian_page.flash_message().is_none() && !contains_text(&custodian_page, "<b>"));
}

/// After a validation error, the address bar shows the form's action URL, which the user may reload with GET.
#[tokio::test(flavor = "multi_thread")]
async fn get_request_to_a_forms_submit_url_redirects_to_the_page_with_the_form() {
    let app = TestApp::open(Backend::Embedded).await;

    for (form, page) in [
        ("/quorum/drills", "/quorum"),
        ("/quorum/drills/some-id/answers", "/quorum/drills/some-id"),
        ("/quorum/some-id/shares", "/quorum/some-id"),
        ("/quorum/some-id/decline", "/quorum/some-id"),
        ("/quorum/some-id/end", "/quorum/some-id"),
        ("/quorum/some-id/redeal", "/quorum/some-id"),
    ] {
        assert_eq!(app.browser().get(form).await.location().as_deref(), Some(page));
    }
}

#[tokio::test]
async fn quorum_pages_show_no_sign_in_link_to_a_browser_without_a_session() {
    let app = TestApp::open(Backend::Embedded).await;
    for path in ["/quorum", "/quorum/split"] {
        let links = app.browser().get(path).await.attributes("header a, footer a", "href");
        assert!(links.contains(&"/vault".to_owned()) && !links.contains(&"/sign-in".to_owned()), "{path}: {links:?}");
    }
}

#[tokio::test]
async fn error_about_too_many_custodians_says_whom_to_ask_for_a_higher_limit() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_SUPPORT_CONTACT", "it@example.org")]).await;
    let mut browser = app.browser();
    let page = browser.get("/quorum/split").await;
    let refused = browser.post(&page, "/quorum/split", &[("key", URI), ("size", "33"), ("threshold", "2")]).await;
    assert!(refused.text().contains("ask it@example.org to raise the limit"), "{}", refused.text());
}

#[tokio::test]
async fn request_pages_link_to_the_sign_out() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = signed_in(&app, ADA).await;
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, request) = request_code(&mut ada, &shares[0], "Renewal").await;

    for path in ["/quorum/ask", "/quorum/redeal", request.as_str()] {
        let page = ada.get(path).await;

        assert_eq!(page.texts("footer a[href='/sign-out']"), ["Sign out"], "{path}");
    }
}

/// The audit log records the requester's email address too.
#[tokio::test]
async fn custodians_see_the_email_address_of_a_signed_in_requester() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = signed_in(&app, ADA).await;
    assert!(ada.get("/quorum").await.has_form("/forms/sign-out"));
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, path) = request_code(&mut ada, &shares[0], "From grace@example.org").await;

    let page = approve(&mut app.browser(), &path, &shares[1]).await;
    assert_eq!(people(&page)[0], format!("{ADA} Made this request just now"));
    assert_eq!(page.texts(".reason"), ["Their reason From grace@example.org"]);

    ada.get(&path).await.page(200, "Your request was approved");
    ada.api_post("/quorum/sessions", serde_json::json!({ "first_share": shares[0] })).await.expect(200);
    let query = AuditQuery { action: Some("quorum".into()), ..AuditQuery::default() };
    let events = app.services().admin.audit().events(&query, None).await.expect("a store").items;
    assert_eq!(events.len(), 5, "{events:?}");
    for event in events.into_iter().filter(|event| serde_json::json!(event)["action"] != "quorum.approved") {
        assert_eq!(event.actor.as_deref(), Some("ada.byron"), "{event:?}");
        assert_eq!(serde_json::json!(event)["address"], ADA);
    }
}

#[tokio::test]
async fn lookalike_domain_of_a_requester_is_shown_in_punycode() {
    let app = TestApp::open(Backend::Embedded).await;
    let punycode = "ada@xn--exmple-4nf.org";
    let mut eve = app.browser();
    let page = eve.open("/sign-in").await;
    let page = eve.submit(&page, forms::SEND, &[("address", "ada@ex\u{430}mple.org")]).await;
    let code = wait_for_code(&app, punycode, 0).await;
    eve.submit(&page, forms::CHECK, &[("code", &code)]).await;

    let shares = deal(&mut eve, ("2", "2")).await;
    let (_, path) = request_code(&mut eve, &shares[0], "").await;

    assert_eq!(app.browser().get(&path).await.texts(".lede strong")[0], punycode);

    let query = AuditQuery { action: Some("quorum".into()), ..AuditQuery::default() };
    let events = app.services().admin.audit().events(&query, None).await.expect("a store").items;
    assert_eq!(events[0].address.as_deref(), Some(punycode));

    let mut auditor = sign_in_admin(&app, Some(Role::Auditor)).await;
    let log = auditor.open("/admin/audit?search=xn--exmple").await;
    assert!(log.body.contains(punycode) && !log.body.contains('\u{430}'), "{}", log.text());
}

#[tokio::test]
async fn custodians_see_a_requester_who_has_not_finished_signing_in_as_unverified() {
    let app = TestApp::open(Backend::Embedded).await;
    Owner::sign_up(&app, ADA).await;
    let mut eve = pending_sign_in(&app, ADA).await;
    let shares = deal(&mut eve, ("2", "2")).await;
    let (_, path) = request_code(&mut eve, &shares[0], ADA).await;

    let page = app.browser().get(&path).await;
    assert_eq!(people(&page), ["Someone who isn’t signed in Made this request just now"]);
    assert!(page.text().contains("We can’t tell who is asking."));
}

#[tokio::test]
async fn pasted_link_is_opened_only_if_it_is_a_quorum_request_of_this_portal() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut browser = app.browser();
    let origin = &app.origin;
    let path = "/quorum/p9Qmdm3yT0mXcJ9mUuVZ1g";

    let opened = browser.post_form("/quorum/approve", &[("link", &format!(" {origin}{path}?from=chat\n"))]).await;
    assert_eq!(opened.location().as_deref(), Some(path));

    for link in [
        format!("https://evil.example{path}"),
        format!("{origin}@evil.example{path}"),
        format!("{origin}/quorum/../sign-out"),
        format!("{origin}{path}/end"),
        String::new(),
    ] {
        browser.post_form("/quorum/approve", &[("link", &link)]).await.page(422, "Approve a request");
    }
}

#[tokio::test]
async fn visitor_signs_in_from_a_request_returns_to_it_and_is_named_when_they_decline() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ben = app.browser();
    let shares = deal(&mut ben, ("2", "2")).await;
    let (_, path) = request_code(&mut ben, &shares[0], "").await;
    let mut ada = app.browser();

    let sign_in = ada.get(&path).await.attribute(".remarks a[href^='/sign-in']", "href").expect("a link");
    let page = ada.open(&sign_in).await;
    let page = ada.submit(&page, forms::SEND, &[("address", ADA)]).await;
    let page = ada.submit(&page, forms::CHECK, &[("code", &wait_for_code(&app, ADA, 0).await)]).await;
    assert_eq!(page.path, path);
    assert_eq!(people(&page)[1], format!("{ADA} (you) Yours is the last approval needed"));

    let page = ada.submit(&page, &format!("{path}/decline"), &[]).await;

    assert!(page.flash_message().expect("a message").starts_with("You declined this request."));
    assert!(page.has_form(&format!("{path}/shares")));
    assert_eq!(people(&ben.get(&path).await), ["You Made this request just now", &format!("{ADA} Declined just now")]);
}

#[tokio::test]
async fn share_that_is_still_encrypted_for_its_owner_is_recognised() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, path) = request_code(&mut ada, &shares[0], "").await;
    let for_age = age_encrypt(&shares[1], "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p");
    let mut ben = app.browser();

    for form in ["/quorum/ask", &format!("{path}/shares")] {
        let refused = ben.post_form(form, &[("share", &for_age), ("lifetime", "600")]).await;
        assert!(refused.flash_message().expect("a message").starts_with("This share is still encrypted."), "{form}");
    }

    // The API and the command send any encrypted share as `encrypted_share`.
    let keys = [
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXtykTA3EwMTg8f+0rmOkEbJ3HdKgCuLdWOf2wO5Vvi",
        "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p",
    ];
    let split = serde_json::json!({ "secret_key": KEY, "shares": 2, "threshold": 2, "recipients": keys });
    let files = &ben.api_post("/quorum/shares", split).await.expect(200)["shares"];
    let route = format!("{}/shares", path.replace("/quorum", "/quorum/sessions"));
    let for_ssh = ben.api_post(&route, serde_json::json!({ "encrypted_share": files[0] })).await;
    assert!(for_ssh.problem(400, "not-a-share")["detail"].to_string().contains("decrypt it"));
    assert_eq!(ben.api_post(&route, serde_json::json!({ "encrypted_share": files[1] })).await.status, 202);
    assert!(people(&ada.get(&path).await)[1].ends_with("They have to decrypt it first."));
}

#[tokio::test]
async fn tabs_from_a_spreadsheet_become_spaces_in_a_split_and_its_drill() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    let inputs = [("key", KEY), ("size", "2"), ("threshold", "2"), ("names", "Ada\tByron"), ("purpose", "Bank\tEU")];

    let split = ada.post_form("/quorum/split", &inputs).await;
    let drill = ada.submit(&split, "/quorum/drills", &[]).await;

    assert_eq!(drill.texts("[aria-labelledby=answers-title] dt")[0], "Ada Byron");
    assert_eq!(drill.texts(".lede strong"), ["Bank EU"]);
}

/// Anyone who knew the header of the shares could forge a share, and make requests that look genuine (see
/// `Group::hash`).
#[tokio::test]
async fn request_page_has_neither_the_header_of_its_shares_nor_a_refused_share_from_a_vault() {
    let app = TestApp::open(Backend::Embedded).await;
    let mut ada = app.browser();
    let shares = deal(&mut ada, ("2", "2")).await;
    let (_, path) = request_code(&mut ada, &shares[0], "").await;
    let mut eve = app.browser();
    let page = eve.get(&path).await;
    let from_vault = [("share", &*shares[0]), ("from_vault", "1"), ("lifetime", "5")];

    let refused = eve.post_form(&format!("{path}/shares"), &from_vault[..2]).await;
    let not_asked = eve.post_form("/quorum/ask", &from_vault).await;

    let data = shares[0].rsplit('$').next().expect("data");
    for (response, status) in [(page, 200), (refused, 422), (not_asked, 422)] {
        assert_eq!(response.status, status);
        assert!(!contains_text(&response, &data[4..20]) && !contains_text(&response, &data[28..52]));
    }
}
