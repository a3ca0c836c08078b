//! Authenticator app provisioning: the `otpauth:` URI, its QR code and the base32 secret. The URI follows Google
//! Authenticator's "Key Uri Format".

use std::fmt::Write;

use data_encoding::BASE32_NOPAD;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use qrcode::{Color, EcLevel, QrCode};

use super::oath::OathKey;
use super::{hotp, totp};
use crate::model::typed_text::display_name;
use crate::model::{Refusal, Secret};

/// What a user needs to add a secret to an authenticator app.
#[derive(Debug)]
pub struct Provisioning {
    /// `otpauth://totp/Issuer:account?…` or `otpauth://hotp/…`.
    pub uri: Secret<String>,
    /// The key in base32: upper case, no padding.
    pub key: Secret<String>,
}

/// Pixels per module in the PNG.
const SCALE: usize = 6;

impl Provisioning {
    /// Builds the TOTP provisioning data. `issuer` is the site name shown in the authenticator app.
    pub fn for_totp(state: &totp::State, issuer: &str) -> Self {
        Self::build(&state.key, "totp", (issuer, &state.account), ("period", state.period))
    }

    /// Builds the HOTP provisioning data, including the mandatory `counter` parameter.
    pub fn for_hotp(state: &hotp::State, issuer: &str) -> Self {
        Self::build(&state.key, "hotp", (issuer, &state.account), ("counter", state.counter))
    }

    /// Renders the URI as an SVG QR code, including the quiet zone. The result is not cached.
    pub fn qr_svg(&self) -> Secret<String> {
        qr_svg(&self.uri)
    }

    /// Renders the URI as a PNG QR code, for API clients that cannot display SVG. The result is empty if the URI
    /// exceeds the QR code capacity, which generated URIs never do.
    pub fn qr_png(&self) -> Secret<Vec<u8>> {
        Secret::new(qr_png(self.uri.expose()).unwrap_or_default())
    }

    /// `moving_factor` is the name and the value of the parameter for the moving factor, `period` or `counter`.
    fn build(oath_key: &OathKey, kind: &str, (issuer, account): (&str, &str), moving_factor: (&str, u64)) -> Self {
        let (parameter, value) = moving_factor;
        let key = Secret::new(BASE32_NOPAD.encode(oath_key.secret.expose()));
        let issuer = label_part(issuer);
        let account = label_part(account);
        let uri = Secret::new(format!(
            "otpauth://{kind}/{issuer}:{account}?secret={}&issuer={issuer}&algorithm={}&digits={}&{parameter}={value}",
            key.expose(),
            oath_key.algorithm.name(),
            oath_key.digits,
        ));
        Self { uri, key }
    }
}

/// The maximum length of an issuer or an account, in characters.
const MAX_NAME_CHARS: usize = 128;

/// Normalises an issuer or account name for the URI label. Returns `None` if the name is invalid.
///
/// Colons are rejected because they separate issuer and account in the label ("Key Uri Format").
pub fn label_name(text: &str) -> Option<String> {
    display_name(text, MAX_NAME_CHARS).ok().filter(|name| !name.contains(':'))
}

/// Like [`label_name`], for a request field.
///
/// # Errors
/// [`Refusal::BadSetting`] for `field` if the text cannot be used.
pub fn checked_label_name(field: &str, text: &str) -> Result<String, Refusal> {
    label_name(text).ok_or_else(|| Refusal::BadSetting(field.to_owned()))
}

/// Percent-encodes everything except `@` and the unreserved characters of RFC 3986, so that a space becomes `%20`.
/// Removes colons, because some apps split the label even at an encoded one.
fn label_part(text: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'@');
    utf8_percent_encode(&text.replace(':', ""), ENCODED).to_string()
}

/// Returns a QR code as an SVG element, black on white regardless of the page's colours.
fn qr_svg(uri: &Secret<String>) -> Secret<String> {
    // Cannot fail in practice: URIs are about 250 bytes long, and a level M QR code holds 2,331.
    let Some(QrPath { path, side }) = render_qr_path(uri.expose()) else { return Secret::new(String::new()) };
    Secret::new(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {side} {side}\" width=\"240\" height=\"240\" \
         shape-rendering=\"crispEdges\"><rect width=\"{side}\" height=\"{side}\" fill=\"#ffffff\"/>\
         <path d=\"{path}\" fill=\"#000000\"/></svg>"
    ))
}

/// Returns a QR code as a PNG with one bit per pixel, where 1 is white.
fn qr_png(text: &str) -> Option<Vec<u8>> {
    let code = QrCode::with_error_correction_level(text, EcLevel::M).ok()?;
    let width = code.width();
    let colors = code.to_colors();

    let side = (width + 2 * QUIET_ZONE) * SCALE;
    let row_bytes = side.div_ceil(8);
    let mut pixels = vec![0xff; row_bytes * side];
    let dark =
        (0..width).flat_map(|y| (0..width).map(move |x| (x, y))).filter(|(x, y)| colors[y * width + x] == Color::Dark);
    for (x, y) in dark {
        for pixel_y in (y + QUIET_ZONE) * SCALE..(y + QUIET_ZONE + 1) * SCALE {
            for pixel_x in (x + QUIET_ZONE) * SCALE..(x + QUIET_ZONE + 1) * SCALE {
                pixels[pixel_y * row_bytes + pixel_x / 8] &= !(0x80 >> (pixel_x % 8));
            }
        }
    }

    let mut file = Vec::new();
    let side = u32::try_from(side).ok()?;
    let mut encoder = png::Encoder::new(&mut file, side, side);
    encoder.set_color(png::ColorType::Grayscale);
    encoder.set_depth(png::BitDepth::One);
    let mut writer = encoder.write_header().ok()?;
    writer.write_image_data(&pixels).ok()?;
    writer.finish().ok()?;
    Some(file)
}

