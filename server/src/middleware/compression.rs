//! Compresses pages that contain no secret, not even a submission token.
//!
//! Whoever can choose a part of a response and sees its compressed length can guess the rest of it, one character after
//! the other (BREACH). Pages contain a part of their URL, so all others are sent uncompressed.

use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

/// Returns the middleware that compresses responses with gzip, at the level that costs least.
pub fn without_secrets() -> CompressionLayer {
    CompressionLayer::new().quality(CompressionLevel::Fastest)
}
