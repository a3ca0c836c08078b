// Tests share parsing and drill signatures against the test vector shared with the server and CLI.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { publicKeyOf, sign } from "../quorum/drill-key.js";
import { deal, read } from "../quorum/share.js";

const { shares, drill } = JSON.parse(
  readFileSync(new URL("../../app/tests/mfa/quorum/shares.json", import.meta.url), "utf8"),
);

test("public key and signature of a share match the test vector", async () => {
  const share = await read(shares[0]);
  assert.ok(share);
  assert.equal(await publicKeyOf(share), drill.public_key);
  assert.equal(await sign(share, drill.id, drill.challenge), drill.signature);
  const other = await read(shares[1]);
  assert.notEqual(other && (await publicKeyOf(other)), drill.public_key);
});

test("pasted share is parsed, and a corrupt one is rejected, as on the server", async () => {
  const { share, accepted, refused } = JSON.parse(
    readFileSync(new URL("../../app/tests/mfa/quorum/pasted_shares.json", import.meta.url), "utf8"),
  );

  for (const pasted of accepted) assert.equal((await read(pasted))?.line, share, pasted);
  for (const damaged of refused) assert.equal(await read(damaged), null, damaged);
});

test("longest purpose is skipped when a share is read", async () => {
  const secret = /** @type {const} */ ({ key: new Uint8Array(128), algorithm: "SHA1", digits: 6, period: 30 });

  const firstShare = async (/** @type {string} */ purpose) => {
    const dealt = await deal(secret, { threshold: 2, size: 2, purpose }, (length) => new Uint8Array(length).fill(7));
    return read(dealt.shares[0] ?? "");
  };
  const named = await firstShare("\u{1f511}".repeat(60));

  assert.ok(named);
  assert.equal(named.purpose, "\u{1f511}".repeat(60));
  assert.deepEqual(named.bytes, (await firstShare(""))?.bytes);
});
