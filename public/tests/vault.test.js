// Tests of the vault's use cases, with an in-memory server.
import assert from "node:assert/strict";
import { test } from "node:test";

import { hotp, totp } from "../vault/code.js";
import { Conflict, ApiError, InputError } from "../vault/error.js";
import { newUuid } from "../vault/identity.js";
import { read } from "../vault/imports/links.js";
import { check, format } from "../vault/otpauth.js";
import { askBeforeLeaving } from "../vault/page/tab.js";
import { Server } from "../vault/server.js";
import { Vault } from "../vault/vault.js";
import { FakeVaultServer } from "./fake-server.js";

const UUID = "5dae9a2e-8f0b-4f5a-9d5e-1f2a3b4c5d6e";
const KEYS = ["JBSWY3DPEHPK3PXP", "GEZDGNBVGY3TQOJQ", "MFRGGZDFMZTWQ2LK", "NNWG23TPOBYXE43U"];
const github = check({ issuer: "GitHub", account: "ada", secret: KEYS[0] });
const aws = check({ issuer: "AWS", account: "ops", secret: KEYS[1], algorithm: "SHA512", digits: 8, period: 60 });
const token = check({ type: "hotp", issuer: "Bank", account: "token", secret: KEYS[2], counter: 5 });

/** @param {KeptLists} fake */
const open = (fake) => Vault.open(UUID, new Server(fake.fetch));
const names = (/** @type {Vault} */ vault) =>
  vault.entries.map(({ otp, error }) => (otp ? `${otp.issuer}/${otp.account}` : error));
const byIssuer = (/** @type {Vault} */ vault, /** @type {string} */ issuer) => {
  const entry = vault.entries.find(({ otp }) => otp?.issuer === issuer);
  assert.ok(entry, issuer);
  return entry;
};
const isInputError = (/** @type {string} */ code) => (/** @type {any} */ error) =>
  error instanceof InputError && error.code === code;
const isConflict = (/** @type {boolean} */ gone) => (/** @type {any} */ error) =>
  error instanceof Conflict && error.gone === gone;

/** @param {Vault} vault */
async function reloaded(vault) {
  await vault.refresh();
  return vault;
}

/** Returns a vault with all three entries. */
async function seedVault(fake = new FakeVaultServer()) {
  const vault = await open(fake);
  await vault.add([token, github, aws]);
  return { kept: fake, vault };
}

test("empty vault is reported as new until an entry is added", async () => {
  const fake = new FakeVaultServer();

  const vault = await open(fake);
  assert.equal(vault.isNew, true);
  assert.equal(vault.uuid, UUID);

  const { added } = await vault.add([token, github, aws]);
  assert.deepEqual([added.length, vault.isNew], [3, false]);
  assert.deepEqual(names(vault), ["AWS/ops", "Bank/token", "GitHub/ada"]);
  assert.deepEqual(added, vault.entries);

  const again = await open(fake);
  assert.deepEqual(
    again.entries.map(({ otp }) => otp),
    [aws, token, github],
  );
  assert.ok(
    again.entries.every((entry) => entry.rev === 1 && entry.format === "own" && !entry.unread && entry.error === null),
  );
  await assert.rejects(Vault.open("no uuid", new Server(fake.fetch)), isInputError("uuid"));
});

test("requests contain no name, secret or UUID", async () => {
  const { kept, vault } = await seedVault();
  await vault.change(byIssuer(vault, "AWS"), { ...aws, account: "operations" });
  await vault.press(byIssuer(vault, "Bank"));
  const github = byIssuer(vault, "GitHub");
  await vault.restore(await vault.trash(github, 20_000));
  await vault.remove([byIssuer(vault, "GitHub")]);
  const requests = JSON.stringify(kept.asked).toLowerCase();
  const secrets = [
    ...KEYS,
    "github",
    "ada",
    "aws",
    "operations",
    "bank",
    "token",
    UUID,
    UUID.replaceAll("-", ""),
    vault.identity.uuid,
  ];
  const forms = (/** @type {string} */ text) => [
    text,
    Buffer.from(text).toString("base64").replace(/=+$/u, ""),
    Buffer.from(text).toString("hex"),
  ];

  // Check only the longer words, because a short word can appear in encrypted data by chance.
  for (const secret of secrets.filter((word) => word.length > 5)) {
    for (const form of forms(secret)) assert.ok(!requests.includes(form.toLowerCase()), secret);
  }
});

