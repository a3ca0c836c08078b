// The whole walkthrough by keyboard. The focused element is visible at every step.
import { type Locator, expect } from "@playwright/test";
import { TotpApp, hotpCode } from "../../fixtures/authenticator.ts";
import { test } from "../../fixtures/test.ts";
import type { BasePage } from "../../pages/base-page.ts";
import { QuorumSessionPage } from "../../pages/quorum.ts";
import type { Visitor } from "../../pages/visitor.ts";
import { texts } from "../../pages/texts.ts";
import { signInAsAdministrator } from "../../visual/admin-scenarios.ts";

test.use({ javaScriptEnabled: false });

test("email and TOTP verification work by keyboard", { tag: "@slow" }, async ({ visitor }) => {
  const { overview, emailCode, totp, page } = visitor;
  await overview.open();
  await enter(overview, button(texts.start));
  await emailCode.expectHeading(texts.checkDemoInbox);
  await enter(emailCode, button(texts.useCode));
  await emailCode.expectHeading(texts.addressConfirmed);

  await enter(emailCode, button(texts.next));
  await enter(totp, button(texts.useCode));
  await totp.expectEnrolled();

  await tabTo(totp, page.locator("summary").filter({ hasText: texts.manage }));
  await page.keyboard.press("Enter");
  const summary = page.locator("summary").filter({ hasText: texts.rename });
  await tabTo(totp, summary);
  await page.keyboard.press("Enter");
  await tabTo(totp, page.getByLabel("New name"));
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("Pocket");
  await totp.navigate(() => page.keyboard.press("Enter"));
  await totp.expectMessage(texts.nameSaved);
  await tabTo(totp, page.locator("summary").filter({ hasText: "End this session" }));
  await page.keyboard.press("Enter");
  await enter(totp, button("Delete and end"));
  await totp.expectHeading("You ended this session");
  await enter(totp, button(texts.begin));
  await overview.expectHeading(texts.walkthrough);
});

test(
  "HOTP enrolment and resynchronisation work by keyboard",
  { tag: "@slow" },
  async ({ visitor: { hotp, phone, page } }) => {
    await hotp.open();
    await enter(hotp, button(texts.showQr));
    await enter(hotp, link(texts.toPhone));
    const first = await phone.hotpCode();
    await enter(phone, link(texts.backToHotp));
    await tabTo(hotp, hotp.code);
    await page.keyboard.type(first);
    await hotp.navigate(() => page.keyboard.press("Enter"));
    await hotp.expectEnrolled();

    const one = await phone.pressToken(19);
    const another = await phone.pressToken();
    await hotp.open();
    await tabTo(hotp, page.locator("summary").filter({ hasText: texts.manage }));
    await page.keyboard.press("Enter");
    await tabTo(hotp, page.locator("summary").filter({ hasText: texts.outOfSync }));
    await page.keyboard.press("Enter");
    await tabTo(hotp, page.getByLabel("First code"));
    await page.keyboard.type(one);
    await tabTo(hotp, page.getByLabel(texts.secondCode));
    await page.keyboard.type(another);
    await hotp.navigate(() => page.keyboard.press("Enter"));
    await hotp.expectMessage(texts.inSync);
    await hotp.expectCounter(22);
  },
);

test("sign-up, enrolment and sign-in work by keyboard", { tag: "@slow" }, async ({ visitor }) => {
  const { overview, signIn, account, addMethod, recoveryCodes, page } = visitor;
  await overview.open();
  await enter(overview, link("Sign in"));
  await signInByKeyboard(visitor);
  await account.expectMessage("Your account has been created.");
  await enter(account, link("Add a sign-in method"));
  await enter(addMethod, button("Use an authenticator app"));
  await tabTo(addMethod, page.locator("summary").filter({ hasText: "Can’t scan it?" }));
  await page.keyboard.press("Enter");
  await expect(page.locator("#key")).toBeVisible();
  const app = new TotpApp(await addMethod.key());
  await tabTo(addMethod, addMethod.code);
  await page.keyboard.type(app.now());
  await addMethod.navigate(() => page.keyboard.press("Enter"));
  await enter(recoveryCodes, button("I’ve saved them"));
  await account.expectMessage("Authenticator app has been added.");
  await tabTo(account, account.menu);
  await page.keyboard.press("Enter");
  await enter(account, button("Sign out"));
  await signIn.expectMessage("You are signed out.");

  await signInByKeyboard(visitor);
  await signIn.expectSecondFactor();
  await tabTo(signIn, signIn.second.code);
  await page.keyboard.type(app.next());
  await signIn.navigate(() => page.keyboard.press("Enter"));
  await enter(signIn, link("Not now"));
  await enter(account, link("Security"));
  await account.expectSignedInWith("a code");
});

