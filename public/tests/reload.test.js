// Tests when a page that follows a job reloads itself: `node --test public/tests/`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

test("page reloads only once the portal answers and the menu is closed", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const reload = mock.fn();
  let now = { status: 0, isMenuOpen: false };
  Object.assign(globalThis, {
    document: Object.assign(new EventTarget(), { querySelector: () => (now.isMenuOpen ? {} : null) }),
    location: { href: "/progress", reload },
    fetch: () => (now.status ? Promise.resolve({ status: now.status }) : Promise.reject(new TypeError("refused"))),
  });
  await import("../reload.js");

  for (const step of [
    { status: 0, isMenuOpen: false, reloads: 0 },
    { status: 502, isMenuOpen: false, reloads: 0 },
    { status: 200, isMenuOpen: true, reloads: 0 },
    { status: 200, isMenuOpen: false, reloads: 1 },
  ]) {
    now = step;
    mock.timers.tick(2000);
    await setImmediate();
    assert.equal(reload.mock.callCount(), step.reloads, JSON.stringify(step));
  }
});
