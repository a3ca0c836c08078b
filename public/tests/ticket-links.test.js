// Tests that a page posts exactly the links in which the server finds a ticket: both use the same table of examples.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { hasTicket } from "../link.js";

const table = JSON.parse(readFileSync(new URL("ticket-links.json", import.meta.url), "utf8"));

test("ticket is noticed in every form of a link, and in no other link", () => {
  for (const link of table["links with the ticket"]) assert.ok(hasTicket(link), link);
  for (const link of table["links without a ticket"]) assert.ok(!hasTicket(link), link);
});