test("requesting, activating and disabling an API key work by keyboard", { tag: "@slow" }, async ({ visitor }) => {
  const { overview, apiKeys, apiSecret, disableApiKey, outbox, page } = visitor;
  await overview.open();
  await enter(overview, link("MFA API keys"));
  await tabTo(apiKeys, apiKeys.address);
  await page.keyboard.type("ada@example.org");
  await apiKeys.navigate(() => page.keyboard.press("Enter"));
  await enter(apiKeys, link("outbox"));
  const emailedCode = await outbox.newestCode();
  await enter(outbox, link("MFA API keys"));
  await tabTo(apiKeys, apiKeys.code);
  await page.keyboard.type(emailedCode);
  await apiKeys.navigate(() => page.keyboard.press("Enter"));
  await enter(apiKeys, button("Email me a key"));
  await enter(apiKeys, link("outbox"));
  const key = await outbox.newestKey();
  await enter(outbox, link("MFA API keys"));
  await tabTo(apiKeys, apiKeys.key);
  await page.keyboard.type(key);

  await apiKeys.navigate(() => page.keyboard.press("Enter"));
  await apiSecret.expectHeading("Your new API key");

  await enter(apiSecret, button("I’ve saved it"));
  await tabTo(apiKeys, apiKeys.row(key).locator("summary"));
  await page.keyboard.press("Enter");
  await enter(apiKeys, link(`Disable: ${key.slice(0, 8)}…`));
  await enter(disableApiKey, button("Disable key permanently"));
  await apiKeys.expectState(key, "Disabled");
});

test(
  "creating shares, requesting a code and approving work by keyboard",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { overview, quorum, quorumRequest, monitor, page } = visitor;

    await overview.open();
    await enter(overview, link("Quorum"));
    await enter(quorum, link("Split a secret"));
    await tabTo(quorum, quorum.key);
    await page.keyboard.type("GEZDGNBVGY3TQOJQ");
    for (const label of ["Number of people", "Approvals needed"]) {
      await tabTo(quorum, page.getByLabel(label, { exact: true }));
      await page.keyboard.press("ControlOrMeta+a");
      await page.keyboard.type("2");
    }
    await enter(quorum, button("Create shares"));
    const shares = await quorum.cards.locator("code").allTextContents();

    await quorumRequest.open();
    await tabTo(quorumRequest, quorumRequest.share);
    await page.keyboard.type(shares[0]?.trim() ?? "");
    await enter(quorumRequest, button("Make the request"));

    const { pathname } = new URL(page.url());
    const other = await newVisitor({ javaScriptEnabled: false });
    const custodian = new QuorumSessionPage(other.page, monitor, pathname);
    await custodian.open();
    await tabTo(custodian, custodian.share);
    await other.page.keyboard.type(shares[1]?.trim() ?? "");
    await enter(custodian, button("Approve"));
    await custodian.expectMessage("You approved this request.");

    const sessionPage = new QuorumSessionPage(page, monitor, pathname);
    await enter(sessionPage, link("Refresh"));
    const app = new TotpApp("GEZDGNBVGY3TQOJQ");
    expect(app.recent()).toContain(await sessionPage.shownCode());

    await enter(sessionPage, button("End this request"));
    await sessionPage.expectHeading("You ended this request");
  },
);

