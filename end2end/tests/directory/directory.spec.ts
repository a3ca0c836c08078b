// Accounts follow the changes to their entries in a real OpenLDAP server.
import { extract } from "../../fixtures/form-client.ts";
import { Monitor } from "../../fixtures/monitor.ts";
import { Slapd } from "../../fixtures/slapd.ts";
import { test as base, expect } from "../../fixtures/test.ts";
import { Directory } from "../../pages/directory.ts";
import { Visitor } from "../../pages/visitor.ts";
import { signInAsAdministrator } from "../../visual/admin-scenarios.ts";
import { Proxy } from "../../visual/gate-scenarios.ts";

const WIKI = "wiki.postern.localhost";
const PAYROLL = "payroll.postern.localhost";
const GRACE = "grace@example.org";
const PROPOSED = "grace.hopper@example.org";

const RULES = `
[[rule]]
hosts = "${WIKI}"
level = 2
who = "group:staff"

[[rule]]
hosts = "${PAYROLL}"
level = 2
who = "group:finance"
`;

const test = base.extend<{ slapd: Slapd }>({
  slapd: async ({}, use) => {
    const slapd = await Slapd.start(
      ["staff", "finance"],
      [
        { uid: "bruno", name: "Bruno Keller", groups: ["staff"] },
        { uid: "chen", name: "Chen Wei", groups: ["staff", "finance"] },
      ],
    );
    await use(slapd);
    await slapd.stop();
  },
  settings: async ({ slapd }, use) =>
    use({ ...slapd.settings, POSTERN_LDAP_INVITE: "true", POSTERN_ACCOUNTS_ALLOW_ADDRESS_CHANGE: "true" }),
});

test.use({ mailDelivery: "mail server", rules: RULES, ignoreHTTPSErrors: true });

test("a joiner, a mover and a leaver follow the directory @slow", async ({
  visitor: ada,
  browser,
  portal,
  mail,
  slapd,
}) => {
  const directory = new Directory(ada.page, ada.monitor);
  // This browser is not monitored, because it also visits the applications.
  const context = await browser.newContext({ baseURL: portal.origin, ignoreHTTPSErrors: true });
  await new Proxy(context, portal).start();
  const grace = new Visitor(await context.newPage(), new Monitor(portal.origin), mail);
  const openApplication = async (host: string) => {
    const tab = await context.newPage();
    await tab.goto(`https://${host}/`);
    return tab.getByRole("heading", { level: 1 });
  };

  await test.step("an administrator tests the connection", async () => {
    await signInAsAdministrator(ada, portal);
    await ada.admin.navigate(() => ada.admin.section("Directory").click());
    await directory.testConnection();
    await expect(directory.main).toContainText("The connection works.");
  });

  await test.step("the first run creates accounts only once she has confirmed its preview", async () => {
    await directory.preview();
    await expect(directory.main).toContainText("Bruno Keller");
    await ada.admin.go("/people");
    await expect(ada.admin.rows).toHaveText([/Ada Lovelace/]);
    await directory.open();
    await directory.run("Apply 2 changes");
    await ada.admin.go("/people");
    await expect(ada.admin.rows).toHaveCount(3);
  });

  await test.step("a joiner accepts her invitation, and opens the applications of her groups", async () => {
    slapd.add({ uid: "grace", name: "Grace Hopper", groups: ["staff", "finance"] });
    await directory.open();
    await directory.runNow();
    const email = await mail?.read(GRACE, /invit/);
    const invitation = grace.at(extract(email?.text ?? "", /(\S+\/invitation#\S+)/));
    await invitation.open();
    await invitation.press("Accept invitation");
    await grace.enrolTotp();
    await expect(await openApplication(WIKI)).toHaveText(`Hello ${GRACE}`);
    await expect(await openApplication(PAYROLL)).toHaveText(`Hello ${GRACE}`);
  });

  await test.step("a mover loses the application of her old group, and her new address is only proposed", async () => {
    slapd.removeFromGroup("grace", "finance");
    slapd.setMail("grace", PROPOSED);
    await directory.runNow();
    await expect(directory.main).toContainText("Leaves finance");
    await expect(await openApplication(PAYROLL)).toHaveText(/do not have access/);
    await expect(await openApplication(WIKI)).toHaveText(`Hello ${GRACE}`);
    await grace.at("/account/profile").open();
    await expect(grace.page.getByRole("main")).toContainText(PROPOSED);
  });

  await test.step("a leaver is signed out", async () => {
    slapd.delete("grace");
    await directory.runNow();
    await expect(directory.main).toContainText("No longer found in the directory");
    await expect(await openApplication(WIKI)).toHaveText(/Sign in/);
    await grace.account.open();
    await expect(grace.page).toHaveURL(/\/sign-in/);
  });

  await context.close();
});
