//! Runs a portal inside the benchmark's process, to simulate use over many days. A separate process would not do,
//! because the clock of a release binary cannot be set.

use std::sync::Arc;

use postern::app::App;
use postern::open::Platform;
use postern_app::Services;
use postern_core::model::Timestamp;
use postern_testing::ManualClock;
use testkit::smtp::SmtpBehavior;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::deployment::Setup;

pub struct InProcessPortal {
    pub clock: Arc<ManualClock>,
    pub services: Arc<Services>,
    shutdown: CancellationToken,
    server: JoinHandle<()>,
}

impl InProcessPortal {
    pub async fn start(Setup { process, mail, .. }: &Setup, now: Timestamp) -> Self {
        // Advancing the clock ends the lease of an email that is being delivered, which is then sent again.
        mail.set_behavior(SmtpBehavior::DiscardsDuplicates);

        let clock = Arc::new(ManualClock::at(now));
        let platform = Platform { clock: clock.clone(), ..Platform::default() };
        let app = Box::pin(App::open(&process.config(), platform)).await.expect("the portal opens");
        let services = Arc::clone(&app.services);
        let shutdown = app.shutdown_token();

        let listener = TcpListener::bind(process.address).await.expect("a free port");
        let server = tokio::spawn(async move { app.run(listener).await.expect("the portal runs") });
        Self { clock, services, shutdown, server }
    }

    pub async fn stop(self) {
        self.shutdown.cancel();
        self.server.await.expect("the portal stops");
    }
}