test.describe("with scripts", () => {
  test.use({ javaScriptEnabled: true });

  test(
    "creating a vault and managing its entries work by keyboard",
    { tag: "@slow" },
    async ({ visitor: { vault, page } }) => {
      const enters = async (where: Where) => {
        await tabTo(vault, where(vault));
        await page.keyboard.press("Enter");
      };

      const type = async (label: string, text: string) => {
        await tabTo(vault, page.getByLabel(label, { exact: true }).locator("visible=true"));
        await page.keyboard.type(text);
      };
      await vault.open();

      await enters(button("Create a vault"));
      await enters(button("I’ve saved it"));
      await vault.expectOpen();

      await enters(button("Add entry"));
      await type("Setup key", "otpauth://hotp/Bank:ada?secret=GEZDGNBVGY3TQOJQ&issuer=Bank&counter=1");
      await page.keyboard.press("Enter");
      await vault.expectStatus("Added");

      await enters(button("Add entry"));
      await type("Setup key", "otpauth://totp/Shop:ada?secret=GEZDGNBVGY3TQOJQ&issuer=Shop");
      await page.keyboard.press("Enter");
      await expect(page.getByLabel("What to do with Shop: ada")).toBeFocused();
      await enters(button("Add"));
      await vault.expectStatus("Added");

      await enters(button("Next code for Bank"));
      expect(await vault.code("Bank")).toBe(hotpCode("GEZDGNBVGY3TQOJQ", 1));
      await expect(page.getByRole("button", { name: "Next code for Bank" })).toBeFocused();

      await type("Search your vault", "shop");
      await expect(vault.rows).toHaveCount(1);

      await enters(button("More actions for Shop"));
      await enters(button("Edit"));
      await page.keyboard.press("ControlOrMeta+a");
      await page.keyboard.type("Store");
      await page.keyboard.press("Enter");
      await vault.expectStatus("Saved");
      await expect(vault.rows).toHaveCount(0);

      await type("Search your vault", "");
      await page.keyboard.press("ControlOrMeta+a");
      await page.keyboard.press("Delete");
      await enters(button("More actions for Store"));
      await page.keyboard.press("ArrowUp");
      await page.keyboard.press("Enter");
      await vault.expectStatus("to the trash.");

      await enters(button("Undo"));
      await vault.expectStatus("Restored");
      await expect(vault.rows).toHaveCount(2);

      await enters(button("Lock vault"));
      await expect(vault.rows).toHaveCount(0);
    },
  );

  test(
    "admin console's sections, selection, menus and forms work by keyboard",
    { tag: "@slow" },
    async ({ visitor, portal }) => {
      const { admin, page } = visitor;
      const section = (name: string) => () => admin.section(name);
      const type = async (field: Locator, text: string) => {
        await tabTo(admin, field);
        await page.keyboard.type(text);
      };
      const toggle = async (control: Locator) => {
        await tabTo(admin, control);
        await page.keyboard.press("Space");
      };
      const addApplication = async (connection: string, fields: Record<string, string>) => {
        await enter(admin, section("Applications"));
        await enter(admin, () => admin.link("Add application").first());
        await enter(admin, link(connection));
        for (const [label, text] of Object.entries(fields)) await type(page.getByLabel(label, { exact: true }), text);
        await toggle(page.getByRole("checkbox", { name: /^staff/ }));
        await enter(admin, button("Add application"));
      };
      await signInAsAdministrator(visitor, portal);
      portal.groups("create", "staff");
      for (const name of ["Groups", "Audit log", "Hardware tokens", "Admin tokens", "Settings", "Overview", "People"]) {
        await enter(admin, section(name));
        await expect(admin.section(name)).toHaveAttribute("aria-current", "page");
      }

      await type(page.getByRole("searchbox"), "ada");
      await admin.navigate(() => page.keyboard.press("Enter"));
      await toggle(page.getByRole("checkbox", { name: "Select Ada Lovelace" }));
      await enter(admin, button("Add to group"));
      await type(page.getByRole("combobox", { name: "Group" }), "staff");
      await admin.untilStepUp(() => enter(admin, button("Add to group")));
      await enter(admin, button(texts.useKey));
      await admin.expectMessage("added to staff");

      await enter(admin, section("People"));
      await toggle(admin.button("Group"));
      await enter(admin, () => page.locator(".menu:popover-open").getByRole("link", { name: /^staff/ }));
      await enter(admin, link("Ada Lovelace"));
      await admin.expectHeading("Ada Lovelace");

      await addApplication("OpenID Connect", { Name: "Wiki", "Redirect URIs": "https://wiki.example.org/callback" });
      await expect(admin.secret).toBeVisible();

      await addApplication("RADIUS", { Name: "Bastion", "Source addresses": "192.0.2.7" });
      await expect(page.locator("#pam-line")).toBeVisible();
      await enter(admin, link("Done"));
      await admin.expectHeading("Bastion");
    },
  );
});

