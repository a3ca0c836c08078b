//! `/phone`, in a demo only: an authenticator app for users who have none at hand.

use leptos::prelude::*;

use crate::pages::parts::{
    AtEnd, ButtonLink, Countdown, Digits, Heading, Kind, Note, NoteView, OneButton, Plain, TimeRing,
};

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["countdown.js"];

/// The targets of the forms and links. `press` and `remove` have the field `entry`; `scan` has none.
#[derive(Clone, Copy, Debug)]
pub struct Actions {
    pub scan: &'static str,
    pub press: &'static str,
    pub remove: &'static str,
    /// The path of this page, which shows the next codes when it is loaded again.
    pub here: &'static str,
    pub totp: &'static str,
    pub hotp: &'static str,
}

/// A value for each kind of factor that has a QR code.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WaitingCodes {
    pub totp: bool,
    pub hotp: bool,
}

#[derive(Clone, Debug)]
pub struct PhoneView {
    pub actions: Actions,
    /// The kinds whose QR codes are shown but not scanned yet.
    pub waiting: WaitingCodes,
    pub entries: Vec<EntryView>,
    pub note: Option<PhoneNote>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhoneNote {
    Scanned,
    NothingToScan,
}

impl PhoneNote {
    fn view(self) -> NoteView {
        match self {
            Self::Scanned => NoteView::done(message!("demo-authenticator-scanned")),
            Self::NothingToScan => NoteView::refused(message!("demo-authenticator-nothing-to-scan")),
        }
    }
}

#[derive(Clone, Debug)]
pub struct EntryView {
    /// Sent in the field `entry`.
    pub id: String,
    pub issuer: String,
    pub account: String,
    pub code: String,
    pub moves: EntryMoves,
}

/// What changes the code of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryMoves {
    Time { left_secs: u64, period_secs: u64 },
    Press { counter: u64 },
}

impl EntryView {
    const fn left_secs(&self) -> Option<u64> {
        if let EntryMoves::Time { left_secs, .. } = self.moves { Some(left_secs) } else { None }
    }
}

pub fn phone(page: PhoneView) -> impl IntoView {
    let PhoneView { actions, waiting, entries, note } = page;
    // Only one entry reloads the page: the one whose code expires first.
    let first_to_end = entries.iter().filter_map(EntryView::left_secs).min();
    let ways = ways_back(waiting, &entries, actions);
    let nothing = entries.is_empty() && waiting == WaitingCodes::default();
    let rows = (!entries.is_empty()).then(|| {
        let rows = entries.into_iter().map(|entry| {
            let reload = first_to_end.is_some() && entry.left_secs() == first_to_end;
            view! { <Entry entry=entry actions=actions reload=reload /> }
        });
        view! { <ul class="entries" aria-label=t!("demo-authenticator-entries")>{rows.collect_view()}</ul> }
    });
    view! {
        <Plain class="phone">
            <Heading title=t!("demo-authenticator-title") lede=t!("demo-authenticator-intro") />
            {note.map(|note| view! { <Note note=note.view() /> })}
            <div class="handset">
                {rows}
                {nothing
                    .then(|| {
                        view! {
                            <div class="empty">
                                <h2>{t!("demo-authenticator-empty-heading")}</h2>
                                <p class="quiet">{t!("demo-authenticator-empty")}</p>
                            </div>
                        }
                    })} <Waiting waiting=waiting action=actions.scan />
            </div>
            <div class="actions">
                {ways}
                {first_to_end.map(|_| view! { <ButtonLink label=t!("demo-authenticator-refresh") href=actions.here kind=Kind::Quiet /> })}
            </div>
        </Plain>
    }
}

/// Renders the links to the pages of the kinds in use, or to both kinds if there are none.
fn ways_back(waiting: WaitingCodes, entries: &[EntryView], actions: Actions) -> AnyView {
    let totp = waiting.totp || entries.iter().any(|entry| matches!(entry.moves, EntryMoves::Time { .. }));
    let hotp = waiting.hotp || entries.iter().any(|entry| matches!(entry.moves, EntryMoves::Press { .. }));
    if totp || hotp {
        let back = |label, href| view! { <ButtonLink label=label href=href kind=Kind::Outlined /> };
        let back_totp = totp.then(|| back(t!("demo-authenticator-back-totp"), actions.totp));
        let back_hotp = hotp.then(|| back(t!("demo-authenticator-back-hotp"), actions.hotp));
        return view! { {back_totp} {back_hotp} }.into_any();
    }
    view! {
        <ButtonLink label=t!("demo-authenticator-to-totp") href=actions.totp />
        <ButtonLink label=t!("demo-authenticator-to-hotp") href=actions.hotp kind=Kind::Outlined />
    }
    .into_any()
}

#[component]
fn Waiting(waiting: WaitingCodes, action: &'static str) -> impl IntoView {
    let (said, label) = match waiting {
        WaitingCodes { totp: false, hotp: false } => return None,
        WaitingCodes { totp: true, hotp: false } => (t!("demo-authenticator-waiting"), t!("demo-authenticator-scan")),
        WaitingCodes { totp: false, hotp: true } => {
            (t!("demo-authenticator-waiting-hotp"), t!("demo-authenticator-scan-hotp"))
        }
        WaitingCodes { totp: true, hotp: true } => {
            (t!("demo-authenticator-waiting-both"), t!("demo-authenticator-scan-both"))
        }
    };
    Some(view! {
        <div class="scan">
            <p>{said}</p>
            <OneButton action=action label=label />
        </div>
    })
}

#[component]
fn Entry(entry: EntryView, actions: Actions, reload: bool) -> impl IntoView {
    let EntryView { id, issuer, account, code, moves } = entry;
    let at_end = if reload { AtEnd::Reload } else { AtEnd::Say };
    let account = match moves {
        EntryMoves::Time { .. } => by_time(&account),
        EntryMoves::Press { .. } => by_press(&account),
    };
    let remove_label = t!("demo-authenticator-remove-label", issuer = &issuer, account = &account);
    let press_label = t!("demo-authenticator-press-label", issuer = &issuer, account = &account);
    let (ring, under, press) = match moves {
        EntryMoves::Time { left_secs, period_secs } => {
            let ring = view! { <TimeRing left=left_secs period=period_secs /> };
            let changes =
                view! { <Countdown text=countdown!("demo-authenticator-changes") secs=left_secs at_end=at_end /> };
            (Some(ring), changes.into_any(), None)
        }
        EntryMoves::Press { counter } => {
            let hidden = vec![("entry", id.clone())];
            let press = view! {
                <OneButton
                    action=actions.press
                    label=t!("demo-authenticator-press")
                    described=press_label
                    kind=Kind::Outlined
                    hidden=hidden
                />
            };
            (None, t!("demo-authenticator-created-from", counter = counter.to_string()).into_any(), Some(press))
        }
    };
    view! {
        <li class="entry">
            <h2>{issuer}</h2>
            <p class="account">{account}</p>
            <p class="entry-code">
                <Digits code=code />
                {ring}
            </p>
            <p class="quiet">{under}</p>
            <div class="actions">
                {press}
                <OneButton
                    action=actions.remove
                    label=t!("demo-authenticator-remove")
                    described=remove_label
                    kind=Kind::Quiet
                    hidden=vec![("entry", id)]
                />
            </div>
        </li>
    }
}

/// Describes an entry with time-based codes, as in `ada@example.org · TOTP`.
fn by_time(account: &str) -> String {
    format!("{account} \u{b7} TOTP")
}

fn by_press(account: &str) -> String {
    format!("{account} \u{b7} HOTP")
}
