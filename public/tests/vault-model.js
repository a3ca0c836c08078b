// What must be true after each step of `vault-model.test.js`. The truth is what the server stores, together with what
// has really become of each secret. Everything that a device shows or reports is compared with that.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";

import { HOTP, TOTP } from "../../end2end/node_modules/otpauth/dist/otpauth.node.mjs";
import { Reader } from "../vault/entries.js";
import { ApiError, Conflict, Ended, InputError } from "../vault/error.js";
import { identify, newUuid } from "../vault/identity.js";
import { read } from "../vault/imports/links.js";
import { planMerge } from "../vault/merge.js";
import { check } from "../vault/otp.js";
import { formatAnnotated } from "../vault/otpauth.js";
import { beginReplacement, endReplacement, moveEntries } from "../vault/replacement.js";
import { Vault } from "../vault/vault.js";
import { Browser, Tab } from "./vault-model-tab.js";

const DAY = 20_822;
const NOW = 1_800_000_000;

const isListed = ({ trashedOn }) => trashedOn === undefined;
const byId = (entries, { id }) => entries.find((entry) => entry.id === id);
const stateOf = (entries) => Object.fromEntries(entries.map(({ id, item, trashedOn }) => [id, { item, trashedOn }]));

const hasNote = (item, note = "") => note.split("\n\n").every((part) => (item.note ?? "").includes(part));

/** Whether `item` has all that `wanted` has: its key, names and settings, at least its counter, and its note. */
const covers = (item, { note, counter = 0, pinned, tags, ...rest }) =>
  Object.entries(rest).every(([field, value]) => item[field] === value) &&
  (item.counter ?? 0) >= counter &&
  hasNote(item, note);

const renamed = (item, { issuer, account }) => ({ ...item, issuer, account });

/** Whether a device's revision of an entry may have a change that the server has lost. */
const isAhead = (held, stored) =>
  held && (!stored || held.rev > stored.rev || (held.rev === stored.rev && !isDeepStrictEqual(held.item, stored.item)));

/** Runs an action, and returns `done`, `unconfirmed`, `refused`, or what has ended the vault. */
async function outcomeOf(action) {
  try {
    await action();
    return "done";
  } catch (error) {
    if (error instanceof Ended) return error.event;
    if (error instanceof ApiError && error.kind === "unconfirmed") return "unconfirmed";
    if (error instanceof ApiError || error instanceof Conflict || error instanceof InputError) return "refused";
    throw error;
  }
}

export class World {
  #lists = new Map();
  /** For each secret, its reader and its `fate`: `live`, `replaced` or `deleted`. */
  #vaults = new Map();
  #latestSecret = "";
  /** The server's lists before each step. */
  #backups = [];
  /** The IDs of the entries that were deleted permanently, unless the server has lost that change since. */
  #deleted = new Set();
  /** The files that have been imported. */
  #files = [];
  /** For each entry's ID, the item from which it was imported. */
  #origins = new Map();

