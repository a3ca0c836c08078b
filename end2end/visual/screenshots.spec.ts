// Saves pictures of each state in two widths and both themes to the folder in SHOTS.
import { allWalks } from "./all-walks.ts";
import { RULES, appPasswordWalk, applicationWalk } from "./gate-walks.ts";
import { join } from "node:path";
import { type Page, test } from "../fixtures/test.ts";
import { WIDTHS } from "./inspect.ts";
import { storeOutageWalk } from "./walks.ts";

const folder = process.env.SHOTS || "shots";

for (const [where, walk] of allWalks) {
  test(`pictures on the way ${where}`, async ({ visitor, portal }) => {
    await walk(visitor, (state) => picture(visitor.page, state), portal);
  });
}

test.describe(() => {
  test.use({ rules: RULES, ignoreHTTPSErrors: true });

  test("pictures on the way to app passwords", async ({ visitor }) => {
    await appPasswordWalk(visitor, (state) => picture(visitor.page, state));
  });

  test("pictures on the way to an application", async ({ browser, portal }) => {
    await applicationWalk(browser, portal, ({ page }) => (state) => picture(page, state));
  });
});

test("a picture of a store that is away", async ({ visitor, redis }) => {
  await storeOutageWalk(visitor, (state) => picture(visitor.page, state), redis);
});

async function picture(page: Page, state: string) {
  for (const width of Object.values(WIDTHS)) {
    await page.setViewportSize({ width, height: width < 500 ? 844 : 900 });
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await page.screenshot({ path: join(folder, `${state}-${width}-${colorScheme}.png`), fullPage: true });
    }
  }
  await page.emulateMedia({ media: "print" });
  await page.screenshot({ path: join(folder, `${state}-print.png`), fullPage: true });
  await page.emulateMedia({ media: null });
}
