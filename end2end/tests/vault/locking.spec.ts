// Locking the vault, what that leaves in the browser, and opening it on the next morning.
import type { Page, Route } from "@playwright/test";
import { newUuid } from "../../../public/vault/identity.js";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "MZXW6YTBOJTG633C";
const SLOW = { tag: "@slow" };
const HOUR_MS = 3_600_000;

test.describe("with features.vault = accounts", () => {
  test.use({ settings: { POSTERN_FEATURES_VAULT: "accounts" } });

  test("on the next morning, one passkey prompt and two taps copy a code", async ({ visitor, portal }) => {
    const { vault, page } = visitor;
    await page.setViewportSize({ width: 390, height: 660 });
    const { passkey } = await createLinkedVault(visitor);
    const prompts = async () => (await passkey.credentials())[0]!.signCount;
    const promptsBefore = await prompts();
    // Clear the session storage to simulate a new tab. A real new tab would not have the virtual authenticator.
    await page.evaluate(() => sessionStorage.clear());
    portal.clock.advance(16 * 3600);
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));

    await vault.open();
    for (const name of ["Unlock with your passkey", /^Copy code/]) {
      await expect(page.getByRole("button", { name })).toBeInViewport({ ratio: 1 });
      await vault.clickButton(name);
    }

    await vault.expectCopied("Forgejo");
    expect(await prompts()).toBe(promptsBefore + 1);
    await expect(page.locator(".nav-person a")).toHaveAttribute("href", /return=/);
    expect(requests.filter((url) => url.endsWith("/vault-ids"))).toHaveLength(1);
  });
});

test("browser that knows no passkey signs in, comes back and remembers it", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await createLinkedVault(visitor);
  await vault.lock();
  await page.context().clearCookies();
  await vault.reload();
  await vault.clickButton("Remove it from this browser");
  await vault.clickButton("I already have a vault");
  // A virtual authenticator would answer the sign-in page's autofill request unasked.
  await page.addInitScript(() => (PublicKeyCredential.isConditionalMediationAvailable = async () => false));

  await vault.followLink("Sign in and use a passkey");
  await vault.press("Sign in with a passkey");
  await vault.clickButton("Unlock with your passkey");

  await expect(vault.row("Forgejo")).toBeVisible();
  await vault.lock();
  expect((await inspect(page)).stored.local).toContain("passkeys");
});

test("remembered passkey outlasts the session, but not the visit of another account", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await createLinkedVault(visitor);
  await vault.lock();
  await page.context().clearCookies();
  await (await visitor.newTab()).overview.open();
  await vault.clickButton("Unlock with your passkey");
  await vault.lock();

  await visitor.signInByEmail("bob@example.org");
  await vault.open();

  await expect.poll(async () => (await inspect(page)).stored.local).not.toContain("passkeys");
});

test(
  "locking leaves only ciphertexts in the browser, and signing out in another tab leaves nothing",
  SLOW,
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await page.clock.install();
    const { secret } = await createLinkedVault(visitor);
    const code = await vault.code("Forgejo");
    await vault.useOffline(true);
    await vault.expectStatus("You can now open this vault offline.");
    const secrets = [secret, KEY, "Forgejo", `${code.slice(0, 3)}&nbsp;${code.slice(3)}`];
    await vault.exportLinks();
    expect((await inspect(page)).text).toContain(KEY);
    expect((await inspect(page)).text).not.toContain(secret);

    await page.clock.fastForward("15:00");

    await vault.expectLocked();
    await expect
      .poll(async () => (await inspect(page)).stored)
      .toEqual({ local: ["passkeys", "token", "used"], session: [], databases: 1, caches: 1 });
    const locked = await inspect(page);
    expect(secrets.filter((text) => locked.text.includes(text))).toEqual([]);

    await vault.clickButton("Unlock with your passkey");
    await vault.beginExport("codes");
    await vault.clickButton("Unlock with your passkey");
    await expect(page.locator("svg.qr path")).toHaveCount(1);
    const { account } = await visitor.newTab();
    await account.open();
    await account.signOut();

    await vault.expectLocked();
    const signedOut = await inspect(page);
    expect(signedOut.stored).toEqual({ local: [], session: [], databases: 0, caches: 0 });
    expect(secrets.filter((text) => signedOut.text.includes(text))).toEqual([]);
    await expect(page.locator("svg.qr path")).toHaveCount(0);
  },
);

