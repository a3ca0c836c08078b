//! The pages under `/quorum`.
//!
//! The pages do not depend on a browser session, because a quorum session can outlast it. If a form is invalid, the
//! response shows the form again instead of redirecting, because a redirect would have to store the secret or share
//! that was entered.
//!
//! With `features.quorum = accounts`, creating shares, a session or a drill requires an account. Approving a request or
//! answering a drill never requires an account.
//!
//! | Module | Contents |
//! |---|---|
//! | `home`, `own_requests`, `trial` | `/quorum`, with this browser's requests and "Try it with a sample" |
//! | `deal`, `shares` | splitting a secret, and handing out its shares |
//! | `request`, `link` | making a request, and opening its link |
//! | `session`, `people`, `events` | the page of a request, its list of people, and its live updates |
//! | `drill` | checking that everybody still has their share |
//! | `holder` | taking a share from a field or from a vault |
//! | `components`, `form` | components and form handling that several pages use |

mod components;
mod deal;
mod drill;
pub(super) mod events;
mod form;
mod holder;
mod home;
mod link;
mod own_requests;
mod people;
mod request;
mod session;
mod shares;
mod trial;

use axum::Router;
use axum::extract::Request;
use axum::middleware::map_request;
use postern_web::ui::SignedIn;

use super::service::Quorum;

pub(super) fn routes() -> Router<Quorum> {
    Router::new()
        .merge(home::routes())
        .merge(link::routes())
        .merge(request::routes())
        .merge(deal::routes())
        .merge(drill::routes())
        .route_layer(map_request(show_who_is_signed_in))
        // Add the page of a request after the layer above, so that the layer does not apply to it. That page decides
        // for itself whether to load the browser session. See `session::load_page`.
        .merge(session::routes())
}

/// A middleware that loads the browser session, if there is one. The quorum pages need no session, but this gives a
/// signed-in user the page header and the language of their account.
async fn show_who_is_signed_in(_: Option<SignedIn>, request: Request) -> Request {
    request
}
