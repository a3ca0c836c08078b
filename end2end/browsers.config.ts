// Smoke tests in Firefox and WebKitGTK, over WebDriver. `browsers/run` gives them a display.
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

export default defineConfig<Options>({
  ...base,
  testDir: "browsers",
  workers: 1,
  projects: [{ name: "firefox" }, { name: "webkit", grepInvert: /@firefox-only/ }],
});
