//! Pages that explain why a request failed, with a link to continue.

use axum::Extension;
use axum::response::{IntoResponse, Redirect, Response};
use http::request::Parts;
use http::{StatusCode, header};
use leptos::prelude::*;
use postern_core::engine::UseCaseError;
use postern_core::model::Refusal;
use postern_core::rules::{SESSION_LIFETIME, SessionTimeouts};
use postern_identity::accounts::SessionEnding;
use postern_identity::i18n::{Message, SLOT, time};
use postern_identity::import::MAX_FILE_MIB;

use crate::api::{InternalErrorKind, InternalErrorReport};
use crate::ui::components::{ButtonForm, ButtonLink, CardPage, Emblem, Heading, IconName, Kind, embed};
use crate::ui::document::render_document;
use crate::ui::flash::FormRefusal;
use crate::ui::path::{self, BEGIN_SESSION, Page};
use crate::ui::reply::Reply;
use crate::ui::result::UiError;
use crate::ui::return_address::{ReturnAddress, return_application};
use crate::ui::site::{Site, site};

/// A failure that gets a whole page instead of a flash message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorPage {
    /// No page has this URL.
    NotFound,
    /// A cross-origin form submission.
    Forbidden,
    /// A form that cannot be parsed.
    BadRequest,
    /// The request exceeds a size limit.
    TooLarge,
    /// An uploaded file exceeds the size limit.
    FileTooLarge,
    /// A duplicate submission whose cached response has expired.
    AlreadySubmitted,
    /// The form's submission token has expired.
    PageTooOld,
    /// An anonymous session has expired.
    SessionExpired,
    /// A signed-in session is over, and no other reason is known than its timeouts.
    SignedOut,
    /// A signed-in session was ended from outside.
    Revoked(SessionEnding),
    /// The user ended the session.
    Ended,
    /// The client has sent too many requests (RFC 6585 §4).
    RateLimited {
        /// The seconds until the rate limit allows another request.
        wait_secs: u64,
    },
    /// The network may start no more sessions.
    TooManySessions {
        /// The seconds until the rate limit allows another session.
        wait_secs: u64,
    },
    /// An internal error, with the correlation ID under which it was logged.
    InternalError {
        /// The id that the user can quote to the help desk.
        reference: String,
    },
    /// The store is unavailable.
    Unavailable {
        /// The seconds after which to retry.
        wait_secs: u64,
    },
    /// The portal admits nobody until an operator has dealt with a loss of data.
    Closed,
    /// The blocking pool's queue is full.
    Overloaded {
        /// The seconds after which to retry.
        wait_secs: u64,
    },
}

impl ErrorPage {
    fn explanation(&self, timeouts: SessionTimeouts) -> Message {
        match self {
            Self::NotFound => message!("error-not-found"),
            Self::Forbidden => message!("error-cross-origin"),
            Self::BadRequest => message!("error-unreadable"),
            Self::TooLarge => message!("error-too-large"),
            Self::FileTooLarge => message!("error-file-too-large", mebibytes = MAX_FILE_MIB),
            Self::AlreadySubmitted => message!("error-already-submitted"),
            Self::PageTooOld => message!("error-page-too-old"),
            Self::SessionExpired => {
                message!("error-session-expired", lifetime = time::timeout(SESSION_LIFETIME))
            }
            Self::SignedOut => {
                let idle = time::timeout(timeouts.idle);
                let lifetime = time::timeout(timeouts.max_lifetime);
                let mut message = message!("error-signed-out", idle = idle, lifetime = lifetime);
                if let Some(stay) = timeouts.stay {
                    message.text =
                        format!("{} {}", message.text, t!("error-signed-out", "stay", stay = time::period(stay)));
                }
                message
            }
            Self::Revoked(ending) => Message::new(t!("error-signed-out"), explain_ending(*ending)),
            Self::Ended => message!("error-ended"),
            Self::RateLimited { .. } | Self::TooManySessions { .. } => message!("error-rate-limited"),
            Self::InternalError { .. } => message!("error-internal"),
            Self::Unavailable { .. } => message!("error-unavailable"),
            Self::Closed => message!("error-closed"),
            Self::Overloaded { .. } => message!("error-busy"),
        }
    }

