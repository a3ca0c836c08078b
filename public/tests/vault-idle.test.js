// When an unused vault locks.
import assert from "node:assert/strict";
import { test } from "node:test";

import { after, hasTimedOut } from "../vault/idle.js";

/** The seconds that have passed on each clock. */
const CASES = [
  { name: "stays open just before the timeout", wall: 899, monotonic: 899, locks: false },
  { name: "locks at the timeout", wall: 900, monotonic: 900, locks: true },
  { name: "stays open after a short sleep", wall: 600, monotonic: 1, locks: false },
  { name: "locks after a long sleep", wall: 900, monotonic: 1, locks: true },
  { name: "stays open after a small correction of the clock", wall: -5, monotonic: 1, locks: false },
  { name: "locks on time despite that correction", wall: 894, monotonic: 900, locks: true },
  { name: "locks when the clock is set back", wall: 0, monotonic: 600, locks: true },
];

for (const { name, wall, monotonic, locks } of CASES) {
  test(`vault ${name}`, () => {
    assert.equal(hasTimedOut({ wall: 0, monotonic: 0 }, { wall: wall * 1000, monotonic: monotonic * 1000 }), locks);
  });
}

test("timeout ends within a second of the computer waking, unless it was cancelled", ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const clock = mock.method(Date, "now", () => 0);
  const ended = [];
  after(60_000, () => ended.push("kept"));
  const cancel = after(60_000, () => ended.push("cancelled"));
  mock.timers.tick(1000);
  assert.deepEqual(ended, []);

  cancel();
  clock.mock.mockImplementation(() => 3_600_000);
  mock.timers.tick(1000);

  assert.deepEqual(ended, ["kept"]);
});
