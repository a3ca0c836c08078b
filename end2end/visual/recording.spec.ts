// Records the demo walkthrough for the README, one frame per click: `make recording`. Needs GraphicsMagick.
import { execFileSync } from "node:child_process";
import type { Locator } from "@playwright/test";
import { SecurityKey } from "../fixtures/security-key.ts";
import { test } from "../fixtures/test.ts";
import { CODE_CLICKS, KEY_CLICKS, clickThrough } from "../pages/walkthrough.ts";

const OUTPUT = "../docs/images/walkthrough.gif";
const FRAME_CENTISECONDS = 200;

test.use({ viewport: { width: 1100, height: 860 }, reducedMotion: "reduce" });

test("walkthrough is recorded", async ({ visitor }, testInfo) => {
  const { page, overview } = visitor;
  const frames: string[] = [];

  /** Captures the page with a ring around the next click. */
  async function capture(target?: Locator) {
    await target?.scrollIntoViewIfNeeded();
    await target?.evaluate(({ style }) => Object.assign(style, { outline: "3px solid #d98200", outlineOffset: "3px" }));
    const path = testInfo.outputPath(`${frames.length}.png`);
    await page.screenshot({ path });
    frames.push(path);
  }

  await SecurityKey.plugIn(page);
  await overview.open();
  await clickThrough(visitor, [...CODE_CLICKS, ...KEY_CLICKS], capture);
  await overview.open();
  await capture();
  execFileSync("gm", ["convert", "-delay", String(FRAME_CENTISECONDS), "-loop", "0", ...frames, "+dither", "-colors", "64", OUTPUT]);
});
