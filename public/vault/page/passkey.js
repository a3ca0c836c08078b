// @ts-check
/**
 * Unlocks the vault with a passkey.
 *
 * The passkey's WebAuthn PRF output encrypts (wraps) the vault's secret, and the account stores the result. A passkey
 * with such a wrapped secret is *linked* to the vault. The WebAuthn assertion contains the PRF output, so it is never
 * sent to the server.
 */
import * as base64url from "../base64url.js";
import { ApiError, InputError } from "../error.js";
import { identify } from "../identity.js";
import { unwrap, wrap } from "../wrapping.js";
import { abandonable } from "./actions.js";
import { currentToken, isTokenGone } from "./lock.js";
import { notify } from "./messages.js";
import * as remembered from "./remembered.js";

/** @typedef {{ credential_id: string, name?: string, transports: AuthenticatorTransport[], wrapped_vault_id: string | null, vault?: string }} Passkey */
/**
 * A passkey's PRF output (`secret`), and the secret of the vault that it opens (`uuid`). `uuid` is `null` if the
 * passkey is not linked, or if `wrapped` cannot be decrypted.
 * @typedef {{ id: string, secret: import("../hmac.js").Bytes, wrapped: string | null, uuid: string | null }} Link
 */

const PATH = "/api/v1/security-keys/vault-ids";

/** The PRF input. It is the same for all passkeys, and is used for nothing else. */
const SALT = new TextEncoder().encode("postern vault id");

const PRF_BYTES = 32;

/** How long to wait for the account's passkeys if this browser remembers some that can be used instead. */
const PATIENCE_MS = 3000;

/**
 * Returns the account's linked passkeys or, if nobody is signed in, those that this browser remembers. Returns `null`
 * if the user has to sign in first.
 */
export async function linkedPasskeys() {
  const known = remembered.read();
  try {
    const keys = await accountPasskeys(known.length > 0 ? AbortSignal.timeout?.(PATIENCE_MS) : undefined);
    if (keys) return keys.filter(({ wrapped_vault_id }) => wrapped_vault_id);
  } catch (error) {
    if (known.length === 0) throw error;
  }
  return known.length > 0 ? known : null;
}

/**
 * Asks for one of the passkeys, remembers it, and returns the secret of its vault.
 * @param {Passkey[]} keys
 * @param {string | null} token the lock's token from before the passkeys were loaded
 */
export async function secretOf(keys, token) {
  if (keys.length === 0) throw new InputError("no-vault-passkey");
  const { id, uuid } = await readLink(keys);
  // Decrypting can fail even with the right passkey, because browsers do not always return the same PRF output for it.
  if (uuid === null) throw new InputError("passkey-other-answer");

  await rememberVault(keys, id, uuid, token);
  return uuid;
}

/**
 * Remembers passkeys in this browser, unless the user has signed out or locked the vault while they were loading.
 * @param {Passkey[]} keys
 * @param {string | null} token the lock's token from before the passkeys were loaded
 */
export function remember(keys, token) {
  if (!isTokenGone(token)) remembered.add(keys);
}

/**
 * Remembers one of the passkeys, and which vault it unlocks.
 * @param {Passkey[]} keys
 * @param {string} id of the passkey
 * @param {string} uuid the vault's secret
 * @param {string | null} token see `remember`
 */
async function rememberVault(keys, id, uuid, token) {
  const { fingerprint } = await identify(uuid);
  const used = keys.filter(({ credential_id }) => credential_id === id).map((key) => ({ ...key, vault: fingerprint }));
  remember(used, token);
}

/**
 * Prompts for one of the passkeys, and uses its PRF output to decrypt the vault secret that is linked to it, if any.
 * @param {Passkey[]} keys
 * @returns {Promise<Link>}
 */
export async function readLink(keys) {
  const { id, secret } = await getPrf(keys);
  const wrapped = keys.find(({ credential_id }) => credential_id === id)?.wrapped_vault_id ?? null;
  const uuid = wrapped === null ? null : await unwrap(secret, base64url.decode(wrapped) ?? new Uint8Array());
  return { id, secret, wrapped, uuid };
}

