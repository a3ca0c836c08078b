// Tests that notes and pins are stored, exported and merged, and never cut or dropped silently.
import assert from "node:assert/strict";
import { test } from "node:test";

import { contentOfText } from "../vault/imports/file.js";
import { formatOf } from "../vault/imports/formats.js";
import { planMerge } from "../vault/merge.js";
import { check, format, formatAnnotated } from "../vault/otpauth.js";
import { fits, seal } from "../vault/sealed.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const UUID = "5dae9a2e-8f0b-4f5a-9d5e-1f2a3b4c5d6e";
const SHOP = check({ issuer: "Shop", account: "ada", secret: "JBSWY3DPEHPK3PXP" });
const TOKEN = check({ ...SHOP, type: "hotp", counter: 0 });
const NOTE = ' Recovery codes. "trashed": #1 a+b&amp;c=3D 100%\n\totpauth://totp/a?digits=8 👩‍💻\n';
const ANNOTATED = { ...SHOP, note: NOTE, pinned: true };

const open = (server = new FakeVaultServer()) => Vault.open(UUID, new Server(server.fetch));
const otpsOf = (/** @type {Vault} */ vault) => vault.entries.map(({ otp }) => otp);

test("note and pin reach another device, but not the server", async () => {
  const server = new FakeVaultServer();
  const vault = await open(server);

  await vault.add([ANNOTATED]);

  assert.deepEqual(otpsOf(await open(server)), [ANNOTATED]);
  assert.doesNotMatch(JSON.stringify(server.asked), /Recovery|pinned/u);
});

test("export keeps notes and pins, and a QR code has neither", async () => {
  const otps = [ANNOTATED, { ...TOKEN, note: "trashed" }, { ...SHOP, issuer: "Steam", pinned: true }, SHOP];
  const exported = otps.map(formatAnnotated).join("\n");

  for (const file of [exported, `My backup\n${exported}`].map(contentOfText)) {
    assert.deepEqual((await formatOf(file).read(file)).items, otps);
  }
  assert.equal(format(ANNOTATED), format(SHOP));
});

test("longest note leaves room for a pin and any counter, and a longer one is refused", async () => {
  const vault = await open();
  let note = "é";
  while (fits({ ...TOKEN, note: `${note}a` })) note += "a";
  const { added } = await vault.add([{ ...TOKEN, note }]);

  const max = Number.MAX_SAFE_INTEGER;
  const blob = await seal(vault.identity.own, { ...TOKEN, v: 2, id: UUID, rev: max, counter: max, note, pinned: true });

  assert.equal(blob.length, 4095);
  assert.ok(note.length > 2700, "as the error message says");
  await assert.rejects(vault.change(added[0], { ...TOKEN, note: `${note}a` }), { code: "long-note" });
});

test("second import adds notes and pins to existing entries, and a third changes nothing", async () => {
  const vault = await open();
  await vault.add([SHOP]);

  const second = await vault.add([ANNOTATED]);
  const third = await vault.add([ANNOTATED, SHOP]);

  assert.deepEqual([second.updated, third.updated], [1, 0]);
  assert.deepEqual(otpsOf(vault), [ANNOTATED]);
});

test("different notes for one key are all kept, each once", async () => {
  const vault = await open();
  const otps = ["12345", "1234"].map((note) => ({ ...SHOP, note }));

  await vault.add(otps);
  await vault.add(otps);

  assert.deepEqual(otpsOf(vault), [{ ...SHOP, note: "12345\n\n1234" }]);
});

test("import keeps the note that another device has just saved", async () => {
  const server = new FakeVaultServer();
  const laptop = await open(server);
  await laptop.add([TOKEN]);
  const phone = await open(server);
  await phone.press(await phone.change(phone.entries[0], { ...TOKEN, note: "typed" }));

  await laptop.add([{ ...TOKEN, counter: 1, note: "imported" }]);

  assert.deepEqual(otpsOf(await open(server)), [{ ...TOKEN, counter: 1, note: "typed\n\nimported" }]);
});

test("note that is too long is reported and left out whole", async () => {
  const vault = await open();
  const otp = { ...TOKEN, note: "名".repeat(1000), pinned: true };

  const { losses, accepted } = planMerge([otp], vault.entries);

  assert.deepEqual([losses, accepted], [[{ kind: "long-note", item: otp }], [{ ...TOKEN, pinned: true }]]);
  await assert.rejects(vault.add([otp]), { code: "long-note" });
});

test("note that does not fit beside the existing one gets an entry of its own", async () => {
  const vault = await open();
  const otps = ["a", "b"].map((letter) => ({ ...SHOP, note: letter.repeat(2000) }));
  await vault.add([otps[0]]);

  assert.deepEqual(planMerge(otps, vault.entries).questions, []);
  assert.deepEqual(planMerge([otps[1]], vault.entries).questions[0].choices, ["both", "keep"]);
  await vault.add([otps[1]]);

  assert.deepEqual(otpsOf(vault), otps);
});

test("entry of the open2fa program stays as it is, and a note for it gets an entry of its own", async () => {
  const server = new FakeVaultServer();
  const vault = await open(server);
  await vault.add([SHOP], { old: true });
  const before = structuredClone(server.lists);

  await assert.rejects(vault.add([ANNOTATED], { old: true }), { code: "old" });
  await assert.rejects(vault.add([{ ...SHOP, issuer: "Another name" }], { old: true }), { code: "known" });
  assert.deepEqual(server.lists, before);

  await vault.add([ANNOTATED]);
  assert.deepEqual(
    vault.entries.map(({ format, item }) => [format, item.note]),
    [
      ["old", undefined],
      ["own", NOTE],
    ],
  );
});
