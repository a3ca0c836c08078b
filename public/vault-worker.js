// @ts-check
/**
 * The service worker of the vault. It caches the page and its files, and serves them when the portal cannot be reached.
 *
 * When the portal serves this script, it prepends a line that sets `stored`. That object has a version and the URLs to
 * cache: `page` (the vault page without a session), `markup` (the HTML of the open vault) and `files` (the full list).
 * Whenever that line changes, the browser installs the worker again, which replaces the cache.
 */

const worker = /** @type {any} */ (self);
const { version, page, markup, files } = worker.stored;

/** How long to wait for the portal before serving the cached HTML. A connection that stalls is a way to be offline. */
const PATIENCE_MS = 4000;

async function install() {
  const cache = await caches.open(version);
  await cache.addAll(files);
  await worker.skipWaiting();
}

async function removeOldVersions() {
  for (const name of await caches.keys()) if (name !== version) await caches.delete(name);
}

/**
 * Fetches HTML from the portal, and falls back to the cached copy if the portal is unreachable, slow or fails. The
 * portal is asked first because the HTML depends on the language and the session.
 * @param {Request} request
 * @param {string} cached
 */
async function open(request, cached) {
  const fetching = fetch(request).catch(() => null);
  /** @type {Response | null | undefined} */
  const response = await Promise.race([fetching, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
  if (response && response.status < 500) return response;
  return (await caches.match(cached)) ?? (await fetching) ?? Response.error();
}

/**
 * Serves an asset from the cache if it is there. The content of an asset URL never changes.
 * @param {Request} request
 */
async function load(request) {
  return (await caches.match(request)) ?? fetch(request);
}

worker.addEventListener("install", (/** @type {any} */ event) => event.waitUntil(install()));
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(removeOldVersions()));
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  const { request } = event;
  const { pathname } = new URL(request.url);
  if (request.mode === "navigate") event.respondWith(open(request, page));
  else if (pathname === markup) event.respondWith(open(request, markup));
  else if (files.includes(pathname)) event.respondWith(load(request));
});
