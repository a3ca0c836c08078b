// OpenID Connect in a browser, with the example on openid-client and the demo's sample application.
import { expect } from "@playwright/test";
import { TotpApp } from "../fixtures/authenticator.ts";
import { Monitor } from "../fixtures/monitor.ts";
import { test } from "../fixtures/relying-party.ts";
import { ADA, Visitor } from "../pages/visitor.ts";
import { signInAsAdministrator } from "../visual/admin-scenarios.ts";
import { openDemoConsole } from "../visual/sample-company-scenarios.ts";

const HELLO = "Hello Ada Lovelace";

test("openid-client signs in, steps up, refreshes and signs out", async ({ ada, client, portal }) => {
  const { page } = ada;
  client.register("Notes");
  await client.startExample();
  await ada.addSecurityKey();
  await ada.forgetSession();

  await page.goto(client.origin);
  await page.getByRole("link", { name: "Sign in", exact: true }).click();
  await ada.signInTo("Notes");
  await ada.expectTexts(HELLO, "acr: urn:postern:level:2", "amr: mfa,otp");

  await ada.stepUp.followLink("Step up to level 3");
  await ada.stepUp.attemptTouch();
  await ada.expectTexts(HELLO, "acr: urn:postern:level:3", "amr: hwk,mfa,otp");

  // The name comes from userinfo, and the groups from the ID token.
  portal.accounts("set-name", ADA, "Ada King");
  portal.accounts("group", "add", ADA, "staff");
  await page.reload();
  await ada.expectTexts("Hello Ada King", "groups:");
  await page.getByRole("button", { name: "Refresh" }).click();
  await ada.expectTexts("Hello Ada King", "groups: staff", "acr: urn:postern:level:3");

  await page.getByRole("button", { name: "Sign out" }).click();
  await ada.expectTexts("Signed out");
  await page.goto("/account");
  await expect(page).toHaveURL(/\/sign-in/);
});

test("sign-out after the session has timed out ends the application's refresh token", async ({ ada, client, portal }) => {
  const { page } = ada;
  client.register("Notes");
  await client.startExample();
  await page.goto(client.origin);
  await page.getByRole("link", { name: "Sign in", exact: true }).click();
  await ada.expectTexts(HELLO);
  await ada.account.open();
  await ada.account.show("Security");
  await expect(ada.account.devices).toHaveCount(1);
  await expect(ada.account.devices).toContainText("Notes");

  portal.clock.advance(62 * 60);
  await page.goto("/sign-out");
  await expect(page.getByText("applications in this browser may still be signed in")).toBeVisible();
  expect(portal.accounts("show", ADA)).toMatchObject({ devices: [{ applications: ["Notes"] }] });
  await page.getByRole("main").getByRole("button", { name: "Sign out" }).click();
  await expect(page.getByText("You are signed out.")).toBeVisible();
  expect(portal.accounts("show", ADA)).toMatchObject({ devices: [] });
});

test("pop-up keeps its opener through the sign-in", async ({ ada, client }) => {
  const { page } = ada;
  client.register("Notes");
  await client.startExample();
  await ada.forgetSession();
  await page.goto(client.origin);
  const opened = page.waitForEvent("popup");
  await page.getByRole("button", { name: "Sign in with a pop-up" }).click();
  const popup = await opened;
  await ada.signInTo("Notes", new Visitor(popup, ada.monitor));
  await popup.getByRole("link", { name: "Not now" }).click();
  // Only the pop-up reloads this page.
  await ada.expectTexts(HELLO);
});

test("application registered in the console signs in by cross-site POST and form_post", async ({ visitor, portal, client, browser }) => {
  const { admin } = visitor;
  await signInAsAdministrator(visitor, portal);
  await admin.go("/applications/new/openid-connect");
  await admin.submit("applications/add-openid", { name: "Notes", redirect_uris: `${client.origin}/callback`, everyone: ["true"] });
  client.useCredentials(await admin.page.locator("#client-id").innerText(), await admin.secret.innerText());
  await client.startExample();

  const storageState = await admin.page.context().storageState();
  for (const { link, javaScriptEnabled, button, posted } of [
    { link: "Sign in with a POST request", javaScriptEnabled: true, button: "Continue", posted: `${portal.origin}/oidc/authorize` },
    { link: "Sign in with form_post", javaScriptEnabled: true, posted: `${client.origin}/callback` },
    { link: "Sign in with form_post", javaScriptEnabled: false, button: "Open Notes", posted: `${client.origin}/callback` },
  ]) {
    const page = await browser.newPage({ storageState, javaScriptEnabled });
    const posts: string[] = [];
    page.on("request", (request) => request.method() === "POST" && posts.push(request.url()));
    await page.goto(client.origin);
    await page.getByRole("link", { name: link }).click();
    if (button) await page.getByRole("button", { name: button }).click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(HELLO);
    expect(posts).toEqual([posted]);
    await page.close();
  }
});

test("sample application signs a new person in, and its step-up leads through enrolment", async ({ browser, portal }) => {
  // The monitor cannot read pages that go on by themselves.
  const visitor = new Visitor(await browser.newPage(), new Monitor(portal.origin));
  const { overview, signIn, addMethod, page } = visitor;
  await openDemoConsole(visitor);
  await visitor.at("/sample-application?id=canteen").open();
  await overview.followLink("Sign in with OpenID Connect");
  await signIn.requestCode(ADA);
  await signIn.code.fill(await visitor.readCode());
  await expect(page.getByText("You came in at level 1")).toBeVisible();

  await overview.expand("What the ID token says");
  await overview.followLink("Ask for level 2");
  await expect(page.getByText("To open Canteen, you need a passkey or an authenticator app.")).toBeVisible();
  await addMethod.chooseApp();
  await addMethod.type(new TotpApp(await addMethod.key()).now());
  await page.getByRole("link", { name: "I’ve saved them" }).click();
  await expect(page.getByText("You came in at level 2")).toBeVisible();

  await overview.expand("What the ID token says");
  await page.getByRole("main").getByRole("link", { name: "Sign out" }).click();
  await expect(page.getByRole("link", { name: "Sign in with OpenID Connect" })).toBeVisible();
  await page.close();
});
