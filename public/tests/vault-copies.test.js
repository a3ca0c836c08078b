// Tests when a vault stores a copy on the device, when it opens that copy, and that no accident destroys it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { newUuid } from "../vault/identity.js";
import { check } from "../vault/otp.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeCopies, FakeVaultServer } from "./fake-server.js";

const SECRET = newUuid();
const SHOP = check({ issuer: "Shop", secret: "JBSWY3DPEHPK3PXP" });
const BANK = check({ issuer: "Bank", secret: "GEZDGNBVGY3TQOJQ" });
const GAME = check({ issuer: "Game", secret: "MFRGGZDFMZTWQ2LK" });

const namesOf = (entries) => entries.map(({ item }) => item.issuer || item.account);

/** Returns a server whose vault has Shop and Bank, a laptop that keeps a copy of it, and a phone that does not. */
async function twoDevices() {
  const [fake, copies] = [new FakeVaultServer(), new FakeCopies()];
  const onLaptop = () => Vault.open(SECRET, new Server(fake.fetch), copies);
  const onPhone = () => Vault.open(SECRET, new Server(fake.fetch));
  await (await onLaptop()).add([SHOP, BANK]);
  return { fake, copies, onLaptop, onPhone };
}

test("offline copy opens during an outage, says of when it is, and cannot be changed", async () => {
  const start = Date.now();
  const { fake, onLaptop, onPhone } = await twoDevices();

  for (const failure of ["away", 503, 429, 404]) {
    fake.next = Array(4).fill(failure);
    const copy = await onLaptop();

    assert.deepEqual([copy.isCopy, copy.checkedAt >= start, namesOf(copy.entries)], [true, true, ["Bank", "Shop"]]);
    await assert.rejects(copy.add([GAME]), { name: "ApiError" });
    await copy.refresh();
    assert.equal(copy.isCopy, false);
  }

  fake.next = ["away", "away"];
  await assert.rejects(onPhone(), { kind: "offline" });
});

test("copy that has only the two lists still opens", async () => {
  const { fake, copies, onLaptop } = await twoDevices();
  const { own, old } = copies.byVault.get(SECRET);
  copies.byVault.set(SECRET, { own, old });

  fake.next = ["away", "away"];
  const copy = await onLaptop();

  assert.deepEqual([copy.checkedAt, namesOf(copy.entries)], [undefined, ["Bank", "Shop"]]);
});

test("lost vault comes back from the copy, with its trash, whatever was added meanwhile", async () => {
  const { fake, onLaptop, onPhone } = await twoDevices();
  const before = await onLaptop();
  await before.add([check({ account: "Mail", secret: "NNWG23TPOBYXE43U" })], { old: true });
  await before.trash(before.entries.at(-1), 20_822);
  fake.lists.clear();

  await (await onPhone()).create();
  await (await onLaptop()).add([GAME]);
  const laptop = await onLaptop();

  assert.deepEqual(namesOf(laptop.missing).sort(), ["Bank", "Mail", "Shop"]);
  assert.equal(await laptop.upload(), 3);
  const phone = await onPhone();
  assert.deepEqual([namesOf(phone.entries), namesOf(phone.trashed)], [["Mail", "Bank", "Game"], ["Shop"]]);
});

test("copy keeps what a restored backup lacks, until its owner gives it up", async () => {
  const { fake, onLaptop } = await twoDevices();
  const backup = new Map(fake.lists);
  await (await onLaptop()).add([GAME]);
  fake.lists = backup;

  const laptop = await onLaptop();
  assert.deepEqual(namesOf(laptop.missing), ["Game"]);

  await laptop.forget(laptop.missing);
  assert.deepEqual(namesOf((await onLaptop()).entries), ["Bank", "Shop"]);
});

test("notes that two devices write before and after a restore are both kept", async () => {
  for (const notes of [["first"], ["draft", "first"]]) {
    const { fake, onLaptop, onPhone } = await twoDevices();
    const backup = new Map(fake.lists);
    const write = (vault, note) => vault.change(vault.entries[0], { ...BANK, note });
    for (const note of notes) await write(await onLaptop(), note);
    fake.lists = backup;
    await write(await onPhone(), "second");

    assert.equal(await (await onLaptop()).upload(), 1);

    assert.equal((await onPhone()).entries[0].item.note, "first\n\nsecond");
  }
});

test("entries that were seen in the trash, converted or imported again are not missing", async () => {
  const { fake, onLaptop, onPhone } = await twoDevices();
  fake.lists.clear();
  const phone = await onPhone();
  await phone.add([SHOP, BANK]);
  await phone.add([GAME], { old: true });
  assert.deepEqual((await onLaptop()).missing, []);

  await phone.convert(phone.entries);
  for (const entry of phone.entries) await phone.trash(entry, 20_822);
  assert.deepEqual((await onLaptop()).missing, []);

  await phone.remove(phone.trashed);
  const laptop = await onLaptop();
  assert.deepEqual([laptop.all, laptop.isNew], [[], false]);
});

test("deleted vault does not open, even offline, but its copy can still be read", async () => {
  const { fake, copies, onLaptop, onPhone } = await twoDevices();
  const phone = await onPhone();
  await assert.rejects(phone.destroy(phone.all.slice(1)), { code: "not-deleted" });

  await phone.destroy(phone.all);

  await assert.rejects(onLaptop(), { name: "Ended", event: "deleted" });
  fake.next = ["away", "away"];
  await assert.rejects(onLaptop(), { name: "Ended", event: "deleted" });
  const remnant = await Vault.openRemnant(SECRET, new Server(fake.fetch), copies);
  await remnant.refresh();
  assert.deepEqual(namesOf(remnant.entries), ["Bank", "Shop"]);
  await assert.rejects(remnant.add([GAME]), { code: "remnant" });
});

test("vault of open2fa is deleted even if the server refuses the list for the notice", async () => {
  const fake = new FakeVaultServer();
  const vault = await Vault.open(SECRET, new Server(fake.fetch));
  await vault.add([SHOP], { old: true });
  fake.fromNextWrite = [429];

  await vault.destroy(vault.all);

  assert.deepEqual([...fake.lists.values()], [[]]);
});

test("deleted vault opens again once open2fa has uploaded entries to it", async () => {
  const { fake, onPhone } = await twoDevices();
  const phone = await onPhone();
  await phone.add([GAME], { old: true });
  const pushed = fake.lists.get(phone.identity.old.id);
  await phone.destroy(phone.all);

  fake.lists.set(phone.identity.old.id, pushed);

  assert.deepEqual(namesOf((await onPhone()).entries), ["Game"]);
});
