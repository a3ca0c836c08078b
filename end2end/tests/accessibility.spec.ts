// Every page in every state, in two sizes and both themes.
import { allWalks } from "../visual/all-walks.ts";
import { RULES, appPasswordWalk, applicationWalk } from "../visual/gate-walks.ts";
import { inspect } from "../visual/inspect.ts";
import { storeOutageWalk } from "../visual/walks.ts";
import { test } from "../fixtures/test.ts";

for (const [where, walk] of allWalks) {
  test(`no barrier and no overflow on the way ${where}`, async ({ visitor, portal }) => {
    await walk(visitor, (state) => inspect(visitor.page, state), portal);
  });
}

test.describe(() => {
  test.use({ rules: RULES, ignoreHTTPSErrors: true });

  test("no barrier and no overflow on the way to app passwords", async ({ visitor }) => {
    await appPasswordWalk(visitor, (state) => inspect(visitor.page, state));
  });

  test("no barrier and no overflow on the way to an application", async ({ browser, portal }) => {
    await applicationWalk(browser, portal, ({ page }) => (state) => inspect(page, state));
  });
});

test("no barrier and no overflow while the store is away", { tag: "@redis-only" }, async ({ visitor, redis }) => {
  await storeOutageWalk(visitor, (state) => inspect(visitor.page, state), redis);
});
