// Tests of searching in the browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contains } from "../search/match.js";

test("search ignores case, accents and surrounding spaces", () => {
  for (const term of ["", " societe ", "GÉNÉRALE", "ge\u0301nerale", "lodz"]) assert.ok(contains("Société Générale Łódź", term), term);
  assert.ok(contains("equipe-2", "Équipe"));
  assert.ok(!contains("Société", "society"));
});
