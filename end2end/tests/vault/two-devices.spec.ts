// A laptop and a phone have the same vault open, and each notices what the other does.
import { readFileSync } from "node:fs";
import { Decrypter } from "age-encryption";
import { check } from "../../../public/vault/otp.js";
import { expect, test as base } from "../../fixtures/test.ts";
import { loseVault, storeVault } from "../../fixtures/vault-entries.ts";
import type { VaultPage } from "../../pages/vault.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQ";
const PASSWORD = "a password for the backup";
const SLOW = { tag: "@slow" };

/** Both devices show a vault with the entry "GitHub". */
const test = base.extend<{ laptop: VaultPage; phone: VaultPage }>({
  laptop: async ({ visitor: { vault }, request }, use) => {
    await unlock(vault, await storeVault(request, [check({ issuer: "GitHub", secret: KEY })]));
    await use(vault);
  },
  phone: async ({ laptop, newVisitor }, use) => {
    const { vault } = await newVisitor();
    await unlock(vault, laptop.secret);
    await use(vault);
  },
});

async function unlock(vault: VaultPage, secret: string) {
  await vault.open();
  await vault.openWith(secret);
  await vault.expectOpen();
}

async function keepCopy(vault: VaultPage) {
  await vault.useOffline(true);
  await vault.expectStatus("You can now open this vault offline.");
  await vault.goTo("all");
}

test("vault locks by itself after a replacement, and the new secret brings back what was typed", async ({
  laptop,
  phone,
}) => {
  await (await phone.openAddDialog()).getByLabel("Setup key").fill(OTHER);
  // The phone's camera sees no QR code, which must not keep the vault from locking.
  await phone.page.evaluate(() => {
    const canvas = document.createElement("canvas");
    navigator.mediaDevices.getUserMedia = async () => {
      const stream = canvas.captureStream();
      canvas.getContext("2d")?.fillRect(0, 0, 1, 1);
      return stream;
    };
  });
  await phone.clickButton("Scan a QR code");
  await expect(phone.page.locator("video")).toBeVisible();

  const secret = await laptop.replaceSecret();

  await phone.expectStatus("This vault’s secret was replaced.");
  await phone.expectLocked();
  await phone.openWith(secret);
  await expect(phone.dialog.getByLabel("Setup key")).toHaveValue(OTHER);
});

test("replaced secret neither exports the keys nor is shown again", SLOW, async ({ laptop, phone, newVisitor }) => {
  const { vault: tablet } = await newVisitor();
  await unlock(tablet, laptop.secret);
  for (const device of [phone, tablet]) await device.stopBackgroundChecks();
  await laptop.replaceSecret();

  await phone.beginExport("text");
  await tablet.setting("Show secret");

  for (const device of [phone, tablet]) {
    await device.unlockAgain();
    await device.expectStatus("This vault’s secret was replaced.");
    expect(await device.page.content()).not.toMatch(new RegExp(`${KEY}|${device.secret}`));
  }
});

test("backup has what the other device has just added", async ({ laptop, phone }) => {
  await laptop.stopBackgroundChecks();
  await phone.add({ key: OTHER, account: "host:root" });
  await phone.expectStatus("Added");

  await laptop.setting("Export");
  await expect(laptop.dialog).toContainText("Entries in the trash are left out.");
  await laptop.page.locator("#export-password").fill(PASSWORD);
  await laptop.clickButton("Download file");
  const download = laptop.page.waitForEvent("download");
  await laptop.unlockAgain();

  const decrypter = new Decrypter();
  decrypter.addPassphrase(PASSWORD);
  const text = await decrypter.decrypt(readFileSync(await (await download).path()), "text");
  expect(text.match(/^.*?\?secret=\w+/gmu)).toEqual([
    `otpauth://totp/:host%3Aroot?secret=${OTHER}`,
    `otpauth://totp/GitHub:?secret=${KEY}`,
  ]);
});