/**
 * Links a passkey to this vault. The server refuses if the passkey's link has changed since it was read.
 * @param {Link} link
 * @param {string} uuid
 */
export async function writeLink({ id, secret, wrapped }, uuid) {
  const token = currentToken();
  const wrapped_vault_id = base64url.encode(await wrap(secret, uuid));
  await change("PUT", { credential_id: id, wrapped_vault_id, replaces: wrapped });
  const keys = ((await accountPasskeys()) ?? []).filter((key) => key.wrapped_vault_id === wrapped_vault_id);
  await rememberVault(keys, id, uuid, token);
}

/** Stops a passkey from unlocking its vault. @param {Passkey} key */
export async function removeLink({ credential_id }) {
  await change("DELETE", { credential_id });
}

/** @param {string} method @param {object} body */
async function change(method, body) {
  const headers = { "content-type": "application/json" };
  if (!(await callApi({ method, headers, body: JSON.stringify(body) }))) throw new InputError("no-passkeys");
}

/**
 * Fetches the account's passkeys, or returns `null` if nobody is signed in. It also makes this browser forget any
 * remembered passkeys that the account no longer has.
 * @param {AbortSignal} [signal]
 * @returns {Promise<Passkey[] | null>}
 */
export async function accountPasskeys(signal) {
  const response = await callApi({ signal });
  const body = await response?.json();
  if (!body?.signed_in) return null;

  remembered.reconcile(body.keys);
  return body.keys;
}

/**
 * Sends a request to the API that links passkeys to vaults. Returns `null` if the session has ended.
 * @param {RequestInit} [request]
 */
async function callApi(request) {
  const response = await fetch(PATH, request).catch(() => {
    throw new ApiError("offline");
  });
  if (response.status === 401) return null;
  if (response.status === 403) {
    const { type } = await response.json();
    throw new InputError(type === "urn:postern:step-up" ? "step-up" : "not-allowed");
  }
  if (response.status === 409) throw new InputError("passkey-changed");
  if (!response.ok) throw new ApiError("down");
  return response;
}

/**
 * Prompts for one of the passkeys, and returns its ID and its PRF output.
 * @param {Passkey[]} keys
 */
async function getPrf(keys) {
  notify("passkey-waiting");
  const credential = await getCredential(requestFor(keys));
  if (!credential?.id) throw new InputError("passkey-cancelled");

  // Copy the result into a typed array, because password managers may return a plain array instead of a buffer.
  const secret = new Uint8Array(credential.getClientExtensionResults?.().prf?.results?.first);
  if (secret.length !== PRF_BYTES) throw new InputError("passkey-unsuitable");
  return { id: credential.id, secret };
}

/**
 * Shows the browser's passkey prompt, and returns the credential. Returns `null` if the prompt fails or is abandoned.
 * This does not wait for a password manager that ignores the abort signal.
 * @param {PublicKeyCredentialRequestOptions} publicKey
 * @returns {Promise<any>}
 */
function getCredential(publicKey) {
  return abandonable((signal) => navigator.credentials.get({ publicKey, signal })).catch(() => null);
}

/**
 * Returns the options for the passkey prompt. The server never verifies the assertion, so the challenge is generated
 * locally. User verification is required, because the PRF output is different without it.
 * @param {Passkey[]} keys
 * @returns {PublicKeyCredentialRequestOptions}
 */
function requestFor(keys) {
  return {
    challenge: crypto.getRandomValues(new Uint8Array(32)),
    allowCredentials: keys.map(({ credential_id, transports }) => ({
      type: "public-key",
      id: base64url.decode(credential_id) ?? new Uint8Array(),
      transports,
    })),
    userVerification: "required",
    // Use `eval`, because some password managers fail a request that has `evalByCredential`.
    extensions: { prf: { eval: { first: SALT } } },
  };
}
