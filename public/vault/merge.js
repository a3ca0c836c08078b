// @ts-check
/**
 * Plans how to merge new entries into a vault. An entry that the vault already has is not added again, but is restored
 * if it is in the trash. If the vault has the key with another name, other settings or without the note, the person
 * chooses what happens.
 */
import { isTrashed } from "./entries.js";
import { checkItem } from "./otp.js";
import { ANNOTATIONS, annotate, differences, groupByKey } from "./sameness.js";
import { fits } from "./sealed.js";

/**
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./otp.js").Item} Item
 * @typedef {import("./sameness.js").Aspect} Aspect
 * @typedef {"long-note" | "long-tags"} LossKind
 * @typedef {"both" | "update" | "keep"} Choice add the item as a second entry; give the vault's entry the item's name
 * and settings, and add the item's annotations to it; or leave the vault as it is
 * @typedef {{ entry: Entry & { item: Item }, item: Item, aspects: Aspect[] }} Match an item, and the vault's most similar
 * entry with the same key
 * @typedef {Match & { id: string, choices: Choice[], suggestion: Choice }} Question `id` stays the same for as long as
 * both sides do
 *
 * @typedef {object} Plan
 * @property {Item[]} fresh the entries to add
 * @property {Map<Entry, Item>} updates the entries of the vault that change, or leave the trash
 * @property {Entry[]} known the entries of the vault that stay as they are
 * @property {Question[]} questions
 * @property {{ kind: LossKind, item: Item }[]} losses the notes and tags that the vault cannot hold
 * @property {Item[]} accepted the input without those notes and tags
 */

/**
 * The ways to shrink an entry that is too large to store, in the order in which they are tried: drop nothing, drop the
 * imported tags, drop the imported note, or drop both.
 * @type {LossKind[][]}
 */
const REDUCTIONS = [[], ["long-tags"], ["long-note"], ["long-note", "long-tags"]];

/** The aspects that people change when they tidy their vault. @type {Aspect[]} */
const TIDIED = ["name", "tags", "pinned"];

/** For each reason why an entry cannot be imported in full, the fields that are cleared. */
const EMPTIED = { "long-note": { note: "" }, "long-tags": { tags: [] } };

/**
 * @param {Item[]} given
 * @param {readonly Entry[]} entries
 * @param {ReadonlyMap<string, Choice>} [answers] by the IDs of the questions. The others get their suggestion. Without
 * `answers`, nobody is asked, so an item with another name is added instead of being left out.
 * @returns {Plan}
 */
export function planMerge(given, entries, answers) {
  /** @type {Plan} */
  const plan = { fresh: [], updates: new Map(), known: [], questions: [], losses: [], accepted: [] };
  for (const item of given) {
    const losses = REDUCTIONS.find((kinds) => fits(without(item, kinds))) ?? [];
    plan.losses.push(...losses.map((kind) => ({ kind, item })));
    plan.accepted.push(without(item, losses));
  }

  const items = withoutRepeats(plan.accepted);
  const matches = match(items, entries);
  const trashed = groupByKey(entries.filter(isTrashed));
  for (const [index, item] of items.entries()) {
    const found = matches.get(item);
    const question = found && !isTrashed(found.entry) && found.aspects.length > 0 ? ask(found, index) : null;
    if (question) plan.questions.push(question);
    const answer = question && answerTo(question, answers);

    if (!found || answer === "both") plan.fresh.push(withTrashedCounter(item, trashed.get(item.secret)));
    else if (answer === "update") plan.updates.set(found.entry, updated(found));
    else if (isTrashed(found.entry)) plan.updates.set(found.entry, withTrashedCounter(updated(found), [found.entry]));
    else plan.known.push(found.entry);
  }
  return plan;
}

/** @param {Question} question @param {ReadonlyMap<string, Choice>} [answers] @returns {Choice} */
function answerTo({ id, choices, suggestion, aspects }, answers) {
  if (!answers && suggestion === "keep" && aspects.includes("name")) return "both";
  return choices.find((choice) => choice === answers?.get(id)) ?? suggestion;
}

/**
 * Gives an HOTP item at least the counter of the trashed entries with its key, because the codes before it have been used.
 * @param {Item} item
 * @param {{ item: Item }[]} [twins]
 * @returns {Item}
 */
function withTrashedCounter(item, twins = []) {
  if (item.type !== "hotp") return item;
  const counters = twins.map((twin) => (twin.item.type === "hotp" ? twin.item.counter : 0));
  return { ...item, counter: Math.max(item.counter, ...counters) };
}

