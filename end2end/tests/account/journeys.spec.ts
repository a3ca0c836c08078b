// Counts the effort that it takes an employee to reach an application: clicks, typed fields and emails.
import { type Locator, type Page, expect } from "@playwright/test";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { BRUNO, COMPANY, type Company, type Employee, LAPTOP, PHONE, ZOE, test } from "../../visual/company.ts";

const DAY_SECONDS = 24 * 60 * 60;

/** Acts for a person, and counts what they do. */
class Journey {
  private clicks = 0;
  private typedFields = 0;

  constructor(
    private readonly page: Page,
    private readonly hasScripts = true,
  ) {}

  async openLinkInEmail(url: string) {
    this.clicks++;
    await this.page.goto(url);
    if (this.hasScripts) return;
    await this.type(this.page.getByLabel("Link", { exact: true }), url);
    await this.page.keyboard.press("Enter");
  }

  async click(target: Locator) {
    await this.waitFor(target);
    this.clicks++;
    await target.click();
  }

  /** Types into a field. If the field does not have the focus yet, this also counts as a click. */
  async type(field: Locator, text: string) {
    await this.waitFor(field);
    if (!(await field.evaluate((input) => input === document.activeElement))) await this.click(field);
    this.typedFields++;
    await this.page.keyboard.type(text);
  }

  get figures() {
    return { clicks: this.clicks, typedFields: this.typedFields };
  }

  private async waitFor(target: Locator) {
    await target.waitFor();
    await this.page.waitForLoadState();
  }
}

/** Adds figures to the test's report. */
function record<Figures extends Record<string, number>>(figures: Figures): Figures {
  for (const [type, value] of Object.entries(figures))
    test.info().annotations.push({ type, description: String(value) });
  return figures;
}

/** Takes Zoë from her invitation to the wiki. `addMethod` starts on the card for the first method. */
async function acceptInvitation(
  company: Company,
  zoe: Employee,
  addMethod: (journey: Journey) => Promise<void>,
  hasScripts = true,
) {
  company.addApplications("Chat", "Expenses", "Files", "Wiki");
  const journey = new Journey(zoe.page, hasScripts);
  await journey.openLinkInEmail(await company.inviteInConsole(ZOE));
  await expect(zoe.page.getByRole("main")).toContainText(/@\S+ has invited you to join Alder & Finch/);
  await journey.click(zoe.button("Accept invitation"));
  await addMethod(journey);
  await expect(zoe.recoveryCodes.list).toHaveCount(10);
  await journey.click(zoe.button("I’ve saved them"));
  await journey.click(zoe.tile("Wiki"));
  await zoe.expectToBeIn("Wiki");
  return record({ ...journey.figures, emails: (await company.emailsTo(zoe.person)).length });
}

test.use(COMPANY);

test(
  "invitation leads to the first application in 5 clicks with a passkey, and nothing is typed",
  { tag: "@slow" },
  async ({ company }) => {
    const zoe = await company.newBrowser(ZOE);
    await SecurityKey.plugIn(zoe.page, KINDS["a synced passkey"]);
    const figures = await acceptInvitation(company, zoe, (journey) => journey.click(zoe.button("Add a passkey")));
    expect(figures.clicks).toBeLessThanOrEqual(5);
    expect(figures).toMatchObject({ typedFields: 0, emails: 2 });
  },
);

for (const javaScriptEnabled of [true, false]) {
  const title = "invitation leads to the first application in 6 clicks and 2 emails with an authenticator app";
  test(
    javaScriptEnabled ? title : `${title}, after pasting the link without scripts`,
    { tag: javaScriptEnabled ? [] : "@slow" },
    async ({ company }) => {
      const zoe = await company.newBrowser(ZOE, { ...LAPTOP, javaScriptEnabled });
      const figures = await acceptInvitation(
        company,
        zoe,
        async (journey) => {
          await journey.click(zoe.button("Use an authenticator app"));
          await journey.type(zoe.addMethod.code, (await zoe.scanQrCode()).now());
          await zoe.page.keyboard.press("Enter");
        },
        javaScriptEnabled,
      );
      const pasted = javaScriptEnabled ? 0 : 1;
      expect(figures.clicks).toBeLessThanOrEqual(6 + pasted);
      expect(figures).toMatchObject({ typedFields: 1 + pasted, emails: 2 });
    },
  );
}

