//! `/admin/guides`: the guides of this version. They are embedded, so they also work without internet access.

mod markdown;

use http::StatusCode;

use crate::no_access::refused_view;
use crate::prelude::*;

pub use markdown::Guide;

const PAGE: Page = paths::GUIDES;
const OVERVIEW: &str = "README";

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(frame: Frame) -> Reply {
    let name = query("name").unwrap_or_else(|| OVERVIEW.to_owned());
    let Some(guide) = Guide::find(&name) else {
        let message = message!("console-no-guide");
        return page_reply(message.title.clone(), refused_view(frame, message)).status(StatusCode::NOT_FOUND);
    };
    page_reply(guide.title.clone(), view(frame, guide))
}

pub fn view(frame: Frame, Guide { title, html }: Guide) -> AnyView {
    let parents = vec![NavLink::new(t!("console-guides"), PAGE.path())];
    view! {
        <ConsolePage frame title parents>
            <div class="guide" lang="en" inner_html=html></div>
        </ConsolePage>
    }
    .into_any()
}
