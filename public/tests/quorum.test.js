// Tests how a quorum's page reacts to the events of its stream: `node --test public/tests/`.
import assert from "node:assert/strict";
import { test } from "node:test";

import { actionFor } from "../quorum.js";

const complete = { complete: true };
const incomplete = { complete: false };

test("event with the state already shown changes nothing", () => {
  assert.equal(actionFor(complete, true, true, false), "nothing");
  assert.equal(actionFor(incomplete, true, false, false), "nothing");
});

test("progress event reloads the requester's page", () => {
  assert.equal(actionFor(incomplete, false, true, false), "reload");
  assert.equal(actionFor(complete, false, true, false), "reload");
});

test("progress event updates the approval count and keeps a custodian's input", () => {
  assert.equal(actionFor(incomplete, false, false, false), "people");
  assert.equal(actionFor(complete, false, false, true), "people");
  assert.equal(actionFor(complete, false, false, false), "reload");
});
