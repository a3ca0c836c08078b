//! Session records at rest, over both of the stores that keep them.

use std::time::Duration;

use http::{HeaderMap, Method, header};
use postern_app::session::CurrentSession;
use postern_core::model::{Network, Session, Timestamp};
use postern_core::port::Clock;
use postern_core::testing::StoppedClock;
use serde_json::{Value, json};
use time::OffsetDateTime;
use tower_sessions::SessionStore;
use tower_sessions::session::{Id, Record};

use crate::store::session_bed::{Bed, Under, on_both, on_redis};

const HOUR: Duration = Duration::from_hours(1);
const TICK: Duration = Duration::from_millis(1);
const SECRET: &str = "what nobody else may read";

fn record(clock: &StoppedClock) -> Record {
    let data = std::collections::HashMap::from([("words".to_owned(), json!(SECRET))]);
    Record { id: Id::default(), data, expiry_date: date(clock.now() + HOUR) }
}

fn date(at: Timestamp) -> OffsetDateTime {
    OffsetDateTime::from_unix_timestamp_nanos(i128::from(at.as_millis()) * 1_000_000).expect("a date")
}

async fn words(bed: &Bed, id: &Id) -> Option<Value> {
    bed.sessions.load(id).await.expect("an answer").map(|record| record.data["words"].clone())
}

#[tokio::test]
async fn a_session_reads_back_until_its_expiry_date_by_our_clock() {
    on_both(async |bed| {
        let mut record = record(&bed.clock);
        bed.sessions.create(&mut record).await.expect("an answer");
        assert_eq!(bed.sessions.load(&record.id).await.expect("an answer"), Some(record.clone()));
        let end = bed.clock.now() + HOUR;
        bed.clock.set(end - TICK);
        assert_eq!(words(&bed, &record.id).await, Some(json!(SECRET)));
        bed.clock.set(end);
        assert_eq!(words(&bed, &record.id).await, None);
    })
    .await;
}

#[tokio::test]
async fn neither_the_id_nor_what_is_in_a_session_stands_in_a_dump() {
    on_both(async |bed| {
        let mut record = record(&bed.clock);
        bed.sessions.create(&mut record).await.expect("an answer");
        bed.sessions.save(&record).await.expect("an answer");
        let dump = bed.under.dump();
        let holds = |bytes: &[u8]| dump.windows(bytes.len()).any(|window| window == bytes);
        assert!(holds(b"sealed"), "the record is in it");
        assert!(!holds(record.id.to_string().as_bytes()));
        assert!(!holds(&record.id.0.to_le_bytes()) && !holds(&record.id.0.to_be_bytes()));
        assert!(!holds(SECRET.as_bytes()));
        assert!(!holds(&data_encoding::BASE64.encode(SECRET.as_bytes()).as_bytes()[..16]));
    })
    .await;
}

