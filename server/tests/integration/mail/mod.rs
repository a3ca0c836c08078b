//! Email delivery to a real SMTP server.

mod bulk;
mod carried_over;
mod lanes;
mod outcomes;
mod queue;
mod refusals;
mod setup;

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use postern_app::Services;
use postern_config::{Config, ConfigSources, Mail};
use postern_core::model::{Email, EmailAddress, EmailKind, Language, Secret, SessionHandle};
use postern_core::port::{Clock, DeliveryError, Mailer};
use postern_identity::{Adapters, Settings};
use postern_mail::{Outbox, Smtp, Timeouts, Transport};
use postern_sign_in::factors;
use postern_testing::{InlinePool, ManualClock, MemoryStore, SeededEntropy};
use testkit::smtp::{ReceivedEmail, SmtpBehavior, SmtpEncryption, SmtpServer, SmtpStage};
use testkit::wait::within;

fn email(clock: &ManualClock) -> Email {
    Email {
        kind: EmailKind::Code,
        to: "Ada.Byron@b\u{fc}cher.example".parse().expect("an address"),
        reply_to: "it@b\u{fc}cher.example".parse().ok(),
        subject: Secret::new("482913 ist Ihr Code \u{2014} Postern".to_owned()),
        text: Secret::new("Your code is\n\n482913\n.\n..a line with dots\n".to_owned()),
        html: Secret::new("<p>Your code is <b>482913</b> \u{2713}</p>".to_owned()),
        created_at: clock.now(),
        expires_at: clock.now() + Duration::from_mins(5),
        requested_by: Some(SessionHandle::from([7; 16])),
        session_expires_at: None,
        service_request: None,
    }
}

/// Loads a configuration for this SMTP URL. Returns `None` if it is invalid.
fn configure(server: &SmtpServer, url: &str) -> Option<Config> {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let name = format!("ca-{}-{}.pem", std::process::id(), NEXT.fetch_add(1, Ordering::Relaxed));
    let ca_file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&ca_file, server.ca_pem()).expect("written");
    let variables = [
        ("POSTERN_SMTP_URL", url),
        ("POSTERN_SMTP_CA_FILE", &ca_file.to_string_lossy()),
        ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
    ];
    let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    let config = Config::load(&ConfigSources { variables, ..ConfigSources::default() });
    std::fs::remove_file(&ca_file).expect("it was there");
    config.ok()
}

fn connect(server: &SmtpServer, url: &str) -> Option<Smtp> {
    let Mail::Smtp(settings) = configure(server, url)?.mail else { panic!("expected SMTP settings") };
    Some(Smtp::new(&settings).expect("usable"))
}

fn transport(server: &SmtpServer) -> Smtp {
    connect(server, &server.url()).expect("valid settings")
}

fn assert_arrived(received: &ReceivedEmail) {
    assert_eq!((received.from.as_str(), received.to.as_slice()), ("mfa@example.org", &wire_address()[..]));
    assert!(received.raw.contains("Reply-To: it@xn--bcher-kva.example"), "{}", received.raw);
    assert_eq!(received.subject, "482913 ist Ihr Code \u{2014} Postern");
    assert_eq!(received.text.replace("\r\n", "\n").trim_end(), "Your code is\n\n482913\n.\n..a line with dots");
    assert!(received.html.contains("<b>482913</b> \u{2713}"), "{}", received.html);
}

fn wire_address() -> [String; 1] {
    ["Ada.Byron@xn--bcher-kva.example".to_owned()]
}

