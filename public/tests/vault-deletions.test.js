// Tests that a permanently deleted entry stays deleted in every tab and on every device, and that a lost one is kept.
import assert from "node:assert/strict";
import { test } from "node:test";

import * as base32 from "../vault/base32.js";
import { newUuid } from "../vault/identity.js";
import { check } from "../vault/otp.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeCopies, FakeVaultServer } from "./fake-server.js";

const SECRET = newUuid();

/** @param {number} from @param {number} length */
const items = (from, length) =>
  Array.from({ length }, (_, n) =>
    check({ issuer: String(from + n), secret: base32.encode(Buffer.from(String(from + n).padStart(10))) }),
  );

/** @param {Vault} vault */
const namesIn = ({ all }) => all.map(({ item }) => item?.issuer);

/** Returns a server whose vault has numbered entries, a laptop that keeps a copy of it, and a phone that does not. */
async function twoDevices(count = 2) {
  const [fake, copies] = [new FakeVaultServer(), new FakeCopies()];
  const onLaptop = () => Vault.open(SECRET, new Server(fake.fetch), copies);
  const onPhone = () => Vault.open(SECRET, new Server(fake.fetch));
  await (await onLaptop()).add(items(0, count));
  return { fake, copies, onLaptop, onPhone };
}

test("entry that is deleted in one sitting is gone from other tabs and devices, whatever is added later", async () => {
  const { onLaptop, onPhone } = await twoDevices();
  const [tab, phone] = [await onPhone(), await onPhone()];

  await phone.remove([await phone.trash(phone.entries[0], 20_822)]);
  await phone.add(items(2, 1));

  await tab.refresh();
  for (const vault of [tab, await onLaptop()]) assert.deepEqual(namesIn(vault), ["1", "2"]);
});

test("lost entry that one tab gives up is not brought back by another", async () => {
  const { fake, onLaptop } = await twoDevices();
  const backup = new Map(fake.lists);
  await (await onLaptop()).add(items(2, 1));
  fake.lists = backup;
  const [first, second] = [await onLaptop(), await onLaptop()];

  await first.forget(first.missing);

  assert.equal(await second.upload(), 0);
  assert.deepEqual(namesIn(await onLaptop()), ["0", "1"]);
});

test("lost entry is kept even if it was in the trash", async () => {
  const { fake, onLaptop } = await twoDevices();
  const backup = new Map(fake.lists);
  const laptop = await onLaptop();
  await laptop.trash((await laptop.add(items(2, 1))).added[0], 20_822);

  fake.lists = backup;

  assert.deepEqual(namesIn(await onLaptop()), ["0", "1", "2"]);
});

test("lost entry is kept although it equals an outdated revision of another", async () => {
  const { fake, onLaptop } = await twoDevices(1);
  const backup = new Map(fake.lists);
  const laptop = await onLaptop();
  await laptop.change(laptop.entries[0], { ...laptop.entries[0].item, issuer: "Renamed" });
  await laptop.add(items(0, 1));

  fake.lists = backup;

  assert.deepEqual(namesIn(await onLaptop()), ["0", "Renamed"]);
});

test("lost entry that could not be written to the copy is kept in the tab", async () => {
  const { fake, copies, onLaptop } = await twoDevices();
  const backup = new Map(fake.lists);
  const laptop = await onLaptop();
  const errors = [];
  globalThis.reportError = (error) => errors.push(error.message);
  copies.write = () => Promise.reject(new Error("full"));
  await laptop.add(items(2, 1));

  fake.lists = backup;
  await laptop.refresh();

  assert.deepEqual([namesIn(laptop), errors[0]], [["0", "1", "2"], "full"]);
});

test("record of deletions holds the latest 300, and gives way to a vault's last entry", async () => {
  const { onLaptop, onPhone } = await twoDevices(1000);
  const phone = await onPhone();

  await phone.remove(phone.all.slice(0, 301));
  assert.deepEqual(namesIn({ all: (await onLaptop()).missing }), ["0"]);

  await phone.add(items(1000, 301));
  assert.deepEqual([phone.all.length, phone.room], [1000, 0]);
});
