// Checks that apply to every page in every state: no accessibility problem that axe finds, and nothing wider than the
// screen.
import { type Page, expect } from "@playwright/test";
import axe from "axe-core";

export const WIDTHS = { phone: 390, desk: 1280 } as const;
const NARROWEST = 320;
// Colours are the same on every screen, so one theme for each size is enough.
const THEMES: Record<number, "light" | "dark"> = { [WIDTHS.desk]: "light", [WIDTHS.phone]: "dark" };
const HEIGHT = 844;

export async function inspect(page: Page, state: string) {
  await keepStill(page);
  await page.evaluate(axe.source);
  for (const width of [WIDTHS.desk, NARROWEST, WIDTHS.phone]) {
    await page.setViewportSize({ width, height: HEIGHT });
    expect.soft(await overflow(page), `${state}: wider than ${width}`).toEqual([]);
    if (width === WIDTHS.phone) expect.soft(await overflowOfLongWords(page), `${state}: too long a language`).toEqual([]);
    if (width === NARROWEST) continue;
    const colorScheme = THEMES[width];
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    expect.soft(await barriers(page), `${state}, ${width} px, ${colorScheme}`).toEqual([]);
  }
}

/** Stops automatic reloads. A page with a code reloads when the code expires, which would remove axe. */
function keepStill(page: Page) {
  return page.evaluate(() => document.querySelectorAll("[data-reload]").forEach((it) => it.removeAttribute("data-reload")));
}

/** Returns the elements that extend beyond the right edge of the screen. */
function overflow(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return [];
    const wide = [...document.querySelectorAll("body *")].filter((it) => it.getBoundingClientRect().right > clientWidth + 0.5);
    return wide.map((it) => `${it.tagName}.${it.getAttribute("class")}`);
  });
}

/** The same with every word 40 % longer, to simulate other languages. Restores the texts afterwards. */
async function overflowOfLongWords(page: Page): Promise<string[]> {
  const words = await page.evaluateHandle(() => {
    const kept = new Map<Text, string>();
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode as Text;
      // Codes, keys and addresses are the same in every language.
      if (text.parentElement?.closest("script, style, textarea, code, bdi, time, [dir=ltr]")) continue;
      kept.set(text, text.data);
      text.data = text.data.replace(/\p{L}+/gu, (word) => word + word.slice(0, Math.ceil(word.length * 0.4)));
      // A heading can contain a name that somebody typed, or a German compound.
      if (text.parentElement?.closest("h1, h2")) text.data += ` ${"W".repeat(40)}`;
    }
    return kept;
  });
  const wide = await overflow(page);
  await words.evaluate((kept) => kept.forEach((data, text) => (text.data = data)));
  return wide;
}

function barriers(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const { axe } = window as unknown as { axe: typeof import("axe-core") };
    const { violations } = await axe.run(document, { resultTypes: ["violations"] });
    return violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.html} ${node.failureSummary}`));
  });
}
