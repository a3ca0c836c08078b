// One person changes their mind, is in a hurry, or has a bad connection or a wrong clock.
import type { Locator, Route } from "@playwright/test";
import { check } from "../../../public/vault/otp.js";
import { formatAnnotated } from "../../../public/vault/otpauth.js";
import { TotpApp, hotpCode } from "../../fixtures/authenticator.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import { sampleEntries, storeVault } from "../../fixtures/vault-entries.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQ";
const SLOW = { tag: "@slow" };
const GITHUB = check({ issuer: "GitHub", secret: KEY });
const SHOP = check({ issuer: "Shop", secret: OTHER });

async function unlockWith({ vault, page }: Visitor, entries = [GITHUB]) {
  await vault.open();
  await vault.openWith(await storeVault(page.request, entries));
  await vault.expectOpen();
}

/** Clicks as the second half of a double click. */
async function clickAgain(button: Locator) {
  await button.hover();
  await button.page().mouse.down({ clickCount: 2 });
  await button.page().mouse.up({ clickCount: 2 });
}

test("key inherits nothing from a link that was cancelled or typed over", async ({ visitor }) => {
  const { vault } = visitor;
  await unlockWith(visitor, [SHOP]);
  const pasteLink = async () => {
    await (await vault.openAddDialog()).getByLabel("Setup key").fill(`otpauth://totp/admin?secret=${OTHER}&period=60`);
    await vault.dialog.getByLabel("Tags").focus();
    await expect(vault.dialog.getByLabel("Account")).toHaveValue("admin");
  };

  await pasteLink();
  await vault.clickButton("Cancel");
  await expect((await vault.openAddDialog()).getByLabel("Setup key")).toHaveValue("");

  await vault.dialog.getByLabel("Service").fill("My router");
  await pasteLink();
  await vault.add({ key: KEY });
  await vault.expectCode("My router", new TotpApp(KEY));
});

test("same key with other details is named, and stored as its owner chooses", SLOW, async ({ visitor }) => {
  const { vault } = visitor;
  await unlockWith(visitor, [GITHUB, check({ ...SHOP, type: "hotp", counter: 3 })]);

  await vault.add({ key: `otpauth://totp/GitHub:?secret=${KEY}&digits=8` });
  await expect(vault.dialog).toContainText("Digits: 6 in your vault, 8 in the new entry.");
  await vault.dialog.getByLabel("What to do with GitHub").selectOption("Update the entry in my vault");
  await vault.clickButton("Add");
  await vault.expectCode("GitHub", new TotpApp(KEY, { algorithm: "SHA1", digits: 8, period: 30 }));

  await vault.importLinks(
    `otpauth://hotp/Shop:?secret=${OTHER}&counter=50\notpauth://totp/Forge:?secret=${KEY}&digits=8`,
  );
  await expect(vault.dialog).toContainText("Counter: 3 in your vault, 50 in the new entry.");
  await expect(vault.dialog).toContainText("Name: GitHub in your vault, Forge in the new entry.");
  await vault.dialog.getByLabel("What to do with Forge").selectOption("Keep both entries");
  await vault.submitImport();
  await vault.clickButton("Next code for Shop");
  expect(await vault.code("Shop")).toBe(hotpCode(OTHER, 50));
  await expect(vault.rows).toHaveText([/Forge/, /GitHub/, /Shop/]);
});

test(
  "second half of a double click neither answers a question nor restores another entry",
  SLOW,
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await unlockWith(visitor, [GITHUB, SHOP]);

    await vault.add({ key: KEY, issuer: "Forge", digits: 8 });
    await vault.expectStatus("Your vault already has this setup key");
    await clickAgain(vault.dialog.getByRole("button", { name: "Add", exact: true }));
    await vault.clickButton("Cancel");

    for (const name of ["GitHub", "Shop"]) {
      await vault.choose(name, "Move to trash");
      await vault.expectStatus(`Moved ${name}`);
    }
    await vault.goTo("trash");
    await vault.clickButton("Restore GitHub");
    await expect(vault.trashRows).toHaveCount(1);
    await clickAgain(page.getByRole("button", { name: "Restore Shop" }));

    // Actions wait their turn, so this one ends after any that the clicks have started.
    await vault.add({ key: "MFRGGZDFMZTWQ2LK", issuer: "Last" });
    await vault.expectStatus("Added Last.");
    await expect(vault.rows).toHaveText([/GitHub/, /Last/]);
  },
);

