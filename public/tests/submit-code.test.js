import assert from "node:assert/strict";
import test from "node:test";
import { isWhole } from "../submit-code.js";

test("a code with all its digits is complete in any notation", () => {
  for (const typed of ["482913", "482 913", "482-913", "\u200e482\u00a0913\u200f", "٤٨٢٩١٣", "４８２９１３"]) {
    assert.equal(isWhole(typed, 6), true, typed);
  }
});

test("other input is not a complete code", () => {
  for (const typed of ["", "48291", "4829134", "48291a", "482.913"]) assert.equal(isWhole(typed, 6), false, typed);
  assert.equal(isWhole("48291374", 8), true);
});
