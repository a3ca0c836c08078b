//! The operator's logo and accent colour, for pages and emails.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use derive_more::Display;
use roxmltree::{Document, ParsingOptions};
use sha2::{Digest as _, Sha256};

/// The minimum contrast of text (WCAG 2.2, success criterion 1.4.3).
const MIN_CONTRAST: f64 = 4.5;

/// The contrast that the accent colour must have with a dark card. It is set high enough that the colour still reaches
/// [`MIN_CONTRAST`] on the dark theme's tinted backgrounds.
const DARK_CONTRAST: f64 = 7.0;

// These two colours come from `style/tokens.css`: the darkest background of the light theme, and the card background of
// the dark theme.
const LIGHT_SAND: Color = Color([0xe9, 0xe4, 0xd9]);
const DARK_CARD: Color = Color([0x1b, 0x20, 0x1e]);
const BLACK: Color = Color([0; 3]);
const WHITE: Color = Color([0xff; 3]);

/// The maximum size of a logo, in bytes.
const MAX_LOGO_BYTES: usize = 256 << 10;

/// A logo that is at least this many times wider than it is high is assumed to spell out the organisation's name.
const WORDMARK_ASPECT_RATIO: f64 = 2.0;

/// The look of a portal. Each field that is `None` keeps Postern's default.
#[derive(Clone, Debug, Default)]
pub struct Branding {
    /// The logo that replaces Postern's logo.
    pub logo: Option<Logo>,
    /// Replaces `logo` on pages in the dark theme.
    pub logo_dark: Option<Logo>,
    /// Replaces the colour of links and primary buttons.
    pub accent: Option<Accent>,
}

impl Branding {
    /// Returns whether the logo spells the organisation's name, which is then not repeated beside it.
    pub fn has_wordmark(&self) -> bool {
        self.logo.as_ref().is_some_and(|logo| logo.is_wordmark)
    }
}

/// An image that replaces Postern's logo.
#[derive(Clone)]
pub struct Logo {
    /// The URL path, with a fingerprint of the content.
    pub path: String,
    /// The `Content-Type` with which the image is served.
    pub media_type: &'static str,
    /// The bytes of the file.
    pub content: Arc<[u8]>,
    is_wordmark: bool,
}

/// Error returned when a file cannot be used as a logo.
#[derive(Debug, thiserror::Error)]
#[error("expected a PNG, JPEG or SVG image of at most 256 KiB")]
pub struct InvalidLogo;

impl Logo {
    /// Recognises the format of an image by its content.
    ///
    /// # Errors
    /// Fails for other formats and for large files.
    pub fn new(content: &[u8]) -> Result<Self, InvalidLogo> {
        let (media_type, extension) = match content {
            _ if content.len() > MAX_LOGO_BYTES => return Err(InvalidLogo),
            [0x89, b'P', b'N', b'G', ..] => ("image/png", "png"),
            [0xff, 0xd8, 0xff, ..] => ("image/jpeg", "jpg"),
            _ if str::from_utf8(content).is_ok_and(|text| text.contains("<svg")) => ("image/svg+xml", "svg"),
            _ => return Err(InvalidLogo),
        };
        let aspect_ratio = raster_aspect_ratio(content).or_else(|| svg_aspect_ratio(content));

        Ok(Self {
            path: format!("/assets/logo.{}.{extension}", fingerprint(content)),
            media_type,
            content: content.into(),
            is_wordmark: aspect_ratio.is_some_and(|ratio| ratio >= WORDMARK_ASPECT_RATIO),
        })
    }
}

impl fmt::Debug for Logo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.path)
    }
}

fn raster_aspect_ratio(content: &[u8]) -> Option<f64> {
    let size = imagesize::blob_size(content).ok()?;
    let pixels = |length: usize| u32::try_from(length).ok().map(f64::from);
    Some(pixels(size.width)? / pixels(size.height)?)
}

