// @ts-check
/** The list of an open vault's entries: sorts and filters them, and updates the codes of visible ones. */
import { query } from "./dom.js";
import { Row } from "./row.js";
import { interpolate } from "./messages.js";

/** @typedef {import("../vault.js").Entry} Entry */
/** @typedef {import("../vault.js").Vault} Vault */

/** @type {Record<string, (vault: Vault) => readonly Entry[]>} */
const ORDERS = {
  issuer: ({ entries }) => entries,
  account: ({ entries }) => [...entries].sort(byAccount),
  newest: ({ newestFirst }) => newestFirst,
};

/** @param {Entry} a @param {Entry} b */
function byAccount(a, b) {
  return (a.otp?.account ?? "").localeCompare(b.otp?.account ?? "", undefined, { sensitivity: "base" });
}

export class List {
  /** @type {Map<string, Row>} */
  #rows = new Map();
  /** @type {Set<Row>} */
  #visible = new Set();
  /** @type {Vault | null} */
  #vault = null;
  #order = "issuer";
  #term = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #root = query(HTMLUListElement, "[data-list]");
  #template = query(HTMLTemplateElement, "template[data-row]");
  #observer = new IntersectionObserver((changes) => this.#onIntersect(changes), { rootMargin: "200px 0px" });

  /** @param {import("./row.js").Actions} actions @param {() => number} clock seconds since the epoch */
  constructor(actions, clock) {
    this.acts = actions;
    this.clock = clock;
  }

  /** @param {Vault} vault */
  open(vault) {
    this.close();
    this.#vault = vault;
    this.refresh();
    this.#tick();
  }

  close() {
    clearTimeout(this.#timer);
    this.#observer.disconnect();
    this.#root.replaceChildren();
    this.#rows.clear();
    this.#visible.clear();
    this.#vault = null;
    this.#term = "";
  }

  /** Shows the vault's current entries. Keeps the rows of entries that still exist. */
  refresh() {
    if (!this.#vault) return;
    const before = this.#rows;
    const entries = ORDERS[this.#order]?.(this.#vault) ?? [];
    this.#rows = new Map(entries.map((entry) => [entry.key, this.#rowOf(entry, before.get(entry.key))]));
    for (const [key, row] of before) if (!this.#rows.has(key)) this.#drop(row);
    this.#arrange();
    this.#filter();
    void this.#tickAll([...this.#visible]);
  }

  /** Scrolls to an entry. @param {Entry} entry */
  reveal({ key }) {
    this.#rows.get(key)?.element.scrollIntoView({ block: "nearest" });
  }

  /** @param {string} order */
  orderBy(order) {
    this.#order = order;
    this.refresh();
  }

  /** @param {string} term */
  search(term) {
    this.#term = term.trim();
    this.#filter();
  }

  /** @param {Entry} entry @param {Row | undefined} row */
  #rowOf(entry, row) {
    if (row) {
      row.update(entry);
      return row;
    }
    const newRow = new Row(this.#template, entry, this.acts);
    this.#observer.observe(newRow.element);
    return newRow;
  }

  /** Moves only rows that are in the wrong place, because a moved row loses the focus. */
  #arrange() {
    let next = this.#root.firstElementChild;
    for (const { element } of this.#rows.values()) {
      if (element === next) next = element.nextElementSibling;
      else this.#root.insertBefore(element, next);
    }
  }

  /** Removes a row. If it has the focus, its neighbour gets it. @param {Row} row */
  #drop(row) {
    if (row.element.contains(document.activeElement)) this.#focusBeside(row.element);
    row.element.remove();
    this.#observer.unobserve(row.element);
    this.#visible.delete(row);
  }

  /** @param {HTMLLIElement} element */
  #focusBeside(element) {
    const visible = [...this.#root.querySelectorAll("li")].filter((el) => !el.hidden);
    const i = visible.indexOf(element);
    const neighbour = visible[i + 1] ?? visible[i - 1];
    const button = neighbour?.querySelector("button:not([hidden])") ?? document.querySelector('[data-press="show-add"]');
    if (button instanceof HTMLElement) button.focus();
  }

  #filter() {
    let count = 0;
    for (const row of this.#rows.values()) {
      const match = row.matches(this.#term);
      if (row.element.hidden === match) row.element.hidden = !match;
      if (match) count += 1;
    }
    this.#count(count, this.#rows.size);
  }

  /** @param {number} n @param {number} all */
  #count(n, all) {
    query(HTMLElement, "[data-empty]").hidden = all > 0;
    const when = n === all ? (all === 1 ? "one" : "all") : n === 0 ? "none" : "some";
    const text = query(HTMLTemplateElement, `template[data-count="${when}"]`).content.textContent ?? "";
    query(HTMLElement, "[data-counted]").textContent = all > 0 ? interpolate(text, { n, all }) : "";
  }

  /** @param {IntersectionObserverEntry[]} changes */
  #onIntersect(changes) {
    const byElement = new Map([...this.#rows.values()].map((row) => [/** @type {Element} */ (row.element), row]));
    const entered = [];
    for (const { target, isIntersecting } of changes) {
      const row = byElement.get(target);
      if (!row) continue;
      if (isIntersecting) {
        this.#visible.add(row);
        entered.push(row);
      } else this.#visible.delete(row);
    }
    void this.#tickAll(entered);
  }

  /** @param {Row[]} rows */
  async #tickAll(rows) {
    const vault = this.#vault;
    if (!vault) return;
    const seconds = this.clock();
    await Promise.all(rows.map((row) => row.tick(vault, seconds)));
  }

  #tick() {
    if (!this.#vault) return;
    void this.#tickAll([...this.#visible]);
    const seconds = this.clock();
    this.#timer = setTimeout(() => this.#tick(), 1000 * (1 - (seconds % 1)) + 5);
  }
}
