// An open vault locks when another device ends it. This depends on each browser's timers, service workers and storage.
import { expect } from "../fixtures/test.ts";
import { createVault, test } from "./fixtures.ts";

const ENDINGS = {
  replaceSecret: "This vault’s secret was replaced.",
  deleteVault: "This vault was deleted.",
} as const;

for (const [ending, message] of Object.entries(ENDINGS)) {
  test(`open vault locks by itself, and keeps its copy until asked: ${ending}`, async ({ portal, start, visitor }) => {
    const browser = await start();
    const secret = await createVault(browser, portal.origin);
    await browser.press("Settings");
    await browser.tick("Use offline on this device");
    await browser.waitForText("You can now open this vault offline.");
    await visitor.vault.open();
    await visitor.vault.openWith(secret);

    await visitor.vault[ending as keyof typeof ENDINGS]();

    await browser.waitForText(message);
    expect(await browser.texts("li.vault-row")).toEqual([]);
    await browser.press("Remove the copy");
    await browser.press("Delete from this device");
    await browser.waitForText("The copy on this device was deleted.");
  });
}
