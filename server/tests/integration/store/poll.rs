//! A single poll of the store finds the due work of all background workers.

use std::time::Duration;

use postern_applications::tables::marker;
use postern_core::model::{Secret, Timestamp};
use postern_core::port::{Lane, NewJob, Order};
use postern_identity::audit::pending_range;
use postern_store::{Poll, RedisSettings, StoreConfig};
use testkit::redis::RedisServer;

const NOW: Timestamp = Timestamp::from_secs(1_000_000_000);
const HOUR: Duration = Duration::from_hours(1);

#[tokio::test]
async fn poll_reports_due_lanes_the_record_and_the_index() {
    let dir = tempfile::tempdir().expect("a directory");
    let server = RedisServer::start();
    let url: Secret<String> = server.url().into();
    let redis = RedisSettings::default();
    let record = marker().untyped();
    let index = pending_range(Order::Ascending, None, 1);

    for redis_url in [None, Some(&url)] {
        let open = StoreConfig { data_dir: dir.path(), redis_url, redis: &redis }.open().await.expect("a store");
        assert_eq!(open.poll(&record, &index, NOW).await.expect("a reply"), Poll::default());

        let store = open.store();
        // A job that is postponed too far counts as due.
        for (lane, due) in [(Lane::Urgent, NOW + HOUR), (Lane::Logout, NOW), (Lane::Invitation, NOW + HOUR * 3)] {
            let job = NewJob { lane, value: vec![1], due, expires_at: due + HOUR };
            store.enqueue(job, NOW).await.expect("a reply");
        }
        for key in [record.clone(), index.key("1")] {
            store.put(key, vec![1], None, NOW).await.expect("a reply");
        }

        let revision = store.load(&record, NOW).await.expect("a reply").map(|record| record.revision);
        let expected =
            Poll { due_lanes: vec![Lane::Logout, Lane::Invitation], revision, has_entries: true, loss: None };
        assert_eq!(open.poll(&record, &index, NOW).await.expect("a reply"), expected);
    }
}
