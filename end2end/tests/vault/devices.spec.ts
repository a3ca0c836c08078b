// Unlocking the vault with a security key, and offline use.
import type { Page } from "@playwright/test";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

test("security key opens the vault until it is removed, and its PRF output is never sent", async ({ visitor }) => {
  const { vault, account, removeFactor, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  const sent: string[] = [];
  page.on("request", (request) => sent.push(`${request.url()} ${request.postData() ?? ""}`));
  await vault.open();
  await vault.create();
  await vault.goTo("settings");
  await expect(page.getByText("Sign in to choose which passkeys unlock your vault.")).toBeVisible();
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  await visitor.addKey();
  await vault.open();
  await vault.expectOpen();
  await vault.add({ key: KEY, issuer: "GitHub" });
  await vault.linkPasskey();
  await vault.expectStatus("This passkey now unlocks your vault.");
  await vault.lock();
  await vault.clickButton("Unlock with your passkey");
  await expect(vault.row("GitHub")).toBeVisible();
  await vault.goTo("settings");
  await expect(page.getByText("This passkey unlocks this vault.")).toBeVisible();
  // Includes the quotes, because random values may contain the same letters.
  expect(sent.map(decodeURIComponent).join("\n")).not.toMatch(/"(prf|results)"/);
  expect(sent.filter((request) => request.includes("wrapped_vault_id"))).toHaveLength(1);

  await vault.lock();
  await visitor.at("/account/delete").open();
  await expect(page.getByText("opens a vault.")).toBeVisible();
  await account.open();
  await account.startRemoval("Passkey");
  await expect(page.getByText("opens a vault.")).toBeVisible();
  await removeFactor.confirm();
  await vault.open();
  await expect(page.getByRole("heading", { name: "Unlock your vault" })).toBeVisible();
});

test("owner is offered her vault first, and is asked before its link is replaced", async ({ visitor, portal }) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  await visitor.addKey();
  await vault.open();
  await vault.create("accept");
  await vault.add({ key: KEY, issuer: "GitHub" });
  await vault.expectStatus("Added");
  await vault.lock();
  await page.evaluate(() => localStorage.clear());
  await vault.open();
  await expect(page.getByRole("main").getByRole("button").first()).toHaveText("Unlock with your passkey");

  await vault.create("decline");
  await vault.add({ key: OTHER, issuer: "Later" });
  await vault.expectStatus("Added");
  portal.clock.advance(11 * 60);
  await vault.linkPasskey();
  await expect(vault.dialog).toContainText("This passkey unlocks another vault");
  await vault.clickButton("Use for this vault", vault.dialog);
  await vault.expectStatus("Confirm with your passkey first.");
  const newTab = page.context().waitForEvent("page");
  await page.getByRole("link", { name: "Confirm in a new tab" }).click();
  const stepUp = await newTab;
  await stepUp.waitForURL(/step-up/);
  await stepUp.close();
  // Do the step-up in this tab, because a virtual authenticator belongs to a single tab.
  await page.goto(stepUp.url());
  await visitor.stepUp.touch();
  await vault.open();
  await vault.linkPasskey();
  await vault.clickButton("Use for this vault", vault.dialog);
  await vault.expectStatus("This passkey now unlocks your vault.");
  await vault.lock();
  await vault.clickButton("Unlock with your passkey");
  await expect(vault.rows).toHaveText([/Later/]);
});

test("refusal that no step-up can cure offers none", async ({ visitor }) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  await vault.open();
  await vault.create("decline");
  const refusal = { status: 403, json: { type: "urn:postern:approved-key-needed" } };
  await page.route("**/vault-ids", async (route) =>
    route.request().method() === "GET"
      ? route.continue()
      : route.fulfill({ response: await route.fetch(), ...refusal }),
  );

  await vault.linkPasskey();

  await vault.expectStatus("Your account doesn’t allow this change");
  await expect(vault.message.getByRole("link")).toHaveCount(0);
});

