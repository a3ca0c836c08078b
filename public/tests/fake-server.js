// An in-memory replacement for the server's vault routes, used in place of `fetch`. It behaves like
// `/api/v1/vault/totps`: it keeps one list for each user hash, answers 304 if a list still has the version that the
// client knows, and answers 409 to changes for any other version. Tests can make it fail.
import { createHash } from "node:crypto";

/** @typedef {{ enc_secret: string, name: string | null }} Stored */

export class FakeVaultServer {
  /** @type {Map<string, Stored[]>} */
  lists = new Map();
  /** @type {{ method: string, hash: string, body: string }[]} what was asked */
  asked = [];
  /**
   * How the next requests fail, in order. Each item is an HTTP status, "lost" (the server handles the request, but its
   * response is lost) or "away" (the request never reaches the server).
   */
  next = [];
  /** Like `next`, but it begins with the next request that writes. */
  fromNextWrite = [];
  /** Runs before each request, as another device would. @type {(method: string) => unknown} */
  meanwhile = () => {};

  fetch = async (url, { method, headers, body }) => {
    const hash = headers["x-user-hash"];
    this.asked.push({ method, hash, body: body ?? "" });
    await this.meanwhile(method);
    if (method !== "GET") this.next.push(...this.fromNextWrite.splice(0));
    const failure = this.next.shift();
    // Lets concurrent requests run in between.
    await new Promise((resolve) => setImmediate(resolve));
    if (failure === "away") throw new TypeError("no network");
    if (typeof failure === "number")
      return respond(failure, { type: "urn:postern:odd", detail: "told so" }, { "retry-after": "7" });
    const response = url.endsWith("/totps")
      ? this.#handle(method, headers, JSON.parse(body ?? "{}"))
      : respond(404, {});
    if (failure === "lost") throw new TypeError("the connection broke");
    return response;
  };

  /** @param {string} method @param {Record<string, string>} headers @param {any} json */
  #handle(method, { "x-user-hash": hash, "if-none-match": known }, json) {
    const list = this.lists.get(hash) ?? [];
    const version = versionOf(list);
    if (method === "GET" && !version) return respond(404, { type: "urn:postern:no-vault" });
    if (method === "GET") return known === `"${version}"` ? respond(304) : respond(200, { totps: list, version });
    if (method !== "PATCH") return respond(405, {});
    if (json.version !== version) return respond(409, { type: "urn:postern:vault-changed" });

    const replaced = list.map((item, at) => json.replace.find(({ position }) => position === at)?.entry ?? item);
    const changed = [...replaced.filter((_, at) => !json.remove.includes(at)), ...json.add];
    if (changed.length > 1000) return respond(409, { type: "urn:postern:too-many-entries" });
    this.lists.set(hash, changed);
    return respond(200, { version: versionOf(changed) });
  }
}

/** @param {Stored[]} list */
const versionOf = (list) => (list.length > 0 ? createHash("sha256").update(JSON.stringify(list)).digest("hex") : null);

/** An in-memory replacement for a browser's offline copies. */
export class FakeCopies {
  byVault = new Map();
  write = async ({ uuid }, copy) => void this.byVault.set(uuid, structuredClone(copy));
  read = async ({ uuid }) => this.byVault.get(uuid) ?? null;
}

/** @param {number} status @param {unknown} json @param {Record<string, string>} [headers] */
function respond(status, json, headers = {}) {
  const date = new Date().toUTCString();
  return new Response(JSON.stringify(json), {
    status,
    headers: { "content-type": "application/json", date, ...headers },
  });
}
