// Alder & Finch: a portal that admits only invited people and requires a second factor, and its applications.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Browser, type BrowserContext, type BrowserContextOptions, devices, expect } from "@playwright/test";
import { TotpApp } from "../fixtures/authenticator.ts";
import { extract } from "../fixtures/form-client.ts";
import type { MailServer, ReceivedEmail } from "../fixtures/mail.ts";
import { Monitor } from "../fixtures/monitor.ts";
import type { Postern } from "../fixtures/postern.ts";
import { test as base } from "../fixtures/relying-party.ts";
import { KINDS, type Kind, SecurityKey } from "../fixtures/security-key.ts";
import { t } from "../pages/i18n.ts";
import { Visitor } from "../pages/visitor.ts";
import { Proxy } from "./gate-scenarios.ts";

export interface Person {
  name: string;
  address: string;
  groups: string[];
}

export const ADMINISTRATOR: Person = { name: "Ada Okafor", address: "ada@example.org", groups: [] };
export const ZOE: Person = { name: "Zoë Martin", address: "zoe@example.org", groups: ["staff"] };
export const BRUNO: Person = { name: "Bruno Keller", address: "bruno@example.org", groups: ["staff", "finance"] };
export const CARMEN: Person = { name: "Carmen Ruiz", address: "carmen@example.org", groups: ["staff", "finance"] };

const APPLICATIONS = {
  Calendar: { description: "Meetings and rooms", group: "finance", level: 2 },
  Chat: { description: "Team messages", group: "staff", level: 2 },
  Expenses: { description: "Claims and receipts", group: "staff", level: 2 },
  Files: { description: "Shared documents", group: "staff", level: 2 },
  Payroll: { description: "Salaries and payslips", group: "finance", level: 3 },
  Reports: { description: "Sales and budgets", group: "finance", level: 2 },
  VPN: { description: "How to connect", group: "finance", level: 2 },
  Wiki: { description: "Handbook and guides", group: "staff", level: 2 },
};
type Application = keyof typeof APPLICATIONS;

const hostOf = (application: string) => `${application.toLowerCase()}.postern.localhost`;

export const LAPTOP = { userAgent: devices["Desktop Safari"].userAgent };
export const PHONE = { userAgent: devices["iPhone 15"].userAgent };
const ICLOUD_KEYCHAIN = "dd4ec289e01d41c9bb8970fa845d4bf2";

/** The options of a test that uses the `company` fixture. The applications are in the store, not in the rules file. */
export const COMPANY = {
  mailDelivery: "mail server",
  ignoreHTTPSErrors: true,
  rules: "rule = []",
  settings: {
    POSTERN_PORTAL_NAME: "Alder & Finch",
    POSTERN_SUPPORT_CONTACT: "it@example.org",
    POSTERN_SIGN_UP: "closed",
    POSTERN_REQUIRE_SECOND_FACTOR: "true",
    POSTERN_FEATURES_WALKTHROUGH: "off",
    POSTERN_FEATURES_VAULT: "off",
    POSTERN_FEATURES_QUORUM: "off",
    POSTERN_FEATURES_MFA_API: "off",
  },
} as const;

/** A person at one browser. It is not monitored, because it also visits applications. */
export class Employee extends Visitor {
  constructor(
    readonly person: Person,
    ...visitor: ConstructorParameters<typeof Visitor>
  ) {
    super(...visitor);
  }

  button(name: string) {
    return this.page.getByRole("button", { name: t(name), exact: true });
  }

  link(name: string) {
    return this.page.getByRole("link", { name: t(name), exact: true });
  }

  tile(application: Application) {
    return this.page.locator("a.tile").filter({ hasText: application });
  }

  /** Accepts an invitation over HTTP. Loads no page. */
  async acceptInvitation(link: string) {
    const opened = await this.forms.submit(await this.forms.get(link), "/forms/link", { link });
    await this.forms.submit(await this.forms.get(opened.headers().location ?? ""), "/forms/invitation");
  }

  /** Reads the secret of the QR code that the page shows. */
  async scanQrCode(): Promise<TotpApp> {
    return new TotpApp(await this.addMethod.key());
  }

  /** Adds an authenticator app on the card that is open. */
  async addApp(portalSecondsAhead = 0): Promise<TotpApp> {
    await this.addMethod.chooseApp();
    const app = await this.scanQrCode();
    await this.addMethod.type(app.ahead(portalSecondsAhead));
    return app;
  }

  /** Adds a new key of this kind on the card that is open. */
  async addNewKey(kind: Kind): Promise<SecurityKey> {
    const key = await SecurityKey.plugIn(this.page, kind);
    await this.addMethod.addPasskey();
    return key;
  }

  /** Adds a synced passkey that names its provider, which Chromium's virtual authenticators cannot do by themselves. */
  async addICloudPasskey(): Promise<SecurityKey> {
    await this.page.evaluate(
      (aaguid) => {
        const create = navigator.credentials.create.bind(navigator.credentials);
        navigator.credentials.create = async (options) => {
          const credential = (await create(options)) as PublicKeyCredential;
          const response = credential.response as AuthenticatorAttestationResponse;
          // The authenticator data is at the end of the attestation object, and has the AAGUID at byte 37 (WebAuthn
          // Level 3, 6.1).
          const offset = response.attestationObject.byteLength - response.getAuthenticatorData().byteLength + 37;
          new Uint8Array(response.attestationObject).set(aaguid, offset);
          return credential;
        };
      },
      [...Buffer.from(ICLOUD_KEYCHAIN, "hex")],
    );
    return this.addNewKey(KINDS["a synced passkey"]);
  }

