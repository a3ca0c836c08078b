// The portal's tests of the fast tier, for the build without the Cargo feature `organisation`. POSTERN_BIN must name
// that build, as it does in `make test-extended`.
import { defineConfig } from "@playwright/test";
import type { Options } from "./fixtures/test.ts";
import base from "./playwright.config.ts";

// The page objects read this, because the account's home page has other words where there are no applications.
process.env.SMALL_BUILD = "true";

export default defineConfig<Options>({
  ...base,
  testMatch: "{account,mfa-api,quorum,sign-in,vault,walkthrough,web}/*.spec.ts",
  // These journeys lead through an organisation's applications.
  testIgnore: "account/{another-device,household,invitation-language,journeys}.spec.ts",
  projects: [{ name: "redis", use: { store: "redis" }, grepInvert: /@slow/ }],
});