/// Returns the aspect ratio of an SVG image. It comes from `width` and `height` if both are absolute lengths, and
/// otherwise from `viewBox` (SVG 2 §8.12).
fn svg_aspect_ratio(content: &[u8]) -> Option<f64> {
    // Allow a DTD, because drawing programs often include one.
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    let document = Document::parse_with_options(str::from_utf8(content).ok()?, options).ok()?;
    let root = document.root_element();

    let length = |name: &str| root.attribute(name)?.trim_end_matches(char::is_alphabetic).parse::<f64>().ok();
    if let (Some(width), Some(height)) = (length("width"), length("height")) {
        return Some(width / height);
    }

    let view_box = root.attribute("viewBox")?.split([' ', ',']);
    let numbers: Vec<f64> = view_box.filter_map(|number| number.parse().ok()).collect();
    let [_, _, width, height] = numbers[..] else { return None };
    Some(width / height)
}

/// An sRGB colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display)]
#[display("#{}", HEXLOWER.encode(_0))]
pub struct Color([u8; 3]);

impl Color {
    /// Returns the relative luminance as WCAG 2.2 defines it.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| match f64::from(channel) / 255.0 {
            value if value <= 0.040_45 => value / 12.92,
            value => ((value + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    fn contrast(self, other: Self) -> f64 {
        let a = self.luminance() + 0.05;
        let b = other.luminance() + 0.05;
        a.max(b) / a.min(b)
    }

    /// Mixes in `percent` of another colour.
    fn mix(self, other: Self, percent: u16) -> Self {
        let channel = |index: usize| u16::from(self.0[index]) * (100 - percent) + u16::from(other.0[index]) * percent;
        Self(std::array::from_fn(|index| u8::try_from(channel(index) / 100).unwrap_or(u8::MAX)))
    }

    /// Mixes this colour with `other`, using just enough of `other` to reach the given `contrast` against `background`.
    fn mix_until_readable(self, other: Self, background: Self, contrast: f64) -> Self {
        let mut shades = (0..100).map(|percent| self.mix(other, percent));
        shades.find(|shade| shade.contrast(background) >= contrast).unwrap_or(other)
    }
}

/// The colour of links and primary buttons, for the light and the dark theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Accent {
    /// The colour on a light background.
    pub light: Color,
    /// The colour on a dark background.
    pub dark: Color,
}

/// Error returned when parsing an [`Accent`] fails.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a colour such as #0e6656")]
pub struct InvalidAccent;

impl Accent {
    /// Postern's own colours.
    pub const DEFAULT: Self = Self { light: Color([0x0e, 0x66, 0x56]), dark: Color([0x63, 0xcb, 0xb6]) };

    /// Returns the URL path and the content of a stylesheet that overrides the colours in `style/tokens.css`.
    pub fn stylesheet(self) -> (String, String) {
        let rule = |color: Color, wash: Color| format!(":root{{--patina:{color};--patina-wash:{wash}}}");
        let light = rule(self.light, self.light.mix(WHITE, 94));
        let dark = rule(self.dark, self.dark.mix(DARK_CARD, 88));
        let css = format!("{light}@media (prefers-color-scheme:dark){{{dark}}}\n");
        (format!("/assets/accent.{}.css", fingerprint(css.as_bytes())), css)
    }
}

impl FromStr for Accent {
    type Err = InvalidAccent;

