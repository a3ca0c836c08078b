//! Bytewise Shamir's secret sharing over GF(256), with the reducing polynomial x^8 + x^4 + x^3 + x^2 + 1 (0x11d, as in
//! QR codes; not AES's 0x11b). Each secret byte is `f(0)` for a random polynomial `f`; a share holds `f(index)`.

use blahaj::Sharks;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Secret;
use zeroize::Zeroizing;

use super::payload::{commitment, from_payload, to_payload};
use super::share::{Group, Share};

/// The reason why shares cannot be combined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CombineError {
    #[error("too few shares, or of different groups")]
    TooFew,
    #[error("these shares do not recover the original secret: one of them is forged")]
    Forged,
}

/// Splits a secret into `size` shares (2 to 255), any `threshold` of which can reconstruct it.
pub fn split(
    secret: &SharedSecret,
    (threshold, size): (u8, u8),
    purpose: &str,
    id: [u8; 16],
    salt: &[u8; 16],
) -> Vec<Share> {
    let payload = to_payload(secret, salt);
    let group = Group { id, threshold, size, commitment: commitment(&payload), purpose: purpose.to_owned() };
    let parts = Sharks(threshold).dealer(&payload).take(size.into());
    parts
        .map(|part| {
            let mut bytes = Vec::<u8>::from(&part);
            let index = bytes.remove(0);
            Share { group: group.clone(), index, bytes: Secret::new(bytes) }
        })
        .collect()
}