test("import that does not fit says so beforehand, and stores nothing", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const entries = sampleEntries(1200);
  await unlockWith(visitor, entries.slice(0, 700));
  await vault.setting("Import");

  const buffer = Buffer.from(entries.slice(700).map(formatAnnotated).join("\n"));
  await page.locator("#file").setInputFiles({ name: "all.txt", mimeType: "text/plain", buffer });
  await expect(page.locator("#import-preview")).toContainText("Free places: 300.");
  await vault.submitImport();

  await vault.expectStatus("Your vault is too full.");
  await vault.reload();
  await expect(page.locator('[data-place="all"]')).toHaveText("All entries 700");
});

test("action during a slow save waits its turn, and does not hide that the save failed", SLOW, async ({ visitor }) => {
  const { vault, page, monitor } = visitor;
  monitor.allowLostResponses();
  await unlockWith(visitor, [GITHUB, SHOP]);
  const write = new Promise<Route>((resolve) => {
    let isFirst = true;
    void page.route("**/api/v1/vault/totps", (route) => {
      if (route.request().method() === "GET" || !isFirst) return route.continue();
      isFirst = false;
      return resolve(route);
    });
  });

  await vault.choose("GitHub", "Pin");
  await vault.choose("Shop", "Move to trash");
  await (await write).abort();

  await expect(vault.message).toHaveText([/We don’t know whether your change was saved/, /Moved Shop to the trash/]);
  await expect(vault.rows).toHaveText([/GitHub/]);
});

test("entry that becomes an HOTP entry shows no TOTP code", SLOW, async ({ visitor }) => {
  const { vault } = visitor;
  await unlockWith(visitor);
  await vault.code("GitHub");

  await vault.edit("GitHub");
  await vault.dialog.getByText("Advanced settings").click();
  await vault.dialog.getByLabel("Type of code").selectOption("hotp");
  await vault.clickButton("Save");
  await vault.unlockAgain();

  await vault.expectStatus("Saved");
  await expect(vault.row("GitHub").locator("[data-code]")).toBeHidden();
});

test("codes stay right when the clock is corrected, and the warning goes", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.addInitScript(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() - (location.hash === "#corrected" ? 0 : 185_000);
  });
  await unlockWith(visitor);
  await vault.expectStatus("The clock of this device is 3 minutes slow.");

  await page.evaluate(() => (location.hash = "corrected"));

  await expect(vault.message).toHaveCount(0);
  await vault.expectCode("GitHub", new TotpApp(KEY));
});

test(
  "offline use that is turned off and on again works, also while the server hangs",
  SLOW,
  async ({ visitor, portal }) => {
    const { vault, page } = visitor;
    await unlockWith(visitor, [GITHUB, check({ ...SHOP, type: "hotp", counter: 3 })]);
    await vault.useOffline(true);
    await vault.expectStatus("You can now open this vault offline.");
    await vault.reload();
    await vault.useOffline(false);
    await vault.expectStatus("The copy on this device was deleted.");
    await vault.useOffline(true);
    await vault.expectStatus("You can now open this vault offline.");

    await portal.whilePaused(async () => {
      await page.reload();

      await vault.expectCode("GitHub", new TotpApp(KEY));
      await vault.clickButton("Next code for Shop");
      await vault.expectStatus("This entry gives no code while the server can’t be reached.");
      await vault.goTo("settings");
      await expect(vault.notices).toContainText("We can’t reach the server. You’re seeing a copy from");
      await page.getByRole("switch").click();
      await expect(vault.dialog).toContainText("this device may have the last copy");
      await vault.clickButton("Cancel");
      await expect(page.getByRole("switch")).toBeChecked();
    });

    await expect(vault.notices).toHaveText("", { useInnerText: true });
  },
);

test(
  "passkey opens a new vault at once, warns before it leaves it, and forgets a deleted one",
  SLOW,
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
    await visitor.signInByEmail();
    await visitor.addKey();
    await vault.open();
    await vault.create("accept");
    await vault.lock();
    await vault.clickButton("Unlock with your passkey");
    await vault.lock();

    await vault.create();
    await vault.clickButton("Use my passkey");
    await vault.clickButton(
      "Use for this vault",
      page.getByRole("dialog", { name: "This passkey unlocks another vault" }),
    );
    await vault.expectStatus("This passkey now unlocks your vault.");
    await vault.deleteVault();

    await vault.reload();
    await expect(page.getByRole("button", { name: "Create a vault" })).toBeVisible();
  },
);

test("signing in from the settings leads back to the vault", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await unlockWith(visitor);
  await vault.goTo("settings");

  const link = await page.locator(".vault-passkeys").getByRole("link", { name: "Sign in" }).getAttribute("href");
  await visitor.signInByEmail();
  await page.goto(link ?? "");

  await expect(page).toHaveURL(/\/vault$/);
});
