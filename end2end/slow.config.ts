// The slow tier: the tests with the tag @slow. These are the accessibility sweep, external clients, and further
// variants (without scripts, by keyboard, other algorithms) of what the fast tier tests.
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

export default defineConfig<Options>({
  ...base,
  timeout: 300_000,
  projects: [
    { name: "embedded", use: { store: "embedded" }, grep: /@slow/ },
    { name: "redis", use: { store: "redis" }, grep: /(?=.*@slow)(?=.*@redis)/ },
  ],
});