#[tokio::test]
async fn multipart_email_arrives_with_every_encryption_and_login_mode() {
    let clock = ManualClock::default();

    for (encryption, login) in [
        (SmtpEncryption::None, false),
        (SmtpEncryption::None, true),
        (SmtpEncryption::StartTls, false),
        (SmtpEncryption::StartTls, true),
        (SmtpEncryption::Tls, true),
    ] {
        let server = SmtpServer::start_with(encryption, login).await;
        let transport = transport(&server);
        transport.probe().await.expect("a response");

        transport.deliver(&email(&clock), "email-id").await.unwrap_or_else(|e| panic!("{encryption:?} {login}: {e}"));

        let received = server.received();
        assert_eq!(received.len(), 1);
        assert_arrived(&received[0]);

        for header in [
            "From: Postern <mfa@example.org>",
            "Auto-Submitted: auto-generated",
            "@example.org>\r\n",
            "Date: Sun, 09 Sep 2001 01:46:40",
            "multipart/alternative",
        ] {
            assert!(received[0].raw.contains(header), "{header} in\n{}", received[0].raw);
        }
    }
}

#[tokio::test]
async fn delivery_fails_without_starttls_or_with_untrusted_certificate() {
    let clock = ManualClock::default();
    let plain = SmtpServer::start().await;
    let requires_starttls =
        connect(&plain, &format!("smtp://localhost:{}?tls=required", plain.address.port())).expect("valid settings");
    let wrong_ca_tls =
        connect(&plain, &SmtpServer::start_with(SmtpEncryption::Tls, false).await.url()).expect("valid settings");

    for transport in [requires_starttls, wrong_ca_tls] {
        let failure = transport.deliver(&email(&clock), "email-id").await.expect_err("not in the clear");
        assert!(matches!(failure, DeliveryError::Transient(_)), "{failure}");
    }

    let tls = SmtpServer::start_with(SmtpEncryption::StartTls, false).await;
    let wrong_ca_starttls = connect(&plain, &tls.url()).expect("valid settings");
    wrong_ca_starttls.deliver(&email(&clock), "email-id").await.expect_err("an unknown certificate");
    assert!(plain.received().is_empty() && tls.received().is_empty());
    assert!(connect(&plain, "smtp://mail.example.org").is_none(), "plaintext is allowed only to localhost");
}

#[tokio::test]
async fn smtp_errors_are_classified_and_omit_the_recipient() {
    let clock = ManualClock::default();
    let server = SmtpServer::start_with(SmtpEncryption::None, true).await;
    let url = format!("smtp://postern:wrong@127.0.0.1:{}", server.address.port());
    let failure = connect(&server, &url).expect("valid settings").deliver(&email(&clock), "email-id").await;
    assert!(matches!(&failure, Err(DeliveryError::LoginRefused(reason)) if reason.contains("535")), "{failure:?}");

    for (code, is_permanent) in [(451, false), (550, true)] {
        server.set_behavior(SmtpBehavior::RejectsRecipient(code));
        let failure = transport(&server).deliver(&email(&clock), "email-id").await.expect_err("refused");
        assert_eq!(matches!(failure, DeliveryError::Permanent(_)), is_permanent);
        assert_eq!(matches!(failure, DeliveryError::RecipientDeferred(_)), !is_permanent);
        let message = failure.to_string();
        assert!(message.contains(&format!("{code} 5.1.1")) && message.contains("not wanted"), "{message}");
        assert!(!message.contains("Ada") && !message.contains("xn--"), "{message}");
    }
}

