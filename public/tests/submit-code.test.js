import assert from "node:assert/strict";
import test from "node:test";
import { findCode, isComplete } from "../submit-code.js";

test("code with all its digits is complete in any notation", () => {
  for (const input of ["482913", "482 913", "482-913", "\u200e482\u00a0913\u200f", "٤٨٢٩١٣", "４８２９１３"]) {
    assert.equal(isComplete(input, 6), true, input);
  }
});

test("partial or malformed input is not a complete code", () => {
  for (const input of ["", "48291", "4829134", "48291a", "482.913"]) assert.equal(isComplete(input, 6), false, input);
  assert.equal(isComplete("48291374", 8), true);
});

test("pasted text counts as its only code of the expected length", () => {
  for (const input of ["493813.", "Postern: 493813 is your code", "Ticket 20261231: 493813"]) assert.equal(findCode(input, 6), "493813", input);
  assert.equal(findCode("Ticket 202612: 4938 1300", 8), "4938 1300");
  for (const input of ["493813 or 493814", "4938130.", "id=a493813", "Call 555 493 813"]) assert.equal(findCode(input, 6), undefined, input);
});
