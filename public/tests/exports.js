// Encrypts test exports as other authenticator apps do, using Node's own cryptography.
import {
  argon2Sync,
  createCipheriv,
  createHash,
  createHmac,
  hkdfSync,
  pbkdf2Sync,
  randomBytes,
  scryptSync,
} from "node:crypto";

const serialize = (/** @type {unknown} */ json) => Buffer.from(JSON.stringify(json));

/** @param {string} message @param {Buffer} nonce @param {{ memory: number, passes: number, parallelism: number }} cost */
const argon2id = (message, nonce, cost) => argon2Sync("argon2id", { message, nonce, tagLength: 32, ...cost });

/** @param {Uint8Array} key @param {Buffer} plain @param {string} [context] */
function gcm(key, plain, context = "") {
  const nonce = randomBytes(12);
  const cipher = createCipheriv("aes-256-gcm", key, nonce).setAAD(Buffer.from(context));
  const sealed = Buffer.concat([cipher.update(plain), cipher.final()]);
  return { nonce, sealed, tag: cipher.getAuthTag() };
}

/** The nonce, the ciphertext and the tag in one piece. @param {Uint8Array} key @param {Buffer} plain @param {string} [context] */
function gcmBytes(key, plain, context) {
  const { nonce, sealed, tag } = gcm(key, plain, context);
  return Buffer.concat([nonce, sealed, tag]);
}

/** @param {Uint8Array} key @param {Buffer} iv @param {Buffer} plain */
function cbc(key, iv, plain) {
  const cipher = createCipheriv("aes-256-cbc", key, iv);
  return Buffer.concat([cipher.update(plain), cipher.final()]);
}

/** A master key encrypts the content, and the password's key encrypts the master key. @param {unknown} db @param {string} password */
export function aegis(db, password) {
  const master = randomBytes(32);
  const salt = randomBytes(32);
  const cost = { n: 1024, r: 8, p: 1 };
  const slot = gcm(scryptSync(password, salt, 32, { N: cost.n, r: cost.r, p: cost.p }), master);
  const content = gcm(master, serialize(db));
  const params = ({ nonce, tag }) => ({ nonce: nonce.toString("hex"), tag: tag.toString("hex") });
  const slots = [
    {
      type: 1,
      uuid: "1",
      key: slot.sealed.toString("hex"),
      key_params: params(slot),
      ...cost,
      salt: salt.toString("hex"),
    },
  ];
  return { version: 1, header: { slots, params: params(content) }, db: content.sealed.toString("base64") };
}

/** @param {unknown} services @param {string} password */
export function twofas(services, password) {
  const salt = randomBytes(256);
  const { nonce, sealed, tag } = gcm(pbkdf2Sync(password, salt, 10_000, 32, "sha256"), serialize(services));
  const servicesEncrypted = [Buffer.concat([sealed, tag]), salt, nonce]
    .map((part) => part.toString("base64"))
    .join(":");
  return { services: [], groups: [], schemaVersion: 4, servicesEncrypted };
}

/** @param {unknown} entries @param {string} password */
export function andotp(entries, password) {
  const count = Buffer.alloc(4);
  const salt = randomBytes(12);
  count.writeUInt32BE(150_000);
  return Buffer.concat([count, salt, gcmBytes(pbkdf2Sync(password, salt, 150_000, 32, "sha1"), serialize(entries))]);
}

/** @param {{ secret: string }[]} tokens @param {string} password */
export function freeotpPlus(tokens, password) {
  const salt = randomBytes(16);
  const key = pbkdf2Sync(password, salt, 1000, 32, "sha256");
  const sealed = (/** @type {string} */ secret) =>
    `v1:${gcmBytes(key, Buffer.from(secret), "freeotp:token_secret:v1").toString("base64")}`;
  const all = tokens.map((token) => ({ ...token, secret: sealed(token.secret), encryptionType: "ENCRYPTED" }));
  return {
    version: 1,
    encrypted: true,
    kdfSalt: salt.toString("base64"),
    kdfIterations: 1000,
    keyVerifier: "v1:",
    tokens: all,
  };
}