#[tokio::test]
async fn sender_rejection_is_retryable_and_error_includes_setting_name() {
    let clock = ManualClock::default();
    let server = SmtpServer::start().await;
    let transport = transport(&server);

    for (behavior, fails_probe) in [
        (
            SmtpBehavior::RejectsSender(550, "5.7.60 SMTP; Client does not have permissions to send as this sender"),
            true,
        ),
        (SmtpBehavior::RejectsSender(553, "5.1.8 unknown"), true),
        (
            SmtpBehavior::Refuses {
                to: "@",
                at: SmtpStage::EndOfData,
                reply: (554, "Message rejected: Email address is not verified."),
            },
            false,
        ),
        (
            SmtpBehavior::Refuses {
                to: "@",
                at: SmtpStage::EndOfData,
                reply: (550, "5.7.60 SMTP; Client does not have permissions to send as this sender"),
            },
            false,
        ),
    ] {
        server.set_behavior(behavior);
        let failure = transport.deliver(&email(&clock), "email-id").await.expect_err("refused");

        assert!(matches!(failure, DeliveryError::SenderRefused(_)), "{behavior:?}: {failure:?}");

        let port = server.address.port();
        for part in [&format!("127.0.0.1:{port}"), "smtp.url", "mail.from"] {
            assert!(failure.to_string().contains(part), "{part} in {failure}");
        }
        assert_eq!(transport.probe().await.is_err(), fails_probe, "{behavior:?}");
    }

    server.set_behavior(SmtpBehavior::Refuses { to: "Ada", at: SmtpStage::EndOfData, reply: (554, "5.7.1 spam") });
    let failure = transport.deliver(&email(&clock), "email-id").await.expect_err("refused");
    assert!(matches!(failure, DeliveryError::Permanent(_)), "{failure:?}");

    server.set_behavior(SmtpBehavior::Accepts);
    transport.deliver(&email(&clock), "email-id").await.expect("the connection is still usable");
}

#[tokio::test]
async fn denied_relaying_concerns_one_email_if_a_known_recipient_is_accepted() {
    let clock = ManualClock::default();
    let server = SmtpServer::start().await;
    let transport = transport(&server);
    let deliver = async |to: &str| {
        let email = Email { to: to.parse().expect("an address"), ..email(&clock) };
        transport.deliver(&email, "email-id").await
    };
    server.set_behavior(SmtpBehavior::RelaysOnlyTo("@example.org"));
    let result = deliver("x@else.example").await;
    assert!(matches!(result, Err(DeliveryError::RecipientDeferred(_))), "the sender is accepted: {result:?}");

    server.set_behavior(SmtpBehavior::RelaysOnlyTo("@example.net"));
    let result = deliver("x@else.example").await;
    assert!(matches!(result, Err(DeliveryError::Unattributed(_))), "nobody is accepted: {result:?}");

    deliver("ada@example.net").await.expect("delivery succeeds");
    let result = deliver("x@else.example").await;
    assert!(matches!(result, Err(DeliveryError::RecipientDeferred(_))), "Ada is accepted: {result:?}");

    server.set_behavior(SmtpBehavior::RelaysOnlyTo("@example.org"));
    let result = deliver("x@else.example").await;
    assert!(matches!(result, Err(DeliveryError::Unattributed(_))), "only the sender is left: {result:?}");
    assert_eq!(server.received().len(), 1);
}

#[tokio::test]
async fn connection_refused_error_includes_host_port_and_setting_name() {
    let clock = ManualClock::default();
    let mut server = SmtpServer::start().await;

    server.stop().await;
    let failure = transport(&server).deliver(&email(&clock), "email-id").await.expect_err("nobody listens");
    assert!(matches!(failure, DeliveryError::Transient(_)), "{failure:?}");

    let port = server.address.port();
    for part in [&format!("127.0.0.1:{port}"), "smtp.url", "refused"] {
        assert!(failure.to_string().contains(part), "{part} in {failure}");
    }
}

#[tokio::test]
async fn consecutive_emails_reuse_one_connection() {
    let clock = ManualClock::default();
    let server = SmtpServer::start_with(SmtpEncryption::StartTls, true).await;

    let transport = transport(&server);
    for n in 1..=3 {
        transport.deliver(&email(&clock), &format!("letter-{n}")).await.expect("delivery succeeds");
    }

    assert_eq!(server.connection_count(), 1);
    for (n, received) in server.received().iter().enumerate() {
        assert!(received.raw.contains(&format!("Message-ID: <letter-{}@example.org>", n + 1)), "{}", received.raw);
    }
}

