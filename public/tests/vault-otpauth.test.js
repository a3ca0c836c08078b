// Tests of `otpauth:` URIs, lists of them, and exports. The URIs that the portal must parse in the same way are tested
// in `setup-keys.test.js`.
import assert from "node:assert/strict";
import { test } from "node:test";

import { InputError } from "../vault/error.js";
import { read } from "../vault/imports/links.js";
import { check, format, isUri, parse } from "../vault/otpauth.js";
import { errorCode } from "./error-code.js";

const KEY = "JBSWY3DPEHPK3PXP";
const DEFAULTS = { type: "totp", issuer: "", account: "", secret: KEY, algorithm: "SHA1", digits: 6, period: 30 };

test("URI is distinguished from a key despite pasted leading characters", () => {
  for (const uri of [
    "otpauth://totp/a",
    "steam://A",
    "\ufeff OTPAUTH://totp/a",
    "\u200botpauth-migration://offline?data=AA",
  ])
    assert.ok(isUri(uri), uri);

  for (const key of ["", KEY, "otpauth", "https://example.org"]) assert.ok(!isUri(key), key);
});

test("invalid URI or unsupported setting gets a specific error", () => {
  const bad = [
    ["", "scheme"],
    ["https://example.org/", "scheme"],
    [KEY, "scheme"],
    [`otpauth://totp/ada?secret=${KEY}&period=0`, "period"],
    [`otpauth://totp/ada?secret=${KEY}&period=86401`, "period"],
    [`otpauth://totp/ada?secret=${KEY}&digits=5`, "digits"],
    [`otpauth://totp/ada?secret=${KEY}&digits=11`, "digits"],
  ];

  for (const [uri, code] of bad)
    assert.equal(
      errorCode(() => parse(uri)),
      code,
      uri,
    );
});

test("written URI parses to the same entry", () => {
  const names = [
    "",
    "ada",
    "ada lovelace",
    "a+b@example.org",
    "100% & more = ?#/\\",
    "Zoë 🔑 名前",
    "it's (really) *me*!",
    "%41",
    "a,b;c",
    '"quoted"',
  ];

  for (const issuer of [...names, "Foo: Bar", "a:b:c"]) {
    for (const account of [...names, ...(issuer ? ["ada:work", ":", "a%3Ab"] : [])]) {
      for (const rest of [
        { period: 1 },
        { digits: 10, period: 86_400 },
        { type: "steam" },
        { algorithm: "SHA512", digits: 7, period: 60 },
        { type: "hotp", counter: Number.MAX_SAFE_INTEGER },
      ]) {
        const otp = check({ issuer, account, secret: KEY, ...rest });
        const uri = format(otp);
        assert.match(uri, /^[\w\-.~:/?&=%@]+$/u);
        assert.deepEqual(parse(uri), otp, uri);
      }
    }
  }
});

test("form input is normalised and validated", () => {
  const input = {
    issuer: " Example\n Co ",
    account: "ada\u0000",
    secret: " jbsw y3dp-ehpk\t3pxp==== ",
    algorithm: "sha256",
    digits: "8",
    period: " 45 ",
  };

  assert.deepEqual(check(input), {
    ...DEFAULTS,
    issuer: "Example Co",
    account: "ada",
    algorithm: "SHA256",
    digits: 8,
    period: 45,
  });
  assert.deepEqual(check({ secret: KEY, algorithm: "", digits: "", period: null, issuer: undefined }), DEFAULTS);
  assert.equal(check({ secret: KEY, account: "\ud83d" }).account, "\ufffd", "half a character");

  // Bits beyond the last byte are not part of a secret.
  assert.equal(check({ secret: "MZ" }).secret, "MY");
  assert.equal(check({ secret: "\ufeffjbsw\u2013y3dp\u00a0ehpk\u200b3pxp" }).secret, KEY);
  assert.equal(check({ secret: KEY, account: "a\u200bd\u202ea" }).account, "ada");

  for (const field of ["issuer", "account", "secret", "algorithm", "digits", "period", "type"]) {
    const bytesField = { secret: KEY, [field]: "9".repeat(999) };
    assert.throws(
      () => check(bytesField),
      (error) => error instanceof InputError && error.field === field && error.code === field,
      field,
    );
  }
});

test("errors in a list are reported by line", () => {
  const lines = [
    "# exported",
    "",
    `otpauth://totp/a?secret=${KEY}`,
    "   ",
    "nonsense",
    `  otpauth://hotp/b?secret=${KEY}&counter=3`,
    "otpauth://totp/c",
    "otpauth-migration://offline?data=AA",
  ];

  for (const end of ["\n", "\r\n", "\r"]) {
    const { items, refusals } = read({ text: lines.join(end) });
    assert.deepEqual(
      items.map((otp) => otp.account),
      ["a", "b"],
    );
    const refused = [
      { name: "", place: 5, code: "scheme" },
      { name: "c", place: 7, code: "secret" },
      { name: "", place: 8, code: "migration" },
    ];
    assert.deepEqual(refusals, refused);
  }

  assert.deepEqual(read({ text: "" }), { items: [], refusals: [], omissions: [], parts: null });
});

const EXPORT = "otpauth-migration://offline?data=";
// Builds fields of protocol buffers: wire type 2 with its length, wire type 0 with a number below 128.
const bytesField = (/** @type {number} */ number, /** @type {number[] | string} */ bytes) => [
  number * 8 + 2,
  bytes.length,
  ...Buffer.from(bytes),
];
const varintField = (/** @type {number} */ number, /** @type {number} */ value) => [number * 8, value];
const exported = (/** @type {number[][]} */ ...entries) =>
  EXPORT + encodeURIComponent(Buffer.from(entries.flatMap((entry) => bytesField(1, entry))).toString("base64"));