test("daily sign-in by passkey takes 1 click, and sends no email", async ({ company }) => {
  company.addApplications("Wiki");
  const zoe = await company.join(ZOE);
  await zoe.addNewKey(KINDS["a synced passkey"]);
  await zoe.saveCodes();
  await zoe.use("Wiki");
  await company.mail.read(ZOE.address, /^Welcome/);
  const emailsBefore = company.mail.emails.length;
  company.portal.clock.advance(DAY_SECONDS);

  const journey = new Journey(zoe.page);
  await zoe.visit("Wiki");
  await zoe.signIn.expectHeading("Sign in to Wiki");
  await journey.click(zoe.signIn.passkey);
  await zoe.expectToBeIn("Wiki");
  const figures = record({ ...journey.figures, emails: (await company.emailsTo(zoe.person)).length - emailsBefore });
  expect(figures).toMatchObject({ clicks: 1, typedFields: 0, emails: 0 });
});

test(
  "passkey that an application behind the proxy needs is added on the way to it",
  { tag: "@slow" },
  async ({ company }) => {
    company.addApplications("Payroll");
    const [bruno] = await company.joinWithApp(BRUNO);
    await SecurityKey.plugIn(bruno.page, KINDS["this device"]);
    await expect(bruno.tile("Payroll")).toContainText("Needs a passkey");

    const journey = new Journey(bruno.page);
    await bruno.visit("Payroll");
    await expect(bruno.page.getByRole("main")).toContainText("To open Payroll, you need a passkey");
    await journey.click(bruno.button("Add a passkey"));
    await bruno.expectToBeIn("Payroll");
    record(journey.figures);
  },
);

test.describe(() => {
  // Run without HTTPS, because the OpenID Connect client would not trust the portal's certificate.
  test.use({ rules: "" });

  test(
    "passkey that an OpenID Connect application needs is added on the way to it",
    { tag: "@slow" },
    async ({ company, client, portal }) => {
      client.register("Notes");
      portal.apps("update", "Notes", "--level", "3");
      await client.startExample();
      const [bruno] = await company.joinWithApp(BRUNO);
      await SecurityKey.plugIn(bruno.page, KINDS["this device"]);

      const journey = new Journey(bruno.page);
      await bruno.page.goto(`${client.origin}/sign-in?level=3`);
      await expect(bruno.page.getByRole("main")).toContainText("To open Notes, you need a passkey");
      await journey.click(bruno.button("Add a passkey"));
      await bruno.account.expectHeading(`Hello ${BRUNO.name}`);
      record(journey.figures);
    },
  );
});

test(
  "stricter level with a start date is asked for once a day, and can be skipped",
  { tag: "@slow" },
  async ({ company, portal }) => {
    company.addApplications("Wiki");
    const [bruno, app] = await company.joinWithApp(BRUNO);
    const { page, signIn } = bruno;
    const prompt = page.getByText(/^From .*, Wiki needs a passkey/);
    const signInLater = async (seconds: number, total: number) => {
      await page.context().clearCookies();
      portal.clock.advance(seconds);
      await bruno.visit("Wiki");
      await page.waitForURL(/\/sign-in/);
      await signIn.requestCode(BRUNO.address);
      await signIn.type(await bruno.readCode(BRUNO.address));
      await signIn.second.code.fill(app.ahead(total));
      await signIn.second.code.press("Enter");
    };
    company.announcePasskeys("Wiki");

    await bruno.visit("Wiki");
    await expect(prompt).toBeVisible();
    await bruno.link("Not now").click();
    await bruno.expectToBeIn("Wiki");

    await signInLater(3_600, 3_600);
    await bruno.expectToBeIn("Wiki");

    await SecurityKey.plugIn(page, KINDS["this device"]);
    await signInLater(DAY_SECONDS, 3_600 + DAY_SECONDS);
    await expect(prompt).toBeVisible();
    await bruno.button("Add a passkey").click();
    await bruno.expectToBeIn("Wiki");
  },
);

