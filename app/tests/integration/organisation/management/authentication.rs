//! Authentication for the admin routes.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use postern_admin::{AdminAuthenticator, Login, StatusCredentials};
use postern_core::model::{Network, Refusal};
use postern_core::seal::PasswordHash;

use crate::harness::{CountingPool, Options, ResultExt, TestApp};

const PASSWORD: &str = "correct horse battery";
const CLIENT_IP: &str = "192.0.2.7";
const OTHER_IP: &str = "198.51.100.7";

struct AdminFixture {
    authenticator: AdminAuthenticator,
    app: TestApp,
    blocking_pool: Arc<CountingPool>,
}

impl AdminFixture {
    async fn open() -> Self {
        let blocking_pool = Arc::new(CountingPool::default());
        let app = TestApp::start(Options { blocking_pool: blocking_pool.clone(), ..Options::default() }).await;
        let hash = PasswordHash::generate(PASSWORD.as_bytes(), [7; 16]).expect("a hash");
        let admin =
            StatusCredentials { user: "root".to_owned(), password: PasswordHash::parse(&hash).expect("a hash") };
        Self { authenticator: AdminAuthenticator::new(app.portal.backend.clone(), admin), app, blocking_pool }
    }

    async fn log_in(&self, from: &str, user: &str, password: &str) -> Result<bool, Refusal> {
        let network = Network::from(from.parse::<IpAddr>().expect("an address"));
        let login = Login { user: user.to_owned().into(), password: password.to_owned().into() };
        self.authenticator.authenticate(network, login).await.or_refusal()
    }

    async fn log_in_correctly(&self, from: &str) -> Result<bool, Refusal> {
        self.log_in(from, "root", PASSWORD).await
    }

    async fn log_in_wrongly(&self, from: &str) -> Result<bool, Refusal> {
        self.log_in(from, "root", "correct horse batterie").await
    }

    fn hash_count(&self) -> u32 {
        self.blocking_pool.jobs_run()
    }
}

#[tokio::test]
async fn wrong_username_or_password_computes_exactly_one_hash() {
    let fixture = AdminFixture::open().await;

    for (user, password) in [("root", ""), ("ROOT", PASSWORD), ("", PASSWORD), ("nobody", "nothing"), ("root", "root")]
    {
        let before = fixture.hash_count();
        // Uses a new network each time to avoid throttling.
        let from = format!("192.0.2.{}", before + 1);
        assert_eq!(fixture.log_in(&from, user, password).await, Ok(false), "{user} {password}");
        assert_eq!(fixture.hash_count(), before + 1, "{user} {password}");
    }

    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
}

#[tokio::test]
async fn five_wrong_passwords_throttle_the_network() {
    let fixture = AdminFixture::open().await;
    for _ in 0..5 {
        assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Ok(false));
    }
    let until = fixture.app.now() + Duration::from_secs(30);
    let hash_count = fixture.hash_count();
    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Err(Refusal::Throttled { until }));
    assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Err(Refusal::Throttled { until }));
    assert_eq!(fixture.hash_count(), hash_count, "throttled attempts are not hashed");
    assert_eq!(fixture.log_in_correctly(OTHER_IP).await, Ok(true), "others are not limited");
    assert_eq!(
        fixture.log_in_correctly(CLIENT_IP).await,
        Err(Refusal::Throttled { until }),
        "throttled despite the cache"
    );

    fixture.app.advance(Duration::from_secs(30));
    assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Ok(false));
    let until = fixture.app.now() + Duration::from_mins(1);
    assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Err(Refusal::Throttled { until }), "twice as long");
    fixture.app.advance(Duration::from_mins(1));
    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
    for _ in 0..5 {
        assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Ok(false), "success resets the count");
    }
}

#[tokio::test]
async fn only_correct_credentials_are_cached_for_a_minute() {
    let fixture = AdminFixture::open().await;

    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
    for _ in 0..20 {
        assert_eq!(fixture.log_in_correctly(OTHER_IP).await, Ok(true), "successes are not throttled");
    }
    assert_eq!(fixture.hash_count(), 1);
    assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Ok(false));
    assert_eq!(fixture.log_in(CLIENT_IP, "rootcorrect", " horse battery").await, Ok(false));
    assert_eq!(fixture.hash_count(), 3);

    fixture.app.advance(Duration::from_mins(1));
    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
    assert_eq!(fixture.hash_count(), 4, "the cache has expired");
}

#[tokio::test]
async fn store_outage_allows_login_and_throttles_failures_globally() {
    let fixture = AdminFixture::open().await;

    fixture.app.store.set_down(true);
    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
    for n in 1..=5 {
        assert_eq!(fixture.log_in_wrongly(&format!("192.0.2.{n}")).await, Ok(false));
    }

    let until = fixture.app.now() + Duration::from_secs(30);
    assert_eq!(fixture.log_in_wrongly(OTHER_IP).await, Err(Refusal::Throttled { until }));

    fixture.app.advance(Duration::from_secs(30));
    assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn wrong_passwords_never_cause_permanent_lockout() {
        let fixture = AdminFixture::open().await;
        for _ in 0..60 {
            fixture.app.advance(Duration::from_mins(15));
            assert_eq!(fixture.log_in_wrongly(CLIENT_IP).await, Ok(false));
        }
        fixture.app.advance(Duration::from_mins(15));
        assert_eq!(fixture.log_in_correctly(CLIENT_IP).await, Ok(true));
    }

    #[tokio::test]
    async fn wrong_passwords_are_rate_limited_per_ipv6_48() {
        let fixture = AdminFixture::open().await;
        let network = |number: u32| format!("2001:db8:7:{number:x}::1");

        for number in 0..200 {
            assert_eq!(fixture.log_in_wrongly(&network(number)).await, Ok(false), "{number}");
        }

        let until = fixture.app.now() + Duration::from_mins(10);
        let hash_count = fixture.hash_count();
        assert_eq!(fixture.log_in_wrongly(&network(200)).await, Err(Refusal::Throttled { until }));
        assert_eq!(fixture.hash_count(), hash_count, "throttled attempts are not hashed");
        assert_eq!(fixture.log_in_correctly("2001:db8:8::1").await, Ok(true), "other sites are not limited");
    }
}