test("use postpones the lock, and a reload does not", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  await createVault(visitor);

  await page.clock.fastForward("10:00");
  await vault.clickButton(/^Copy code/);
  await page.clock.fastForward("10:00");
  await vault.reload();
  await vault.expectOpen();
  await page.clock.fastForward("05:00");

  await vault.expectLocked();
});

test("first tap after sleep locks the vault and copies nothing", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  await createVault(visitor);
  await vault.code("Forgejo");
  await page.clock.pauseAt(Date.now() + 300_000);
  await page.evaluate(() => void (navigator.clipboard.writeText = async () => void (document.title = "copied")));

  await page.clock.setSystemTime(Date.now() + 8 * HOUR_MS);
  await page.getByRole("button", { name: /^Copy code/ }).dispatchEvent("click");

  await vault.expectLocked();
  await expect(page).not.toHaveTitle("copied");
});

const WHILE_AWAY: Record<string, (visitor: Visitor) => Promise<unknown>> = {
  "time has passed": ({ page }) => page.clock.setSystemTime(Date.now() + HOUR_MS),
  "the clock was set back": ({ page }) => page.clock.setSystemTime(Date.now() - HOUR_MS),
  "the cookie has expired": ({ page }) => page.context().clearCookies({ name: "postern-vault" }),
  "a sign-out has cleared only the local storage": ({ page }) => page.evaluate(() => localStorage.clear()),
};

for (const [name, happen] of Object.entries(WHILE_AWAY)) {
  test(`tab that returns to the vault finds it locked if ${name}`, SLOW, async ({ visitor }) => {
    const { vault, overview, page } = visitor;
    await createVault(visitor);
    await overview.open();

    await happen(visitor);
    await vault.back();

    await vault.expectLocked();
    expect((await inspect(page)).stored.session).toEqual([]);
  });
}

test("page enters the back/forward cache empty, and opens again from it", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await createVault(visitor);
  // Playwright turns the back/forward cache off, so the test sends the cache's events itself.
  const send = (type: string) =>
    page.evaluate((type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true })), type);

  await send("pagehide");
  expect((await inspect(page)).text).not.toContain("Forgejo");

  await send("pageshow");
  await expect(vault.row("Forgejo")).toBeVisible();
});

test("idle tab locks alone, and the menu locks every tab", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  const secret = await createVault(visitor);
  await page.clock.fastForward("10:00");
  const { vault: other } = await visitor.newTab();
  await other.open();
  await other.openWith(secret);
  await other.expectOpen();

  await page.clock.fastForward("05:00");
  await vault.expectLocked();
  await other.reload();
  await other.expectOpen();

  await vault.openWith(secret);
  await vault.lock();
  await other.expectLocked();
});

test(
  "locking loses neither an unsaved secret nor a half-typed entry, which only its own vault gets",
  SLOW,
  async ({ visitor: { vault, page } }) => {
    await page.clock.install();
    await vault.open();
    const secret = await vault.beginCreating();
    await page.clock.fastForward(HOUR_MS);
    await expect(vault.newId).toHaveText(secret);
    await vault.clickButton("I’ve saved it");
    await vault.expectOpen();
    await (await vault.openAddDialog()).getByLabel("Setup key").fill(KEY);

    await page.clock.fastForward("15:00");
    await page.clock.fastForward(HOUR_MS);

    await vault.expectStatus("continue where you stopped");
    await expect.poll(async () => (await inspect(page)).stored.session).toEqual(["drafts"]);
    expect((await inspect(page)).text).not.toContain(KEY);

    await page.evaluate(() => fetch("/api/v1/session", { method: "DELETE" }));
    await vault.reload();
    await vault.create();
    await vault.lock();
    await vault.openWith(secret);
    await expect(vault.dialog.getByLabel("Setup key")).toHaveValue(KEY);
  },
);

