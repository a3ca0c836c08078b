// The trash and the settings of a vault: what asks for another unlock, and replacing the secret.
import type { Page } from "@playwright/test";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const SLOW = { tag: "@slow" };
const API = "**/api/v1/vault/totps";

test("trashed entry outlasts a year, and only an unlock deletes it", async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install({ time: new Date("2027-01-04T12:00:00") });
  const secret = await createVault(visitor);
  await vault.choose("GitHub", "Move to trash");
  await vault.expectStatus("Moved GitHub to the trash.");
  await page.getByRole("searchbox").fill("git");
  await expect(vault.rows).toHaveCount(0);
  expect(await vault.exportLinks()).toEqual([expect.stringContaining(OTHER)]);

  await page.clock.setSystemTime(new Date("2028-02-01T12:00:00"));
  await vault.expectLocked();
  await vault.openWith(secret);
  await vault.goTo("trash");
  await expect(vault.trashRows).toHaveText([/GitHub.*Deleted on 4 January 2027/su]);

  await vault.clickButton("Empty trash");
  await vault.clickButton("Empty trash", vault.dialog);
  await vault.closeDialog();
  await expect(vault.trashRows).toHaveCount(1);
  await vault.choose("GitHub", "Delete permanently");
  await vault.clickButton("Delete permanently");
  await vault.unlockAgain();
  await vault.expectStatus("Deleted 1 entry permanently.");
  await expect(page.getByText("The trash is empty.")).toBeVisible();
});

test("replaced secret keeps the codes, and the old one says that it was replaced", async ({ visitor, newVisitor }) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  const oldSecret = await createVault(visitor, "accept");
  const { vault: otherDevice } = await newVisitor();
  await otherDevice.open();
  await otherDevice.openWith(oldSecret);
  await otherDevice.expectOpen();

  const secret = await vault.chooseNewSecret();
  await page.locator("#new-secret").fill(oldSecret);
  await vault.clickButton("Replace secret", vault.dialog);
  await vault.expectStatus("That’s not your new secret.");
  await page.locator("#new-secret").fill(secret);
  await vault.clickButton("Replace secret", vault.dialog);
  await expect(vault.dialog.getByText(/All your entries have moved/)).toBeVisible();
  await vault.clickButton("Done");
  await vault.acceptPasskeyOffer();

  await vault.lock();
  await vault.clickButton("Unlock with your passkey");
  await vault.expectCode("GitHub", new TotpApp(KEY));
  await vault.setting("Show secret");
  await vault.clickButton("Unlock with your passkey");
  expect(await vault.readSecret()).toBe(secret);

  await otherDevice.reload();
  await otherDevice.expectLocked();

  // The reloaded tab clears its field when it learns of the replacement, so type the old secret elsewhere.
  const { vault: thirdDevice } = await newVisitor();
  await thirdDevice.open();
  await thirdDevice.openWith(oldSecret);
  await thirdDevice.expectStatus("This vault’s secret was replaced.");
});

test(
  "replacement whose tab is closed at any write is finished by the next unlock",
  SLOW,
  async ({ newVisitor, monitor, portal }) => {
    monitor.allowLostResponses();
    for (let last = 0, isFinished = false; !isFinished; last += 1) {
      const visitor = await newVisitor();
      const { vault, page } = visitor;
      const oldSecret = await createVault(visitor);
      const secret = await vault.chooseNewSecret();

      const interrupted = interruptAt(page, last);
      await vault.clickButton("Replace secret", vault.dialog);
      const finished = page.locator('[data-state="moved"]').waitFor();
      isFinished = await Promise.race([interrupted.then(() => false), finished.then(() => true)]);
      finished.catch(() => {});
      await page.goto("about:blank");
      await page.unroute(API);

      const { vault: next, page: nextPage } = await visitor.newTab();
      await next.open();
      await next.openWith(secret);
      const nothing = next.message.filter({ hasText: "Nothing is stored" });
      await expect(
        nothing.or(next.dialog.getByText(/All your entries have moved/)).filter({ visible: true }),
      ).toBeVisible();
      if (await nothing.isVisible()) await next.openWith(oldSecret);
      else await next.clickButton("Done");
      await expect(next.rows, `request ${last}`).toHaveText([/Game/, /GitHub/]);
      await nextPage.goto("about:blank");
      // The portal lets a network create only ten vaults an hour.
      portal.clock.advance(3600);
    }
  },
);

