//! Many at once through two processes on one Redis.

use serde_json::json;
use testkit::app::{Backend, TestApp};
use tokio::task::JoinSet;

use crate::http::vault::{HASH, Keeper};

/// Two processes, and somebody's program at each.
async fn at_two() -> (TestApp, [Keeper; 2]) {
    let mut app = TestApp::with(Backend::redis(), &[("POSTERN_VAULT_MAX_BYTES", "5120")]).await;
    let second = app.spawn_process();
    let ada = Keeper::of(&app, HASH);
    let both = [ada.clone(), ada.at(second)];
    (app, both)
}

#[tokio::test(flavor = "multi_thread")]
async fn of_fifty_who_move_one_counter_through_two_processes_one_does() {
    let (_house, mut both) = at_two().await;
    both[0].add(json!([{ "enc_secret": "before" }, { "enc_secret": "counter", "name": "Token" }])).await.expect(200);
    let mut moving = JoinSet::new();
    for number in 0..50 {
        let mut ada = both[number % 2].clone();
        moving.spawn(async move { ada.replace("counter", &format!("counter-{number}")).await });
    }
    let answers = moving.join_all().await;
    let done: Vec<_> = answers.iter().filter(|answer| answer.status == 200).collect();
    assert_eq!(done.len(), 1);
    for answer in answers.iter().filter(|answer| answer.status != 200) {
        answer.problem(409, "entry-gone");
    }
    let list = both[1].list().await.expect(200);
    assert_eq!(list["totps"], json!([{ "enc_secret": "before", "name": null }, done[0].json()]));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_total_holds_across_processes_and_what_is_removed_is_counted_once() {
    let (app, mut both) = at_two().await;
    let second = both[1].program.clone();
    for user in 0..5 {
        let mut user = Keeper { hash: format!("user-{user}"), ..both[0].clone() };
        user.add(json!([{ "enc_secret": "blob-0" }])).await.expect(200);
    }
    let mut adding = JoinSet::new();
    for number in 1..=30 {
        let program = if number % 2 == 0 { app.program() } else { second.clone() };
        let mut user = Keeper { program, hash: format!("user-{}", number % 5) };
        adding.spawn(async move { user.add(json!([{ "enc_secret": format!("blob-{number}") }])).await });
    }
    let answers = adding.join_all().await;
    let mut added = answers.iter().filter(|answer| answer.status == 200).count();
    for answer in answers.iter().filter(|answer| answer.status != 200) {
        answer.problem(507, "vaults-full");
    }
    // Who was refused while another request had reserved room and did not need it may try again.
    while both[added % 2].add(json!([{ "enc_secret": format!("blob-{}", 30 + added) }])).await.status == 200 {
        added += 1;
    }
    assert_eq!(added, 5, "5 and 5 of 512 bytes each");
    let mut removing = JoinSet::new();
    for user in ["user-0", "user-1", "user-2", "user-3", "user-4", HASH] {
        let all: Vec<_> = (0..=40).map(|number| json!({ "enc_secret": format!("blob-{number}") })).collect();
        for keeper in &both {
            let mut user = Keeper { hash: user.to_owned(), ..keeper.clone() };
            let all = all.clone();
            removing.spawn(async move { user.remove(all.into()).await.expect(200)["deleted"].as_u64() });
        }
    }
    let removed: u64 = removing.join_all().await.into_iter().flatten().sum();
    assert_eq!(removed, 10);
    let ten: Vec<_> = (0..10).map(|number| json!({ "enc_secret": format!("new-{number}") })).collect();
    both[0].add(ten.into()).await.expect(200);
}