test("duplicates are skipped, also within one import, but another name or type is another entry", async () => {
  const { vault } = await seedVault();
  const renamed = { ...github, issuer: "Elsewhere" };
  const fresh = check({ issuer: "New", secret: KEYS[3] });
  // The same secret with another type is another entry.
  const counted = check({ type: "hotp", issuer: "GitHub", secret: KEYS[0], counter: 0 });

  const { added } = await vault.add([github, renamed, fresh, fresh, counted]);

  assert.deepEqual(
    added.map(({ otp }) => otp),
    [renamed, counted, fresh],
  );
  assert.equal(vault.entries.length, 6);
});

test("entries sort by issuer, then account, ignoring case", async () => {
  const vault = await open(new FakeVaultServer());
  const list = [
    ["b", "x"],
    ["A", "10"],
    ["a", "9"],
    ["", "z"],
    ["Ä", "0"],
    ["B", "a"],
  ];

  await vault.add(
    list.map(([issuer, account], at) => check({ issuer, account, secret: `MFRGGZDFMZTWQ2${"ABCDEF"[at]}A` })),
  );

  assert.deepEqual(names(vault), ["/z", "a/9", "A/10", "Ä/0", "B/a", "b/x"]);
});

test("1,000 entries are added in one request, with one blob per entry", async () => {
  const fake = new FakeVaultServer();
  const vault = await open(fake);
  const before = fake.asked.length;

  const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"];
  const otps = Array.from({ length: 1000 }, (_, at) =>
    check({ account: `n${at}`, secret: `${letters[at >> 5]}${letters[at & 31]}AAAAAA` }),
  );
  const { added } = await vault.add(otps);

  assert.equal(added.length, 1000);
  assert.equal(fake.asked.slice(before).filter(({ method }) => method !== "GET").length, 1);
  assert.equal(new Set(added.map(({ blob }) => blob)).size, 1000);
  assert.equal((await open(fake)).entries.filter(({ otp }) => otp).length, 1000);
});

test("largest possible entry fits the server's size limit", async () => {
  const vault = await open(new FakeVaultServer());
  const widest = check({
    issuer: "\u{1f511}".repeat(200),
    account: "\u{1f511}".repeat(200),
    secret: "A".repeat(410),
    algorithm: "SHA512",
    digits: 8,
  });

  const { added } = await vault.add([widest]);

  assert.deepEqual(added[0]?.otp, widest);
  assert.ok((added[0]?.blob.length ?? 0) <= 4096 - 1000, `${added[0]?.blob.length}`);
});

test("editing an entry increments its revision and keeps its key and id", async () => {
  const { kept, vault } = await seedVault();
  const before = byIssuer(vault, "GitHub");
  const renamed = { ...github, account: "ada lovelace" };

  const after = await vault.change(before, renamed);

  assert.deepEqual([after.otp, after.rev, after.key, after.id], [renamed, 2, before.key, before.id]);
  assert.notEqual(after.blob, before.blob);
  assert.deepEqual([before.rev, before.otp], [1, github], "what was handed out stays");
  assert.deepEqual(
    (await open(kept)).entries.map(({ otp }) => otp),
    [aws, token, renamed],
  );
  await assert.rejects(vault.change(after, { ...github, secret: "?" }), isInputError("secret"));
});

