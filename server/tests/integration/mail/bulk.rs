//! The notices of a restore, and the hourly limit on emails.

use serde_json::json;
use testkit::browser::Browser;
use testkit::commands::{ADA, Postern};
use testkit::smtp::SmtpServer;

use crate::cli::backup::{back_up, restore};

#[tokio::test(flavor = "multi_thread")]
async fn notices_of_a_restore_leave_the_whole_hourly_limit_to_codes() {
    let original = Postern::redis().with_account().await;
    let mut restored = Postern::redis();
    assert_eq!(restore(&restored, &back_up(&original), &[]).0, 0);

    let mail = SmtpServer::start().await;
    let mut inbox = mail.inbox(ADA);
    let process = &mut restored.process;
    process.set("POSTERN_SMTP_URL", &mail.url());
    process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    process.set("POSTERN_LIMITS_EMAILS_PER_HOUR", "1");
    process.start_again();
    process.wait_for_line("email delivered");
    assert!(inbox.next().await.text.contains("from a backup"));

    let mut browser = Browser::api_client(process.address, &process.origin());
    browser.api_get("/session").await.expect(200);
    browser.api_post("/otp", json!({ "email": ADA })).await.expect(202);
    inbox.next_code().await;
}