/// Each extra write to the socket would cost a round trip or a delayed ACK.
#[tokio::test]
async fn email_on_an_open_connection_takes_four_writes() {
    let clock = ManualClock::default();

    for encryption in [SmtpEncryption::None, SmtpEncryption::StartTls, SmtpEncryption::Tls] {
        let server = SmtpServer::start_with(encryption, true).await;
        let transport = transport(&server);
        transport.deliver(&email(&clock), "first").await.expect("delivery succeeds");
        let before = server.read_count();

        transport.deliver(&email(&clock), "second").await.expect("delivery succeeds");

        assert_eq!(server.read_count() - before, 4, "MAIL, RCPT, DATA and the content, with {encryption:?}");
    }
}

#[tokio::test]
async fn lines_that_begin_with_a_dot_arrive_unchanged() {
    let clock = ManualClock::default();
    let server = SmtpServer::start().await;
    let text = ".first\n.\nMAIL FROM:<mallory@example.org>\r\n.\r\n..\nlast.\n.";

    let email = Email { text: Secret::new(text.to_owned()), ..email(&clock) };
    transport(&server).deliver(&email, "email-id").await.expect("delivery succeeds");

    let received = server.received();
    assert_eq!(received.len(), 1);
    assert!(received[0].raw.contains("\r\n.first\r\n.\r\nMAIL"), "the text is not encoded: {}", received[0].raw);
    assert_eq!(received[0].text.replace("\r\n", "\n").trim_end(), text.replace("\r\n", "\n"));
}

#[tokio::test]
async fn connection_that_the_server_closed_is_replaced_without_an_error() {
    let clock = ManualClock::default();
    let mut server = SmtpServer::start().await;
    let transport = transport(&server);
    transport.deliver(&email(&clock), "first").await.expect("delivery succeeds");
    server.stop().await;
    server.start_again().await;

    transport.deliver(&email(&clock), "second").await.expect("delivery succeeds");

    assert_eq!((server.connection_count(), server.received().len()), (2, 2));
}

#[tokio::test]
async fn connection_that_died_silently_is_replaced_without_the_full_wait() {
    let clock = ManualClock::default();
    let server = SmtpServer::start().await;
    let timeouts = |_| Timeouts { reuse: Duration::from_millis(10), command: Duration::MAX, ..Timeouts::URGENT };
    let transport = transport(&server).with_timeouts(timeouts);
    transport.deliver(&email(&clock), "first").await.expect("delivery succeeds");

    server.set_behavior(SmtpBehavior::LosesFirstConnection);
    within("a new connection", transport.deliver(&email(&clock), "second")).await.expect("delivery succeeds");
}

#[tokio::test]
async fn server_that_is_slow_for_every_recipient_gets_parallel_deliveries() {
    let server = SmtpServer::start().await;
    server.set_behavior(SmtpBehavior::RepliesAfter(Duration::from_millis(50)));
    let transport =
        transport(&server).with_timeouts(|_| Timeouts { slow_recipient: Duration::ZERO, ..Timeouts::URGENT });
    let email = email(&ManualClock::default());
    let deliver_three = || futures::future::join_all(["a", "b", "c"].map(|id| transport.deliver(&email, id)));

    // The first three deliveries let the transport find out that the server is just as slow for the sender's own
    // address.
    deliver_three().await;

    let results = deliver_three().await;
    assert!(results.iter().all(Result::is_ok), "{results:?}");
}

#[tokio::test]
async fn code_waits_a_minute_for_the_greeting_and_other_emails_five() {
    let server = SmtpServer::start().await;
    server.set_behavior(SmtpBehavior::Silent);
    let in_milliseconds = |kind| Timeouts { command: Timeouts::for_email(kind).command / 1000, ..Timeouts::URGENT };
    let transport = transport(&server).with_timeouts(in_milliseconds);

    for (kind, expected) in [(EmailKind::Code, "after 0.06 s"), (EmailKind::Invitation, "after 0.3 s")] {
        let email = Email { kind, ..email(&ManualClock::default()) };
        let failure = transport.deliver(&email, "email-id").await.expect_err("no greeting");
        assert!(matches!(&failure, DeliveryError::Transient(reason) if reason.contains(expected)), "{failure}");
    }
}

