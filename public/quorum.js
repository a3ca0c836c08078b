// @ts-check
/**
 * Keeps the page of a quorum request up to date. `#live[data-events]` has the URL of the event stream that reports
 * every change.
 *
 * The requester's page (`data-reloads`) is reloaded on each change, because the code may now be available. On a
 * custodian's page, only the parts with `data-live` are replaced, because the custodian may be typing.
 */

/**
 * Decides how the page reacts to an event of the stream.
 * @param {{ complete: boolean }} state
 * @param {boolean} unchanged whether the event describes the state that the page already shows
 * @param {boolean} fullPage whether the page is reloaded at every change
 * @param {boolean} typing whether a field has been filled in
 * @returns {"nothing" | "reload" | "people"}
 */
export function actionFor(state, unchanged, fullPage, typing) {
  if (unchanged) return "nothing";
  return fullPage || (state.complete && !typing) ? "reload" : "people";
}

/** @param {Element} live */
function watch(live) {
  const events = live.getAttribute("data-events") ?? "";
  // Derive the page's URL from the URL of the event stream. `location` cannot be used: after the server has rejected a
  // share, it is the form's action, which only accepts POST.
  const page = events.replace(/\/events$/u, "");
  const stream = new EventSource(events);
  // Stop listening once a form is submitted, because a reload would cancel the submission and lose its message.
  document.addEventListener("submit", ({ defaultPrevented }) => defaultPrevented || stream.close());
  const fullPage = live.hasAttribute("data-reloads");
  let shown = live.getAttribute("data-shown");
  const typing = () => [...document.querySelectorAll("textarea")].some((field) => field.value.trim() !== "");
  stream.addEventListener("progress", async ({ data }) => {
    // Once the request is approved, ignore further changes. Otherwise anybody could make this page reload until it is
    // rate limited.
    if (JSON.parse(shown ?? "{}").complete) return;
    const unchanged = data === shown;
    shown = data;
    const next = actionFor(JSON.parse(data), unchanged, fullPage, typing());
    if (next === "reload") location.replace(page);
    if (next === "people") await updatePeople(page);
  });
  stream.addEventListener("over", () => {
    stream.close();
    if (!typing()) location.replace(page);
  });
}

/** @param {string} page its path */
async function updatePeople(page) {
  const response = await fetch(page);
  if (!response.ok) return;
  const latest = new DOMParser().parseFromString(await response.text(), "text/html");
  for (const part of document.querySelectorAll("[data-live]")) {
    const update = latest.querySelector(`[data-live="${part.getAttribute("data-live")}"]`);
    if (update) part.replaceChildren(...update.childNodes);
  }
}

function start() {
  const live = document.querySelector("#live[data-events]");
  if (live) watch(live);
}

if (typeof document !== "undefined") start();
