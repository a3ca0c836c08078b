// Tests that the page reads a quorum's names as the portal does: both use the same examples.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { readLabel } from "../quorum/label.js";

const { accepted, refused } = JSON.parse(
  readFileSync(new URL("../../app/tests/mfa/quorum/names.json", import.meta.url), "utf8"),
);

test("name loses its tabs, and the invisible characters that its spelling does not need", () => {
  for (const { typed, name } of accepted) assert.equal(readLabel(typed, "names"), name);
});

test("name that the portal would refuse later is refused at once", () => {
  for (const text of refused) assert.throws(() => readLabel(text, "purpose"), { code: "purpose" }, text);
});