test("second of two changes to one entry gets a conflict", async () => {
  const { kept, vault } = await seedVault();
  const other = await open(kept);
  const staleEntry = byIssuer(other, "GitHub");

  await vault.change(byIssuer(vault, "GitHub"), { ...github, account: "first" });
  await assert.rejects(other.change(staleEntry, { ...github, account: "second" }), isConflict(false));

  const now = byIssuer(other, "GitHub");
  assert.deepEqual([now.otp?.account, now.key], ["first", staleEntry.key]);
  assert.equal((await other.change(now, { ...github, account: "second" })).rev, 3);

  await vault.trash(byIssuer(await reloaded(vault), "GitHub"), 20_000);
  await assert.rejects(other.change(byIssuer(other, "GitHub"), github), isConflict(true));
});

test("removing an entry that another device changed gets a conflict", async () => {
  const { kept, vault } = await seedVault();
  const other = await open(kept);
  await vault.press(byIssuer(vault, "Bank"));

  await assert.rejects(other.remove([byIssuer(other, "Bank")]), isConflict(false));
  assert.equal(byIssuer(other, "Bank").rev, 2);
  assert.deepEqual(names(other), ["AWS/ops", "Bank/token", "GitHub/ada"]);
});

test("twenty concurrent HOTP requests on two devices use distinct counters", async () => {
  const { kept, vault } = await seedVault();

  const other = await open(kept);
  const pressed = await Promise.all(
    Array.from({ length: 20 }, (_, n) => {
      const device = n % 2 === 0 ? vault : other;
      return device.press(byIssuer(device, "Bank"));
    }),
  );

  assert.deepEqual(
    pressed.map(({ counter }) => counter).sort((a, b) => a - b),
    Array.from({ length: 20 }, (_, at) => at + 5),
  );

  for (const { code, counter } of pressed) assert.equal(code, await hotp(token, counter));
  const last = byIssuer(await open(kept), "Bank");
  assert.deepEqual(last.otp, { ...token, counter: 25 });
  assert.equal(last.rev, 21);
});

test("HOTP code is returned only after the server stores the new counter", async () => {
  const { kept, vault } = await seedVault();
  const entry = byIssuer(vault, "Bank");

  for (const failure of ["away", 503, 507]) {
    kept.fromNextWrite = [failure];
    await assert.rejects(vault.press(entry), ApiError);
  }
  assert.equal((await vault.press(entry)).counter, 5);

  // The outcome is unknown, so that counter is skipped rather than reused.
  kept.fromNextWrite = ["lost", "away"];
  await assert.rejects(vault.press(entry), ApiError);
  assert.equal((await vault.press(entry)).counter, 7);
});

test("HOTP generation fails after repeated conflicts and at the maximum counter", async () => {
  const { kept, vault } = await seedVault();
  const other = await open(Object.assign(new FakeVaultServer(), { lists: kept.lists }));
  kept.meanwhile = (method) => method === "PATCH" && other.press(byIssuer(other, "Bank"));

  await assert.rejects(vault.press(byIssuer(vault, "Bank")), isConflict(false));
  kept.meanwhile = () => {};
  assert.equal((await vault.press(byIssuer(vault, "Bank"))).counter, 25, "the other device came first 20 times");

  const last = { ...token, counter: Number.MAX_SAFE_INTEGER };
  await assert.rejects(vault.press(await vault.change(byIssuer(vault, "Bank"), last)), isInputError("counter"));
  await assert.rejects(vault.press(byIssuer(vault, "AWS")), isInputError("type"));

  await vault.remove([byIssuer(vault, "Bank")]);
  await assert.rejects(vault.press({ ...byIssuer(vault, "AWS"), key: "gone" }), isConflict(true));
});

