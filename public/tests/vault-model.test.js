// A phone and two tabs of a laptop use one vault in a random order, with the real modules apart from the page's.
// `vault-model.js` checks each step.
//
// PROPTEST_CASES sets the number of histories and PROPTEST_RNG_SEED the seed, as for the Rust tests.
import { test } from "node:test";

import * as fc from "../../end2end/node_modules/fast-check/lib/fast-check.js";
import { World } from "./vault-model.js";

// There are few keys, names and notes, so that entries often resemble each other.
const names = fc.constantFrom(
  { issuer: "Microsoft 365", account: "ada" },
  { issuer: "Azure Portal", account: "ada" },
  { issuer: "", account: "host:root" },
);
const note = fc.constantFrom("", "", "1111-2222", "3333-4444");
const settings = fc.constantFrom(
  {},
  {},
  { algorithm: "SHA256", period: 60 },
  { type: "hotp", counter: 3 },
  { type: "hotp", counter: 50 },
);
const secret = fc.constantFrom("JBSWY3DPEHPK3PXP", "GEZDGNBVGY3TQOJQ", "MFRGGZDFMZTWQ2LK");
const tags = fc.constantFrom([], ["Work"]);
const item = fc.tuple(names, settings, fc.record({ secret, note, tags })).map((parts) => Object.assign({}, ...parts));

const items = fc.array(item, { minLength: 1, maxLength: 3 });
// `null` stands for a file that was imported before.
const file = fc.oneof(items, fc.constant(null), fc.constant(null));
const edit = fc.oneof(names, names, fc.record({ note }));

const command = (weight, name, more = {}) => ({
  weight,
  arbitrary: fc.record({ name: fc.constant(name), pick: fc.nat(5), ...more }),
});

const changes = [
  command(5, "import", { items: file }),
  command(3, "edit", { edit }),
  command(2, "edit", { edit: fc.record({ tags }) }),
  command(1, "pin"),
  command(3, "press"),
  command(3, "trash"),
  command(1, "restore"),
];

const commands = [
  ...changes,
  command(3, "emptyTrash"),
  command(3, "export"),
  command(2, "wait"),
  command(2, "upload"),
  command(1, "discard"),
  command(4, "unlock", { withLatestSecret: fc.constantFrom(true, true, false) }),
  command(2, "connect", { isOnline: fc.constantFrom(true, true, false) }),
  command(1, "lock", { allTabs: fc.boolean() }),
  command(5, "openDialog", { dialog: fc.constant("import"), items: file }),
  command(2, "openDialog", { dialog: fc.constantFrom("edit", "emptyTrash"), edit }),
  command(2, "replaceSecret"),
  command(2, "rarely", { event: fc.constantFrom("deleteVault", "loseVault", "restoreBackup", "restoreBackup") }),
];

const stepOf = (commands) =>
  fc.record({
    device: fc.nat(2),
    action: fc.oneof(...commands),
    // What becomes of the action's writes: see `FakeVaultServer.next`.
    failures: fc.constantFrom([], [], [], [], ["lost"], ["lost", "away"], ["away"], [undefined, "lost", "away"], [507]),
    // What the other device does just before one of those writes arrives.
    meanwhile: fc.option(fc.record({ action: fc.oneof(...changes), beforeWrite: fc.nat(2) }), { freq: 2 }),
  });

const history = fc.record({
  phoneKeepsCopies: fc.boolean(),
  items,
  // Each history uses only some of the commands, so that those meet each other more often.
  steps: fc
    .subarray(commands, { minLength: 4 })
    .chain((some) => fc.array(stepOf(some), { maxLength: 40, size: "max" })),
});

async function play({ phoneKeepsCopies, items, steps }) {
  const world = await World.create(phoneKeepsCopies, items);
  for (const step of steps) await world.step(step);
}

test("no history of three tabs loses or doubles an entry, or tells anybody something untrue", () =>
  fc.assert(fc.property(history, play), {
    numRuns: Number(process.env.PROPTEST_CASES ?? 200),
    seed: Number(process.env.PROPTEST_RNG_SEED ?? 1),
  }));
