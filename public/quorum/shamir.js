// @ts-check
/**
 * Shamir's secret sharing, byte by byte, over GF(256) with the reducing polynomial x^8 + x^4 + x^3 + x^2 + 1 (0x11d), as
 * `app/portal/quorum/src/shamir.rs` does it. A byte of the secret is the value of a polynomial at 0, that of a share its value at
 * the share's index.
 */

/** @typedef {(length: number) => Uint8Array<ArrayBuffer>} Random returns random bytes */

/** Multiplies in GF(256) in constant time. @param {number} a @param {number} b */
function product(a, b) {
  let result = 0;
  for (let bit = 0; bit < 8; bit++) {
    result ^= a & -((b >> bit) & 1);
    a = (a << 1) ^ (0x11d & -(a >> 7));
  }
  return result;
}

/**
 * Splits a secret into `size` shares, of which any `threshold` yield it. The share at position 0 has the index 1.
 * @param {Uint8Array} secret
 * @param {{ threshold: number, size: number }} numbers
 * @param {Random} random
 * @returns {Uint8Array[]}
 */
export function split(secret, { threshold, size }, random) {
  // For each power of the index one coefficient for every byte. The highest one may be 0: otherwise a byte of a share could
  // not equal that of the secret, which would reveal something.
  const coefficients = Array.from({ length: threshold - 1 }, () => random(secret.length));
  const valueAt = (/** @type {number} */ index, /** @type {number} */ i) =>
    product(
      coefficients.reduceRight((sum, row) => product(sum, index) ^ (row[i] ?? 0), 0),
      index,
    ) ^ (secret[i] ?? 0);
  return Array.from({ length: size }, (_, share) => secret.map((_, i) => valueAt(share + 1, i)));
}