test("Google Authenticator export is parsed as a list", () => {
  // Published examples of such exports, with their contents.
  const published = [
    `${EXPORT}CjEKCkhlbGxvId6tvu8SGEV4YW1wbGU6YWxpY2VAZ29vZ2xlLmNvbRoHRXhhbXBsZTAC`,
    `${EXPORT}CjUKEPqlBekzoNEukL7qlsjBCDYSDnBpQHJhc3BiZXJyeXBpGgtyYXNwYmVycnlwaSABKAEwAhABGAEgACjr4JKK%2B%2F%2F%2F%2F%2F8B`,
  ];
  const pi = { ...DEFAULTS, issuer: "raspberrypi", account: "pi@raspberrypi", secret: "7KSQL2JTUDIS5EF65KLMRQIIGY" };

  assert.deepEqual(read({ text: published.join("\n") }), {
    items: [{ ...DEFAULTS, issuer: "Example", account: "alice@google.com" }, pi],
    refusals: [],
    omissions: [],
    parts: null,
  });
  // A `+` that was not percent-encoded.
  assert.deepEqual(read({ text: published[1].replaceAll("%2B", "+") }).items, [pi]);
});

test("each entry of an export is validated separately", () => {
  const secret = bytesField(1, "Hello!");
  const uri = exported(
    [
      ...secret,
      ...bytesField(2, "Bank:token"),
      ...varintField(4, 3),
      ...varintField(5, 2),
      ...varintField(6, 1),
      ...varintField(7, 41),
    ],
    [...secret, ...varintField(4, 4), ...varintField(6, 2)],
    [...bytesField(2, "no secret"), ...varintField(6, 2)],
    [...secret, ...varintField(5, 9)],
    [...secret, ...varintField(6, 9)],
    secret,
  );
  const { items, refusals } = read({ text: `# lines\n${uri}` });
  const { period: _, ...common } = { ...DEFAULTS, secret: "JBSWY3DPEE" };
  const counted = {
    ...common,
    type: "hotp",
    issuer: "Bank",
    account: "token",
    algorithm: "SHA512",
    digits: 8,
    counter: 42,
  };

  assert.deepEqual(items, [counted, { ...DEFAULTS, secret: "JBSWY3DPEE" }]);

  const refused = ["algorithm", "secret", "digits", "type"].map((code) => ({
    name: code === "secret" ? "no secret" : "",
    place: 2,
    code,
  }));
  assert.deepEqual(refusals, refused);
});

test("export keeps all of a label that does not repeat its issuer", () => {
  for (const [label, issuer, account] of [
    ["Slack (Choir):ada@example.org", "Slack", "Slack (Choir):ada@example.org"],
    ["ada@example.org:8443", "Cloud", "ada@example.org:8443"],
    ["Work: admin", "Synology", "Work: admin"],
    ["Club: Berlin:ada", "Club: Berlin", "ada"],
  ]) {
    const text = exported([...bytesField(1, "Hello!"), ...bytesField(2, label), ...bytesField(3, issuer)]);
    assert.deepEqual(read({ text }).items, [{ ...DEFAULTS, secret: "JBSWY3DPEE", issuer, account }]);
  }
});

test("multi-part export reports its missing parts", () => {
  const part = (/** @type {number} */ index, /** @type {number} */ id) => {
    const entry = bytesField(1, [...bytesField(1, `Hello${index}`), ...varintField(6, 2)]);
    return (
      EXPORT +
      Buffer.from([...entry, ...varintField(3, 3), ...varintField(4, index), ...varintField(5, id)]).toString("base64")
    );
  };
  const partsOf = (/** @type {string[]} */ ...uris) => read({ text: uris.join("\n") }).parts;

  assert.deepEqual(partsOf(part(0, 7)), { read: 1, all: 3 });
  assert.deepEqual(partsOf(part(2, 7), part(0, 7), part(2, 7)), { read: 2, all: 3 });
  assert.deepEqual(partsOf(part(2, 7), part(0, 7), part(1, 8)), { read: 2, all: 3 });

  const complete = [2, 0, 1].map((index) => part(index, 7));
  assert.equal(partsOf(...complete), null);
  assert.equal(read({ text: complete.join("\n") }).items.length, 3);
});

const UNREADABLE = [{ name: "", place: 1, code: "migration" }];

test("truncated or modified export is reported as invalid", () => {
  const complete = exported([...bytesField(1, "Hello!"), ...varintField(6, 2)]);
  const bytes = Buffer.from(decodeURIComponent(complete.slice(EXPORT.length)), "base64");

  for (let length = 0; length < bytes.length; length += 1) {
    assert.deepEqual(
      read({ text: EXPORT + bytes.subarray(0, length).toString("base64") }).refusals,
      UNREADABLE,
      String(length),
    );
  }

  for (const uri of [
    "otpauth-migration:",
    "otpauth-migration://offline?data=%",
    `${EXPORT}!!!!`,
    `${EXPORT}CAE=`,
    `${EXPORT}DQAAAAA=`,
    `${EXPORT}////////////////`,
  ]) {
    assert.deepEqual(read({ text: uri }).refusals, UNREADABLE, uri);
  }
});
