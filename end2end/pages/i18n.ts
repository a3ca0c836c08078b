// Translates the labels that page objects look for, so that the same scenarios run in every language.
import { test } from "@playwright/test";
import { GERMAN } from "./labels-de.ts";

export type Language = "en" | "de";

/** Returns the language of the running test: German if it has the tag @de. */
export function language(): Language {
  return test.info().tags.includes("@de") ? "de" : "en";
}

/** Returns a label in the test's language. Texts without a translation, such as names that a test typed, are kept. */
export function t(label: string | RegExp): string | RegExp {
  return language() === "de" ? (GERMAN[String(label)] ?? label) : label;
}