/// The width of the quiet zone in modules (ISO/IEC 18004, 9.1).
const QUIET_ZONE: usize = 4;

/// The dark modules of a QR code.
pub struct QrPath {
    /// An SVG path with one subpath for each horizontal run of modules.
    pub path: String,
    /// The side length in modules, including the quiet zone.
    pub side: usize,
}

/// Texts with more bytes than this get error correction level L, so that their modules are not too small to scan.
const MAX_LEVEL_M_BYTES: usize = 300;

/// Renders `text` as a QR code with error correction level M (L for long input). Returns `None` if it does not fit.
pub fn render_qr_path(text: &str) -> Option<QrPath> {
    let level = if text.len() > MAX_LEVEL_M_BYTES { EcLevel::L } else { EcLevel::M };
    let code = QrCode::with_error_correction_level(text, level).ok()?;
    let width = code.width();
    let mut path = String::new();
    for (y, row) in code.to_colors().chunks(width).enumerate() {
        let mut x = 0;
        for run in row.chunk_by(|a, b| a == b) {
            if run[0] == Color::Dark {
                write!(path, "M{} {}h{n}v1h-{n}z", x + QUIET_ZONE, y + QUIET_ZONE, n = run.len()).ok()?;
            }
            x += run.len();
        }
    }
    Some(QrPath { path, side: width + 2 * QUIET_ZONE })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::factor::totp::{Algorithm, Setting, State};

    fn provisioning(issuer: &str, account: &str) -> Provisioning {
        let setting = Setting { algorithm: Algorithm::SHA256, digits: 8, period: 60 };
        let state = State::new(setting, Secret::new(vec![0xff; 32]), account.to_owned());
        Provisioning::for_totp(&state, issuer)
    }

    #[test]
    fn uri_has_label_issuer_key_and_every_setting() {
        let result = provisioning("Postern", "ada@example.org");
        let key = format!("{}Q", "7".repeat(51));
        assert_eq!(result.key.expose(), &key);
        assert_eq!(
            result.uri.expose(),
            &format!(
                "otpauth://totp/Postern:ada@example.org?secret={key}&issuer=Postern&algorithm=SHA256&digits=8&period=60"
            ),
        );
    }

    #[test]
    fn hotp_uri_always_has_the_counter() {
        for (initial_count, tail) in [(0, "&digits=6&counter=0"), (1 << 53, "&digits=6&counter=9007199254740992")] {
            let setting = hotp::Setting { initial_count, ..hotp::Setting::default() };
            let state = hotp::State::new(setting, Secret::new(vec![0xff; 20]), "ada".to_owned());
            let result = Provisioning::for_hotp(&state, "Postern");
            let uri = result.uri.expose();
            assert!(uri.starts_with("otpauth://hotp/Postern:ada?secret=") && uri.ends_with(tail), "{uri}");
        }
    }

    #[test]
    fn issuer_and_account_are_escaped_in_uri() {
        let result = provisioning("Big: Wall & Co", "a b&secret=AAAA?#/+é");
        let (label, query) = result.uri.expose().split_once('?').expect("a query");
        assert_eq!(label, "otpauth://totp/Big%20Wall%20%26%20Co:a%20b%26secret%3DAAAA%3F%23%2F%2B%C3%A9");
        assert_eq!(query.matches("secret=").count(), 1);
        assert!(query.contains("issuer=Big%20Wall%20%26%20Co&"), "{query}");
        assert!(!result.uri.expose().contains('+'));
    }

    #[test]
    fn label_with_colon_or_bidi_override_is_rejected() {
        assert_eq!(label_name(" Shop\u{200b} & Co ").as_deref(), Some("Shop & Co"));
        for bad in ["", " ", "a:b", "a\nb", "a\u{202e}b", &"a".repeat(129)] {
            assert_eq!(label_name(bad), None, "{bad:?}");
        }
    }

    #[test]
    fn qr_code_is_one_svg_element_without_style_and_script() {
        let result = provisioning("Postern", "ada@example.org");
        let svg = result.qr_svg();
        let svg = svg.expose();
        assert!(svg.starts_with("<svg") && svg.trim_end().ends_with("</svg>"));
        assert!(!svg.contains("style=") && !svg.contains("<script"));
    }

    #[test]
    fn qr_path_includes_quiet_zone() {
        let QrPath { path, side } = render_qr_path("A").expect("a short text");
        assert_eq!(side, 21 + 2 * QUIET_ZONE);
        assert!(path.starts_with("M4 4h7v1h-7z"), "the first finder pattern begins inside the zone: {path}");
    }
}
