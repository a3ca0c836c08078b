//! Shows a visitor how the device and the server each computed the last accepted code.

use data_encoding::HEXLOWER;
use postern_core::factor::oath::{Derivation, OathKey};
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use crate::steps::diagram::{Cell, Device, Diagram, Direction, Row, Transfer};
use crate::steps::findings::Finding::{Passed, Remark};
use crate::steps::findings::{FindingsCard, finding_row};
use crate::values::monospace;

/// The inputs from which the last accepted TOTP or HOTP code was computed.
#[derive(Clone)]
pub struct Explanation {
    pub key: OathKey,
    pub moving_factor: MovingFactor,
    /// The time step or counter of the last accepted code. The page may show that code, because it cannot be reused.
    pub last_used: u64,
}

/// The input that changes from one code to the next: a clock for TOTP, or a counter for HOTP (RFC 4226 §5.1). Each
/// variant also says how far the device may drift from the server.
#[derive(Clone, Copy)]
pub enum MovingFactor {
    /// TOTP: the code changes every `period` seconds. The server tolerates a clock drift of `skew` periods.
    Clock {
        period: u64,
        skew: u8,
    },
    Counter {
        look_ahead: u64,
    },
}

impl Explanation {
    /// Returns a one-sentence summary of how TOTP or HOTP works, to accompany the diagram.
    pub fn lesson(&self) -> String {
        match self.moving_factor {
            MovingFactor::Clock { .. } => t!("totp-lesson"),
            MovingFactor::Counter { .. } => t!("hotp-lesson"),
        }
    }

    /// Renders the diagram that compares how the device and the server computed the accepted code.
    pub fn diagram(&self, accepted_at: Timestamp, footer: Option<AnyView>) -> AnyView {
        let key = Row {
            device: Cell::Secret { name: t!("diagram-secret"), remark: None },
            transfer: Some(Transfer {
                direction: Direction::ToDevice,
                is_once: true,
                name: t!("diagram-key"),
                remark: Some(t!("diagram-key", "text")),
            }),
            server: Cell::Secret { name: t!("diagram-secret", "server"), remark: None },
        };

        let (device, heading, moving_factor) = match self.moving_factor {
            MovingFactor::Clock { period, .. } => {
                (Device::Phone, t!("diagram-phone"), clocks(self.last_used, period, accepted_at))
            }
            MovingFactor::Counter { .. } => (Device::Token, t!("diagram-token"), counters(self.last_used)),
        };

        let code = self.key.code(self.last_used).expose().clone();
        let answer = Row {
            device: Cell::Answer(view! { <Digits code=code.as_str() /> }.into_any()),
            transfer: Some(Transfer {
                direction: Direction::ToServer,
                is_once: false,
                name: t!("diagram-code"),
                remark: Some(t!("diagram-code", "typed")),
            }),
            server: Cell::Accepted { code: Some(code), verdict: t!("diagram-match") },
        };

        let rows = vec![key, moving_factor, answer];
        view! { <Diagram device heading rows footer /> }.into_any()
    }

    /// Renders a collapsible section that computes the code step by step (RFC 4226 §5.3).
    pub fn findings(&self) -> AnyView {
        let Self { key, moving_factor, last_used } = self;
        let Derivation { hmac, offset, number, code } = key.derive(*last_used);
        let (input, source) = match *moving_factor {
            MovingFactor::Clock { period, .. } => {
                (t!("explain-time-step"), t!("explain-time-step", "text", period = period))
            }
            MovingFactor::Counter { .. } => (t!("explain-counter"), t!("explain-counter", "text")),
        };

        let truncation = t!("explain-truncation", "text", offset = offset);
        let rows = vec![
            finding_row(input, monospace(last_used.to_string()), Remark(source)),
            finding_row(
                format!("HMAC-{}", key.algorithm.name()),
                marked_hmac(&hmac, offset),
                Remark(t!("explain-hmac")),
            ),
            finding_row(t!("explain-truncation"), monospace(number.to_string()), Remark(truncation)),
            finding_row(t!("explain-code"), monospace(code), Passed(t!("explain-code", "text", digits = key.digits))),
        ];
        view! { <FindingsCard title=t!("explain-heading") rows /> }.into_any()
    }
}

/// Returns the diagram row that compares the phone's clock with the server's. The phone's exact time is unknown, so it
/// is estimated from the TOTP time `step` of the accepted code.
fn clocks(step: u64, period: u64, server: Timestamp) -> Row {
    let into_step = server.unix_secs() % period;
    let phone = Timestamp::from_secs((step * period + into_step).cast_signed());
    let clock = |name, at| Cell::Value { icon: IconName::Clock, name, value: monospace(time::time_with_seconds(at)) };

    Row {
        device: clock(t!("diagram-clock"), phone),
        transfer: None,
        server: clock(t!("diagram-clock", "server"), server),
    }
}

fn counters(counter: u64) -> Row {
    // Pass the counter as a string, because Fluent formats numbers as `f64` and would round values above 2^53.
    let counter = counter.to_string();
    let cell = |name, remark: String| Cell::Value { icon: IconName::Chart, name, value: remark.into_any() };

    Row {
        device: cell(t!("diagram-counter", counter = &counter), t!("diagram-counter", "text")),
        transfer: None,
        server: cell(t!("diagram-server-counter", counter = &counter), t!("diagram-server-counter", "text")),
    }
}

/// Renders the HMAC in hexadecimal, to illustrate dynamic truncation (RFC 4226 §5.3). Highlights the last digit, which
/// is the `offset`, and the four bytes at that offset, which become the code.
fn marked_hmac(hmac: &[u8], offset: usize) -> AnyView {
    let mut before = HEXLOWER.encode(hmac);
    let last_digit = before.split_off(before.len() - 1);
    let after = before.split_off(2 * (offset + 4));
    let selected = before.split_off(2 * offset);
    view! { <code class="hmac" dir="ltr">{before}<mark>{selected}</mark>{after}<b>{last_digit}</b></code> }.into_any()
}
