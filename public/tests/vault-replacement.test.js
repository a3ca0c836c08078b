// Tests that replacing a vault's secret loses nothing, whichever request fails and whatever another device does.
import assert from "node:assert/strict";
import { test } from "node:test";

import * as base32 from "../vault/base32.js";
import { Contents } from "../vault/contents.js";
import { identify, newUuid } from "../vault/identity.js";
import { check } from "../vault/otp.js";
import { beginReplacement, endReplacement, moveEntries } from "../vault/replacement.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const [OLD, NEW] = [newUuid(), newUuid()];

const entry = (/** @type {number} */ n, fields = {}) =>
  check({ issuer: `Service ${n}`, secret: base32.encode(Buffer.from(String(n).padStart(10, "0"))), ...fields });

const open = (/** @type {FakeVaultServer} */ server, /** @type {string} */ secret) =>
  Vault.open(secret, new Server(server.fetch));

/** Returns what the server has under a secret, even if that secret has been replaced. */
async function storedUnder(server, secret) {
  const contents = new Contents(await identify(secret), new Server(server.fetch));
  await contents.load();
  return contents;
}

/** Returns everything that a vault holds, in a form that does not depend on its secret. */
const contentsOf = ({ oldestFirst }) =>
  oldestFirst.map(({ format, item, name, trashedOn }) => ({ format, item, name, trashedOn }));

/** Returns a server with a vault that has entries in both formats and in the trash, and that vault's contents. */
async function serverWithVault(count = 3) {
  const server = new FakeVaultServer();
  const vault = await open(server, OLD);
  await vault.add([...Array(count).keys()].map((n) => entry(n, { note: "1234", tags: ["Work"] })));
  await vault.add([entry(2000)], { old: true });
  await vault.trash(vault.entries.at(-1), 20_822);
  return { server, before: contentsOf(await storedUnder(server, OLD)) };
}

/** Does what the page does once it has unlocked a vault. @param {FakeVaultServer} server @param {Vault} vault */
async function finish(server, vault) {
  const moved = await moveEntries(vault, new Server(server.fetch));
  await endReplacement(vault);
  return moved?.left ?? [];
}

/** @param {FakeVaultServer} server */
async function replace(server) {
  const vault = await open(server, NEW);
  await beginReplacement(vault, OLD);
  return finish(server, vault);
}

/** Replaces the secret on a copy of a server, and returns the number of requests. @param {FakeVaultServer} original */
async function countRequests(original) {
  const server = Object.assign(new FakeVaultServer(), { lists: new Map(original.lists) });
  await replace(server);
  return server.asked.length;
}

test("every entry moves in its own format and order, and nothing stays under the old secret", async () => {
  const { server, before } = await serverWithVault();

  assert.deepEqual(await replace(server), []);

  const [moved, left] = [await storedUnder(server, NEW), await storedUnder(server, OLD)];
  assert.deepEqual([contentsOf(moved), moved.marker, left.entries], [before, undefined, []]);
  await assert.rejects(open(server, OLD), { name: "Ended", event: "replaced" });
});

test("old vault gets only a notice, which does not hold the new secret", async () => {
  const { server } = await serverWithVault();
  const { own, old } = await identify(OLD);

  await replace(server);

  const { ending } = await storedUnder(server, OLD);
  assert.deepEqual([server.lists.get(own.id).length, server.lists.get(old.id)], [1, []]);
  assert.deepEqual(ending, { type: "notice", event: "replaced", successor: (await identify(NEW)).fingerprint });
});

test("interrupted move says so if another device has moved the entries elsewhere", async () => {
  const { server } = await serverWithVault();
  const vault = await open(server, newUuid());
  await beginReplacement(vault, OLD);

  await replace(server);

  assert.equal((await moveEntries(vault, new Server(server.fetch))).isOvertaken, true);
});

for (const failure of ["away", "lost"]) {
  test(`new secret leads to all entries or the old vault is untouched, if any request is the last: ${failure}`, async () => {
    const { server: original, before } = await serverWithVault();
    const requests = await countRequests(original);
    assert.ok(requests > 10, `${requests}`);

    for (let last = 0; last < requests; last += 1) {
      const server = Object.assign(new FakeVaultServer(), { lists: new Map(original.lists) });
      server.next = [...Array(last), failure, ...Array(5).fill("away")];
      await assert.rejects(replace(server));
      // The second of two parallel requests may still be on its way.
      await new Promise((resolve) => setImmediate(resolve));
      server.next = [];

      const vault = await open(server, NEW);
      const isBegun = !vault.isNew;
      assert.deepEqual(await finish(server, vault), [], `request ${last}`);
      const contents = [contentsOf(await storedUnder(server, NEW)), contentsOf(await storedUnder(server, OLD))];
      assert.deepEqual(contents, isBegun ? [before, []] : [[], before], `request ${last}`);
    }
  });
}

