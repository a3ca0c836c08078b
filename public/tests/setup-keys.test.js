// Tests that the vault reads and writes keys and `otpauth:` URIs as the portal does: both use the same table of
// examples.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { readSecret } from "../quorum/secret.js";
import { check, format, parse } from "../vault/otpauth.js";
import { errorCode } from "./error-code.js";

const table = JSON.parse(
  readFileSync(new URL("../../app/testkit/tests/domain/setup_keys.json", import.meta.url), "utf8"),
);

const refused = table["refused uris"];
const isSteam = (/** @type {{ uri: string }} */ { uri }) => /steam/iu.test(uri);
/** The vault only displays codes, so it allows more digits than the portal, which has to verify them. */
const isLong = (/** @type {{ uri: string }} */ { uri }) => uri.endsWith("PXP&digits=9");

/** Returns an example with the default values that it omits. */
function withDefaults({ uri: _, counter, ...given }) {
  const movingFactor = counter === undefined ? { type: "totp", period: 30 } : { type: "hotp", counter };
  return {
    issuer: "",
    account: "",
    secret: "JBSWY3DPEHPK3PXP",
    algorithm: "SHA1",
    digits: 6,
    ...movingFactor,
    ...given,
  };
}

test("keys are parsed in every spelling, and invalid base32 is rejected", () => {
  for (const { typed, secret } of table["accepted keys"]) assert.equal(check({ secret: typed }).secret, secret, typed);
  for (const input of table["refused keys"])
    assert.equal(
      errorCode(() => check({ secret: input })),
      "secret",
      input,
    );
});

test("valid URIs parse completely, and errors name the invalid part", () => {
  for (const example of table["accepted uris"])
    assert.deepEqual(parse(example.uri), withDefaults(example), example.uri);

  for (const { uri, reason } of refused.filter((example) => !isSteam(example) && !isLong(example)))
    assert.equal(
      errorCode(() => parse(uri)),
      reason,
      uri,
    );
});

test("Steam URIs parse in every notation, unlike on the server", () => {
  const steam = [...refused.filter(isSteam), { uri: "steam://JBSWY3DPEHPK3PXP" }];

  assert.equal(steam.length, 7);
  for (const { uri } of steam) {
    const { type, digits, secret } = parse(uri);
    assert.deepEqual({ type, digits, secret }, { type: "steam", digits: 5, secret: "JBSWY3DPEHPK3PXP" }, uri);
  }
});

test("secret that a quorum cannot split is refused for the same reason as on the server", () => {
  const reasons = { scheme: "malformed", secret: "malformed", migration: "export", account: "name" };

  for (const { text, reason } of table["refused shared secrets"]) {
    const code = errorCode(() => readSecret(text));
    assert.equal(reasons[code] ?? code, reason.toLowerCase(), text);
  }
});

test("formatted URIs match the server's", () => {
  for (const example of table["written uris"]) assert.equal(format(check(withDefaults(example))), example.uri);
});