test("passkey stops unlocking the vault only for somebody who enters the secret", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  await createVault(visitor, "accept");
  await vault.goTo("settings");

  await vault.clickButton("Stop using Passkey");
  await vault.clickButton("Stop using");
  await expect(vault.unlockDialog.getByRole("textbox")).toBeVisible();
  await expect(vault.unlockDialog.getByRole("button", { name: "Unlock with your passkey" })).toBeHidden();
  await vault.unlockAgain();

  await expect(page.getByText("This passkey can’t unlock your vault yet.")).toBeVisible();
  await vault.reload();
  await vault.lock();
  await expect(page.getByRole("heading", { name: "Unlock your vault" })).toBeVisible();
});

test(
  "deleting a vault counts its entries, needs an unlock and removes the offline copy",
  SLOW,
  async ({ visitor, monitor }) => {
    const { vault, page } = visitor;
    const secret = await createVault(visitor);
    await vault.choose("GitHub", "Move to trash");
    await vault.expectStatus("to the trash.");
    await vault.useOffline(true);
    await vault.expectStatus("You can now open this vault offline.");

    await vault.setting("Delete vault");
    await expect(vault.dialog).toContainText("You will lose 2 entries.");
    await vault.clickButton("Delete vault", vault.dialog);
    await vault.unlockAgain();

    await vault.expectStatus("Your vault was deleted.");
    await vault.openWith(secret);
    await vault.expectStatus("This vault was deleted.");
    await expect(vault.message.getByRole("button")).toHaveCount(0);
    monitor.allowLostResponses();
    await page.context().setOffline(true);
    await vault.openWith(secret);
    await vault.expectStatus("We can’t reach the server.");
    await vault.expectLocked();
  },
);

/** Creates a vault with an entry in each format, and returns its secret. */
async function createVault({ vault }: Visitor, offer?: "accept"): Promise<string> {
  await vault.open();
  const secret = await vault.create(offer);
  await vault.add({ key: KEY, issuer: "GitHub" });
  await vault.expectStatus("Added GitHub.");
  await vault.add({ key: OTHER, account: "Game", old: true });
  await vault.expectStatus("Added Game.");
  return secret;
}

/** Lets a number of writes pass. The next one reaches the server, but the page never gets its answer. */
function interruptAt(page: Page, last: number): Promise<void> {
  let count = 0;
  return new Promise((resolve) => {
    void page.route(API, async (route) => {
      if (route.request().method() === "GET") return route.continue();
      const position = count++;
      if (position < last) await route.continue();
      if (position === last) await route.fetch().then(() => resolve());
    });
  });
}

test("secret is not replaced once another device has moved the entries away", SLOW, async ({ visitor, newVisitor }) => {
  const { vault } = visitor;
  const secret = await createVault(visitor);
  const { vault: otherDevice } = await newVisitor();
  await otherDevice.open();
  await otherDevice.openWith(secret);
  await otherDevice.stopBackgroundChecks();
  await otherDevice.chooseNewSecret();
  await vault.chooseNewSecret();
  await vault.clickButton("Replace secret", vault.dialog);
  await expect(vault.dialog.getByText(/All your entries have moved/)).toBeVisible();

  await otherDevice.clickButton("Replace secret", otherDevice.dialog);

  await otherDevice.expectStatus("This vault’s secret was replaced.");
});

test("passkey that a passer-by adds after a replacement is not offered the new secret", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await createVault(visitor);
  await vault.chooseNewSecret();
  await vault.clickButton("Replace secret", vault.dialog);
  await expect(vault.dialog.getByText(/All your entries have moved/)).toBeVisible();
  const passerBy = await visitor.newTab();
  await SecurityKey.plugIn(passerBy.page, { ...KINDS["this device"], hasPrf: true });
  await passerBy.signInByEmail("eve@example.org");
  await passerBy.addKey();

  await vault.clickButton("Done");

  // The list of passkeys is loaded only after an offer has been answered.
  await expect(page.locator('[data-press="use-passkey"]')).toHaveCount(1);
  await expect(vault.dialog).toBeHidden();
});