test("passkey works with a provider that refuses evalByCredential, and says if its answer differs", async ({
  visitor,
}) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  await page.addInitScript(() => {
    const get = navigator.credentials.get.bind(navigator.credentials);
    navigator.credentials.get = async (options) => {
      const prf = options?.publicKey?.extensions?.prf;
      if (prf?.evalByCredential) throw new DOMException("Not supported.", "NotAllowedError");
      if (prf && location.hash === "#other-browser") prf.eval = { first: new Uint8Array(8) };
      return get(options);
    };
  });
  await vault.open();
  await vault.create("accept");
  await vault.add({ key: KEY, issuer: "GitHub" });
  await vault.expectStatus("Added");
  await vault.lock();

  await vault.clickButton("Unlock with your passkey");
  await expect(vault.row("GitHub")).toBeVisible();

  await vault.lock();
  await page.evaluate(() => (location.hash = "other-browser"));
  await vault.clickButton("Unlock with your passkey");
  await vault.expectStatus("can’t unlock your vault in this browser", "Use your vault secret here.");
});

test("offline copy shows codes without a network and is deleted at sign-out", async ({ visitor, monitor }) => {
  const { vault, account, page } = visitor;
  const context = page.context();
  await visitor.signInByEmail();
  await vault.open();
  await vault.create();
  await vault.add({ key: KEY, issuer: "GitHub" });
  await vault.expectStatus("Added");
  await page.evaluate(() => {
    navigator.storage.persist = async () => Boolean((navigator.storage.persisted = async () => true));
  });
  await vault.useOffline(true);
  await vault.expectStatus("You can now open this vault offline.");
  await expect(page.getByText("The browser has agreed to keep the copy.")).toBeVisible();
  await vault.add({ key: OTHER, issuer: "Later" });
  await vault.expectStatus("Added");
  expect(await storage(page)).toEqual({ workers: 1, caches: 1, databases: 1 });

  monitor.allowLostResponses();
  await context.setOffline(true);
  await page.reload();
  await expect(vault.notices).toContainText(/We can’t reach the server\. You’re seeing a copy from \d+ \w+ 20\d\d/);
  await expect(vault.rows).toHaveCount(2);
  const github = new TotpApp(KEY);
  await vault.expectCode("GitHub", github);
  await expect(page.getByRole("button", { name: "Sign out" })).toHaveCount(0);
  await vault.choose("Later", "Move to trash");
  await vault.expectStatus("Nothing was changed.");
  await context.setOffline(false);
  await vault.reload();
  await vault.expectOpen();
  await expect(vault.rows).toHaveCount(2);

  // Changing the language changes the cache version and replaces the cached page.
  const [before] = await page.evaluate(() => caches.keys());
  await vault.press("Deutsch");
  await page.evaluate(async () => (await navigator.serviceWorker.getRegistration("/vault"))?.update());
  await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([expect.not.stringMatching(before ?? "")]);
  await context.setOffline(true);
  await page.reload();
  await expect(vault.notices).toContainText("Der Server ist nicht erreichbar.");
  await context.setOffline(false);

  await account.open();
  await account.signOut();
  await expect.poll(() => storage(page)).toEqual({ workers: 0, caches: 0, databases: 0 });
});

test(
  "security key opens the offline copy, and clearing the checkbox deletes the copy",
  { tag: "@slow" },
  async ({ visitor, monitor }) => {
    const { vault, page } = visitor;
    await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
    await visitor.signInByEmail();
    await visitor.enrolTotp();
    await visitor.addKey();
    await vault.open();
    const id = await vault.create("decline");
    await vault.add({ key: KEY, issuer: "GitHub" });

    await vault.useOffline(true);
    await vault.expectStatus("You can now open this vault offline.");

    await vault.linkPasskey();
    await vault.expectStatus("This passkey now unlocks your vault.");

    await vault.lock();
    // Simulates session expiry.
    await page.context().clearCookies();
    await vault.reload();
    await vault.clickButton("Unlock with your passkey");
    await vault.expectOpen();

    await vault.lock();
    monitor.allowLostResponses();
    await page.context().setOffline(true);
    await page.reload();
    await vault.clickButton("Unlock with your passkey");
    await expect(vault.notices).toContainText("We can’t reach the server.");
    await expect(vault.row("GitHub")).toBeVisible();

    await page.context().setOffline(false);
    const { vault: other } = await visitor.newTab();
    await other.open();
    await other.openWith(id);
    await other.expectOpen();

    await vault.useOffline(false);
    await vault.expectStatus("The copy on this device was deleted.");

    await other.add({ key: OTHER, issuer: "Later" });
    await other.expectStatus("Added");
    expect(await storage(page)).toEqual({ workers: 0, caches: 0, databases: 0 });
  },
);

/** Counts what the portal's pages stored in the browser. */
function storage(page: Page) {
  return page.evaluate(async () => ({
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    caches: (await caches.keys()).length,
    databases: (await indexedDB.databases()).length,
  }));
}
