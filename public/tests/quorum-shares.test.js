// Tests that the page splits a key as the portal does. The Rust tests and the command `postern quorum` read the same shares.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import * as base32 from "../vault/base32.js";
import { readSecret } from "../quorum/secret.js";
import { split } from "../quorum/shamir.js";
import { deal, groupHashOf, read } from "../quorum/share.js";

const example = JSON.parse(readFileSync(new URL("../../app/tests/mfa/quorum/shares.json", import.meta.url), "utf8"));

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

/** Returns a deterministic byte source with period 256. */
function sequence() {
  let last = 0;
  return (/** @type {number} */ length) => Uint8Array.from({ length }, () => (last = (last * 73 + 41) % 256));
}

test("splitting a key produces the shares of the test vector", async () => {
  const { secret, threshold, prefix, shares } = example;
  assert.deepEqual(await deal(readSecret(secret), { threshold, size: shares.length }, sequence()), { prefix, shares });
});

test("every share of the test vector gives the hash of its group", async () => {
  for (const line of example.shares) {
    const share = await read(line);
    assert.equal(share && (await groupHashOf(share)), example.group_hash);
  }
});

test("two splits share no values, and every coefficient is random", async () => {
  const one = await deal(readSecret(KEY), { threshold: 2, size: 2 });
  const other = await deal(readSecret(KEY), { threshold: 2, size: 2 });

  assert.notEqual(one.prefix, other.prefix);

  /** @type {number[]} */
  const requests = [];
  const zeros = (/** @type {number} */ length) => (requests.push(length), new Uint8Array(length));
  const secret = Uint8Array.of(1, 2, 255);
  assert.deepEqual(split(secret, { threshold: 4, size: 5 }, zeros), Array(5).fill(secret));
  assert.deepEqual(requests, [3, 3, 3]);
});

test("setup key is parsed with its settings", () => {
  const key = base32.decode(KEY);

  assert.deepEqual(readSecret(" gezd gnbv gy3t qojq-GEZD-GNBV-GY3T-QOJQ== "), {
    key,
    algorithm: "SHA1",
    digits: 6,
    period: 30,
  });
  assert.deepEqual(readSecret(`otpauth://totp/A?secret=${KEY}&algorithm=SHA512&digits=8&period=255`), {
    key,
    algorithm: "SHA512",
    digits: 8,
    period: 255,
  });
});
