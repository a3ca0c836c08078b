// From the link that `postern setup-link` prints to the console.
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import { ADA } from "../../pages/visitor.ts";

test.use({
  mailDelivery: "mail server",
  settings: { POSTERN_SIGN_UP: "closed", POSTERN_REQUIRE_SECOND_FACTOR: "true", POSTERN_FEATURES_WALKTHROUGH: "off" },
});

test("a set-up link leads through three steps to the console's checklist, once", async ({ visitor, newVisitor, portal, monitor }) => {
  const { setup, page } = visitor;
  const key = await SecurityKey.plugIn(page, KINDS["this device"]);
  const link = portal.setupLink();
  const ticket = new URL(link).searchParams.get("ticket") ?? "";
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

test("a key without a PIN is not enough, and the link still works with a passkey", { tag: "@slow" }, async ({ visitor, portal }) => {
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
});

test("without JavaScript, the first step says that a passkey needs it", { tag: "@slow" }, async ({ newVisitor, portal }) => {
  const { setup } = await newVisitor({ javaScriptEnabled: false });
  await setup.openLink(portal.setupLink());
  await expect(setup.page.getByRole("paragraph").filter({ hasText: "a passkey needs JavaScript" })).toBeVisible();
});