/** @param {unknown} entries @param {string} password */
export function proton(entries, password) {
  const salt = randomBytes(16);
  const key = argon2id(password, salt, { memory: 19 * 1024, passes: 2, parallelism: 1 });
  const content = gcmBytes(key, serialize(entries), "proton.authenticator.export.v1");
  return { version: 1, salt: salt.toString("base64"), content: content.toString("base64") };
}

/** @param {unknown} backup @param {string} password */
export function stratum(backup, password) {
  const salt = randomBytes(16);
  const key = argon2id(password, salt, { memory: 64 * 1024, passes: 3, parallelism: 4 });
  return Buffer.concat([Buffer.from("AUTHENTICATORPRO"), salt, gcmBytes(key, serialize(backup))]);
}

/** @param {unknown} backup @param {string} password */
export function stratumLegacy(backup, password) {
  const salt = randomBytes(20);
  const iv = randomBytes(16);
  const key = pbkdf2Sync(password, salt, 64_000, 32, "sha1");
  return Buffer.concat([Buffer.from("AuthenticatorPro"), salt, iv, cbc(key, iv, serialize(backup))]);
}

/** @param {unknown} vault @param {string} password @param {{ kdfType: number, kdfIterations: number, kdfMemory?: number, kdfParallelism?: number }} kdf */
export function bitwarden(vault, password, kdf) {
  const salt = randomBytes(16).toString("base64");
  const cost = { memory: (kdf.kdfMemory ?? 0) * 1024, passes: kdf.kdfIterations, parallelism: kdf.kdfParallelism ?? 1 };
  const key =
    kdf.kdfType === 0
      ? pbkdf2Sync(password, salt, kdf.kdfIterations, 32, "sha256")
      : argon2id(password, createHash("sha256").update(salt).digest(), cost);
  const [enc, mac] = ["enc", "mac"].map((info) => hkdfExpand(key, info));
  const sealed = (/** @type {Buffer} */ plain) => {
    const iv = randomBytes(16);
    const data = cbc(enc, iv, plain);
    const tag = createHmac("sha256", mac).update(iv).update(data).digest();
    return `2.${[iv, data, tag].map((part) => part.toString("base64")).join("|")}`;
  };
  return {
    encrypted: true,
    passwordProtected: true,
    salt,
    ...kdf,
    encKeyValidation_DO_NOT_EDIT: sealed(Buffer.from("1")),
    data: sealed(serialize(vault)),
  };
}

/** Uses a low scrypt work factor for speed. @param {string} text @param {string} password */
export function age(text, password) {
  const fileKey = randomBytes(16);
  const salt = randomBytes(16);
  const nonce = randomBytes(16);
  const context = Buffer.concat([Buffer.from("age-encryption.org/v1/scrypt"), salt]);
  const wrapped = chacha(scryptSync(password, context, 32, { N: 1024, r: 8, p: 1 }), Buffer.alloc(12), fileKey);
  const base64 = (/** @type {Buffer} */ bytes) => bytes.toString("base64").replace(/=+$/u, "");
  const derived = (/** @type {string} */ info, /** @type {Buffer} */ from) =>
    Buffer.from(hkdfSync("sha256", fileKey, from, info, 32));
  const header = `age-encryption.org/v1\n-> scrypt ${base64(salt)} 10\n${base64(wrapped)}\n---`;
  const mac = createHmac("sha256", derived("header", Buffer.alloc(0)))
    .update(header)
    .digest();
  const only = Buffer.from([...Array(11).fill(0), 1]);
  return Buffer.concat([
    Buffer.from(`${header} ${base64(mac)}\n`),
    nonce,
    chacha(derived("payload", nonce), only, Buffer.from(text)),
  ]);
}

/** @param {Buffer} key @param {Buffer} nonce @param {Buffer} plain */
function chacha(key, nonce, plain) {
  const cipher = createCipheriv("chacha20-poly1305", key, nonce, { authTagLength: 16 });
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** HKDF-Expand (RFC 5869, section 2.3) of 32 bytes. @param {Buffer} key @param {string} info */
function hkdfExpand(key, info) {
  return createHmac("sha256", key).update(info).update(Buffer.of(1)).digest();
}
