// @ts-check
/**
 * Calls the server's vault routes, `/api/v1/vault`. The server only ever receives user hashes (the IDs of lists),
 * encrypted entries, and the names of entries in the format of `open2fa`.
 */
import { Clock } from "./clock.js";
import { ApiError } from "./error.js";

/**
 * @typedef {{ enc_secret: string, name: string | null }} Stored an entry as the server stores it
 * @typedef {{ version: string | null, items: Stored[] }} List `version` changes whenever the items do
 * @typedef {{ replace: { position: number, entry: Stored }[], remove: number[], add: Stored[] }} Changes `remove` has
 * positions
 */

/** What the server has under a user hash that it does not know. @type {List} */
export const NO_LIST = { version: null, items: [] };

/** Request timeout in seconds. */
const TIMEOUT = 60;

export class Server {
  #fetch;
  #base;
  #clock = new Clock();

  /**
   * @param {typeof fetch} [fetcher]
   * @param {string} [base]
   */
  constructor(fetcher = (input, init) => fetch(input, init), base = "/api/v1/vault") {
    this.#fetch = fetcher;
    this.#base = base;
  }

  /** The seconds to add to the device's clock to get the server's time. */
  get offset() {
    this.#clock.follow();
    return this.#clock.offset;
  }

  /** The maximum error of `offset`, in seconds. */
  get uncertainty() {
    return this.#clock.uncertainty;
  }

  /**
   * Fetches the list with this user hash. Returns `known` itself if the list has not changed.
   * @param {string} hash
   * @param {List} [known]
   * @param {number} [patience] how many seconds to wait for the response to begin
   * @returns {Promise<List>}
   */
  async list(hash, known = NO_LIST, patience = TIMEOUT / 2) {
    const headers = { "x-user-hash": hash, ...(known.version && { "if-none-match": `"${known.version}"` }) };
    const { response, json } = await this.#send({ method: "GET", headers }, patience);
    // Go by the problem's type, because a proxy may answer 404 too, while the portal is down.
    if (json.type === "urn:postern:no-vault") return NO_LIST;
    if (response.status === 304) return known;
    if (!response.ok) throw toError(response, json);
    return json.version === known.version && known.version ? known : parseList(json);
  }

  /**
   * Makes all changes or none, and returns the new list. Returns `null` if the server's list is not `known` any more.
   * @param {string} hash
   * @param {List} known
   * @param {Changes} changes
   * @returns {Promise<List | null>}
   */
  async change(hash, known, changes) {
    const headers = { "x-user-hash": hash, "content-type": "application/json" };
    const body = JSON.stringify({ version: known.version, ...changes });
    const { response, json } = await this.#send({ method: "PATCH", headers, body }, TIMEOUT);
    if (json.type === "urn:postern:vault-changed") return null;
    if (!response.ok) throw toError(response, json);
    if (json.version === null) return NO_LIST;
    if (typeof json.version !== "string") throw new ApiError("down");

    const items = [...known.items];
    for (const { position, entry } of changes.replace) items[position] = entry;
    const removed = new Set(changes.remove);
    return { version: json.version, items: [...items.filter((_, position) => !removed.has(position)), ...changes.add] };
  }

  /**
   * Sends a request. It includes the session cookie, because a portal may allow only accounts to create vaults.
   * @param {{ method: string, headers: Record<string, string>, body?: string }} request
   * @param {number} patience how many seconds to wait for the response to begin
   * @returns {Promise<{ response: Response, json: any }>} `json` is an empty object if the body is not JSON
   */
  async #send(request, patience) {
    const controller = new AbortController();
    const abortAfter = (/** @type {number} */ seconds) => setTimeout(() => controller.abort(), seconds * 1000);
    const sent = performance.now();
    let timer = abortAfter(patience);
    try {
      const response = await this.#fetch(`${this.#base}/totps`, {
        ...request,
        headers: { accept: "application/json", ...request.headers },
        signal: controller.signal,
        credentials: "same-origin",
        cache: "no-store",
        redirect: "error",
      });
      clearTimeout(timer);
      timer = abortAfter(TIMEOUT);

      this.#clock.follow();
      this.#clock.sample(response.headers.get("date"), Date.now() - (performance.now() - sent), Date.now());
      return { response, json: (await response.json().catch(() => null)) ?? {} };
    } catch {
      throw new ApiError("offline");
    } finally {
      clearTimeout(timer);
    }
  }
}

/** @param {any} answer @returns {List} */
function parseList({ totps, version }) {
  const isList = Array.isArray(totps) && totps.every((item) => typeof item?.enc_secret === "string");
  if (!isList || typeof version !== "string") throw new ApiError("down");
  return { version, items: totps.map(({ enc_secret, name }) => ({ enc_secret, name: text(name) })) };
}

/** @param {unknown} value */
function text(value) {
  return typeof value === "string" ? value : null;
}

/** @param {Response} response @param {any} problem */
function toError({ status, headers }, { type, detail }) {
  if (status === 507 || type === "urn:postern:too-many-entries") return new ApiError("full");
  if (status === 429) return new ApiError("busy", { wait: Number(headers.get("retry-after")) || null });
  if (status >= 500 || status === 404) return new ApiError("down");
  if (type === "urn:postern:account-required") return new ApiError("account-required");
  return new ApiError("refused", { type: text(type), detail: text(detail) });
}
