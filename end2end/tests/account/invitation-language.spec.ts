// A German invitation in an English browser.
import { expect } from "@playwright/test";
import { COMPANY, type Company, ZOE, test } from "../../visual/company.ts";

test.use(COMPANY);

async function inviteInGerman({ portal, mail }: Company): Promise<string> {
  portal.accounts("invite", ZOE.address, "--language", "de");
  const { text } = await mail.read(ZOE.address, /eingeladen/);
  return text?.match(/http\S+\/invitation\S+/)?.[0] ?? "";
}

test("a German invitation stays German", async ({ company }) => {
  const link = await inviteInGerman(company);
  const zoe = await company.newBrowser(ZOE, { javaScriptEnabled: false });

  await zoe.account.openLink(link);
  await zoe.account.navigate(() => zoe.button("Einladung annehmen").click());
  await expect(zoe.page.locator("html")).toHaveAttribute("lang", "de");

  await zoe.page.context().clearCookies();
  await zoe.account.openLink(link);
  await expect(zoe.account.heading).toHaveText("Diese Einladung wurde angenommen");

  await zoe.link("Anmelden").click();
  await zoe.page.getByRole("textbox").fill(ZOE.address);
  await zoe.page.keyboard.press("Enter");
  expect((await company.mail.read(ZOE.address, /code/i)).text).toContain("Geben Sie diesen Code ein");
});

test("the language menu overrides the invitation", { tag: "@slow" }, async ({ company }) => {
  const zoe = await company.newBrowser(ZOE);
  await zoe.account.openLink(await inviteInGerman(company));

  await zoe.button("English").click();
  await zoe.account.navigate(() => zoe.button("Accept invitation").click());

  await expect(zoe.page.locator("html")).toHaveAttribute("lang", "en");
});

test("an invitation opens with its ticket in the query, or after a mail filter has encoded it", async ({ company }) => {
  const link = await inviteInGerman(company);
  const zoe = await company.newBrowser(ZOE);

  for (const start of ["?ticket=", "%23ticket=", "#ticket%3D", "%23ticket%3D"]) {
    await zoe.account.openLink(link.replace("#ticket=", start));
    await expect(zoe.button("Einladung annehmen")).toBeVisible();
  }
  expect(company.portal.log).not.toContain(link.split("ticket=")[1]);
});

test("a browser without passkeys is told so before the link is used up", async ({ company }) => {
  const link = await inviteInGerman(company);
  const warning = "Dieser Browser kann keine Passkeys anlegen.";
  const [safari, messenger] = [await company.newBrowser(ZOE), await company.newBrowser(ZOE)];
  await messenger.page.addInitScript(() => Reflect.deleteProperty(window, "PublicKeyCredential"));

  await messenger.account.openLink(link);
  await expect(messenger.page.getByText(warning)).toBeVisible();

  await safari.account.openLink(link);
  await expect(safari.button("Einladung annehmen")).toBeVisible();
  await expect(safari.page.getByText(warning)).toBeHidden();
});
