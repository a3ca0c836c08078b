// @ts-check
/** Exports of 2FAS (github.com/twofas): JSON with `services`, or with `servicesEncrypted`. */
import { InputError } from "../error.js";
import { fromBase64 } from "./encodings.js";
import { collect, groupNames, list } from "./outcome.js";
import { decryptedJson, openGcm, pbkdf2 } from "./password.js";

/** @typedef {import("./password.js").Unlock} Unlock */

export const name = "2FAS";

const ITERATIONS = 10_000;

/** @param {import("./file.js").Content} file */
export function recognises({ json }) {
  return json?.schemaVersion !== undefined && json.services !== undefined;
}

/** @param {import("./file.js").Content} file @param {Unlock} [unlock] */
export async function read({ json }, unlock) {
  const services = json.servicesEncrypted ? await decrypt(json.servicesEncrypted, unlock) : json.services;
  const namesOf = groupNames(json.groups);
  return collect(list(services), ({ name: service, secret, otp, groupId, icon }) => ({
    ...otp,
    type: otp?.tokenType,
    issuer: service || otp?.issuer,
    account: otp?.account ?? otp?.label,
    secret,
    tags: namesOf(groupId),
    extras: { icons: icon },
  }));
}

/** @param {unknown} encrypted ciphertext, salt and nonce, each in base64 @param {Unlock | undefined} unlock */
async function decrypt(encrypted, unlock) {
  const [sealed, salt, nonce] = String(encrypted).split(":").map(fromBase64);
  if (!sealed || !salt || !nonce) throw new InputError("damaged");
  return decryptedJson(await openGcm(await pbkdf2(unlock, salt, "SHA-256", ITERATIONS), nonce, sealed));
}
