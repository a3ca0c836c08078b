import assert from "node:assert/strict";
import test from "node:test";
import { isComplete } from "../submit-code.js";

test("code with all its digits is complete in any notation", () => {
  for (const input of ["482913", "482 913", "482-913", "\u200e482\u00a0913\u200f", "٤٨٢٩١٣", "４８２９１３"]) {
    assert.equal(isComplete(input, 6), true, input);
  }
});

test("partial or malformed input is not a complete code", () => {
  for (const input of ["", "48291", "4829134", "48291a", "482.913"]) assert.equal(isComplete(input, 6), false, input);
  assert.equal(isComplete("48291374", 8), true);
});