test("edit and import continue after a lock, and a saved note needs an unlock", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  const secret = await createVault(visitor);
  const interrupt = async (typed: string) => {
    await page.clock.fastForward("15:00");
    await vault.expectLocked();
    expect((await inspect(page)).text).not.toContain(typed);
    await vault.openWith(secret);
  };

  await vault.edit("Forgejo");
  await vault.dialog.getByLabel("Service").fill("Codeberg");
  await vault.dialog.getByLabel("Note").fill("rescue-1234");
  await interrupt("rescue-1234");
  await vault.clickButton("Save");
  await expect(vault.rows).toHaveText([/Codeberg/]);

  await vault.edit("Codeberg");
  await expect(vault.dialog.getByLabel("Note")).toBeHidden();
  await vault.showNote();
  await expect(vault.dialog.getByLabel("Note")).toHaveValue("rescue-1234");
  await vault.closeDialog();

  const link = `otpauth://totp/Shop:ada?secret=${OTHER}`;
  await vault.setting("Import");
  await page.locator("#file").setInputFiles({ name: "all.txt", mimeType: "text/plain", buffer: Buffer.from(link) });
  await expect(vault.dialog).toContainText("1 entry is ready to import.");
  await interrupt("all.txt");
  await vault.expectStatus("Choose the file again.");

  await vault.dialog.getByLabel("otpauth links").fill(link);
  await interrupt(OTHER);
  await vault.submitImport();
  await expect(vault.row("Shop")).toBeVisible();
});

test(
  "keys stay hidden after a wrong secret or a cancelled prompt, even if they were shown before",
  SLOW,
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await createVault(visitor);
    await vault.exportLinks();
    await vault.closeDialog();
    await vault.beginExport("text");
    await vault.unlockAgain(newUuid());
    await vault.expectStatus("That’s not the secret of this vault.");
    await page.keyboard.press("Escape");

    await expect(page.locator("#unlock-id")).toHaveValue("");
    expect((await inspect(page)).text).not.toContain(KEY);
  },
);

test("vault secret is a password field that can be shown, and is emptied on opening", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const secret = await createVault(visitor);
  await vault.lock();
  await expect(vault.idField).toHaveAttribute("type", "password");
  await expect(vault.idField).toHaveAttribute("autocomplete", "current-password");

  await vault.clickButton("Show the secret as you type");
  await expect(vault.idField).toHaveAttribute("type", "text");
  await vault.openWith(secret);

  await vault.expectOpen();
  expect((await inspect(page)).text).not.toContain(secret);
});

test("undo and redo bring back no vault secret after a lock", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const secret = await createVault(visitor);
  await vault.lock();
  await page.keyboard.type(`${secret}\n`);

  await vault.lock();

  await expect(vault.idField).toBeFocused();
  expect(await undoHistory(page)).not.toContain(secret);
});

test("undo and redo bring back nothing that was typed into a dialog", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const secret = await createVault(visitor);
  const dialogs = {
    "#add-key": () => vault.openAddDialog(),
    "#edit-note": () => vault.edit("Forgejo"),
    "#lines": () => vault.setting("Import"),
    "#export-password": () => vault.setting("Export"),
    "#unlock-id": () => vault.setting("Show secret"),
  };

  for (const [field, openDialog] of Object.entries(dialogs)) {
    await openDialog();
    await page.locator(field).pressSequentially(OTHER);
    await vault.closeDialog();
    await vault.lock();
    await vault.openWith(secret);
    await openDialog();

    expect.soft(await undoHistory(page), field).not.toContain(OTHER);
    await vault.closeDialog();
  }
});

test(
  "secret that opened nothing is cleared when the page is idle or left",
  SLOW,
  async ({ visitor: { vault, page } }) => {
    await page.clock.install();
    await vault.open();

    await vault.openWith(newUuid());
    await page.clock.fastForward("15:00");
    await expect(vault.idField).toHaveValue("");

    await vault.idField.fill(newUuid());
    await page.evaluate(() => dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true })));
    await expect(vault.idField).toHaveValue("");
  },
);