test("concurrent operations run in sequence", async () => {
  const { kept, vault } = await seedVault();
  const fresh = check({ issuer: "New", secret: KEYS[3] });

  const both = await Promise.all([vault.add([fresh]), vault.add([fresh])]);
  assert.deepEqual(
    both.map(({ added }) => added.length),
    [1, 0],
  );

  const entry = byIssuer(vault, "New");
  const [moved, refused] = await Promise.allSettled([
    vault.change(entry, { ...fresh, account: "a" }),
    vault.change(entry, { ...fresh, account: "b" }),
  ]);
  assert.deepEqual([moved.status, refused.status], ["fulfilled", "rejected"]);
});

test("write whose response was lost is not applied twice", async () => {
  const { kept, vault } = await seedVault();
  const fresh = check({ issuer: "New", secret: KEYS[3] });
  kept.fromNextWrite = ["lost", "away"];

  await assert.rejects(vault.add([fresh]), ApiError);
  assert.deepEqual(await vault.add([fresh]), { added: [], restored: 0, updated: 0 });

  const entry = byIssuer(vault, "New");
  const renamed = { ...fresh, account: "ada" };
  kept.fromNextWrite = ["lost", "away"];
  await assert.rejects(vault.change(entry, renamed), ApiError);
  assert.equal((await vault.change(entry, renamed)).rev, 2);
  assert.equal((await open(kept)).entries.length, 4);
});

test("write whose response was lost is confirmed by reloading", async () => {
  const { kept, vault } = await seedVault();
  const lost = (/** @type {() => Promise<any>} */ fn) => {
    kept.fromNextWrite = ["lost"];
    return fn();
  };
  const fresh = check({ issuer: "New", secret: KEYS[3] });

  assert.equal((await lost(() => vault.add([fresh]))).added[0]?.otp?.issuer, "New");
  assert.equal((await lost(() => vault.change(byIssuer(vault, "New"), { ...fresh, account: "ada" }))).rev, 2);
  assert.deepEqual(await lost(() => vault.press(byIssuer(vault, "Bank"))), { code: await hotp(token, 5), counter: 5 });

  const entry = byIssuer(vault, "New");
  await lost(() => vault.trash(entry, 20_000));
  assert.deepEqual(names(vault), ["AWS/ops", "Bank/token", "GitHub/ada"]);

  await lost(() => vault.restore(entry));
  assert.deepEqual(byIssuer(vault, "New").otp, entry.otp);

  const {
    added: [old],
  } = await lost(() => vault.add([check({ account: "old", secret: "MFRGGZDF" })], { old: true }));
  assert.equal((await lost(() => vault.change(old, { ...old.otp, account: "older" }))).name, "older");
  assert.deepEqual(names(await open(kept)), names(vault));
});

test("write with an unknown outcome is reported as unconfirmed", async () => {
  const { kept, vault } = await seedVault();
  const other = await open(kept);
  await other.trash(byIssuer(other, "AWS"), 20_000);
  const github = byIssuer(vault, "GitHub");
  const bank = byIssuer(vault, "Bank");
  const isUnconfirmed = (/** @type {any} */ error) => error instanceof ApiError && error.kind === "unconfirmed";
  kept.fromNextWrite = ["away"];

  await assert.rejects(vault.remove([github]), isUnconfirmed);
  assert.deepEqual(names(vault), ["Bank/token", "GitHub/ada"], "loaded at once");

  for (const fn of [
    () => vault.remove([github]),
    () => vault.trash(github, 20_000),
    () => vault.press(bank),
    () => vault.change(github, aws),
    () => vault.add([aws]),
  ]) {
    for (const failure of ["away", 503]) {
      kept.fromNextWrite = [failure, "away"];
      await assert.rejects(fn(), isUnconfirmed);
    }
  }

  kept.fromNextWrite = ["lost", "away"];
  await assert.rejects(vault.trash(github, 20_000), isUnconfirmed);

  await vault.refresh();
  assert.deepEqual(names(vault), ["Bank/token"]);

  kept.next = ["away"];
  await assert.rejects(vault.press(bank), { kind: "offline" }, "nothing is sent if the check before it fails");
});