    const fn icon(&self) -> IconName {
        match self {
            Self::SessionExpired | Self::SignedOut | Self::Revoked(_) | Self::Ended => IconName::Lock,
            _ => IconName::Alert,
        }
    }

    const fn wait_secs(&self) -> Option<u64> {
        match self {
            Self::RateLimited { wait_secs }
            | Self::TooManySessions { wait_secs }
            | Self::Unavailable { wait_secs }
            | Self::Overloaded { wait_secs } => Some(*wait_secs),
            _ => None,
        }
    }

    /// Renders the error page. `target` is the path, with an optional query, to which the page's "Try again" link
    /// leads.
    pub fn reply(&self, status: StatusCode, site: &Site, target: &str) -> Reply {
        let query = target.split_once('?').map_or("", |(_, query)| query);
        let back = ReturnAddress::current().filter(|_| matches!(self, Self::SignedOut | Self::Revoked(_)));
        let timeouts = site.session_timeouts();
        let view = || {
            if let Some(address) = ReturnAddress::from_query(site, query).or(back) {
                address.set_current();
            }
            self.view(target, site.support.as_deref(), timeouts)
        };
        let reply = Reply::html(render_document(site, "", self.explanation(timeouts).title, &[], view)).status(status);
        match self.wait_secs() {
            Some(secs) => reply.header(header::RETRY_AFTER, secs),
            None => reply,
        }
    }

    pub(in crate::ui) fn view(&self, target: &str, support: Option<&str>, timeouts: SessionTimeouts) -> AnyView {
        let icon = self.icon();
        let Message { title, text } = self.explanation(timeouts);

        let detail = if let Self::InternalError { reference } = self {
            let reference = view! { <code class="reference">{reference.clone()}</code> };
            Some(embed(&t!("error-reference", reference = SLOT), reference))
        } else {
            self.wait_secs().map(|secs| t!("error-wait", duration = time::duration(secs)).into_any())
        };

        let support = support.map(|contact| view! { <p class="footnote">{t!("error-support", contact = contact)}</p> });
        let button = self.button(target);

        view! {
            <CardPage>
                <Emblem icon />
                <Heading title lede=text />
                {detail.map(|detail| view! { <p class="footnote">{detail}</p> })}
                {button}
                {support}
            </CardPage>
        }
        .into_any()
    }

    fn button(&self, target: &str) -> AnyView {
        let link = |label: String, href: &str| view! { <p><ButtonLink label href /></p> }.into_any();
        let begin = |label: String, hidden| {
            view! { <ButtonForm repeatable=true action=BEGIN_SESSION label hidden /> }.into_any()
        };
        match self {
            Self::SessionExpired | Self::Ended => begin(t!("error-begin"), Vec::new()),
            Self::SignedOut | Self::Revoked(_) => begin(t!("error-sign-in"), vec![("sign-in".into(), String::new())]),
            Self::RateLimited { .. } | Self::Unavailable { .. } | Self::Closed | Self::Overloaded { .. } => {
                link(t!("error-try-again"), target)
            }
            Self::PageTooOld => link(t!("error-open-again"), target),
            Self::TooManySessions { .. } => view! {
                {link(t!("error-try-again"), target)}
                <p><ButtonLink label=t!("error-use-passkey") href=Page::SIGN_IN.path() kind=Kind::Outlined /></p>
            }
            .into_any(),
            _ => match return_application() {
                Some(application) => link(t!("gate-open", host = application.name), application.page.path()),
                // A form can be submitted again because a browser is restoring its tab. Link to the form's URL, which
                // redirects to the page where the user left off.
                None if matches!(self, Self::AlreadySubmitted) => link(t!("error-continue"), target),
                None => link(t!("error-home"), Page::OVERVIEW.path()),
            },
        }
    }
}