test("lost phone is replaced with a recovery code, and is signed out", { tag: "@slow" }, async ({ company }) => {
  company.addApplications("Wiki");
  const [bruno, lostApp] = await company.joinWithApp(BRUNO);
  const lostPhone = await company.newBrowser(BRUNO, PHONE);
  await lostPhone.signInWithApp(lostApp);
  await lostPhone.use("Wiki");
  await bruno.account.signOut();
  company.portal.clock.advance(30);

  const { account, page } = bruno;
  await bruno.signInWithRecoveryCode(bruno.firstCodes[0]);
  await account.expectHeading("Lost a phone or passkey?");
  await account.followLink("Add a method");
  await bruno.addApp(30);
  await account.expectHeading("Lost a phone or passkey?");
  await expect(page.locator("#sign-out")).toContainText("iPhone");
  await account.followLink("Remove Authenticator app");
  await bruno.removeFactor.confirm();
  await account.expectHeading("Lost a phone or passkey?");
  await expect(page.locator("#sign-out")).toContainText("No other device is signed in.");
  await account.followLink("Back to Security");
  await expect(account.factorNames).toHaveText(["Authenticator app 2"]);
  await bruno.use("Wiki");
  await lostPhone.visit("Wiki");
  await lostPhone.signIn.expectHeading("Sign in to Wiki");
});

test(
  "lost passkey is replaced with a recovery code, and the help desk approves the new one",
  { tag: "@slow" },
  async ({ company, portal }) => {
    company.addApplications("Payroll", "Wiki");
    const bruno = await company.join(BRUNO);
    const { account, page, signIn } = bruno;
    const lostKey = await bruno.addNewKey(KINDS["a USB key with a PIN"]);
    await bruno.saveCodes();
    await account.signOut();
    await lostKey.unplug();

    await bruno.signInWithRecoveryCode(bruno.firstCodes[0]);
    await expect(page.locator("#remove")).toContainText("ask it@example.org to remove it");
    await account.followLink("Add a method");
    await bruno.addNewKey(KINDS["this device"]);
    await expect(page.locator("#add")).toContainText("is waiting for approval. Contact it@example.org");
    const approvalCode = await page.locator("#add .approval-code").innerText();
    await bruno.use("Wiki");

    const { factors } = portal.accounts("show", BRUNO.address) as unknown as {
      factors: { id: string; name: string }[];
    };
    portal.accounts("remove-factor", BRUNO.address, factors.find(({ name }) => name === "Security key")?.id ?? "");
    await bruno.visit("Payroll");
    await account.expectHeading("Payroll needs a passkey");
    portal.accounts("approve-key", BRUNO.address, approvalCode);
    await page.context().clearCookies();
    await bruno.visit("Payroll");
    await signIn.passkey.click();
    await bruno.expectToBeIn("Payroll");
    await account.open();
    await account.show("Security");
    await expect(account.factorNames).toHaveText(["Passkey"]);
  },
);

test(
  "USB key without a PIN is a first method, and signs in after an email code",
  { tag: "@slow" },
  async ({ company }) => {
    company.addApplications("Payroll");
    const bruno = await company.join(BRUNO);
    const { account, signIn } = bruno;
    await bruno.addNewKey(KINDS["a USB key without user verification"]);
    await bruno.saveCodes();
    await account.show("Security");
    await expect(account.factor("Security key")).toContainText("Second factor");
    await account.signOut();

    await bruno.signInByEmail(BRUNO.address);
    await signIn.second.touch();
    await bruno.use("Payroll");
  },
);