test("file that both devices import into a new vault is there once", SLOW, async ({ visitor, newVisitor }) => {
  const [{ vault: laptop }, { vault: phone }] = [visitor, await newVisitor()];
  const links = [KEY, OTHER].map((key, n) => `otpauth://totp/Shop${n}?secret=${key}`).join("\n");
  await laptop.open();
  await unlock(phone, await laptop.create());
  await phone.stopBackgroundChecks();
  await laptop.importLinks(links);
  await laptop.expectStatus("Imported 2 entries.");

  await phone.importLinks(links);

  await phone.expectStatus("All of these entries are already in your vault.");
  await expect(phone.rows).toHaveCount(2);
});

test("note that is typed while the other device trashes its entry is not lost", SLOW, async ({ laptop, phone }) => {
  await laptop.edit("GitHub");
  await laptop.dialog.getByLabel("Note").fill("rescue-1234");
  await phone.choose("GitHub", "Move to trash");
  await phone.expectStatus("to the trash.");

  await laptop.clickButton("Save");
  await laptop.expectStatus("This entry was deleted on another device.");
  await laptop.clickButton("Save");

  await expect(phone.row("GitHub").getByRole("img", { name: "Has a note" })).toBeVisible();
});

test("deleted vault leaves its copy to be read or removed, but only on request", SLOW, async ({ laptop, phone }) => {
  await keepCopy(phone);

  await laptop.deleteVault();

  await phone.expectStatus("This vault was deleted.", "This device still has an offline copy");
  await phone.clickButton("Open the copy");
  await phone.unlockAgain();
  await expect(phone.notices).toContainText("This vault was deleted. You’re seeing a copy from");
  expect(await phone.exportLinks()).toEqual([expect.stringContaining(KEY)]);

  await phone.reload();
  await phone.clickButton("Remove the copy", phone.message);
  await phone.clickButton("Delete from this device", phone.dialog);
  await phone.expectStatus("The copy on this device was deleted.");
  await expect(phone.page.getByText("This browser keeps an offline copy.")).toBeHidden();
  await phone.openWith(phone.secret);
  await phone.expectStatus("This vault was deleted.");
  await expect(phone.message.getByRole("button")).toHaveCount(0);
});

test("signing out asks before it deletes the copy of a deleted vault", SLOW, async ({ visitor, laptop, phone }) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  await laptop.open();
  await keepCopy(laptop);
  await phone.deleteVault();
  await laptop.expectStatus("This device still has an offline copy");
  const signOut = async () => {
    await account.openMenu();
    await page.getByRole("button", { name: "Sign out", exact: true }).click();
    await expect(laptop.dialog).toContainText("this device may have the last copy");
  };

  await signOut();
  await laptop.clickButton("Cancel");
  await laptop.reload();
  await laptop.openWith(laptop.secret);
  await laptop.expectStatus("This device still has an offline copy");

  await signOut();
  await laptop.clickButton("Sign out and delete");
  await page.waitForURL(/sign-in/);
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
});

test("device that meets only the new secret offers to remove the old copy", SLOW, async ({ laptop, phone }) => {
  const oldSecret = phone.secret;
  await keepCopy(phone);
  await phone.lock();
  await expect(phone.page.getByText("This browser keeps an offline copy.")).toBeVisible();

  await phone.openWith(await laptop.replaceSecret());
  await phone.clickButton("Remove the other copies");
  await phone.clickButton("Delete from this device", phone.dialog);

  await phone.expectStatus("The other copies were deleted.");
  await phone.lock();
  await phone.openWith(oldSecret);
  await phone.expectStatus("This vault’s secret was replaced.");
  await expect(phone.message.getByRole("button")).toHaveCount(0);
});

test(
  "copy of a lost vault outlasts a new entry, and is uploaded on request",
  SLOW,
  async ({ laptop, phone, request }) => {
    await keepCopy(phone);
    await laptop.lock();
    await loseVault(request, laptop.secret);

    await phone.reload();
    await phone.add({ key: OTHER, issuer: "Shop" });
    await phone.expectStatus("Added Shop.");
    await phone.reload();

    await expect(phone.notices).toContainText("This device has 1 entry that is missing on the server: GitHub");
    await phone.clickButton("Upload to the server");
    await phone.expectStatus("Uploaded 1 entry.");
    await laptop.openWith(laptop.secret);
    await expect(laptop.rows).toHaveText([/GitHub/, /Shop/]);
  },
);