test("first Tab focuses the skip link", async ({ visitor: { totp, page } }) => {
  await totp.open();

  await page.keyboard.press("Tab");
  const skip = page.getByRole("link", { name: texts.skip });
  await expect(skip).toBeFocused();
  await expect(skip).toBeInViewport();

  await page.keyboard.press("Enter");
  await expect(page.getByRole("main")).toBeFocused();

  await page.keyboard.press("Tab");
  await expect(button(texts.showQr)(totp)).toBeFocused();
});

test("TOTP settings can be chosen by keyboard", { tag: "@slow" }, async ({ visitor: { totp, page } }) => {
  await totp.open();

  await tabTo(totp, page.locator("summary").filter({ hasText: "Advanced" }));
  await page.keyboard.press("Enter");
  await tabTo(totp, page.getByLabel("SHA1", { exact: true }));
  await page.keyboard.press("ArrowRight");
  await tabTo(totp, page.getByLabel("6", { exact: true }));
  await page.keyboard.press("ArrowRight");
  await tabTo(totp, page.getByLabel("Seconds between codes"));
  await totp.navigate(() => page.keyboard.press("Enter"));

  await tabTo(totp, page.locator("summary").filter({ hasText: "Can’t scan it?" }));
  await page.keyboard.press("Enter");
  await expect(page.getByText("SHA256, 8 digits, every 30 seconds")).toBeVisible();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test("menu opens and navigates by keyboard", { tag: "@slow" }, async ({ visitor: { overview, page } }) => {
    await overview.open();
    const menu = page.locator("summary").filter({ hasText: "Menu" });
    await tabTo(overview, menu);
    await page.keyboard.press("Enter");
    await enter(overview, () => page.locator("details.nav-menu").getByRole("link", { name: "Vault" }));
    await expect(page).toHaveURL(/\/vault$/);
  });
});

/** Signs in by email, starting from the sign-in page, with a code from the outbox. */
async function signInByKeyboard({ signIn, outbox, page }: Visitor) {
  await tabTo(signIn, signIn.address);
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("ada@example.org");
  await signIn.navigate(() => page.keyboard.press("Enter"));
  await enter(signIn, link("outbox"));
  const emailedCode = await outbox.newestCode();
  await outbox.navigate(() => page.goBack());
  await tabTo(signIn, signIn.code);
  await page.keyboard.type(emailedCode);
  await signIn.navigate(() => page.keyboard.press("Enter"));
}

type Where = (pageObject: BasePage) => Locator;

function link(name: string | RegExp): Where {
  return ({ page }) => page.getByRole("link", { name, exact: true });
}

function button(name: string): Where {
  return ({ page }) => page.getByRole("button", { name, exact: true });
}

async function enter(pageObject: BasePage, where: Where) {
  await tabTo(pageObject, where(pageObject));
  await pageObject.navigate(() => pageObject.page.keyboard.press("Enter"));
}

/** Presses Tab until the target has the focus. */
async function tabTo({ page }: BasePage, target: Locator) {
  await target.waitFor({ state: "attached" });
  const focused = target.and(page.locator(":focus"));
  for (let presses = 0; presses < 60; presses++) {
    if ((await focused.count()) > 0) return expectFocusVisible(target);
    await page.keyboard.press("Tab");
  }
  throw new Error(`the Tab key does not lead to ${target}`);
}

/** Checks that the focus is visible, on the element or on its label. */
async function expectFocusVisible(target: Locator) {
  await expect(target).toBeInViewport();
  const drawn = await target.evaluate((item) => {
    const outlined = (element: Element | null, part?: string) => {
      if (!element) return false;
      const { outlineStyle, outlineWidth, boxShadow } = getComputedStyle(element, part);
      return (outlineStyle !== "none" && parseFloat(outlineWidth) >= 2) || boxShadow !== "none";
    };
    return (
      outlined(item) ||
      outlined(item, "::after") ||
      outlined(item.nextElementSibling) ||
      outlined(item.closest("label"))
    );
  });
  expect(drawn, `the focus on ${target} can be seen`).toBe(true);
}
