// A sign-in ends in the application: by the button in the email, after Back, and in a browser without WebAuthn.
import { type Page, expect } from "@playwright/test";
import { extract } from "../fixtures/form-client.ts";
import { Monitor } from "../fixtures/monitor.ts";
import { type RelyingParty, test } from "../fixtures/relying-party.ts";
import { SecurityKey } from "../fixtures/security-key.ts";
import { ADA, Visitor } from "../pages/visitor.ts";

const HELLO = "Hello Ada Lovelace";

async function openNotes(client: RelyingParty, page: Page) {
  client.register("Notes");
  await client.startExample();
  await page.context().clearCookies();
  await page.goto(client.origin);
  await page.getByRole("link", { name: "Sign in", exact: true }).click();
  await page.waitForURL(/\/sign-in/);
}

test("button in the email leads to the application, and in another browser says where the code works", async ({ ada, client, browser }) => {
  await openNotes(client, ada.page);
  await ada.signIn.requestCode(ADA);
  const code = await ada.readCode();
  const button = extract(await (await ada.page.request.get("/outbox")).text(), /(\/enter-code\?form=[a-z-]+)/);

  const elsewhere = await browser.newPage();
  await elsewhere.goto(button);
  await expect(elsewhere.getByRole("heading", { level: 1 })).toHaveText("Enter the code where you requested it");
  await elsewhere.getByRole("link", { name: "Continue in this browser" }).click();
  await expect(elsewhere.getByLabel("Email address")).toBeVisible();
  await elsewhere.close();

  const tab = await ada.newTab();
  await tab.page.goto(button);
  await tab.signIn.type(code);
  await ada.passSecondFactor(tab);
  await tab.page.getByRole("link", { name: "Not now" }).click();
  await expect(tab.page.getByRole("heading", { level: 1 })).toHaveText(HELLO);
});

test("Back after a sign-in shows a link to the application", async ({ ada, client }) => {
  const { page } = ada;
  await ada.addSecurityKey();
  await openNotes(client, page);
  await ada.signInTo("Notes");
  await ada.expectTexts(HELLO);

  await page.goBack();
  await ada.expectTexts("You are signed in", "You have already signed in to Notes.");
  await page.getByRole("link", { name: "Open Notes" }).click();
  await ada.expectTexts(HELLO);
});

test("browser without WebAuthn says what works instead of a passkey, and that works", async ({ visitor, browser, portal }) => {
  await visitor.signInByEmail();
  await SecurityKey.plugIn(visitor.page);
  await visitor.addKey();

  const webView = new Visitor(await browser.newPage(), new Monitor(portal.origin));
  await webView.page.addInitScript(() => Reflect.deleteProperty(window, "PublicKeyCredential"));
  await webView.signInByEmail();
  await expect(webView.page.getByText("An authenticator app also works here")).toBeVisible();
  await expect(webView.page.getByRole("link", { name: /^Recovery code/ })).toBeVisible();

  const app = await visitor.enrolTotp();
  await webView.page.reload();
  await webView.signIn.second.chooseMethod("Authenticator app");
  await webView.signIn.second.type(app.next());
  await webView.account.expectHome();
  await webView.page.close();
});
