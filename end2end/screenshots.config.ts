// Pictures of every page in every state, for review: SHOTS=folder npm run shots
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import journeys from "./playwright.config.ts";

export default defineConfig<Options>({
  ...journeys,
  testDir: "visual",
  testMatch: "*.spec.ts",
  projects: [{ name: "redis", use: { store: "redis" } }],
});
