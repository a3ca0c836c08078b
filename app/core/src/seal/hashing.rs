//! Argon2id (RFC 9106) hashing of passwords and recovery codes. It
//! takes tens of milliseconds, so run it in a [`BlockingPool`](crate::port::BlockingPool).

use std::cell::RefCell;

use argon2::{Algorithm, Argon2, Block, Params, Version};
use zeroize::Zeroize as _;

use crate::model::{Argon2Params, Secret};

/// Error returned when the cost stored with a secret is invalid, or there is not enough memory for it.
#[derive(Debug, thiserror::Error)]
#[error("Argon2id hashing failed: {0}")]
pub struct Argon2Error(argon2::Error);

/// Returns the 32-byte Argon2id hash of a secret.
///
/// # Errors
/// Fails if Argon2 rejects the parameters.
pub fn hash_secret(secret: &[u8], salt: &[u8], cost: Argon2Params) -> Result<Secret<[u8; 32]>, Argon2Error> {
    let params = Params::new(cost.memory_kib, cost.passes, cost.lanes, Some(32)).map_err(Argon2Error)?;
    let mut out = zeroize::Zeroizing::new([0; 32]);
    hash_into(None, params, secret, salt, &mut *out)?;
    Ok(Secret::new(*out))
}

/// Fills `out` with the Argon2id tag, using this thread's memory. `key` is the optional secret value of RFC 9106.
pub(super) fn hash_into(
    key: Option<&[u8]>,
    params: Params,
    secret: &[u8],
    salt: &[u8],
    out: &mut [u8],
) -> Result<(), Argon2Error> {
    let blocks = params.block_count();
    let argon2 = match key {
        Some(key) => Argon2::new_with_secret(key, Algorithm::Argon2id, Version::V0x13, params).map_err(Argon2Error)?,
        None => Argon2::new(Algorithm::Argon2id, Version::V0x13, params),
    };
    MEMORY.with_borrow_mut(|memory| {
        let mut guard = memory.acquire(blocks)?;
        argon2.hash_password_into_with_memory(secret, salt, out, guard.blocks()).map_err(Argon2Error)
    })
}

thread_local! {
    /// Memory that this thread reuses for each call. Allocators keep freed blocks of this size for every thread that
    /// ever used one, so freeing them would make the process grow.
    static MEMORY: RefCell<Memory> = const { RefCell::new(Memory(Vec::new())) };
}

/// The per-thread buffer cache limit in 1 KiB blocks (32 MiB). Larger buffers are allocated per call, because
/// allocators return them to the OS.
const MAX_CACHED_BLOCKS: usize = 32 * 1024;

/// Argon2 working memory, zeroed when idle.
struct Memory(Vec<Block>);

impl Memory {
    /// Borrows `count` blocks, which are wiped when the guard is dropped.
    fn acquire(&mut self, count: usize) -> Result<MemoryGuard<'_>, Argon2Error> {
        let missing = count.saturating_sub(self.0.len());
        self.0.try_reserve_exact(missing).map_err(|_| Argon2Error(argon2::Error::OutOfMemory))?;
        self.0.resize_with(self.0.len() + missing, Block::default);
        Ok(MemoryGuard { memory: self, count })
    }
}

struct MemoryGuard<'m> {
    memory: &'m mut Memory,
    count: usize,
}

impl MemoryGuard<'_> {
    fn blocks(&mut self) -> &mut [Block] {
        &mut self.memory.0[..self.count]
    }
}

impl Drop for MemoryGuard<'_> {
    fn drop(&mut self) {
        for block in self.blocks() {
            block.zeroize();
        }
        if self.memory.0.len() > MAX_CACHED_BLOCKS {
            self.memory.0 = Vec::new();
        }
    }
}

#[cfg(test)]
mod tests {
    use data_encoding::HEXLOWER;

    use super::*;

    /// Returns the address and the length of this thread's memory, and whether it is wiped.
    fn memory() -> (usize, usize, bool) {
        MEMORY.with_borrow(|Memory(blocks)| {
            let is_wiped = blocks.iter().all(|block| block.as_ref().iter().all(|word| *word == 0));
            (blocks.as_ptr().addr(), blocks.len(), is_wiped)
        })
    }

    #[test]
    fn thread_local_buffer_is_zeroed_and_reused() {
        let first = hash_secret(b"password", b"somesalt", Argon2Params::CURRENT).expect("a tag");
        let before = memory();
        assert_eq!((before.1, before.2), (19_456, true));
        let small = Argon2Params { memory_kib: 256, ..Argon2Params::CURRENT };
        hash_secret(b"another", b"somesalt", small).expect("a tag");
        assert_eq!(hash_secret(b"password", b"somesalt", Argon2Params::CURRENT).expect("a tag"), first);
        assert_eq!(memory(), before);
    }

    #[test]
    fn memory_above_the_cache_limit_is_freed() {
        let cost = Argon2Params { memory_kib: 33 * 1024, passes: 1, lanes: 1 };
        hash_secret(b"password", b"somesalt", cost).expect("a tag");
        assert_eq!(memory().1, 0);
    }

    /// RFC 9106 §5.3. The vector has a key and associated data, which Postern does not use.
    #[test]
    fn rfc_9106_test_vector_is_reproduced() {
        let params = argon2::ParamsBuilder::new()
            .m_cost(32)
            .t_cost(3)
            .p_cost(4)
            .output_len(32)
            .data(argon2::AssociatedData::new(&[4; 12]).expect("associated data"))
            .build()
            .expect("parameters");
        let mut tag = [0; 32];
        hash_into(Some(&[3; 8]), params, &[1; 32], &[2; 16], &mut tag).expect("a tag");
        assert_eq!(HEXLOWER.encode(&tag), "0d640df58d78766c08c037a34a8b53c9d01ef0452d75b65eb52520e96b01e659");
    }

    /// The test of the reference implementation (phc-winner-argon2, src/test.c) with t=2, m=8, p=1.
    #[test]
    fn hash_matches_reference_implementation() {
        let cost = Argon2Params { memory_kib: 256, passes: 2, lanes: 1 };
        let tag = hash_secret(b"password", b"somesalt", cost).expect("a tag");
        assert_eq!(HEXLOWER.encode(tag.expose()), "9dfeb910e80bad0311fee20f9c0e2b12c17987b4cac90c2ef54d5b3021c68bfe");
    }

    #[test]
    fn current_cost_meets_owasp_minimum_and_invalid_cost_fails() {
        let Argon2Params { memory_kib, passes, lanes } = Argon2Params::CURRENT;
        assert!(memory_kib >= 19 * 1024 && passes >= 2 && lanes == 1);
        for cost in
            [Argon2Params { passes: 0, ..Argon2Params::CURRENT }, Argon2Params { lanes: 0, ..Argon2Params::CURRENT }]
        {
            assert!(hash_secret(b"password", &[7; 16], cost).is_err(), "{cost:?}");
        }
    }
}