  /** Creates a vault from a file, and opens it in two tabs of a laptop that keeps a copy, and on a phone. */
  static async create(phoneKeepsCopies, items) {
    const world = new World();
    const [laptop, phone] = [new Browser(true), new Browser(phoneKeepsCopies)];
    world.devices = [laptop, phone, laptop].map((browser) => new Tab(world.#lists, browser));
    await world.#createVault(world.devices[0]);
    await world.step({ device: 0, action: { name: "import", items } });
    for (const device of world.devices.slice(1)) await world.unlock(device, { withLatestSecret: true });
    return world;
  }

  async step({ device: number, action, failures = [], meanwhile = null }) {
    const device = this.devices[number];
    if (!device.vault && !["unlock", "connect"].includes(action.name))
      return this.unlock(device, { withLatestSecret: true });
    // A dialog is modal, so the next thing that the person does in its tab is to submit it.
    if (device.dialog && !["unlock", "connect", "lock", "wait"].includes(action.name))
      [action, device.dialog] = [device.dialog, null];
    const name = action.event ?? action.name;

    this.#backups.push({ lists: new Map(this.#lists), deleted: new Set(this.#deleted) });
    let writes = 0;
    const turn = { ...action, hasFailures: failures.length > 0, before: await this.#stored(device.secret) };
    device.network.fromNextWrite = [...failures];
    device.network.meanwhile = async (method) => {
      if (method === "GET" || writes++ !== meanwhile?.beforeWrite) return;
      await this.step({ device: number === 1 ? 0 : 1, action: meanwhile.action });
      if ((await this.#fateOf(device.secret)) === "live") turn.before = await this.#stored(device.secret);
    };
    await this[name](device, turn);
    Object.assign(device.network, { next: [], fromNextWrite: [], meanwhile: () => {} });
  }

  connect(device, { isOnline }) {
    device.browser.isOnline = isOnline;
  }

  /** Locks one tab, as the idle timeout does, or all tabs of its browser, as the button does. */
  lock(device, { allTabs }) {
    for (const tab of this.devices) if (allTabs ? tab.browser === device.browser : tab === device) tab.lock();
  }

  /** Opens a dialog, which stays open while other tabs and devices go on. */
  async openDialog(device, { dialog, pick, edit, items: chosen }) {
    if (dialog === "import") await this.wait(device);
    const { vault, secret } = device;
    if (!vault) return;
    const opened = { name: dialog, secret, pick, edit };

    if (dialog === "emptyTrash") device.dialog = { ...opened, trashed: vault.trashed };
    else if (dialog === "edit") device.dialog = { ...opened, entries: vault.entries };
    else {
      // The person chooses a new file or an earlier one, and leaves each question as it is preselected.
      const items = chosen ?? this.#files[pick % this.#files.length];
      const { questions } = planMerge(items.map(check), vault.all, new Map());
      const answers = new Map(questions.map(({ id, suggestion }) => [id, suggestion]));
      const leftOut = questions.filter(({ suggestion }) => suggestion === "keep").map(({ item }) => item);
      device.dialog = { ...opened, items, answers, leftOut };
    }
  }

  async unlock(device, turn) {
    if (turn.withLatestSecret) device.secret = this.#latestSecret;
    device.lock();
    if (device.dialog?.secret !== device.secret) device.dialog = null;
    const { secret, copies, server } = device;
    turn.before = await this.#stored(secret);

    const outcome = await outcomeOf(async () => (device.vault = await Vault.open(secret, server, copies)));

    if (!device.isOnline && !device.held.has(secret)) return assert.equal(outcome, "refused", "opens without a copy");
    if (await this.#expectEnding(device, outcome)) return;
    assert.equal(outcome, "done", "does not unlock");
    device.shown = device.held.get(secret) ?? [];
    // Entries get new keys when a vault is unlocked.
    const withNewKey = (entry) => ({ ...entry, key: byId(device.vault.all, entry)?.key ?? "deleted" });
    if (device.dialog) device.dialog.entries = device.dialog.entries.map(withNewKey);
    await this.#checkView(device);
    // The server has lost the vault, and the person uses its secret anyway.
    if (device.vault.isNew)
      await this.#change(
        device,
        turn,
        () => device.vault.create(),
        () => false,
        () => {},
      );
  }

  /** Lets enough time pass for the page's check in the background. */
  async wait(device) {
    if (!(await this.#expectEnding(device, await outcomeOf(() => device.vault.refresh()))))
      await this.#checkView(device);
  }

  async export(device) {
    await this.wait(device);
    const items = device.vault?.entries.map(({ item }) => item) ?? [];
    assert.deepEqual(read({ text: items.map(formatAnnotated).join("\n") }).items, items, "export comes back changed");
  }

  import(device, turn) {
    const file = turn.items ?? this.#files[turn.pick % this.#files.length];
    const items = file.map(check);
    const { answers, leftOut = [] } = turn;
    if (!this.#files.includes(file)) this.#files.push(file);
    const touches = ({ item }) => items.some(({ secret }) => secret === item.secret);
    return this.#change(
      device,
      turn,
      () => device.vault.add(items, { answers }),
      touches,
      (after) => {
        // A lower counter is an earlier state of the same entry, and is not imported unless the person chooses that.
        const isBehind = (item) => (entry) =>
          entry.item.counter > item.counter && covers(entry.item, { ...item, note: "" });
        const listed = device.vault.entries.concat(after.filter(isListed));
        // An item may be left out only if the person was asked, and its codes are in the vault.
        const isLeftOut = (item) =>
          leftOut.some(({ secret }) => secret === item.secret) &&
          listed.some((entry) => covers(entry.item, renamed(item, entry.item)));
        for (const item of items.filter((it) => !isLeftOut(it)))
          assert.ok(
            listed.some((entry) => covers(entry.item, item) || isBehind(item)(entry)),
            "import drops an entry",
          );
        for (const entry of turn.before) {
          const now = byId(after, entry);
          const isCopied = isAhead(byId(device.held.get(device.secret), entry), entry);
          assert.ok(now && (isCopied || covers(now.item, entry.item)), "import damages an entry");
        }
        for (const entry of after.filter((it) => !byId([...turn.before, ...device.held.get(device.secret)], it))) {
          // After a restore, the device shows its own later revision of an entry in place of the server's.
          const shown = after.filter((it) => !isAhead(byId(device.held.get(device.secret), it), it));
          const twins = shown.filter((it) => isListed(it) && JSON.stringify(it.item) === JSON.stringify(entry.item));
          assert.equal(twins.length, 1, "import doubles an entry");
          this.#checkAdded(device, turn, entry, items);
        }
      },
    );
  }

  /** Checks that an import has not added what the vault had already, in an earlier or a later state. */
  #checkAdded(device, { before, answers }, { id, item }, items) {
    // A file with two accounts that share a key has to add one of them.
    const isAlone = items.filter(({ secret }) => secret === item.secret).length === 1;
    const known = before.filter((entry) => !isAhead(byId(device.held.get(device.secret), entry), entry));
    for (const entry of isAlone ? known : []) {
      const isLater = entry.item.counter > item.counter && covers(entry.item, { ...item, note: "" });
      assert.ok(!isLater, "import rewinds a counter");
      const isFromItem = isDeepStrictEqual(this.#origins.get(entry.id), item);
      const isTidied = isFromItem && isListed(entry) && covers(entry.item, renamed(item, entry.item));
      assert.ok(!answers || !isTidied, "import doubles a renamed entry");
    }
    this.#origins.set(id, item);
  }

  edit(device, turn) {
    return this.#changeOne(device, turn, turn.entries ?? device.vault.entries, async (entry) => {
      const edited = check({ ...entry.item, ...turn.edit });
      await device.vault.change(entry, edited);
      const typed = Object.keys(turn.edit).filter((field) => !isDeepStrictEqual(edited[field], entry.item[field]));
      return ({ item }) => ({ item: check({ ...item, ...Object.fromEntries(typed.map((it) => [it, edited[it]])) }) });
    });
  }

  pin(device, turn) {
    return this.#changeOne(device, turn, device.vault.entries, async (entry) => {
      await device.vault.pin(entry, true);
      return ({ item }) => ({ item: check({ ...item, pinned: true }) });
    });
  }

  press(device, turn) {
    const tokens = device.vault.entries.filter(({ item }) => item.type === "hotp");
    return this.#changeOne(device, turn, tokens, async (entry) => {
      const { code } = await device.vault.press(entry);
      return ({ item }) => {
        assert.equal(code, new HOTP(item).generate({ counter: item.counter }), "wrong or repeated HOTP code");
        return { item: { ...item, counter: item.counter + 1 } };
      };
    });
  }

  trash(device, turn) {
    return this.#changeOne(device, turn, device.vault.entries, async (entry) => {
      await device.vault.trash(entry, DAY);
      return ({ item }) => ({ item, trashedOn: DAY });
    });
  }

  restore(device, turn) {
    return this.#changeOne(device, turn, device.vault.trashed, async (entry) => {
      await device.vault.restore(entry);
      return ({ item }) => ({ item });
    });
  }

  emptyTrash(device, turn) {
    const [trashed, held] = [turn.trashed ?? device.vault.trashed, device.held.get(device.secret)];
    const touches = (entry) => byId(trashed, entry) && (!isListed(entry) || isAhead(byId(trashed, entry), entry));
    const remove = async () => {
      let isDone = false;
      try {
        await device.vault.remove(trashed);
        isDone = true;
        device.giveUp(trashed);
      } finally {
        // The server may have stored the deletion although its answer was lost.
        const after = await this.#stored(device.secret);
        const isGone = (entry) => byId(turn.before, entry) && !byId(after, entry);
        const isLostOnly = (entry) => isDone && this.#hasNotice(device.secret) && byId(held, entry);
        for (const entry of trashed) if (isGone(entry) || isLostOnly(entry)) this.#deleted.add(entry.id);
      }
    };
    return this.#change(device, turn, remove, touches, (after) =>
      assert.ok(!after.some(touches), "deleted entry stays"),
    );
  }

  upload(device, turn) {
    const held = device.held.get(device.secret);
    const touches = (entry) => isAhead(byId(held, entry), entry);
    return this.#change(
      device,
      turn,
      () => device.vault.upload(),
      touches,
      () => assert.deepEqual(device.vault.missing, [], "upload leaves an entry behind"),
    );
  }

  discard(device, turn) {
    const { missing } = device.vault;
    const discard = async () => {
      await device.vault.forget(missing);
      device.giveUp(missing);
    };
    return this.#change(
      device,
      turn,
      discard,
      () => false,
      () => {},
    );
  }

  async loseVault() {
    const { identity } = this.#vaults.get(this.#latestSecret);
    this.#lists.delete(identity.own.id);
    this.#deleted.clear();
  }

  restoreBackup(_, { pick }) {
    const { id } = this.#vaults.get(this.#latestSecret).identity.own;
    const { lists, deleted } = this.#backups.at(-2 - pick) ?? {};
    if (!lists?.has(id)) return;
    this.#lists.set(id, lists.get(id));
    this.#deleted = new Set(deleted);
  }

  async deleteVault(device, turn) {
    const counted = device.vault.all;
    const wasLive = (await this.#fateOf(device.secret)) === "live";
    const outcome = await outcomeOf(() => device.vault.destroy(counted));

    if (!wasLive) return void (await this.#expectEnding(device, outcome));
    if (!(await this.#hasEnded(device.secret))) {
      assert.notEqual(outcome, "done", "deleted vault lives on");
      return this.#checkView(device, { isCurrent: !turn.hasFailures });
    }
    assert.notEqual(outcome, "refused", "vault is deleted although that was refused");
    assert.ok(
      turn.before.every((entry) => byId(counted, entry)),
      "deletes an entry that was not counted",
    );
    this.#vaults.get(device.secret).fate = "deleted";
    this.#forget(device);
    await this.#createVault(device);
  }

  async replaceSecret(device, turn) {
    await this.wait(device);
    if (!device.vault || !device.isOnline || device.vault.missing.length > 0) return;
    const [previous, secret] = [device.secret, await this.#newSecret()];
    const next = await Vault.open(secret, device.server, device.copies);

    // The page tries again until it has finished, at the latest when the new secret is next used.
    const move = async () => {
      await beginReplacement(next, previous);
      assert.deepEqual((await moveEntries(next, device.server)).left, [], "entry is left under the old secret");
    };
    let tries = 0;
    while ((await outcomeOf(move)) !== "done") assert.ok((tries += 1) < 5, "move does not finish");
    device.network.meanwhile = () => {};
    while ((await outcomeOf(() => endReplacement(next))) !== "done") assert.ok((tries += 1) < 5, "marker stays");

    const moved = await this.#stored(secret);
    assert.equal(moved.length, turn.before.length, "move loses or doubles an entry");
    for (const entry of turn.before) {
      const copy = byId(moved, entry);
      assert.ok(covers(copy.item, entry.item) && copy.trashedOn === entry.trashedOn, "move loses a change");
      assert.deepEqual(copy.item.tags, entry.item.tags, "move brings back a tag");
    }
    assert.deepEqual(await this.#stored(previous), [], "old secret still has entries");
    this.#vaults.get(previous).fate = "replaced";
    this.#deleted.clear();
    this.#forget(device);
    [this.#latestSecret, device.secret, device.vault] = [secret, secret, next];
    await this.#checkView(device);
  }

  /**
   * Runs an action that changes the vault, and checks that it did what it reports, and nothing else.
   * @param touches says which entries it may change
   * @param checkDone checks the server's entries after a success
   */
  async #change(device, turn, action, touches, checkDone) {
    const outcome = await outcomeOf(action);

    const after = await this.#stored(device.secret);
    const isUnchanged = JSON.stringify(stateOf(after)) === JSON.stringify(stateOf(turn.before));
    if (await this.#expectEnding(device, outcome))
      return assert.deepEqual(after, [], "writes to a vault that has ended");
    assert.ok(device.isOnline || outcome === "refused", "reports a change while offline");
    assert.ok(outcome !== "refused" || isUnchanged, "refused change is stored");
    for (const entry of turn.before.filter((it) => !touches(it)))
      assert.deepEqual(stateOf([byId(after, entry) ?? {}]), stateOf([entry]), "changes another entry");

    if (outcome === "done") checkDone(after);
    await this.#checkView(device, { isCurrent: outcome === "done" || !turn.hasFailures });
  }

  /** Like `#change`, for one entry. `action` returns a function from that entry's old state to its new one. */
  #changeOne(device, turn, candidates, action) {
    const entry = candidates[turn.pick % candidates.length];
    if (!entry) return;
    const held = byId(device.held.get(device.secret), entry) ?? entry;
    let transform;
    const act = async () => (transform = await action(entry));
    return this.#change(
      device,
      turn,
      act,
      ({ id }) => id === entry.id,
      (after) => {
        const stored = byId(turn.before, entry);
        // If the server has gone back to an older revision, the two are combined, and neither note may be lost.
        if (stored && isAhead(held, stored))
          return assert.ok(hasNote(byId(after, entry).item, stored.item.note), "change overwrites a note");
        const expected = transform(stored ?? held);
        assert.deepEqual(
          stateOf([byId(after, entry) ?? {}]),
          stateOf([{ id: entry.id, ...expected }]),
          "change is lost",
        );
      },
    );
  }

  /** Checks that a device reports the end of its vault exactly when it can know of it. Returns whether it did. */
  async #expectEnding(device, outcome) {
    const fate = await this.#fateOf(device.secret);
    const canKnow = fate !== "live" && (device.isOnline || device.ended.has(device.secret));
    const told = ["replaced", "deleted"].includes(outcome) ? outcome : "live";
    assert.equal(told, canKnow ? fate : "live", `is not told that the vault is ${fate}`);
    if (!canKnow) return false;

    if (device.copies && device.held.has(device.secret)) {
      const remnant = await Vault.openRemnant(device.secret, device.server, device.copies);
      assert.deepEqual(stateOf(remnant.all), stateOf(device.held.get(device.secret)), "ending destroys the copy");
      device.ended.add(device.secret);
    }
    device.lock();
    return true;
  }

  /** Checks what a device shows against the server's entries, and against what it showed before. */
  async #checkView(device, { isCurrent = true } = {}) {
    const { vault, secret, isOnline } = device;
    const [stored, held] = [await this.#stored(secret), device.held.get(secret) ?? []];
    if (isCurrent || !isOnline) assert.equal(vault.isCopy, !isOnline, "does not say whether it shows a copy");

    if (!isOnline)
      return assert.deepEqual(stateOf(vault.all), stateOf(device.shown), "offline copy is not what the device had");
    if (isCurrent) {
      assert.ok(!vault.all.some(({ id }) => this.#deleted.has(id)), "deleted entry comes back");
      const isMissing = (entry) => byId(vault.missing, entry);
      const onServer = (entries) => stateOf(entries.filter((entry) => !isMissing(entry)));
      assert.deepEqual(onServer(vault.all), onServer(stored), "does not show the server's vault");
      for (const entry of vault.missing)
        assert.ok(isAhead(byId(held, entry), byId(stored, entry)), "calls a stored entry missing");
    }
    for (const entry of held.filter(({ id }) => !this.#deleted.has(id))) {
      const isKept = byId(vault.all, entry) || vault.all.some(({ item }) => covers(item, entry.item));
      assert.ok(isKept, "device loses an entry that the server lacks");
      const now = byId(vault.all, entry);
      if (now?.rev <= entry.rev) assert.ok(hasNote(now.item, entry.item.note), "device loses a note");
    }
    for (const entry of vault.entries.filter(({ item }) => item.type === "totp")) {
      const expected = new TOTP(entry.item).generate({ timestamp: NOW * 1000 });
      assert.equal((await vault.codeOf(entry, NOW)).code, expected, "wrong code");
    }
    device.held.set(secret, vault.all);
    device.shown = vault.all;
  }

  /** Removes a device's copy of its vault and locks its tabs, as the page does after it has ended that vault itself. */
  #forget(device) {
    this.lock(device, { allTabs: true });
    device.held.delete(device.secret);
    device.copies?.byVault.delete(device.secret);
  }

  async #createVault(device) {
    Object.assign(device.network, { next: [], fromNextWrite: [], meanwhile: () => {} });
    device.secret = this.#latestSecret = await this.#newSecret();
    device.vault = await Vault.open(device.secret, device.server, device.copies);
    await device.vault.create();
    await this.#checkView(device);
  }

  async #newSecret() {
    const identity = await identify(newUuid());
    this.#vaults.set(identity.uuid, { identity, reader: new Reader(identity), fate: "live" });
    return identity.uuid;
  }

  /** Decrypts all that the server has for a secret. */
  async #decrypt(secret) {
    const { identity, reader } = this.#vaults.get(secret);
    return (await reader.read([{ own: this.#lists.get(identity.own.id) ?? [], old: [] }]))[0];
  }

  #stored = async (secret) => (await this.#decrypt(secret)).filter(({ item }) => item);

  #hasNotice = (secret) => this.#lists.get(this.#vaults.get(secret).identity.own.id)?.length > 0;

  #hasEnded = async (secret) =>
    (await this.#decrypt(secret)).some(({ special }) => /deleted|replaced/u.test(special?.event));

  /** A move that is under way has replaced the secret as soon as it has left its notice. */
  async #fateOf(secret) {
    const { fate } = this.#vaults.get(secret);
    return fate === "live" && (await this.#hasEnded(secret)) ? "replaced" : fate;
  }
}
