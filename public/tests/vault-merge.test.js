// Tests which entries count as the same, what an import asks, and how two edits of one entry are combined.
import assert from "node:assert/strict";
import { test } from "node:test";

import * as base32 from "../vault/base32.js";
import { newUuid } from "../vault/identity.js";
import { planMerge } from "../vault/merge.js";
import { check } from "../vault/otp.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const SECRET = newUuid();
const OFFICE = check({ issuer: "Microsoft 365", account: "ada", secret: "JBSWY3DPEHPK3PXP" });
const AZURE = { ...OFFICE, issuer: "Azure Portal" };
const TOKEN = check({ ...OFFICE, type: "hotp", counter: 3 });

const open = (server) => Vault.open(SECRET, new Server(server.fetch));
const itemsOf = ({ entries }) => entries.map(({ item }) => item);

async function vaultWith(items, server = new FakeVaultServer()) {
  const vault = await open(server);
  await vault.add(items);
  return vault;
}

test("two accounts that share a key both stay, however often their file is imported", async () => {
  const vault = await vaultWith([OFFICE]);

  for (const expected of [1, 0])
    assert.equal((await vault.add([AZURE, OFFICE], { answers: new Map() })).added.length, expected);

  assert.deepEqual(itemsOf(vault), [AZURE, OFFICE]);
});

test("file that has one token twice gives one entry with the higher counter", async () => {
  const later = { ...TOKEN, counter: 9 };

  for (const items of [
    [TOKEN, later],
    [later, TOKEN],
  ])
    assert.deepEqual(itemsOf(await vaultWith(items)), [later]);
});

test("each difference is named, and the suggestion loses nothing", async () => {
  const cases = [
    [OFFICE, AZURE, ["name"], "keep"],
    [TOKEN, { ...TOKEN, issuer: "Azure", counter: 2, tags: ["Work"] }, ["name", "counter", "tags"], "keep"],
    [TOKEN, { ...TOKEN, issuer: "Azure", counter: 50 }, ["name", "counter"], "both"],
    [OFFICE, { ...AZURE, note: "1234" }, ["name", "note"], "both"],
    [OFFICE, { ...OFFICE, algorithm: "SHA256", digits: 8, period: 60 }, ["algorithm", "digits", "period"], "both"],
    [OFFICE, TOKEN, ["type"], "both"],
    [TOKEN, { ...TOKEN, counter: 50 }, ["counter"], "update"],
    [TOKEN, { ...TOKEN, counter: 2 }, ["counter"], "keep"],
    [OFFICE, { ...OFFICE, note: "1234", tags: ["Work"], pinned: true }, ["note", "tags", "pinned"], "update"],
  ];

  for (const [known, item, ...expected] of cases) {
    const [question] = planMerge([item], (await vaultWith([known])).all).questions;
    assert.deepEqual([question.aspects, question.suggestion], expected);
  }
});

test("token is compared with the entry of its name, although another entry has its counter", async () => {
  const { all } = await vaultWith([
    { ...TOKEN, issuer: "Azure" },
    { ...TOKEN, counter: 50 },
  ]);

  assert.deepEqual(planMerge([TOKEN], all).questions[0].aspects, ["counter"]);
});

test("item with another name is added if nobody is asked", async () => {
  const vault = await vaultWith([OFFICE]);

  await vault.add([AZURE]);

  assert.deepEqual(itemsOf(vault), [AZURE, OFFICE]);
});

test("entry that says less, or divides its name in another way, is the same", async () => {
  const { all } = await vaultWith([{ ...OFFICE, note: "1234", tags: ["Work"], pinned: true }]);

  for (const fields of [
    {},
    { tags: ["work"] },
    { issuer: "", account: "" },
    { issuer: "", account: "Microsoft 365: ada" },
  ]) {
    const { known, questions } = planMerge([{ ...OFFICE, ...fields }], all);
    assert.deepEqual([known, questions], [all, []]);
  }
});

test("each choice does what it says", async () => {
  const known = { ...OFFICE, note: "1234" };
  const expected = { both: [AZURE, known], update: [{ ...AZURE, note: "1234" }], keep: [known] };

  for (const [choice, items] of Object.entries(expected)) {
    const vault = await vaultWith([known]);
    const [{ id }] = planMerge([AZURE], vault.all).questions;
    await vault.add([AZURE], { answers: new Map([[id, choice]]) });
    assert.deepEqual(itemsOf(vault), items);
  }
});

test("answer does not apply to an entry that another device has changed since", async () => {
  const server = new FakeVaultServer();
  const [laptop, phone] = [await vaultWith([OFFICE], server), await open(server)];
  const [{ id }] = planMerge([AZURE], laptop.all).questions;
  await phone.change(phone.entries[0], { ...OFFICE, issuer: "Outlook" });

  await assert.rejects(laptop.add([AZURE], { answers: new Map([[id, "update"]]) }), { code: "differs" });
});

test("import that does not fit stores nothing, not even its updates", async () => {
  const many = (from, length) =>
    Array.from({ length }, (_, n) => check({ secret: base32.encode(Buffer.from(String(from + n).padStart(10))) }));
  const server = new FakeVaultServer();
  const vault = await vaultWith([OFFICE, ...many(0, 699)], server);
  const before = structuredClone(server.lists);

  await assert.rejects(vault.add([{ ...OFFICE, note: "1234" }, ...many(1000, 500)]), { slots: { room: "300" } });

  assert.deepEqual(server.lists, before);
});

test("edits of different fields on two devices are both kept", async () => {
  const server = new FakeVaultServer();
  const [laptop, phone] = [await vaultWith([TOKEN], server), await open(server)];
  const [before] = laptop.entries;
  await phone.press(await phone.change(phone.entries[0], { ...TOKEN, tags: ["Work"] }));

  await laptop.change(before, { ...TOKEN, note: "typed" });

  assert.deepEqual(itemsOf(laptop), [{ ...TOKEN, counter: 4, tags: ["Work"], note: "typed" }]);
});
