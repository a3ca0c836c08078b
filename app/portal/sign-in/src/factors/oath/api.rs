//! Types and functions shared by the routes that verify one-time codes.

use postern_core::engine::{Result, UseCaseError};
use postern_core::factor::otpauth::Provisioning;
use postern_core::model::{Code, Refusal};
use postern_identity::Passed;
use postern_web::api::prelude::*;

/// A one-time code.
#[derive(Deserialize, ToSchema)]
pub(crate) struct Otp {
    /// The code: 6 or 8 digits, in any writing system. White space, dashes and invisible characters (Unicode category
    /// Cf) are ignored.
    #[schema(max_length = 64, pattern = r"^[\s-]*([0-9][\s-]*){6}(([0-9][\s-]*){2})?$", example = "482 913")]
    otp: String,
}

impl Otp {
    /// Parses the submitted one-time code.
    ///
    /// # Errors
    /// Fails with [`Refusal::NotACode`] if `otp` does not have the form of a code.
    pub fn code(&self) -> Result<Code, Refusal> {
        self.otp.parse()
    }
}

/// A pending enrolment: the secret as an `otpauth:` URI, in base32 and as a QR code.
#[derive(Serialize, ToSchema)]
#[schema(as = Enrolment)]
pub(crate) struct EnrolmentResponse {
    /// The `otpauth:` provisioning URI for authenticator apps.
    #[schema(
        format = "uri",
        example = "otpauth://totp/Postern:ada%40example.org?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=Postern"
    )]
    uri: String,
    /// The shared secret in unpadded base32 (RFC 4648 §6).
    #[schema(pattern = "^[A-Z2-7]+$", example = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")]
    secret: String,
    /// The provisioning URI as an SVG QR code.
    #[schema(example = "<svg xmlns=\"http://www.w3.org/2000/svg\">…</svg>")]
    qr_svg: String,
    /// Always `false`. The enrolment is not complete until you have verified a code that was generated from the secret.
    #[schema(example = false)]
    confirmed: bool,
}

/// The hash function of the HMAC (RFC 6238, 1.2).
#[derive(ToSchema)]
pub enum Algorithm {
    /// HMAC-SHA-1, the default. Some authenticator apps support no other algorithm.
    SHA1,
    /// HMAC-SHA-256, which RFC 6238 allows as an alternative.
    SHA256,
    /// HMAC-SHA-512, which RFC 6238 allows as an alternative.
    SHA512,
}

/// The result of a verification.
#[derive(Serialize, ToSchema)]
#[schema(as = OtpStatus)]
pub(crate) struct Status {
    /// Whether the code was correct and was not used before.
    #[schema(example = true)]
    pub status: bool,
}

impl From<&Provisioning> for EnrolmentResponse {
    fn from(provisioning: &Provisioning) -> Self {
        Self {
            uri: provisioning.uri.expose().clone(),
            secret: provisioning.key.expose().clone(),
            qr_svg: provisioning.qr_svg().expose().clone(),
            confirmed: false,
        }
    }
}

/// Converts the result of a verification to a boolean: `false` for a wrong or replayed code.
///
/// # Errors
///
/// Passes on any other error in `verified`.
pub(crate) fn is_correct(verified: Result<Passed>) -> Result<bool> {
    match verified {
        Ok(_) => Ok(true),
        Err(UseCaseError::Refused(Refusal::Wrong { .. } | Refusal::Replayed { .. })) => Ok(false),
        Err(error) => Err(error),
    }
}
