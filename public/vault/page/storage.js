// @ts-check
/** Stores JSON values in the browser. If the browser blocks storage, a write does nothing and a read returns `null`. */

const PREFIX = "postern-vault";

/** @template T @param {() => T} fn @returns {T | null} */
function attempt(fn) {
  try {
    return fn();
  } catch {
    return null;
  }
}

/** @param {() => Storage} area */
const jsonStore = (area) => ({
  /** @param {string} name */
  read: (name) => attempt(() => JSON.parse(area().getItem(`${PREFIX}-${name}`) ?? "null")),
  /** @param {string} name @param {unknown} value */
  write: (name, value) => attempt(() => area().setItem(`${PREFIX}-${name}`, JSON.stringify(value))),
  /** @param {string} name */
  remove: (name) => attempt(() => area().removeItem(`${PREFIX}-${name}`)),
});

/** Local storage, which all tabs share. Signing out empties it. */
export const local = jsonStore(() => localStorage);

/** Session storage, which belongs to this tab. Browsers write it to disk so that they can restore the tab. */
export const session = jsonStore(() => sessionStorage);

const isHttps = location.protocol === "https:";

/**
 * The cookie's name. The `__Host-` prefix keeps other sites of the same domain from setting the cookie (RFC 6265bis
 * §4.1.3.2), but it only works over HTTPS.
 */
const COOKIE = isHttps ? `__Host-${PREFIX}` : PREFIX;

/**
 * A cookie with a single value. Unlike the other stores, it is deleted by the browser after a set time, even if no page
 * is open.
 */
export const cookie = {
  read: () => attempt(() => document.cookie.match(new RegExp(`(?:^|; )${COOKIE}=([\\w-]+)`, "u"))?.[1] ?? null),
  /** @param {string} value @param {number} seconds */
  write(value, seconds) {
    const secure = isHttps ? "; Secure" : "";
    attempt(() => (document.cookie = `${COOKIE}=${value}; Path=/; Max-Age=${seconds}; SameSite=Strict${secure}`));
  },
};

// A tab that has stayed open may still hold an unencrypted vault secret under this name.
attempt(() => sessionStorage.removeItem(PREFIX));