test("write from before a lock neither shows its outcome nor blocks opening", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const secret = await createVault(visitor);
  const lockWhileDeleting = async (name: string) => {
    const release = await holdResponse(page, "**/api/v1/vault/totps", () => vault.choose(name, "Move to trash"));
    await vault.lock();
    return release;
  };
  await vault.add({ key: OTHER, issuer: "Shop" });
  await vault.expectStatus("Added Shop.");

  const finishFirst = await lockWhileDeleting("Shop");
  await vault.openWith(secret);
  await finishFirst();
  await expect(vault.rows).toHaveText([/Forgejo/]);

  const finishSecond = await lockWhileDeleting("Forgejo");
  await finishSecond();
  // Unlocking waits until the pending write has finished.
  await vault.openWith(secret);
  await vault.expectOpen();
  expect((await inspect(page)).text).not.toContain("Moved Forgejo");
});

test("key that is typed over a restored draft does not get the settings of its link", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  const secret = await createVault(visitor);
  const form = await vault.openAddDialog();
  await form.getByLabel("Setup key").fill(`otpauth://totp/Shop?secret=${OTHER}&algorithm=SHA256&digits=8&period=60`);
  await form.getByLabel("Service").focus();
  await expect(form.getByLabel("Setup key")).toHaveValue(OTHER);
  await page.clock.fastForward("15:00");
  await vault.openWith(secret);
  await expect(form.getByLabel("Setup key")).toHaveValue(OTHER);

  await vault.add({ key: "GEZDGNBVGY3TQOJQ", issuer: "Router" });

  await vault.expectStatus("Added Router.");
  expect((await vault.exportLinks()).at(-1)).toContain("&algorithm=SHA1&digits=6&period=30");
});

test("vault that looks locked after a failed reload stays locked", SLOW, async ({ visitor, monitor }) => {
  const { vault, page } = visitor;
  monitor.allowLostResponses();
  await createVault(visitor);
  await page.route("**/api/v1/vault/totps", (route) => route.abort());

  await page.reload();

  await vault.expectStatus("We can’t reach the server.");
  expect((await inspect(page)).stored.session).toEqual([]);
});

test("link in a restored draft gets the note and the pin that are added to it", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  const secret = await createVault(visitor);
  await vault.openAddDialog();
  await page.keyboard.insertText(`otpauth://totp/Shop:ada?secret=${OTHER}`);
  await page.clock.fastForward("15:00");
  await vault.openWith(secret);

  await vault.dialog.getByLabel("Note").fill("rescue-1234");
  await vault.dialog.getByLabel("Pin to the top").check();
  await vault.clickButton("Add");

  await expect(page.getByRole("list", { name: "Pinned" }).getByRole("img", { name: "Has a note" })).toBeVisible();
});

test(
  "sign-out while a passkey is being used keeps the vault locked and the passkey forgotten",
  SLOW,
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await createLinkedVault(visitor);
    await vault.lock();
    const release = await holdResponse(page, "**/vault-ids", () => vault.clickButton("Unlock with your passkey"));
    const { account } = await visitor.newTab();
    await account.open();

    await account.signOut();
    await page.bringToFront();
    await release();

    await vault.expectLocked();
    expect((await inspect(page)).stored).toMatchObject({ local: [], session: [] });
  },
);

test("concealed note is not in the page, and survives a lock and an edit", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  const secret = await createVault(visitor);
  await vault.edit("Forgejo");
  await vault.dialog.getByLabel("Note").fill("rescue-1234");
  await vault.clickButton("Save");

  await vault.edit("Forgejo");
  expect((await inspect(page)).text).not.toContain("rescue-1234");
  await page.clock.fastForward("15:00");
  await vault.openWith(secret);
  await vault.dialog.getByLabel("Service").fill("Codeberg");
  await vault.clickButton("Save");

  await vault.edit("Codeberg");
  await vault.showNote();
  await expect(vault.dialog.getByLabel("Note")).toHaveValue("rescue-1234");
});