test("delete with a lost response is not confirmed if another device edited the entry", async () => {
  const { kept, vault } = await seedVault();
  const other = await open(Object.assign(new FakeVaultServer(), { lists: kept.lists }));
  kept.fromNextWrite = ["lost"];
  kept.meanwhile = (method) => method === "PATCH" && other.press(byIssuer(other, "Bank"));
  await assert.rejects(vault.remove([byIssuer(vault, "Bank")]), isConflict(false));
  assert.equal(byIssuer(vault, "Bank").rev, 2);
});

test("beforeunload prompt appears only while it is enabled", () => {
  const tab = /** @type {any} */ ({ onbeforeunload: null });
  askBeforeLeaving(true, tab);
  assert.equal(tab.onbeforeunload(), true, "any value but null makes the browser ask");
  askBeforeLeaving(false, tab);
  assert.equal(tab.onbeforeunload, null);
});

test("tampered entry is marked, and the others still work", async () => {
  const { kept, vault } = await seedVault();
  const list = kept.lists.get(vault.identity.own.id) ?? [];
  const good = byIssuer(vault, "GitHub");
  const stranger = await Vault.open(newUuid(), new Server(kept.fetch));
  await stranger.add([github]);

  const bytes = (/** @type {string} */ blob) => Buffer.from(blob.slice(3), "base64url");
  const blob = (/** @type {Buffer} */ bytes) => `v2.${bytes.toString("base64url")}`;
  const flipped = (/** @type {number} */ at) =>
    blob(bytes(good.blob).map((byte, index, all) => byte ^ Number(index === at || index === at + all.length)));
  const tampered = {
    [flipped(0)]: "changed", // nonce
    [flipped(20)]: "changed", // ciphertext
    [flipped(-1)]: "changed", // tag
    [blob(bytes(good.blob).subarray(0, -1))]: "changed",
    [blob(bytes(good.blob).subarray(0, 20))]: "shape",
    [stranger.entries[0]?.blob ?? ""]: "changed",
    "v9.what": "shape",
  };
  kept.lists.set(vault.identity.own.id, [
    ...Object.keys(tampered).map((enc_secret) => ({ enc_secret, name: null })),
    ...list,
  ]);

  const again = await open(kept);
  const broken = Object.fromEntries(again.entries.filter(({ error }) => error).map(({ blob, error }) => [blob, error]));
  assert.deepEqual(broken, tampered);
  assert.deepEqual(names(again).slice(0, 3), ["AWS/ops", "Bank/token", "GitHub/ada"], "what cannot be read comes last");
  assert.equal(new Set(again.entries.map(({ key }) => key)).size, 10);
  assert.equal((await again.press(byIssuer(again, "Bank"))).counter, 5);

  for (const entry of again.entries.filter(({ error }) => error)) {
    await assert.rejects(again.codeOf(entry, 0), isInputError("type"));
    await again.remove([entry]);
  }
  assert.equal(again.entries.length, 3);
});

test("replayed revision does not become a second entry", async () => {
  const { kept, vault } = await seedVault();
  const past = byIssuer(vault, "Bank");
  await vault.press(past);
  (kept.lists.get(vault.identity.own.id) ?? []).unshift({ enc_secret: past.blob, name: null });

  for (const device of [vault, await open(kept)]) {
    await device.refresh();
    assert.deepEqual(names(device), ["AWS/ops", "Bank/token", "GitHub/ada", "superseded"]);
    assert.equal(byIssuer(device, "Bank").rev, 2);
    assert.equal(new Set(device.entries.map(({ key }) => key)).size, 4);
  }
  assert.equal((await vault.press(past)).counter, 6);
});