/// Reconstructs the secret from shares, and checks the result against the secret's hash in `group.commitment`.
pub fn combine(group: &Group, shares: &[Share]) -> Result<SharedSecret, CombineError> {
    let threshold = usize::from(group.threshold);
    let matching: Vec<&Share> = shares.iter().filter(|share| share.group == *group).collect();
    if matching.len() < threshold {
        return Err(CombineError::TooFew);
    }

    let length = matching[0].bytes.expose().len();
    let mut parts = Vec::with_capacity(threshold);
    for share in matching.iter().take(threshold) {
        if share.bytes.expose().len() != length {
            return Err(CombineError::Forged);
        }
        let bytes = Zeroizing::new([&[share.index][..], share.bytes.expose()].concat());
        parts.push(blahaj::Share::try_from(bytes.as_slice()).map_err(|_| CombineError::Forged)?);
    }

    let payload = Sharks(group.threshold).recover(&parts).map_err(|_| CombineError::TooFew)?;
    let payload = Zeroizing::new(payload);

    if commitment(&payload) != group.commitment {
        return Err(CombineError::Forged);
    }
    from_payload(&payload).ok_or(CombineError::Forged)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use postern_core::model::Timestamp;

    const NOW: Timestamp = Timestamp::from_secs(1_234_567_890);

    fn secret() -> SharedSecret {
        "otpauth://totp/A?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&algorithm=SHA512&digits=8&period=60"
            .parse()
            .expect("valid secret")
    }

    fn make_shares(threshold: u8, size: u8) -> Vec<Share> {
        split(&secret(), (threshold, size), "", [5; 16], &[6; 16])
    }

    #[test]
    fn three_of_five_split_requires_three_shares_to_recover() {
        let shares = make_shares(3, 5);
        let group = shares[0].group.clone();
        let expected = secret().code(NOW).0;

        for mask in 0_u8..32 {
            let subset: Vec<Share> = (0..5).filter(|i| mask & (1 << i) != 0).map(|i| shares[i].clone()).collect();
            let code = combine(&group, &subset).map(|secret| secret.code(NOW).0);

            if subset.len() >= 3 {
                assert_eq!(code, Ok(expected.clone()), "{mask:05b}");
            } else {
                assert_eq!(code, Err(CombineError::TooFew), "{mask:05b}");
            }
        }
    }

    #[test]
    fn secret_is_recovered_after_splitting_into_2_or_255_shares() {
        for (threshold, size) in [(2, 2), (255, 255), (2, 255)] {
            let shares = make_shares(threshold, size);

            assert_eq!(shares.len(), usize::from(size));
            assert_eq!(shares.last().map(|share| share.index), Some(size));
            combine(&shares[0].group, &shares).expect("valid secret");
        }
    }

    #[test]
    fn secret_is_not_recovered_with_an_altered_or_unrelated_share() {
        let shares = make_shares(3, 5);
        let group = shares[0].group.clone();

        for i in 0..shares[2].bytes.expose().len() {
            let mut forged = shares.clone();
            let mut bytes = forged[2].bytes.expose().clone();
            bytes[i] ^= 1;
            forged[2].bytes = Secret::new(bytes);

            assert_eq!(combine(&group, &forged[..3]).map(drop), Err(CombineError::Forged), "byte {i}");
        }

        let other = split(&secret(), (3, 5), "", [5; 16], &[7; 16]);
        let mixed = [shares[0].clone(), shares[1].clone(), other[2].clone()];
        assert_eq!(combine(&group, &mixed).map(drop), Err(CombineError::TooFew));
    }

    /// Reference GF(256) multiplication: shift and add, modulo 0x11d.
    fn product(mut a: u8, b: u8) -> u8 {
        let mut product = 0;
        for bit in 0..8 {
            if b & (1 << bit) != 0 {
                product ^= a;
            }
            a = if a & 0x80 == 0 { a << 1 } else { (a << 1) ^ 0x1d };
        }
        product
    }

    fn quotient(a: u8, b: u8) -> u8 {
        (0..=255).find(|quotient| product(*quotient, b) == a).expect("b is not 0")
    }

    /// Returns the value at 0 of the polynomial through these points (Lagrange).
    fn interpolate_at_zero(points: &[(u8, u8)]) -> u8 {
        points.iter().fold(0, |sum, (x, y)| {
            let others = points.iter().filter(|(other, _)| other != x);
            sum ^ others.fold(*y, |term, (other, _)| quotient(product(term, *other), x ^ other))
        })
    }

    #[test]
    fn reference_implementation_combines_our_shares() {
        assert_eq!((product(0x80, 2), product(0x53, 0xca)), (0x1d, 0x8f));

        let shares = make_shares(3, 5);
        let length = shares[0].bytes.expose().len();

        let byte = |i: usize| {
            let points: Vec<(u8, u8)> =
                [4, 0, 2].map(|share| (shares[share].index, shares[share].bytes.expose()[i])).into();
            interpolate_at_zero(&points)
        };
        let payload: Vec<u8> = (0..length).map(byte).collect();

        assert_eq!(payload, *to_payload(&secret(), &[6; 16]));
    }

    #[test]
    fn secret_is_recovered_from_shares_made_by_reference_implementation() {
        let payload = to_payload(&secret(), &[6; 16]);
        let group =
            Group { id: [5; 16], threshold: 3, size: 5, commitment: commitment(&payload), purpose: String::new() };
        let share = |index: u8| {
            let value = |(i, byte): (usize, &u8)| {
                let linear = i.to_le_bytes()[0].wrapping_mul(37);
                let square = 0xca ^ i.to_le_bytes()[0];
                byte ^ product(linear, index) ^ product(square, product(index, index))
            };
            let bytes = payload.iter().enumerate().map(value).collect();
            Share { group: group.clone(), index, bytes: Secret::new(bytes) }
        };

        let recovered = combine(&group, &[share(5), share(1), share(3)]).expect("secret is recovered");

        assert_eq!(recovered.code(NOW).0, secret().code(NOW).0);
    }

    /// The random polynomial coefficients must be allowed to be zero. Otherwise a share byte would never equal the
    /// secret byte, so a custodian could rule out that value.
    #[test]
    fn share_bytes_take_all_256_values_so_that_they_reveal_nothing_about_the_secret() {
        let key = vec![0x42; 32];
        let text = data_encoding::BASE32_NOPAD.encode(&key);
        let secret: SharedSecret = text.parse().expect("valid secret");

        let mut seen = BTreeSet::new();
        // Take one share from each of 400 splits, to get 12,800 independent random bytes. The chance that a byte value
        // is missing by accident is below 2^-63.
        for _ in 0..400 {
            let shares = split(&secret, (2, 3), "", [5; 16], &[6; 16]);
            seen.extend(shares[0].bytes.expose()[19..].iter().copied());
        }

        assert_eq!(seen.len(), 256, "every byte value occurs, the secret's included");
    }
}
