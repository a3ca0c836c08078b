//! Rate limits per network and per IPv6 site (/48).

use std::net::IpAddr;
use std::time::Duration;

use postern_core::model::Network;
use postern_core::port::{Clock as _, Count, Window};

use crate::harness::TestApp;

const THREE_AN_HOUR: Window = Window::new(3, Duration::from_hours(1));

/// Returns the network `2001:db8:{site}:{number}::/64`.
fn network(site: u16, number: u16) -> Network {
    IpAddr::from([0x2001, 0xdb8, site, number, 0, 0, 0, 1]).into()
}

#[tokio::test]
async fn limit_per_ipv6_48_is_ten_times_the_network_limit() {
    let app = TestApp::open().await;
    let backend = app.portal.backend.clone();
    let now = app.clock.now();
    let limited_until =
        async |from| backend.network_limited_until(from, "visits", &THREE_AN_HOUR, now).await.expect("a store");
    let count = async |from| backend.count_by_network(from, "visits", &THREE_AN_HOUR, now).await.expect("a store");

    for number in 0..10 {
        let from = network(7, number);
        for _ in 0..THREE_AN_HOUR.limit {
            assert_eq!(limited_until(from).await, None);
            assert!(matches!(count(from).await, Count::Within(_)));
        }
        assert!(limited_until(from).await.is_some(), "the network limit is reached");
    }
    let end = now + THREE_AN_HOUR.span;
    assert_eq!(limited_until(network(7, 10)).await, Some(end), "the site limit is reached");
    assert_eq!(count(network(7, 10)).await, Count::Over(end));
    assert_eq!(limited_until(network(8, 0)).await, None, "others are not limited");
}