#[tokio::test]
async fn unconfirmed_email_is_a_temporary_failure_without_a_delivery_check() {
    let server = SmtpServer::start().await;
    server.set_behavior(SmtpBehavior::HangsAt("."));
    let transport =
        transport(&server).with_timeouts(|_| Timeouts { confirmation: Duration::from_millis(50), ..Timeouts::URGENT });

    let result = within("the timeout", transport.deliver(&email(&ManualClock::default()), "email-id")).await;

    assert!(
        matches!(&result, Err(DeliveryError::Unattributed(reason)) if reason.contains("did not confirm")),
        "{result:?}"
    );
    assert_eq!(server.connection_count(), 1);
}

#[tokio::test]
async fn test_email_is_sent_in_every_language() {
    let clock = ManualClock::default();
    let entropy = SeededEntropy::new(1);
    let server = SmtpServer::start_with(SmtpEncryption::StartTls, true).await;
    let config = configure(&server, &server.url()).expect("valid settings");
    let to: EmailAddress = "ada@example.org".parse().expect("an address");
    postern_mail::probe(&config).await.expect("a response");
    for language in Language::ALL {
        postern_mail::send_test_email(&config, to.clone(), language, clock.now(), &entropy)
            .await
            .expect("delivery succeeds");
    }
    let received = server.received();
    let subjects: Vec<_> = received.iter().map(|message| message.subject.as_str()).collect();
    assert_eq!(subjects.len(), Language::ALL.len());
    assert_eq!(subjects[..2], ["Postern: Test email", "Postern: Test-E-Mail"]);
    assert!(received[0].text.contains("http://localhost:3000"));

    let demo = Config::load(&ConfigSources::default()).expect("the defaults");
    let failure = postern_mail::send_test_email(&demo, to, Language::English, clock.now(), &entropy)
        .await
        .expect_err("nowhere to send it");
    assert!(failure.to_string().contains("smtp.url is not set"));
}

#[tokio::test]
async fn demo_outbox_is_per_session_newest_first_and_expires_after_an_hour() {
    let clock = Arc::new(ManualClock::default());
    let adapters = Adapters {
        store: Arc::new(MemoryStore::default()),
        session_records: None,
        clock: clock.clone(),
        entropy: Arc::new(SeededEntropy::new(1)),
        blocking_pool: Arc::new(InlinePool),
        on_email_queued: Arc::new(|_| {}),
    };
    let settings = Settings::default();
    let portal = Services::open(adapters, &[Secret::new([7; 32])], settings, factors::built_in(1).methods())
        .await
        .expect("an empty store");
    let portal = Arc::new(portal);
    let outbox = Outbox { demo: portal.demo.outbox.clone(), has_terminal: false };
    let mut email = email(&clock);
    for subject in ["first", "second"] {
        email.subject = Secret::new(subject.to_owned());
        outbox.deliver(&email, "email-id").await.expect("the store is up");
    }
    email.requested_by = None;

    outbox.deliver(&email, "email-id").await.expect("the store is up");
    assert_eq!(portal.demo.outbox.shared_emails().await.expect("the store is up").len(), 1);

    let subjects = async |handle| {
        let emails = portal.demo.outbox.emails(SessionHandle::from([handle; 16])).await.expect("the store is up");
        emails.iter().map(|email| email.subject.expose().clone()).collect::<Vec<_>>()
    };

    assert_eq!(subjects(7).await, ["second", "first"]);
    assert!(subjects(8).await.is_empty());

    clock.advance(Duration::from_hours(1));
    assert!(subjects(7).await.is_empty());
}

#[tokio::test]
async fn description_of_the_server_has_no_credentials() {
    let server = SmtpServer::start().await;
    let config = configure(&server, "smtp://mailer:hunter2@localhost:2525").expect("a valid configuration");
    let Mail::Smtp(settings) = &config.mail else { panic!("no mail server") };
    let described = Smtp::new(settings).expect("a client").server().expect("a server");
    assert_eq!(described.address, "localhost:2525");
    assert!(!format!("{described:?}").contains("hunter2"));
}
