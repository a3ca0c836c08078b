// @ts-check
/**
 * The key with which a custodian signs in drills. It is derived from the share, as `app/portal/quorum/src/drill.rs` does it.
 * WebCrypto has Ed25519 only in newer browsers, so a library computes it.
 */
import * as base64url from "../vault/base64url.js";
import { getPublicKeyAsync, signAsync } from "./vendor/index.js";

/** Domain separator for keys and signatures. */
const CONTEXT = "postern quorum drill v1";

const utf8 = new TextEncoder();

/** @param {import("./share.js").Share} share */
async function seedOf({ group, bytes }) {
  const material = await crypto.subtle.importKey("raw", bytes, "HKDF", false, ["deriveBits"]);
  const derive = { name: "HKDF", hash: "SHA-256", salt: group, info: utf8.encode(CONTEXT) };
  return new Uint8Array(await crypto.subtle.deriveBits(derive, material, 256));
}

/** Returns the public key as base64url. @param {import("./share.js").Share} share */
export async function publicKeyOf(share) {
  return base64url.encode(await getPublicKeyAsync(await seedOf(share)));
}

/**
 * Signs the challenge of a drill. Returns the signature as base64url.
 * @param {import("./share.js").Share} share
 * @param {string} id the drill ID
 * @param {string} challenge
 */
export async function sign(share, id, challenge) {
  return base64url.encode(await signAsync(utf8.encode(`${CONTEXT} ${id} ${challenge}`), await seedOf(share)));
}
