// @ts-check
/** The choice of the sort order, which this browser remembers. It reveals nothing about a vault. */
import { select } from "./dom.js";
import { local } from "./storage.js";

const NAME = "order";

/** @param {import("./list.js").List} list */
export function start(list) {
  // A wide screen has the choice above the list, and a phone has it in the menu.
  const fields = [select("order"), select("order-in-menu")];

  /** @param {unknown} order */
  function choose(order) {
    for (const option of fields.flatMap(({ options }) => [...options]))
      if (option.value === order) option.selected = true;
    list.orderBy(select("order").value);
  }

  choose(local.read(NAME));
  for (const field of fields) {
    field.addEventListener("change", () => {
      choose(field.value);
      local.write(NAME, field.value);
    });
  }
}
