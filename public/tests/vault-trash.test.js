// Tests of the trash, of tags, of quorum shares, and of JSON fields that this version does not know.
import assert from "node:assert/strict";
import { test } from "node:test";

import { deal } from "../quorum/share.js";
import * as base64url from "../vault/base64url.js";
import * as gcm from "../vault/gcm.js";
import { newUuid } from "../vault/identity.js";
import { read } from "../vault/imports/links.js";
import { planMerge } from "../vault/merge.js";
import { check, checkItem } from "../vault/otp.js";
import { formatAnnotated } from "../vault/otpauth.js";
import { fits } from "../vault/sealed.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const SECRET = newUuid();
const DAY = 20_822;
const SHOP = check({ issuer: "Shop", account: "ada", secret: "JBSWY3DPEHPK3PXP" });
const BANK = check({ type: "hotp", issuer: "Bank", secret: "GEZDGNBVGY3TQOJQ", counter: 0 });

const open = (/** @type {FakeVaultServer} */ server) => Vault.open(SECRET, new Server(server.fetch));
const itemsOf = (/** @type {{ item: unknown }[]} */ entries) => entries.map(({ item }) => item);

async function vaultWith(items, how) {
  const server = new FakeVaultServer();
  const vault = await open(server);
  await vault.add(items, how);
  return { server, vault };
}

test("trashed entry is out of the list on every device, and comes back unchanged", async () => {
  const { server, vault } = await vaultWith([{ ...SHOP, note: "1234", tags: ["Work"] }]);
  const before = itemsOf(vault.entries);

  await vault.trash(vault.entries[0], DAY);

  const other = await open(server);
  assert.deepEqual(
    [other.entries, other.newestFirst, other.trashed.map(({ trashedOn }) => trashedOn)],
    [[], [], [DAY]],
  );
  await other.restore(other.trashed[0]);
  assert.deepEqual([itemsOf(other.entries), other.trashed], [before, []]);
});

test("trashing keeps what another device has just changed", async () => {
  const { server, vault } = await vaultWith([BANK]);
  const other = await open(server);
  await other.press(other.entries[0]);

  await vault.trash(vault.entries[0], DAY);

  assert.deepEqual(itemsOf(vault.trashed), [{ ...BANK, counter: 1 }]);
});

test("trash is not emptied if another device has restored one of its entries", async () => {
  const { server, vault } = await vaultWith([SHOP, BANK]);
  for (const entry of vault.entries) await vault.trash(entry, DAY);
  const other = await open(server);
  await other.restore(other.trashed.find(({ item }) => item.issuer === "Shop"));

  await assert.rejects(vault.remove(vault.trashed), { name: "Conflict" });

  assert.deepEqual([itemsOf(vault.entries), itemsOf(vault.trashed)], [[SHOP], [BANK]]);
});

test("day of the deletion fits beside the longest note of a pinned entry", async () => {
  let note = "a".repeat(3000);
  while (!fits({ ...SHOP, note })) note = note.slice(1);
  const { vault } = await vaultWith([{ ...SHOP, note, pinned: true }]);

  await vault.trash(vault.entries[0], DAY);

  assert.equal(vault.trashed[0].item.note, note);
});

test("adding an entry that is in the trash restores it", async () => {
  const { vault } = await vaultWith([{ ...SHOP, note: "1234" }]);
  await vault.trash(vault.entries[0], DAY);

  const outcome = await vault.add([{ ...SHOP, tags: ["Work"] }]);

  assert.deepEqual(outcome, { added: [], restored: 1, updated: 0 });
  assert.deepEqual([itemsOf(vault.entries), vault.trashed], [[{ ...SHOP, note: "1234", tags: ["Work"] }], []]);
});

test("importing a trashed HOTP entry again does not rewind its counter, even under another name", async () => {
  for (const [issuer, trashed] of [
    ["Bank", 0],
    ["Savings", 1],
  ]) {
    const { vault } = await vaultWith([BANK]);
    await vault.press(vault.entries[0]);
    await vault.trash(vault.entries[0], DAY);

    await vault.add([{ ...BANK, issuer }]);

    assert.deepEqual([itemsOf(vault.entries), vault.trashed.length], [[{ ...BANK, issuer, counter: 1 }], trashed]);
  }
});

test("open2fa entry is converted on its way to the trash, and only once after an interruption", async () => {
  const { server, vault } = await vaultWith([SHOP], { old: true });
  server.fromNextWrite = [undefined, "away"];
  await assert.rejects(vault.trash(vault.entries[0], DAY));

  await vault.trash(vault.entries[0], DAY);

  assert.deepEqual([vault.entries, itemsOf(vault.trashed)], [[], [SHOP]]);
  assert.deepEqual(server.lists.get(vault.identity.old.id), []);
});

test("converting an open2fa entry whose key is also in the trash does not leave it there", async () => {
  const { server, vault } = await vaultWith([SHOP], { old: true });
  const pushed = server.lists.get(vault.identity.old.id);
  await vault.trash(vault.entries[0], DAY);
  server.lists.set(vault.identity.old.id, pushed);
  await vault.refresh();

  await vault.convert(vault.entries);

  assert.deepEqual([itemsOf(vault.entries), vault.trashed], [[SHOP], []]);
});

test("adding a key with other settings leaves its entry in the trash", async () => {
  const { vault } = await vaultWith([{ ...SHOP, algorithm: "SHA256" }]);
  await vault.trash(vault.entries[0], DAY);

  await vault.add([SHOP]);

  assert.deepEqual([itemsOf(vault.entries), vault.trashed.length], [[SHOP], 1]);
});

test("members of a later version survive every change", async () => {
  const { server, vault } = await vaultWith([BANK]);
  const { key, id } = vault.identity.own;
  const json = JSON.stringify({ v: 2, id: newUuid(), rev: 1, ...BANK, colour: { name: "blue" } });
  const [plain, aad] = [json, id].map((text) => new TextEncoder().encode(text));
  server.lists.set(id, [{ enc_secret: `v2.${base64url.encode(await gcm.seal(key, plain, aad))}`, name: null }]);
  await vault.refresh();

  await vault.press(vault.entries[0]);
  await vault.pin(vault.entries[0], true);
  await vault.change(vault.entries[0], { ...BANK, issuer: "Renamed" });
  await vault.restore(await vault.trash(vault.entries[0], DAY));

  assert.deepEqual((await open(server)).entries[0].unknown, { colour: { name: "blue" } });
});

test("tags that do not fit are reported, and the note is kept instead", () => {
  const item = check({ ...SHOP, note: "a".repeat(2000), tags: ["b".repeat(1000)] });

  const { fresh, losses } = planMerge([item], []);

  assert.deepEqual([fresh, losses], [[{ ...SHOP, note: item.note }], [{ kind: "long-tags", item }]]);
});

test("share of a quorum gives no codes, and survives an export with its annotations", async () => {
  const secret = { key: new Uint8Array(20), algorithm: "SHA1", digits: 6, period: 30 };
  const { shares } = await deal(secret, { threshold: 2, size: 3, purpose: "Registrar" });
  const share = checkItem({
    type: "share",
    issuer: "Registrar & DNS?",
    secret: shares[0],
    note: "a+b",
    tags: ["Work"],
  });
  const { vault } = await vaultWith([share, SHOP]);

  const exported = vault.entries.map(({ item }) => formatAnnotated(item)).join("\n");

  assert.equal(vault.entries[0].otp, null);
  assert.ok(exported.startsWith(shares[0]));
  assert.deepEqual(read({ text: exported }).items, [share, SHOP]);
});
