// @ts-check
/** Names the differences between new entries and those with the same key in the vault, and lets the user choose. */
import { copyOf, query } from "./dom.js";
import { text } from "./messages.js";

/**
 * @typedef {import("../merge.js").Choice} Choice
 * @typedef {import("../merge.js").Question} Question
 */

export class Questions {
  #root;
  #list;
  #forAll;

  /** @param {ParentNode} dialog @param {() => void} [onChange] */
  constructor(dialog, onChange) {
    this.#root = query(HTMLElement, "[data-questions]", dialog);
    this.#list = query(HTMLElement, "ul", this.#root);
    this.#forAll = query(HTMLSelectElement, "select[data-for-all]", this.#root);
    this.#root.addEventListener("change", ({ target }) => {
      if (target === this.#forAll) for (const field of this.#fields) choose(field, this.#forAll.value);
      else this.#forAll.value = "";
      onChange?.();
    });
  }

  get #fields() {
    return [...this.#list.querySelectorAll("select")];
  }

  /** What the user has chosen, or has left as suggested, by the IDs of the questions that are shown. */
  get answers() {
    return new Map(this.#fields.map((field) => [field.dataset.id ?? "", /** @type {Choice} */ (field.value)]));
  }

  /** Shows these questions. Those that were shown before keep their answers. @param {Question[]} questions */
  show(questions) {
    const { answers } = this;
    this.#list.replaceChildren(...questions.map((question) => rowOf(question, answers.get(question.id))));
    this.#forAll.value = "";
    this.#forAll.hidden = questions.length < 2;
    this.#root.hidden = questions.length === 0;
  }

  focus() {
    this.#fields[0]?.focus();
  }
}

/** Returns the whole name, because two names may differ only at their end. @param {import("../otp.js").Fields} item */
const nameOf = ({ issuer, account }) => [issuer, account].filter(Boolean).join(": ");

/** Selects an option, if the field has it. @param {HTMLSelectElement} field @param {string} choice */
function choose(field, choice) {
  for (const option of field.options) if (option.value === choice) option.selected = true;
}

/** @param {Question} question @param {Choice} [answer] */
function rowOf({ id, entry, item, aspects, choices, suggestion }, answer = suggestion) {
  const row = copyOf("template[data-question]");
  const name = nameOf(item) || nameOf(entry.item) || text("no-name");
  query(HTMLElement, "strong", row).textContent = name;

  // A note's text is left out, because the user has to unlock the vault again to see one.
  const lines = aspects.map((aspect) => {
    const [known, given] = [entry.item, item].map((side) => valueOf(side, aspect));
    const slots = { aspect: text(`aspect-${aspect}`), known: known ?? "", given: given ?? "" };
    const textContent = aspect === "note" || aspect === "pinned" ? slots.aspect : text("differs", slots);
    return Object.assign(document.createElement("p"), { textContent });
  });
  query(HTMLElement, "[data-aspects]", row).replaceChildren(...lines);

  const field = query(HTMLSelectElement, "select", row);
  field.dataset.id = id;
  field.setAttribute("aria-label", text("choice-for", { name }));
  for (const option of [...field.options]) if (!choices.some((choice) => choice === option.value)) option.remove();
  choose(field, answer);
  return row;
}

/** @param {import("../otp.js").Fields} item @param {import("../sameness.js").Aspect} aspect */
function valueOf(item, aspect) {
  if (aspect === "type") return String(item.type).toUpperCase();
  return (aspect === "name" ? nameOf(item) : [item[aspect] ?? []].flat().join(", ")) || "–";
}
