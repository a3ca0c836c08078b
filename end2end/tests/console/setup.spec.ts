// From the link that `postern setup-link` prints to the console.
import { extract } from "../../fixtures/form-client.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import { ADA } from "../../pages/visitor.ts";

test.use({
  mailDelivery: "mail server",
  settings: { POSTERN_SIGN_UP: "closed", POSTERN_REQUIRE_SECOND_FACTOR: "true", POSTERN_FEATURES_WALKTHROUGH: "off" },
});

test("a set-up link leads through three steps to the console's checklist, once", async ({
  visitor,
  newVisitor,
  portal,
  monitor,
}) => {
  const { setup, page } = visitor;
  const key = await SecurityKey.plugIn(page, KINDS["this device"]);
  const link = portal.setupLink();
  const ticket = extract(link, /#ticket=(.+)/);
  const referrers: string[] = [];
  page.on("request", (request) => referrers.push(request.headers().referer ?? ""));

  await setup.openLink(link);
  await expect(setup.currentStep).toContainText("Your details");
  await setup.enterDetails("Ada Okafor", "adda@example.org");
  await setup.back();
  await expect(setup.name).toHaveValue("Ada Okafor");
  await setup.enterDetails("Ada Okafor", ADA);
  await setup.addPasskey();
  await expect(setup.currentStep).toContainText("Save recovery codes");
  expect(await visitor.recoveryCodes.codes()).toHaveLength(10);
  await setup.confirmSaved();

  await visitor.admin.expectHeading("Overview");
  await expect(page.locator(".checklist")).toBeVisible();
  expect(await key.credentials()).toMatchObject([{ isResidentCredential: true, userName: ADA }]);
  await monitor.settled();
  expect(referrers.join() + portal.log).not.toContain(ticket);

  const late = await newVisitor();
  await late.setup.openLink(link);
  await late.setup.expectHeading("You need a valid set-up link");
});

test("a new portal's administrator gets Grafana's settings and its admin role in four clicks and one touch", async ({
  visitor,
  portal,
  monitor,
}) => {
  const { setup, stepUp, page } = visitor;
  const main = page.getByRole("main");
  const grafana = "https://grafana.localhost";
  await SecurityKey.plugIn(page, KINDS["this device"]);
  await setup.complete(portal.setupLink(), "Ada Okafor", ADA);

  await main.getByRole("link", { name: "Add application" }).click();
  await main.getByRole("link", { name: "Grafana" }).click();
  await main.getByLabel("Address", { exact: true }).click();
  await page.keyboard.insertText(grafana);
  await main.getByRole("button", { name: "Add application" }).click();
  await stepUp.touch();

  await expect(main).toContainText("People in grafana-admins administer Grafana.");
  const settings = await page.locator("#step-1").innerText();
  const setting = (name: string) => extract(settings, new RegExp(`^${name} = (.*)$`, "m"));

  // Sign in as Grafana would. The first application asks for an email code.
  monitor.allowOrigin(grafana);
  const client = { client_id: setting("client_id"), redirect_uri: `${grafana}/login/generic_oauth` };
  const callback = page.waitForRequest((request) => request.url().startsWith(grafana));
  await page.goto(
    `${setting("auth_url")}?${new URLSearchParams({ ...client, response_type: "code", scope: setting("scopes") })}`,
  );
  await main.getByRole("button", { name: /^Send/ }).click();
  await stepUp.code.fill(await visitor.readCode());
  await stepUp.code.press("Enter");

  const code = new URL((await callback).url()).searchParams.get("code") ?? "";
  const form = { ...client, client_secret: setting("client_secret"), grant_type: "authorization_code", code };
  const { id_token } = await (await page.request.post(setting("token_url"), { form })).json();
  const claims = JSON.parse(Buffer.from(id_token.split(".")[1], "base64url").toString());
  expect(claims.groups).toEqual(["admin"]);
});

test(
  "a key without a PIN is not enough, and the link still works with a passkey",
  { tag: "@slow" },
  async ({ visitor, portal }) => {
    const { setup, page } = visitor;
    const key = await SecurityKey.plugIn(page, KINDS["a USB key without user verification"]);
    const link = portal.setupLink();
    await setup.openLink(link);
    await setup.enterDetails("Ada Okafor", ADA);
    await page.getByRole("button", { name: "Add a passkey" }).click();
    await setup.expectMessage("No passkey was created.");

    await key.unplug();
    await SecurityKey.plugIn(page, KINDS["a USB key with a PIN"]);
    await setup.complete(link, "Ada Okafor", ADA);
    await visitor.admin.expectHeading("Overview");
  },
);

test(
  "without JavaScript, the first step says that a passkey needs it",
  { tag: "@slow" },
  async ({ newVisitor, portal }) => {
    const { setup } = await newVisitor({ javaScriptEnabled: false });
    await setup.openLink(portal.setupLink());
    await expect(setup.page.getByRole("paragraph").filter({ hasText: "a passkey needs JavaScript" })).toBeVisible();
  },
);