test("device that saw a newer revision keeps it after a rollback, and never repeats its counter", async () => {
  const { kept, vault } = await seedVault();
  const past = structuredClone(kept.lists.get(vault.identity.own.id) ?? []);
  await vault.press(byIssuer(vault, "Bank"));
  kept.lists.set(vault.identity.own.id, past);

  await vault.refresh();

  assert.deepEqual(vault.missing, [byIssuer(vault, "Bank")]);
  assert.equal((await vault.press(byIssuer(vault, "Bank"))).counter, 6);
  assert.deepEqual([vault.missing, names(await open(kept))], [[], ["AWS/ops", "Bank/token", "GitHub/ada"]]);
});

test("reloading preserves the keys and object identity of unchanged entries", async () => {
  const { kept, vault } = await seedVault();
  await vault.add([check({ issuer: "Zzz", secret: "MFRGGZDF" })], { old: true });
  const before = [...vault.entries];
  const other = await open(kept);
  await other.press(byIssuer(other, "Bank"));
  await other.add([check({ issuer: "Aaa", secret: KEYS[3] })]);

  await vault.refresh();

  assert.deepEqual(names(vault), ["/Zzz", "Aaa/", "AWS/ops", "Bank/token", "GitHub/ada"]);
  const after = vault.entries.filter((_, at) => at !== 1);
  assert.deepEqual(
    after.map(({ key }) => key),
    before.map(({ key }) => key),
  );
  assert.deepEqual(
    after.map((entry, at) => entry === before[at]),
    [true, true, false, true],
  );
});

test("open2fa format accepts only settings that open2fa supports", async () => {
  const fake = new FakeVaultServer();
  const vault = await open(fake);

  for (const otp of [aws, token, { ...github, digits: 8 }, { ...github, period: 60 }]) {
    await assert.rejects(vault.add([github, otp], { old: true }), isInputError("old"));
  }
  assert.equal(vault.isNew, true);

  const nameless = check({ secret: KEYS[3], account: "mail" });
  const { added } = await vault.add([github, nameless], { old: true });
  assert.deepEqual(
    added.map(({ format, otp, rev, id }) => [format, otp?.account, rev, id]),
    [
      ["old", "GitHub:ada", 0, ""],
      ["old", "mail", 0, ""],
    ],
  );

  // The output of `O2FAUUID(UUID).remote.encrypt("JBSWY3DPEHPK3PXP")` in open2fa 1.4.6.
  assert.deepEqual(fake.lists.get(vault.identity.old.id)?.[0], {
    enc_secret: "4vJguvVeXhcPYCuKR25gF8DeXEoDP3aBf226fQJaubxM",
    name: "GitHub:ada",
  });
  assert.equal(fake.lists.get(vault.identity.own.id), undefined);
  assert.deepEqual(await vault.add([github]), { added: [], restored: 0, updated: 0 });
});

test("legacy entry can be renamed and removed", async () => {
  const fake = new FakeVaultServer();
  const vault = await open(fake);

  await vault.add([github], { old: true });
  const [entry] = vault.entries;
  assert.ok(entry?.otp);

  const renamed = await vault.change(entry, { ...entry.otp, account: "work" });
  assert.deepEqual([renamed.key, renamed.blob, renamed.otp?.account], [entry.key, entry.blob, "work"]);
  await assert.rejects(vault.change(renamed, aws), isInputError("old"));
  await assert.rejects(vault.change(renamed, { ...github, secret: KEYS[3] }), isInputError("old"));

  const other = await open(fake);
  await vault.trash(renamed, 20_000);
  await assert.rejects(
    other.change(other.entries[0], entry.otp),
    isConflict(true),
    "what is gone does not come back under another name",
  );
  assert.deepEqual(other.entries, []);
});

test("legacy, current and unreadable entries are listed together", async () => {
  const { kept, vault } = await seedVault();
  const blob = "4vJguvVeXhcPYCuKR25gF8DeXEoDP3aBf226fQJaubxM";
  kept.lists.set(vault.identity.old.id, [
    { enc_secret: blob, name: null },
    { enc_secret: "junk", name: "Broken" },
  ]);

  await vault.refresh();

  assert.deepEqual(names(vault), ["/", "AWS/ops", "Bank/token", "GitHub/ada", "shape"]);
  assert.deepEqual(
    vault.entries.map(({ format }) => format),
    ["old", "own", "own", "own", "old"],
  );
  assert.equal(vault.entries[4]?.name, "Broken");
});

