// Tests when a vault stores a copy on the device, and when it opens that copy.
import assert from "node:assert/strict";
import { test } from "node:test";

import { ApiError } from "../vault/error.js";
import { newUuid } from "../vault/identity.js";
import { check } from "../vault/otp.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const SHOP = check({ issuer: "Shop", secret: "JBSWY3DPEHPK3PXP" });
const BANK = check({ issuer: "Bank", secret: "GEZDGNBVGY3TQOJQ" });

/** In-memory fake of the IndexedDB store. */
class Copies {
  /** @type {import("../vault/copies.js").Lists | null} */
  lists = null;
  write = async (/** @type {unknown} */ _, /** @type {import("../vault/copies.js").Lists} */ lists) =>
    void (this.lists = lists);
  read = async () => this.lists;
}

test("offline copy follows each change and opens during an outage", async () => {
  const fake = new FakeVaultServer();
  const copies = new Copies();
  const uuid = newUuid();
  const server = new Server(fake.fetch);
  const vault = await Vault.open(uuid, server);
  await vault.add([SHOP]);
  assert.equal(copies.lists, null, "nothing is stored unasked");
  await vault.copyTo(copies);
  await vault.add([BANK]);
  await vault.remove([vault.entries.find(({ otp }) => otp?.issuer === "Shop") ?? assert.fail()]);

  fake.next = ["away", "away"];
  const copy = await Vault.open(uuid, server, copies);
  assert.deepEqual([copy.isCopy, copy.entries.map(({ otp }) => otp?.issuer)], [true, ["Bank"]]);
  fake.next = ["away", "away"];
  await assert.rejects(copy.add([SHOP]), ApiError, "nothing is written to a copy alone");
  await copy.add([SHOP]);
  assert.equal(copies.lists?.own.length, 2);

  fake.next = [503, 503];
  assert.equal((await Vault.open(uuid, server, copies)).isCopy, true);
  assert.equal((await Vault.open(uuid, server, copies)).isCopy, false);
});

test("without a copy, or if the server refuses, the vault does not open", async () => {
  const fake = new FakeVaultServer();
  const uuid = newUuid();
  const server = new Server(fake.fetch);
  fake.next = ["away", "away"];

  await assert.rejects(Vault.open(uuid, server, new Copies()), { kind: "offline" });

  const copies = new Copies();
  copies.lists = { own: [], old: [] };
  fake.next = [429, 429];
  await assert.rejects(Vault.open(uuid, server, copies), { kind: "busy" });
});

test("server that has lost the vault does not empty the copy", async () => {
  const copies = new Copies();
  const uuid = newUuid();
  const vault = await Vault.open(uuid, new Server(new FakeVaultServer().fetch), copies);
  await vault.add([SHOP]);

  await Vault.open(uuid, new Server(new FakeVaultServer().fetch), copies);
  assert.equal(copies.lists?.own.length, 1);
  await vault.remove([vault.entries[0] ?? assert.fail()]);
  assert.equal(copies.lists?.own.length, 0, "its owner still can");
});