    /// Parses `#rrggbb`, and derives a readable shade of the same hue for each theme.
    fn from_str(text: &str) -> Result<Self, InvalidAccent> {
        let bytes = text.strip_prefix('#').and_then(|hex| HEXLOWER.decode(hex.to_ascii_lowercase().as_bytes()).ok());
        let color = Color(bytes.and_then(|bytes| bytes.try_into().ok()).ok_or(InvalidAccent)?);

        Ok(Self {
            light: color.mix_until_readable(BLACK, LIGHT_SAND, MIN_CONTRAST),
            dark: color.mix_until_readable(WHITE, DARK_CARD, DARK_CONTRAST),
        })
    }
}

fn fingerprint(content: &[u8]) -> String {
    HEXLOWER.encode(&Sha256::digest(content)[..6])
}

/// The background colour of an application's monogram, the icon that shows its first letter.
#[derive(Clone, Copy, Debug)]
pub enum MonogramFill {
    /// The portal's accent colour.
    Accent,
    /// Almost black in the light theme.
    Ink,
    /// Pale green in the light theme.
    Wash,
    /// Beige in the light theme.
    Sand,
}

impl MonogramFill {
    /// Derives the fill from the name, so that it is the same on every page and in emails.
    pub fn of(name: &str) -> Self {
        let fills = [Self::Accent, Self::Ink, Self::Wash, Self::Sand];
        fills[name.bytes().map(usize::from).sum::<usize>() % fills.len()]
    }
}

/// Returns the first letter or digit of a name, in upper case.
pub fn first_letter(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_uppercase).take(1).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the light and the dark value of a colour variable in `style/tokens.css`. Emails use the same colours.
    fn token(name: &str) -> [Color; 2] {
        let prefix = format!("--{name}: #");
        let values = include_str!("../../../../style/tokens.css").split(&prefix).skip(1);
        let channels = values.map(|value| HEXLOWER.decode(&value.as_bytes()[..6]).expect("hex digits"));
        let colors: Vec<Color> = channels.map(|bytes| Color(bytes.try_into().expect("three channels"))).collect();
        colors.try_into().expect("two themes")
    }

    #[test]
    fn any_accent_is_readable_on_every_background_of_both_themes() {
        let backgrounds = ["stone", "slab", "sand", "green-wash", "amber-wash", "rust-wash", "on-patina"].map(token);

        for rgb in (0..0xff_ffff).step_by(9_973).chain([0x00_78d4, 0x63_5bff, 0xe3_0613, 0xff_ff00, 0xff_ffff]) {
            let text = format!("#{rgb:06x}");
            let Accent { light, dark } = text.parse().expect("a colour");
            let washes = [light.mix(WHITE, 94), dark.mix(DARK_CARD, 88)];

            for [in_light, in_dark] in backgrounds.into_iter().chain([washes]) {
                assert!(light.contrast(in_light) >= MIN_CONTRAST, "{text} on {in_light}");
                assert!(dark.contrast(in_dark) >= MIN_CONTRAST, "{text} on {in_dark}");
            }
        }
    }

    #[test]
    fn accent_is_unchanged_in_a_theme_where_it_is_readable() {
        assert_eq!("#1D4F91".parse::<Accent>().expect("a colour").light.to_string(), "#1d4f91");
        assert_eq!("#ffcc00".parse::<Accent>().expect("a colour").dark.to_string(), "#ffcc00");
    }

    #[test]
    fn malformed_accent_is_rejected() {
        for text in ["", "red", "#fff", "0e6656", "#0e6656;}"] {
            assert_eq!(text.parse::<Accent>(), Err(InvalidAccent), "{text}");
        }
    }

    #[test]
    fn only_a_wide_logo_is_a_wordmark() {
        let cases: [(&[u8], bool); 7] = [
            (b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\0\x40\0\0\0\x20", true),
            (b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\0\x3f\0\0\0\x20", false),
            (br#"<svg width="52.5mm" height="10mm"/>"#, true),
            (br#"<!DOCTYPE svg><svg width="100%" height="100%" viewBox="0, 0, 200, 40"/>"#, true),
            (br#"<svg width="40" height="40" viewBox="0 0 200 40"/>"#, false),
            (br#"<svg viewBox="0 0 48 40"/>"#, false),
            (b"<svg/>", false),
        ];

        for (content, expected) in cases {
            assert_eq!(Logo::new(content).expect("a logo").is_wordmark, expected, "{}", content.escape_ascii());
        }
    }

    #[test]
    fn logo_format_is_recognised_by_content() {
        assert_eq!(Logo::new(b"\x89PNG\r\n").expect("a logo").media_type, "image/png");
        assert!(Logo::new(b"<html>").is_err() && Logo::new(&b"<svg>".repeat(MAX_LOGO_BYTES)).is_err());
    }
}