fn explain_ending(ending: SessionEnding) -> String {
    match ending {
        SessionEnding::FactorAdded => t!("error-signed-out", "factor-added"),
        SessionEnding::FactorRemoved => t!("error-signed-out", "factor-removed"),
        SessionEnding::AddressChanged => t!("error-signed-out", "address-changed"),
        SessionEnding::SignedOut => t!("error-signed-out", "elsewhere"),
        SessionEnding::Secured => t!("error-signed-out", "secured"),
        SessionEnding::Admin => t!("error-signed-out", "admin"),
        SessionEnding::Disabled => t!("error-signed-out", "disabled"),
        SessionEnding::Deleted => t!("error-signed-out", "deleted"),
    }
}

/// Turns an error into an error page or a redirect. A refusal is the exception: it is attached to the response as an
/// extension, so that the form's route or a layer around the page can explain it to the user.
impl IntoResponse for UiError {
    fn into_response(self) -> Response {
        let site = site();
        let uri = with_context(|parts: &Parts| parts.uri.clone()).expect("a request");
        let target = path::target(&uri);

        if matches!(self, Self::SignedOut | Self::Revoked(_) | Self::Refused(FormRefusal::Shared(Refusal::NoSession))) {
            ReturnAddress::lead_back_to(&site, target);
        }

        let reply = match self {
            Self::BadRequest => ErrorPage::BadRequest.reply(StatusCode::BAD_REQUEST, &site, target),
            Self::SessionExpired => ErrorPage::SessionExpired.reply(StatusCode::UNAUTHORIZED, &site, target),
            Self::SignedOut => ErrorPage::SignedOut.reply(StatusCode::UNAUTHORIZED, &site, target),
            Self::Revoked(ending) => ErrorPage::Revoked(ending).reply(StatusCode::UNAUTHORIZED, &site, target),
            Self::Redirect(url) => return Redirect::to(&url).into_response(),
            // Show this refusal as an error page, because there is no session in which to store a flash message.
            Self::Refused(FormRefusal::Shared(refusal @ Refusal::TooManySessions { .. })) => {
                error_reply(&refusal.into(), &site, target)
            }
            Self::Refused(refusal @ FormRefusal::Shared(Refusal::NoSession)) => {
                return (Extension(refusal), Reply::redirect(Page::SIGN_IN)).into_response();
            }
            Self::Refused(refusal) => return (StatusCode::FORBIDDEN, Extension(refusal)).into_response(),
            Self::Internal(error) => error_reply(&error.into(), &site, target),
        };
        reply.into_response()
    }
}

/// Renders the error page for a [`UseCaseError`], logging internal errors with a correlation ID. "Try again" leads to
/// `target`, a path with an optional query.
pub fn error_reply(error: &UseCaseError, site: &Site, target: &str) -> Reply {
    let (page, status) = match error {
        UseCaseError::Refused(Refusal::TooManySessions { until }) => {
            (ErrorPage::TooManySessions { wait_secs: site.now().secs_until(*until) }, StatusCode::TOO_MANY_REQUESTS)
        }
        UseCaseError::Refused(_) => (ErrorPage::Forbidden, StatusCode::FORBIDDEN),
        UseCaseError::InternalError(error) => {
            let InternalErrorReport { kind, reference } = InternalErrorReport::log(error);
            let wait_secs = InternalErrorKind::RETRY_AFTER;
            let page = match kind {
                InternalErrorKind::Unavailable => ErrorPage::Unavailable { wait_secs },
                InternalErrorKind::ShareExceeded => ErrorPage::RateLimited { wait_secs },
                InternalErrorKind::Overloaded => ErrorPage::Overloaded { wait_secs },
                InternalErrorKind::Internal => ErrorPage::InternalError { reference },
            };
            (page, kind.status())
        }
    };

    page.reply(status, site, target)
}