  /** Keeps the recovery codes that follow the first method, and continues. */
  async saveCodes() {
    this.firstCodes = await this.recoveryCodes.codes();
    await this.recoveryCodes.confirmSaved();
  }

  async signInWithRecoveryCode(code = "") {
    await this.signInByEmail(this.person.address);
    await this.signIn.second.chooseMethod("Recovery code");
    await this.signIn.second.type(code);
  }

  /** Signs in by email and with the app's next code. Declines the passkey that is offered once. */
  async signInWithApp(app: TotpApp) {
    await this.signInByEmail(this.person.address);
    await this.signIn.second.type(app.next());
  }

  /** Goes to an application's address, wherever that leads. */
  async visit(application: Application) {
    await this.page.goto(`https://${hostOf(application)}/`, { waitUntil: "commit" });
  }

  async expectToBeIn(application: Application) {
    await expect(this.account.heading).toHaveText(`Hello ${this.person.address}`);
    await expect(this.page).toHaveURL(`https://${hostOf(application)}/`);
  }

  async use(...applications: Application[]) {
    for (const application of applications) {
      await this.visit(application);
      await this.expectToBeIn(application);
    }
  }
}

export class Company {
  private readonly contexts: BrowserContext[] = [];

  constructor(
    private readonly browser: Browser,
    readonly portal: Postern,
    readonly mail: MailServer,
  ) {}

  /** Puts the named applications behind the proxy, or all applications if no name is given. */
  addApplications(...names: Application[]) {
    for (const [name, { description, group, level }] of Object.entries(APPLICATIONS)) {
      if (names.length > 0 && !names.some((wanted) => wanted === name)) continue;
      this.portal.apps(
        "add",
        name,
        "--host",
        hostOf(name),
        "--description",
        description,
        "--group",
        group,
        "--level",
        String(level),
      );
    }
  }

  /** Announces that an application needs a passkey in two weeks. */
  announcePasskeys(application: Application) {
    const day = new Date(Date.now() + 14 * 86_400_000).toISOString().slice(0, 10);
    this.portal.apps("update", application, "--level", "3", "--from", day);
  }

  async newBrowser(person: Person, options: BrowserContextOptions = LAPTOP): Promise<Employee> {
    const context = await this.browser.newContext({ baseURL: this.portal.origin, javaScriptEnabled: true, ...options });
    this.contexts.push(context);
    await new Proxy(context, this.portal).start();
    // A virtual authenticator would accept the autofill's offer without a click.
    await context.addInitScript(() => {
      if (window.PublicKeyCredential) PublicKeyCredential.isConditionalMediationAvailable = async () => false;
    });
    return new Employee(person, await context.newPage(), new Monitor(this.portal.origin), this.mail);
  }

  /** Makes Ada an administrator with an approved passkey. */
  async appointAdministrator(): Promise<Employee> {
    const [administrator] = await this.appointAdministratorWithKey();
    return administrator;
  }

  /** Like `appointAdministrator`, and also returns her passkey. */
  async appointAdministratorWithKey(): Promise<[Employee, SecurityKey]> {
    const administrator = await this.join(ADMINISTRATOR);
    const { admin } = administrator;
    const key = await administrator.addNewKey(KINDS["this device"]);
    this.portal.accounts("role", "grant", ADMINISTRATOR.address, "administrator");
    await admin.open();
    this.portal.accounts("approve-key", ADMINISTRATOR.address, await admin.keyFingerprint.innerText());
    return [administrator, key];
  }

  /** Lets a new administrator invite a person in the console. Returns the link in the email. */
  async inviteInConsole({ name, address, groups }: Person): Promise<string> {
    const { admin } = await this.appointAdministrator();
    await admin.go("/people/invite");
    await admin.submit("invitations/invite", { address, name, groups });
    return this.invitationLink(address);
  }

  /** Invites a person from the command line. Returns the link in the email. */
  invite({ name, address, groups }: Person): Promise<string> {
    const file = join(this.portal.folder, "invitation.csv");
    writeFileSync(file, `address,name\n${address},${name}`);
    this.portal.accounts("invite", "--file", file, ...groups.flatMap((group) => ["--group", group]));
    return this.invitationLink(address);
  }

  /** Invites a person, who accepts. Ends on the card for the first method. */
  async join(person: Person): Promise<Employee> {
    const employee = await this.admit(person);
    await employee.addMethod.open();
    return employee;
  }

  /** Invites a person, who accepts and adds an authenticator app. Ends on the home page. */
  async joinWithApp(person: Person): Promise<[Employee, TotpApp]> {
    const employee = await this.admit(person);
    return [employee, await employee.enrolTotp()];
  }

  /** Returns all emails to a person. Emails are queued, so this first waits for one that was queued after them. */
  async emailsTo({ address }: Person): Promise<ReceivedEmail[]> {
    await this.invite({ name: "Last in the queue", address: "last@example.org", groups: [] });
    return this.mail.emails.filter(({ envelopeTo }) => envelopeTo.includes(address));
  }

  async close() {
    await Promise.all(this.contexts.map((context) => context.close()));
  }

  private async admit(person: Person): Promise<Employee> {
    const employee = await this.newBrowser(person);
    await employee.acceptInvitation(await this.invite(person));
    return employee;
  }

  private async invitationLink(address: string): Promise<string> {
    const { text } = await this.mail.read(address, /invited|eingeladen/);
    return extract(text ?? "", /(\S+\/invitation#\S+)/);
  }
}

export const test = base.extend<{ company: Company }>({
  company: async ({ browser, portal, mail }, use) => {
    if (!mail) throw new Error("this test needs the options COMPANY");
    const company = new Company(browser, portal, mail);
    for (const group of ["staff", "finance"]) portal.groups("create", group);
    await use(company);
    await company.close();
  },
});
