// Forward auth for applications behind a reverse proxy.
import { test } from "../fixtures/test.ts";
import { RULES, applicationScenario } from "../visual/gate-scenarios.ts";

test.use({ rules: RULES, ignoreHTTPSErrors: true });

test("signing in returns to the application, and each denied request shows its reason", async ({ browser, portal }) => {
  // The scenario asserts every page. Its checkpoints are for the accessibility tests.
  await applicationScenario(browser, portal, () => async () => {});
});
