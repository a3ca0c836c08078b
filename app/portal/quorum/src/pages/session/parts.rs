//! The parts of a request's page that the requester and the other custodians both see.

use postern_core::model::QuorumId;
use postern_web::ui::prelude::*;

use crate::pages::components::custodian_name;
use crate::pages::holder::add_share_url;
use crate::paths::session as path;
use crate::recipient::fingerprint;
use crate::records::Redeal;

pub struct Parts {
    pub id: QuorumId,
    pub note: Option<NoteView>,
    /// In "Try it with a sample", the panel that tells the visitor what to do next.
    pub guide: Option<AnyView>,
    pub people: AnyView,
}

/// Renders a link to the form for approving. It lets several people use one browser, for example to test new shares.
pub fn add_share_link(id: QuorumId) -> AnyView {
    view! { <p><a href=add_share_url(id)>{t!("quorum-add-share")}</a></p> }.into_any()
}

/// Renders a link that reloads the page. It appears only without JavaScript, because the page then does not update by
/// itself.
pub fn refresh_link(id: QuorumId) -> AnyView {
    view! { <NoScript><p><a href=path(id)>{t!("quorum-refresh")}</a></p></NoScript> }.into_any()
}

#[component]
pub fn NewCustodians(redeal: Redeal) -> impl IntoView {
    let threshold = redeal.threshold;
    let size = redeal.custodians.len();
    let rows = (1..).zip(redeal.custodians).map(|(index, custodian)| {
        let name = custodian_name(custodian.name, index);
        view! { <Fact name><code>{fingerprint(&custodian.recipient)}</code></Fact> }
    });

    view! {
        <section class="stack" aria-labelledby="new-title">
            <div>
                <h2 id="new-title">{t!("quorum-redeal-title")}</h2>
                <p class="hint">{t!("quorum-typed")}</p>
            </div>
            <Facts>
                {rows.collect_view()}
                <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
            </Facts>
            <p class="hint">{t!("quorum-fingerprint-hint")}</p>
            <pre class="key one-piece"><code>"age-keygen -y key.txt | sha256sum\nssh-keygen -lf key.pub"</code></pre>
        </section>
    }
}
