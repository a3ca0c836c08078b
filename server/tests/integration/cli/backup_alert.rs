//! The email that tells administrators that scheduled backups keep failing.

use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use testkit::commands::{ADA, Postern};
use testkit::smtp::SmtpServer;
use testkit::wait::block_until;

#[tokio::test(flavor = "multi_thread")]
async fn administrator_is_emailed_after_a_day_of_failures_despite_a_crash() {
    for (dir, bucket, expected) in [
        ("/dev/null/backups", None, "unable to make a backup"),
        ("backups", Some("s3://bucket/folder"), "unable to upload its backups"),
    ] {
        let mail = SmtpServer::start().await;
        let mut postern = Postern::redis().with_account().await;
        postern.accounts(&["role", "grant", ADA, "administrator"]).expect("an account");
        postern.process.set("POSTERN_SMTP_URL", &mail.url());
        postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
        postern.process.set("POSTERN_BACKUP_DIR", dir);
        if let Some(bucket) = bucket {
            postern.process.set("POSTERN_BACKUP_BUCKET", bucket);
            // Plain HTTP is refused at once, without retries.
            postern.process.set("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
            postern.process.set("AWS_ACCESS_KEY_ID", "id");
            postern.process.set("AWS_SECRET_ACCESS_KEY", "secret");
        }

        let now = SystemClock.now().unix_secs() + 1;
        postern.process.set_clock(now);
        postern.process.start_again();
        let redis = postern.redis.as_ref().expect("a portal on Redis");
        block_until(|| redis.cli(&["keys", "*failing-backups"]).contains("failing-backups"));
        postern.process.kill();

        let mut inbox = mail.inbox(ADA);
        postern.process.set_clock(now + 86_400);
        postern.process.start_again();
        while !inbox.next().await.text.contains(expected) {}
    }
}
