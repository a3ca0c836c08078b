// Screenshots of every page in every state, for review: SHOTS=folder npm run shots
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

export default defineConfig<Options>({
  ...base,
  testDir: "visual",
  timeout: 300_000,
  projects: [{ name: "redis", use: { store: "redis" } }],
});