#[tokio::test]
async fn a_session_that_was_deleted_stays_dead() {
    on_both(async |bed| {
        let mut record = record(&bed.clock);
        bed.sessions.create(&mut record).await.expect("an answer");
        bed.sessions.delete(&record.id).await.expect("an answer");
        bed.sessions.save(&record).await.expect("a late save is no fault");
        assert_eq!(words(&bed, &record.id).await, None);
        assert!(!bed.sessions.remove(&record.id).await.expect("an answer"));
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn of_fifty_deletes_at_once_one_is_done() {
    on_both(async |bed| {
        let mut record = record(&bed.clock);
        bed.sessions.create(&mut record).await.expect("an answer");
        let id = record.id;
        let racers: Vec<_> = (0..50)
            .map(|_| {
                let sessions = bed.sessions.clone();
                tokio::spawn(async move { sessions.remove(&id).await })
            })
            .collect();
        let mut done = 0;
        for racer in racers {
            done += usize::from(racer.await.expect("no racer panics").expect("an answer"));
        }
        assert_eq!(done, 1);
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn saves_that_race_a_delete_bring_nothing_back() {
    on_both(async |bed| {
        let mut record = record(&bed.clock);
        bed.sessions.create(&mut record).await.expect("an answer");
        let racers: Vec<_> = (0..50)
            .map(|racer| {
                let (sessions, record) = (bed.sessions.clone(), record.clone());
                tokio::spawn(async move {
                    if racer == 25 { sessions.delete(&record.id).await } else { sessions.save(&record).await }
                })
            })
            .collect();
        for racer in racers {
            racer.await.expect("no racer panics").expect("an answer");
        }
        assert_eq!(words(&bed, &record.id).await, None);
    })
    .await;
}

#[tokio::test]
async fn an_id_that_is_taken_gives_way_to_another() {
    on_both(async |bed| {
        let mut first = record(&bed.clock);
        bed.sessions.create(&mut first).await.expect("an answer");
        let mut second = Record { data: [("words".to_owned(), json!("other"))].into(), ..first.clone() };
        bed.sessions.create(&mut second).await.expect("an answer");
        assert_ne!(first.id, second.id);
        assert_eq!(words(&bed, &first.id).await, Some(json!(SECRET)));
        assert_eq!(words(&bed, &second.id).await, Some(json!("other")));
        if let Under::Redis(server) = &*bed.under {
            assert_eq!(server.cli(&["dbsize"]), "2", "nothing is left of the first try");
        }
    })
    .await;
}

#[tokio::test]
async fn a_record_does_not_open_in_the_place_of_another() {
    let bed = on_redis().await;
    let Under::Redis(server) = &*bed.under else { panic!("not on Redis") };
    let (mut first, mut second) = (record(&bed.clock), record(&bed.clock));
    bed.sessions.create(&mut first).await.expect("an answer");
    let first_key = server.cli(&["keys", "*"]);
    assert_eq!(server.cli(&["rename", &first_key, "aside"]), "OK");
    bed.sessions.create(&mut second).await.expect("an answer");
    let keys = server.cli(&["keys", "*"]);
    let second_key = keys.lines().find(|key| *key != "aside").expect("the second");
    assert_eq!(server.cli(&["rename", "aside", second_key]), "OK");
    assert_eq!(words(&bed, &second.id).await, None);
}

#[tokio::test]
async fn redis_forgets_a_session_soon_after_it_ended_whatever_our_clock_says() {
    let bed = on_redis().await;
    let Under::Redis(server) = &*bed.under else { panic!("not on Redis") };
    let mut record = record(&bed.clock);
    bed.sessions.create(&mut record).await.expect("an answer");
    let ttl: u64 = server.cli(&["ttl", &server.cli(&["keys", "*"])]).parse().expect("seconds");
    assert!((3_600..=3_660).contains(&ttl), "{ttl}");
}

fn cookie_header(ids: &[Id]) -> HeaderMap {
    ids.iter().map(|id| (header::COOKIE, format!("postern={id}").parse().expect("a header"))).collect()
}

async fn request(bed: &Bed, ids: &[Id]) -> CurrentSession {
    bed.service.clone().load(&cookie_header(ids), Network::LOCAL).await.expect("a store")
}

/// Returns the id in the cookie that the response sets, if it sets one.
async fn commit(session: CurrentSession) -> Option<Id> {
    let mut headers = HeaderMap::new();
    session.commit(&Method::POST, &mut headers).await.expect("a store");
    let cookie = headers.get(header::SET_COOKIE)?.to_str().expect("ASCII");
    Some(cookie.split(['=', ';']).nth(1).expect("a value").parse().expect("an id"))
}

async fn begin(bed: &Bed) -> Id {
    let session = request(bed, &[]).await;
    session.begin().await.expect("a session");
    commit(session).await.expect("a cookie")
}

async fn elevated_request(bed: &Bed, id: Id) -> CurrentSession {
    let session = request(bed, &[id]).await;
    session.visit().expect("a session").elevation.record(true);
    session
}

async fn stored(bed: &Bed, id: Id) -> Option<Session> {
    request(bed, &[id]).await.visit().map(|visit| visit.session)
}

fn assert_record_count(bed: &Bed, expected: &str) {
    if let Under::Redis(server) = &*bed.under {
        assert_eq!(server.cli(&["dbsize"]), expected);
    }
}

#[tokio::test]
async fn the_end_in_the_data_outlives_every_later_save() {
    on_both(async |bed| {
        let mut id = begin(&bed).await;
        for _ in 0..12 {
            id = commit(elevated_request(&bed, id).await).await.expect("a new id");
            bed.clock.advance(HOUR / 12);
        }
        assert_eq!(stored(&bed, id).await, None);
    })
    .await;
}

#[tokio::test]
async fn the_old_id_of_a_session_lives_until_the_new_one_does_and_no_longer() {
    on_both(async |bed| {
        let old = begin(&bed).await;
        let request = elevated_request(&bed, old).await;
        let session = stored(&bed, old).await.expect("a crash here loses nothing");
        let new = commit(request).await.expect("a new id");
        assert_eq!((stored(&bed, old).await, stored(&bed, new).await), (None, Some(session)));
    })
    .await;
}

#[tokio::test]
async fn of_two_new_ids_for_one_session_one_lives_and_its_cookie_alone_leaves() {
    on_both(async |bed| {
        let old = begin(&bed).await;
        let (one, other) = (elevated_request(&bed, old).await, elevated_request(&bed, old).await);
        let (one, other) = tokio::join!(commit(one), commit(other));
        assert!(stored(&bed, one.xor(other).expect("exactly one cookie")).await.is_some());
        assert_eq!(stored(&bed, old).await, None);
        assert_record_count(&bed, "1");
    })
    .await;
}

#[tokio::test]
async fn a_new_id_brings_back_no_session_that_was_ended_meanwhile() {
    on_both(async |bed| {
        let id = begin(&bed).await;
        let (rotating, ending) = (elevated_request(&bed, id).await, request(&bed, &[id]).await);
        ending.end(&ending.visit().expect("a session")).await.expect("a store");
        assert_eq!(commit(rotating).await, None);
        assert_record_count(&bed, "0");
    })
    .await;
}

#[tokio::test]
async fn changing_the_holder_rotates_the_id() {
    on_both(async |bed| {
        let id = begin(&bed).await;
        let session = stored(&bed, id).await.expect("a session");
        for (holder, rotates) in [(session.holder, false), ([1; 16].into(), true)] {
            let request = request(&bed, &[id]).await;
            request.update(&Session { holder, ..session.clone() }).await.expect("an update");
            assert_eq!(commit(request).await.is_some(), rotates);
        }
    })
    .await;
}

#[tokio::test]
async fn session_id_that_is_repeated_takes_the_place_of_one() {
    assert_eq!(on_redis().await.service.ids(&cookie_header(&[7, 7, 7, 7, 9].map(Id))), [Id(7), Id(9)]);
}
