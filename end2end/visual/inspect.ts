// Checks that apply to every page in every state: no accessibility problem that axe finds, and nothing wider than the
// screen.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type Page, expect } from "@playwright/test";
import { language } from "../pages/i18n.ts";

export const WIDTHS = { phone: 390, desk: 1280 } as const;
const NARROWEST = 320;
const HEIGHT = 844;

const CONTRAST = "color-contrast";

/** The rules whose result depends on the theme or on the layout. */
const VISUAL_RULES = [CONTRAST, "link-in-text-block", "scrollable-region-focusable"];

/** Each language runs all rules at one width. Together they cover all rules and both themes at both widths. */
const PASSES = {
  en: [
    { width: WIDTHS.desk, colorScheme: "light", runOnly: undefined },
    { width: WIDTHS.phone, colorScheme: "dark", runOnly: VISUAL_RULES },
  ],
  de: [
    { width: WIDTHS.desk, colorScheme: "dark", runOnly: VISUAL_RULES },
    { width: WIDTHS.phone, colorScheme: "light", runOnly: undefined },
  ],
} as const;

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const pagesWithAxe = new WeakSet<Page>();
const checkedTextStyles = new Set<string>();

export async function inspect(page: Page, state: string) {
  await stopReloads(page);
  await installAxe(page);
  expect.soft(await page.evaluate(() => document.documentElement.lang), `${state}: language`).toBe(language());
  await page.setViewportSize({ width: NARROWEST, height: HEIGHT });
  expect.soft(await overflow(page), `${state}: wider than ${NARROWEST}`).toEqual([]);
  for (const { width, colorScheme, runOnly } of PASSES[language()]) {
    await page.setViewportSize({ width, height: HEIGHT });
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    expect.soft(await overflow(page), `${state}: wider than ${width}`).toEqual([]);
    const checksContrast = await hasNewTextStyle(page);
    expect.soft(await axeViolations(page, checksContrast, runOnly), `${state}, ${width} px, ${colorScheme}`).toEqual([]);
  }
  if (language() === "en") expect.soft(await overflowOfLongWords(page), `${state}: overflow with longer words`).toEqual([]);
}

/** Defines `loadAxe` in all documents of a tab. As an init script, axe is sent once and its compiled code is reused. */
async function installAxe(page: Page) {
  if (pagesWithAxe.has(page)) return;
  pagesWithAxe.add(page);
  const script = `void (window.loadAxe = function () { if (!window.axe) { ${AXE} } return window.axe; })`;
  await page.addInitScript(script);
  await page.evaluate(script);
}

/** Stops automatic reloads. A page with a code reloads when the code expires, which would remove axe. */
function stopReloads(page: Page) {
  return page.evaluate(() => document.querySelectorAll("[data-reload]").forEach((item) => item.removeAttribute("data-reload")));
}

/** Returns the elements that extend beyond the right edge of the screen. */
function overflow(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return [];
    const wide = [...document.querySelectorAll("body *")].filter((item) => item.getBoundingClientRect().right > clientWidth + 0.5);
    return wide.map((item) => `${item.tagName}.${item.getAttribute("class")}`);
  });
}

/** Checks overflow with every word 40 % longer, to simulate other languages. Restores the texts afterwards. */
async function overflowOfLongWords(page: Page): Promise<string[]> {
  const words = await page.evaluateHandle(() => {
    const originals = new Map<Text, string>();
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode as Text;
      // Codes, keys and addresses are the same in every language.
      if (text.parentElement?.closest("script, style, textarea, code, bdi, time, [dir=ltr]")) continue;
      originals.set(text, text.data);
      text.data = text.data.replace(/\p{L}+/gu, (word) => word + word.slice(0, Math.ceil(word.length * 0.4)));
      // A heading can contain a name that somebody typed, or a German compound.
      if (text.parentElement?.closest("h1, h2")) text.data += ` ${"W".repeat(40)}`;
    }
    return originals;
  });
  const wide = await overflow(page);
  await words.evaluate((originals) => originals.forEach((data, text) => (text.data = data)));
  return wide;
}

/**
 * Returns whether the page has text in a colour, size and background that this worker has not checked yet. Contrast is
 * by far the slowest rule, and most pages repeat the styles of others.
 */
async function hasNewTextStyle(page: Page): Promise<boolean> {
  const styles = await page.evaluate(() => {
    const backdrop = (element: Element | null): string => {
      if (!element) return "";
      const { backgroundColor, backgroundImage, opacity } = getComputedStyle(element);
      const layer = `${backgroundColor} ${backgroundImage} ${opacity};`;
      return (layer === "rgba(0, 0, 0, 0) none 1;" ? "" : layer) + backdrop(element.parentElement);
    };
    const hasText = (element: Element) =>
      element.matches("input, select, textarea") || [...element.childNodes].some((node) => node instanceof Text && node.data.trim());

    return [...document.querySelectorAll("body *")].filter((element) => hasText(element) && element.checkVisibility()).map((element) => {
      const { color, fontSize, fontWeight } = getComputedStyle(element);
      return `${color} ${fontSize} ${fontWeight} on ${backdrop(element)}`;
    });
  });

  const known = checkedTextStyles.size;
  for (const style of styles) checkedTextStyles.add(style);
  return checkedTextStyles.size > known;
}

function axeViolations(page: Page, checksContrast: boolean, runOnly?: string[]): Promise<string[]> {
  const options = checksContrast
    ? { runOnly }
    : { runOnly: runOnly?.filter((rule) => rule !== CONTRAST), rules: { [CONTRAST]: { enabled: false } } };

  return page.evaluate(async (options) => {
    const axe = (window as unknown as { loadAxe(): typeof import("axe-core") }).loadAxe();
    const { violations } = await axe.run(document, { resultTypes: ["violations"], selectors: false, ...options });
    return violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.html} ${node.failureSummary}`));
  }, options);
}
