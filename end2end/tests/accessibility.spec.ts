// Every page in every state, in two sizes and both themes.
import { allScenarios } from "../visual/all-scenarios.ts";
import { RULES, appPasswordScenario, applicationScenario } from "../visual/gate-scenarios.ts";
import { inspect } from "../visual/inspect.ts";
import { storeOutageScenario } from "../visual/scenarios.ts";
import { test } from "../fixtures/test.ts";

for (const [where, scenario] of allScenarios) {
  test(`no barrier and no overflow on the way ${where}`, async ({ visitor, portal }) => {
    await scenario(visitor, (state) => inspect(visitor.page, state), portal);
  });
}

test.describe(() => {
  test.use({ rules: RULES, ignoreHTTPSErrors: true });

  test("no barrier and no overflow on the way to app passwords", async ({ visitor }) => {
    await appPasswordScenario(visitor, (state) => inspect(visitor.page, state));
  });

  test("no barrier and no overflow on the way to an application", async ({ browser, portal }) => {
    await applicationScenario(browser, portal, ({ page }) => (state) => inspect(page, state));
  });
});

test("no barrier and no overflow while the store is away", { tag: "@redis-only" }, async ({ visitor, redis }) => {
  await storeOutageScenario(visitor, (state) => inspect(visitor.page, state), redis);
});
