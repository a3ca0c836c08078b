//! A QR code as inline SVG: dark on white with its quiet zone, in both themes.

use leptos::prelude::*;

use postern_core::factor::otpauth::{Drawing, draw};

/// The minimum width of a module in pixels, so that cameras can read it.
const MODULE: usize = 3;
/// The width of both borders together, in pixels.
const BORDERS: usize = 2;
/// The minimum width of a QR code, in pixels.
const SMALLEST: usize = 240;

/// Draws `text`. Renders nothing if the text is too long for a QR code, which no `otpauth:` URI is.
#[component]
pub fn QrCode(#[prop(into)] text: String, #[prop(into)] label: String) -> impl IntoView {
    let Drawing { path, side } = draw(&text)?;
    let width = (side * MODULE + BORDERS).max(SMALLEST).to_string();
    Some(view! {
        <svg
            class="qr"
            role="img"
            aria-label=label
            viewBox=format!("0 0 {side} {side}")
            width=width.clone()
            height=width
            shape-rendering="crispEdges"
        >
            <rect width=side.to_string() height=side.to_string() fill="#ffffff" />
            <path d=path fill="#000000" />
        </svg>
    })
}
