// The main tests, repeated in Firefox and WebKitGTK. They use WebDriver, because Playwright cannot drive Debian's
// builds of these browsers.
import { TotpApp } from "../fixtures/authenticator.ts";
import { expect } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";
import { ADA } from "../pages/visitor.ts";
import { KEY, createVault, signIn, test } from "./fixtures.ts";

for (const scripts of [true, false]) {
  test(`recovery codes still sign in after navigating back, ${scripts ? "with" : "without"} scripts`, async ({
    portal,
    start,
  }) => {
    const browser = await start({ scripts });
    await signIn(browser, portal.origin);
    await browser.waitForText("Your account has been created.");
    await browser.follow("Add a sign-in method");
    await browser.press("Use an authenticator app");
    await browser.waitForText(texts.connectTotp);
    await browser.press("Can’t scan it?");
    const app = new TotpApp((await browser.text("#key")).replace(/\s/gu, ""));
    await browser.enter("Code from the app", app.now());
    await browser.waitForText("Save your recovery codes");
    const codes = await browser.texts("ol.codes li");
    expect(codes).toHaveLength(10);
    await browser.press("I’ve saved them");
    await browser.waitForText("Authenticator app has been added.");
    await browser.back();
    await browser.open(`${portal.origin}/account/security`);
    await browser.waitForText("10 of 10 codes left");
    await browser.press(ADA);
    await browser.press("Sign out");

    const again = await start({ scripts });
    await signIn(again, portal.origin);
    await again.waitForText("Confirm with a second method");
    await again.open(`${portal.origin}/sign-in?with=recovery`);
    await again.enter("Recovery code", codes[0] ?? "");
    await again.waitForText("You signed in with a recovery code.");
  });
}

test("new vault shows the correct code for an added key", async ({ portal, start }) => {
  const browser = await start();
  await createVault(browser, portal.origin);

  const app = new TotpApp(KEY);
  const before = app.now();
  const shown = (await browser.text("li.vault-row [data-code]")).replace(/\s/gu, "");
  expect([before, app.now()]).toContain(shown);
});

test("approval updates the requester's open page", async ({ portal, start }) => {
  const requester = await start();
  const custodian = await start();

  await requester.open(`${portal.origin}/quorum/split`);
  await requester.fill("Two-factor secret", KEY);
  await requester.fill("Number of people", "2");
  await requester.fill("Approvals needed", "2");
  await requester.press("Create shares");
  await requester.waitForText("Give each person their share");
  const shares = await requester.run<string[]>(
    'return [...document.querySelectorAll("article code")].map((share) => share.textContent.trim())',
  );
  expect(shares.length).toBe(2);

  await requester.open(`${portal.origin}/quorum/ask`);
  await requester.fill("Your share", shares[0] ?? "");
  await requester.press("Make the request");
  await requester.waitForText("Waiting for 1 more approval");
  const link = await requester.address();

  await custodian.open(link);
  await custodian.fill("Your share", shares[1] ?? "");
  await custodian.press("Approve");
  await custodian.waitForText("You approved this request.");

  await requester.waitForText("Your request was approved");
});

test("registered security key verifies", { tag: "@firefox-only" }, async ({ portal, start }) => {
  const browser = await start();
  await browser.addSecurityKey();
  await browser.open(`${portal.origin}/passkeys`);
  await browser.press("Create a passkey");
  await browser.waitForText("Security key is registered.");
  await browser.press("Try it now");
  await browser.waitForText("Your passkey works");
});
