// Tests of the security key module's functions that need no browser: `node --test public/tests/`.
import assert from "node:assert/strict";
import { test } from "node:test";

import {
  HttpError,
  NetworkError,
  serialize,
  decode,
  encode,
  withPrf,
  options,
  tryNetwork,
  messageKey,
  withoutPasskey,
  withCredential,
  onAnotherDevice,
} from "../webauthn.js";

const bytes = (...numbers) => Uint8Array.from(numbers).buffer;

test("bytes round-trip through unpadded base64url", () => {
  assert.equal(encode(bytes(0xfb, 0xff)), "-_8");
  assert.equal(encode(bytes()), "");
  assert.deepEqual([...decode("-_8")], [0xfb, 0xff]);
  const all = Uint8Array.from({ length: 256 }, (_, n) => n);
  assert.deepEqual(decode(encode(all)), all);
  assert.equal(encode(all.subarray(1, 3)), "AQI");
});

test("creation options have their binary fields decoded and the rest unchanged", () => {
  const result = options({
    challenge: "AQI",
    rp: { id: "localhost", name: "Postern" },
    user: { id: "Aw", name: "visitor", displayName: "visitor" },
    excludeCredentials: [{ type: "public-key", id: "BA", transports: ["usb"] }],
    timeout: 300000,
  });

  assert.deepEqual([...result.challenge], [1, 2]);
  assert.deepEqual([...result.user.id], [3]);
  assert.equal(result.user.name, "visitor");
  assert.deepEqual([...result.excludeCredentials[0].id], [4]);
  assert.deepEqual(result.excludeCredentials[0].transports, ["usb"]);
  assert.equal(result.timeout, 300000);
});

test("request options have their binary fields decoded", () => {
  const result = options({ challenge: "AQI", rpId: "localhost", allowCredentials: [{ type: "public-key", id: "BA" }] });
  assert.deepEqual([...result.allowCredentials[0].id], [4]);
  assert.equal("user" in result, false);
});

test("opting out of a passkey leaves the other options unchanged", () => {
  const requested = {
    rp: { id: "localhost" },
    authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" },
  };

  const plain = withoutPasskey(requested);

  assert.deepEqual(plain, {
    rp: { id: "localhost" },
    authenticatorSelection: { residentKey: "discouraged", userVerification: "preferred" },
  });
  assert.equal(requested.authenticatorSelection.residentKey, "preferred");
});

test("registration requests PRF and keeps other extensions", () => {
  assert.deepEqual(withPrf({ extensions: { appidExclude: "https://a.example" } }).extensions, {
    appidExclude: "https://a.example",
    credProps: true,
    prf: {},
  });
  assert.deepEqual(withPrf({}).extensions, { credProps: true, prf: {} });
});

test("extension results are not sent, because they can be secret", () => {
  const response = { clientDataJSON: bytes(2), attestationObject: bytes(3) };
  const results = { credProps: { rk: true }, prf: { results: { first: bytes(4) } } };

  const result = serialize({
    ...credential,
    response,
    getClientExtensionResults: () => results,
    clientExtensionResults: results,
  });

  assert.deepEqual(result.clientExtensionResults, { credProps: { rk: true } });
});

const credential = {
  id: "AQ",
  rawId: bytes(1),
  type: "public-key",
  authenticatorAttachment: null,
  getClientExtensionResults: () => ({}),
};

test("attestation includes transports if the browser reports them", () => {
  const response = { clientDataJSON: bytes(2), attestationObject: bytes(3) };

  const withTransports = serialize({ ...credential, response: { ...response, getTransports: () => ["usb", "nfc"] } });

  assert.deepEqual(withTransports.response, {
    clientDataJSON: "Ag",
    attestationObject: "Aw",
    transports: ["usb", "nfc"],
  });
  assert.equal(withTransports.rawId, "AQ");
  assert.equal("authenticatorAttachment" in JSON.parse(JSON.stringify(withTransports)), false);
  assert.deepEqual(serialize({ ...credential, response }).response.transports, []);
});

test("password manager's credential may have arrays, and lack the optional parts", () => {
  const illegal = () => {
    throw new TypeError("Illegal invocation");
  };
  const imitate = (response) => ({
    id: "AQ",
    rawId: [1],
    response,
    toJSON: illegal,
    get authenticatorAttachment() {
      return illegal();
    },
  });

  const created = serialize(imitate({ clientDataJSON: [2], attestationObject: [3], getTransports: illegal }));
  assert.deepEqual(created.response, { clientDataJSON: "Ag", attestationObject: "Aw", transports: [] });
  const asserted = serialize(imitate({ clientDataJSON: [2], authenticatorData: [3], signature: [4], userHandle: [5] }));
  assert.equal(asserted.response.userHandle, "BQ");
});

test("assertion never has an empty user handle", () => {
  const response = { clientDataJSON: bytes(2), authenticatorData: bytes(3), signature: bytes(4) };
  const handle = (userHandle) =>
    serialize({ ...credential, response: { ...response, userHandle } }).response.userHandle;
  assert.equal(handle(bytes(5)), "BQ");
  assert.equal(handle(null), null);
  assert.equal(handle(undefined), null);
  assert.equal(handle(bytes()), null);
});

test("every WebAuthn error maps to a message", () => {
  const keyForError = (name) => messageKey(Object.assign(new Error(name), { name }));

  assert.equal(keyForError("NotAllowedError"), "cancelled");
  assert.equal(keyForError("AbortError"), "cancelled");
  assert.equal(keyForError("InvalidStateError"), "already");
  assert.equal(keyForError("ConstraintError"), "pin");
  assert.equal(keyForError("SecurityError"), "elsewhere");
  assert.equal(keyForError("NotSupportedError"), "unsupported");
  assert.equal(keyForError("UnknownError"), "failed");
  assert.equal(messageKey(undefined), "failed");
});

test("ceremony that returns null or throws a TypeError counts as cancelled", () => {
  assert.equal(messageKey(new TypeError("Cannot read properties of undefined")), "cancelled");
  for (const empty of [null, undefined, {}, { response: null }]) {
    assert.throws(
      () => serialize(empty),
      (error) => messageKey(error) === "cancelled",
    );
  }
});

test("network error or unreadable response counts as an outage", async () => {
  for (const fn of [
    async () => {
      throw new TypeError("Failed to fetch");
    },
    async () => JSON.parse("<html>"),
    async () => options(undefined),
  ]) {
    await assert.rejects(tryNetwork(fn), (error) => error instanceof NetworkError && messageKey(error) === "away");
  }

  assert.equal(await tryNetwork(async () => 7), 7);
});

test("server errors are left to the page, except rate limits and outages", () => {
  for (const status of [401, 404, 409]) assert.equal(messageKey(new HttpError(status)), null);
  assert.equal(messageKey(new HttpError(429)), "often");
  assert.equal(messageKey(new HttpError(503)), "away");
});

test("authentication is narrowed only to a credential that it allows", () => {
  const publicKey = { allowCredentials: [{ id: bytes(1) }, { id: bytes(2) }] };
  assert.deepEqual(withCredential(publicKey, "Ag").allowCredentials, [{ id: bytes(2) }]);
  for (const id of ["Aw", undefined]) assert.equal(withCredential(publicKey, id), publicKey);
});

test("registration on another device rules out this one", () => {
  assert.deepEqual(onAnotherDevice({ authenticatorSelection: { residentKey: "preferred" } }), {
    authenticatorSelection: { residentKey: "preferred", authenticatorAttachment: "cross-platform" },
    hints: ["hybrid"],
  });
});