test("what another device writes before any request is moved, or else refused", async () => {
  const { server: original } = await serverWithVault();
  const requests = await countRequests(original);
  const counts = new Set();

  for (let at = 0; at < requests; at += 1) {
    const server = Object.assign(new FakeVaultServer(), { lists: new Map(original.lists) });
    const device = Object.assign(new FakeVaultServer(), { lists: server.lists });
    const other = await open(device, OLD);
    const written = [];
    let count = 0;
    server.meanwhile = async () => {
      if (count++ !== at) return;
      const edited = other.entries.find(({ format }) => format === "own");
      await other.change(edited, { ...edited.item, note: "edited" }).then(
        () => written.push("edited"),
        () => {},
      );
      await other.add([entry(3000, { note: "added" })]).then(
        () => written.push("added"),
        () => {},
      );
    };

    assert.deepEqual(await replace(server), []);

    const notes = (await open(server, NEW)).entries.flatMap(({ item }) => item.note?.split("\n\n"));
    assert.deepEqual(
      written.filter((note) => !notes.includes(note)),
      [],
      `request ${at}`,
    );
    counts.add(written.length);
  }
  assert.deepEqual([...counts], [2, 0]);
});

test("unreadable entry stays under the old secret, and is named", async () => {
  const { server, before } = await serverWithVault();
  const { id } = (await open(server, OLD)).identity.own;
  server.lists.set(id, [...server.lists.get(id), { enc_secret: "v9.what", name: null }]);

  const left = await replace(server);

  assert.deepEqual(
    left.map(({ blob }) => blob),
    ["v9.what"],
  );
  assert.deepEqual(contentsOf(await storedUnder(server, NEW)), before);
  assert.equal((await storedUnder(server, OLD)).entries.length, 1);
});

test("original is not deleted if the server has not kept its copy", async () => {
  const { server, before } = await serverWithVault();
  const vault = await open(server, NEW);
  await beginReplacement(vault, OLD);
  const marker = server.lists.get(vault.identity.own.id);
  server.meanwhile = (method) => method === "GET" && server.lists.set(vault.identity.own.id, marker);

  await assert.rejects(finish(server, vault), { kind: "down" });

  assert.deepEqual(contentsOf(await storedUnder(server, OLD)), before);
});

test("whoever has the old secret cannot change a copy during an interruption", async () => {
  const { server, before } = await serverWithVault();
  const vault = await open(server, NEW);
  await beginReplacement(vault, OLD);
  server.fromNextWrite = [undefined, undefined, "away", "away"];
  await assert.rejects(moveEntries(vault, new Server(server.fetch)));
  server.next = [];
  const thief = await open(server, OLD);
  const target = thief.entries.find(({ format }) => format === "own");
  await thief.change(target, { ...target.item, secret: "MZXW6YTBOJTG633C" });

  const left = await finish(server, await open(server, NEW));

  assert.deepEqual([contentsOf(await storedUnder(server, NEW)), left.length], [before, 1]);
});

test("tag that is removed during an interruption stays removed, in either vault", async () => {
  for (const secret of [OLD, NEW]) {
    const { server } = await serverWithVault();
    const vault = await open(server, NEW);
    await beginReplacement(vault, OLD);
    server.fromNextWrite = [undefined, undefined, "away", "away"];
    await assert.rejects(moveEntries(vault, new Server(server.fetch)));
    server.next = [];
    const other = await open(server, secret);
    const target = other.entries.find(({ format }) => format === "own");
    await other.change(target, { ...target.item, tags: [] });

    await finish(server, vault);

    assert.equal(vault.entries.find(({ id }) => id === target.id).item.tags, undefined);
  }
});

test("full vault moves, although the marker needs a place of its own", async () => {
  const { server } = await serverWithVault(1000);

  assert.deepEqual(await replace(server), []);

  const vault = await open(server, NEW);
  assert.deepEqual([vault.all.length, vault.isReplacing], [1001, false]);
});

test("full vault keeps its marker until the originals are deleted", async () => {
  const { server } = await serverWithVault(1000);
  const vault = await open(server, NEW);
  await beginReplacement(vault, OLD);
  const withoutDeletes = (/** @type {string} */ url, /** @type {RequestInit} */ request) =>
    request.method === "PATCH" ? Promise.reject(new TypeError("offline")) : server.fetch(url, request);

  await assert.rejects(moveEntries(vault, new Server(withoutDeletes)));

  assert.deepEqual(await finish(server, await open(server, NEW)), []);
  assert.deepEqual(contentsOf(await storedUnder(server, OLD)), []);
});
