// Journeys run with the embedded store. Those with the tag @redis also run with Redis, those with @redis-only only
// there: the embedded store is part of the process and cannot fail separately. Other behaviour of Redis is tested over
// HTTP, in `server/tests/http`. Each test has its own portal, so tests share nothing and can run in any order.
import { defineConfig } from "@playwright/test";
import { chromium } from "./fixtures/browser.ts";
import type { Options } from "./fixtures/test.ts";

export default defineConfig<Options>({
  testDir: "tests",
  testMatch: "*.spec.ts",
  outputDir: ".cache/results",
  globalSetup: "./fixtures/binary.ts",
  fullyParallel: true,
  forbidOnly: Boolean(process.env.CI),
  retries: 0,
  // More than the cores of a small machine, because some journeys wait for half a minute.
  workers: 4,
  // Long enough for a busy machine: a thousand entries of a vault are decrypted in one step.
  timeout: 120_000,
  expect: { timeout: 30_000 },
  reporter: "list",
  use: { ...chromium, trace: "off" },
  projects: [
    { name: "embedded", use: { store: "embedded" }, grepInvert: /@redis-only/ },
    { name: "redis", use: { store: "redis" }, grep: /@redis/ },
    // These use WebDriver and are run by `make test-browsers`, because they need other browsers.
    { name: "firefox", testDir: "browsers", use: { store: "embedded" } },
    { name: "webkit", testDir: "browsers", use: { store: "embedded" }, grepInvert: /@firefox-only/ },
  ],
});