test("changing the period, the type or the counter needs an unlock", SLOW, async ({ visitor }) => {
  const { vault } = visitor;
  await createVault(visitor);
  const changes = [
    () => vault.dialog.getByLabel("Seconds for each code").fill("29"),
    () => vault.dialog.getByLabel("Type of code").selectOption("hotp"),
    () => vault.dialog.getByLabel("Counter", { exact: true }).fill("60000000"),
  ];

  for (const change of changes) {
    await vault.edit("Forgejo");
    await vault.dialog.locator("details").evaluate((settings) => settings.setAttribute("open", ""));
    await change();
    await vault.clickButton("Save");

    await expect(vault.unlockDialog).toBeVisible();
    await vault.unlockAgain();
    await vault.expectStatus("Saved");
  }
});

test("removing a vault from a browser asks before it deletes the offline copy", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  await createLinkedVault(visitor);
  await vault.useOffline(true);
  await vault.expectStatus("You can now open this vault offline.");
  await vault.lock();
  await expect(page.getByText("Not your vault?")).toHaveCount(0);
  await page.context().clearCookies();
  await vault.reload();

  await vault.clickButton("Remove it from this browser");
  await vault.closeDialog();
  expect((await inspect(page)).stored).toMatchObject({ local: ["passkeys", "used"], databases: 1 });

  await vault.clickButton("Remove it from this browser");
  await vault.clickButton("Remove from this browser");
  await vault.expectStatus("This browser has forgotten");
  expect((await inspect(page)).stored).toEqual({ local: [], session: [], databases: 0, caches: 0 });
});

/** Runs an action until the server has answered its request. Returns a function that delivers the response. */
async function holdResponse(page: Page, url: string, action: () => Promise<void>) {
  let onRoute: (route: Route) => void;
  const routed = new Promise<Route>((resolve) => (onRoute = resolve));
  await page.route(url, (route) => onRoute(route), { times: 1 });
  await action();

  const route = await routed;
  const response = await route.fetch();
  return () => route.fulfill({ response });
}

/** Presses Undo and then Redo several times, and returns every text that a field had meanwhile. */
async function undoHistory(page: Page): Promise<string> {
  const texts = [];
  for (const keys of [...Array(3).fill("ControlOrMeta+z"), ...Array(3).fill("ControlOrMeta+Shift+z")]) {
    await page.keyboard.press(keys);
    texts.push(
      await page
        .locator("input, textarea")
        .evaluateAll((fields: HTMLInputElement[]) => fields.map(({ value }) => value)),
    );
  }
  return texts.join();
}

/** Creates a vault with one entry, and returns its secret. */
async function createVault({ vault }: Visitor, offer?: "accept"): Promise<string> {
  await vault.open();
  const secret = await vault.create(offer);
  await vault.add({ key: KEY, issuer: "Forgejo" });
  await vault.expectStatus("Added");
  return secret;
}

async function createLinkedVault(visitor: Visitor) {
  const passkey = await SecurityKey.plugIn(visitor.page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  const secret = await createVault(visitor, "accept");
  return { passkey, secret };
}

/** Returns what the browser stores, and the text of the page, its fields and all storage except cached scripts and styles. */
function inspect(page: Page) {
  return page.evaluate(async () => {
    const settled = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const namesIn = (storage: Storage) =>
      Object.keys(storage)
        .map((name) => name.replace("postern-vault-", ""))
        .sort();
    const values = [...document.querySelectorAll<HTMLInputElement>("input, textarea")].map(({ value }) => value);
    const texts = [
      document.documentElement.outerHTML,
      ...values,
      document.cookie,
      JSON.stringify([localStorage, sessionStorage]),
    ];

    const databases = await indexedDB.databases();
    for (const { name } of databases) {
      const database = await settled(indexedDB.open(name!));
      for (const store of database.objectStoreNames) {
        const records = await settled(database.transaction(store).objectStore(store).getAll());
        texts.push(...records.map((bytes) => new TextDecoder().decode(bytes)));
      }
      database.close();
    }

    const cacheNames = await caches.keys();
    for (const name of cacheNames) {
      for (const response of await (await caches.open(name)).matchAll()) {
        if (!response.url.includes("/assets/")) texts.push(await response.text());
      }
    }

    const stored = {
      local: namesIn(localStorage),
      session: namesIn(sessionStorage),
      databases: databases.length,
      caches: cacheNames.length,
    };
    return { stored, text: texts.join("\n") };
  });
}