test("legacy entry stays readable with a name of any length or content", async () => {
  const fake = new FakeVaultServer();
  const blobs = [
    "4vJguvVeXhcPYCuKR25gF8DeXEoDP3aBf226fQJaubxM",
    "A5fd494Ymxd4CLkZqeui8T559RayPBxWKfxs7KYrLpxTpxgNWEpsTeT982Wsf4Roes",
  ];
  const vault = await open(fake);
  const long = "n".repeat(512);
  fake.lists.set(vault.identity.old.id, [
    { enc_secret: blobs[0] ?? "", name: long },
    { enc_secret: blobs[1] ?? "", name: "a\u0000\n b" },
  ]);

  await vault.refresh();

  assert.deepEqual(
    vault.entries.map(({ otp, name }) => [otp?.account, name]),
    [
      ["a b", "a\u0000\n b"],
      ["n".repeat(200), long],
    ],
  );
});

test("conversion adds the new entry, with both names, before removing the legacy one", async () => {
  const fake = new FakeVaultServer();
  const vault = await open(fake);
  const plain = check({ account: "mail", secret: KEYS[1] });
  const unchanged = check({ account: "stays", secret: KEYS[3] });
  await vault.add([github, plain, unchanged], { old: true });
  const old = vault.entries.filter(({ otp }) => otp?.account !== "stays");
  const before = fake.asked.length;

  const added = await vault.convert(old);

  assert.deepEqual(
    added.map(({ otp, format }) => [format, otp]),
    [
      ["own", plain],
      ["own", github],
    ],
  );
  assert.deepEqual(
    fake.asked
      .slice(before)
      .filter(({ method }) => method !== "GET")
      .map(({ method, hash }) => [method, hash === vault.identity.own.id]),
    [
      ["PATCH", true],
      ["PATCH", false],
    ],
  );
  assert.deepEqual(names(await open(fake)), names(vault));
  assert.deepEqual(names(vault), ["/mail", "/stays", "GitHub/ada"]);
});

test("interrupted conversion can be resumed", async () => {
  const fake = new FakeVaultServer();
  const vault = await open(fake);
  await vault.add([github], { old: true });
  fake.fromNextWrite = [undefined, 503];

  await assert.rejects(vault.convert([...vault.entries]), ApiError);
  assert.deepEqual(
    (await reloaded(vault)).entries.map(({ format }) => format).sort(),
    ["old", "own"],
    "nothing is lost",
  );
  assert.deepEqual(await vault.convert([...vault.entries]), []);
  assert.deepEqual(
    vault.entries.map(({ format, otp }) => [format, otp]),
    [["own", github]],
  );
});

test("code is returned with the next code and its remaining time", async () => {
  const { vault } = await seedVault();

  const entry = byIssuer(vault, "AWS");
  assert.deepEqual(await vault.codeOf(entry, 1763800031.5), {
    code: await totp(aws, 1763800031),
    next: await totp(aws, 1763800091),
    left: 48.5,
  });
  await assert.rejects(vault.codeOf(byIssuer(vault, "Bank"), 0), isInputError("type"));
});

test("exported entries can be added to another vault", async () => {
  const { vault } = await seedVault();
  const uris = vault.entries.flatMap(({ otp }) => (otp ? format(otp) : []));
  const other = await Vault.open(newUuid(), new Server(new FakeVaultServer().fetch));

  await other.add(read({ text: uris.join("\n") }).items);

  assert.deepEqual(
    other.entries.map(({ otp }) => otp),
    vault.entries.map(({ otp }) => otp),
  );
});
