//! Passwords, stored as Argon2id hashes (RFC 9106) in PHC string format: `$argon2id$v=19$m=19456,t=2,p=1$salt$hash`.

use std::fmt;

use argon2::password_hash::phc;
use argon2::{Algorithm, Argon2, Params, PasswordHasher as _, Version};
use postern_crypto::argon2id;
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

use crate::model::Argon2Params;

/// The maximum accepted Argon2 memory cost. Each verification allocates this much, so more could exhaust memory.
const MAX_MEMORY_KIB: u32 = 1024 * 1024;

/// The hash of a password. `Debug` does not print it.
#[derive(Clone)]
pub struct PasswordHash(phc::PasswordHash);

/// Error returned when the input is not an acceptable password hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PasswordHashError {
    /// The input is not a complete Argon2id v19 hash in PHC string format.
    #[error("expected an Argon2id hash in PHC format")]
    NotArgon2id,
    /// The hash uses less memory or fewer passes than [`Argon2Params::CURRENT`].
    #[error("parameters are weaker than m=19456,t=2")]
    Weak,
    /// The hash's memory cost exceeds 1 GiB.
    #[error("requires more than 1 GiB of memory per attempt")]
    TooMuchMemory,
}

/// Error returned when a password cannot be hashed: it is too long, or there is not enough memory.
#[derive(Debug, thiserror::Error)]
#[error("the password cannot be hashed: {0}")]
pub struct HashingError(argon2::password_hash::Error);

impl PasswordHash {
    /// Parses a hash in PHC string format.
    ///
    /// # Errors
    /// Fails if the text is not an Argon2id hash with acceptable parameters.
    pub fn parse(text: &str) -> Result<Self, PasswordHashError> {
        let error = |_| PasswordHashError::NotArgon2id;
        let hash = phc::PasswordHash::new(text).map_err(error)?;
        let is_complete = hash.salt.is_some() && hash.hash.is_some() && hash.version == Some(Version::V0x13.into());
        if hash.algorithm != Algorithm::Argon2id.ident() || !is_complete {
            return Err(PasswordHashError::NotArgon2id);
        }

        let params = Params::try_from(&hash).map_err(|_| PasswordHashError::NotArgon2id)?;
        let min_cost = Argon2Params::CURRENT;
        if params.m_cost() < min_cost.memory_kib || params.t_cost() < min_cost.passes {
            return Err(PasswordHashError::Weak);
        }
        if params.m_cost() > MAX_MEMORY_KIB {
            return Err(PasswordHashError::TooMuchMemory);
        }

        Ok(Self(hash))
    }

    /// Returns whether this is the hash of `password`. Takes as long as creating a hash, so run it in a
    /// [`BlockingPool`](crate::port::BlockingPool).
    pub fn matches(&self, password: &[u8]) -> bool {
        let (Some(salt), Some(expected), Ok(params)) = (&self.0.salt, &self.0.hash, Params::try_from(&self.0)) else {
            return false;
        };
        let mut computed = Zeroizing::new(vec![0; expected.len()]);
        argon2id(None, params, password, salt, &mut computed).is_ok()
            && computed.as_slice().ct_eq(expected.as_ref()).into()
    }

    /// Hashes a password at the current cost and returns the PHC string.
    ///
    /// # Errors
    /// Fails if Argon2 rejects the password or the salt.
    pub fn generate(password: &[u8], salt: [u8; 16]) -> Result<String, HashingError> {
        let Argon2Params { memory_kib, passes, lanes } = Argon2Params::CURRENT;
        let params = Params::new(memory_kib, passes, lanes, None).map_err(|error| HashingError(error.into()))?;
        let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
        let hash: phc::PasswordHash = argon2.hash_password_with_salt(password, &salt).map_err(HashingError)?;
        Ok(hash.to_string())
    }
}

impl fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[secret]")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The hash of "correct horse" with the salt "saltsaltsaltsalt", made by Python's argon2-cffi.
    const PYTHON_HASH: &str =
        "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$AdweBLwcflnNX2HVW8i1Mtu7frrn4Ki7h/rYSGuU7Is";

    #[test]
    fn hash_matches_its_own_password_only() {
        let computed = PasswordHash::generate(b"correct horse", [7; 16]).expect("a hash");
        assert!(computed.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{computed}");
        let hash = PasswordHash::parse(&computed).expect("a hash");
        assert!(hash.matches(b"correct horse"));
        assert!(!hash.matches(b"correct horse ") && !hash.matches(b""));
        assert_eq!(format!("{hash:?}"), "[secret]");
    }

    #[test]
    fn hash_from_argon2_cffi_is_accepted() {
        let hash = PasswordHash::parse(PYTHON_HASH).expect("a hash");
        assert!(hash.matches(b"correct horse") && !hash.matches(b"battery staple"));
    }

    #[test]
    fn wrong_algorithm_or_cost_is_rejected_with_the_reason() {
        use PasswordHashError::{NotArgon2id, TooMuchMemory, Weak};
        let rest = "c2FsdHNhbHRzYWx0c2FsdA$c2FsdHNhbHRzYWx0c2FsdHNhbHRzYWx0c2FsdHNhbHQ";

        for (hash, expected) in [
            (format!("$argon2i$v=19$m=19456,t=2,p=1${rest}"), NotArgon2id),
            (format!("$argon2id$v=16$m=19456,t=2,p=1${rest}"), NotArgon2id),
            (format!("$argon2id$m=19456,t=2,p=1${rest}"), NotArgon2id),
            ("$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA".to_owned(), NotArgon2id),
            ("$2y$12$abcdefghijklmnopqrstuuMsyUlAJJrmxzLOlK9RxWFNqPF3oyFXW".to_owned(), NotArgon2id),
            ("correct horse".to_owned(), NotArgon2id),
            (format!("$argon2id$v=19$m=19455,t=2,p=1${rest}"), Weak),
            (format!("$argon2id$v=19$m=47104,t=1,p=1${rest}"), Weak),
            (format!("$argon2id$v=19$m=1048577,t=2,p=1${rest}"), TooMuchMemory),
        ] {
            assert_eq!(PasswordHash::parse(&hash).expect_err(&hash), expected, "{hash}");
        }
    }
}
