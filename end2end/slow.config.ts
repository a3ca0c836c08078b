// The slow tier: the tests with the tag @slow. These are the accessibility sweep (@sweep), external clients, and further
// cases and variants (by keyboard, other keys, other algorithms) of the features that the fast tier tests.
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

/** The files with the longest tests, which `make test-extended` runs instead of `make test-slow`. */
const LONG = [
  "web/{accessibility,api-examples,keyboard}.spec.ts",
  "vault/{locking,mistakes,secrecy,settings,vault}.spec.ts",
];

export default defineConfig<Options>({
  ...base,
  timeout: 300_000,
  projects: [
    { name: "embedded", use: { store: "embedded" }, grep: /@slow/, testIgnore: LONG },
    { name: "extended", use: { store: "embedded" }, grep: /@slow/, testMatch: LONG },
    { name: "redis", use: { store: "redis" }, grep: /(?=.*@slow)(?=.*@both-stores)/ },
  ],
});
