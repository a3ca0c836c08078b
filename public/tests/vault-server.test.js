// Tests of the requests to the server, the meaning of its responses, and the difference between its clock and the
// device's.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Clock } from "../vault/clock.js";
import { ApiError } from "../vault/error.js";
import { NO_LIST, Server } from "../vault/server.js";
import { FakeVaultServer } from "./fake-server.js";

const NO_CHANGES = { replace: [], remove: [], add: [] };

/** @param {Partial<ApiError>} expected */
const fault = (expected) => (/** @type {any} */ error) => {
  assert.ok(error instanceof ApiError, String(error));
  assert.deepEqual(
    { kind: error.kind, wait: error.wait, type: error.type, detail: error.detail },
    { wait: null, type: null, detail: null, ...expected },
  );
  return true;
};

test("client changes a list only from its current version, and does not download it twice", async () => {
  const server = new Server(new FakeVaultServer().fetch);
  const [a, b, c, d] = [..."abcd"].map((enc_secret) => ({ enc_secret, name: null }));
  assert.equal(await server.list("me"), NO_LIST);

  const first = await server.change("me", NO_LIST, { ...NO_CHANGES, add: [a, b] });
  const second = await server.change("me", first, { replace: [{ position: 1, entry: c }], remove: [0], add: [d] });

  assert.deepEqual([second.items, await server.list("me", first)], [[c, d], second]);
  assert.equal(await server.list("me", second), second);
  assert.equal(await server.change("me", first, NO_CHANGES), null);
});

test("server that does not answer in time counts as unreachable", async () => {
  const stalled = (_, { signal }) => new Promise((_, reject) => signal.addEventListener("abort", reject));

  await assert.rejects(new Server(stalled).list("me", NO_LIST, 0), { kind: "offline" });
});

test("requests send the user hash in a header, send cookies only to the portal and bypass the cache", async () => {
  /** @type {any[]} */
  const requests = [];
  const server = new Server(async (...request) => {
    requests.push(request);
    return Response.json({ version: "2" });
  }, "/elsewhere");

  await server.change("me", { version: "1", items: [] }, { ...NO_CHANGES, add: [{ enc_secret: "a", name: null }] });

  const [url, { signal, ...request }] = requests[0];
  assert.equal(url, "/elsewhere/totps");
  assert.ok(signal instanceof AbortSignal);
  assert.deepEqual(request, {
    method: "PATCH",
    headers: { accept: "application/json", "x-user-hash": "me", "content-type": "application/json" },
    body: '{"version":"1","replace":[],"remove":[],"add":[{"enc_secret":"a","name":null}]}',
    credentials: "same-origin",
    cache: "no-store",
    redirect: "error",
  });
});

test("each server error maps to an error kind", async () => {
  const fake = new FakeVaultServer();
  const server = new Server(fake.fetch);
  const failures = [
    ["away", { kind: "offline" }],
    [429, { kind: "busy", wait: 7 }],
    [507, { kind: "full" }],
    [500, { kind: "down" }],
    [503, { kind: "down" }],
    [404, { kind: "down" }],
    [400, { kind: "refused", type: "urn:postern:odd", detail: "told so" }],
    [413, { kind: "refused", type: "urn:postern:odd", detail: "told so" }],
  ];

  for (const [failure, expected] of failures) {
    for (const fn of [() => server.list("me"), () => server.change("me", NO_LIST, NO_CHANGES)]) {
      fake.next = [failure];
      await assert.rejects(fn(), fault(expected), String(failure));
    }
  }
});

test("malformed response is a server error", async () => {
  const bodies = [
    "",
    "<html>",
    "null",
    "[]",
    "{}",
    '{"totps":7}',
    '{"totps":[7]}',
    '{"totps":[{"enc_secret":7}]}',
    '{"totps":[],"version":7}',
  ];

  for (const text of bodies) {
    const server = new Server(async () => new Response(text));
    for (const fn of [() => server.list("me"), () => server.change("me", NO_LIST, NO_CHANGES)]) {
      await assert.rejects(fn(), fault({ kind: "down" }), text);
    }
  }

  for (const text of ["<html>", "null", '{"type":7,"detail":7}']) {
    const wordless = new Server(async () => new Response(text, { status: 400 }));
    await assert.rejects(wordless.list("me"), fault({ kind: "refused" }), text);
  }

  const named = new Server(async () => Response.json({ totps: [{ enc_secret: "a", name: 7 }], version: "1" }));
  assert.deepEqual((await named.list("me")).items, [{ enc_secret: "a", name: null }]);
});

test("correct clock has an offset within the uncertainty of one response", () => {
  const clock = new Clock();

  assert.deepEqual([clock.offset, clock.uncertainty], [0, Infinity]);

  const noon = Date.parse("2026-11-22T12:00:00Z");
  clock.sample("Sun, 22 Nov 2026 12:00:00 GMT", noon + 400, noon + 600);
  assert.ok(Math.abs(clock.offset) < 1e-6);
  assert.ok(Math.abs(clock.uncertainty - 0.6) < 1e-6, "half a second, and half the way there and back");

  for (const nothing of [null, "", "soon"]) clock.sample(nothing, noon, noon);
  assert.ok(Math.abs(clock.offset) < 1e-6);
});

test("more responses narrow the clock offset, and a clock change resets it", () => {
  const late = -93.25;
  const clock = new Clock();
  const noon = Date.parse("2026-11-22T12:00:00Z");
  const ask = (/** @type {number} */ at, /** @type {number} */ offset) => {
    const device = at - offset * 1000;
    clock.sample(new Date(at).toUTCString(), device - 30, device + 20);
    assert.ok(Math.abs(clock.offset - offset) <= clock.uncertainty + 1e-6, `${clock.offset}`);
  };

  for (const at of [0, 310, 777, 1490, 5930]) ask(noon + at, late);
  assert.ok(clock.uncertainty < 0.2, `${clock.uncertainty}`);

  ask(noon + 9000, 0.5);
  assert.ok(clock.uncertainty < 0.6);
});

test("every response's Date header updates the clock offset", async () => {
  const server = new Server(async () =>
    Response.json({ totps: [], version: "1" }, { headers: { date: new Date(Date.now() + 3_600_000).toUTCString() } }),
  );
  assert.equal(server.uncertainty, Infinity);
  await server.list("me");
  assert.ok(Math.abs(server.offset - 3600) <= server.uncertainty && server.uncertainty < 5);
});

test("setting the device's clock keeps the server's time, and so does sleeping", () => {
  const noon = Date.parse("2026-11-22T12:00:00Z");
  const offsetAfter = (jump) => {
    const clock = new Clock();
    clock.follow({ wall: noon - 180_000, monotonic: 0 });
    clock.sample(new Date(noon).toUTCString(), noon - 179_500, noon - 179_500);
    clock.follow({ wall: noon - 170_000 + jump * 1000, monotonic: 10_000 });
    return Math.round(clock.offset);
  };

  assert.deepEqual([0, 180, -30, 600].map(offsetAfter), [180, 0, 210, 180]);
});
