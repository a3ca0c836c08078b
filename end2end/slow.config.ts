// The slow tier: the tests with the tag @slow.
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

export default defineConfig<Options>({
  ...base,
  timeout: 300_000,
  projects: [{ name: "slow", grep: /@slow/ }],
});
