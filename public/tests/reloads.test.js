// Tests that the pages that reload themselves let a form submission finish: `node --test public/tests/`.
import assert from "node:assert/strict";
import { test } from "node:test";

/**
 * Runs a module on a page that has only one element, and returns the list to which each reload is added.
 * @param {string} module @param {string} selector finds the element @param {Record<string, string>} attributes
 */
async function load(module, selector, attributes) {
  const element = {
    getAttribute: (/** @type {string} */ name) => attributes[name] ?? null,
    hasAttribute: (/** @type {string} */ name) => name in attributes,
    querySelector: () => null,
  };
  const querySelectorAll = (/** @type {string} */ wanted) => (wanted === selector ? [element] : []);
  const querySelector = (/** @type {string} */ wanted) => querySelectorAll(wanted)[0];
  /** @type {string[]} */
  const reloads = [];
  Object.assign(globalThis, {
    document: Object.assign(new EventTarget(), { querySelector, querySelectorAll }),
    location: { reload: () => reloads.push("reload"), replace: () => reloads.push("replace") },
  });
  await import(module);
  return reloads;
}

class FakeEventSource extends EventTarget {
  /** @type {FakeEventSource} */
  static latest;
  isOpen = true;

  constructor() {
    super();
    FakeEventSource.latest = this;
  }

  close() {
    this.isOpen = false;
  }

  /** @param {string} type */
  emit(type) {
    if (this.isOpen) this.dispatchEvent(new Event(type));
  }
}

// A different query string in the import makes Node run a module again.
for (const submitted of [false, true]) {
  const result = submitted ? "does not reload the page after a submission" : "reloads the page";

  test(`end of a quorum request ${result}`, async () => {
    Object.assign(globalThis, { EventSource: FakeEventSource });
    const reloads = await load(`../quorum.js?${submitted}`, "#live[data-events]", {
      "data-events": "/quorum/a/events",
    });
    if (submitted) document.dispatchEvent(new Event("submit"));
    FakeEventSource.latest.emit("over");
    assert.deepEqual(reloads, submitted ? [] : ["replace"]);
  });

  test(`end of a countdown ${result}`, async ({ mock }) => {
    mock.timers.enable({ apis: ["setTimeout", "Date"] });
    mock.method(performance, "now", () => Date.now());
    const reloads = await load(`../countdown.js?${submitted}`, "[data-left]", { "data-left": "1", "data-reload": "" });
    if (submitted) document.dispatchEvent(new Event("submit"));
    mock.timers.tick(1000);
    assert.deepEqual(reloads, submitted ? [] : ["reload"]);
  });
}

test("countdown counts the time that the computer has slept", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const clock = mock.method(Date, "now", () => 0);
  const reloads = await load("../countdown.js?sleep", "[data-left]", { "data-left": "21", "data-reload": "" });

  clock.mock.mockImplementation(() => 3_600_000);
  mock.timers.tick(1000);

  assert.deepEqual(reloads, ["reload"]);
});
