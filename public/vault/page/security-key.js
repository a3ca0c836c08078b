// @ts-check
/**
 * Unlocks the vault with a security key. Its WebAuthn PRF output encrypts the vault secret, which the account stores. The
 * assertion contains that output and is never sent.
 */
import * as base64url from "../base64url.js";
import { ApiError, InputError } from "../error.js";
import * as offline from "./offline.js";
import { notify } from "./messages.js";

/** @typedef {{ credential_id: string, transports: AuthenticatorTransport[], wrapped_vault_id: string | null }} Key */
/**
 * A key's PRF output, and the vault that it opens. `uuid` is `null` if there is none, or `wrapped` does not decrypt.
 * @typedef {{ id: string, secret: import("../hmac.js").Bytes, wrapped: string | null, uuid: string | null }} Link
 */

const PATH = "/api/v1/security-keys/vault-ids";

/** The PRF input: the same for all keys, and used only here. */
const SALT = new TextEncoder().encode("postern vault id");

const PRF_BYTES = 32;

/** Aborts the request that waits for a key. @type {AbortController | null} */
let pending = null;

/** Stops waiting for a key. Returns whether a request was waiting. */
export function abandonRequest() {
  pending?.abort();
  return pending !== null;
}

/** Returns the ID of the vault that a security key opens. */
export async function vaultId() {
  const keys = (await load()).filter(({ wrapped_vault_id }) => wrapped_vault_id);
  if (keys.length === 0) throw new InputError(isSignedIn() ? "no-vault-key" : "sign-in");
  const { uuid } = await readLink(keys);
  if (uuid === null) throw new InputError("no-vault-key");
  return uuid;
}

/** Asks for any key of the account, and returns its link. */
export async function chooseKey() {
  const keys = await load();
  if (keys.length === 0) throw new InputError("no-keys");
  return readLink(keys);
}

/** @param {Key[]} keys @returns {Promise<Link>} */
async function readLink(keys) {
  const { id, secret } = await getPrf(keys);
  const { unwrap } = await import("../wrapping.js");
  const wrapped = keys.find(({ credential_id }) => credential_id === id)?.wrapped_vault_id ?? null;
  const uuid = wrapped === null ? null : await unwrap(secret, base64url.decode(wrapped) ?? new Uint8Array());
  return { id, secret, wrapped, uuid };
}

/** Lets a key open this vault from now on, unless its link has changed meanwhile. @param {Link} link @param {string} uuid */
export async function writeLink({ id, secret, wrapped }, uuid) {
  const { wrap } = await import("../wrapping.js");
  const wrapped_vault_id = base64url.encode(await wrap(secret, uuid));
  const headers = { "content-type": "application/json" };
  await callApi({ method: "PUT", headers, body: JSON.stringify({ credential_id: id, wrapped_vault_id, replaces: wrapped }) });
  await load();
  notify("key-added");
}

/**
 * Returns the account's keys, and caches them if offline use is on. Without a session, returns the cached keys, if any.
 * @returns {Promise<Key[]>}
 */
export async function load() {
  const store = await offline.store();
  try {
    const { keys } = await (await callApi()).json();
    if (!isSignedIn()) return (await store?.readKeys()) ?? [];
    await store?.writeKeys(keys);
    return keys;
  } catch (error) {
    const keys = await store?.readKeys();
    if (keys) return keys;
    throw error;
  }
}

/** Detected by the sign-out button. */
const isSignedIn = () => document.querySelector('form[action$="/sign-out"]') !== null;

/** @param {RequestInit} [request] */
async function callApi(request) {
  const response = await fetch(PATH, request).catch(() => {
    throw new ApiError("offline");
  });
  if (response.status === 401) throw new InputError("no-keys");
  if (response.status === 403) {
    const { type } = await response.json();
    throw new InputError(type === "urn:postern:step-up" ? "step-up" : "no-keys");
  }
  if (response.status === 409) throw new InputError("key-changed");
  if (!response.ok) throw new ApiError("down");
  return response;
}

/**
 * Asks for one of the keys, and returns its secret.
 * @param {Key[]} keys
 */
async function getPrf(keys) {
  notify("key-waiting");
  const credential = await getCredential(requestFor(keys));
  if (!credential?.id) throw new InputError("key-cancelled");

  // Password managers return objects of their own, with an array in place of the buffer.
  const secret = new Uint8Array(credential.getClientExtensionResults?.().prf?.results?.first);
  if (secret.length !== PRF_BYTES) throw new InputError("key-unsuitable");
  return { id: credential.id, secret };
}

/**
 * Returns `null` if the request fails or is abandoned, even if a password manager ignores the signal.
 * @param {PublicKeyCredentialRequestOptions} publicKey
 * @returns {Promise<any>}
 */
async function getCredential(publicKey) {
  pending = new AbortController();
  const { signal } = pending;
  const abandoned = new Promise((_, reject) => signal.addEventListener("abort", reject));
  try {
    return await Promise.race([navigator.credentials.get({ publicKey, signal }), abandoned]);
  } catch {
    return null;
  } finally {
    pending = null;
  }
}

/**
 * The assertion is never verified, so the challenge is local. PRF output differs without user verification.
 * @param {Key[]} keys
 * @returns {PublicKeyCredentialRequestOptions}
 */
function requestFor(keys) {
  const salts = keys.map(({ credential_id }) => [credential_id, { first: SALT }]);
  return {
    challenge: crypto.getRandomValues(new Uint8Array(32)),
    allowCredentials: keys.map(({ credential_id, transports }) => ({
      type: "public-key",
      id: base64url.decode(credential_id) ?? new Uint8Array(),
      transports,
    })),
    userVerification: "required",
    extensions: { prf: { evalByCredential: Object.fromEntries(salts) } },
  };
}
