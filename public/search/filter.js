// @ts-check
/** Search fields that hide the options after them that do not match. */
import { contains } from "./match.js";

function start() {
  for (const field of document.querySelectorAll("input[data-filter]")) {
    if (!(field instanceof HTMLInputElement)) continue;
    const options = [...(field.nextElementSibling?.children ?? [])];
    field.addEventListener("input", () => {
      for (const option of options) {
        const input = option.querySelector("input");
        const isShown = input?.checked || contains(input?.value ?? "", field.value);
        option.toggleAttribute("hidden", !isShown);
      }
    });
    // Enter would submit the form around the field.
    field.addEventListener("keydown", (event) => {
      if (event.key === "Enter") event.preventDefault();
    });
    field.removeAttribute("hidden");
  }
}

if (typeof document !== "undefined") start();