/** @param {Item} item @param {LossKind[]} losses */
const without = (item, losses) => losses.reduce((rest, kind) => checkItem({ ...rest, ...EMPTIED[kind] }), item);

/** Returns the aspects that tell two accounts apart. A counter only grows with use. @param {Aspect[]} aspects */
const identityAspects = (aspects) =>
  aspects.filter((aspect) => aspect !== "counter" && !ANNOTATIONS.some((it) => it === aspect));

/** Returns whether two entries that differ in these aspects are states of one account. @param {Aspect[]} aspects */
const isOneAccount = (aspects) => identityAspects(aspects).length === 0;

/** Combines the items that differ at most in their annotations and counters, as far as those fit. @param {Item[]} items */
function withoutRepeats(items) {
  /** @type {{ item: Item }[]} */
  const distinct = [];
  /** @type {Map<string, typeof distinct>} */
  const byKey = new Map();

  for (const item of items) {
    const twins = byKey.get(item.secret) ?? [];
    const earlier = twins.find((it) => isOneAccount(differences(it.item, item)) && fits(annotate(it.item, item)));
    if (earlier) {
      earlier.item = combine(annotate(earlier.item, item), item);
    } else {
      const first = { item };
      distinct.push(first);
      byKey.set(item.secret, [...twins, first]);
    }
  }
  return distinct.map(({ item }) => item);
}

/**
 * Pairs items with entries that have the same key, the most similar first. Only one item can change an entry, so a file
 * with two accounts that share a key never squeezes them into one. An entry in the trash comes back only for an item
 * with its name and its settings, whatever its counter is.
 * @param {Item[]} items
 * @param {readonly Entry[]} entries
 */
function match(items, entries) {
  const twins = groupByKey(entries);
  const pairs = items
    .flatMap((item) =>
      (twins.get(item.secret) ?? []).map((entry) => ({ entry, item, aspects: differences(entry.item, item) })),
    )
    .filter((pair) => !isTrashed(pair.entry) || (isOneAccount(pair.aspects) && fits(updated(pair))));
  const distance = (/** @type {Match} */ { entry, aspects }) =>
    100 * identityAspects(aspects).length + (isTrashed(entry) ? 10 : 0) + aspects.length;

  /** @type {Map<Item, Match>} */
  const matches = new Map();
  const taken = new Set();
  for (const pair of pairs.sort((a, b) => distance(a) - distance(b))) {
    if (matches.has(pair.item) || (taken.has(pair.entry) && distance(pair) > 0)) continue;
    matches.set(pair.item, pair);
    taken.add(pair.entry);
  }
  return matches;
}

/** Returns the entry as the choice `update` would leave it. @param {Match} match */
function updated({ entry: { item: known }, item, aspects }) {
  const { issuer, account } = aspects.includes("name") ? item : known;
  const { note, tags, pinned } = known;
  return annotate({ ...item, issuer, account, note, tags, pinned }, item);
}

/**
 * Lists the possible choices, and suggests the one that loses nothing. Of two HOTP counters, that is the higher one,
 * because the codes before it have been used. An item that brings only another name, tags or a pin is taken for an entry
 * that its owner has tidied since it was first imported.
 * @param {Match} found
 * @param {number} index of the item
 * @returns {Question}
 */
function ask(found, index) {
  const { entry, item, aspects } = found;
  const canUpdate = entry.format === "own" && fits(updated(found));
  const isSameAccount = isOneAccount(aspects) || item.type === "share";
  const isBehind = item.type === "hotp" && entry.item.type === "hotp" && item.counter < entry.item.counter;
  const isNothingNew = (/** @type {Aspect} */ aspect) => TIDIED.includes(aspect) || (aspect === "counter" && isBehind);
  const isTidied = !isSameAccount && aspects.every(isNothingNew);

  return {
    ...found,
    id: `${index} ${entry.blob} ${entry.name}`,
    choices: canUpdate ? ["both", "update", "keep"] : ["both", "keep"],
    suggestion: isTidied ? "keep" : !isSameAccount || !canUpdate ? "both" : isBehind ? "keep" : "update",
  };
}

/**
 * Combines two revisions of an entry that were changed independently. The result is `preferred`, with the higher counter,
 * and with the other's note and tags if they fit.
 * @param {Item} preferred
 * @param {Item} other
 */
export function combine(preferred, other) {
  const isBehind = preferred.type === "hotp" && other.type === "hotp" && preferred.counter < other.counter;
  const item = isBehind ? { ...preferred, counter: other.counter } : preferred;
  const annotated = annotate(item, { note: other.note, tags: other.tags });
  return fits(annotated) ? annotated : item;
}
