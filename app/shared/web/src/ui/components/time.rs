//! Times and countdowns. Times are in the portal's time zone.

use leptos::prelude::*;
use postern_core::model::Timestamp;
use postern_identity::i18n::{CountdownText, time, time_zone};

use crate::ui::site::Site;

/// A time of day, with the date unless that is today.
#[component]
pub fn TimeOfDay(
    /// The time, which is shown in the portal's time zone.
    at: Timestamp,
) -> impl IntoView {
    let zone = time_zone();
    let is_today = use_context::<Site>().is_none_or(|site| zone.date(site.now()) == zone.date(at));
    let text = if is_today { time::time_of_day(at) } else { time::day_and_time(at) };

    view! { <time datetime=at.to_string()>{text}</time> }
}

/// Shows how long ago an event happened, as in "3 hours ago". After a day or more, shows its date and time instead.
#[component]
pub fn RelativeTime(
    /// The time of the event, which is shown in the portal's time zone.
    at: Timestamp,
    /// The current time.
    now: Timestamp,
) -> impl IntoView {
    view! { <time datetime=at.to_string()>{time::relative(at, now)}</time> }.into_any()
}

/// A date without a time.
#[component]
pub fn Day(
    /// Any time on the day to show. The date is taken in the portal's time zone.
    at: Timestamp,
) -> impl IntoView {
    view! { <time datetime=at.to_string()>{time::day(at)}</time> }
}

/// A line stating the portal origin and creation date, for printouts and downloads.
#[component]
pub fn Created(
    /// `scheme://host[:port]`.
    origin: String,
    /// The time of creation. Its date is shown in the portal's time zone.
    on: Timestamp,
) -> impl IntoView {
    view! { <p class="quiet created" data-line="">{t!("layout-created", origin = &origin, day = time::day(on))}</p> }
}

/// What happens at the end of the countdown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnExpiry {
    /// Replace the countdown with its `elapsed` text.
    #[default]
    ShowText,
    /// The countdown restarts with this number of seconds.
    Restart(u64),
    /// The script reloads the page.
    Reload,
}

/// A sentence with a countdown. The server renders the time that is left, and `public/countdown.js` then keeps it up to
/// date.
#[component]
pub fn Countdown(
    /// The words around the timer.
    text: CountdownText,
    /// The seconds that remain when the page is rendered.
    secs: u64,
    /// What happens at zero.
    #[prop(optional)]
    at_end: OnExpiry,
    /// Shows `41 min` in bold instead of `41 minutes`.
    #[prop(optional)]
    short: bool,
) -> impl IntoView {
    if secs == 0 && at_end == OnExpiry::ShowText {
        return view! { <span>{text.elapsed}</span> }.into_any();
    }

    let units = if short { time::Units::Short } else { time::Units::Long };
    let restart_secs = match at_end {
        OnExpiry::Restart(period) => Some(period.to_string()),
        OnExpiry::ShowText | OnExpiry::Reload => None,
    };
    let left = units.format(secs);

    view! {
        <span
            class="countdown"
            data-left=secs.to_string()
            data-forms=units.script_patterns()
            data-over=text.elapsed
            data-again=restart_secs
            data-reload=at_end == OnExpiry::Reload
        >
            {text.before}
            <span class="left" class:strong=short data-n="">
                {left}
            </span>
            {text.after}
        </span>
    }
    .into_any()
}

/// A ring that empties as time runs out. It consists of two halves, which are rotated out of view one after the other.
/// An animated `stroke-dashoffset` would be simpler, but Firefox treats it as an inline style, which the content
/// security policy blocks.
#[component]
pub fn TimeRing(
    /// The seconds that remain when the page is rendered.
    left: u64,
    /// The seconds that a full ring stands for.
    period: u64,
) -> impl IntoView {
    let left = left.min(period);
    let period = period.max(1);
    // The elapsed part in degrees, clockwise from the top.
    let elapsed_degrees = 360 - 360 * left / period;

    let first = Rotation { from: elapsed_degrees.min(180), begin: 0, secs: left.saturating_sub(period / 2) };
    let second = Rotation { from: elapsed_degrees.saturating_sub(180), begin: first.secs, secs: left - first.secs };

    view! {
        <svg class="ring" viewBox="0 0 36 36" width="36" height="36" aria-hidden="true" focusable="false">
            <circle class="ring-ground" cx="18" cy="18" r="15" />
            <svg x="18" width="18" height="36" viewBox="18 0 18 36">
                <HalfRing path="M18 3a15 15 0 0 1 0 30" rotation=first />
            </svg>
            <svg width="18" height="36" viewBox="0 0 18 36">
                <HalfRing path="M18 33a15 15 0 0 1 0-30" rotation=second />
            </svg>
        </svg>
    }
}

/// The animation of one half of the ring. It turns from the angle `from` to 180 degrees in `secs` seconds.
#[derive(Clone, Copy)]
struct Rotation {
    from: u64,
    /// Animation delay in seconds.
    begin: u64,
    secs: u64,
}

#[component]
fn HalfRing(path: &'static str, rotation: Rotation) -> impl IntoView {
    let Rotation { from, begin, secs } = rotation;
    let from = format!("{from} 18 18");
    let animation = (secs > 0).then(|| {
        view! {
            <animateTransform
                attributeName="transform"
                type="rotate"
                from=from.clone()
                to="180 18 18"
                begin=format!("{begin}s")
                dur=format!("{secs}s")
                fill="freeze"
            />
        }
    });
    view! { <path class="ring-left" d=path transform=format!("rotate({from})")>{animation}</path> }
}
