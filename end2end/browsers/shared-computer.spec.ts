// Checks what the next person at a shared computer can get at. This depends on how each browser treats storage and
// history, so testing in Chromium alone is not enough.
import { expect } from "../fixtures/test.ts";
import { ADA } from "../pages/visitor.ts";
import { KEY, createVault, signIn, test } from "./fixtures.ts";
import type { Browser } from "./webdriver.ts";

const CONTROL = "\uE009";
const SHIFT = "\uE008";
const NOTHING = { local: 0, databases: 0, caches: 0 };

test.use({ scheme: "https" });

async function signOut(browser: Browser) {
  await browser.press(ADA);
  await browser.press("Sign out");
  await browser.waitForText("Email me a code");
}

async function expectLocked(browser: Browser) {
  await expect.poll(() => browser.texts(".vault-card:not([hidden])")).toHaveLength(1);
  expect(await browser.texts("li.vault-row")).toEqual([]);
}

function storage(browser: Browser) {
  return browser.run(`return Promise.all([indexedDB.databases(), caches.keys()])
    .then(([databases, caches]) => ({ local: localStorage.length, databases: databases.length, caches: caches.length }))`);
}

test("after a sign-out, Back shows the vault locked and the browser keeps nothing", async ({ portal, start }) => {
  const browser = await start();
  await signIn(browser, portal.origin);
  await browser.waitForText("Your account has been created.");
  await createVault(browser, portal.origin);
  await browser.press("Settings");
  await browser.tick("Use offline on this device");
  await expect.poll(() => storage(browser)).toEqual({ local: 2, databases: 1, caches: 1 });
  expect(await browser.run("return document.cookie")).toMatch(/^__Host-postern-vault=/);

  await signOut(browser);

  await expect.poll(() => storage(browser)).toEqual(NOTHING);
  await browser.back();
  await browser.waitForText("Unlock");
  expect(await browser.run("return sessionStorage.getItem('postern-vault-secret')")).toBeNull();
  expect(await browser.texts("li.vault-row")).toEqual([]);

  // The next person has not asked for offline use, so their vault gets no copy in this browser.
  await createVault(browser, portal.origin);
  expect(await storage(browser)).toMatchObject({ databases: 0, caches: 0 });
});

test("ending a visitor's session locks the vault in another tab", async ({ portal, start }) => {
  const browser = await start();
  await createVault(browser, portal.origin);

  await browser.inNewTab(async () => {
    await browser.open(`${portal.origin}/totp`);
    await browser.run(`document.querySelector("form[action='/forms/session/end']").requestSubmit()`);
    await browser.waitForText("You ended this session");
  });

  await expectLocked(browser);
});

test("sign-out that ends on an error page locks the vault in another tab", async ({ portal, start }) => {
  const browser = await start();
  await signIn(browser, portal.origin);
  await browser.waitForText("Your account has been created.");
  await createVault(browser, portal.origin);

  await browser.inNewTab(async () => {
    // Submit the form behind "Use a different account", which signs out and then shows a 410 page if the application's
    // request has expired.
    await browser.open(`${portal.origin}/sign-out`);
    await browser.run(`const form = document.querySelector("main form");
      form.action = "/forms/oidc/switch-account";
      form.requestSubmit()`);
    await expect.poll(() => browser.address()).toContain("/oidc/continue");
  });

  await expectLocked(browser);
});

test("sign-out that an application asks for locks the vault in another tab", async ({ portal, start }) => {
  const browser = await start();
  // The application has another origin than the portal. Only the address of its pages matters here.
  const application = `${portal.origin.replace("localhost", "127.0.0.1")}/healthz`;
  const uris = ["--redirect-uri", application, "--post-logout-redirect-uri", application];
  const { client_id = "", client_secret = "" } = portal.apps(
    "add",
    "Notes",
    "--who",
    "everyone",
    "--level",
    "1",
    ...uris,
  );
  await signIn(browser, portal.origin);
  await browser.waitForText("Your account has been created.");

  const request = { client_id, redirect_uri: application, response_type: "code", scope: "openid" };
  await browser.open(`${portal.origin}/oidc/authorize?${new URLSearchParams(request)}`);
  await expect.poll(() => browser.address()).toContain("code=");
  const code = new URL(await browser.address()).searchParams.get("code") ?? "";
  await createVault(browser, portal.origin);
  const form = { grant_type: "authorization_code", code, redirect_uri: application, client_id, client_secret };
  const { id_token } = await browser.run<{ id_token: string }>(`
    return fetch("/oidc/token", { method: "POST", body: new URLSearchParams(${JSON.stringify(form)}) })
      .then((response) => response.json())`);

  await browser.inNewTab(async () => {
    const logout = new URLSearchParams({ id_token_hint: id_token, post_logout_redirect_uri: application });
    await browser.open(`${portal.origin}/oidc/logout?${logout}`);
    await expect.poll(() => browser.address()).toBe(application);
  });

  await expectLocked(browser);
});

for (const scripts of [true, false]) {
  test(`after a sign-out, Back shows no page of the account, ${scripts ? "with" : "without"} scripts`, async ({
    portal,
    start,
  }) => {
    const browser = await start({ scripts });
    await signIn(browser, portal.origin);
    await browser.waitForText("Your account has been created.");
    await browser.open(`${portal.origin}/account/security`);
    await signOut(browser);

    await browser.back();

    await expect.poll(() => browser.address()).not.toContain("/account");
  });
}

test("undo and redo bring back neither the vault's secret nor a setup key after a lock", async ({ portal, start }) => {
  const browser = await start();
  const lock = async () => {
    await browser.press("Lock vault");
    await expectLocked(browser);
  };
  const secret = await createVault(browser, portal.origin);
  await lock();
  await browser.enter("Vault secret", secret);
  await browser.text("li.vault-row [data-code]");
  await lock();

  for (const keys of [...Array(4).fill([CONTROL, "z"]), ...Array(4).fill([CONTROL, SHIFT, "z"])]) {
    await browser.pressKeys(...keys);
    const fields = await browser.run<string>(
      `return [...document.querySelectorAll("input, textarea")].map(({ value }) => value).join()`,
    );
    expect(fields).not.toContain(secret);
    expect(fields).not.toContain(KEY);
  }
});
