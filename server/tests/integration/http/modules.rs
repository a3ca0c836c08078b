//! The modules of `public/` that import one another: in one folder, under one fingerprint.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use postern::assets;
use postern_app::ui::Script;
use postern_core::testing::MemoryStore;
use reqwest::Url;

use crate::http::headers::assert_headers;
use crate::http::wired::Wired;

#[tokio::test]
async fn every_import_of_a_module_leads_to_one_that_is_served() {
    let (_, assets) = assets::routes::<()>();
    let modules = || assets.scripts.iter().filter(|script| script.path.starts_with("/assets/modules."));
    let folder = modules().find_map(|script| script.path.strip_suffix(script.name)).expect("there are modules");
    assert_eq!(folder.len(), "/assets/modules.0123456789ab/".len(), "{folder}");
    let mut browser = Wired::over(Arc::new(MemoryStore::default()), true).await.browser().await;
    let mut imports = 0;
    for Script { name, path, .. } in modules() {
        assert_eq!(*path, format!("{folder}{name}"));
        let answer = browser.get(path).await;
        assert_eq!(answer.status, 200, "{path}");
        assert_eq!(answer.header("content-type"), Some("text/javascript; charset=utf-8"), "{path}");
        assert_headers(&answer, path);
        let here = Url::parse("http://localhost/").and_then(|root| root.join(path)).expect("a path");
        let is_relative = |text: &&str| text.starts_with("./") || text.starts_with("../");
        for import in answer.body.split(['"', '\'']).filter(is_relative) {
            let to = here.join(import).expect("a relative path");
            assert!(modules().any(|script| script.path == to.path()), "{name} imports {import}");
            imports += 1;
        }
    }
    assert!(imports > modules().count(), "{imports}");
}

#[tokio::test]
async fn modules_are_served_as_they_are_in_the_repository() {
    let (_, assets) = assets::routes::<()>();
    let mut browser = Wired::over(Arc::new(MemoryStore::default()), true).await.browser().await;
    let public = Path::new(env!("CARGO_MANIFEST_DIR")).join("../public");
    for Script { name, path, .. } in assets.scripts.iter().filter(|script| script.name.contains('/')) {
        let source = fs::read_to_string(public.join(name)).expect("it is there");
        assert_eq!(browser.get(path).await.body, source, "{name}");
    }
}

#[tokio::test]
async fn the_licence_of_what_is_not_ours_is_served_beside_it() {
    let (_, assets) = assets::routes::<()>();
    let beside = assets.script("qr/vendor/decode.js").expect("it is served").path.replace("decode.js", "LICENSE-MIT");
    let mut browser = Wired::over(Arc::new(MemoryStore::default()), true).await.browser().await;
    let licence = browser.get(&beside).await;
    assert_eq!((licence.status, licence.header("content-type")), (200, Some("text/plain; charset=utf-8")));
    assert!(licence.body.contains("Paul Miller"), "{}", licence.body);
}
